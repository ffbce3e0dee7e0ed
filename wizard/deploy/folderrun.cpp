#include "deploy/folderrun.h"

#include "page/dialogs.h"
#include "review/interactiverun.h"
#include "support/literals.h"

namespace das {

FolderRun::FolderRun(PlanSession &session, const PlanPage &page, QObject *parent)
    : QObject(parent),
      m_tasks(session, page)
{
}

void FolderRun::start(const DeploymentInput &input, const RunRequest &request,
                      const RunCallbacks &pageCallbacks)
{
    m_tasks.start([=, this](ClusterTask &task, const DeploymentInput & /*sessionInput*/,
                            const NodeAccess & /*access*/) {
        bool isAsReviewed = true;
        RunCallbacks callbacks = pageCallbacks;
        callbacks.confirmChanges = [&](const Review &review) {
            isAsReviewed = pageCallbacks.confirmChanges(review);
            return isAsReviewed && confirmRunningServers(task, review.unmanagedServers) &&
                   confirmOverwrittenEdits(task, review);
        };
        DeploymentResult result = InteractiveRun(m_tasks, task, risksOfPlan(input.plan))
                                      .deploy(input, request, callbacks);
        if (!isAsReviewed) {
            result.outcome.severity = Outcome::Severity::Error;
            result.outcome.cause = tr("The folders have changed since they were read, so the files "
                                      "that you have seen are out of date.");
        }
        task.postToGuiThread([this, result] { emit finished(result); });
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

bool FolderRun::confirmOverwrittenEdits(ClusterTask &task, const Review &review) const
{
    const QStringList lines = review.describeOverwrittenEdits();
    return lines.isEmpty() ||
           task.ask<bool>([this, lines, question = review.question()](const auto &answer) {
               m_tasks.dialogs().confirm(question, lines.join(u'\n'), tr("&Overwrite"),
                                         tr("Cancel"), answer);
           });
}

} // namespace das
