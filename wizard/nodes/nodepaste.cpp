#include "nodes/nodepaste.h"

#include "nodes/suggestions.h"
#include "profile/ports.h"
#include "support/text.h"
#include "validate/ruletools.h"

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

std::optional<PasteTarget> targetForTitle(const QString &title)
{
    // Common spreadsheet headers that are accepted in addition to the table's own column titles.
    static const QHash<QString, PasteTarget> titles{
        {u"role"_s, {.isRoleList = true}},  {u"roles"_s, {.isRoleList = true}},
        {u"name"_s, {NodeColumn::Id}},      {u"ip address"_s, {NodeColumn::Address}},
        {u"host"_s, {NodeColumn::Address}}, {u"hostname"_s, {NodeColumn::HostName}},
        {u"offset"_s, {NodeColumn::Offset}}};
    if (const auto titleEntry = titles.find(title.trimmed().toLower()); titleEntry != titles.end())
        return *titleEntry;
    const std::optional<NodeColumn> column = columnNamed(title);
    return column ? std::optional(PasteTarget{column}) : std::nullopt;
}

/// Returns whether the column has a non-empty cell and all non-empty cells satisfy `predicate`.
bool allCellsMatch(const NodePaste &paste, qsizetype column, const auto &predicate)
{
    QStringList cells;
    for (const QStringList &row : paste.rows)
        cells.append(row.value(column));
    cells.removeAll(QString());
    return !cells.isEmpty() && std::ranges::all_of(cells, predicate);
}

bool looksLikeCheckMark(const QString &cell)
{
    bool isInteger = false;
    // Reject numbers, because a pasted 0 or 1 is more likely a port offset than a yes/no value.
    cell.toInt(&isInteger);
    NodePlan scratchNode;
    return !isInteger && !setCellText(scratchNode, NodeColumn::Receiver, cell);
}

/// Guesses from its cells which node property a pasted column contains. A column of yes/no values
/// is assigned the first role in `remainingRoleColumns`, which is then removed from that list.
PasteTarget guessTarget(const ClusterPlan &plan, const NodePaste &paste, qsizetype column,
                        QList<NodeColumn> &remainingRoleColumns)
{
    const auto allMatch = [&](const auto &predicate) {
        return allCellsMatch(paste, column, predicate);
    };
    if (allMatch(isIpv4))
        return {NodeColumn::Address};
    if (allMatch([](const QString &cell) { return parseRoles(cell).has_value(); }))
        return {.isRoleList = true};
    if (allMatch([](const QString &cell) { return cell.toInt() > 1023 && isPort(cell.toInt()); }))
        return {NodeColumn::Port};
    if (allMatch(looksLikeCheckMark) && !remainingRoleColumns.isEmpty())
        return {remainingRoleColumns.takeFirst()};
    if (allMatch([](const QString &cell) { return isPort(cell.toInt()) || cell == "0"_L1; }))
        return {NodeColumn::Offset};
    if (allMatch(isAbsolutePath))
        return {NodeColumn::Home};
    QSet<QString> ids;
    for (const NodePlan &node : plan.nodes)
        ids.insert(node.id.toLower());
    if (allMatch([&ids](const QString &cell) { return ids.contains(cell.toLower()); }))
        return {NodeColumn::Id};
    return paste.titles.size() == 1 ? PasteTarget{NodeColumn::Address} : PasteTarget();
}

/// Guesses from its cells which node property each pasted column contains, such as the address. No
/// property is assigned to two columns.
QList<PasteTarget> guessTargets(const ClusterPlan &plan, const NodePaste &paste)
{
    QList<PasteTarget> targets(paste.titles.size());
    const auto assignIfFree = [&](qsizetype column, const PasteTarget &target) {
        if (targets[column] == PasteTarget() && !targets.contains(target))
            targets[column] = target;
    };
    QList<NodeColumn> remainingRoleColumns{NodeColumn::Receiver, NodeColumn::Indexer,
                                           NodeColumn::Analyzer, NodeColumn::Dashboard};
    for (qsizetype column = 0; column < targets.size(); ++column)
        assignIfFree(column, guessTarget(plan, paste, column, remainingRoleColumns));
    for (qsizetype column = 0; column < targets.size(); ++column) {
        const bool isDnsName = allCellsMatch(paste, column, [](const QString &cell) {
            return isHostName(cell) && cell.contains(u'.');
        });
        if (isDnsName)
            assignIfFree(column, {NodeColumn::Address});
        assignIfFree(column, {isDnsName ? NodeColumn::HostName : NodeColumn::Id});
    }
    return targets;
}

/// Converts pasted rows to nodes one by one, and tracks which nodes and IDs earlier rows have used.
class PasteReader {
public:
    PasteReader(const ClusterPlan &plan, const NodePaste &paste)
        : m_extendedPlan(plan),
          m_paste(paste)
    {
        for (qsizetype i = 0; i < plan.nodes.size(); ++i)
            m_indexById.insert(plan.nodes[i].id.toLower(), i);
        m_hasNodesWithoutAddress =
            std::ranges::any_of(plan.nodes, [](const NodePlan &node) { return node.ip.isEmpty(); });
    }

