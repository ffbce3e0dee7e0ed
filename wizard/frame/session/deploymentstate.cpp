#include "frame/session/deploymentstate.h"

#include "setup/review/deploymenthistory.h"

#include <QFileInfo>
#include <QSettings>

#include <algorithm>

namespace das {

namespace {

/// The QSettings key of a map from the path of a plan file to the addresses of its deployed nodes.
const QString kDeployedPlansSettingsKey = u"deployedPlans"_s;

} // namespace

DeploymentState::DeploymentState(PlanSession &session) : m_session(session)
{
    connect(&session, &PlanSession::planReplaced, this, &DeploymentState::load);
    connect(&session, &PlanSession::fileStateChanged, this, &DeploymentState::save);
    connect(&session, &PlanSession::planChanged, this, &DeploymentState::findPendingSettings);
    connect(this, &DeploymentState::nodesChanged, this, &DeploymentState::forgetStoredPlans);
    load();
}

bool DeploymentState::isKnownAsDeployed() const
{
    return std::ranges::any_of(m_session.plan().nodes, [this](const NodePlan &node) {
        return m_deployedAddresses.contains(node.ip);
    });
}

void DeploymentState::markAsDeployed()
{
    m_deployedAddresses.clear();
    for (const NodePlan &node : m_session.plan().nodes)
        m_deployedAddresses.append(node.ip);
    save();
    emit changed();
}

void DeploymentState::markAsUsed()
{
    m_wasUsed = true;
    m_nextChange = {};
}

void DeploymentState::setStoredPlans(const QList<ClusterPlan> &plans)
{
    if (plans.isEmpty() || std::exchange(m_storedPlans, plans) == plans)
        return;
    markAsDeployed();
    findPendingSettings();
}

void DeploymentState::setLastDeployment(const PastDeployment &deployment)
{
    markAsDeployed();
    if (deployment.plan)
        setStoredPlans({*deployment.plan});
}

void DeploymentState::forgetStoredPlans()
{
    m_storedPlans.clear();
    findPendingSettings();
}

void DeploymentState::findPendingSettings()
{
    QList<SettingChange> settings;
    for (const ClusterPlan &stored : std::as_const(m_storedPlans)) {
        for (const SettingChange &change : changedSettings(stored, m_session.plan())) {
            if (std::ranges::count(settings, change.key, &SettingChange::key) == 0)
                settings.append(change);
        }
    }
    if (std::exchange(m_pendingSettings, settings) != settings)
        emit changed();
}

void DeploymentState::load()
{
    m_wasUsed = false;
    m_nextChange = {};
    const QVariantMap plans = QSettings().value(kDeployedPlansSettingsKey).toMap();
    m_deployedAddresses = plans.value(m_session.filePath()).toStringList();
    forgetStoredPlans();
}

void DeploymentState::save() const
{
    if (m_session.filePath().isEmpty() || m_deployedAddresses.isEmpty())
        return;
    QSettings settings;
    QVariantMap plans = settings.value(kDeployedPlansSettingsKey).toMap();
    plans.removeIf([](auto entry) { return !QFileInfo::exists(entry.key()); });
    plans.insert(m_session.filePath(), m_deployedAddresses);
    settings.setValue(kDeployedPlansSettingsKey, plans);
}

} // namespace das
