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

/// What stands between the quote at `at` and the closing one, where `at` is then. A quote inside
/// is doubled.
QString takeQuoted(const QString &text, qsizetype &at)
{
    QString quoted;
    for (++at; at < text.size(); ++at) {
        if (QStringView(text).sliced(at).startsWith(uR"("")"))
            ++at;
        else if (text[at] == u'"')
            break;
        quoted += text[at];
    }
    return quoted;
}

std::optional<PasteTarget> goalNamed(const QString &title)
{
    // Further titles that people give their columns.
    static const QHash<QString, PasteTarget> titles{
        {u"role"_s, {.isRoles = true}},     {u"roles"_s, {.isRoles = true}},
        {u"name"_s, {NodeColumn::Id}},      {u"ip address"_s, {NodeColumn::Address}},
        {u"host"_s, {NodeColumn::Address}}, {u"hostname"_s, {NodeColumn::HostName}},
        {u"offset"_s, {NodeColumn::Offset}}};
    if (const auto known = titles.find(title.trimmed().toLower()); known != titles.end())
        return *known;
    const std::optional<NodeColumn> column = columnNamed(title);
    return column ? std::optional(PasteTarget{column}) : std::nullopt;
}

/// Whether a column has cells that are not empty, and `is` holds for them all.
bool areAll(const NodePaste &paste, qsizetype column, const auto &is)
{
    QStringList cells;
    for (const QStringList &row : paste.rows)
        cells.append(row.value(column));
    cells.removeAll(QString());
    return !cells.isEmpty() && std::ranges::all_of(cells, is);
}

bool isTick(const QString &cell)
{
    bool isWhole = false;
    cell.toInt(&isWhole); // 0 and 1 are rather offsets
    NodePlan trial;
    return !isWhole && !setCellText(trial, NodeColumn::Receiver, cell);
}

/// What the cells of a column look like. Ticks are the first of `roles` that are left.
PasteTarget guessGoal(const ClusterPlan &plan, const NodePaste &paste, qsizetype column,
                      QList<NodeColumn> &roles)
{
    const auto all = [&](const auto &is) { return areAll(paste, column, is); };
    if (all(isIpv4))
        return {NodeColumn::Address};
    if (all([](const QString &cell) { return rolesIn(cell).has_value(); }))
        return {.isRoles = true};
    if (all([](const QString &cell) { return cell.toInt() > 1023 && isPort(cell.toInt()); }))
        return {NodeColumn::Port};
    if (all(isTick) && !roles.isEmpty())
        return {roles.takeFirst()};
    if (all([](const QString &cell) { return isPort(cell.toInt()) || cell == "0"_L1; }))
        return {NodeColumn::Offset};
    if (all(isAbsolutePath))
        return {NodeColumn::Home};
    QSet<QString> ids;
    for (const NodePlan &node : plan.nodes)
        ids.insert(node.id.toLower());
    if (all([&ids](const QString &cell) { return ids.contains(cell.toLower()); }))
        return {NodeColumn::Id};
    return paste.titles.size() == 1 ? PasteTarget{NodeColumn::Address} : PasteTarget();
}

/// By what stands in the columns; each goal once.
QList<PasteTarget> guessGoals(const ClusterPlan &plan, const NodePaste &paste)
{
    QList<PasteTarget> goals(paste.titles.size());
    const auto give = [&](qsizetype at, const PasteTarget &goal) {
        if (goals[at] == PasteTarget() && !goals.contains(goal))
            goals[at] = goal;
    };
    QList<NodeColumn> roles{NodeColumn::Receiver, NodeColumn::Indexer, NodeColumn::Analyzer,
                            NodeColumn::Dashboard};
    for (qsizetype at = 0; at < goals.size(); ++at)
        give(at, guessGoal(plan, paste, at, roles));
    for (qsizetype at = 0; at < goals.size(); ++at) {
        const bool isDnsName = areAll(
            paste, at, [](const QString &cell) { return isHostName(cell) && cell.contains(u'.'); });
        if (isDnsName)
            give(at, {NodeColumn::Address});
        give(at, {isDnsName ? NodeColumn::HostName : NodeColumn::Id});
    }
    return goals;
}

