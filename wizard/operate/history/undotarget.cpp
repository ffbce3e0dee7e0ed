#include "operate/history/undotarget.h"

#include "operate/ssh/hostaccess.h"
#include "setup/deploy/clusterrun.h"
#include "setup/deploy/deploypage.h"

#include <algorithm>

namespace das {

UndoTarget::UndoTarget(DeployPage &page, PlanSession &session, HostAccess &access)
    : DeployTarget(page, session, {u"undo"_s, PlanOutput::Undo, tr("Undo the last deployment")}),
      m_access(access),
      m_run(new ClusterRun(session, page))
{
    connect(m_run, &ClusterRun::questionAsked, this, &DeployTarget::questionAsked);
    connect(m_run, &ClusterRun::progressChanged, this, [this] {
        emit progressChanged(
            int(std::ranges::count(m_run->nodes(), DeploymentStep::Restored, &NodeProgress::step)));
    });
    connect(m_run, &ClusterRun::finished, this, [this](const DeploymentResult &undo) {
        m_access.forgetPasswordsIfUnreachable(undo);
        const DeployResult result = resultForOutcome(undo.outcome);
        const DeployPhase earlyEnd = result.hasFailed ? DeployPhase::Failed : DeployPhase::Stopped;
        emit finished(undo.outcome.isComplete() ? DeployPhase::Written : earlyEnd, result);
    });
}

void UndoTarget::setRequest(const RunRequest &request, bool isInFolders)
{
    m_request = request;
    m_isInFolders = isInFolders;
}

QString UndoTarget::title(bool /*describesChange*/) const
{
    return tr("Undo the last deployment of %1?").arg(session().name());
}

QString UndoTarget::nextButtonText(bool /*hasFailedTests*/) const
{
    return tr("&Undo deployment");
}

void UndoTarget::start()
{
    m_run->start(m_isInFolders ? runInFolders(m_request) : m_access.runOnHosts(m_request));
}

void UndoTarget::stop()
{
    m_run->stop();
}

QString UndoTarget::progressHeadline(int /*completedCount*/) const
{
    return m_run->headline();
}

int UndoTarget::count() const
{
    return int(plan().nodes.size() - m_request.skippedNodes.size());
}

} // namespace das
