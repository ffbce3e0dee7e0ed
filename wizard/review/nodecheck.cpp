#include "review/nodecheck.h"
#include "pack/jardownloads.h"
#include "page/planpage.h"
#include "review/interactiverun.h"
#include "session/deploymentstate.h"
#include "session/sessioninput.h"

namespace das {

namespace {

/// Stores `folders`, which are keyed by node ID, in the plan: once for the cluster if all nodes
/// have the same one, and otherwise for each node.
void useJavaFolders(ClusterPlan &plan, const QMap<QString, QString> &folders)
{
    const bool isSameEverywhere = folders.values().count(folders.first()) == plan.nodes.size();
    if (isSameEverywhere)
        plan.cluster.javaHome = folders.first();
    for (NodePlan &node : plan.nodes)
        node.javaHome = isSameEverywhere ? QString() : folders.value(node.id, node.javaHome);
}

} // namespace

NodeCheck::NodeCheck(PlanSession &session, PlanPage &page)
    : QObject(&page),
      m_session(session),
      m_tasks(session, page)
{
    connect(&session, &PlanSession::planReplaced, this, [this] { m_trustedHostKeys.clear(); });
    connect(&session, &PlanSession::planChanged, this, &NodeCheck::invalidate);
    connect(&session, &PlanSession::newPasswordNamesChanged, this, &NodeCheck::invalidate);
    connect(&DeploymentState::of(session), &DeploymentState::nodesChanged, this,
            &NodeCheck::invalidate);
}

bool NodeCheck::canConnect() const
{
    return m_tasks.canConnect() && !hasOnlySampleNodes(m_session.plan());
}

void NodeCheck::start(const RunRequest &request)
{
    m_tasks.cancelAll();
    m_state = State::Running;
    m_result = {};
    m_tasks.start([this, request, trustedKeys = m_trustedHostKeys,
                   input = deploymentInputFromSession(m_session)](
                      ClusterTask &task, const DeploymentInput & /*inputWithoutPasswords*/,
                      const NodeAccess &access) {
        RunRequest signedInRequest = request;
        signedInRequest.access = access.access;
        RunCallbacks callbacks;
        callbacks.signIn.askForPassword = access.signIn.askForPassword;
        callbacks.signIn.trustHostKeys = [&trustedKeys](const QList<HostKey> &keys) {
            return std::ranges::all_of(keys, [&trustedKeys](const HostKey &key) {
                return trustedKeys.contains(key.fingerprint);
            });
        };
        const DeploymentResult result =
            InteractiveRun(m_tasks, task).deploy(input, signedInRequest, callbacks);
        task.postToGuiThread(
            [this, result, diffs = diffsOfReview(result.review.value_or(Review()))] {
                finish(result, diffs);
            });
    });
    emit changed();
}

void NodeCheck::invalidate()
{
    if (std::exchange(m_state, State::NotAsked) == State::NotAsked)
        return;
    m_tasks.cancelAll();
    m_result = {};
    m_diffs = {};
    emit changed();
}

void NodeCheck::applyRemedy()
{
    for (const NodeProgress &node : std::as_const(m_result.nodes)) {
        if (node.hasNewHostKey())
            m_trustedHostKeys.append(node.newHostKey.fingerprint);
    }
    if (m_state == State::UnsuitableJava)
        m_session.update(tr("change of the Java folder"),
                         [folders = proposedJavaFolders()](ClusterPlan &plan) {
                             useJavaFolders(plan, folders);
                         });
    invalidate();
}

QMap<QString, QString> NodeCheck::proposedJavaFolders() const
{
    QMap<QString, QString> folders;
    for (const NodeProgress &node : m_result.nodes) {
        if (!node.suitableJava.isEmpty())
            folders.insert(node.node, node.suitableJava);
    }
    return folders;
}

void NodeCheck::finish(const DeploymentResult &result, const ReviewDiffs &diffs)
{
    m_result = result;
    m_diffs = diffs;
    m_state = stateOfResult();
    DeploymentState &deployment = DeploymentState::of(m_session);
    if (m_state == State::Unreachable)
        deployment.forgetPasswords(); // One of them may be mistyped.
    else if (result.review && hasDeployedNodes(*result.review))
        deployment.setLastDeployment(result.review->lastDeployment.value_or(PastDeployment()));
    emit changed();
}

NodeCheck::State NodeCheck::stateOfResult() const
{
    if (m_result.outcome.isComplete())
        return State::Passed;
    if (std::ranges::any_of(m_result.nodes, &NodeProgress::hasNewHostKey))
        return State::UnknownHostKeys;
    if (std::ranges::any_of(m_result.nodes, &NodeProgress::isUnreachable))
        return State::Unreachable;
    if (!proposedJavaFolders().isEmpty())
        return State::UnsuitableJava;
    return std::ranges::any_of(m_result.nodes, &NodeProgress::hasFailed) ? State::HostErrors
                                                                         : State::FailedLocally;
}

} // namespace das
