#include "nodes/nodepaste.h"

#include "nodes/suggestions.h"
#include "profile/ports.h"
#include "rules/ruletools.h"
#include "support/text.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <utility>

namespace das {

namespace {

/// Reads the quoted cell whose opening quote is at `position`, and advances `position` to the
/// closing quote. Two consecutive quotes inside the cell represent one literal quote.
QString readQuotedCell(const QString &text, qsizetype &position)
{
    QString cellContent;
    for (++position; position < text.size(); ++position) {
        if (QStringView(text).sliced(position).startsWith(uR"("")"))
            ++position;
        else if (text[position] == u'"')
            break;
        cellContent += text[position];
    }
    return cellContent;
}

std::optional<PastedColumnMapping> columnMappingForHeader(const QString &title)
{
    // Common spreadsheet headers that are accepted in addition to the table's own column titles.
    static const QHash<QString, PastedColumnMapping> mappingByHeader{
        {u"role"_s, {.containsRoleNames = true}},
        {u"roles"_s, {.containsRoleNames = true}},
        {u"name"_s, {NodeColumn::Id}},
        {u"ip address"_s, {NodeColumn::Address}},
        {u"host"_s, {NodeColumn::Address}},
        {u"hostname"_s, {NodeColumn::HostName}},
        {u"offset"_s, {NodeColumn::PortOffset}}};
    if (const auto matchingHeader = mappingByHeader.find(title.trimmed().toLower());
        matchingHeader != mappingByHeader.end())
        return *matchingHeader;
    const std::optional<NodeColumn> column = findColumnByName(title);
    return column ? std::optional(PastedColumnMapping{column}) : std::nullopt;
}

/// Returns whether the column has a non-empty cell and all non-empty cells satisfy `predicate`.
bool allCellsMatch(const PastedTable &paste, qsizetype column, const auto &predicate)
{
    QStringList cells;
    for (const QStringList &row : paste.rows)
        cells.append(row.value(column));
    cells.removeAll(QString());
    return !cells.isEmpty() && std::ranges::all_of(cells, predicate);
}

bool looksLikeYesOrNo(const QString &cell)
{
    bool isInteger = false;
    // Do not treat integers as yes/no values. A pasted column of 0s and 1s is more likely to hold
    // port offsets.
    cell.toInt(&isInteger);
    NodePlan nodeForValidatingText;
    return !isInteger && !setCellText(nodeForValidatingText, NodeColumn::Receiver, cell);
}

/// Guesses what a pasted column contains, such as addresses or ports, by looking at its cells. A
/// yes/no column is mapped to the first of `unusedRoleColumns`, which is removed from that list.
PastedColumnMapping guessColumnMapping(const ClusterPlan &plan, const PastedTable &paste,
                                       qsizetype column, QList<NodeColumn> &unusedRoleColumns)
{
    const auto allColumnCellsMatch = [&](const auto &predicate) {
        return allCellsMatch(paste, column, predicate);
    };
    if (allColumnCellsMatch(isIpv4))
        return {NodeColumn::Address};
    if (allColumnCellsMatch([](const QString &cell) { return parseRoles(cell).has_value(); }))
        return {.containsRoleNames = true};
    if (allColumnCellsMatch([](const QString &cell) {
            return cell.toInt() > 1023 && isValidPortNumber(cell.toInt());
        }))
        return {NodeColumn::Port};
    if (allColumnCellsMatch(looksLikeYesOrNo) && !unusedRoleColumns.isEmpty())
        return {unusedRoleColumns.takeFirst()};
    if (allColumnCellsMatch(
            [](const QString &cell) { return isValidPortNumber(cell.toInt()) || cell == "0"_L1; }))
        return {NodeColumn::PortOffset};
    if (allColumnCellsMatch(isAbsolutePath))
        return {NodeColumn::Home};
    QSet<QString> ids;
    for (const NodePlan &node : plan.nodes)
        ids.insert(node.id.toLower());
    if (allColumnCellsMatch([&ids](const QString &cell) { return ids.contains(cell.toLower()); }))
        return {NodeColumn::Id};
    return paste.columnTitles.size() == 1 ? PastedColumnMapping{NodeColumn::Address}
                                          : PastedColumnMapping();
}

/// Guesses from its cells which node property each pasted column contains, such as the address. No
/// property is assigned to two columns.
QList<PastedColumnMapping> guessColumnMappings(const ClusterPlan &plan, const PastedTable &paste)
{
    QList<PastedColumnMapping> columnMappings(paste.columnTitles.size());
    const auto assignMappingIfUnused = [&](qsizetype column, const PastedColumnMapping &mapping) {
        if (columnMappings[column] == PastedColumnMapping() && !columnMappings.contains(mapping))
            columnMappings[column] = mapping;
    };
    QList<NodeColumn> unusedRoleColumns{NodeColumn::Receiver, NodeColumn::Analyzer,
                                        NodeColumn::Indexer, NodeColumn::Dashboard};
    for (qsizetype column = 0; column < columnMappings.size(); ++column)
        assignMappingIfUnused(column, guessColumnMapping(plan, paste, column, unusedRoleColumns));
    for (qsizetype column = 0; column < columnMappings.size(); ++column) {
        const bool isDnsName = allCellsMatch(paste, column, [](const QString &cell) {
            return isHostName(cell) && cell.contains(u'.');
        });
        if (isDnsName)
            assignMappingIfUnused(column, {NodeColumn::Address});
        assignMappingIfUnused(column, {isDnsName ? NodeColumn::HostName : NodeColumn::Id});
    }
    return columnMappings;
}

/// Converts pasted spreadsheet rows to nodes, one row at a time. A row is skipped if it names a
/// node that an earlier row has already added or updated.
class PastedRowConverter {
public:
    PastedRowConverter(const ClusterPlan &plan, const PastedTable &paste)
        : m_planWithNewNodes(plan),
          m_pastedTable(paste)
    {
        for (qsizetype i = 0; i < plan.nodes.size(); ++i)
            m_nodeIndexById.insert(plan.nodes[i].id.toLower(), i);
        m_hasNodesWithoutAddress =
            std::ranges::any_of(plan.nodes, [](const NodePlan &node) { return node.ip.isEmpty(); });
    }

