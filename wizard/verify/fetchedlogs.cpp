#include "verify/fetchedlogs.h"

#include "deploy/deployment.h"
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
    for (qsizetype i = 0; i < plan.nodes.size(); ++i)
        m_files.insert(plan.nodes[i].id, m_folder.filePath(u"%1.log"_s.arg(i)));
    ClusterWork work = workOf(m_session);
    work.secrets.clear(); // no log needs them
    m_watcher.setFuture(QtConcurrent::run([work, access = DeploymentState::of(m_session).access(),
                                           folder = m_folder.path()](QPromise<Result<>> &promise) {
        promise.addResult(
            fetchLogs(work, access, folder, [&promise] { return promise.isCanceled(); }));
    }));
}

void FetchedLogs::finish()
{
    if (const Result<> copied = m_watcher.result(); !copied)
        m_problem = copied.error().text();
    emit fetched();
}

} // namespace das
