#pragma once

#include "session/plansession.h"
#include "transport/sshaccess.h"

#include <QObject>

namespace das {

/// Holds how the window signs in to the nodes of the open plan, and whether it may do so unasked.
class DeploymentState : public QObject {
    Q_OBJECT

public:
    /// Returns the instance for `session`, creating it on first use. The session owns it.
    static DeploymentState &of(PlanSession &session);

    /// Returns true if this computer has deployed the plan over SSH, has imported it, or has seen
    /// a deployment on its nodes. It returns false for a plan that has none of those hosts any
    /// more.
    ///
    /// The answer only decides on which page the plan opens, and whether pages observe the nodes
    /// without being asked. What a run does always follows from the nodes themselves.
    bool isKnownAsDeployed() const;
    /// Makes isKnownAsDeployed() return true, also when the plan file is opened again.
    void markAsDeployed();
    /// Returns the SSH settings of the plan together with the password that the user has entered.
    SshAccess access() const;
    /// Sets the password for SSH and sudo. It stays in memory only.
    void setSshPassword(const QString &password) { m_sshPassword = password; }

signals:
    /// Emitted after a run that changes nodes or servers, which makes earlier observations out of
    /// date.
    void nodesChanged();

private:
    explicit DeploymentState(PlanSession &session);
    void load();
    void save() const;

    PlanSession &m_session;
    QStringList m_deployedAddresses; ///< The addresses of the nodes at markAsDeployed().
    QString m_sshPassword;
};

} // namespace das