    PastedNode convertRow(const QStringList &cells)
    {
        NodePlan nodeFromRow;
        if (const QString skipReason = copyCellsToNode(nodeFromRow, cells); !skipReason.isEmpty())
            return {m_planWithNewNodes.nodes.size(), nodeFromRow, skipReason};
        const qsizetype index = destinationNodeIndex(nodeFromRow);
        if (m_alreadyPastedNodeIndexes.contains(index))
            return {index, nodeFromRow, Text::tr("Duplicate name: %1").arg(nodeFromRow.id)};
        const bool isNewNode = index == m_planWithNewNodes.nodes.size();
        NodePlan node = isNewNode ? NodePlan() : m_planWithNewNodes.nodes[index];
        copyCellsToNode(node, cells);
        if (isNewNode) {
            deriveMissingNodeValues(node);
            m_planWithNewNodes.nodes.append(node);
            m_nodeIndexById.insert(node.id.toLower(), index);
        } else {
            node.id = m_planWithNewNodes.nodes[index].id; // Keep the existing ID's letter case.
        }
        m_alreadyPastedNodeIndexes.insert(index);
        return {index, node};
    }

private:
    /// Stores the cell values in `node`. Returns an error message for the first invalid cell, or an
    /// empty string on success.
    QString copyCellsToNode(NodePlan &node, const QStringList &cells) const
    {
        for (qsizetype i = 0; i < m_pastedTable.columnMappings.size(); ++i) {
            const QString text = cells.value(i);
            const PastedColumnMapping &mapping = m_pastedTable.columnMappings[i];
            if (text.isEmpty() || mapping == PastedColumnMapping())
                continue;
            if (mapping.containsRoleNames) {
                const std::optional<Roles> roles = parseRoles(text);
                if (!roles)
                    return Text::tr("\"%1\" is not a role").arg(text);
                node.roles = *roles;
            } else if (const auto skipReason = setCellText(node, *mapping.column, text)) {
                return *skipReason;
            }
        }
        return {};
    }

    /// Returns the index of the existing node that the pasted row overwrites. Returns the number of
    /// nodes if the row must be appended as a new node.
    qsizetype destinationNodeIndex(const NodePlan &nodeFromRow) const
    {
        if (!m_pastedTable.updatesExistingNodes)
            return m_planWithNewNodes.nodes.size();
        if (!nodeFromRow.id.isEmpty())
            return m_nodeIndexById.value(nodeFromRow.id.toLower(), m_planWithNewNodes.nodes.size());
        qsizetype index = 0;
        while (index < m_planWithNewNodes.nodes.size() && !canOverwriteNodeAt(index, nodeFromRow))
            ++index;
        return index;
    }

    bool canOverwriteNodeAt(qsizetype index, const NodePlan &nodeFromRow) const
    {
        const NodePlan &node = m_planWithNewNodes.nodes[index];
        return !m_alreadyPastedNodeIndexes.contains(index) &&
               (node.ip.isEmpty() || !m_hasNodesWithoutAddress) &&
               (!nodeFromRow.roles || nodeFromRow.roles == node.roles);
    }

