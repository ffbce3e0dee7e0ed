#include "operate/rollout/fullstop.h"

#include "base/support/text.h"
#include "setup/run/stepcommands.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

QStringList reachableNodesWhere(const Rollout &run, const auto &condition)
{
    QStringList nodes = run.nodeIds();
    nodes.removeIf([&](const QString &node) {
        return run.unreachableNodes.contains(node) || !condition(node);
    });
    return nodes;
}

void refreshReachableNodes(Rollout &run)
{
    run.refresh(reachableNodesWhere(run, [](const QString &) { return true; }));
}

/// Runs the steps of `schedule` on nodes that are locked already, and goes on after a failure.
void runDespiteFailures(Rollout &run, const Schedule &schedule)
{
    for (const StepBatch &batch : schedule.batches) {
        if (startsOrStopsServer(batch.first().action) && run.stopRequest() != StopRequest::Now)
            runAndRecordSteps(run, batch);
    }
}

/// Returns true if all nodes can work with their previous files again. They cannot if the database
/// is known to have a new password, and they would be mixed if a host does not respond.
bool canRollBack(const Rollout &run)
{
    const auto replacesPassword = [](const PendingChanges &pending) {
        return std::ranges::any_of(pending.files, &PendingFileChange::replacesPassword);
    };
    return run.unreachableNodes.isEmpty() &&
           !(run.options.createsDatabases &&
             !run.awaitedPasswords.names.contains(kDatabasePasswordName) &&
             std::ranges::any_of(run.comparison.pending, replacesPassword));
}

/// Stops the servers that have started with the new files, and restores those of `changedNodes`.
void rollBackAllNodes(Rollout &run, const QStringList &changedNodes)
{
    const QStringList startedNodes = reachableNodesWhere(run, [&run](const QString &node) {
        return run.installed.find(node)->server != run.stateWhenScheduled.find(node)->server;
    });
    runDespiteFailures(run, scheduleStop(run.input.plan, run.state(), startedNodes));
    restorePreviousFiles(run, changedNodes);
    refreshReachableNodes(run);
}

void reportRecovery(Rollout &run, bool hasRolledBack)
{
    const ClusterState state = run.state();
    QStringList missing = run.nodeIds();
    missing.removeIf([&](const QString &node) {
        return !run.stateWhenScheduled.find(node)->isRunning() ||
               (!run.unreachableNodes.contains(node) &&
                serverStateOf(*state.find(node)) == ServerState::Running);
    });
    if (!missing.isEmpty())
        run.addWarning(Text::tr("These servers are not known to be running again: %1.")
                           .arg(missing.join(u", "_s)));
    else if (hasRolledBack)
        run.addWarning(Text::tr("The change was rolled back, and the servers are running with "
                                "their previous files."));
}

} // namespace

bool needsFullStop(const ClusterIssue &issue)
{
    // If the master has missed the end of its application, only the failing executors show it
    // (facts: spark, stopping worker).
    constexpr IssueSet kNeedsFullStop{
        "spark.no-application spark.stopped spark.no-master spark.executors index.writer-closed index.sender-dead events.table-race receiver.first-is-standby"_L1};
    return !issue.isPast && issue.isIn(kNeedsFullStop);
}

QList<ClusterIssue> findFaultsThatNeedFullStop(const ClusterDiagnosis &diagnosis)
{
    QList<ClusterIssue> faults;
    for (const ClusterIssue &cause : diagnosis.causes())
        faults += needsFullStop(cause) ? QList{cause} : cause.consequences;
    faults.removeIf([](const ClusterIssue &issue) { return !needsFullStop(issue); });
    return faults;
}

void restartAfterRaceForTables(Rollout &run)
{
    if (run.input.plan.eventStore.kind != EventStoreKind::HBase || !run.isNewCluster() ||
        !run.canContinue())
        return;
    refreshReachableNodes(run);
    const ClusterDiagnosis diagnosis = diagnose(*run.input.profile, run.input.plan, run.state());
    if (std::ranges::none_of(diagnosis.nodes, [](const NodeDiagnosis &node) {
            return node.hasIssue(IssueSet{"events.table-race"_L1});
        }))
        return;
    const QStringList nodes = reachableNodesWhere(
        run, [&run](const QString &node) { return run.state().find(node)->isRunning(); });
    for (const auto scheduleSteps : {scheduleStop, scheduleStart}) {
        for (const StepBatch &batch : scheduleSteps(run.input.plan, run.state(), nodes).batches) {
            if (run.canContinue() && startsOrStopsServer(batch.first().action))
                runBatch(run, batch);
        }
        refreshReachableNodes(run);
    }
    run.addWarning(Text::tr("The servers were restarted once, because they had created the same "
                            "tables in HBase at the same time."));
}

void bringClusterBack(Rollout &run)
{
    refreshReachableNodes(run);
    const QStringList changedNodes = reachableNodesWhere(
        run, [&run](const QString &node) { return run.progressForNode(node).hasChangedFiles; });
    const bool rollsBack = !changedNodes.isEmpty() && canRollBack(run);
    if (rollsBack)
        rollBackAllNodes(run, changedNodes);
    const auto hasFailed = [&run](const QString &node) {
        return run.progressForNode(node).hasFailed;
    };
    // A server that has failed gets another try too, because the others may need it to start.
    const QStringList nodes = reachableNodesWhere(run, [&run](const QString &node) {
        return run.stateWhenScheduled.find(node)->isRunning();
    });
    runDespiteFailures(run, scheduleStart(run.input.plan, run.state(), nodes));
    refreshReachableNodes(run);
    for (const QString &node : reachableNodesWhere(run, hasFailed))
        appendServerStateToRemedy(run, node);
    reportRecovery(run, rollsBack &&
                            std::ranges::none_of(run.result.nodes, &NodeProgress::hasChangedFiles));
}

} // namespace das