    PastedNode read(const QStringList &cells)
    {
        NodePlan pastedValues;
        if (const QString skipReason = applyCells(pastedValues, cells); !skipReason.isEmpty())
            return {m_extendedPlan.nodes.size(), pastedValues, skipReason};
        const qsizetype index = destinationIndex(pastedValues);
        if (m_usedIndexes.contains(index))
            return {index, pastedValues, Text::tr("Duplicate name: %1").arg(pastedValues.id)};
        const bool isNew = index == m_extendedPlan.nodes.size();
        NodePlan node = isNew ? NodePlan() : m_extendedPlan.nodes[index];
        applyCells(node, cells);
        if (isNew) {
            fillMissingValues(node);
            m_extendedPlan.nodes.append(node);
            m_indexById.insert(node.id.toLower(), index);
        } else {
            node.id = m_extendedPlan.nodes[index].id; // Keep the existing ID's letter case.
        }
        m_usedIndexes.insert(index);
        return {index, node};
    }

private:
    /// Stores the cell values in `node`. Returns an error message for the first invalid cell, or an
    /// empty string on success.
    QString applyCells(NodePlan &node, const QStringList &cells) const
    {
        for (qsizetype i = 0; i < m_paste.targets.size(); ++i) {
            const QString text = cells.value(i);
            const PasteTarget &target = m_paste.targets[i];
            if (text.isEmpty() || target == PasteTarget())
                continue;
            if (target.isRoleList) {
                const std::optional<Roles> roles = parseRoles(text);
                if (!roles)
                    return Text::tr("\"%1\" is not a role").arg(text);
                node.roles = *roles;
            } else if (const auto skipReason = setCellText(node, *target.column, text)) {
                return *skipReason;
            }
        }
        return {};
    }

    /// Returns the index of the node that a row updates, or the node count if the row adds a node.
    qsizetype destinationIndex(const NodePlan &pastedValues) const
    {
        if (!m_paste.updatesExistingNodes)
            return m_extendedPlan.nodes.size();
        if (!pastedValues.id.isEmpty())
            return m_indexById.value(pastedValues.id.toLower(), m_extendedPlan.nodes.size());
        qsizetype index = 0;
        while (index < m_extendedPlan.nodes.size() && !canUpdateNodeFromRow(index, pastedValues))
            ++index;
        return index;
    }

    bool canUpdateNodeFromRow(qsizetype index, const NodePlan &pastedValues) const
    {
        const NodePlan &node = m_extendedPlan.nodes[index];
        return !m_usedIndexes.contains(index) && (node.ip.isEmpty() || !m_hasNodesWithoutAddress) &&
               (!pastedValues.roles || pastedValues.roles == node.roles);
    }

    void fillMissingValues(NodePlan &node) const
    {
        static const QRegularExpression digits(u"\\d+\\z"_s);
        const auto withoutNumber = [](QString id) { return id.remove(digits).toLower(); };
        const auto hasSameBaseName = [&](const NodePlan &other) {
            return withoutNumber(other.id) == withoutNumber(node.id);
        };
        const auto similarNode = std::ranges::find_if(m_extendedPlan.nodes, hasSameBaseName);
        if (!node.roles && !node.id.isEmpty() && similarNode != m_extendedPlan.nodes.end())
            node.roles = similarNode->roles;
        if (!node.roles && m_extendedPlan.pattern == Pattern::MinimumHa)
            node.roles = suggestedNode(m_extendedPlan, nullptr).roles;
        const NodePlan templateNode = templateNodeFor(m_extendedPlan, node.roles);
        const bool hasHostNameAddress = isHostName(node.ip) && !isIpv4(node.ip);
        if (node.id.isEmpty())
            node.id = hasHostNameAddress ? node.ip.section(u'.', 0, 0) : templateNode.id;
        if (node.id.isEmpty())
            node.id = u"node1"_s;
        while (m_indexById.contains(node.id.toLower()))
            node.id = incrementedName(node.id, 1);
        deriveNames(m_extendedPlan, templateNode, node);
    }

    ClusterPlan m_extendedPlan; ///< A copy of the plan plus the nodes added by earlier rows.
    const NodePaste &m_paste;
    /// The index of each node, keyed by lower-case node ID.
    QHash<QString, qsizetype> m_indexById;
    QSet<qsizetype> m_usedIndexes;
    bool m_hasNodesWithoutAddress = false;
};

