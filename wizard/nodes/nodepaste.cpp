#include "nodes/nodepaste.h"

#include "support/text.h"
#include "validate/ruletools.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <array>

namespace das {

namespace {

/// Splits quoted cells apart; a quote inside of a quoted cell is doubled.
class CellReader {
public:
    CellReader(const QString &source, QChar separator) : m_text(source), m_separator(separator) {}

    QList<QStringList> read()
    {
        for (m_at = 0; m_at < m_text.size(); ++m_at)
            take(m_text[m_at]);
        endLine();
        return m_lines;
    }

private:
    void take(QChar c)
    {
        if (m_isQuoted) {
            const bool isDoubled =
                c == u'"' && m_text.size() > m_at + 1 && m_text[m_at + 1] == u'"';
            if (c != u'"' || isDoubled)
                m_cell += c;
            else
                m_isQuoted = false;
            m_at += isDoubled ? 1 : 0;
        } else if (c == u'"' && m_cell.trimmed().isEmpty()) {
            m_cell.clear();
            m_isQuoted = true;
        } else if (c == m_separator) {
            endCell();
        } else if (c == u'\n') {
            endLine();
        } else if (c != u'\r') {
            m_cell += c;
        }
    }
    void endCell()
    {
        m_line.append(m_cell.trimmed());
        m_cell.clear();
    }
    void endLine()
    {
        endCell();
        if (std::ranges::any_of(m_line, [](const QString &cell) { return !cell.isEmpty(); }))
            m_lines.append(m_line);
        m_line.clear();
    }

    const QString &m_text;
    QChar m_separator;
    qsizetype m_at = 0;
    bool m_isQuoted = false;
    QString m_cell;
    QStringList m_line;
    QList<QStringList> m_lines;
};

/// Further titles that people give their columns.
constexpr std::array kTitles{
    std::pair{"name"_L1, NodeColumn::Id}, std::pair{"ip address"_L1, NodeColumn::Address},
    std::pair{"host"_L1, NodeColumn::Address}, std::pair{"hostname"_L1, NodeColumn::HostName},
    std::pair{"offset"_L1, NodeColumn::Offset}};

std::optional<PasteTarget> goalNamed(const QString &title)
{
    const QString name = title.trimmed().toLower();
    if (name == "role"_L1 || name == "roles"_L1)
        return PasteTarget{.isRoles = true};
    const auto *known =
        std::ranges::find_if(kTitles, [&name](const auto &row) { return row.first == name; });
    const std::optional<NodeColumn> column =
        known != kTitles.end() ? std::optional(known->second) : columnNamed(title);
    return column ? std::optional(PasteTarget{column}) : std::nullopt;
}

/// What the cells of a column look like.
class ColumnGuess {
public:
    ColumnGuess(const ClusterPlan &plan, const QList<QStringList> &rows, qsizetype column)
    {
        for (const QStringList &row : rows) {
            if (const QString cell = row.value(column); !cell.isEmpty())
                m_cells.append(cell);
        }
        for (const NodePlan &node : plan.nodes)
            m_ids.insert(node.id.toLower());
    }

    bool isAddress() const
    {
        return all([](const QString &cell) { return isIpv4(cell); });
    }
    bool isRoles() const
    {
        return all([](const QString &cell) { return rolesIn(cell).has_value(); });
    }
    bool isTick() const
    {
        return all([](const QString &cell) {
            bool isWhole = false;
            cell.toInt(&isWhole); // 0 and 1 are rather offsets
            NodePlan trial;
            return !isWhole && !setCellText(trial, NodeColumn::Receiver, cell);
        });
    }
    bool isNumber() const
    {
        return all([](const QString &cell) { return isPort(cell.toInt()) || cell == "0"_L1; });
    }
    bool isPortNumber() const
    {
        return all([](const QString &cell) { return cell.toInt() > 1023 && isPort(cell.toInt()); });
    }
    bool isFolder() const
    {
        return all([](const QString &cell) { return isAbsolutePath(cell); });
    }
    bool isDnsName() const
    {
        return all([](const QString &cell) { return isHostName(cell) && cell.contains(u'.'); });
    }
    bool isNodeName() const
    {
        return all([this](const QString &cell) { return m_ids.contains(cell.toLower()); });
    }

private:
    bool all(const auto &is) const
    {
        return !m_cells.isEmpty() && std::ranges::all_of(m_cells, is);
    }

    QStringList m_cells;
    QSet<QString> m_ids;
};

/// By what stands in the columns; each goal once.
QList<PasteTarget> guessGoals(const ClusterPlan &plan, const NodePaste &paste)
{
    QList<PasteTarget> goals(paste.titles.size());
    const auto give = [&](qsizetype at, const PasteTarget &goal) {
        if (goals[at] == PasteTarget() && !goals.contains(goal))
            goals[at] = goal;
    };
    const bool isAlone = goals.size() == 1;
    QList<NodeColumn> ticks{NodeColumn::Receiver, NodeColumn::Indexer, NodeColumn::Analyzer,
                            NodeColumn::Dashboard};
    for (qsizetype at = 0; at < goals.size(); ++at) {
        const ColumnGuess cells(plan, paste.rows, at);
        if (cells.isAddress())
            give(at, {NodeColumn::Address});
        else if (cells.isRoles())
            give(at, {.isRoles = true});
        else if (cells.isPortNumber())
            give(at, {NodeColumn::Port});
        else if (cells.isTick() && !ticks.isEmpty())
            give(at, {ticks.takeFirst()});
        else if (cells.isNumber())
            give(at, {NodeColumn::Offset});
        else if (cells.isFolder())
            give(at, {NodeColumn::Home});
        else if (cells.isNodeName())
            give(at, {NodeColumn::Id});
        else if (isAlone)
            give(at, {NodeColumn::Address});
    }
    for (qsizetype at = 0; at < goals.size(); ++at) {
        const bool isDnsName = ColumnGuess(plan, paste.rows, at).isDnsName();
        if (isDnsName)
            give(at, {NodeColumn::Address});
        give(at, {isDnsName ? NodeColumn::HostName : NodeColumn::Id});
    }
    return goals;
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
    return CellReader(text, text.contains(u'\t') ? u'\t' : u',').read();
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

} // namespace das
