#include "nodes/nodeedits.h"

#include "nodes/suggestions.h"
#include "profile/ports.h"

#include <algorithm>

namespace das {

namespace {

/// Changes the ID of a node and updates all references to that ID in the plan.
void renameNode(ClusterPlan &plan, int row, const QString &id)
{
    NodePlan &node = plan.nodes[row];
    if (!node.id.isEmpty() && plan.deploymentSync.autoCommitNode == node.id)
        plan.deploymentSync.autoCommitNode = id;
    for (NodePlan &other : plan.nodes) {
        if (!node.id.isEmpty() && other.templateNodeId == node.id)
            other.templateNodeId = id;
    }
    node.id = id;
}

/// Renames the nodes in `rows` to a numbered series that starts with `firstId`. Generated IDs skip
/// the IDs of other nodes.
void renameNodesInSeries(ClusterPlan &plan, const QList<int> &rows, const QString &firstId)
{
    QStringList usedIds;
    for (int row = 0; row < plan.nodes.size(); ++row)
        if (!rows.contains(row))
            usedIds.append(plan.nodes[row].id);
    // The first ID is used as typed even if it is a duplicate, which validation then reports.
    QStringList ids{firstId};
    for (int steps = 1; ids.size() < rows.size(); ++steps)
        if (const QString id = incrementedName(firstId, steps);
            !usedIds.contains(id, Qt::CaseInsensitive))
            ids.append(id);
    for (qsizetype i = 0; i < rows.size(); ++i)
        renameNode(plan, rows[i], ids[i]);
}

/// Returns the name for `row` when `text` from `firstRow` is filled down. If `text` contains the
/// first node's ID, that ID is replaced: "db_node1" becomes "db_node2". Otherwise, the number in
/// `text` is increased by `steps`.
QString nextNameInSeries(const ClusterPlan &plan, int firstRow, int row, NodeColumn column,
                         const QString &text, int steps)
{
    const QString renamed = withNodeIdReplaced(text, plan.nodes[firstRow].id, plan.nodes[row].id);
    if (!renamed.isNull())
        return renamed;
    return column == NodeColumn::Home ? incrementedFolder(text, steps)
                                      : incrementedName(text, steps);
}

} // namespace

void setCells(ClusterPlan &plan, const QList<int> &rows, NodeColumn column, const QString &text)
{
    if (rows.isEmpty())
        return;
    if (column == NodeColumn::Id) {
        renameNodesInSeries(plan, rows, text.trimmed());
        return;
    }
    for (int i = 0; i < rows.size(); ++i)
        setCellText(plan.nodes[rows[i]], column,
                    isNameColumn(column) && i > 0
                        ? nextNameInSeries(plan, rows.first(), rows[i], column, text, i)
                        : text);
}

void setRole(ClusterPlan &plan, const QList<int> &rows, Role role, bool hasRole)
{
    for (const int row : rows)
        plan.nodes[row].roles.setFlag(role, hasRole);
}

void fillDown(ClusterPlan &plan, const QList<int> &rows, NodeColumn column, bool copyOnly)
{
    if (rows.isEmpty())
        return;
    const QString first = cellText(plan.nodes[rows.first()], column);
    if (column == NodeColumn::Id && !copyOnly) {
        renameNodesInSeries(plan, rows, first);
        return;
    }
    for (int i = 1; i < rows.size(); ++i) {
        QString text = first;
        if (!copyOnly && isNameColumn(column))
            text = nextNameInSeries(plan, rows.first(), rows[i], column, first, i);
        else if (!copyOnly && column == NodeColumn::Address)
            text = incrementedAddress(first, i);
        else if (!copyOnly && isNumberColumn(column))
            text = QString::number(first.toInt() + i);
        if (column == NodeColumn::Id)
            renameNode(plan, rows[i], text);
        else
            setCellText(plan.nodes[rows[i]], column, text);
    }
}

int addNode(ClusterPlan &plan, const ProductProfile *profile, int row)
{
    const bool hasRow = row >= 0 && row < plan.nodes.size();
    const int templateRow = hasRow ? row : static_cast<int>(plan.nodes.size()) - 1;
    NodePlan node = suggestedNode(plan, templateRow < 0 ? nullptr : &plan.nodes[templateRow]);
    FreePorts(plan, profile).assignPorts(node);
    plan.nodes.insert(templateRow + 1, node);
    return templateRow + 1;
}

QList<int> duplicateRows(ClusterPlan &plan, const ProductProfile *profile, const QList<int> &rows)
{
    const ClusterPlan originalPlan = plan;
    FreePorts ports(originalPlan, profile);
    QList<int> addedRows;
    for (const int row : rows) {
        const NodePlan &original = originalPlan.nodes[row];
        NodePlan copy = original;
        copy.id = firstUnusedNodeId(plan, incrementedName(original.id, 1));
        copy.hostName.clear();
        copy.managementHostName.clear();
        copy.database.clear();
        copy.home.clear();
        copy.snapshot.clear();
        deriveNames(plan, original, copy);
        ports.assignPorts(copy);
        addedRows.append(rows.last() + 1 + static_cast<int>(addedRows.size()));
        // Insert the copy now, so that the next copy does not reuse its names.
        plan.nodes.insert(addedRows.last(), copy);
    }
    return addedRows;
}

void removeRows(ClusterPlan &plan, const QList<int> &rows)
{
    for (auto row = rows.crbegin(); row != rows.crend(); ++row)
        plan.nodes.removeAt(*row);
}

void shiftRows(ClusterPlan &plan, const QList<int> &rows, int direction)
{
    // A row at the edge of the table cannot move, and it blocks the selected rows adjacent to it.
    qsizetype boundaryRow = direction < 0 ? 0 : plan.nodes.size() - 1;
    for (const int row : direction < 0 ? rows : QList<int>(rows.crbegin(), rows.crend())) {
        if (row != boundaryRow)
            plan.nodes.swapItemsAt(row, row + direction);
        boundaryRow -= direction;
    }
}

QList<NodePlan> createNodesForRange(const ClusterPlan &plan, const ProductProfile *profile,
                                    const RangeRequest &request)
{
    const qsizetype count =
        std::max({request.addresses.size(), request.names.size(), request.hostNames.size()});
    const auto valueForNode = [](const QStringList &values, qsizetype i) {
        return values.size() == 1 ? values.first() : values.value(i);
    };
    FreePorts ports(plan, profile);
    ClusterPlan extendedPlan = plan;
    NodePlan templateNode = templateNodeFor(plan, request.roles);
    for (qsizetype i = 0; i < count; ++i) {
        NodePlan node;
        node.roles = request.roles;
        node.ip = valueForNode(request.addresses, i);
        node.hostName = valueForNode(request.hostNames, i);
        const QString nextId =
            templateNode.id.isEmpty() ? u"node1"_s : incrementedName(templateNode.id, 1);
        if (request.names.size() > 1)
            node.id = request.names.value(i);
        else if (!request.names.isEmpty())
            node.id = incrementedName(request.names.first(), static_cast<int>(i));
        else
            node.id = firstUnusedNodeId(
                extendedPlan, node.hostName.isEmpty() ? nextId : node.hostName.section(u'.', 0, 0));
        deriveNames(extendedPlan, templateNode, node);
        ports.assignPorts(node);
        extendedPlan.nodes.append(node);
        templateNode = node; // The next node continues this node's numbering.
    }
    return extendedPlan.nodes.sliced(plan.nodes.size());
}

} // namespace das