    void deriveMissingNodeValues(NodePlan &node) const
    {
        static const QRegularExpression trailingDigitsPattern(u"\\d+\\z"_s);
        const auto withoutTrailingDigits = [](QString id) {
            return id.remove(trailingDigitsPattern).toLower();
        };
        const auto hasSameIdExceptNumber = [&](const NodePlan &other) {
            return withoutTrailingDigits(other.id) == withoutTrailingDigits(node.id);
        };
        const auto similarlyNamedNode =
            std::ranges::find_if(m_planWithNewNodes.nodes, hasSameIdExceptNumber);
        if (!node.roles && !node.id.isEmpty() &&
            similarlyNamedNode != m_planWithNewNodes.nodes.end())
            node.roles = similarlyNamedNode->roles;
        if (!node.roles && m_planWithNewNodes.pattern == Pattern::MinimumHa)
            node.roles = suggestedNode(m_planWithNewNodes, nullptr).roles;
        const NodePlan templateNode = templateNodeForRoles(m_planWithNewNodes, node.roles);
        const bool addressIsHostName = isHostName(node.ip) && !isIpv4(node.ip);
        if (node.id.isEmpty())
            node.id = addressIsHostName ? node.ip.section(u'.', 0, 0) : templateNode.id;
        if (node.id.isEmpty())
            node.id = u"node1"_s;
        while (m_nodeIndexById.contains(node.id.toLower()))
            node.id = incrementedName(node.id, 1);
        deriveNamesFromTemplateNode(m_planWithNewNodes, templateNode, node);
    }

