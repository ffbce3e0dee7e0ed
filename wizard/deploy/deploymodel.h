#pragma once

#include "widgets/rowsmodel.h"

namespace das {

enum class DeployState : quint8 { Planned, NotCompared, Failed, LeftOut };

/// The installation folder of a node, as the table of the Review page shows it.
struct DeployRow {
    QString name = {};   ///< The ID of the node.
    QString text = {};   ///< The planned action for the folder, or the reason for its refusal.
    QString path = {};   ///< The folder on this computer. It is empty if none is chosen.
    qsizetype files = 0; ///< The number of files that change in the folder.
    DeployState state = DeployState::Planned;

    bool operator==(const DeployRow &) const = default;
};

/// The table of the installation folders on the Review page.
class DeployModel : public RowsModel<DeployRow> {
    Q_OBJECT

public:
    enum Column : int { NameColumn, StateColumn, FilesColumn, PathColumn, ChooseColumn };

    explicit DeployModel(QObject *parent);
};

} // namespace das