/// Assigns ports that are free on the node's host to new nodes and to nodes that had no address.
/// Ports that were pasted are not changed.
void assignFreePorts(const ClusterPlan &plan, const ProductProfile *profile, const NodePaste &paste,
                     QList<PastedNode> &pastedNodes)
{
    ClusterPlan planWithFinalPorts = plan;
    QList<PastedNode *> nodesNeedingPorts;
    QSet<qsizetype> indexesNeedingPorts;
    for (PastedNode &pastedNode : pastedNodes) {
        const bool isNew = pastedNode.index >= plan.nodes.size();
        if (!pastedNode.skipReason.isEmpty())
            continue;
        if (isNew || plan.nodes[pastedNode.index].ip.isEmpty()) {
            nodesNeedingPorts.append(&pastedNode);
            indexesNeedingPorts.insert(pastedNode.index);
        } else {
            planWithFinalPorts.nodes[pastedNode.index] = pastedNode.node;
        }
    }
    QSet<QString> usedAddresses;
    for (qsizetype i = planWithFinalPorts.nodes.size() - 1; i >= 0; --i) {
        if (indexesNeedingPorts.contains(i))
            planWithFinalPorts.nodes.removeAt(i);
        else
            usedAddresses.insert(planWithFinalPorts.nodes[i].ip);
    }
    FreePorts ports(planWithFinalPorts, profile);
    for (PastedNode *pastedNode : nodesNeedingPorts) {
        NodePlan nodeWithFreePorts = pastedNode->node;
        ports.assignPorts(nodeWithFreePorts);
        const bool keepsPorts =
            !usedAddresses.contains(nodeWithFreePorts.ip) && pastedNode->index < plan.nodes.size();
        usedAddresses.insert(nodeWithFreePorts.ip);
        if (keepsPorts)
            continue; // An existing node that is alone on its host needs no new ports.
        if (!paste.hasColumn(NodeColumn::Port))
            pastedNode->node.port = nodeWithFreePorts.port;
        if (!paste.hasColumn(NodeColumn::Offset))
            pastedNode->node.portOffset = nodeWithFreePorts.portOffset;
    }
}

} // namespace

std::optional<Roles> parseRoles(const QString &text)
{
    static const QRegularExpression separators(u"[\\s,;+/&]+"_s);
    Roles roles;
    for (const QString &word : text.toLower().split(separators, Qt::SkipEmptyParts)) {
        const std::optional<Role> role = roleNamed(word);
        if (!role)
            return std::nullopt;
        roles |= *role;
    }
    return roles;
}

QList<QStringList> parseClipboardCells(const QString &text)
{
    const QChar separator = text.contains(u'\t') ? u'\t' : u',';
    QList<QStringList> lines(1);
    QString cell;
    for (qsizetype position = 0; position < text.size(); ++position) {
        const QChar c = text[position];
        if (c == u'"' && cell.trimmed().isEmpty())
            cell = readQuotedCell(text, position);
        else if (c == separator || c == u'\n')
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

const QList<PasteTarget> &allPasteTargets()
{
    static const QList<PasteTarget> targets = [] {
        QList<PasteTarget> all{{}, {NodeColumn::Id}, {.isRoleList = true}};
        for (int i = 1; i < kNodeColumnCount; ++i) {
            if (static_cast<NodeColumn>(i) != NodeColumn::Https)
                all.append({static_cast<NodeColumn>(i)});
        }
        return all;
    }();
    return targets;
}

QString pasteTargetTitle(const PasteTarget &target)
{
    if (target.isRoleList)
        return Text::tr("Roles");
    return target.column ? columnTitle(*target.column) : Text::tr("Skip");
}

NodePaste analysePaste(const ClusterPlan &plan, QList<QStringList> cells)
{
    NodePaste paste;
    const QStringList firstRow = cells.value(0);
    qsizetype columns = 0;
    for (const QStringList &row : std::as_const(cells))
        columns = std::max(columns, row.size());
    const auto knownTitleCount = std::ranges::count_if(
        firstRow, [](const QString &cell) { return targetForTitle(cell).has_value(); });
    paste.hasTitles =
        knownTitleCount > 0 && (knownTitleCount > 1 || knownTitleCount == firstRow.size());
    if (paste.hasTitles)
        cells.removeFirst();
    paste.rows = cells;
    for (qsizetype i = 0; i < columns; ++i) {
        const QString title = paste.hasTitles ? firstRow.value(i) : QString();
        paste.titles.append(title.isEmpty() ? Text::tr("column %1").arg(i + 1) : title);
        if (!paste.hasTitles)
            continue;
        const PasteTarget target = targetForTitle(title).value_or(PasteTarget());
        const bool isComputed = target.column == NodeColumn::Https;
        paste.targets.append(isComputed || paste.targets.contains(target) ? PasteTarget() : target);
    }
    if (!paste.hasTitles)
        paste.targets = guessTargets(plan, paste);
    // Update existing nodes if the rows have names, if there is exactly one row per node, or if a
    // node still lacks an address. Otherwise, the rows are most likely additional nodes.
    paste.updatesExistingNodes =
        paste.hasColumn(NodeColumn::Id) || paste.rows.size() == plan.nodes.size() ||
        std::ranges::any_of(plan.nodes, [](const NodePlan &node) { return node.ip.isEmpty(); });
    return paste;
}

QList<PastedNode> previewPastedNodes(const ClusterPlan &plan, const ProductProfile *profile,
                                     const NodePaste &paste)
{
    PasteReader reader(plan, paste);
    QList<PastedNode> pastedNodes;
    for (const QStringList &row : paste.rows)
        pastedNodes.append(reader.read(row));
    assignFreePorts(plan, profile, paste, pastedNodes);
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
