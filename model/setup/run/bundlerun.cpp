#include "setup/run/bundlerun.h"

#include "setup/output/stagedfolder.h"
#include "setup/run/deploymentrun.h"
#include "setup/services/trypasswords.h"

#include <QDir>

#include <algorithm>

namespace das {

namespace {

/// The data that the phases of createBundles() share.
struct BundleRun {
    const BundleRequest &request;
    const RunCallbacks &callbacks;
    BundleResult result;

    bool isStopRequested() const
    {
        return callbacks.stopRequest && callbacks.stopRequest() != StopRequest::None;
    }
    bool canContinue() const { return result.status == DeploymentResult::Status::Done; }
    QString statusName() const { return canContinue() ? u"done"_s : u"declined"_s; }
    void decline() { result.status = DeploymentResult::Status::Declined; }
};

Result<> reviewBundleChanges(BundleRun &run)
{
    const auto goesOn = [&run](int /*count*/) { return !run.isStopRequested(); };
    return refuseFolderOfOtherPlan(run.request.folder, run.result.input)
        .and_then([&] { return reviewBundles(run.result.input, run.request.folder, goesOn); })
        .transform([&run](const BundleReview &review) {
            run.result.review = review;
            if (run.request.reportReview)
                run.request.reportReview(review);
        });
}

Result<> createKeyPairForBundles(BundleRun &run)
{
    if (!run.result.review.needsFirstKeyPair || !run.callbacks.createKeyPair)
        return {}; // writeBundles() names a missing key pair.
    return run.callbacks.createKeyPair(run.result.input).and_then([&run] {
        return reviewBundleChanges(run);
    });
}

Result<> confirmBundleRisks(BundleRun &run)
{
    const Review &review = run.result.review.review;
    if (review.hasRefusedNodes() ||
        (!review.risks.isEmpty() &&
         (!run.callbacks.acceptRisks || !run.callbacks.acceptRisks(review.risks))))
        run.decline();
    return {};
}

Result<> askForBundlePasswords(BundleRun &run)
{
    if (!run.callbacks.requestPasswords)
        return {}; // writeBundles() names a missing password.
    const PasswordRequest request = run.result.review.missingPasswords;
    return run.callbacks.requestPasswords(request).and_then([&](const Secrets &passwords) {
        addRequestedPasswords(run.result.input, request, passwords);
        return passwords.isEmpty() ? Result<>() : reviewBundleChanges(run);
    });
}

/// Lets the user accept the failed tests if earlier bundles are about to be replaced. A new
/// password is tried now, unless a test has done so.
Result<> confirmFailedTestsOfBundles(BundleRun &run)
{
    const DeploymentInput &input = run.result.input;
    Readiness readiness = run.request.assessReadiness(input);
    const bool replacesBundles =
        std::ranges::any_of(input.plan.nodes, [&run](const NodePlan &node) {
            return QDir(run.request.folder).exists(handedOverPath(node, Delivery::Bundle));
        });
    QStringList failures;
    if (replacesBundles)
        failures = failuresAgainstChange(
            {.names = run.result.review.review.changedPasswordNames,
             .input = {.plan = input.plan, .profile = input.profile, .secrets = input.secrets},
             .earlierPasswords = run.result.review.earlierPasswords},
            readiness, [&run] { return run.isStopRequested(); });
    else if (run.request.confirmedReview) // A confirmed review includes the known failed tests.
        failures = readiness.describeFailedTests();
    if (!failures.isEmpty() &&
        (!run.callbacks.acceptFailedTests || !run.callbacks.acceptFailedTests(failures)))
        run.decline();
    run.result.details = run.result.review.runbookDetails(readiness, !failures.isEmpty());
    return {};
}

Result<> writeBundleFiles(BundleRun &run)
{
    const auto progress = [&run](int count) {
        if (run.request.reportProgress)
            run.request.reportProgress(count);
        return !run.isStopRequested();
    };
    return writeBundles(run.result.input, run.request.folder, progress, run.result.details)
        .transform([&run](const QStringList &paths) { run.result.paths = paths; });
}

} // namespace

Result<BundleResult> createBundles(const DeploymentInput &input, const BundleRequest &request,
                                   const RunCallbacks &callbacks)
{
    BundleRun run{
        .request = request,
        .callbacks = callbacks,
        .result = {.input = input, .review = request.confirmedReview.value_or(BundleReview())}};
    QList<Phase<BundleRun>> phases;
    if (!request.confirmedReview)
        phases = {{.title = kComparing, .perform = reviewBundleChanges},
                  {.title = kReviewing, .perform = confirmBundleRisks},
                  {.title = kReviewing, .perform = askForBundlePasswords},
                  {.title = kReviewing, .perform = createKeyPairForBundles}};
    phases += {{.title = kReviewing, .perform = confirmFailedTestsOfBundles},
               {.title = kConfiguring, .perform = writeBundleFiles}};
    const Result<> finished = runPhases(run, phases);
    if (!finished && !run.isStopRequested())
        return std::unexpected(finished.error());
    if (!finished)
        run.result.status = DeploymentResult::Status::Stopped;
    return run.result;
}

} // namespace das
