#include "setup/run/phases.h"

#include "setup/run/stepcommands.h"

namespace das {

namespace {

/// Marks each node as failed whose address and path lead to the folder of another node.
void checkHostFoldersDiffer(DeploymentRun &run)
{
    QHash<QString, QString> nodeByFolderId;
    for (const NodeInstallation &node : std::as_const(run.installed.nodes)) {
        QString &other = nodeByFolderId[node.folderId];
        if (!other.isEmpty() && !node.folderId.isEmpty())
            run.fail(node.node,
                     {Text::tr("Its address and its path lead to the installation folder of %1")
                          .arg(other),
                      Text::tr("Correct them, or remove one of the two nodes from the plan")});
        other = node.node;
    }
}

} // namespace

Result<> inspectNodes(DeploymentRun &run)
{
    run.showActivity(run.nodeIds(), Text::tr("Checking..."));
    run.inspectAll();
    checkHostFoldersDiffer(run);
    run.reportForeignNodes();
    return {};
}

Result<> finishInterruptedChanges(DeploymentRun &run)
{
    QStringList nodes;
    for (const NodeInstallation &node : std::as_const(run.installed.nodes)) {
        if (!node.isChangeInterrupted)
            continue;
        nodes.append(node.node);
        // Nothing may change in another cluster's folder before the user has accepted that.
        if (run.agreement.foreignNodes.contains(node.node) && !run.isUndo())
            run.fail(node.node, {Text::tr("An earlier deployment was interrupted"),
                                 Text::tr("Undo that deployment first")});
        else if (run.request.kind == DeploymentKind::DryRun)
            run.fail(node.node, {Text::tr("An earlier deployment was interrupted"),
                                 Text::tr("Deploy again, or undo that deployment")});
    }
    if (nodes.isEmpty() || !run.canContinue() || !run.confirmTakeOver())
        return {};

    run.installedWhenScheduled = run.installed;
    run.outline = {.resumesOperation = true};
    QList<StepCommand> steps;
    for (const QString &node : std::as_const(nodes))
        steps.append(lockStep(run, node)); // Whoever takes the lock finishes the change.
    runSteps(run, steps);
    unlockNodes(run);
    if (!run.canContinue())
        return {};

    run.outline = {};
    run.lockedNodes.clear();
    run.result.hasFinishedInterruptedChange = true;
    for (const QString &node : std::as_const(nodes))
        run.progressForNode(node).warnings.append(
            Text::tr("An interrupted change of its files was finished first"));
    run.inspectAll();
    return {};
}

Result<> readHistory(DeploymentRun &run)
{
    // This is one phase, so that the other nodes are listed even if one cannot be reached.
    return inspectNodes(run).transform([&run] {
        run.result.history = deploymentHistory(run.installed);
        run.result.hasInterruptedUndo =
            !findInterruptedOperation(run.installed, kUndoOperationName).isEmpty();
        if (run.result.hasInterruptedUndo)
            run.result.warning =
                Text::tr("An undo was interrupted. The next undo only finishes it.");
    });
}

} // namespace das
