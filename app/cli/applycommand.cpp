#include "cli/commands.h"

#include "apply/applyhomes.h"
#include "apply/homechanges.h"
#include "apply/restorehomes.h"
#include "change/computechanges.h"
#include "cli/secretsource.h"
#include "plan/planjson.h"
#include "support/text.h"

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

/// What an earlier run left half done would be taken for the stock files.
bool recover(const QList<NodePlan> &nodes, CommandContext &context)
{
    QStringList homes;
    for (const NodePlan &node : nodes)
        homes.append(node.folderOnThisComputer());
    const Result<QStringList> recovered = recoverInterruptedDeployments(homes);
    if (!recovered) {
        context.reportError(ExitFailure, recovered.error());
        return false;
    }
    for (const QString &home : *recovered)
        context.printMessage(Text::tr("%1: restored after an interrupted deployment").arg(home));
    return true;
}

/// What the homes become.
Result<QList<HomeChanges>> changesOf(const QList<NodeStart> &starts, const ClusterWork &work,
                                     const CommandContext &context)
{
    QList<HomeChanges> homes;
    const auto newTask = [&]() -> NodeTask {
        return [&](int index, const NodeChanges &node,
                   const CancelCheck & /*isCancelled*/) -> Result<JobEnd> {
            return [&homes, &context, notes = node.notes,
                    home = HomeChanges(node.nodeId, starts[index].path, node.files)] {
                for (const QString &note : notes)
                    context.printMessage(home.nodeId + u": "_s + note);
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

void runApply(CommandContext &context)
{
    std::optional<ClusterWork> work = loadValidPlan(context);
    if (!work)
        return;
    const Result<QList<NodePlan>> nodes = chosenNodes(*work, context.text(u"--node"_s));
    if (!nodes)
        return context.reportError(ExitUsage, nodes.error());
    QList<NodeStart> starts;
    for (const NodePlan &node : *nodes)
        starts.append({node, node.folderOnThisComputer()});
    if (!loadPlanSecrets(*work, haveOwnPasswords(starts, *work->profile), context))
        return;
    if (!recover(*nodes, context))
        return;
    std::optional<PackSurveys> packs = inspectNodeSources(starts, *work, context);
    if (!packs)
        return;
    const Result<QList<HomeChanges>> homes = changesOf(starts, *work, context);
    if (!homes)
        return context.reportError(ExitFailure, homes.error());
    for (const HomeChanges &home : *homes) {
        if (home.files.isEmpty())
            packs->homes.remove(home.home); // nothing is written there
    }
    printPackWarnings(*work, *packs, context);
    if (!isConfirmed(*packs, context.hasFlag(u"--yes"_s), context))
        return;
    const Result<QList<AppliedHome>> applied = applyToHomes(*homes, planToJson(work->plan));
    if (!applied)
        return context.reportError(applied.error());
    for (const AppliedHome &home : *applied) {
        for (const QString &path : home.files)
            context.print(home.home + u'/' + path);
        context.print(Text::tr("backup: %1").arg(home.backup));
    }
    if (applied->isEmpty())
        context.printMessage(Text::tr("All nodes on this computer are up to date"));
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
