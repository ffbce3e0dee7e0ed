#include "verify/logrows.h"

#include "steps/stepstatus.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

IssueCounts countsOf(const NodeVerdict &verdict)
{
    IssueCounts counts;
    for (const Issue &issue : verdict.issues) {
        counts.errors += issue.severity == Severity::Error && !isOpenMatter(issue) ? 1 : 0;
        counts.warnings += issue.severity == Severity::Warning ? 1 : 0;
    }
    return counts;
}

StateText stateWithoutFacts(const LogFollower &log)
{
    if (log.file().isEmpty())
        return {u"skipped"_s, Text::tr("no log chosen")};
    if (log.files().isEmpty())
        return {u"todo"_s, Text::tr("no log")};
    if (log.facts())
        return {u"warning"_s, Text::tr("not a server log")};
    return {u"error"_s, Text::tr("not readable")};
}

/// Of a node whose errors are only that it and others do not see each other.
bool isOnlyApart(const NodeVerdict &verdict)
{
    return std::ranges::none_of(verdict.issues, [](const Issue &issue) {
        return issue.severity == Severity::Error && !isOpenMatter(issue) &&
               !issue.id.startsWith("member."_L1);
    });
}

StateText stateOf(const LogFacts &facts, const NodeVerdict &verdict, bool isInside)
{
    const IssueCounts counts = countsOf(verdict);
    const bool isStarting = facts.run.isKnown() && !facts.started.isKnown();
    if (facts.stopped.isKnown())
        return {u"error"_s, Text::tr("stopped")};
    if (!isOnlyApart(verdict))
        return {u"error"_s,
                isStarting ? Text::tr("failed to start") : countsText({counts.errors, 0, 0})};
    if (isStarting)
        return {u"hint"_s, Text::tr("starting")};
    const QString word = isInside ? Text::tr("joined") : Text::tr("started");
    if (!isInside && counts.errors > 0)
        return {u"error"_s, Text::tr("not in the cluster")};
    if (counts.warnings > 0)
        return {u"warning"_s, word + u", "_s + countsText({0, counts.warnings, 0})};
    return {u"ok"_s, word};
}

/// While the logs are read for the first time.
StateText stateBefore(qsizetype index, const ClusterPlan &plan, const ClusterLogs &logs)
{
    if (!logs.isReading())
        return {};
    const auto reading =
        static_cast<qsizetype>(logs.progress() * static_cast<qreal>(plan.nodes.size()));
    return {u"todo"_s, index < reading ? Text::tr("read") : Text::tr("waiting")};
}

/// The words of its worst issue, else what the server is.
QString saidBy(const NodeVerdict &verdict, bool isTrouble)
{
    const auto worst = std::ranges::find_if_not(verdict.issues, isOpenMatter);
    if (!isTrouble || worst == verdict.issues.end())
        return {};
    return worst->detail.isEmpty() ? worst->message : worst->detail;
}

/// The nodes that are proved to be together.
QStringList insideOf(const ClusterLogs &logs)
{
    return logs.summary().joined() > 0 ? logs.summary().clusters.first() : QStringList();
}

LogRow logRow(qsizetype index, const ClusterPlan &plan, const ClusterLogs &logs)
{
    const NodePlan &node = plan.nodes[index];
    LogRow row;
    row.node = node.id;
    row.file = logs.fileOf(node);
    const NodeVerdict *verdict = logs.verdictOf(node.id);
    const LogFacts *facts = logs.factsOf(node.id);
    const bool isInside = insideOf(logs).contains(node.id);
    StateText state = verdict == nullptr ? stateBefore(index, plan, logs)
                      : facts == nullptr ? stateWithoutFacts(*logs.logOf(node.id))
                                         : stateOf(*facts, *verdict, isInside);
    if (logs.isReading() && logs.nodeBeingRead() == node.id)
        state = {u"running"_s, Text::tr("reading")};
    row.icon = state.icon;
    row.state = state.words;
    if (verdict == nullptr)
        return row;
    const bool hasFacts = facts != nullptr;
    if (plan.nodes.size() > 1 && (hasFacts || !verdict->members.isEmpty()))
        row.joined =
            Text::tr("%1 of %2", "a count").arg(verdict->members.size()).arg(plan.nodes.size() - 1);
    row.says =
        hasFacts ? saidBy(*verdict, row.icon == "error"_L1 || row.icon == "warning"_L1) : row.file;
    return row;
}

} // namespace

QList<LogRow> logRows(const ClusterPlan &plan, const ClusterLogs &logs)
{
    QList<LogRow> rows;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i)
        rows.append(logRow(i, plan, logs));
    std::ranges::stable_sort(rows, {}, [inside = insideOf(logs)](const LogRow &row) {
        if (row.icon == "error"_L1)
            return inside.contains(row.node) ? 1 : 0;
        return row.icon == "warning"_L1 ? 2 : 3;
    });
    return rows;
}

QList<RowColumn<LogRow>> logColumns()
{
    return {{.title = Text::tr("Node"), .text = &LogRow::node},
            {.title = Text::tr("State"), .text = &LogRow::state, .icon = &LogRow::icon},
            {.title = Text::tr("Cluster members"),
             .text = &LogRow::joined,
             .help = Text::tr("The number of other nodes in its cluster, according to all logs.")},
            {.title = Text::tr("Latest message"), .text = &LogRow::says}};
}

} // namespace das
