#include "databases/databasecreation.h"

#include "probe/databases/preparation.h"
#include "session/plansession.h"

#include <QtConcurrentRun>

namespace das {

DatabaseCreation::DatabaseCreation(PlanSession &session, QObject *parent)
    : QObject(parent),
      m_session(session),
      m_creator([](const ProbeInput &input, const CancelCheck &isCancelled) {
          return createMissingDatabases(input, kProbeBudget, isCancelled);
      })
{
    connect(&m_watcher, &QFutureWatcherBase::finished, this,
            [this] { emit finished(m_watcher.result()); });
}

DatabaseCreation::~DatabaseCreation()
{
    m_watcher.disconnect(this);
    m_watcher.future().cancel();
    m_pool.waitForDone();
}

void DatabaseCreation::start()
{
    if (m_watcher.isRunning())
        return;
    const ProbeInput input{m_session.plan(), m_session.profile(), m_session.secrets()};
    m_watcher.setFuture(QtConcurrent::run(
        &m_pool, [input, creator = m_creator](QPromise<Result<QStringList>> &promise) {
            promise.addResult(creator(input, [&promise] { return promise.isCanceled(); }));
        }));
}

} // namespace das
