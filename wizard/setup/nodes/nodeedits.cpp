#include "setup/nodes/nodeedits.h"

#include "base/profile/ports.h"
#include "setup/nodes/rangeexpansion.h"
#include "setup/nodes/suggestions.h"

#include <algorithm>

namespace das {

namespace {

/// Changes the ID of a node and updates all references to that ID in the plan.
void renameNode(ClusterPlan &plan, int row, const QString &id)
{
    NodePlan &node = plan.nodes[row];
    if (!node.id.isEmpty() && plan.deploymentSync.autoCommitNodeId == node.id)
        plan.deploymentSync.autoCommitNodeId = id;
    for (NodePlan &referringNode : plan.nodes) {
        if (!node.id.isEmpty() && referringNode.templateNodeId == node.id)
            referringNode.templateNodeId = id;
    }
    node.id = id;
}

/// Renames the nodes in `rows` to a numbered series that starts with `firstId`, such as "das1",
/// "das2", "das3". After the first ID, the series skips IDs that other nodes already have.
void renameNodesInSeries(ClusterPlan &plan, const QList<int> &rows, const QString &firstId)
{
    QStringList unselectedNodeIds;
    for (int row = 0; row < plan.nodes.size(); ++row)
        if (!rows.contains(row))
            unselectedNodeIds.append(plan.nodes[row].id);
    // The first node gets exactly the ID that the user typed, even if another node has that ID. The
    // plan's validation then reports the duplicate.
    QStringList newNodeIds{firstId};
    for (int increment = 1; newNodeIds.size() < rows.size(); ++increment)
        if (const QString id = incrementedName(firstId, increment);
            !unselectedNodeIds.contains(id, Qt::CaseInsensitive))
            newNodeIds.append(id);
    for (qsizetype i = 0; i < rows.size(); ++i)
        renameNode(plan, rows[i], newNodeIds[i]);
}

/// Returns the value for `row` when the user fills a column downwards, as in a spreadsheet. `text`
/// is the value in `firstRow`.
///
/// If `text` contains the first node's ID, that ID is replaced: "db_node1" becomes "db_node2" for
/// the node "node2". Otherwise, the number in `text` is increased by `increment`.
QString nextNameInSeries(const ClusterPlan &plan, int firstRow, int row, NodeColumn column,
                         const QString &text, int increment)
{
    const QString textWithNewNodeId =
        withNodeIdReplaced(text, plan.nodes[firstRow].id, plan.nodes[row].id);
    if (!textWithNewNodeId.isNull())
        return textWithNewNodeId;
    return column == NodeColumn::Home ? incrementedFolder(text, increment)
                                      : incrementedName(text, increment);
}

} // namespace

void setCell(ClusterPlan &plan, int row, NodeColumn column, const QString &text)
{
    if (column == NodeColumn::Id)
        renameNode(plan, row, text.trimmed());
    else
        setCellText(plan.nodes[row], column, text);
}

void fillDown(ClusterPlan &plan, const QList<int> &rows, NodeColumn column,
              bool shouldRepeatFirstValue)
{
    if (rows.isEmpty())
        return;
    const QString firstCellText = cellText(plan.nodes[rows.first()], column);
    if (column == NodeColumn::Id && !shouldRepeatFirstValue) {
        renameNodesInSeries(plan, rows, firstCellText);
        return;
    }
    for (int i = 1; i < rows.size(); ++i) {
        QString text = firstCellText;
        if (!shouldRepeatFirstValue && isNameOrPathColumn(column))
            text = nextNameInSeries(plan, rows.first(), rows[i], column, firstCellText, i);
        else if (!shouldRepeatFirstValue && column == NodeColumn::Address)
            text = incrementedAddress(firstCellText, i);
        else if (!shouldRepeatFirstValue && isNumberColumn(column))
            text = QString::number(firstCellText.toInt() + i);
        setCell(plan, rows[i], column, text);
    }
}

int addNode(ClusterPlan &plan, const ProductProfile *profile, int row)
{
    const bool isValidRow = row >= 0 && row < plan.nodes.size();
    const int templateNodeRow = isValidRow ? row : static_cast<int>(plan.nodes.size()) - 1;
    NodePlan node =
        suggestedNode(plan, templateNodeRow < 0 ? nullptr : &plan.nodes[templateNodeRow]);
    PortAllocator(plan, profile).assignPorts(node);
    plan.nodes.insert(templateNodeRow + 1, node);
    return templateNodeRow + 1;
}

QList<int> duplicateRows(ClusterPlan &plan, const ProductProfile *profile, const QList<int> &rows)
{
    const ClusterPlan originalPlan = plan;
    PortAllocator portAllocator(originalPlan, profile);
    QList<int> addedRows;
    for (const int row : rows) {
        const NodePlan &originalNode = originalPlan.nodes[row];
        NodePlan copy = originalNode;
        copy.id = firstUnusedNodeId(plan, incrementedName(originalNode.id, 1));
        copy.hostName.clear();
        copy.managementHostName.clear();
        copy.database.clear();
        copy.home.clear();
        copy.localFolder.clear();
        copy.importedFrom.clear();
        copy.importedSettings.clear();
        deriveNamesFromTemplateNode(plan, originalNode, copy);
        portAllocator.assignPorts(copy);
        addedRows.append(rows.last() + 1 + static_cast<int>(addedRows.size()));
        // Insert the duplicated node into the plan right away, so that the next duplicate does not
        // get the same name.
        plan.nodes.insert(addedRows.last(), copy);
    }
    return addedRows;
}

void removeRows(ClusterPlan &plan, const QList<int> &rows)
{
    for (const int row : QList<int>(rows.crbegin(), rows.crend()))
        plan.nodes.removeAt(row);
}

void moveRowsOneStep(ClusterPlan &plan, const QList<int> &rows, int direction)
{
    // The index of the next row that cannot move. At first, this is the row at the edge of the
    // table. If that row is selected, it stays in place and blocks its neighbour, and so on.
    qsizetype blockedRowAtEdge = direction < 0 ? 0 : plan.nodes.size() - 1;
    for (const int row : direction < 0 ? rows : QList<int>(rows.crbegin(), rows.crend())) {
        if (row != blockedRowAtEdge)
            plan.nodes.swapItemsAt(row, row + direction);
        blockedRowAtEdge -= direction;
    }
}

QStringList expandCellRange(NodeColumn column, const QString &text)
{
    const bool isRange =
        column == NodeColumn::Address || (isNameOrPathColumn(column) && text.contains(u'['));
    return isRange ? expandRangePatterns(text).value_or(QStringList()) : QStringList();
}

void writeValuesDownColumn(ClusterPlan &plan, const ProductProfile *profile, int firstRow,
                           NodeColumn column, const QStringList &values)
{
    const qsizetype overwrittenRowCount = std::min(values.size(), plan.nodes.size() - firstRow);
    for (int i = 0; i < overwrittenRowCount; ++i)
        setCell(plan, firstRow + i, column, values[i]);
    const ClusterPlan planBeforeAddingNodes = plan;
    PortAllocator portAllocator(planBeforeAddingNodes, profile);
    for (const QString &value : values.sliced(overwrittenRowCount)) {
        NodePlan node =
            suggestedNode(plan, plan.nodes.isEmpty() ? nullptr : &plan.nodes.constLast());
        setCellText(node, column, value);
        portAllocator.assignPorts(node);
        plan.nodes.append(node);
    }
}

} // namespace das
