#include "setup/deploy/runtarget.h"
#include "base/support/text.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/sessioninput.h"
#include "setup/deploy/deploypage.h"
#include "setup/rules/inspection.h"

namespace das {

namespace {

/// Returns true if `review` has something important that the user has not `confirmed`.
bool needsConfirmation(const Review &review, const Review &confirmed)
{
    if (review.kind == DeploymentKind::Undo)
        return true;
    const bool hasNewRisk = !std::ranges::all_of(
        review.risks, [&confirmed](Risk risk) { return confirmed.risks.contains(risk); });
    const bool isImportant = review.isFilesOnly || !review.question().isEmpty() ||
                             (hasDeployedNodes(review) && review.hasChanges());
    return hasNewRisk || (isImportant && !review.isCoveredBy(confirmed));
}

} // namespace

RunTarget::RunTarget(DeployPage &page, PlanSession &session,
                     DeployMethodDescription methodDescription)
    : DeployTarget(page, session, std::move(methodDescription)),
      m_tasks(session, &page)
{
}

void RunTarget::startRun(const InteractiveRun &run, const Review &confirmedReview)
{
    m_nodes.clear();
    m_phaseTitle = Text::tr("Inspecting the nodes");
    m_isStopping = false;
    m_interruptionMarker.begin(session().filePath());
    m_tasks.start([=, this, input = deploymentInputFromSession(session())](
                      ClusterTask &task, const DeploymentInput & /*inputWithoutPasswords*/) {
        RunCallbacks callbacks;
        callbacks.stopRequest = [this, &task] {
            return m_isStopping || task.isCancelled() ? StopRequest::AfterStep : StopRequest::None;
        };
        // The risks are confirmed together with the changes.
        callbacks.acceptRisks = [](const QList<Risk> & /*risks*/) { return true; };
        callbacks.confirmChanges = [&](const Review &review) {
            return !needsConfirmation(review, confirmedReview) || askToConfirm(task, review);
        };
        reportProgressTo(task, callbacks);
        // The files may have changed since the session has read them. An undo writes no plan.
        const PlanUse use = methodDescription().use;
        const Result<> valid = use == PlanUse::Operation ? Result<>() : refuseErrors(input, use);
        task.postToGuiThread([this, result = valid ? run(task, input, callbacks)
                                                   : resultOfLocalFailure(valid.error())] {
            m_interruptionMarker.end();
            emit session().deploymentState().nodesChanged();
            finish(result);
        });
    });
    reportProgress();
}

void RunTarget::stop()
{
    m_isStopping = true;
    reportProgress();
}

QString RunTarget::progressHeadline(int /*completedCount*/) const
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

/// Blocks the worker thread until the user has answered. No node is locked or half changed
/// meanwhile.
bool RunTarget::askToConfirm(ClusterTask &task, const Review &review)
{
    return task.ask<bool>(
        [this, review, diffs = diffsOfReview(review)](const std::function<void(bool)> &answer) {
            if (m_isStopping)
                return answer(false);
            m_interruptionMarker.end();
            emit questionAsked({review, diffs, [this, answer](bool isConfirmed) {
                                    if (isConfirmed)
                                        m_interruptionMarker.begin(session().filePath());
                                    else
                                        m_tasks.cancelAll();
                                    answer(isConfirmed);
                                }});
        });
}

void RunTarget::reportProgressTo(ClusterTask &task, RunCallbacks &callbacks)
{
    callbacks.reportProgress = [this, &task](const QList<NodeProgress> &nodes) {
        task.postToGuiThread([this, nodes] {
            m_nodes = nodes;
            reportProgress();
        });
    };
    callbacks.reportPhase = [this, &task](const QString &title) {
        task.postToGuiThread([this, title] {
            m_phaseTitle = title;
            reportProgress();
        });
    };
}

} // namespace das
