#include "session/deploymentstate.h"

#include "rollout/rolloutrecords.h"

#include <QSettings>

namespace das {

namespace {

const QString kSshUserKey = u"rollout/user"_s;
const QString kFileOwnerKey = u"rollout/owner"_s;

QStringList sortedHostHomePairs(const ClusterPlan &plan)
{
    QStringList hostHomePairs;
    for (const NodePlan &node : plan.nodes)
        hostHomePairs.append(node.ip + u':' + node.home);
    hostHomePairs.sort();
    return hostHomePairs;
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
    return !m_runningHostHomePairs.isEmpty() &&
           m_runningHostHomePairs == sortedHostHomePairs(m_session.plan());
}

RolloutAccess DeploymentState::access() const
{
    const QSettings settings;
    return {.user = settings.value(kSshUserKey).toString(),
            .owner = settings.value(kFileOwnerKey).toString(),
            .sudoPassword = m_sudoPassword};
}

void DeploymentState::saveAccess(const RolloutAccess &access)
{
    QSettings settings;
    settings.setValue(kSshUserKey, access.user);
    settings.setValue(kFileOwnerKey, access.owner);
    m_sudoPassword = access.sudoPassword;
}

void DeploymentState::reload()
{
    const QList<RolloutRecord> pastDeployments = rolloutRecords(m_session.plan());
    const bool isRunning = !pastDeployments.isEmpty() && pastDeployments.first().isRunning;
    m_runningHostHomePairs =
        isRunning ? sortedHostHomePairs(pastDeployments.first().plan) : QStringList();
    emit changed();
}

} // namespace das
