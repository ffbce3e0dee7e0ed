#include "operate/status/indexgap.h"

#include "base/support/oneline.h"
#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Nothing that a server stores after its sender has died reaches the other indexers.
constexpr auto kEndlessGapIssues = "index.sender-dead"_L1;
/// These issues say nothing but that stored events were left out of the index.
constexpr auto kLostIndexEntryIssues = "index.not-indexed index.batch-lost"_L1;
/// An indexer with one of these issues may have lost entries too.
constexpr auto kIndexerFailureIssues = "index.writer-closed index.lock server.disk server.crash"_L1;

bool isCoveredByAny(const TimeSpan &period, const QList<TimeSpan> &others)
{
    return std::ranges::any_of(others,
                               [&period](const TimeSpan &other) { return other.covers(period); });
}

/// Returns `periods` in order, and joins those that are close to each other. A period without an
/// end absorbs all later ones.
QList<TimeSpan> joinedPeriods(QList<TimeSpan> periods)
{
    std::ranges::sort(periods, {}, &TimeSpan::from);
    QList<TimeSpan> joined;
    for (const TimeSpan &period : std::as_const(periods)) {
        if (!joined.isEmpty() && !joined.last().to.isValid())
            break;
        if (joined.isEmpty() || joined.last().to.secsTo(period.from) > 2 * kReindexMarginSeconds)
            joined.append(period);
        else if (!period.to.isValid() || period.to > joined.last().to)
            joined.last().to = period.to;
    }
    return joined;
}

/// Returns the period in which `issue` was logged, without its last seconds. The times of a log are
/// known only to a few seconds, so an error could otherwise seem to outlast its repair.
TimeSpan certainPeriodOf(const ClusterIssue &issue)
{
    constexpr qint64 kToleranceSeconds = 5;
    const QDateTime end = issue.period.to.addSecs(-kToleranceSeconds);
    return {std::min(issue.period.from, end), end};
}

ClusterIssue gapIssue(const QList<TimeSpan> &gaps)
{
    ClusterIssue issue(
        {.id = u"index.gap"_s,
         .severity = Severity::Warning,
         .message = Text::tr("Searches can miss the events %1").arg(describePeriods(gaps)),
         .fix = {Text::tr("When all indexers run, click Index again on the Cluster page, or run "
                          "`das-setup reindex`")}},
        {});
    issue.doubtfulFunctions = ClusterFunction::Searching;
    return issue;
}

QList<TimeSpan> gapsCausedBy(const ClusterIssue &issue, bool isIndexer)
{
    const TimeSpan period = certainPeriodOf(issue);
    QList<TimeSpan> gaps;
    if (issue.isIn(kEndlessGapIssues))
        gaps.append({period.from, {}});
    if (issue.isIn(kLostIndexEntryIssues) || (isIndexer && issue.isIn(kIndexerFailureIssues)))
        gaps.append(period);
    return gaps;
}

} // namespace

bool canReindex(const ProductProfile &profile)
{
    return !profile.traits.hasAnalyticsFileSystem;
}

QString describePeriods(const QList<TimeSpan> &periods)
{
    constexpr qsizetype kMaxNamedPeriods = 3;
    QStringList texts;
    for (const TimeSpan &period : periods)
        texts.append(period.text());
    return joinNamesUpTo(texts, kMaxNamedPeriods);
}

void addIndexGaps(ClusterDiagnosis &diagnosis, const ClusterPlan &plan, const ClusterState &state)
{
    QList<TimeSpan> recorded;
    QList<TimeSpan> repaired;
    for (const NodeState &node : state.nodes) {
        recorded += node.history.unindexedPeriods;
        repaired += node.history.reindexedPeriods;
    }
    QList<TimeSpan> gaps = recorded;
    // A run records the beginning of a gap first, and the whole gap when it has ended.
    gaps.removeIf([&recorded](const TimeSpan &gap) {
        return !gap.to.isValid() && isCoveredByAny(gap, recorded);
    });
    for (NodeDiagnosis &node : diagnosis.nodes) {
        const bool isIndexer = plan.node(node.node)->roles.testFlag(Role::Indexer);
        for (const ClusterIssue &issue : std::exchange(node.issues, {})) {
            const bool hasTime = issue.period.from.isValid(); // A copied log has no time zone.
            const bool isLoss = hasTime && issue.isIn(kLostIndexEntryIssues);
            if (hasTime)
                gaps += gapsCausedBy(issue, isIndexer);
            if (!isLoss ||
                !(issue.isPast || isCoveredByAny({certainPeriodOf(issue).to}, recorded + repaired)))
                node.issues.append(issue);
        }
    }
    gaps.removeIf([&repaired](const TimeSpan &gap) { return isCoveredByAny(gap, repaired); });
    diagnosis.indexGaps = joinedPeriods(gaps);
    if (!gaps.isEmpty() && std::ranges::any_of(state.nodes, &NodeState::isRunning))
        diagnosis.issues.append(gapIssue(diagnosis.indexGaps));
}

} // namespace das
