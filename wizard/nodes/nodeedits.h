#pragma once

/// \file
/// Implements the edits that the node table makes to the nodes of a plan, for NodeActions and
/// NodeTableModel. Every `rows` argument holds indexes into ClusterPlan::nodes in ascending order.
#include "nodes/nodecolumns.h"
#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QList>

namespace das {

/// Sets `column` to `text` in all `rows`. A column of names or paths gets a series instead, such as
/// "das1", "das2", "das3". Invalid text is ignored.
void setCells(ClusterPlan &plan, const QList<int> &rows, NodeColumn column, const QString &text);
void setRole(ClusterPlan &plan, const QList<int> &rows, Role role, bool hasRole);
/// Copies the value of the first row into the other `rows`. Addresses, names and numbers are
/// incremented from row to row unless `copyWithoutIncrement` is true.
void fillDown(ClusterPlan &plan, const QList<int> &rows, NodeColumn column,
              bool copyWithoutIncrement);

/// Inserts a node modelled on the node in `row` directly below that row, and returns the new row.
/// If `row` is out of range, the new node is modelled on the last node and appended.
int addNode(ClusterPlan &plan, const ProductProfile *profile, int row);
/// Inserts copies of the nodes in `rows` below the last of these rows, and returns the new rows.
/// Each copy keeps the address of its original, but gets a new name and free ports.
QList<int> duplicateRows(ClusterPlan &plan, const ProductProfile *profile, const QList<int> &rows);
void removeRows(ClusterPlan &plan, const QList<int> &rows);
/// Moves `rows` up by one row if `direction` is -1, or down if it is 1. Rows that are already at
/// the edge of the table do not move.
void shiftRows(ClusterPlan &plan, const QList<int> &rows, int direction);

/// The input of the "Add by range" popover, with all range patterns expanded.
struct RangeRequest {
    QStringList addresses;
    /// The IDs of the new nodes. If empty, IDs come from the host names or are numbered.
    QStringList names;
    /// The host names of the new nodes. If empty, the names are modelled on an existing node's.
    QStringList hostNames;
    Roles roles;
};
/// Returns the nodes that `request` describes, without adding them to the plan.
///
/// Each list of the request holds either one value per node or a single value for all nodes; a
/// single name is incremented. Missing values follow the pattern of templateNodeFor().
QList<NodePlan> createNodesForRange(const ClusterPlan &plan, const ProductProfile *profile,
                                    const RangeRequest &request);

} // namespace das