    ClusterPlan m_planWithNewNodes; ///< A copy of the plan plus the nodes added by earlier rows.
    const PastedTable &m_pastedTable;
    /// The index of each node, keyed by lower-case node ID.
    QHash<QString, qsizetype> m_nodeIndexById;
    QSet<qsizetype> m_alreadyPastedNodeIndexes;
    bool m_hasNodesWithoutAddress = false;
};

/// Assigns free ports to each pasted node that is new or had no address before the paste. Ports
/// that the user pasted are kept.
void assignFreePortsToPastedNodes(const ClusterPlan &plan, const ProductProfile *profile,
                                  const PastedTable &paste, QList<PastedNode> &pastedNodes)
{
    ClusterPlan planWithAssignedPorts = plan;
    QList<PastedNode *> nodesNeedingPorts;
    QSet<qsizetype> nodeIndexesNeedingPorts;
    for (PastedNode &pastedNode : pastedNodes) {
        const bool isNewNode = pastedNode.index >= plan.nodes.size();
        if (!pastedNode.skipReason.isEmpty())
            continue;
        if (isNewNode || plan.nodes[pastedNode.index].ip.isEmpty()) {
            nodesNeedingPorts.append(&pastedNode);
            nodeIndexesNeedingPorts.insert(pastedNode.index);
        } else {
            planWithAssignedPorts.nodes[pastedNode.index] = pastedNode.node;
        }
    }
    QSet<QString> addressesOfOtherNodes;
    for (qsizetype i = planWithAssignedPorts.nodes.size() - 1; i >= 0; --i) {
        if (nodeIndexesNeedingPorts.contains(i))
            planWithAssignedPorts.nodes.removeAt(i);
        else
            addressesOfOtherNodes.insert(planWithAssignedPorts.nodes[i].ip);
    }
    PortAllocator portAllocator(planWithAssignedPorts, profile);
    for (PastedNode *pastedNode : nodesNeedingPorts) {
        NodePlan nodeWithFreePorts = pastedNode->node;
        portAllocator.assignPorts(nodeWithFreePorts);
        const bool keepsExistingPorts = !addressesOfOtherNodes.contains(nodeWithFreePorts.ip) &&
                                        pastedNode->index < plan.nodes.size();
        addressesOfOtherNodes.insert(nodeWithFreePorts.ip);
        if (keepsExistingPorts)
            continue; // No other node uses this address, so the node's ports cannot conflict.
        if (!paste.hasColumn(NodeColumn::Port))
            pastedNode->node.port = nodeWithFreePorts.port;
        if (!paste.hasColumn(NodeColumn::PortOffset))
            pastedNode->node.portOffset = nodeWithFreePorts.portOffset;
    }
}

} // namespace

std::optional<Roles> parseRoles(const QString &text)
{
    static const QRegularExpression separatorPattern(u"[\\s,;+/&]+"_s);
    Roles roles;
    for (const QString &word : text.toLower().split(separatorPattern, Qt::SkipEmptyParts)) {
        const std::optional<Role> role = roleFromKeyword(word);
        if (!role)
            return std::nullopt;
        roles |= *role;
    }
    return roles;
}

QList<QStringList> parseClipboardCells(const QString &text)
{
    const QChar cellSeparator = text.contains(u'\t') ? u'\t' : u',';
    QList<QStringList> lines(1);
    QString cell;
    for (qsizetype position = 0; position < text.size(); ++position) {
        const QChar c = text[position];
        if (c == u'"' && cell.trimmed().isEmpty())
            cell = readQuotedCell(text, position);
        else if (c == cellSeparator || c == u'\n')
            lines.last().append(std::exchange(cell, {}).trimmed());
        else if (c != u'\r')
            cell += c;
        if (c == u'\n')
            lines.append(QStringList());
    }
    lines.last().append(cell.trimmed());
    lines.removeIf(
        [](const QStringList &line) { return std::ranges::all_of(line, &QString::isEmpty); });
    return lines;
}

const QList<PastedColumnMapping> &allColumnMappings()
{
    static const QList<PastedColumnMapping> columnMappings = [] {
        QList<PastedColumnMapping> mappingsInMenuOrder{
            {}, {NodeColumn::Id}, {.containsRoleNames = true}};
        for (int i = 1; i < kNodeColumnCount; ++i) {
            if (!isReadOnlyColumn(static_cast<NodeColumn>(i)))
                mappingsInMenuOrder.append({static_cast<NodeColumn>(i)});
        }
        return mappingsInMenuOrder;
    }();
    return columnMappings;
}

QString columnMappingTitle(const PastedColumnMapping &mapping)
{
    if (mapping.containsRoleNames)
        return Text::tr("Roles");
    return mapping.column ? columnTitle(*mapping.column) : Text::tr("Skip");
}

PastedTable detectPastedColumns(const ClusterPlan &plan, QList<QStringList> cells)
{
    PastedTable paste;
    const QStringList firstRow = cells.value(0);
    qsizetype columnCount = 0;
    for (const QStringList &row : std::as_const(cells))
        columnCount = std::max(columnCount, row.size());
    const auto recognizedTitleCount = std::ranges::count_if(
        firstRow, [](const QString &cell) { return columnMappingForHeader(cell).has_value(); });
    paste.hasTitleRow = recognizedTitleCount > 0 &&
                        (recognizedTitleCount > 1 || recognizedTitleCount == firstRow.size());
    if (paste.hasTitleRow)
        cells.removeFirst();
    paste.rows = cells;
    for (qsizetype i = 0; i < columnCount; ++i) {
        const QString title = paste.hasTitleRow ? firstRow.value(i) : QString();
        paste.columnTitles.append(title.isEmpty() ? Text::tr("column %1").arg(i + 1) : title);
        if (!paste.hasTitleRow)
            continue;
        const PastedColumnMapping mapping =
            columnMappingForHeader(title).value_or(PastedColumnMapping());
        const bool isReadOnly = mapping.column && isReadOnlyColumn(*mapping.column);
        paste.columnMappings.append(
            isReadOnly || paste.columnMappings.contains(mapping) ? PastedColumnMapping() : mapping);
    }
    if (!paste.hasTitleRow)
        paste.columnMappings = guessColumnMappings(plan, paste);
    // By default, the pasted rows update the existing nodes in three cases: the rows contain node
    // names, there are as many rows as nodes, or a node still lacks an address. Otherwise, the rows
    // are added as new nodes.
    paste.updatesExistingNodes =
        paste.hasColumn(NodeColumn::Id) || paste.rows.size() == plan.nodes.size() ||
        std::ranges::any_of(plan.nodes, [](const NodePlan &node) { return node.ip.isEmpty(); });
    return paste;
}

QList<PastedNode> convertRowsToNodes(const ClusterPlan &plan, const ProductProfile *profile,
                                     const PastedTable &paste)
{
    PastedRowConverter rowConverter(plan, paste);
    QList<PastedNode> pastedNodes;
    for (const QStringList &row : paste.rows)
        pastedNodes.append(rowConverter.convertRow(row));
    assignFreePortsToPastedNodes(plan, profile, paste, pastedNodes);
    return pastedNodes;
}

QList<int> applyPastedNodes(ClusterPlan &plan, const QList<PastedNode> &nodes)
{
    QList<int> rows;
    for (const PastedNode &pastedNode : nodes) {
        if (!pastedNode.skipReason.isEmpty())
            continue;
        if (pastedNode.index < plan.nodes.size())
            plan.nodes[pastedNode.index] = pastedNode.node;
        else
            plan.nodes.append(pastedNode.node);
        rows.append(static_cast<int>(pastedNode.index));
    }
    return rows;
}

} // namespace das
