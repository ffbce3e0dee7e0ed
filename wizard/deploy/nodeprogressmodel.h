#pragma once

#include "deploy/nodeprogress.h"
#include "widgets/rowsmodel.h"

namespace das {

/// The table model of a deployment over SSH. It shows the progress and latest message of each node.
class NodeProgressModel : public RowsModel<NodeProgress> {
    Q_OBJECT

public:
    enum Column : int {
        NodeColumn,
        ReachedColumn,
        ConfiguredColumn,
        StartedColumn,
        JoinedColumn,
        TextColumn
    };

    explicit NodeProgressModel(QObject *parent = nullptr);

    /// Returns the node's latest message and the advice on how to fix its problem, followed by as
    /// many log lines as fit into a tool tip.
    static QString detailsText(const NodeProgress &node);

    QVariant data(const QModelIndex &index, int role) const override;
};

} // namespace das
