/// \file
/// Repairs the harm that starting and stopping servers does to the search index and to Spark.

#include "operate/rollout/rolloutphases.h"

#include "base/support/text.h"
#include "operate/rollout/schedulebuilder.h"
#include "operate/status/indexgap.h"
#include "operate/status/refusedpassword.h"
#include "operate/status/reindex.h"

#include <QDeadlineTimer>
#include <QThread>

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
            return tl::unexpected(
                NodeFailure{Text::tr("The indexer %1 is not known to be running").arg(indexer.id)});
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
        return tl::unexpected(access.error());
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
        return tl::unexpected(result.error());
    setAdminPasswordRefused(run.input, false);
    if (*result == ReindexResult::Unfinished)
        return tl::unexpected(NodeFailure{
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
    const NodeResult<QString> report = requireRunningIndexers(run).and_then([&] {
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
                          .arg(describePeriods(gaps), report.error().cause) +
                      u' ' +
                      Text::tr("To index them later, click Index again on the Cluster page, or run "
                               "`das-setup reindex`.");
}

bool mayRestartSparkLeader(const Rollout &run)
{
    const auto stopsAnalyzer = [&run](const NodeStep &step) {
        const NodePlan *node = run.input.plan.node(step.node);
        const NodeHistory &history = run.stateWhenScheduled.find(step.node)->history;
        // The roles of a former node may be unknown.
        const Roles roles = node != nullptr             ? node->roles
                            : history.bundles.isEmpty() ? Roles(Role::Analyzer)
                                                        : history.installed().roles;
        const bool stops = std::holds_alternative<RestartServer>(step.action) ||
                           std::holds_alternative<RemoveNode>(step.action);
        return stops && roles.testFlag(Role::Analyzer) &&
               run.input.plan.nodesWith(Role::Analyzer).size() > (node != nullptr ? 1 : 0);
    };
    return run.operation != HostOperation::Start && !run.schedule.stopsAllServers &&
           leavesCluster(run) && run.schedule.hasStep(stopsAnalyzer);
}

/// Returns the ID of the running analyzer whose Spark application has ended, or an empty string. If
/// the master has missed that end, only the failing executors show it (facts: spark, stopping
/// worker).
QString findLeaderWithoutApplication(const ClusterDiagnosis &diagnosis)
{
    const bool areExecutorsFailing =
        std::ranges::any_of(diagnosis.nodes, [](const NodeDiagnosis &node) {
            return node.hasIssue("spark.executors"_L1);
        });
    const auto leader = std::ranges::find_if(diagnosis.nodes, [&](const NodeDiagnosis &node) {
        const bool leadsWithoutExecutors =
            node.sparkFailoverState == FailoverState::Active &&
            (areExecutorsFailing || node.hasIssue(kLostApplicationIssueId) ||
             node.hasIssue("spark.no-master"_L1));
        return node.state == ServerState::Running &&
               (node.hasIssue("spark.stopped"_L1) || leadsWithoutExecutors);
    });
    return leader == diagnosis.nodes.end() ? QString() : leader->node;
}

} // namespace

void addRepairsToReview(Review &review, const Rollout &run)
{
    if (mayRestartSparkLeader(run))
        review.laterSteps.append(Text::tr(
            "If Spark loses its application when an analyzer stops, the leader restarts again, "
            "at most twice."));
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

void observeSettledSpark(Rollout &run)
{
    // A master ends its recovery after a minute (facts: spark, lost application).
    const QDeadlineTimer deadline(std::chrono::seconds(90));
    constexpr unsigned long kPauseSeconds = 1;
    ClusterState state = run.state();
    run.hosts.observeSpark(state);
    while (stateOfSparkMasters(run.input.plan, state) == SparkMasterState::Recovering &&
           !deadline.hasExpired() && run.stopRequest() == StopRequest::None) {
        QThread::sleep(kPauseSeconds);
        run.hosts.observeSpark(state);
    }
    for (const NodeState &node : std::as_const(state.nodes))
        run.record(node);
}

Result<> repairSpark(Rollout &run)
{
    constexpr int kMaxLeaderRestarts = 2;
    if (!mayRestartSparkLeader(run))
        return {};
    for (int restartCount = 0; run.canContinue(); ++restartCount) {
        run.refresh(run.nodeIds());
        observeSettledSpark(run);
        const QString leader =
            findLeaderWithoutApplication(diagnose(*run.input.profile, run.input.plan, run.state()));
        run.hasLostSparkApplication = !leader.isEmpty();
        if (leader.isEmpty() || restartCount == kMaxLeaderRestarts ||
            run.stopRequest() != StopRequest::None)
            break;
        const ClusterState state = run.state();
        ScheduleBuilder builder(run.input.plan, state);
        builder.restart(leader, {}, {.keepsFiles = true});
        runBatch(run, builder.takeSchedule().batches.last());
        if (NodeProgress &progress = run.progressForNode(leader); !progress.hasFailed)
            progress.message = Text::tr("restarted, because Spark had lost its application");
    }
    return {};
}

Result<> repairIndex(Rollout &run)
{
    if (!reindexesAtEnd(run))
        return {};
    rejoinDroppedIndexers(run, run.nodeIds());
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
