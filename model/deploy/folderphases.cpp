#include "deploy/phases.h"

#include "deploy/localfolders.h"
#include "support/folderpaths.h"
#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

QString folderOfNode(const DeploymentRun &run, const QString &node)
{
    return run.input.plan.node(node)->folderOnThisComputer();
}

/// Fails if the folders of two nodes are the same or nested, even under different paths.
Result<> checkFoldersDiffer(const DeploymentRun &run)
{
    const QStringList nodesOfRun = run.nodeIds();
    QMap<QString, QString> folderByNode;
    for (const NodePlan &node : run.input.plan.nodes) {
        if (node.localFolder.isEmpty() && !nodesOfRun.contains(node.id))
            continue;
        const QString folder = realFolderPath(node.folderOnThisComputer());
        for (const auto &[other, otherFolder] : folderByNode.asKeyValueRange()) {
            if (doFoldersOverlap(folder, otherFolder))
                return fail(Text::tr("%1 and %2 have the same installation folder, or one is "
                                     "inside the other; choose another one")
                                .arg(other, node.id),
                            node.folderOnThisComputer());
        }
        folderByNode.insert(node.id, folder);
    }
    return {};
}

/// Returns the steps that restore the files of each interrupted installation.
StepBatch stepsAfterInterruption(const ClusterState &state)
{
    StepBatch steps;
    for (const NodeState &node : state.nodes) {
        const QList<Backup> &backups = node.history.backups;
        if (!backups.isEmpty() && backups.last().isInterrupted)
            steps.append(
                {node.node,
                 RestoreFiles{backups.size() > 1 ? backups[backups.size() - 2].name : u"-"_s}});
    }
    return steps;
}

QString describeFolderChanges(const PendingChanges &pending, const NodeState &state,
                              const QString &folder)
{
    QStringList phrases;
    if (!state.isInstalled)
        phrases.append(Text::tr("gets the product pack"));
    if (!pending.files.isEmpty())
        phrases.append(Text::tr("gets %n changed files in %1", nullptr, int(pending.files.size()))
                           .arg(folder));
    if (pending.changesStartCommand())
        phrases.append(Text::tr("gets another start command"));
    if (pending.cloneOrigin)
        phrases.append(Text::tr("gets its own ID"));
    if (phrases.isEmpty() && pending.missed)
        phrases.append(Text::tr("needs no change, and records that it is up to date"));
    return phrases.join(u"; "_s);
}

void warnIfServerRuns(DeploymentRun &run, const QString &node)
{
    if (run.state.find(node)->isRunning())
        run.progressForNode(node).warnings.append(
            Text::tr("Its server is running, and reads the changed files when it restarts"));
}

} // namespace

Result<> inspectFolders(DeploymentRun &run)
{
    run.result.nodes.removeIf(
        [&run](const NodeProgress &node) { return run.skippedNodes.contains(node.node); });
    return checkFoldersDiffer(run).map([&run] {
        run.inspect(run.nodeIds());
        run.identifyCluster();
        run.reportForeignNodes();
    });
}

Result<> recoverInterruptedFolders(DeploymentRun &run)
{
    const StepBatch steps = stepsAfterInterruption(run.state);
    // Nothing may change in another cluster's folder before the user has accepted that.
    for (const NodeStep &step : steps) {
        if (run.agreement.foreignNodes.contains(step.node))
            run.fail(step.node, {Text::tr("An earlier deployment was interrupted"),
                                 Text::tr("Undo that deployment first")});
    }
    if (run.request.kind == DeploymentKind::DryRun) {
        for (const NodeStep &step : steps)
            run.fail(step.node, {Text::tr("An earlier deployment was interrupted"),
                                 Text::tr("Deploy again, or undo that deployment")});
        return {};
    }
    if (steps.isEmpty() || !run.canContinue() || !run.confirmTakeOver())
        return {};
    run.clusterStateWhenScheduled = run.state;
    run.schedule = {.batches = {steps}};
    runBatches(run);
    unlockNodes(run, false);
    if (!run.canContinue())
        return {};
    run.lockedNodes.clear();
    run.result.hasRecoveredFolders = true;
    for (const NodeStep &step : steps) {
        NodeProgress &progress = run.progressForNode(step.node);
        progress.step = DeploymentStep::Reached;
        progress.warnings.append(
            Text::tr("Its files were restored after an interrupted deployment"));
    }
    run.inspect(run.nodeIds());
    run.identifyCluster();
    return {};
}

