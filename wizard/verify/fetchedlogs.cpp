#include "verify/fetchedlogs.h"

#include "export/ansiblevars.h"
#include "export/nodefiles.h"
#include "review/changesjob.h"
#include "session/deploymentstate.h"
#include "session/plansession.h"

#include <QFileInfo>
#include <QtConcurrent>

#include <algorithm>

namespace das {

FetchedLogs::FetchedLogs(PlanSession &session, QObject *parent)
    : QObject(parent),
      m_session(session)
{
    connect(&m_watcher, &QFutureWatcherBase::finished, this, &FetchedLogs::finish);
}

FetchedLogs::~FetchedLogs()
{
    m_watcher.disconnect(this);
    m_watcher.cancel();
    m_watcher.waitForFinished(); // it writes into the folder
}

void FetchedLogs::fetch()
{
    const ClusterPlan &plan = m_session.plan();
    const bool isHere = std::ranges::any_of(
        plan.nodes, [](const NodePlan &node) { return QFileInfo(node.home).isDir(); });
    if (isFetching())
        return;
    m_files.clear();
    m_problem.clear();
    if (isHere || m_session.profile() == nullptr || !DeploymentState::of(m_session).isRunning())
        return;
    const QStringList hosts = ansibleHosts(plan);
    const QString log = QFileInfo(logFile(*m_session.profile())).fileName();
    for (qsizetype i = 0; i < hosts.size(); ++i)
        m_files.insert(plan.nodes[i].id, m_folder.filePath(hosts[i] + u'/' + log));
    ClusterWork work = workOf(m_session);
    work.secrets.clear(); // no log needs them
    RolloutAccess access = DeploymentState::of(m_session).access();
    access.logFolder = m_folder.path();
    m_watcher.setFuture(QtConcurrent::run([work, access](QPromise<Result<RolloutEnd>> &promise) {
        promise.addResult(
            rollout(work, RolloutKind::FetchLogs, access,
                    [&promise](const QList<NodeProgress> &) { return !promise.isCanceled(); }));
    }));
}

void FetchedLogs::finish()
{
    const Result<RolloutEnd> end = m_watcher.result();
    if (!end)
        m_problem = end.error().text();
    else if (const auto failed = std::ranges::find_if(end->nodes, &NodeProgress::hasFailed);
             failed != end->nodes.end())
        m_problem = failed->node + u": "_s + failed->said;
    emit fetched();
}

} // namespace das
