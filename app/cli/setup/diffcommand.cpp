#include "cli/setup/commands.h"

#include "base/support/text.h"
#include "cli/setup/rundeployment.h"
#include "cli/setup/secretsource.h"
#include "cli/setup/sharedsteps.h"
#include "setup/output/linediff.h"
#include "setup/review/offlinereview.h"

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

/// Returns true if node.sh can inspect the folder of each node on this computer.
bool canInspectFolders(const DeploymentInput &input)
{
    return std::ranges::all_of(knownBaselines(input), canInspectFolder) &&
           inspectPlan(input).errorsThatBlock(PlanUse::Operation).isEmpty();
}

/// Returns the command that suits the nodes. SSH is proposed only for a plan with settings for it.
QString commandThatDeploys(const ClusterPlan &plan, const QList<Baseline> &baselines)
{
    if (std::ranges::count(baselines, BaselineKind::Folder, &Baseline::kind) == baselines.size())
        return u"deploy --local"_s;
    const bool hasCopies = std::ranges::count(baselines, BaselineKind::Copy, &Baseline::kind) > 0;
    SshPlan ssh = plan.ssh;
    ssh.owner.clear(); // The test of HDFS enters it for every way to deploy.
    return hasCopies || ssh == SshPlan() ? u"bundle --out bundles"_s : u"deploy"_s;
}

void compareWithFolders(const DeploymentInput &input, CommandContext &context)
{
    TerminalRun run(context);
    RunCallbacks callbacks = run.callbacks(input);
    callbacks.reportReview = [&](const Review &review) {
        printDiffs(review, input.plan, u"deploy --local"_s, context);
    };
    if (const auto result = deployInFolders(input, {.kind = DeploymentKind::Compare}, callbacks))
        reportFailedComparison(*result, context);
    else
        context.reportError(result.error());
}

void runDiff(CommandContext &context)
{
    if (const std::optional<DeploymentInput> input = loadPlanToCompare(context))
        compareOnThisComputer(*input, context);
}

} // namespace

std::optional<DeploymentInput> loadPlanToCompare(CommandContext &context)
{
    std::optional<DeploymentInput> input = loadSupportedPlan(context.planFile(), context);
    return input && requireKnownNode(*input, context) && loadStoredSecrets(*input, context)
               ? input
               : std::nullopt;
}

void compareOnThisComputer(const DeploymentInput &input, CommandContext &context)
{
    QList<Baseline> baselines = knownBaselines(input);
    const QString nextCommand = commandThatDeploys(input.plan, baselines);
    baselines.removeIf(
        [&](const Baseline &baseline) { return !context.selectsNode(baseline.node.id); });
    const std::optional<PackInspectionResults> packs = inspectBaselines(baselines, input, context);
    if (!packs)
        return;
    printPackWarnings(input, *packs, context);
    if (context.givenOptions({u"--node"_s, u"--offline"_s}).isEmpty() && canInspectFolders(input))
        return compareWithFolders(input, context);
    const Result<OfflineReview> offline = reviewOffline(input, baselines);
    if (!offline)
        return context.reportError(offline.error());
    printDiffs(offline->review, input.plan, nextCommand, context);
}

void printDiffs(Review review, const ClusterPlan &plan, const QString &deployCommand,
                CommandContext &context)
{
    if (const QString node = context.text(u"--node"_s); !node.isEmpty())
        review.filesByNode = {{node, review.filesByNode.value(node)}};
    context.printMessage(review.describeBaselines());
    for (const QString &line : review.summary())
        context.printMessage(line);
    for (const Risk risk : review.hasChanges() ? review.risks : QList<Risk>())
        context.printMessage(riskTexts(risk).explanation);
    for (const NodePlan &node : plan.nodes) {
        for (const FileChange &file : review.filesByNode.value(node.id).files) {
            const FileDiff diff = unifiedDiff(node.id, file, PasswordVisibility::Masked);
            if (context.wantsJson())
                context.jsonItems.append(toJson(node.id, file, diff));
            else
                context.printMultilineText(diff.unified);
        }
    }
    context.printJsonItems();
    if (review.hasChanges())
        context.exitCode = ExitIssuesFound;
    if (context.wantsJson())
        return;
    context.printMessage(Text::tr("files to change: %1").arg(review.changedFileCount()));
    if (review.changedFileCount() > 0 && review.revertedKeys.isEmpty() && !review.hasRefusedNodes())
        context.suggestNextCommand(deployCommand);
}

void reportFailedComparison(const DeploymentResult &result, CommandContext &context)
{
    if (reportFailedNodes(result, context))
        context.printMessage(Text::tr("The nodes were not compared. To compare the plan with the "
                                      "files on this computer, use --offline."));
}

Command diffCommand()
{
    return {u"diff"_s,
            Text::tr("Shows every line that will change, as a unified diff"),
            Text::tr(
                "It asks the nodes if the plan has SSH settings, or if --user is given. Otherwise, "
                "it compares the plan with the installation folders on this computer or with the "
                "product pack. An imported node needs its folder or a copy. Its first line names "
                "the source. Exit code 1: there are "
                "differences."),
            {u"das-setup diff orders.dasplan --node receiver1"_s},
            {planOption(),
             {u"--node"_s, OptionKind::Text, Text::tr("Shows only the diffs of this node"), u"ID"_s,
              Completion::node()},
             {u"--offline"_s, OptionKind::Flag, Text::tr("Does not ask the nodes")},
             jsonOption(u"node, path, added, removed, diff"_s),
             secretsOption()},
            runDiff};
}

} // namespace das
