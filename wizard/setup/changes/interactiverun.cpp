#include "setup/changes/interactiverun.h"

#include "base/plan/secretsfile.h"
#include "base/support/text.h"
#include "frame/connections/connectionstatus.h"
#include "frame/page/clustertasks.h"
#include "frame/page/dialogs.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/plansession.h"

#include <algorithm>

namespace das {

namespace {

QString passwordPrompt(const QString &name, const ClusterPlan &plan)
{
    if (name == kAdminPasswordName)
        return Text::tr("Enter the administrator password that the cluster has");
    if (name == kKeystorePasswordName)
        return Text::tr("Enter the keystore password");
    if (name == kClusterPasswordName)
        return Text::tr("Enter the cluster password");
    return Text::tr("Enter the %1 password").arg(serviceTitlesForPasswords(plan, {name}));
}

bool confirmTakeOver(ClusterTask &task, const QString &holder)
{
    return task.ask<bool>([&task, holder](const auto &answer) {
        task.owner().dialogs().confirm(
            Text::tr("Another deployment has not finished: %1").arg(holder),
            Text::tr("Continue only if nobody else is deploying to these nodes now."),
            Text::tr("&Continue anyway"), Text::tr("Cancel"), answer);
    });
}

Result<QString> askForPassword(ClusterTask &task, const QString &name, const ClusterPlan &plan)
{
    const QString prompt = passwordPrompt(name, plan);
    const auto password = task.ask<QString>([&task, prompt](const auto &answer) {
        task.owner().dialogs().askForPassword(prompt, Text::tr("&Continue"), answer);
    });
    if (password.isEmpty())
        return fail(Text::tr("Nothing was changed, because a password was not entered."));
    return password;
}

/// Generates the password `name`. Fails unless it was saved, so that no node gets a
/// password of which the user has no copy.
Result<QString> generateAndSavePassword(ClusterTask &task, const QString &name)
{
    const QString password = generatePassword();
    const auto saved = task.ask<std::optional<Result<>>>(
        [&session = task.owner().session(), name, password](const auto &answer) {
            session.passwords().set(name, password);
            session.generatedPasswords().saveAsync(answer);
        });
    return saved.value_or(fail(Text::tr("Nothing was changed"))).transform([&password] {
        return password;
    });
}

/// Asks for the missing passwords. They are used for this run only, so that the next run asks
/// again for one that was mistyped.
Result<Secrets> requestPasswords(ClusterTask &task, const PasswordRequest &request,
                                 const ClusterPlan &plan)
{
    Secrets secrets;
    for (const QString &name : request.names) {
        const Result<QString> password = request.generatableNames.contains(name)
                                             ? generateAndSavePassword(task, name)
                                             : askForPassword(task, name, plan);
        if (!password)
            return std::unexpected(password.error());
        secrets.insert(name, *password);
    }
    return secrets;
}

} // namespace

InteractiveRun runInFolders(const RunRequest &request)
{
    return
        [request](ClusterTask &task, const DeploymentInput &input, const RunCallbacks &callbacks) {
            const Result<DeploymentResult> result =
                deployInFolders(input, request, withDialogs(callbacks, task, input.plan, request));
            return result ? *result : resultOfLocalFailure(result.error());
        };
}

RunCallbacks withDialogs(RunCallbacks callbacks, ClusterTask &task, const ClusterPlan &plan,
                         const RunRequest &request)
{
    callbacks.confirmTakeOver = [&task](const QString &holder) {
        return confirmTakeOver(task, holder);
    };
    callbacks.requestPasswords = [&task, &plan](const PasswordRequest &passwords) {
        return requestPasswords(task, passwords, plan);
    };
    callbacks.acceptFailedTests = [&task, &request](const QStringList &failures) {
        if (failures == request.readiness.describeFailedTests())
            return true; // The Review page has asked about the failures that it knew.
        return task.ask<bool>([&task, failures](const auto &answer) {
            askAboutFailedTests(task.owner().dialogs(), failures, Text::tr("&Continue anyway"),
                                answer);
        });
    };
    callbacks.askInPause = [&task](const QString &detail, const QString &question) {
        return task.ask<bool>([&task, detail, question](const auto &answer) {
            task.owner().dialogs().confirm(question, detail, Text::tr("&Continue"), Text::tr("No"),
                                           answer);
        });
    };
    if (!callbacks.stopRequest)
        callbacks.stopRequest = [&task] {
            return task.isCancelled() ? StopRequest::Now : StopRequest::None;
        };
    return callbacks;
}

DeploymentResult resultOfLocalFailure(const Error &error)
{
    return {
        .status = DeploymentResult::Status::Failed,
        .outcome = {Outcome::Severity::Error, Text::tr("Failed on this computer"), error.text()}};
}

void askAboutFailedTests(Dialogs &dialogs, const QStringList &failures, const QString &acceptText,
                         const std::function<void(bool)> &answer)
{
    const RiskTexts texts = riskTexts(Risk::FailedTest);
    dialogs.confirm(texts.question, failures.join(u'\n') + u"\n\n"_s + texts.explanation,
                    acceptText, Text::tr("Cancel"), answer);
}

QString outcomeText(const Outcome &outcome)
{
    QStringList lines = QStringList(outcome.cause) + outcome.details;
    lines.removeAll(QString());
    return lines.join(u'\n');
}

bool hasDeployedNodes(const Review &review)
{
    return review.lastDeployment || !std::ranges::all_of(review.filesByNode, &NodeReview::isNew);
}

} // namespace das
