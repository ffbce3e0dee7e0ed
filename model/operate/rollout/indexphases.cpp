/// \file
/// Repairs the harm that starting and stopping servers does to the search index.

#include "operate/rollout/rolloutphases.h"

#include "base/support/text.h"
#include "operate/rollout/fullstop.h"
#include "operate/rollout/schedulebuilder.h"
#include "operate/status/indexgap.h"
#include "operate/status/refusedpassword.h"
#include "operate/status/reindex.h"

#include <algorithm>

namespace das {

namespace {

QList<TimeSpan> findIndexGaps(const Rollout &run, const ClusterState &state)
{
    return diagnose(*run.input.profile, run.input.plan, state).indexGaps;
}

bool wasReceiverRunning(const Rollout &run)
{
    return std::ranges::any_of(run.input.plan.nodesWith(Role::Receiver),
                               [&run](const NodePlan &node) {
                                   const NodeState *state = run.stateWhenScheduled.find(node.id);
                                   return state != nullptr && state->isRunning();
                               });
}

/// Returns true if a node of the plan stays in the cluster. The undo of a first deployment leaves
/// none.
bool leavesCluster(const Rollout &run)
{
    return !std::ranges::all_of(run.nodeIds(), [&run](const QString &node) {
        return run.schedule.restoreTargetOf(node) == "-"_L1;
    });
}

bool reindexesAtEnd(const Rollout &run)
{
    const auto changesMembers = [](const NodeStep &step) {
        return startsOrStopsServer(step.action);
    };
    return canReindex(*run.input.profile) && run.operation != HostOperation::Stop &&
           run.schedule.hasStep(changesMembers) && leavesCluster(run) &&
           (wasReceiverRunning(run) || !findIndexGaps(run, run.stateWhenScheduled).isEmpty());
}

NodeResult<> requireRunningIndexers(const Rollout &run)
{
    for (const NodePlan &indexer : run.input.plan.nodesWith(Role::Indexer)) {
        const NodeInstallation *node = run.installed.find(indexer.id);
        if (node == nullptr ||
            serverStateOf({*node, run.observations[indexer.id]}) != ServerState::Running)
            return std::unexpected(
                NodeFailure{Text::tr("The indexer %1 is not known to be running").arg(indexer.id)});
    }
    return {};
}

/// Fails if an indexer has a closed shard, in which nothing can be indexed until a full stop.
NodeResult<> requireOpenShards(const Rollout &run)
{
    const ClusterDiagnosis diagnosis = diagnose(*run.input.profile, run.input.plan, run.state());
    for (const NodeDiagnosis &node : diagnosis.nodes) {
        if (node.state == ServerState::Running && node.hasIssue(kClosedShardIssueId))
            return std::unexpected(NodeFailure{
                Text::tr("A shard of the index is closed on %1, so no events can be indexed again")
                    .arg(node.node)});
    }
    return {};
}

/// Returns a line of the nodes' history for each of `periods`.
QString historyLines(const QString &key, const QList<TimeSpan> &periods)
{
    QStringList lines;
    for (const TimeSpan &period : periods)
        lines.append(key + u'=' + period.toRecord());
    return lines.join(u'\n');
}

/// Has the events of `gaps`, which must have an end, indexed again, and records that on the nodes.
/// Returns the result as a sentence. If it fails, the gaps stay open.
NodeResult<QString> closeIndexGaps(Rollout &run, QList<TimeSpan> gaps)
{
    const CancelCheck isCancelled = [&run] { return run.stopRequest() != StopRequest::None; };
    const NodeResult<AdminAccess> access = findAdminAccess(run.state(), run.input, isCancelled);
    if (!access)
        return std::unexpected(access.error());
    if (run.callbacks.reportPhase)
        run.callbacks.reportPhase(Text::tr("Indexing the events again"));
    run.showActivity({}, {});
    const QDateTime now = QDateTime::currentDateTimeUtc();
    for (TimeSpan &gap : gaps)
        gap = {gap.from.addSecs(-kReindexMarginSeconds),
               std::max(gap.to, std::min(gap.to.addSecs(kReindexMarginSeconds), now))};
    const NodeResult<ReindexResult> result =
        reindex(RestClient(*access), gaps,
                {.canCheck = run.input.plan.eventStore.kind != EventStoreKind::HBase,
                 .isCancelled = isCancelled});
    if (!result)
        return std::unexpected(result.error());
    setAdminPasswordRefused(run.input, false);
    if (*result == ReindexResult::Unfinished)
        return std::unexpected(NodeFailure{
            Text::tr("The servers were asked to index them again, but searches had not found all "
                     "of them when the wait ended")});
    recordInHistory(run, historyLines(u"reindexed"_s, gaps));
    return (*result == ReindexResult::Complete
                ? Text::tr("The events %1 were indexed again, and searches find all of them.")
                : Text::tr("The servers are indexing the events %1 again. The result was not "
                           "checked, because HBase cannot count them."))
        .arg(describePeriods(gaps));
}

/// Tries to close `gaps`, and adds the outcome to the result of the run. The last gap ends now if
/// all indexers run.
void repairGaps(Rollout &run, QList<TimeSpan> gaps)
{
    const NodeResult<QString> report =
        requireRunningIndexers(run)
            .and_then([&run] { return requireOpenShards(run); })
            .and_then([&] {
                if (TimeSpan &last = gaps.last(); !last.to.isValid()) {
                    last.to = std::max(last.from, QDateTime::currentDateTimeUtc());
                    recordInHistory(run, historyLines(u"unindexed"_s, {last}));
                }
                return closeIndexGaps(run, gaps);
            });
    run.hasIndexGap = !report;
    if (report) {
        run.indexReport = *report;
        return;
    }
    run.indexReport = Text::tr("Searches can miss the events %1. %2.")
                          .arg(describePeriods(gaps), report.error().cause);
    // The result of a run offers the full stop for a closed shard.
    if (requireOpenShards(run))
        run.indexReport +=
            u' ' + Text::tr("To index them later, click Index again on the Cluster page, or run "
                            "`das-setup reindex`.");
}

} // namespace

void addReindexingToReview(Review &review, const Rollout &run)
{
    if (reindexesAtEnd(run))
        review.laterSteps.append(
            run.input.secrets.contains(kAdminPasswordName)
                ? Text::tr("At the end, the events that searches could miss are indexed again.")
                : Text::tr(
                      "Without the administrator's password, the events of a restart cannot be "
                      "indexed again. The nodes record that period."));
}

void recordBeginningOfIndexGap(Rollout &run)
{
    if (run.hasOpenIndexGap || !canReindex(*run.input.profile) || !wasReceiverRunning(run))
        return;
    run.hasOpenIndexGap = true;
    // A restart erases the errors that show an earlier gap, so those are recorded too.
    recordInHistory(run, historyLines(u"unindexed"_s, findIndexGaps(run, run.state()) << TimeSpan{
                                                          QDateTime::currentDateTimeUtc()}));
}

Result<> repairIndex(Rollout &run)
{
    if (!reindexesAtEnd(run))
        return {};
    rejoinIndexGroup(run, run.nodeIds());
    if (!run.canContinue())
        return {};
    run.refresh(run.nodeIds());
    run.hasOpenIndexGap = false;
    if (const QList<TimeSpan> gaps = findIndexGaps(run, run.state()); !gaps.isEmpty())
        repairGaps(run, gaps);
    return {};
}

Result<> reindexOnRequest(Rollout &run)
{
    if (!canReindex(*run.input.profile))
        return fail(Text::tr("%1 cannot index stored events again").arg(run.input.profile->title));
    if (std::ranges::any_of(run.result.nodes, &NodeProgress::hasFailed)) {
        run.result.status = DeploymentResult::Status::Failed;
        return {};
    }
    if (const NodeResult<> shards = requireOpenShards(run); !shards)
        return fail(shards.error().cause + u". "_s + fullStopAdvice());
    QList<TimeSpan> gaps = findIndexGaps(run, run.state());
    if (QDateTime since = run.options.reindexSince; since.isValid()) {
        while (!gaps.isEmpty() && (!gaps.last().to.isValid() || gaps.last().to >= since))
            since = std::min(since, gaps.takeLast().from);
        gaps.append({since});
    }
    if (gaps.isEmpty())
        return {};
    if (!run.input.secrets.contains(kAdminPasswordName) && run.callbacks.requestPasswords) {
        if (Result<> entered = requestPasswords(run, {{kAdminPasswordName}}); !entered)
            return entered;
    }
    run.stateWhenScheduled = run.state();
    run.installedWhenScheduled = run.installed;
    if (!run.confirmTakeOver())
        return {};
    runBatch(
        run,
        ScheduleBuilder(run.input.plan, run.stateWhenScheduled).takeSchedule(true).batches.first());
    if (run.canContinue())
        repairGaps(run, gaps);
    return {};
}

} // namespace das
