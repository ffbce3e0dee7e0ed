#pragma once

#include "frame/page/clustertasks.h"
#include "operate/rollout/deployonhosts.h"
#include "operate/status/hostclient.h"

namespace das {

/// Signs in to the hosts of the open plan. It asks about host keys and passwords in dialogs, and
/// remembers the passwords for all pages, in memory only, until another plan is opened.
class HostAccess : public QObject {
    Q_OBJECT

public:
    using HostRun =
        std::function<RolloutResult(ClusterTask &, const DeploymentInput &, const RunCallbacks &)>;

    explicit HostAccess(PlanSession &session);

    /// Returns true if the plan has a supported product, and every node has a valid ID, address and
    /// folder.
    bool canConnect() const;
    /// Returns true if all nodes run on this computer, so that their servers need no SSH
    /// connection.
    bool areNodesLocal() const;
    /// Returns the SSH settings of the plan together with the passwords that the user has entered.
    SshAccess sshAccess() const;
    /// Returns a function that gives a worker thread the current access, with the questions of its
    /// task.
    std::function<NodeAccess(ClusterTask &)> nodeAccess();
    /// Returns a function for a worker thread, which calls deployOnHosts() as runInFolders() calls
    /// deployInFolders(). It adds the sign-in to `options`, but keeps a given `trustHostKeys`.
    HostRun runOnHosts(const RunRequest &request, const RolloutOptions &options = {});
    /// Returns a function like that of runOnHosts(), which calls operateHosts().
    HostRun runOperation(HostOperation operation, const RolloutOptions &options);

    /// Discards the passwords, so that the next sign-in asks again.
    void forgetPasswords() { m_passwords = {}; }
    /// Discards the passwords if the run could not reach a node, as one of them may be mistyped.
    void forgetPasswordsIfUnreachable(const DeploymentResult &result);

private:
    static bool askToTrustHostKeys(ClusterTask &task, const QList<HostKey> &keys);
    QString askForPassword(ClusterTask &task, PasswordKind kind, const QString &host);

    PlanSession &m_session;
    SshAccess m_passwords; ///< Only its passwords are set.
};

} // namespace das
