#include "operate/ssh/hostaccess.h"

#include "base/support/text.h"
#include "frame/page/dialogs.h"
#include "frame/session/plansession.h"
#include "operate/rollout/formernodes.h"
#include "operate/status/clustermonitor.h"
#include "setup/changes/interactiverun.h"

#include <algorithm>

namespace das {

namespace {

bool confirmSignIn(ClusterTask &task, const QStringList &nodes)
{
    return task.ask<bool>([&task, nodes](const auto &answer) {
        task.owner().dialogs().confirm(Text::tr("Sign in to hosts that are not in the plan?"),
                                       formerNodesText(nodes), Text::tr("&Sign in"),
                                       Text::tr("Cancel"), answer);
    });
}

RolloutOptions withSignIn(RolloutOptions options, const NodeAccess &access)
{
    options.access = access.access;
    options.signIn.askForPassword = access.signIn.askForPassword;
    if (!options.signIn.trustHostKeys)
        options.signIn.trustHostKeys = access.signIn.trustHostKeys;
    return options;
}

} // namespace

HostAccess::HostAccess(PlanSession &session) : m_session(session)
{
    connect(&session, &PlanSession::planReplaced, this, &HostAccess::forgetPasswords);
}

bool HostAccess::canConnect() const
{
    const auto isComplete = [](const NodePlan &node) {
        return !node.id.isEmpty() && !node.ip.isEmpty() && !node.home.isEmpty();
    };
    // Refuse to connect while a node's ID, address or folder has a validation error, because these
    // values are passed to ssh and to shell commands.
    const auto isError = [](const Issue &issue) { return issue.severity == Severity::Error; };
    const QList<NodePlan> &nodes = m_session.plan().nodes;
    return !nodes.isEmpty() && std::ranges::all_of(nodes, isComplete) &&
           m_session.profile() != nullptr &&
           std::ranges::none_of(m_session.issues().ofSettings({u"nodes/*/id"_s, u"nodes/*/ip"_s,
                                                               u"nodes/*/home"_s, u"ssh"_s}),
                                isError);
}

bool HostAccess::areNodesLocal() const
{
    // A local folder does not prove that a node is local, because the folder may be a copy from
    // another host. Such a copy must not be monitored or started, so also check the addresses.
    const ClusterPlan &plan = m_session.plan();
    return areAllNodeAddressesLocal(plan) && areNodesOnThisComputer(plan, sshAccess());
}

SshAccess HostAccess::sshAccess() const
{
    SshAccess access = sshAccessFromPlan(m_session.plan());
    access.keyFile = m_session.resolvePath(access.keyFile);
    access.password = m_passwords.password;
    access.sudoPassword = m_passwords.sudoPassword;
    access.jumpHostPasswords = m_passwords.jumpHostPasswords;
    return access;
}

std::function<NodeAccess(ClusterTask &)> HostAccess::nodeAccess()
{
    return [this, ssh = sshAccess(), isLocal = areNodesLocal()](ClusterTask &task) {
        NodeAccess access{.access = ssh, .isLocal = isLocal};
        access.isCancelled = [&task] { return task.isCancelled(); };
        access.signIn.trustHostKeys = std::bind_front(askToTrustHostKeys, std::ref(task));
        access.signIn.askForPassword =
            std::bind_front(&HostAccess::askForPassword, this, std::ref(task));
        return access;
    };
}

HostAccess::HostRun HostAccess::runOnHosts(const RunRequest &request, const RolloutOptions &options)
{
    return [request, options, accessOf = nodeAccess()](
               ClusterTask &task, const DeploymentInput &input, const RunCallbacks &callbacks) {
        RolloutOptions signedIn = withSignIn(options, accessOf(task));
        if (request.kind == DeploymentKind::Deploy)
            signedIn.confirmSignIn = std::bind_front(confirmSignIn, std::ref(task));
        const Result<RolloutResult> result = deployOnHosts(
            input, request, signedIn, withDialogs(callbacks, task, input.plan, request));
        return result ? *result : RolloutResult{resultOfLocalFailure(result.error())};
    };
}

HostAccess::HostRun HostAccess::runOperation(HostOperation operation, const RolloutOptions &options)
{
    return [operation, options, accessOf = nodeAccess()](
               ClusterTask &task, const DeploymentInput &input, const RunCallbacks &callbacks) {
        const Result<RolloutResult> result =
            operateHosts(input, operation, withSignIn(options, accessOf(task)),
                         withDialogs(callbacks, task, input.plan, RunRequest()));
        return result ? *result : RolloutResult{resultOfLocalFailure(result.error())};
    };
}

void HostAccess::forgetPasswordsIfUnreachable(const DeploymentResult &result)
{
    if (std::ranges::any_of(result.nodes, &NodeProgress::isUnreachable))
        forgetPasswords();
}

bool HostAccess::askToTrustHostKeys(ClusterTask &task, const QList<HostKey> &keys)
{
    return task.ask<bool>([&task, keys](const auto &answer) {
        QStringList lines{tr("Compare the fingerprints with those of the hosts."), QString()};
        for (const HostKey &key : keys)
            lines.append(key.host + u"  "_s + key.fingerprint);
        task.owner().dialogs().confirm(
            tr("Trust %n unknown host keys?", nullptr, static_cast<int>(keys.size())),
            lines.join(u'\n'), tr("&Trust"), tr("Cancel"), answer);
    });
}

QString HostAccess::askForPassword(ClusterTask &task, PasswordKind kind, const QString &host)
{
    return task.ask<QString>([this, &task, kind, host](const auto &answer) {
        task.owner().dialogs().askForPassword(passwordQuestion(kind, host), tr("&Sign in"),
                                              [this, kind, host, answer](const QString &password) {
                                                  if (!password.isEmpty())
                                                      m_passwords.setPassword(kind, host, password);
                                                  answer(password);
                                              });
    });
}

} // namespace das
