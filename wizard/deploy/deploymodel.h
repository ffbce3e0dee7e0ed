#pragma once

#include "widgets/rowsmodel.h"

namespace das {

enum class DeployState : quint8 { Planned, Waiting, Writing, Done, Failed, Warned, LeftOut };

/// A bundle or an installation folder in the table of the Review page.
struct DeployRow {
    QString name = {};       ///< The name of the bundle or node, such as "receiver1.zip".
    QString text = {};       ///< The text for the state. If it is empty, a general text is shown.
    QString sizeOrPath = {}; ///< The size of the bundle, or the path of the folder.
    qsizetype files = 0;     ///< The number of files that change in the folder.
    DeployState state = DeployState::Planned;

    bool operator==(const DeployRow &) const = default;
};

/// The table of the Review page for bundles and installation folders.
class DeployModel : public RowsModel<DeployRow> {
    Q_OBJECT

public:
    enum Column : int { NameColumn, StateColumn };

    /// Creates a model with a name column titled `nameTitle`, a state column, and then
    /// `extraColumns`.
    DeployModel(const QString &nameTitle, const QList<RowsModelColumn<DeployRow>> &extraColumns,
                QObject *parent = nullptr);

    /// Marks `row` as in progress, earlier rows as done and later rows as waiting. Skipped rows
    /// keep their state. `row` is an index among the rows that are not skipped.
    void setRowInProgress(int row);
    /// Sets the state of all rows except the skipped ones.
    void setStateOfAllRows(DeployState state);

private:
    void setStates(const std::function<DeployState(int)> &stateForRow);
};

} // namespace das
