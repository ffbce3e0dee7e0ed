#include "cli/commands.h"

#include "change/computechanges.h"
#include "cli/secretsource.h"
#include "deploy/localdeployment.h"
#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// The nodes to write: the one that --node names, or all; each has a home.
Result<QList<NodePlan>> chosenNodes(const ClusterWork &work, const QString &only)
{
    QList<NodePlan> nodes;
    for (const NodePlan &node : work.plan.nodes) {
        if (!only.isEmpty() && node.id != only)
            continue;
        if (node.folderOnThisComputer().isEmpty())
            return fail(Text::tr("the installation folder of %1 is missing; add its \"home\" to "
                                 "the plan, or create bundles")
                            .arg(node.id),
                        work.planFile);
        nodes.append(node);
    }
    if (nodes.isEmpty())
        return fail(only.isEmpty() ? Text::tr("the plan has no nodes")
                                   : Text::tr("node \"%1\" is not in the plan").arg(only),
                    work.planFile);
    return nodes;
}

/// Returns the folder from which each of `nodes` starts, or the product pack if that is unpacked.
QList<NodeStart> localSourcesOf(const QList<NodePlan> &nodes, const ClusterWork &work)
{
    QList<NodeStart> sources = startsAsTheyAre(work);
    sources.removeIf([&nodes](const NodeStart &source) {
        return std::ranges::find(nodes, source.node.id, &NodePlan::id) == nodes.end();
    });
    for (auto &[node, path] : sources) {
        const bool isUnpacked = node.snapshot.isEmpty() && QFileInfo(work.source).isFile() &&
                                isMissingOrEmpty(node.folderOnThisComputer());
        path = isUnpacked ? work.source : node.folderOnThisComputer();
    }
    return sources;
}

/// What an earlier run left half done would be taken for the stock files.
bool recover(const QList<NodeStart> &sources, CommandContext &context)
{
    QStringList homes;
    for (const NodeStart &source : sources)
        homes.append(source.node.folderOnThisComputer());
    const Result<QStringList> recovered = recoverInterruptedDeployments(homes);
    if (!recovered) {
        context.reportError(ExitFailure, recovered.error());
        return false;
    }
    for (const QString &home : *recovered)
        context.printMessage(Text::tr("%1: restored after an interrupted deployment").arg(home));
    return true;
}

LocalFolder localFolderOf(const NodeStart &source, const NodeChanges &changes,
                          const ClusterWork &work)
{
    const std::optional<FolderMove> move = localMoveOf(source, work.plan);
    const QString home = move ? move->to : source.node.folderOnThisComputer();
    return {{changes.nodeId, home, changes.files},
            isMissingOrEmpty(home),
            move ? move->from : QString()};
}

/// What the homes become.
Result<QList<LocalFolder>> changesOf(const QList<NodeStart> &starts, const ClusterWork &work,
                                     const CommandContext &context)
{
    QList<LocalFolder> homes;
    const auto newTask = [&]() -> NodeTask {
        return [&](int index, const NodeChanges &node,
                   const CancelCheck & /*isCancelled*/) -> Result<JobEnd> {
            return [&homes, &context, notes = node.notes,
                    home = localFolderOf(starts[index], node, work)] {
                for (const QString &note : notes)
                    context.printMessage(home.changes.nodeId + u": "_s + note);
                homes.append(home);
            };
        };
    };
    return forEachNode(work, starts, newTask).map([&homes] { return homes; });
}

/// Whether to go on although servers run in some of the homes.
bool isConfirmed(const PackSurveys &packs, bool isYesGiven, CommandContext &context)
{
    const bool isRunning = std::ranges::any_of(packs.homes, &PackSurvey::isRunning);
    if (!isRunning || isYesGiven || context.askYesNo(Text::tr("Deploy anyway?")))
        return true;
    context.reportError(ExitUsage,
                        {Text::tr("nothing was changed; stop the server, or use --yes")});
    return false;
}

void printLocalResult(const QList<LocalFolder> &folders, const LocalResult &result,
                      const CommandContext &context)
{
    bool hasChanged = !result.homes.isEmpty();
    for (const auto &[changes, isUnpacked, previousHome] : folders) {
        if (isUnpacked)
            context.printMessage(Text::tr("%1: the product pack was unpacked in %2")
                                     .arg(changes.nodeId, changes.home));
        if (!previousHome.isEmpty())
            context.print(Text::tr("%1: has moved to %2 with its settings, node ID, index and "
                                   "applications. %3 remains for undo; do not start its server")
                              .arg(changes.nodeId, changes.home, previousHome));
        hasChanged = hasChanged || !previousHome.isEmpty();
    }
    for (const AppliedHome &home : result.homes) {
        for (const QString &path : home.files)
            context.print(home.home + u'/' + path);
        context.print(Text::tr("backup: %1").arg(home.backup));
    }
    for (const QString &note : result.notes)
        context.printMessage(note);
    if (!hasChanged)
        context.printMessage(Text::tr("All nodes on this computer are up to date"));
}

void runApply(CommandContext &context)
{
    std::optional<ClusterWork> work = loadValidPlan(context);
    if (!work)
        return;
    const Result<QList<NodePlan>> nodes = chosenNodes(*work, context.text(u"--node"_s));
    if (!nodes)
        return context.reportError(ExitUsage, nodes.error());
    const QList<NodeStart> starts = localSourcesOf(*nodes, *work);
    if (!loadPlanSecrets(*work, haveOwnPasswords(starts, *work->profile), context))
        return;
    if (!recover(starts, context))
        return;
    std::optional<PackSurveys> packs = inspectNodeSources(starts, *work, context);
    if (!packs)
        return;
    const Result<QList<LocalFolder>> homes = changesOf(starts, *work, context);
    if (!homes)
        return context.reportError(ExitFailure, homes.error());
    for (const LocalFolder &home : *homes) {
        if (home.changes.files.isEmpty())
            packs->homes.remove(home.changes.home); // nothing is written there
        packs->homes.remove(home.previousHome);     // deployLocally() refuses if its server runs.
    }
    printPackWarnings(*work, *packs, context);
    if (!isConfirmed(*packs, context.hasFlag(u"--yes"_s), context))
        return;
    const Result<LocalResult> result = deployLocally(*work, *homes);
    if (!result)
        return context.reportError(result.error());
    printLocalResult(*homes, *result, context);
}

} // namespace

Command applyCommand()
{
    return {
        u"apply"_s,
        Text::tr("Deploys the plan to the installation folders on this computer"),
        Text::tr("It changes all of them or none, and keeps a backup. A plan with errors is "
                 "rejected: see `das-setup check`."),
        {u"das-setup apply orders.dasplan"_s},
        {planOption(),
         {u"--node"_s, OptionKind::Text, Text::tr("Only this node"), u"ID"_s, Completion::node()},
         {u"--yes"_s, OptionKind::Flag, Text::tr("Deploys even if a server is running")},
         secretsOption()},
        runApply,
        true};
}

} // namespace das
