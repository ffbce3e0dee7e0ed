#pragma once

#include "rollout/rollout.h"
#include "session/plansession.h"

#include <QObject>

namespace das {

/// Whether the cluster of the session was deployed from this computer, and runs since: then
/// nothing is left to be done by hand.
class DeploymentState : public QObject {
    Q_OBJECT

public:
    /// The one of this session, which owns it.
    static DeploymentState &of(PlanSession &session);

    /// The nodes may have other names and values by now, but are the same homes.
    bool isRunning() const;
    /// How this computer signs in to the nodes: as it did last. The password is only in memory.
    RolloutAccess access() const;
    void remember(const RolloutAccess &access);
    /// Looks again at what was deployed.
    void read();

signals:
    void changed();

private:
    explicit DeploymentState(PlanSession &session);

    PlanSession &m_session;
    QStringList m_homes; ///< that run
    QString m_sudoPassword;
};

} // namespace das
