#pragma once

#include "verify/clusterlogs.h"
#include "widgets/rowsmodel.h"

namespace das {

/// A node and its log in the table.
struct LogRow {
    QString node;
    QString icon; ///< of the state
    QString state;
    QString joined; ///< "5 of 6"
    QString says;   ///< what matters most of its log
    QString file;

    bool operator==(const LogRow &) const = default;
};

/// Nodes in trouble first, the others in the order of the plan.
QList<LogRow> logRows(const ClusterPlan &plan, const ClusterLogs &logs);

/// The columns of the table of the nodes and their logs.
QList<RowColumn<LogRow>> logColumns();
enum LogColumn : quint8 { LogNodeColumn, LogStateColumn, LogJoinedColumn, LogSaysColumn };

} // namespace das
