#pragma once

#include "nodes/nodecolumns.h"
#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <optional>

namespace das {

/// Rows of cells as a spreadsheet puts them on the clipboard: separated by tabs, or by commas where
/// there is no tab; cells may be quoted. Empty lines are left out.
QList<QStringList> pastedCells(const QString &text);

/// What a pasted column holds: a column of the table, all roles as words ("receiver, indexer"), or
/// nothing that is of use.
struct PasteTarget {
    std::optional<NodeColumn> column = std::nullopt;
    bool isRoles = false;

    bool operator==(const PasteTarget &) const = default;
};
/// "receiver, indexer" as roles.
std::optional<Roles> rolesIn(const QString &text);
/// All that can be chosen, "left out" first.
const QList<PasteTarget> &pasteGoals();
QString pasteGoalTitle(const PasteTarget &goal);

/// Rows that are to become nodes, and what is known of their columns.
struct NodePaste {
    QStringList titles; ///< of the columns: the first line, or "column 1"
    bool hasTitles = false;
    QList<QStringList> rows;
    QList<PasteTarget> goals; ///< of the columns
    bool changesNodes = true; ///< that are there; else each row is a new one

    bool hasColumn(NodeColumn column) const { return goals.contains(PasteTarget{column}); }
};
/// Tells the columns by their titles, else by what stands in them.
NodePaste readPaste(const ClusterPlan &plan, QList<QStringList> cells);

/// What becomes of a pasted row.
struct PastedNode {
    qsizetype index = 0; ///< in the plan; from its end on it is a new node
    NodePlan node;
    QString problem = {}; ///< why the row is left out
};
/// Rows with a name go to the node of that name, others to the nodes that have no address yet, in
/// order. What was not copied of a new node is derived from its name and from the other nodes.
QList<PastedNode> pastedNodes(const ClusterPlan &plan, const ProductProfile *profile,
                              const NodePaste &paste);
/// Puts them into the plan and returns their rows.
QList<int> putNodes(ClusterPlan &plan, const QList<PastedNode> &nodes);

} // namespace das
