#include "setup/run/phases.h"

#include "base/pack/packarchive.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "operate/logs/knownerrors.h"
#include "operate/status/clusterverdict.h"
#include "setup/services/preparedatabases.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns true if the server of `node` should be running after an undo.
bool shouldRunAfterUndo(const DeploymentRun &run, const QString &node)
{
    using enum OperationRecord::ServerGoal;
    const NodeState *before = run.clusterStateWhenScheduled.find(node);
    const OperationRecord::ServerGoal goal = serverGoalOf(run.schedule, node);
    return goal == Unchanged ? before != nullptr && before->isRunning() : goal == Running;
}

bool changesDatabasePassword(const PendingChanges &pending)
{
    return pending.changes.effects.changedPasswordNames.contains(kDatabasePasswordName);
}

} // namespace

Result<> checkRunningNodesFormOneCluster(DeploymentRun &run)
{
    if (!run.schedule.resumesDeployment || run.schedule.stopsServers)
        return {};
    QStringList running = run.nodeIds();
    running.removeIf([&run](const QString &node) {
        const NodeState &state = *run.state.find(node);
        return !state.isRunning() || !state.logContainsServerStart;
    });
    const QSet<QString> members = nodesInClusterWith(running.value(0), run.input.plan, run.state);
    for (const QString &node : std::as_const(running)) {
        if (!members.contains(node))
            run.fail(node, notInClusterFailure(running.first()));
    }
    return {};
}

Result<> createDatabases(DeploymentRun &run)
{
    const bool changesPassword =
        std::ranges::any_of(run.comparison.pending, changesDatabasePassword);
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

Result<> preparePack(DeploymentRun &run)
{
    bool isNeeded = false;
    QStringList localFolders;
    for (const QString &node : run.nodeIds()) {
        isNeeded = isNeeded || !run.state.find(node)->isInstalled;
        if (run.request.isLocal)
            localFolders.append(run.input.plan.node(node)->folderOnThisComputer());
    }
    if (!isNeeded || !QFileInfo::exists(run.input.source))
        return {};
    return checkPackFolderCanBeCopied(run.input.source, *run.input.profile, localFolders)
        .and_then([&run] { return packAsTarArchive(run.input.source); })
        .map([&run](const InputStream &pack) { run.pack = pack; });
}

Result<> changeNodes(DeploymentRun &run)
{
    runBatches(run);
    run.hasMadeAllChanges =
        !run.schedule.batches.isEmpty() && run.result.status == DeploymentResult::Status::Done;
    return {};
}

Result<> diagnoseCluster(DeploymentRun &run)
{
    const auto inspectAndDiagnose = [&run] {
        if (!run.schedule.batches.isEmpty())
            run.inspect(run.nodeIds());
        observeSettledSpark(run);
        if (!run.request.skipsHostChecks)
            run.state.services = run.nodeClient.observeServices(run.state);
        run.result.diagnosis = diagnose(*run.input.profile, run.input.plan, run.state);
    };
    inspectAndDiagnose();
    const auto hasIndexerLeftCluster = [](const NodeDiagnosis &node) {
        return node.hasIssue(kDroppedIndexerIssueId);
    };
    if (run.schedule.batches.isEmpty() ||
        std::ranges::none_of(run.result.diagnosis.nodes, hasIndexerLeftCluster))
        return {};
    rejoinDroppedIndexers(run, run.nodeIds());
    inspectAndDiagnose();
    return {};
}

Result<> checkClusterAfterDeployment(DeploymentRun &run)
{
    for (const NodeDiagnosis &node : std::as_const(run.result.diagnosis.nodes)) {
        for (const Issue &issue : node.issues) {
            if (issue.id == kDroppedIndexerIssueId || issue.id == kUnownedShardsIssueId)
                run.fail(node.node, {issue.message, issue.fix.label});
        }
    }
    const QString first = run.nodeIds().value(0);
    const QSet<QString> members = nodesInClusterWith(first, run.input.plan, run.state);
    for (const QString &node : run.nodeIds()) {
        const NodeState &state = *run.state.find(node);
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

Result<> recordDeploymentAndUnlockNodes(DeploymentRun &run)
{
    run.hasReleasedLocks = true;
    const QMap<QString, NodeFailure> failures = unlockNodes(run, true);
    for (const auto &[node, failure] : failures.asKeyValueRange())
        run.fail(node, failure);
    return {};
}

Result<> finishUndo(DeploymentRun &run)
{
    run.hasReleasedLocks = true;
    QStringList nodes = unlockNodes(run, true).keys();
    // The record of the undo on a removed node may have been deleted with the node's folder.
    for (const KnownNode &node : std::as_const(run.schedule.removedNodes))
        nodes.removeAll(node.id);
    if (!nodes.isEmpty())
        run.result.warning = QString(run.result.warning + u' ' +
                                     Text::tr("The end of the undo could not be recorded on %1, so "
                                              "the next undo only finishes this one.")
                                         .arg(nodes.join(u", "_s)))
                                 .trimmed();
    return judgeDiagnosis(run);
}

Result<> diagnoseRestoredServers(DeploymentRun &run)
{
    QStringList nodes = run.nodeIds();
    nodes.removeIf([&run](const QString &node) { return !shouldRunAfterUndo(run, node); });
    for (const NodeState &state : run.nodeClient.inspect(nodes))
        run.state.update(state);
    observeSettledSpark(run);
    const auto mayDependOnPlan = [](const Issue &issue) {
        return !issue.id.startsWith("start."_L1) && !issue.id.startsWith("node."_L1) &&
               issue.id != kLostApplicationIssueId &&
               std::ranges::find(knownErrors(), issue.id, &KnownError::id) == knownErrors().end();
    };
    const ClusterDiagnosis diagnosis = diagnose(*run.input.profile, run.input.plan, run.state);
    QList<ClusterIssue> issues;
    for (const ClusterIssue &cause : diagnosis.causes())
        issues += mayDependOnPlan(cause) ? cause.consequences : QList{cause};
    issues.removeIf(mayDependOnPlan);
    for (NodeDiagnosis node : diagnosis.nodes) {
        node.issues = issues;
        node.issues.removeIf(
            [&node](const ClusterIssue &issue) { return issue.node != node.node; });
        if (nodes.contains(node.node))
            run.result.diagnosis.nodes.append(node);
    }
    return {};
}

Result<> judgeDiagnosis(DeploymentRun &run)
{
    if (std::ranges::any_of(run.result.diagnosis.issues, &ClusterIssue::isError))
        run.result.status = DeploymentResult::Status::NotWorking;
    for (const NodeDiagnosis &node : std::as_const(run.result.diagnosis.nodes)) {
        if (!node.isWorking() && !run.request.skippedNodes.contains(node.node))
            run.result.status = DeploymentResult::Status::NotWorking;
    }
    return {};
}

} // namespace das
