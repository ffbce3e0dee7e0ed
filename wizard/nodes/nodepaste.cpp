#include "nodes/nodepaste.h"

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

} // namespace das
