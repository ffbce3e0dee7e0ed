#pragma once

/// \file
/// Implements the edits that the node table makes to the nodes of a plan, for NodeActions and
/// NodeTableModel. Every `rows` argument holds indexes into ClusterPlan::nodes in ascending order.
#include "base/plan/clusterplan.h"
#include "base/profile/productprofile.h"
#include "setup/nodes/nodecolumns.h"

#include <QList>

namespace das {

/// Writes `text` into one cell. Invalid text is ignored.
void setCell(ClusterPlan &plan, int row, NodeColumn column, const QString &text);
/// Copies the value of the first row into the other `rows`. Addresses, names and numbers are
/// incremented from row to row unless `shouldRepeatFirstValue` is true.
void fillDown(ClusterPlan &plan, const QList<int> &rows, NodeColumn column,
              bool shouldRepeatFirstValue);

/// Inserts a new node below `row` and returns the new node's row. The new node gets the roles of
/// the node in `row` and the next free ID, such as "das2" after "das1". If `row` is out of range,
/// the last row is used.
int addNode(ClusterPlan &plan, const ProductProfile *profile, int row);
/// Inserts copies of the nodes in `rows` below the last of these rows, and returns the new rows.
/// Each copy keeps the address of its original, but gets a new name and free ports.
QList<int> duplicateRows(ClusterPlan &plan, const ProductProfile *profile, const QList<int> &rows);
void removeRows(ClusterPlan &plan, const QList<int> &rows);
/// Moves `rows` up by one row if `direction` is -1, or down if it is 1. Rows that are already at
/// the edge of the table do not move.
void moveRowsOneStep(ClusterPlan &plan, const QList<int> &rows, int direction);

/// Returns the values of a typed range such as "192.0.2.[21-27]", or of a list of addresses.
/// Returns an empty list for any other text, or if the column does not accept ranges.
QStringList expandCellRange(NodeColumn column, const QString &text);
/// Writes `values` into consecutive cells of `column`, from `firstRow` downwards. If there are more
/// values than rows, new nodes are appended, which get the roles of the last node.
void writeValuesDownColumn(ClusterPlan &plan, const ProductProfile *profile, int firstRow,
                           NodeColumn column, const QStringList &values);

} // namespace das
