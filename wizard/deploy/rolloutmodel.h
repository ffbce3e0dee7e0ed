#pragma once

#include "deploy/nodeprogress.h"
#include "widgets/rowsmodel.h"

namespace das {

/// The nodes while they are deployed: how far each is, and what it says.
class RolloutModel : public RowsModel<NodeProgress> {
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

    explicit RolloutModel(QObject *parent = nullptr);

    /// All that it says, and what helps, above as much of its log as a tooltip has room for.
    static QString detailsOf(const NodeProgress &node);

    QVariant data(const QModelIndex &index, int role) const override;
};

} // namespace das
