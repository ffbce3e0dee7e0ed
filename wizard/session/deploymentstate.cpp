#include "session/deploymentstate.h"

#include "cluster/clusterinspector.h"
#include "deploy/deploymentrecords.h"

namespace das {

namespace {

QStringList sortedNodeLocations(const ClusterPlan &plan)
{
    QStringList nodeLocations;
    for (const NodePlan &node : plan.nodes)
        nodeLocations.append(node.ip + u':' + node.home);
    nodeLocations.sort();
    return nodeLocations;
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
    return !m_runningNodeLocations.isEmpty() &&
           m_runningNodeLocations == sortedNodeLocations(m_session.plan());
}

SshAccess DeploymentState::access() const
{
    SshAccess access = plannedSshAccess(m_session.plan());
    access.keyFile = m_session.resolvePath(access.keyFile);
    access.password = m_sshPassword;
    return access;
}

void DeploymentState::reload()
{
    const QList<DeploymentRecord> pastDeployments = deploymentRecords(m_session.plan());
    const bool isRunning = !pastDeployments.isEmpty() && pastDeployments.first().isRunning;
    m_runningNodeLocations =
        isRunning ? sortedNodeLocations(pastDeployments.first().plan) : QStringList();
    emit changed();
}

} // namespace das
