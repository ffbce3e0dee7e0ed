#include "cli/setup/commands.h"

#include "base/support/text.h"
#include "cli/operate/signin.h"
#include "cli/setup/rundeployment.h"
#include "cli/setup/secretsource.h"
#include "operate/rollout/anyrun.h"
#include "operate/status/hostclient.h"
#include "setup/change/computechanges.h"
#include "setup/change/linediff.h"
#include "setup/review/offlinereview.h"
#include "setup/rules/validate.h"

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
           findPlanErrors(input).isEmpty();
}

bool shouldAskNodes(const ClusterPlan &plan, const CommandContext &context)
{
    const bool canSignIn = sshAccessFromPlan(plan) != SshAccess() ||
                           !(context.text(u"--user"_s) + context.text(u"--owner"_s)).isEmpty();
    return canSignIn && !context.hasFlag(u"--offline"_s) && checkSshDeploymentSupport(plan);
}

/// Prints the review that a deployment would show, with the diffs of the selected node or of all
/// nodes. Suggests `deployCommand` if there is something to deploy.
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

/// Compares the plan with the nodes over SSH, or with their folders on this computer.
void compareInRun(const DeploymentInput &input, bool isLocal, CommandContext &context)
{
    const auto printReview = [&](const Review &review) {
        printDiffs(review, input.plan, isLocal ? u"deploy --local"_s : u"deploy"_s, context);
    };
    const std::optional<RolloutResult> result = askNodes(
        input, {.kind = DeploymentKind::Compare, .isLocal = isLocal}, context, printReview);
    if (result && reportFailedNodes(*result, context))
        context.printMessage(Text::tr("The nodes were not compared. To compare the plan with the "
                                      "files on this computer, use --offline."));
}

QString commandThatDeploys(const QList<Baseline> &baselines)
{
    if (std::ranges::count(baselines, BaselineKind::Copy, &Baseline::kind) > 0)
        return u"bundle --out bundles"_s;
    return std::ranges::count(baselines, BaselineKind::Folder, &Baseline::kind) == baselines.size()
               ? u"deploy --local"_s
               : u"deploy"_s;
}

void compareOnThisComputer(const DeploymentInput &input, CommandContext &context)
{
    QList<Baseline> baselines = knownBaselines(input);
    const QString nextCommand = commandThatDeploys(baselines);
    const QString node = context.text(u"--node"_s);
    baselines.removeIf(
        [&node](const Baseline &baseline) { return !node.isEmpty() && baseline.node.id != node; });
    const std::optional<PackInspectionResults> packs = inspectBaselines(baselines, input, context);
    if (!packs)
        return;
    printPackWarnings(input, *packs, context);
    if (node.isEmpty() && !context.hasFlag(u"--offline"_s) && canInspectFolders(input))
        return compareInRun(input, true, context);
    const Result<OfflineReview> offline = reviewOffline(input, baselines);
    if (!offline)
        return context.reportError(offline.error());
    printDiffs(offline->review, input.plan, nextCommand, context);
}

void runDiff(CommandContext &context)
{
    std::optional<DeploymentInput> input = loadSupportedPlan(context.planFile(), context);
    if (!input)
        return;
    if (const QString node = context.text(u"--node"_s);
        !node.isEmpty() && input->plan.node(node) == nullptr) {
        const QString text = Text::tr("node \"%1\" is not in the plan");
        return context.reportError(ExitUsage, {text.arg(node), input->planFile});
    }
    if (!loadStoredSecrets(*input, context))
        return;
    if (!shouldAskNodes(input->plan, context)) {
        warnOfIgnoredOptions(sshOptionNames(),
                             Text::tr("This has no effect, because SSH is not used"), context);
        compareOnThisComputer(*input, context);
    } else if (requireValidPlan(*input, context)) {
        compareInRun(*input, false, context);
    }
}

} // namespace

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
            QList<CommandOption>{
                planOption(),
                {u"--node"_s, OptionKind::Text, Text::tr("Shows only the diffs of this node"),
                 u"ID"_s, Completion::node()},
                {u"--offline"_s, OptionKind::Flag, Text::tr("Does not ask the nodes")},
                jsonOption(u"node, path, added, removed, diff"_s)} +
                    sshOptions()
                << secretsOption(),
            runDiff};
}

} // namespace das
