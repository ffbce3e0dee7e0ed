#include "deploy/clusterrun.h"
#include "page/planpage.h"
#include "review/interactiverun.h"
#include "session/deploymentstate.h"
#include "session/sessioninput.h"
#include "support/text.h"

namespace das {

ClusterRun::ClusterRun(PlanSession &session, PlanPage &page)
    : QObject(&page),
      m_tasks(session, page)
{
}

void ClusterRun::start(const RunRequest &request, const QList<Risk> &acceptedRisks,
                       const std::optional<Review> &confirmedReview)
{
    m_nodes.clear();
    m_phaseTitle = Text::tr("Inspecting the nodes");
    m_isRunning = true;
    m_isStopping = false;
    m_interruptionMarker.begin(m_tasks.session().filePath());
    m_tasks.start([=, this, input = deploymentInputFromSession(m_tasks.session())](
                      ClusterTask &task, const DeploymentInput & /*inputWithoutPasswords*/,
                      const NodeAccess &access) {
        RunRequest signedInRequest = request;
        signedInRequest.access = request.isLocal ? SshAccess() : access.access;
        RunCallbacks callbacks{.signIn = access.signIn};
        callbacks.stopRequest = [this, &task] {
            return m_isStopping || task.isCancelled() ? StopRequest::AfterStep : StopRequest::None;
        };
        reportProgressTo(task, callbacks);
        const DeploymentResult result =
            InteractiveRun(m_tasks, task, acceptedRisks, confirmedReview)
                .deploy(input, signedInRequest, callbacks);
        task.postToGuiThread([this, result] { finish(result); });
    });
    emit progressChanged();
}

void ClusterRun::stop()
{
    m_isStopping = true;
    emit progressChanged();
}

QString ClusterRun::headline() const
{
    if (m_isStopping)
        return tr("Stopping after the current step");
    const auto busyNode = std::ranges::find_if(m_nodes, [](const NodeProgress &node) {
        return node.isBusy() && node.group > 0 && node.step >= DeploymentStep::Configured &&
               node.step <= DeploymentStep::Joined;
    });
    if (busyNode == m_nodes.end())
        return m_phaseTitle;
    const int groupCount = std::ranges::max_element(m_nodes, {}, &NodeProgress::group)->group;
    const bool isFirstDeployment =
        std::ranges::all_of(m_nodes, &QString::isEmpty, &NodeProgress::plannedAction);
    if (!isFirstDeployment)
        return tr("Changing %1: %2 of %3").arg(busyNode->node).arg(busyNode->group).arg(groupCount);
    return groupCount == 1 ? tr("Starting the servers")
                           : tr("Starting group %1 of %2").arg(busyNode->group).arg(groupCount);
}

void ClusterRun::reportProgressTo(ClusterTask &task, RunCallbacks &callbacks)
{
    callbacks.reportProgress = [this, &task](const QList<NodeProgress> &nodes) {
        task.postToGuiThread([this, nodes] {
            m_nodes = nodes;
            emit progressChanged();
        });
    };
    callbacks.reportPhase = [this, &task](const QString &title) {
        task.postToGuiThread([this, title] {
            m_phaseTitle = title;
            emit progressChanged();
        });
    };
}

void ClusterRun::finish(const DeploymentResult &result)
{
    m_interruptionMarker.end();
    DeploymentState &state = DeploymentState::of(m_tasks.session());
    if (std::ranges::any_of(result.nodes, &NodeProgress::isUnreachable))
        state.forgetPasswords(); // One of them may be mistyped.
    emit state.nodesChanged();
    m_isRunning = false;
    emit finished(result);
}

} // namespace das
