#include "databases/databasecreation.h"

#include "probe/databases/preparation.h"
#include "session/plansession.h"

#include <QtConcurrentRun>

namespace das {

DatabaseCreation::DatabaseCreation(PlanSession &session, QObject *parent)
    : QObject(parent),
      m_session(session),
      m_databaseCreator([](const ProbeInput &input, const CancelCheck &isCancelled) {
          return createMissingDatabases(input, kDefaultProbeTimeout, isCancelled);
      })
{
    connect(&m_creationWatcher, &QFutureWatcherBase::finished, this,
            [this] { emit finished(m_creationWatcher.result()); });
}

DatabaseCreation::~DatabaseCreation()
{
    m_creationWatcher.disconnect(this);
    m_creationWatcher.future().cancel();
    m_threadPool.waitForDone();
}

void DatabaseCreation::start()
{
    if (m_creationWatcher.isRunning())
        return;
    const ProbeInput input{m_session.plan(), m_session.profile(), m_session.secrets()};
    m_creationWatcher.setFuture(QtConcurrent::run(
        &m_threadPool,
        [input, databaseCreator = m_databaseCreator](QPromise<Result<QStringList>> &promise) {
            promise.addResult(databaseCreator(input, [&promise] { return promise.isCanceled(); }));
        }));
}

} // namespace das
