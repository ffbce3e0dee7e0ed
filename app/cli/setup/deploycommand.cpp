#include "cli/setup/commands.h"

#include "base/support/text.h"
#include "cli/frame/acceptrisks.h"
#include "cli/setup/fetchjars.h"
#include "cli/setup/printreadiness.h"
#include "cli/setup/rundeployment.h"
#include "cli/setup/secretsource.h"
#include "operate/rollout/anyrun.h"

#include <QFileInfo>

namespace das {

namespace {

void deployOverSsh(DeploymentInput input, DeploymentKind kind, CommandContext &context)
{
    if (const Result<> supported = checkSshDeploymentSupport(input.plan); !supported)
        return context.reportError(ExitUsage, supported.error());
    // Only a new node needs the pack, and the deployment asks for the passwords that it needs.
    if ((QFileInfo::exists(input.source) && !openProductPack(input, input.source, context)) ||
        !fetchMissingJars(input, context) || !loadStoredSecrets(input, context))
        return;
    runDeployment(input,
                  {.kind = kind,
                   .skipsHostChecks = context.hasFlag(u"--skip-host-checks"_s),
                   .givesUpFormerNodes = context.hasFlag(u"--give-up"_s)},
                  context);
}

/// Returns the ID `selectedNodeId`, or the IDs of all nodes if it is empty. Fails if no node
/// matches, or if a node has no installation folder.
Result<QStringList> nodesToDeployLocally(const DeploymentInput &input,
                                         const QString &selectedNodeId)
{
    QStringList nodes;
    for (const NodePlan &node : input.plan.nodes) {
        if (!selectedNodeId.isEmpty() && node.id != selectedNodeId)
            continue;
        if (node.folderOnThisComputer().isEmpty())
            return fail(Text::tr("the installation folder of %1 is missing; add its \"home\" to "
                                 "the plan, or create bundles")
                            .arg(node.id),
                        input.planFile);
        nodes.append(node.id);
    }
    if (nodes.isEmpty())
        return fail(selectedNodeId.isEmpty()
                        ? Text::tr("the plan has no nodes")
                        : Text::tr("node \"%1\" is not in the plan").arg(selectedNodeId),
                    input.planFile);
    return nodes;
}

/// Prints the warnings about the folders of `nodes`. Returns what is known
/// about the nodes' start, or std::nullopt after an error.
std::optional<Readiness> prepareLocalFolders(const DeploymentInput &input, const QStringList &nodes,
                                             CommandContext &context)
{
    QList<Baseline> baselines = folderBaselines(input);
    baselines.removeIf(
        [&nodes](const Baseline &baseline) { return !nodes.contains(baseline.node.id); });
    std::optional<PackInspectionResults> packs = inspectBaselines(baselines, input, context);
    if (!packs)
        return std::nullopt;
    // The deployment warns of a running server itself, but only if that server's files change.
    for (PackInspectionResult &folder : packs->homes)
        folder.isRunning = false;
    printPackWarnings(input, *packs, context);
    return rememberedReadiness(input, *packs);
}

void deployToLocalFolders(DeploymentInput input, DeploymentKind kind, CommandContext &context)
{
    const Result<QStringList> nodes = nodesToDeployLocally(input, context.text(u"--node"_s));
    if (!nodes)
        return context.reportError(ExitUsage, nodes.error());
    if (!loadStoredSecrets(input, context))
        return;
    const std::optional<Readiness> readiness =
        kind == DeploymentKind::Check ? Readiness() : prepareLocalFolders(input, *nodes, context);
    if (!readiness)
        return;
    AnyRequest request{.kind = kind,
                       .isLocal = true,
                       .skipsHostChecks = context.hasFlag(u"--skip-host-checks"_s),
                       .readiness = *readiness};
    for (const NodePlan &node : std::as_const(input.plan.nodes)) {
        if (!nodes->contains(node.id))
            request.skippedNodes.append(node.id);
    }
    runDeployment(input, request, context);
}

void runDeploy(CommandContext &context)
{
    DeploymentKind kind =
        context.hasFlag(u"--dry-run"_s) ? DeploymentKind::DryRun : DeploymentKind::Deploy;
    if (context.hasFlag(u"--check"_s))
        kind = DeploymentKind::Check;
    const bool isLocal = context.hasFlag(u"--local"_s);
    QStringList optionsForHosts = optionsThatNeedHosts() << u"--fetch-jars"_s << u"--give-up"_s;
    if (kind != DeploymentKind::Check)
        optionsForHosts.append(u"--skip-host-checks"_s);
    if ((isLocal && rejectOptions(optionsForHosts, u"--local"_s, context)) ||
        (kind == DeploymentKind::Check &&
         rejectOptions({u"--node"_s, u"--dry-run"_s}, u"--check"_s, context)))
        return;
    if (!isLocal && !context.text(u"--node"_s).isEmpty())
        return context.reportError(ExitUsage, {Text::tr("--node can only be used with --local")});
    if (kind == DeploymentKind::Check)
        warnOfIgnoredOptions({u"--yes"_s, u"--accept"_s, u"--take-over"_s, u"--give-up"_s,
                              u"--close-event-ports"_s, u"--no-databases"_s},
                             noEffectWith(u"--check"_s), context);
    else if (kind == DeploymentKind::DryRun)
        warnOfIgnoredOptions({u"--accept"_s, u"--take-over"_s}, noEffectWith(u"--dry-run"_s),
                             context);
    const std::optional<DeploymentInput> input = loadValidPlan(context);
    if (input && isLocal)
        deployToLocalFolders(*input, kind, context);
    else if (input)
        deployOverSsh(*input, kind, context);
}

} // namespace

Command deployCommand()
{
    const QList<CommandOption> options{
        planOption(),
        {u"--local"_s, OptionKind::Flag,
         Text::tr("Only installs the files into folders on this computer. It checks no host, "
                  "starts no server, and changes nothing outside the folders")},
        {u"--node"_s, OptionKind::Text, Text::tr("With --local: only this node"), u"ID"_s,
         Completion::node()},
        {u"--check"_s, OptionKind::Flag,
         Text::tr("Checks the nodes only: Java, disk space, clock, host names, ports, limits and "
                  "connections. With --local, it checks this computer")},
        {u"--dry-run"_s, OptionKind::Flag,
         Text::tr("Shows what would be done on each node, and changes nothing")},
        {u"--yes"_s, OptionKind::Flag,
         Text::tr("Confirms the review without a question: servers may restart, and nodes may be "
                  "removed. With --local: deploys even if a server runs, or if edited values are "
                  "overwritten")},
        {u"--skip-host-checks"_s, OptionKind::Flag,
         Text::tr("Checks only Java and the installation folder of each host, and tests no service "
                  "before a restart")},
        {u"--give-up"_s, OptionKind::Flag,
         Text::tr("Gives up the nodes that are no longer in the plan and cannot be reached. "
                  "Otherwise, each deployment tries to remove them")},
        acceptOption(kDeploymentRisks),
        fetchJarsOption()};
    return {
        u"deploy"_s,
        Text::tr("Deploys the plan over SSH, or to folders on this computer"),
        Text::tr("It checks all nodes first, shows what will change, and asks before it stops a "
                 "running server. Over SSH, missing databases and tables are created, and running "
                 "servers restart one after another if their files changed. Deployed nodes keep "
                 "their passwords, unless --secrets or the environment has new ones. With --local, "
                 "it needs no root, Java or network. Ctrl-C stops after the current step; the same "
                 "command resumes from there. Exit code 1: a node failed, or the cluster is not "
                 "working afterwards."),
        {u"das-setup deploy orders.dasplan --user admin --owner wso2 --check"_s,
         u"das-setup deploy orders.dasplan --user admin --owner wso2"_s,
         u"das-setup deploy orders.dasplan --local"_s},
        options + deploymentOptions(),
        runDeploy};
}

} // namespace das
