#include "review/nodecomparison.h"

#include "bundle/ansible.h"
#include "page/planpage.h"
#include "review/interactiverun.h"
#include "session/clusterkeys.h"
#include "session/deploymentstate.h"
#include "session/sessioninput.h"

namespace das {

NodeComparison::NodeComparison(PlanSession &session, PlanPage &page)
    : QObject(&page),
      m_session(session),
      m_tasks(session, page)
{
    connect(&session, &PlanSession::planReplaced, this, [this] { m_wasRequested = false; });
    connect(&session, &PlanSession::planChanged, this, &NodeComparison::invalidate);
    connect(&session, &PlanSession::newPasswordNamesChanged, this, &NodeComparison::invalidate);
    connect(&DeploymentState::of(session), &DeploymentState::nodesChanged, this,
            &NodeComparison::invalidate);
}

bool NodeComparison::isPossible() const
{
    const DeploymentState &deployment = DeploymentState::of(m_session);
    const bool mayBeDeployed = !m_session.isNew() || deployment.access() != SshAccess();
    return m_tasks.canConnect() && checkSshDeploymentSupport(m_session.plan()) &&
           countIssues(m_session.issues()).errors == 0 &&
           ClusterKeys::of(m_session).reasonNotReady().isEmpty() &&
           (deployment.isKnownAsDeployed() || (mayBeDeployed && !m_tasks.areNodesLocal()));
}

bool NodeComparison::isAutomatic() const
{
    return m_wasRequested || DeploymentState::of(m_session).isKnownAsDeployed();
}

void NodeComparison::update()
{
    if (m_state != State::NotAsked || !isAutomatic() || !isPossible())
        return;
    m_state = State::Running;
    m_tasks.start([this, work = deploymentInputFromSession(m_session)](
                      ClusterTask &task, const DeploymentInput & /*inputWithoutPasswords*/,
                      const NodeAccess &access) {
        const DeploymentResult result = InteractiveRun(m_tasks, task)
                                            .deploy(work, {.kind = DeploymentKind::Compare,
                                                           .access = access.access,
                                                           .signIn = access.signIn});
        task.postToGuiThread(
            [this, result, preview = previewOfReview(result.review.value_or(Review()))] {
                finish(result, preview);
            });
    });
    emit changed();
}

void NodeComparison::request()
{
    m_wasRequested = true;
    invalidate();
    update();
}

void NodeComparison::invalidate()
{
    if (std::exchange(m_state, State::NotAsked) == State::NotAsked)
        return;
    m_tasks.cancelAll();
    m_review = {};
    m_preview = {};
    emit changed();
}

void NodeComparison::finish(const DeploymentResult &result, const ClusterPreview &preview)
{
    m_state = result.review ? State::Ready : State::Failed;
    m_review = result.review.value_or(Review());
    m_preview = preview;
    m_failureText = result.outcome.cause;
    if (!result.review) {
        DeploymentState::of(m_session).forgetPasswords(); // One of them may be mistyped.
    } else if (hasDeployedNodes(m_review)) {
        DeploymentState::of(m_session).markAsDeployed();
    }
    emit changed();
}

} // namespace das
