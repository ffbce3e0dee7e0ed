#include "cli/setup/commands.h"

#include "base/support/text.h"
#include "cli/frame/acceptrisks.h"
#include "cli/setup/fetchjars.h"
#include "cli/setup/printreadiness.h"
#include "cli/setup/rundeployment.h"
#include "cli/setup/secretsource.h"
#include "cli/setup/sharedsteps.h"

namespace das {

namespace {

/// Returns true if each selected node has an installation folder in the plan.
bool requireFolders(const DeploymentInput &input, CommandContext &context)
{
    for (const NodePlan &node : input.plan.nodes) {
        if (context.selectsNode(node.id) && node.folderOnThisComputer().isEmpty()) {
            context.reportError(
                ExitUsage,
                {Text::tr("the installation folder of %1 is missing; add its \"home\" to "
                          "the plan, or create bundles")
                     .arg(node.id),
                 input.planFile});
            return false;
        }
    }
    return true;
}

QList<Baseline> selectedBaselines(QList<Baseline> baselines, const CommandContext &context)
{
    baselines.removeIf(
        [&](const Baseline &baseline) { return !context.selectsNode(baseline.node.id); });
    return baselines;
}

/// Prints the warnings about the folders of the selected nodes. Returns what is known about the
/// nodes' start, or std::nullopt after an error.
std::optional<Readiness> prepareLocalFolders(const WritablePlan &plan, CommandContext &context)
{
    const DeploymentInput &input = plan.input;
    std::optional<PackInspectionResults> packs = inspectBaselines(
        selectedBaselines(folderBaselines(input), context), input, context, plan.files);
    if (!packs)
        return std::nullopt;
    // The deployment warns of a running server itself, but only if that server's files change.
    for (PackInspectionResult &folder : packs->homes)
        folder.isRunning = false;
    printPackWarnings(input, *packs, context);
    return rememberedReadiness(input, *packs);
}

/// Implements `deploy --local`. Any other way is an extension of the command.
void runDeploy(CommandContext &context)
{
    const std::optional<DeploymentKind> kind = deploymentOrDryRun(context);
    if (!kind)
        return;
    RunRequest request{.kind = *kind};
    const std::optional<WritablePlan> plan =
        loadPlanToWrite(PlanUse::Folders, folderBaselines, context);
    if (!plan)
        return;
    for (const NodePlan &node : plan->input.plan.nodes) {
        if (!context.selectsNode(node.id))
            request.skippedNodes.append(node.id);
    }
    if (const std::optional<Readiness> readiness = prepareLocalFolders(*plan, context)) {
        request.readiness = *readiness;
        runInFolders(plan->input, request, context);
    }
}

} // namespace

CommandOption reasonOption()
{
    return {u"--reason"_s, OptionKind::Text,
            Text::tr("Why the change is made, such as a ticket. The history keeps it"), u"TEXT"_s};
}

std::optional<WritablePlan> loadPlanToWrite(PlanUse use,
                                            QList<Baseline> (*baselinesOf)(const DeploymentInput &),
                                            CommandContext &context)
{
    const QString reason = context.text(u"--reason"_s).simplified();
    if (reason.size() > kMaxReasonLength) {
        context.reportError(
            ExitUsage, {Text::tr("--reason: use at most %1 characters").arg(kMaxReasonLength)});
        return std::nullopt;
    }
    std::optional<DeploymentInput> input = loadSupportedPlan(context.planFile(), context);
    if (!input || !loadStoredSecrets(*input, context))
        return std::nullopt;
    input->reason = reason;
    if (!context.hasFlag(u"--dry-run"_s))
        askAboutPlainHttp(*input, context);
    std::optional<PackInspectionResults> files = requireValidPlan(*input, use, context);
    if (!files || !requireKnownNode(*input, context) ||
        (use == PlanUse::Folders && !requireFolders(*input, context)))
        return std::nullopt;
    const ClusterPlan withoutDownloads = input->plan;
    if (!fetchMissingJars(*input, selectedBaselines(baselinesOf(*input), context), context))
        return std::nullopt;
    if (input->plan != withoutDownloads) // The new driver may not suit the plan.
        files = requireValidPlan(*input, use, context);
    return files.transform([&input](const PackInspectionResults &valid) {
        return WritablePlan{.input = *input, .files = valid};
    });
}

std::optional<DeploymentKind> deploymentOrDryRun(CommandContext &context)
{
    if (!context.hasFlag(u"--dry-run"_s))
        return DeploymentKind::Deploy;
    QStringList unusedOptions{u"--accept"_s, u"--take-over"_s};
    // Over SSH, --yes lets a dry run sign in to a host that has left the plan.
    if (context.hasFlag(u"--local"_s))
        unusedOptions.append(u"--yes"_s);
    if (rejectOptions(unusedOptions, u"--dry-run"_s, context))
        return std::nullopt;
    return DeploymentKind::DryRun;
}

Command deployCommand()
{
    const QList<CommandOption> options{
        planOption(),
        {u"--local"_s, OptionKind::Flag,
         Text::tr("Only installs the files into folders on this computer. It checks no host, "
                  "starts no server, and changes nothing outside the folders")},
        {u"--node"_s, OptionKind::Text, Text::tr("With --local: only this node"), u"ID"_s,
         Completion::node()},
        {u"--dry-run"_s, OptionKind::Flag,
         Text::tr("Shows what would be done on each node, and changes nothing")},
        {u"--yes"_s, OptionKind::Flag,
         Text::tr("Confirms the review without a question: servers may restart, and nodes may be "
                  "removed. With --local: deploys even if a server runs, or if edited values are "
                  "overwritten")},
        acceptOption(kDeploymentRisks),
        reasonOption(),
        fetchJarsOption(),
        takeOverOption(),
        secretsOption()};
    return {
        u"deploy"_s,
        Text::tr("Deploys the plan over SSH, or to folders on this computer"),
        Text::tr("It checks all nodes first, shows what will change, and asks before it stops a "
                 "running server. Over SSH, missing databases and tables are created, and all "
                 "servers stop and start together if a change needs a restart. Deployed nodes keep "
                 "their passwords, unless --secrets or the environment has new ones. With --local, "
                 "it needs no root, and Java and a network only for --fetch-jars. Ctrl-C stops "
                 "after the current step; the same "
                 "command resumes from there. Exit code 1: a node failed, or the cluster is not "
                 "working afterwards."),
        {u"das-setup deploy orders.dasplan --user admin --owner wso2 --check"_s,
         u"das-setup deploy orders.dasplan --user admin --owner wso2"_s,
         u"das-setup deploy orders.dasplan --local"_s},
        options,
        runDeploy};
}

} // namespace das
