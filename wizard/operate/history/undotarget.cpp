#include "operate/history/undotarget.h"

#include "operate/ssh/hostaccess.h"

#include <algorithm>

namespace das {

UndoTarget::UndoTarget(DeployPage &page, PlanSession &session, HostAccess &access)
    : RunTarget(page, session,
                {u"undo"_s, PlanOutput::Undo, PlanUse::Operation, tr("Undo the last deployment")}),
      m_access(access)
{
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
    startRun(m_isInFolders ? runInFolders(m_request) : m_access.runOnHosts(m_request));
}

void UndoTarget::reportProgress()
{
    emit progressChanged(
        int(std::ranges::count(nodes(), DeploymentStep::Restored, &NodeProgress::step)));
}

void UndoTarget::finish(const DeploymentResult &undo)
{
    m_access.forgetPasswordsIfUnreachable(undo);
    const DeployResult result = resultForOutcome(undo.outcome);
    const DeployPhase earlyEnd = result.hasFailed ? DeployPhase::Failed : DeployPhase::Stopped;
    emit finished(undo.outcome.isComplete() ? DeployPhase::Written : earlyEnd, result);
    if (undo.outcome.isComplete())
        emit succeeded(undo.outcome);
}

int UndoTarget::count() const
{
    return int(plan().nodes.size() - m_request.skippedNodes.size());
}

} // namespace das
