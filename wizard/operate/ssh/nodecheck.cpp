#include "operate/ssh/nodecheck.h"
#include "base/pack/jardownloads.h"
#include "frame/page/planpage.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/sessioninput.h"
#include "setup/changes/interactiverun.h"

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

bool haveSameHostSettings(const ClusterPlan &first, const ClusterPlan &second)
{
    return first.nodes == second.nodes && first.ssh == second.ssh &&
           first.cluster == second.cluster && first.spark == second.spark &&
           first.product == second.product && first.pattern == second.pattern &&
           first.source == second.source;
}

QList<PlannedSignIn> databaseSignInsOfSession(const PlanSession &session)
{
    return plannedSignIns(ServiceId::Databases,
                          {session.plan(), session.profile(), session.passwords().all()});
}

} // namespace

NodeCheck::NodeCheck(PlanSession &session, HostAccess &access)
    : m_session(session),
      m_access(access),
      m_tasks(session, nullptr)
{
    connect(&session, &PlanSession::planReplaced, this, [this] {
        m_trustedHostKeys.clear();
        m_hosts.clear();
        m_outdatedHosts.clear();
    });
    connect(&session, &PlanSession::planChanged, this, &NodeCheck::discardOutdatedResults);
    connect(&session.passwords(), &SessionPasswords::newNamesChanged, this, &NodeCheck::invalidate);
    connect(&session.deploymentState(), &DeploymentState::nodesChanged, this,
            &NodeCheck::discardAllResults);
}

void NodeCheck::setPage(const PlanPage &page)
{
    m_tasks.setPage(page);
    disconnect(m_pageConnection);
    // No signal is emitted here, because the other pages are being destroyed too.
    m_pageConnection = connect(&page, &QObject::destroyed, this, [this] {
        const QSignalBlocker blocker(this);
        invalidate();
    });
}

bool NodeCheck::canConnect() const
{
    return m_access.canConnect() && !hasOnlySampleNodes(m_session.plan());
}

void NodeCheck::startDryRun(const RunRequest &request, RolloutOptions options)
{
    m_isDryRun = true;
    if (m_signIns == databaseSignInsOfSession(m_session))
        options.knownDatabaseRefusals = m_databaseRefusals;
    else
        forgetDatabaseRefusals();
    start(m_access.runOnHosts(request, withTrustedHostKeys(options)));
}

void NodeCheck::checkHosts()
{
    if (!canConnect())
        return;
    m_isDryRun = false;
    forgetDatabaseRefusals();
    start(m_access.runOperation(HostOperation::Check,
                                withTrustedHostKeys({.allowsMissingDriver = true})));
}

/// Returns `options` with a sign-in that accepts only the host keys which the user has trusted.
RolloutOptions NodeCheck::withTrustedHostKeys(RolloutOptions options) const
{
    options.signIn.trustHostKeys = [trustedKeys = m_trustedHostKeys](const QList<HostKey> &keys) {
        return std::ranges::all_of(keys, [&trustedKeys](const HostKey &key) {
            return trustedKeys.contains(key.fingerprint);
        });
    };
    return options;
}

void NodeCheck::start(const HostAccess::HostRun &run)
{
    m_tasks.cancelAll();
    m_state = State::Running;
    m_result = {};
    m_hosts.clear();
    m_outdatedHosts.clear();
    m_checkedPlan = m_session.plan();
    m_signIns = databaseSignInsOfSession(m_session);
    m_tasks.start([this, run, input = deploymentInputFromSession(m_session)](
                      ClusterTask &task, const DeploymentInput & /*inputWithoutPasswords*/) {
        const RolloutResult result = run(task, input, {});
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

void NodeCheck::applyRemedyAndCheckAgain(HostIssue::Remedy remedy)
{
    QMap<QString, QString> valueByNode;
    for (const CheckedHost &host : m_hosts + m_outdatedHosts) {
        for (const HostIssue &issue : host.issues) {
            if (issue.remedy == remedy)
                valueByNode.insert(host.node, issue.remedyValue);
        }
    }
    if (remedy == HostIssue::Remedy::TrustHostKey)
        m_trustedHostKeys += valueByNode.values();
    else if (!valueByNode.isEmpty())
        m_session.update(tr("change of the Java folder"),
                         [&valueByNode](ClusterPlan &plan) { useJavaFolders(plan, valueByNode); });
    if (m_state != State::Running)
        discardAllResults();
    if (m_state == State::NotAsked) // The Review page has not begun its dry run by itself.
        checkHosts();
}

void NodeCheck::discardOutdatedResults()
{
    const bool dependsOnServices = std::ranges::any_of(m_hosts, [](const CheckedHost &host) {
        return std::ranges::any_of(host.issues, &HostIssue::dependsOnServices);
    });
    const bool areHostsOutdated =
        !m_hosts.isEmpty() &&
        (dependsOnServices || !haveSameHostSettings(m_checkedPlan, m_session.plan()));
    if (areHostsOutdated)
        m_outdatedHosts = std::exchange(m_hosts, {});
    const auto removedCount = m_outdatedHosts.removeIf(
        [this](const CheckedHost &host) { return m_session.plan().node(host.node) == nullptr; });
    if (m_state != State::NotAsked)
        invalidate();
    else if (areHostsOutdated || removedCount > 0)
        emit changed();
}

void NodeCheck::discardAllResults()
{
    const bool hadHosts = !m_hosts.isEmpty() || !m_outdatedHosts.isEmpty();
    m_hosts.clear();
    m_outdatedHosts.clear();
    if (m_state != State::NotAsked)
        invalidate();
    else if (hadHosts)
        emit changed();
}

void NodeCheck::finish(const RolloutResult &result, const ReviewDiffs &diffs)
{
    m_result = result;
    m_databaseRefusals.insert(result.databaseRefusals);
    m_diffs = diffs;
    m_hosts = checkedHostsOf(result, m_checkedPlan);
    m_checkedAt = QTime::currentTime();
    m_state = stateOfResult();
    if (m_state == State::Unreachable)
        m_access.forgetPasswords(); // One of them may be mistyped.
    else if (result.review && hasDeployedNodes(*result.review))
        m_session.deploymentState().setLastDeployment(
            result.review->lastDeployment.value_or(PastDeployment()));
    emit changed();
}

NodeCheck::State NodeCheck::stateOfResult() const
{
    if (m_result.outcome.isComplete())
        return State::Passed;
    if (std::ranges::any_of(m_result.hostChecks, &HostCheck::hasNewHostKey))
        return State::UnknownHostKeys;
    if (std::ranges::any_of(m_result.nodes, &NodeProgress::isUnreachable))
        return State::Unreachable;
    if (!std::ranges::all_of(m_result.hostChecks, &QString::isEmpty, &HostCheck::suitableJava))
        return State::UnsuitableJava;
    return std::ranges::any_of(m_result.nodes, &NodeProgress::hasFailed) ? State::HostErrors
                                                                         : State::FailedLocally;
}

} // namespace das
