#pragma once

#include "session/plansession.h"
#include "transport/sshaccess.h"

#include <QObject>

namespace das {

/// Records whether the last deployment left the cluster running. If so, the user does not have to
/// start the servers by hand.
class DeploymentState : public QObject {
    Q_OBJECT

public:
    /// Returns the instance for `session`, creating it on first use. The session owns it.
    static DeploymentState &of(PlanSession &session);

    /// Returns whether the saved record of the last deployment shows a running cluster. Returns
    /// false if a node's address or installation folder has changed since. No node is contacted.
    bool isRunning() const;
    /// Returns the SSH settings of the plan together with the password that the user has entered.
    SshAccess access() const;
    /// Sets the password for SSH and sudo. It stays in memory only.
    void setSshPassword(const QString &password) { m_sshPassword = password; }
    /// Reads the saved results of the plan's earlier deployments again, and emits changed().
    void reload();

signals:
    void changed();

private:
    explicit DeploymentState(PlanSession &session);

    PlanSession &m_session;
    /// The address and installation folder of each running node, such as
    /// "192.0.2.1:/opt/wso2das-3.0.0". The list is sorted.
    QStringList m_runningNodeAddressesAndFolders;
    QString m_sshPassword;
};

} // namespace das
