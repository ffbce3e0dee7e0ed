#include "setup/deploy/mainbutton.h"

#include "frame/session/clusterkeys.h"
#include "frame/session/deploymentstate.h"
#include "frame/widgets/passwordfield.h"
#include "setup/changes/reviewview.h"
#include "setup/deploy/deploypage.h"
#include "setup/deploy/deployrun.h"
#include "setup/deploy/missingview.h"
#include "setup/deploy/reviewarea.h"

namespace das {

namespace {

QString obstacleToDeployment(const MainButtonInput &input)
{
    const DeployTarget &target = input.target;
    if (const Issue *error = target.blockingError())
        return DeployPage::tr("Fix this first: %1").arg(error->message);
    if (const QString reason = input.session.clusterKeys().reasonNotReady(); !reason.isEmpty())
        return reason;
    if (const QString request = input.review.missing().fileRequest(); !request.isEmpty())
        return request;
    const bool isComparing = target.comparison().isRunning;
    if (isComparing && input.isTyping)
        return {}; // The click waits for the comparison.
    if (const QString reason = target.reasonNotReady(); !reason.isEmpty())
        return reason;
    if (isComparing)
        return DeployPage::tr("Comparing the files...");
    if (const QStringList missing = target.missingPasswords(); !missing.isEmpty())
        return passwordRequestText(input.session.plan(), missing.first());
    return input.mayBeDoubleClick ? DeployPage::tr("Check what the next deployment will change.")
                                  : input.review.reasonNotReady();
}

MainButton buttonAfterDeployment(const MainButtonInput &input)
{
    if (!input.target.folder().isEmpty())
        return {.action = MainButton::Action::OpenFolder, .text = DeployPage::tr("&Open folder")};
    return {.action = MainButton::Action::Continue,
            .text = input.session.deploymentState().isKnownAsDeployed()
                        ? DeployPage::tr("Show &cluster")
                        : QString()};
}

} // namespace

MainButton chooseMainButton(const MainButtonInput &input)
{
    using enum MainButton::Action;
    const DeployTarget &target = input.target;
    const DeployPhase phase = input.run.phase();
    if (phase == DeployPhase::Writing)
        return {.action = Wait,
                .text = target.nextButtonText(false),
                .obstacle = input.isUndoing ? DeployPage::tr("Undo in progress")
                                            : DeployPage::tr("Deployment in progress")};
    if (phase == DeployPhase::Asking)
        return {.action = ConfirmRun,
                .text = target.nextButtonText(false),
                .obstacle = input.review.missingConfirmation()};
    if (input.isUndoing)
        return {.action = ShowHistory, .text = DeployPage::tr("&Show history")};
    const bool isReviewing = phase == DeployPhase::Ready;
    if (phase == DeployPhase::Written ||
        (isReviewing && target.isAlreadyDeployed() && target.blockingError() == nullptr))
        return buttonAfterDeployment(input);
    if (!isReviewing && !target.canResume())
        return {.action = CheckAgain, .text = DeployPage::tr("Chec&k again")};
    const bool hasFailedTests = isReviewing && input.review.predictsFailure();
    return {.action = Deploy,
            .text = target.nextButtonText(hasFailedTests),
            .obstacle = obstacleToDeployment(input),
            .continuesAnyway = hasFailedTests};
}

} // namespace das
