#include "deploy/folderrun.h"

#include "page/dialogs.h"
#include "support/literals.h"

namespace das {

FolderRun::FolderRun(PlanSession &session, const PlanPage &page, QObject *parent)
    : QObject(parent),
      m_tasks(session, page)
{
}

void FolderRun::start(const DeploymentInput &work, const DeploymentOptions &options)
{
    m_isRunning = true;
    m_tasks.start([this, work, options](ClusterTask &task, const DeploymentInput & /*sessionInput*/,
                                        const NodeAccess & /*access*/) {
        bool isAsReviewed = true;
        DeploymentOptions runOptions = options;
        runOptions.isLocal = true;
        runOptions.confirmTakeOver = m_tasks.takeOverQuestion(task);
        // A run in local folders has only the risks of the plan, which the page has asked about.
        runOptions.acceptRisks = [](const QList<Risk> & /*risks*/) { return true; };
        runOptions.confirmChanges = [&](const Review &review) {
            isAsReviewed = options.confirmChanges(review);
            return isAsReviewed && confirmRunningServers(task, review.unmanagedServers);
        };
        const Result<DeploymentResult> result = deploy(work, runOptions);
        QString problem = result ? result->firstFailureText() : result.error().text();
        if (!isAsReviewed)
            problem = tr("The folders have changed since they were read, so the files that you "
                         "have seen are out of date.");
        task.postToGuiThread([this, result, problem] {
            m_isRunning = false;
            emit finished(result.value_or(DeploymentResult{DeploymentResult::Status::Failed}),
                          problem);
        });
    });
}

bool FolderRun::confirmRunningServers(ClusterTask &task, const QStringList &nodes) const
{
    return nodes.isEmpty() || task.ask<bool>([this, nodes](const auto &answer) {
        m_tasks.dialogs().confirm(
            tr("%n servers are running", nullptr, int(nodes.size())),
            tr("%1. Stop them first: a running server would use old and new values at once.")
                .arg(nodes.join(u", "_s)),
            tr("&Continue anyway"), tr("Cancel"), answer);
    });
}

} // namespace das
