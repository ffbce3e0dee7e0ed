#include "setup/review/interactiverun.h"

#include "base/plan/secretsfile.h"
#include "base/support/text.h"
#include "frame/connections/connectionstatus.h"
#include "frame/page/clustertasks.h"
#include "frame/page/dialogs.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/plansession.h"
#include "operate/rollout/formernodes.h"

#include <algorithm>

namespace das {

namespace {

QString passwordPrompt(const QString &name, const ClusterPlan &plan)
{
    if (name == kAdminPasswordName)
        return Text::tr("Enter the administrator password that the cluster has");
    if (name == kKeystorePasswordName)
        return Text::tr("Enter the keystore password");
    return Text::tr("Enter the %1 password").arg(serviceTitlesForPasswords(plan, {name}));
}

} // namespace

RolloutResult InteractiveRun::deploy(const DeploymentInput &input, const AnyRequest &request,
                                     AnyCallbacks callbacks)
{
    if (request.kind == DeploymentKind::Deploy)
        callbacks.confirmSignIn = [this](const QStringList &nodes) { return confirmSignIn(nodes); };
    callbacks.confirmTakeOver = [this](const QString &holder) { return confirmTakeOver(holder); };
    callbacks.requestPasswords = [this, &input](const PasswordRequest &passwords) {
        return requestPasswords(passwords, input.plan);
    };
    // The Review page has asked about the failures that it knew.
    callbacks.acceptFailedTests = [this, &request](const QStringList &failures) {
        return failures == request.readiness.describeFailedTests() || acceptFailedTests(failures);
    };
    if (!callbacks.stopRequest)
        callbacks.stopRequest = [this] {
            return m_task.isCancelled() ? StopRequest::Now : StopRequest::None;
        };
    const Result<RolloutResult> result = das::deploy(input, request, callbacks);
    if (result)
        return *result;
    return {{.status = DeploymentResult::Status::Failed,
             .outcome = {Outcome::Severity::Error, Text::tr("Failed on this computer"),
                         result.error().text()}}};
}

bool InteractiveRun::confirmSignIn(const QStringList &nodes) const
{
    return m_task.ask<bool>([&tasks = m_tasks, nodes](const auto &answer) {
        tasks.dialogs().confirm(Text::tr("Sign in to hosts that are not in the plan?"),
                                formerNodesText(nodes), Text::tr("&Sign in"), Text::tr("Cancel"),
                                answer);
    });
}

bool InteractiveRun::confirmTakeOver(const QString &holder) const
{
    return m_task.ask<bool>([&tasks = m_tasks, holder](const auto &answer) {
        tasks.dialogs().confirm(
            Text::tr("Another deployment has not finished: %1").arg(holder),
            Text::tr("Continue only if nobody else is deploying to these nodes now."),
            Text::tr("&Continue anyway"), Text::tr("Cancel"), answer);
    });
}

bool InteractiveRun::acceptFailedTests(const QStringList &failures) const
{
    return m_task.ask<bool>([&tasks = m_tasks, failures](const auto &answer) {
        askAboutFailedTests(tasks.dialogs(), failures, Text::tr("&Continue anyway"), answer);
    });
}

/// Asks for the required passwords. They are used for this run only, so that the next run asks
/// again for one that was mistyped.
Result<Secrets> InteractiveRun::requestPasswords(const PasswordRequest &request,
                                                 const ClusterPlan &plan) const
{
    Secrets secrets;
    for (const QString &name : request.requiredNames) {
        const Result<QString> password =
            name == kAdminPasswordName && request.mayGenerateAdminPassword
                ? generateAdminPassword()
                : askForPassword(name, plan);
        if (!password)
            return tl::unexpected(password.error());
        secrets.insert(name, *password);
    }
    return secrets;
}

Result<QString> InteractiveRun::askForPassword(const QString &name, const ClusterPlan &plan) const
{
    const QString prompt = passwordPrompt(name, plan);
    const auto password = m_task.ask<QString>([&tasks = m_tasks, prompt](const auto &answer) {
        tasks.dialogs().askForPassword(prompt, Text::tr("&Continue"), answer);
    });
    if (password.isEmpty())
        return fail(Text::tr("Nothing was changed, because a password was not entered."));
    return password;
}

/// Generates the administrator's password. Fails unless it was saved, so that no node gets a
/// password of which the user has no copy.
Result<QString> InteractiveRun::generateAdminPassword() const
{
    const QString password = generatePassword();
    const auto saved = m_task.ask<std::optional<Result<>>>(
        [&session = m_tasks.session(), password](const auto &answer) {
            session.setSecret(kAdminPasswordName, password);
            session.generatedPasswords().saveAsync(answer);
        });
    return saved.value_or(fail(Text::tr("Nothing was changed"))).map([&password] {
        return password;
    });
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
