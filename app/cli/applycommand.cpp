#include "cli/commands.h"

#include "change/computechanges.h"
#include "cli/acceptrisks.h"
#include "cli/secretsource.h"
#include "deploy/localdeployment.h"
#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns the node `selectedNodeId`, or all nodes if that ID is empty. Fails if no node matches,
/// or if a node has no installation folder.
Result<QList<NodePlan>> nodesToDeploy(const DeploymentInput &work, const QString &selectedNodeId)
{
    QList<NodePlan> nodes;
    for (const NodePlan &node : work.plan.nodes) {
        if (!selectedNodeId.isEmpty() && node.id != selectedNodeId)
            continue;
        if (node.folderOnThisComputer().isEmpty())
            return fail(Text::tr("the installation folder of %1 is missing; add its \"home\" to "
                                 "the plan, or create bundles")
                            .arg(node.id),
                        work.planFile);
        nodes.append(node);
    }
    if (nodes.isEmpty())
        return fail(selectedNodeId.isEmpty()
                        ? Text::tr("the plan has no nodes")
                        : Text::tr("node \"%1\" is not in the plan").arg(selectedNodeId),
                    work.planFile);
    return nodes;
}

/// Returns, for each of `nodes`, the path from which its current files are read. This is the node's
/// installation folder, or the product zip if that folder is still missing or empty.
QList<NodeSource> localNodeSources(const QList<NodePlan> &nodes, const DeploymentInput &work)
{
    QList<NodeSource> sources = currentNodeSources(work);
    sources.removeIf([&nodes](const NodeSource &source) {
        return std::ranges::find(nodes, source.node.id, &NodePlan::id) == nodes.end();
    });
    for (auto &[node, path] : sources) {
        const bool needsUnpacking = node.snapshot.isEmpty() && QFileInfo(work.source).isFile() &&
                                    isMissingOrEmpty(node.folderOnThisComputer());
        path = needsUnpacking ? work.source : node.folderOnThisComputer();
    }
    return sources;
}

/// Restores the installation folders in which an earlier deployment was interrupted, so that its
/// half-written changes are not mistaken for original files. Returns false on failure.
bool recoverInterruptedFolders(const QList<NodeSource> &sources, CommandContext &context)
{
    QStringList homes;
    for (const NodeSource &source : sources)
        homes.append(source.node.folderOnThisComputer());
    const Result<QStringList> recoveredFolders = recoverInterruptedDeployments(homes);
    if (!recoveredFolders) {
        context.reportError(ExitFailure, recoveredFolders.error());
        return false;
    }
    for (const QString &home : *recoveredFolders)
        context.printMessage(Text::tr("%1: restored after an interrupted deployment").arg(home));
    return true;
}

LocalFolderChanges toLocalFolderChanges(const NodeSource &source, const NodeChanges &changes,
                                        const DeploymentInput &work)
{
    const std::optional<FolderMove> move = localFolderMove(source, work.plan);
    const QString home = move ? move->to : source.node.folderOnThisComputer();
    return {{changes.nodeId, home, changes.files},
            isMissingOrEmpty(home),
            move ? move->from : QString()};
}

/// Computes the planned changes to each installation folder, and prints the notes about them.
Result<QList<LocalFolderChanges>> computeFolderChanges(const QList<NodeSource> &sources,
                                                       const DeploymentInput &work,
                                                       const CommandContext &context)
{
    QList<LocalFolderChanges> homes;
    const auto addHome = [&](int index, const NodeChanges &node,
                             const CancelCheck & /*isCancelled*/) {
        for (const QString &note : node.notes)
            context.printMessage(node.nodeId + u": "_s + note);
        homes.append(toLocalFolderChanges(sources[index], node, work));
        return Result<>();
    };
    return forEachNode(work, sources, addHome).map([&homes] { return homes; });
}

/// Returns true if no server runs in the installation folders, or if the user agrees to deploy
/// anyway.
bool confirmDeployingToRunningServers(const PackInspectionResults &packs, bool hasYesOption,
                                      CommandContext &context)
{
    const bool isRunning = std::ranges::any_of(packs.homes, &PackInspectionResult::isRunning);
    if (!isRunning || hasYesOption || context.askYesNo(Text::tr("Deploy anyway?")))
        return true;
    context.reportError(ExitUsage,
                        {Text::tr("nothing was changed; stop the server, or use --yes")});
    return false;
}

void printLocalDeploymentResult(const QList<LocalFolderChanges> &folders,
                                const LocalDeploymentResult &result, const CommandContext &context)
{
    bool wasAnyFolderChanged = !result.homes.isEmpty();
    for (const auto &[changes, needsUnpacking, previousHome] : folders) {
        if (needsUnpacking)
            context.printMessage(Text::tr("%1: the product pack was unpacked in %2")
                                     .arg(changes.nodeId, changes.home));
        if (!previousHome.isEmpty())
            context.print(Text::tr("%1: has moved to %2 with its settings, node ID, index and "
                                   "applications. %3 remains for undo; do not start its server")
                              .arg(changes.nodeId, changes.home, previousHome));
        wasAnyFolderChanged = wasAnyFolderChanged || !previousHome.isEmpty();
    }
    for (const DeployedFolder &home : result.homes) {
        for (const QString &path : home.files)
            context.print(home.home + u'/' + path);
        context.print(Text::tr("backup: %1").arg(home.backup));
    }
    for (const QString &note : result.notes)
        context.printMessage(note);
    if (!wasAnyFolderChanged)
        context.printMessage(Text::tr("All nodes on this computer are up to date"));
}

} // namespace

void runLocalDeployment(CommandContext &context)
{
    std::optional<DeploymentInput> work = loadValidPlan(context);
    if (!work)
        return;
    const Result<QList<NodePlan>> nodes = nodesToDeploy(*work, context.text(u"--node"_s));
    if (!nodes)
        return context.reportError(ExitUsage, nodes.error());
    const QList<NodeSource> sources = localNodeSources(*nodes, *work);
    if (!loadPlanSecrets(*work, allNodesHavePasswords(sources, *work->profile), context))
        return;
    if (!recoverInterruptedFolders(sources, context))
        return;
    std::optional<PackInspectionResults> packs = inspectNodeSources(sources, *work, context);
    if (!packs)
        return;
    const Result<QList<LocalFolderChanges>> homes = computeFolderChanges(sources, *work, context);
    if (!homes)
        return context.reportError(ExitFailure, homes.error());
    for (const LocalFolderChanges &home : *homes) {
        if (home.changes.files.isEmpty())
            // The deployment changes no file in this folder, so a server that runs there needs no
            // warning.
            packs->homes.remove(home.changes.home);
        // If a node moves and its server still runs in the old folder, deployLocally() fails. So do
        // not ask the user whether to deploy anyway.
        packs->homes.remove(home.previousHome);
    }
    printPackWarnings(*work, *packs, context);
    const bool changesFiles = std::ranges::any_of(
        *homes, [](const LocalFolderChanges &home) { return !home.changes.files.isEmpty(); });
    if (changesFiles && !acceptRisks(risksOfPlan(work->plan), context))
        return;
    if (!confirmDeployingToRunningServers(*packs, context.hasFlag(u"--yes"_s), context))
        return;
    const Result<LocalDeploymentResult> result = deployLocally(*work, *homes);
    if (!result)
        return context.reportError(result.error());
    printLocalDeploymentResult(*homes, *result, context);
}

} // namespace das
