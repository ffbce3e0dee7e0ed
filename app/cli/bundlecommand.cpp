#include "cli/commands.h"

#include "bundle/bundle.h"
#include "bundle/replacedsecrets.h"
#include "bundle/wholepack.h"
#include "change/computechanges.h"
#include "cli/acceptrisks.h"
#include "cli/fetchjars.h"
#include "cli/interruption.h"
#include "cli/printreadiness.h"
#include "cli/secretsource.h"
#include "deploy/offlinereview.h"
#include "support/text.h"

#include <QDir>

#include <algorithm>

namespace das {

namespace {

/// Prints the review of the bundles, and asks about its risks and for the passwords that `input`
/// lacks. Returns false after an error, or if the user declines.
bool reviewBundles(DeploymentInput &input, CommandContext &context)
{
    Result<OfflineReview> offline = reviewOffline(input, bundleBaselines(input));
    if (!offline) {
        context.reportError(offline.error());
        return false;
    }
    Review &review = offline->review;
    review.risks.removeIf([](Risk risk) { return std::ranges::count(kExportRisks, risk) == 0; });
    review.passwords.missingNames.clear(); // The command asks for missing passwords next.
    for (const QString &line : review.summary())
        context.printMessage(line);
    if (review.hasRefusedNodes())
        context.exitCode = ExitUsage;
    if (context.exitCode != ExitDone || !acceptRisks(review.risks, context))
        return false;

    const PasswordRequest request = passwordRequestFor(input, offline->comparison);
    const Result<Secrets> passwords = requestPasswords(request, input.plan, true, context);
    if (passwords)
        addRequestedPasswords(input, request, *passwords);
    else
        context.reportError(ExitUsage, passwords.error());
    return passwords.has_value();
}

bool replacesBundles(const ClusterPlan &plan, const CommandContext &context)
{
    const QDir folder(context.text(u"--out"_s));
    return std::ranges::any_of(
        plan.nodes, [&folder](const NodePlan &node) { return folder.exists(node.id + u".zip"_s); });
}

void runBundle(CommandContext &context)
{
    std::optional<DeploymentInput> input = loadValidPlan(context);
    if (!input)
        return;
    const bool wantsFullBundles = context.hasFlag(u"--full"_s);
    if (const Result<> packIsZipResult =
            wantsFullBundles ? checkPackIsNotFolder(input->source) : Result<>();
        !packIsZipResult)
        return context.reportError(ExitUsage, packIsZipResult.error());
    if (!loadStoredSecrets(*input, context))
        return;
    const std::optional<PackInspectionResults> packs =
        inspectBaselines(bundleBaselines(*input), *input, context);
    if (!packs || !fetchMissingJars(*input, context))
        return;
    printPackWarnings(*input, *packs, context);
    if (!reviewBundles(*input, context))
        return;

    const Readiness readiness =
        rememberedReadiness(*input, packsBehindBundles(input->plan, *packs));
    if (replacesBundles(input->plan, context) &&
        !acceptFailedTests(readiness.describeFailedTests(), context))
        return;
    const Interruption interruption;
    const auto shouldContinue = [&](int /*doneCount*/) { return !interruption.isStopRequested(); };
    const QString folder = context.text(u"--out"_s);
    const SecretFingerprints earlierSecrets = readKnownSecretFingerprints(*input, folder);
    const Result<QStringList> paths =
        writeBundles(*input, folder, shouldContinue,
                     wantsFullBundles ? BundleKind::WholePack : BundleKind::ChangedFiles,
                     ForeignExportPolicy::Refuse, readiness);
    if (!paths && interruption.isStopRequested())
        return context.reportError(ExitFailure, paths.error());
    if (!paths)
        return context.reportError(paths.error());
    context.printWrittenPaths(*paths);
    recordAdminPasswordInPlan(context);
    for (const QString &warning : describeReplacedSecrets(earlierSecrets, folder))
        context.printMessage(warning);
    context.printMessage(
        Text::tr("The bundles were created. Open this page in a browser to continue: %1")
            .arg(QDir(folder).filePath(u"cluster/"_s + kRunbookFileName)));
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
         {u"--full"_s, OptionKind::Flag,
          Text::tr("Includes the whole product pack, which must be a zip")},
         fetchJarsOption(),
         acceptOption(kExportRisks),
         secretsOption()},
        runBundle};
}

} // namespace das
