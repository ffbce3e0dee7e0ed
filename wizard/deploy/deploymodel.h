#pragma once

#include "widgets/rowsmodel.h"

namespace das {

enum class DeployState : quint8 { Planned, Waiting, Writing, Done, Failed, Warned, LeftOut };

/// What is written for one node, or for the whole cluster.
struct DeployRow {
    QString name = {};   ///< "receiver1.zip", "receiver1"
    QString text = {};   ///< what is said of its state; empty: what is said of every such state
    QString last = {};   ///< the last column: a size, a folder
    qsizetype files = 0; ///< 0: not known yet
    DeployState state = DeployState::Planned;

    bool operator==(const DeployRow &) const = default;
};

/// The table of the Write page.
class DeployModel : public RowsModel<DeployRow> {
    Q_OBJECT

public:
    enum Column : int { NameColumn, StateColumn, FilesColumn, LastColumn };

    /// `name`: the title of the first column. The last one shows DeployRow::last.
    DeployModel(const QString &name, const RowColumn<DeployRow> &last, QObject *parent = nullptr);

    /// Rows before `row` are done, it is being written, those behind it wait; rows that are left
    /// out stay so and do not count.
    void setWriting(int row);
    /// All rows that are not left out.
    void setAll(DeployState state);

private:
    void setStates(const std::function<DeployState(int)> &stateOf);
};

} // namespace das