/// Makes nodes of the rows of a paste.
class PasteReader {
public:
    PasteReader(const ClusterPlan &plan, const NodePaste &paste) : m_grown(plan), m_paste(paste)
    {
        for (qsizetype i = 0; i < plan.nodes.size(); ++i)
            m_byId.insert(plan.nodes[i].id.toLower(), i);
        m_fillsGaps =
            std::ranges::any_of(plan.nodes, [](const NodePlan &node) { return node.ip.isEmpty(); });
    }

    PastedNode read(const QStringList &cells)
    {
        NodePlan given;
        if (const QString problem = take(given, cells); !problem.isEmpty())
            return {m_grown.nodes.size(), given, problem};
        const qsizetype index = indexOf(given);
        if (m_taken.contains(index))
            return {index, given, Text::tr("Duplicate name: %1").arg(given.id)};
        const bool isNew = index == m_grown.nodes.size();
        NodePlan node = isNew ? NodePlan() : m_grown.nodes[index];
        take(node, cells);
        if (isNew) {
            complete(node);
            m_grown.nodes.append(node);
            m_byId.insert(node.id.toLower(), index);
        } else {
            node.id = m_grown.nodes[index].id; // however it was written
        }
        m_taken.insert(index);
        return {index, node};
    }

private:
    /// Puts the cells into the node; returns what does not fit.
    QString take(NodePlan &node, const QStringList &cells) const
    {
        for (qsizetype i = 0; i < m_paste.goals.size(); ++i) {
            const QString text = cells.value(i);
            const PasteTarget &goal = m_paste.goals[i];
            if (text.isEmpty() || goal == PasteTarget())
                continue;
            if (goal.isRoles) {
                const std::optional<Roles> roles = rolesIn(text);
                if (!roles)
                    return Text::tr("\"%1\" is not a role").arg(text);
                node.roles = *roles;
            } else if (const auto problem = setCellText(node, *goal.column, text)) {
                return *problem;
            }
        }
        return {};
    }

    /// The node that the row is meant for; the end: none.
    qsizetype indexOf(const NodePlan &given) const
    {
        if (!m_paste.changesNodes)
            return m_grown.nodes.size();
        if (!given.id.isEmpty())
            return m_byId.value(given.id.toLower(), m_grown.nodes.size());
        qsizetype index = 0;
        while (index < m_grown.nodes.size() && !isOpen(index, given))
            ++index;
        return index;
    }

    bool isOpen(qsizetype index, const NodePlan &given) const
    {
        const NodePlan &node = m_grown.nodes[index];
        return !m_taken.contains(index) && (node.ip.isEmpty() || !m_fillsGaps) &&
               (!given.roles || given.roles == node.roles);
    }

    void complete(NodePlan &node) const
    {
        static const QRegularExpression digits(u"\\d+\\z"_s);
        const auto stemOf = [](QString id) { return id.remove(digits).toLower(); };
        const auto isAkin = [&](const NodePlan &other) {
            return stemOf(other.id) == stemOf(node.id);
        };
        const auto akin = std::ranges::find_if(m_grown.nodes, isAkin);
        if (!node.roles && !node.id.isEmpty() && akin != m_grown.nodes.end())
            node.roles = akin->roles;
        if (!node.roles && m_grown.pattern == Pattern::MinimumHa)
            node.roles = suggestedNode(m_grown, nullptr).roles;
        const NodePlan neighbour = neighbourOf(m_grown, node.roles);
        const bool isNamed = isHostName(node.ip) && !isIpv4(node.ip);
        if (node.id.isEmpty())
            node.id = isNamed ? node.ip.section(u'.', 0, 0) : neighbour.id;
        if (node.id.isEmpty())
            node.id = u"node1"_s;
        while (m_byId.contains(node.id.toLower()))
            node.id = countedUp(node.id, 1);
        deriveNames(m_grown, neighbour, node);
    }

    ClusterPlan m_grown; ///< with the nodes so far
    const NodePaste &m_paste;
    QHash<QString, qsizetype> m_byId;
    QSet<qsizetype> m_taken;
    bool m_fillsGaps = false;
};