Result<> scheduleFolderChanges(DeploymentRun &run)
{
    QStringList changingNodes;
    QList<PlannedActionMessage> messages;
    RestartNeed restartNeed = RestartNeed::ThisServer;
    for (const QString &node : run.nodeIds()) {
        const NodeState &state = *run.state.find(node);
        PendingChanges &pending = run.comparison.pending[node];
        pending.changesStoredPlan = pending.missed || pending.cloneOrigin;
        if (!state.isInstalled && !QFileInfo::exists(run.input.source))
            run.fail(node,
                     {Text::tr("%1 does not contain the product").arg(folderOfNode(run, node)),
                      Text::tr("Unpack the product pack there, or choose its zip")});
        const QString description = describeFolderChanges(pending, state, folderOfNode(run, node));
        messages.append({node, 0, description.isEmpty() ? Text::tr("is up to date") : description});
        NodeProgress &progress = run.progressForNode(node);
        if (description.isEmpty())
            continue;
        changingNodes.append(node);
        if (pending.timeZoneChange)
            restartNeed = RestartNeed::AllServersTogether;
        if (pending.changesNode())
            warnIfServerRuns(run, node);
        for (const FileChange &file : pending.changes.files)
            progress.details.append(folderOfNode(run, node) + u'/' + file.path);
    }
    run.schedule = scheduleFileInstallation(run.state, changingNodes, restartNeed);
    run.schedule.plannedActionMessages = messages;
    return {};
}

Result<> checkFolders(DeploymentRun &run)
{
    constexpr int kExitCodeHasChanges = 1;
    QList<NodeCommandLine> checks;
    for (const PendingChanges &pending : std::as_const(run.comparison.pending)) {
        if (pending.changesNode() || !run.state.find(pending.changes.nodeId)->isInstalled)
            checks.append({pending.changes.nodeId, {u"install"_s, u"--check"_s}, &pending.changes});
    }
    const QList<NodeOutput> outputs = run.nodeClient.run(checks);
    for (qsizetype i = 0; i < checks.size(); ++i) {
        const std::optional<NodeFailure> &failure = outputs[i].failure;
        if (failure && outputs[i].exitCode != kExitCodeHasChanges)
            run.fail(checks[i].node, *failure);
    }
    return {};
}

Result<> installInFolders(DeploymentRun &run)
{
    QStringList newNodes;
    for (const PendingChanges &pending : std::as_const(run.comparison.pending)) {
        if (pending.changes.isNew)
            newNodes.append(pending.changes.nodeId);
    }
    // This is one phase, so that a late request to stop cannot leave a complete deployment
    // unrecorded.
    for (const auto step :
         {prepareFolderDocuments, changeNodes, compareFilesAgain, recordDeploymentAndUnlockNodes}) {
        if (Result<> finished = step(run);
            !finished || run.result.status != DeploymentResult::Status::Done)
            return finished;
    }
    describeFolderHandover(run, newNodes);
    return {};
}

Result<> scheduleFolderUndo(DeploymentRun &run)
{
    const OperationRecords interrupted = findInterruptedOperation(run.state, DeploymentKind::Undo);
    run.schedule = scheduleFileUndo(run.state, interrupted);
    for (const NodeStep &step : run.schedule.batches.value(run.schedule.batches.size() - 1)) {
        const QString restoreTo = backupNameToRestoreTo(step.action);
        if (restoreTo.isEmpty())
            continue;
        QStringList &paths = run.progressForNode(step.node).details;
        for (const Backup &backup : run.state.find(step.node)->history.backups) {
            for (const BackupFileRecord &file :
                 backup.name > restoreTo ? backup.files : QList<BackupFileRecord>())
                paths.append(folderOfNode(run, step.node) + u'/' + file.path);
        }
        paths.removeDuplicates();
        warnIfServerRuns(run, step.node);
    }
    return {};
}

} // namespace das
