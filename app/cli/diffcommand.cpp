#include "cli/commands.h"

#include "bundle/ansible.h"
#include "change/computechanges.h"
#include "change/homechanges.h"
#include "change/linediff.h"
#include "cli/rundeployment.h"
#include "cli/secretsource.h"
#include "cli/signin.h"
#include "cluster/clusterinspector.h"
#include "deploy/offlinecomparison.h"
#include "pack/deployedfiles.h"
#include "support/text.h"

#include <QFileInfo>
#include <QJsonObject>

#include <algorithm>

namespace das {

namespace {

QJsonObject toJson(const QString &nodeId, const FileChange &file, const FileDiff &diff)
{
    return {{u"node"_s, nodeId},
            {u"path"_s, file.path},
            {u"added"_s, diff.addedLineCount},
            {u"removed"_s, diff.removedLineCount},
            {u"diff"_s, diff.unified}};
}

/// Prints two diffs for each deployed file: what the deployments changed, and what was edited
/// afterwards. Sets the exit code to ExitIssuesFound if a file was edited afterwards.
void printDiffsOfDeployedFiles(const QList<NodePlan> &nodes, CommandContext &context)
{
    const auto printDiffs = [&](const QString &nodeId, const FileChange &file,
                                const DiffPathPrefixes &diffHeaderPrefixes) {
        const FileDiff diff =
            unifiedDiff(nodeId, file, PasswordVisibility::Masked, diffHeaderPrefixes);
        if (diff.unified.isEmpty())
            return;
        QJsonObject object = toJson(nodeId, file, diff);
        object.insert(u"from"_s, diffHeaderPrefixes.before);
        object.insert(u"to"_s, diffHeaderPrefixes.after);
        context.jsonItems.append(object);
        if (!context.wantsJson())
            context.printMultilineText(diff.unified);
    };
    for (const NodePlan &node : nodes) {
        const Result<QList<DeployedFile>> deployedFiles =
            readDeployedFiles(node.folderOnThisComputer());
        if (!deployedFiles)
            return context.reportError(ExitFailure, deployedFiles.error());
        if (deployedFiles->isEmpty())
            context.printMessage(Text::tr("%1: this computer has no deployment in %2")
                                     .arg(node.id, node.folderOnThisComputer().isEmpty()
                                                       ? u"-"_s
                                                       : node.folderOnThisComputer()));
        for (const DeployedFile &file : *deployedFiles) {
            const QByteArray &deployedContent = file.lastDeployedContent;
            const auto isBinary =
                file.originalContent.contains('\0') || deployedContent.contains('\0');
            printDiffs(
                node.id,
                {file.path, file.originalContent, deployedContent, {}, file.isNew, isBinary, {}},
                {u"stock"_s, u"written"_s});
            printDiffs(node.id,
                       {file.path, deployedContent, file.contentOnDisk, {}, false, isBinary, {}},
                       {u"written"_s, u"now"_s});
            if (deployedContent != file.contentOnDisk)
                context.exitCode = ExitIssuesFound;
        }
    }
    context.printJsonItems();
}

QList<NodePlan> selectedNodes(const DeploymentInput &work, const QString &selectedNodeId)
{
    QList<NodePlan> nodes = work.plan.nodes;
    if (!selectedNodeId.isEmpty())
        nodes.removeIf(
            [&selectedNodeId](const NodePlan &node) { return node.id != selectedNodeId; });
    return nodes;
}

/// Prints the number of files to change, and suggests `deployCommand` unless it is empty.
void printDiffResult(qsizetype changedFileCount, const QString &deployCommand,
                     const CommandContext &context)
{
    context.printMessage(Text::tr("files to change: %1").arg(changedFileCount));
    if (changedFileCount > 0 && !deployCommand.isEmpty())
        context.suggestNextCommand(deployCommand, context.planFile());
}

bool areFoldersOnThisComputer(const ClusterPlan &plan)
{
    return std::ranges::all_of(plan.nodes, [](const NodePlan &node) {
        return QFileInfo(node.folderOnThisComputer()).isDir();
    });
}

/// Prints each node that the plan moves to another installation folder. A move counts as a
/// difference, so it sets the exit code to ExitIssuesFound.
void printFolderMoves(const OfflineComparison &comparison, CommandContext &context)
{
    for (qsizetype i = 0; i < comparison.sources().size(); ++i) {
        if (const std::optional<FolderMove> move = comparison.move(i)) {
            context.printMessage(comparison.sources()[i].node.id + u": "_s + move->description());
            context.exitCode = ExitIssuesFound;
        }
    }
}

/// Prints the diff of each changed file of `node`, and the notes about the node.
void printNodeDiffs(const NodeChanges &node, CommandContext &context)
{
    for (const FileChange &file : node.files) {
        const FileDiff diff = unifiedDiff(node.nodeId, file, PasswordVisibility::Masked);
        if (context.wantsJson())
            context.jsonItems.append(toJson(node.nodeId, file, diff));
        else
            context.printMultilineText(diff.unified);
        context.exitCode = ExitIssuesFound;
    }
    for (const QString &note : node.notes)
        context.printMessage(node.nodeId + u": "_s + note);
}

bool shouldAskNodes(const ClusterPlan &plan, const CommandContext &context)
{
    const bool canSignIn = sshAccessFromPlan(plan) != SshAccess() ||
                           !(context.text(u"--user"_s) + context.text(u"--owner"_s)).isEmpty();
    return canSignIn && !context.hasFlag(u"--offline"_s) && checkSshDeploymentSupport(plan);
}

/// Prints the review that a deployment over SSH would show, with the diffs of all nodes.
void printReviewOfNodes(DeploymentInput &work, const QString &selectedNodeId,
                        CommandContext &context)
{
    if (!requireValidPlan(work, context) || !loadStoredSecrets(work, context))
        return;
    const auto printReview = [&](Review review) {
        context.printMessage(Text::tr("Compared with the nodes."));
        if (!selectedNodeId.isEmpty())
            review.filesByNode = {{selectedNodeId, review.filesByNode.value(selectedNodeId)}};
        for (const QString &line : review.summary())
            context.printMessage(line);
        for (const auto &[node, changes] : review.filesByNode.asKeyValueRange())
            printNodeDiffs({node, changes.files, false, {}}, context);
        context.printJsonItems();
        if (review.hasChanges())
            context.exitCode = ExitIssuesFound;
        if (!context.wantsJson())
            printDiffResult(review.changedFileCount(),
                            review.revertsSettings ? QString() : u"deploy"_s, context);
    };
    const std::optional<DeploymentResult> result =
        askNodes(work, {.kind = DeploymentKind::Compare}, context, printReview);
    if (result && reportFailedNodes(*result, context))
        context.printMessage(Text::tr("The nodes were not compared. To compare the plan with the "
                                      "files on this computer, use --offline."));
}

void runDiff(CommandContext &context)
{
    std::optional<DeploymentInput> work = loadSupportedPlan(context.planFile(), context);
    if (!work)
        return;
    const QString selectedNodeId = context.text(u"--node"_s);
    if (!selectedNodeId.isEmpty() && work->plan.node(selectedNodeId) == nullptr) {
        const QString text = Text::tr("node \"%1\" is not in the plan");
        return context.reportError(ExitUsage, {text.arg(selectedNodeId), work->planFile});
    }
    if (context.hasFlag(u"--sides"_s))
        return printDiffsOfDeployedFiles(selectedNodes(*work, selectedNodeId), context);
    if (shouldAskNodes(work->plan, context))
        return printReviewOfNodes(*work, selectedNodeId, context);
    const auto createComparison = [&] {
        OfflineComparison comparisonOfSelectedNodes(*work);
        if (!selectedNodeId.isEmpty())
            comparisonOfSelectedNodes.selectNode(selectedNodeId);
        return comparisonOfSelectedNodes;
    };
    const QList<NodeSource> nodeSources = createComparison().sources();
    const std::optional<PackInspectionResults> packs =
        inspectNodeSources(nodeSources, *work, context);
    if (!packs)
        return;
    work->isPreview = true;
    if (!loadPlanSecrets(*work, allNodesHavePasswords(nodeSources, *work->profile), context))
        return;
    qsizetype changedFileCount = 0;
    const OfflineComparison comparison = createComparison();
    const auto printNode = [&](int index, const NodeChanges &node,
                               const CancelCheck & /*isCancelled*/) {
        changedFileCount += node.files.size();
        printNodeDiffs(node, context);
        if (const std::optional<StartCommandChange> change =
                comparison.startCommandChange(index, node)) {
            context.printMessage(change->describe(node.nodeId));
            if (change->isCertain())
                context.exitCode = ExitIssuesFound;
        }
        return Result<>();
    };
    context.printMessage(comparison.describeBaselines());
    if (const Result<> diffResult = comparison.run(printNode); !diffResult)
        return context.reportError(diffResult.error());
    printFolderMoves(comparison, context);
    printPackWarnings(*work, *packs, context);
    context.printJsonItems();
    if (!context.wantsJson())
        printDiffResult(changedFileCount,
                        areFoldersOnThisComputer(work->plan) ? u"deploy --local"_s : u"deploy"_s,
                        context);
}

} // namespace

Command diffCommand()
{
    return {u"diff"_s,
            Text::tr("Shows every line that will change, as a unified diff"),
            Text::tr(
                "It asks the nodes if the plan has SSH settings, or if --user is given. Otherwise, "
                "it compares the plan with the installation folders on this computer, the "
                "snapshots or the product pack. Its first line names the source. Exit code 1: "
                "there are "
                "differences."),
            {u"das-setup diff orders.dasplan --node receiver1"_s,
             u"das-setup diff orders.dasplan --sides"_s},
            QList<CommandOption>{
                planOption(),
                {u"--node"_s, OptionKind::Text, Text::tr("Shows only the diffs of this node"),
                 u"ID"_s, Completion::node()},
                {u"--sides"_s, OptionKind::Flag,
                 Text::tr("For folders on this computer: shows what the last "
                          "deployment changed, and what was edited since")},
                {u"--offline"_s, OptionKind::Flag, Text::tr("Does not ask the nodes")},
                jsonOption(u"node, path, added, removed, diff"_s)} +
                signInOptions(),
            runDiff};
}

} // namespace das
