#include "setup/run/phases.h"

#include "base/support/folderpaths.h"
#include "base/support/text.h"
#include "setup/run/localfolders.h"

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
    if (phrases.isEmpty() && pending.installsBundle)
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
        // The review of a deployment names the folders of other clusters.
        if (run.isUndo() || run.request.kind == DeploymentKind::History)
            run.reportForeignNodes();
    });
}

Result<> finishInterruptedChanges(DeploymentRun &run)
{
    StepBatch steps;
    for (const NodeState &node : std::as_const(run.state.nodes)) {
        if (!node.isChangeInterrupted)
            continue;
        steps.append({node.node, LockNode{}}); // Whoever takes the lock finishes the change.
        // Nothing may change in another cluster's folder before the user has accepted that.
        if (run.agreement.foreignNodes.contains(node.node) && !run.isUndo())
            run.fail(node.node, {Text::tr("An earlier deployment was interrupted"),
                                 Text::tr("Undo that deployment first")});
        else if (run.request.kind == DeploymentKind::DryRun)
            run.fail(node.node, {Text::tr("An earlier deployment was interrupted"),
                                 Text::tr("Deploy again, or undo that deployment")});
    }
    if (steps.isEmpty() || !run.canContinue() || !run.confirmTakeOver())
        return {};
    run.clusterStateWhenScheduled = run.state;
    run.schedule = {.batches = {steps}};
    run.schedule.resumesOperation = true;
    runBatches(run);
    unlockNodes(run, false);
    if (!run.canContinue())
        return {};
    run.schedule = {};
    run.lockedNodes.clear();
    run.result.hasFinishedInterruptedChange = true;
    for (const NodeStep &step : steps)
        run.progressForNode(step.node).warnings.append(
            Text::tr("An interrupted change of its files was finished first"));
    run.inspect(run.nodeIds());
    run.identifyCluster();
    return {};
}

Result<> scheduleFolderChanges(DeploymentRun &run)
{
    decideOnBundles(run);
    QStringList changingNodes;
    QList<PlannedActionMessage> messages;
    RestartNeed restartNeed = RestartNeed::ThisServer;
    for (const QString &node : run.nodeIds()) {
        const NodeState &state = *run.state.find(node);
        const PendingChanges &pending = run.comparison.pending[node];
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
            checks.append({pending.changes.nodeId,
                           {u"install"_s, u"--check"_s},
                           bundleArchive(run, pending.changes.nodeId, RestartNeed::ThisServer,
                                         BundleContents::ForCheck)});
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
        for (const QString &path :
             previousVersionsOfFiles(run.state.find(step.node)->history, restoreTo).keys())
            paths.append(folderOfNode(run, step.node) + u'/' + path);
        warnIfServerRuns(run, step.node);
    }
    return {};
}

} // namespace das
