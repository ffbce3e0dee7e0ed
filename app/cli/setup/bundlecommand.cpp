#include "cli/setup/commands.h"

#include "base/plan/secretsfile.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "cli/frame/acceptrisks.h"
#include "cli/frame/interruption.h"
#include "cli/setup/fetchjars.h"
#include "cli/setup/keyscommand.h"
#include "cli/setup/printreadiness.h"
#include "cli/setup/secretsource.h"
#include "cli/setup/sharedsteps.h"
#include "setup/output/bundle.h"
#include "setup/output/stagedfolder.h"
#include "setup/run/bundlerun.h"

#include <QDir>

#include <algorithm>

namespace das {

namespace {

/// Prints the lines of the review that are not in `printedLines` yet, and adds them there.
void printBundleReview(const BundleReview &bundles, QStringList &printedLines,
                       const CommandContext &context)
{
    Review review = bundles.review;
    // The command asks for missing passwords next, so the summary need not name them.
    review.passwords.removeIf(std::mem_fn(&Password::comesFromUser));
    QStringList lines = review.summary();
    if (review.earlierBundles && bundles.missingPasswords.names.isEmpty()) {
        lines.prepend(review.describeBaselines());
        for (const auto &[id, node] : review.filesByNode.asKeyValueRange()) {
            QStringList names;
            for (const FileChange &file : std::as_const(node.files))
                names.append(file.path.section(u'/', -1));
            if (!names.isEmpty() && !node.isNew)
                lines.append(
                    Text::tr("Changed files of %1: %2").arg(id, oneLine(names.join(u", "_s))));
        }
    }
    for (const QString &line : std::as_const(lines)) {
        if (!printedLines.contains(line))
            context.printMessage(line);
    }
    printedLines += lines;
}

void printSteps(const ClusterPlan &plan, const RemainingWork &work, const CommandContext &context)
{
    for (const QString &line : describeHandover(plan, work))
        context.printMessage(line);
    if (work.change.isUnknown)
        context.printMessage(Text::tr(
            "To name the change and its steps, pass any zip of the last set with --previous."));
}

/// Prints the paths of the bundles in `folder`, and what is left to do.
void printCreatedBundles(const BundleResult &result, const QString &folder,
                         const CommandContext &context)
{
    const DeploymentInput &input = result.input;
    const Readiness &readiness = result.details.readiness;
    for (const QString &warning : result.review.secretWarnings)
        context.printMessage(warning);
    context.printMessage(
        (readiness.lacksDriver()
             ? Text::tr("The bundles were created without the database driver, so the servers do "
                        "not start yet. Open this page in a browser to continue: %1")
             : Text::tr("The bundles were created. Open this page in a browser to continue: %1"))
            .arg(QDir(folder).filePath(u"cluster/"_s + kRunbookFileName)));
    if (const RemainingWork work = remainingWork(*input.profile, input.plan, result.details);
        !work.isNewCluster())
        printSteps(input.plan, work, context);
    printOpenRows(readiness, context);
}

/// Calls createBundles(), asks its questions on the terminal, and stops it on Ctrl-C.
Result<BundleResult> createBundlesOnTerminal(const DeploymentInput &input,
                                             const PackInspectionResults &packs,
                                             CommandContext &context)
{
    QStringList printedLines;
    const BundleRequest request{
        .folder = context.text(u"--out"_s),
        .assessReadiness =
            [&packs](const DeploymentInput &complete) {
                return rememberedReadiness(complete, packsBehindBundles(complete.plan, packs));
            },
        .reportReview =
            [&](const BundleReview &review) { printBundleReview(review, printedLines, context); }};
    const Interruption interruption;
    return createBundles(
        input, request,
        {.requestPasswords =
             [&](const PasswordRequest &passwords) {
                 return requestPasswords(passwords, input, true, context);
             },
         .createKeyPair =
             [&context](DeploymentInput &pending) { return createFirstKeyPair(pending, context); },
         .acceptRisks =
             [&context](const QList<Risk> &risks) { return acceptRisks(risks, context); },
         .acceptFailedTests =
             [&context](const QStringList &tests) { return acceptFailedTests(tests, context); },
         .stopRequest =
             [&interruption] {
                 return interruption.isStopRequested() ? StopRequest::Now : StopRequest::None;
             }});
}

/// Prints the review and the steps of the bundles. It writes nothing, and contacts no server.
void previewBundles(const DeploymentInput &input, const PackInspectionResults &packs,
                    CommandContext &context)
{
    const QString folder = context.text(u"--out"_s);
    const Result<BundleReview> review = refuseFolderOfOtherPlan(folder, input).and_then([&] {
        return reviewBundles(input, folder);
    });
    if (!review)
        return context.reportError(review.error());
    QStringList printedLines;
    printBundleReview(*review, printedLines, context);
    Readiness readiness = rememberedReadiness(input, packsBehindBundles(input.plan, packs));
    readiness.expectRefusals(review->review.changedPasswordNames);
    const RemainingWork work =
        remainingWork(*input.profile, input.plan, review->runbookDetails(readiness, false));
    printSteps(input.plan, work, context);
    if (review->review.hasRefusedNodes())
        context.exitCode = ExitUsage;
}

void runBundle(CommandContext &context)
{
    const bool isDryRun = context.hasFlag(u"--dry-run"_s);
    if (isDryRun && rejectOptions({u"--accept"_s}, u"--dry-run"_s, context))
        return;
    const std::optional<WritablePlan> plan =
        loadPlanToWrite(PlanUse::Bundles, bundleBaselines, context);
    if (!plan)
        return;
    DeploymentInput input = plan->input;
    input.previousZip = context.text(u"--previous"_s);
    const std::optional<PackInspectionResults> packs =
        inspectBaselines(bundleBaselines(input), input, context, plan->files);
    if (!packs)
        return;
    printPackWarnings(input, *packs, context);
    if (isDryRun)
        return previewBundles(input, *packs, context);
    const Result<BundleResult> result = createBundlesOnTerminal(input, *packs, context);
    if (!result)
        return context.reportError(result.error());
    if (result->status == DeploymentResult::Status::Stopped)
        return context.reportError(ExitFailure, {Text::tr("stopped; nothing was changed")});
    if (result->status == DeploymentResult::Status::Declined) {
        context.exitCode = ExitUsage; // The review or the question has given the reason.
        return;
    }
    context.printWrittenPaths(result->paths);
    recordInPlanFile(generatedPasswordNames(input.plan), true, context);
    replaceSavedPasswords(result->input, context);
    printCreatedBundles(*result, context.text(u"--out"_s), context);
}

} // namespace

Command bundleCommand()
{
    return {
        u"bundle"_s,
        Text::tr("Creates a zip for each node, and a folder for the whole cluster"),
        Text::tr("The zips contain passwords. Share them only over a secure channel. Continue "
                 "with cluster/runbook.html. Bundles that start from the product pack need all "
                 "passwords of the plan, and its keystore. A node refuses a bundle with another "
                 "administrator's password or another key, unless its administrator accepts that."),
        {u"das-setup bundle orders.dasplan --out bundles"_s},
        {planOption(),
         {u"--out"_s, OptionKind::Required,
          Text::tr("The output folder. It is created if it is missing"), u"DIR"_s,
          Completion::folder()},
         {u"--dry-run"_s, OptionKind::Flag,
          Text::tr("Shows the change and its steps, and creates nothing")},
         {u"--previous"_s, OptionKind::Text,
          Text::tr("Any zip of the last set, if the output folder does not have that set"),
          u"ZIP"_s, Completion::file(u"zip"_s)},
         reasonOption(),
         fetchJarsOption(),
         acceptOption(kExportRisks),
         secretsOption()},
        runBundle};
}

} // namespace das
