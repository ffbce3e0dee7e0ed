#include "cli/setup/commands.h"

#include "base/support/oneline.h"
#include "base/support/text.h"
#include "cli/frame/acceptrisks.h"
#include "cli/frame/interruption.h"
#include "cli/setup/fetchjars.h"
#include "cli/setup/printreadiness.h"
#include "cli/setup/secretsource.h"
#include "cli/setup/sharedsteps.h"
#include "setup/output/bundle.h"
#include "setup/review/bundlereview.h"
#include "setup/services/trypasswords.h"

#include <QDir>

#include <algorithm>

namespace das {

namespace {

/// Prints the lines of the review that are not in `printedLines` yet, and adds them there.
std::optional<BundleReview> printBundleReview(const DeploymentInput &input,
                                              QStringList &printedLines, CommandContext &context)
{
    Result<BundleReview> bundles = reviewBundles(input, context.text(u"--out"_s));
    if (!bundles) {
        context.reportError(bundles.error());
        return std::nullopt;
    }
    Review &review = bundles->review;
    // The command asks for missing passwords next, so the summary need not name them.
    review.passwords.removeIf(std::mem_fn(&Password::comesFromUser));
    QStringList lines = review.summary();
    if (review.earlierBundles && bundles->missingPasswords.names.isEmpty()) {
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
    return *bundles;
}

/// Prints the review of the bundles, and asks about its risks and for the passwords that `input`
/// lacks. Returns std::nullopt after an error, or if the user declines.
std::optional<BundleReview> confirmBundles(DeploymentInput &input, CommandContext &context)
{
    QStringList printedLines;
    const std::optional<BundleReview> bundles = printBundleReview(input, printedLines, context);
    if (bundles && bundles->review.hasRefusedNodes())
        context.exitCode = ExitUsage;
    if (!bundles || context.exitCode != ExitDone || !acceptRisks(bundles->review.risks, context))
        return std::nullopt;

    const Result<Secrets> passwords =
        requestPasswords(bundles->missingPasswords, input, true, context);
    if (!passwords) {
        context.reportError(ExitUsage, passwords.error());
        return std::nullopt;
    }
    addRequestedPasswords(input, bundles->missingPasswords, *passwords);
    return passwords->isEmpty() ? bundles : printBundleReview(input, printedLines, context);
}

/// Returns the failed tests that speak against replacing the earlier bundles in `folder`, if it has
/// any. A new password is tried now, unless a test has done so.
QStringList failuresAgainstReplacing(const QDir &folder, const DeploymentInput &input,
                                     const Review &review, const Readiness &readiness)
{
    if (std::ranges::none_of(input.plan.nodes, [&folder](const NodePlan &node) {
            return folder.exists(node.id + u".zip"_s);
        }))
        return {};
    return readiness.describeFailedTests() +
           tryUntestedPasswords(review.changedPasswordNames,
                                {input.plan, input.profile, input.secrets}, readiness);
}

void runBundle(CommandContext &context)
{
    std::optional<WritablePlan> plan = loadPlanToWrite(PlanUse::Bundles, bundleBaselines, context);
    if (!plan)
        return;
    DeploymentInput *input = &plan->input;
    const std::optional<PackInspectionResults> packs =
        inspectBaselines(bundleBaselines(*input), *input, context, plan->files);
    if (!packs)
        return;
    printPackWarnings(*input, *packs, context);
    const bool wasPlanUsedBefore = input->plan.security.adminPasswordExists;
    const std::optional<BundleReview> bundles = confirmBundles(*input, context);
    if (!bundles)
        return;

    const Readiness readiness =
        rememberedReadiness(*input, packsBehindBundles(input->plan, *packs));
    const QString folder = context.text(u"--out"_s);
    const QStringList failures =
        failuresAgainstReplacing(folder, *input, bundles->review, readiness);
    if (!acceptFailedTests(failures, context))
        return;
    const RunbookDetails details = bundles->runbookDetails(readiness, !failures.isEmpty());
    const Interruption interruption;
    const auto shouldContinue = [&](int /*doneCount*/) { return !interruption.isStopRequested(); };
    const Result<QStringList> paths = writeBundles(*input, folder, shouldContinue, details);
    if (!paths && interruption.isStopRequested())
        return context.reportError(ExitFailure, paths.error());
    if (!paths)
        return context.reportError(paths.error());
    context.printWrittenPaths(*paths);
    recordAdminPasswordInPlan(context);
    replaceSavedPasswords(*input, context);
    for (const QString &warning : bundles->secretWarnings)
        context.printMessage(warning);
    context.printMessage(
        (readiness.lacksDriver()
             ? Text::tr("The bundles were created without the database driver, so the servers do "
                        "not start yet. Open this page in a browser to continue: %1")
             : Text::tr("The bundles were created. Open this page in a browser to continue: %1"))
            .arg(QDir(folder).filePath(u"cluster/"_s + kRunbookFileName)));
    if (const RemainingWork work = remainingWork(*input->profile, input->plan, details);
        !work.isNewCluster()) {
        for (const QString &line : describeHandover(input->plan, work))
            context.printMessage(line);
    } else if (wasPlanUsedBefore && !bundles->review.earlierBundles) {
        context.printMessage(
            Text::tr("%1 had no earlier bundles of this plan, so nothing was compared. To name a "
                     "change and its steps, use the folder of the last set.")
                .arg(folder));
    }
    printOpenRows(readiness, context);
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
         fetchJarsOption(),
         acceptOption(kExportRisks),
         secretsOption()},
        runBundle};
}

} // namespace das
