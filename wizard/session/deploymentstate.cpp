#include "session/deploymentstate.h"

#include "cluster/clusterinspector.h"
#include "deploy/deploymentrecords.h"

namespace das {

namespace {

QStringList sortedNodeAddressesAndFolders(const ClusterPlan &plan)
{
    QStringList addressesAndFolders;
    for (const NodePlan &node : plan.nodes)
        addressesAndFolders.append(node.ip + u':' + node.home);
    addressesAndFolders.sort();
    return addressesAndFolders;
}

} // namespace

DeploymentState &DeploymentState::of(PlanSession &session)
{
    auto *found = session.findChild<DeploymentState *>({}, Qt::FindDirectChildrenOnly);
    return found != nullptr ? *found : *new DeploymentState(session);
}

DeploymentState::DeploymentState(PlanSession &session) : QObject(&session), m_session(session)
{
    connect(&session, &PlanSession::fileStateChanged, this, &DeploymentState::reload);
    reload();
}

bool DeploymentState::isRunning() const
{
    return !m_runningNodeAddressesAndFolders.isEmpty() &&
           m_runningNodeAddressesAndFolders == sortedNodeAddressesAndFolders(m_session.plan());
}

SshAccess DeploymentState::access() const
{
    SshAccess access = sshAccessFromPlan(m_session.plan());
    access.keyFile = m_session.resolvePath(access.keyFile);
    access.password = m_sshPassword;
    return access;
}

void DeploymentState::reload()
{
    const QList<DeploymentRecord> pastDeployments = deploymentRecords(m_session.plan());
    const bool isRunning = !pastDeployments.isEmpty() && pastDeployments.first().isRunning;
    m_runningNodeAddressesAndFolders =
        isRunning ? sortedNodeAddressesAndFolders(pastDeployments.first().plan) : QStringList();
    emit changed();
}

} // namespace das