/// Gives nodes that had no address until now ports that are free on their machine.
void placeNodes(const ClusterPlan &plan, const ProductProfile *profile, const NodePaste &paste,
                QList<PastedNode> &pasted)
{
    ClusterPlan rest = plan;
    QList<PastedNode *> placed;
    QSet<qsizetype> moved;
    for (PastedNode &one : pasted) {
        const bool isNew = one.index >= plan.nodes.size();
        if (!one.problem.isEmpty())
            continue;
        if (isNew || plan.nodes[one.index].ip.isEmpty()) {
            placed.append(&one);
            moved.insert(one.index);
        } else {
            rest.nodes[one.index] = one.node;
        }
    }
    QSet<QString> machines;
    for (qsizetype i = rest.nodes.size() - 1; i >= 0; --i) {
        if (moved.contains(i))
            rest.nodes.removeAt(i);
        else
            machines.insert(rest.nodes[i].ip);
    }
    FreePorts ports(rest, profile);
    for (PastedNode *one : placed) {
        NodePlan chosen = one->node;
        ports.place(chosen);
        const bool isAlone = !machines.contains(chosen.ip) && one->index < plan.nodes.size();
        machines.insert(chosen.ip);
        if (isAlone)
            continue; // its ports are as they were
        if (!paste.hasColumn(NodeColumn::Port))
            one->node.port = chosen.port;
        if (!paste.hasColumn(NodeColumn::Offset))
            one->node.portOffset = chosen.portOffset;
    }
}

} // namespace

std::optional<Roles> rolesIn(const QString &text)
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

QList<QStringList> pastedCells(const QString &text)
{
    const QChar separator = text.contains(u'\t') ? u'\t' : u',';
    QList<QStringList> lines(1);
    QString cell;
    for (qsizetype at = 0; at < text.size(); ++at) {
        const QChar c = text[at];
        if (c == u'"' && cell.trimmed().isEmpty())
            cell = takeQuoted(text, at);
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

const QList<PasteTarget> &pasteGoals()
{
    static const QList<PasteTarget> goals = [] {
        QList<PasteTarget> all{{}, {NodeColumn::Id}, {.isRoles = true}};
        for (int i = 1; i < kNodeColumnCount; ++i) {
            if (static_cast<NodeColumn>(i) != NodeColumn::Https)
                all.append({static_cast<NodeColumn>(i)});
        }
        return all;
    }();
    return goals;
}

QString pasteGoalTitle(const PasteTarget &goal)
{
    if (goal.isRoles)
        return Text::tr("Roles");
    return goal.column ? columnTitle(*goal.column) : Text::tr("Skip");
}

NodePaste readPaste(const ClusterPlan &plan, QList<QStringList> cells)
{
    NodePaste paste;
    const QStringList first = cells.value(0);
    qsizetype columns = 0;
    for (const QStringList &row : std::as_const(cells))
        columns = std::max(columns, row.size());
    const auto known = std::ranges::count_if(
        first, [](const QString &cell) { return goalNamed(cell).has_value(); });
    paste.hasTitles = known > 0 && (known > 1 || known == first.size());
    if (paste.hasTitles)
        cells.removeFirst();
    paste.rows = cells;
    for (qsizetype i = 0; i < columns; ++i) {
        const QString title = paste.hasTitles ? first.value(i) : QString();
        paste.titles.append(title.isEmpty() ? Text::tr("column %1").arg(i + 1) : title);
        if (!paste.hasTitles)
            continue;
        const PasteTarget goal = goalNamed(title).value_or(PasteTarget());
        const bool isComputed = goal.column == NodeColumn::Https;
        paste.goals.append(isComputed || paste.goals.contains(goal) ? PasteTarget() : goal);
    }
    if (!paste.hasTitles)
        paste.goals = guessGoals(plan, paste);
    // Without names and gaps to fill, as many rows as nodes are their new values.
    paste.changesNodes =
        paste.hasColumn(NodeColumn::Id) || paste.rows.size() == plan.nodes.size() ||
        std::ranges::any_of(plan.nodes, [](const NodePlan &node) { return node.ip.isEmpty(); });
    return paste;
}

QList<PastedNode> pastedNodes(const ClusterPlan &plan, const ProductProfile *profile,
                              const NodePaste &paste)
{
    PasteReader reader(plan, paste);
    QList<PastedNode> pasted;
    for (const QStringList &row : paste.rows)
        pasted.append(reader.read(row));
    placeNodes(plan, profile, paste, pasted);
    return pasted;
}

QList<int> putNodes(ClusterPlan &plan, const QList<PastedNode> &nodes)
{
    QList<int> rows;
    for (const PastedNode &one : nodes) {
        if (!one.problem.isEmpty())
            continue;
        if (one.index < plan.nodes.size())
            plan.nodes[one.index] = one.node;
        else
            plan.nodes.append(one.node);
        rows.append(static_cast<int>(one.index));
    }
    return rows;
}

} // namespace das
