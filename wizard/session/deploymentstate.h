#pragma once

#include "rollout/rollout.h"
#include "session/plansession.h"

#include <QObject>

namespace das {

/// Tracks whether the session's cluster was deployed and started from this computer. If so, the
/// user has no runbook commands left to run by hand.
class DeploymentState : public QObject {
    Q_OBJECT

public:
    /// Returns the instance for `session`, creating it on first use. The session owns it.
    static DeploymentState &of(PlanSession &session);

    /// Returns whether the last recorded deployment left the cluster running, and the plan still
    /// has the same node addresses and installation folders. The nodes are not contacted.
    bool isRunning() const;
    /// Returns the SSH user, file owner and sudo password that were last passed to remember().
    RolloutAccess access() const;
    /// Saves the SSH user and file owner in the settings. The sudo password stays in memory only.
    void remember(const RolloutAccess &access);
    /// Reads the saved results of the plan's earlier deployments again, and emits changed().
    void reload();

signals:
    void changed();

private:
    explicit DeploymentState(PlanSession &session);

    PlanSession &m_session;
    /// The sorted "address:installation folder" of each running node. Empty if none is running.
    QStringList m_runningNodeLocations;
    QString m_sudoPassword;
};

} // namespace das
