#include "operate/rollout/rolloutphases.h"

#include "operate/logs/knownerrors.h"
#include "operate/rollout/formernodes.h"
#include "operate/rollout/fullstop.h"
#include "operate/status/clusterverdict.h"
#include "setup/run/stepcommands.h"
#include "setup/services/preparedatabases.h"

#include <QDeadlineTimer>
#include <QThread>

#include <algorithm>

namespace das {

namespace {

/// Returns true if the server of `node` should be running after an undo.
bool shouldRunAfterUndo(const Rollout &run, const QString &node)
{
    using enum OperationRecord::ServerGoal;
    const NodeState *before = run.stateWhenScheduled.find(node);
    const OperationRecord::ServerGoal goal = serverGoalOf(run.schedule, node);
    return goal == Unchanged ? before != nullptr && before->isRunning() : goal == Running;
}

bool changesDatabasePassword(const PendingChanges &pending)
{
    return pending.changes.effects.changedPasswordNames.contains(kDatabasePasswordName);
}

/// Returns the lines that the nodes add to their history at the end of a deployment or an undo.
QStringList historyRecords(const Rollout &run)
{
    // From the first lines, a later run can tell that a node has missed this undo.
    QStringList records;
    for (const Restore &restore : run.isUndo() ? run.schedule.restores : QList<Restore>()) {
        for (const InstalledBundle &bundle :
             run.stateWhenScheduled.find(restore.node)->history.bundles) {
            if (bundle.name > restore.restoreTo)
                records.append(u"undone="_s + bundle.deployment);
        }
    }
    records.removeDuplicates();
    records += installationRecords(run);
    // New nodes learn of a former node too, so that its record outlasts the nodes that knew it.
    for (const KnownNode &node : run.schedule.unreachableFormerNodes) {
        if (evidenceForFormerNode(node, run.input.plan, run.stateWhenScheduled) ==
            FormerNodeEvidence::Sufficient)
            records.append(u"former="_s + node.toHistoryRecord());
    }
    for (const KnownNode &node : run.schedule.removedNodes) {
        const bool wasRemoved =
            run.isUndo() || !run.schedule.restoreTargetOf(node.displayName()).isEmpty();
        records.append((wasRemoved ? u"removed="_s : u"forgotten="_s) + node.toHistoryRecord());
    }
    return records;
}

/// Asks Spark's masters for their state. If one is taking over, the function waits for the result.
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

} // namespace

Result<> checkRunningNodesFormOneCluster(Rollout &run)
{
    if (!run.schedule.resumesDeployment || run.schedule.stopsServers)
        return {};
    QStringList running = run.nodeIds();
    running.removeIf([&run](const QString &node) {
        return !run.installed.find(node)->isRunning() ||
               !run.observations[node].logContainsServerStart;
    });
    const QSet<QString> members = nodesInClusterWith(running.value(0), run.input.plan, run.state());
    for (const QString &node : std::as_const(running)) {
        if (!members.contains(node))
            run.fail(node, notInClusterFailure(running.first()));
    }
    return {};
}

Result<> createDatabases(Rollout &run)
{
    const bool changesPassword =
        std::ranges::any_of(run.comparison.pending, changesDatabasePassword) &&
        !run.awaitedPasswords.names.contains(kDatabasePasswordName);
    if (run.schedule.batches.isEmpty() || (!run.createsDatabases && !changesPassword))
        return {};
    const QString node = run.schedule.batches.first().first().node;
    run.showActivity({node}, run.createsDatabases ? Text::tr("creating databases and tables")
                                                  : Text::tr("testing the database password"));
    const auto prepare =
        run.createsDatabases ? createDatabasesForDeployment : testDatabasePasswords;
    const Result<QString> summary =
        prepare(run.input, [&run] { return run.stopRequest() != StopRequest::None; });
    if (!summary)
        run.fail(node, {summary.error().text()});
    else if (run.createsDatabases)
        run.progressForNode(node).message = *summary;
    else
        run.result.warning = *summary;
    return {};
}

Result<> diagnoseCluster(Rollout &run)
{
    const auto inspectAndDiagnose = [&run] {
        if (!run.schedule.batches.isEmpty())
            run.inspect(run.nodeIds());
        observeSettledSpark(run);
        ClusterState state = run.state();
        if (!run.options.skipsHostChecks)
            state.services = run.hosts.observeServices(state);
        run.diagnosis = diagnose(*run.input.profile, run.input.plan, state);
    };
    inspectAndDiagnose();
    const auto hasIndexerLeftCluster = [](const NodeDiagnosis &node) {
        return node.hasIssue(kDroppedIndexerIssueId);
    };
    if (run.schedule.batches.isEmpty() ||
        std::ranges::none_of(run.diagnosis.nodes, hasIndexerLeftCluster))
        return {};
    rejoinIndexGroup(run, run.nodeIds());
    inspectAndDiagnose();
    return {};
}

Result<> checkClusterAfterDeployment(Rollout &run)
{
    for (const NodeDiagnosis &node : std::as_const(run.diagnosis.nodes)) {
        for (const ClusterIssue &issue : node.issues) {
            if (issue.isIn(kDroppedIndexerIssueId) || issue.isIn(kUnownedShardsIssueId))
                run.fail(node.node, {issue.message, issue.fix.label});
        }
    }
    const QString first = run.nodeIds().value(0);
    const QSet<QString> members = nodesInClusterWith(first, run.input.plan, run.state());
    for (const QString &node : run.nodeIds()) {
        const NodeInstallation &state = *run.installed.find(node);
        NodeProgress &progress = run.progressForNode(node);
        if (state.failure)
            continue;
        if (!state.isRunning()) {
            run.fail(node, {Text::tr("Its server is not running")});
        } else if (progress.step == DeploymentStep::Joined ||
                   (members.contains(node) && (members.size() > 1 || run.nodeIds().size() == 1))) {
            progress.step = DeploymentStep::Joined;
        } else {
            progress.step = DeploymentStep::Started;
            progress.message = Text::tr("runs, but the logs do not show whether it has joined");
        }
    }
    return {};
}

Result<> recordDeploymentAndUnlockNodes(Rollout &run)
{
    finishRun(run, historyRecords(run));
    return {};
}

Result<> finishUndo(Rollout &run)
{
    finishRun(run, historyRecords(run), run.schedule.removedNodes);
    return judgeDiagnosis(run);
}

Result<> diagnoseRestoredServers(Rollout &run)
{
    QStringList nodes = run.nodeIds();
    nodes.removeIf([&run](const QString &node) { return !shouldRunAfterUndo(run, node); });
    run.refresh(nodes);
    observeSettledSpark(run);
    const auto mayDependOnPlan = [](const ClusterIssue &issue) {
        return !issue.concernsServerItself() && !needsFullStop(issue) &&
               !std::ranges::contains(knownErrors(), issue.id, &KnownError::id);
    };
    const ClusterDiagnosis diagnosis = diagnose(*run.input.profile, run.input.plan, run.state());
    QList<ClusterIssue> issues;
    for (const ClusterIssue &cause : diagnosis.causes())
        issues += mayDependOnPlan(cause) ? cause.consequences : QList{cause};
    issues.removeIf(mayDependOnPlan);
    for (NodeDiagnosis node : diagnosis.nodes) {
        node.issues = issues;
        node.issues.removeIf(
            [&node](const ClusterIssue &issue) { return issue.node != node.node; });
        if (nodes.contains(node.node))
            run.diagnosis.nodes.append(node);
    }
    return {};
}

Result<> judgeDiagnosis(Rollout &run)
{
    if (std::ranges::any_of(run.diagnosis.issues, &ClusterIssue::isError))
        run.result.status = DeploymentResult::Status::NotWorking;
    for (const NodeDiagnosis &node : std::as_const(run.diagnosis.nodes)) {
        if (!node.isWorking() && !run.request.skippedNodes.contains(node.node))
            run.result.status = DeploymentResult::Status::NotWorking;
    }
    return {};
}

} // namespace das
