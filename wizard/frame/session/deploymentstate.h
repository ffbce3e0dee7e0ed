#pragma once

#include "base/plan/storedplan.h"
#include "frame/session/plansession.h"

#include <QObject>

namespace das {

struct PastDeployment;

/// The inputs that apply only to the next deployment. DeploymentInput describes the members.
struct NextChange {
    QString reason = {};
    QString previousZip = {};
};

/// Holds whether the open plan is known to be deployed, and which of its settings are not yet.
class DeploymentState : public QObject {
    Q_OBJECT

public:
    explicit DeploymentState(PlanSession &session);

    /// Returns true if this computer has deployed the plan over SSH, has imported it, or has seen
    /// a deployment on its nodes. It returns false for a plan that has none of those hosts any
    /// more.
    ///
    /// The answer only decides whether the window is a wizard, and whether pages observe the nodes
    /// without being asked. What a run does always follows from the nodes themselves.
    bool isKnownAsDeployed() const;
    /// Makes isKnownAsDeployed() return true, also when the plan file is opened again.
    void markAsDeployed();
    /// Sets the plans that the nodes were seen to have. They stay until nodesChanged(). An empty
    /// list is ignored, so that pending changes do not vanish when the nodes cannot be reached.
    void setStoredPlans(const QList<ClusterPlan> &plans);
    /// Marks the plan as deployed, and takes the stored plan from `deployment` if that has one.
    void setLastDeployment(const PastDeployment &deployment);
    /// Returns the settings in which the open plan differs from a stored one. An empty list does
    /// not prove that nothing is pending: only a Review compares files, and the nodes may be
    /// unobserved.
    const QList<SettingChange> &pendingSettings() const { return m_pendingSettings; }

    NextChange &nextChange() { return m_nextChange; }
    /// Notes that bundles or a deployment have been made, which the plan records when it is saved.
    void markAsUsed();
    bool wasUsed() const { return m_wasUsed; }

signals:
    /// Emitted when isKnownAsDeployed() or pendingSettings() may have changed.
    void changed();
    /// Emitted after a run that changes nodes or servers, which makes earlier observations out of
    /// date.
    void nodesChanged();

private:
    void forgetStoredPlans();
    void findPendingSettings();
    void load();
    void save() const;

    PlanSession &m_session;
    QStringList m_deployedAddresses; ///< The addresses of the nodes at markAsDeployed().
    NextChange m_nextChange;
    bool m_wasUsed = false;
    QList<ClusterPlan> m_storedPlans;
    QList<SettingChange> m_pendingSettings;
};

} // namespace das
