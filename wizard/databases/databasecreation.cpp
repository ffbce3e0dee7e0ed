#include "databases/databasecreation.h"

#include "probe/databases/preparation.h"
#include "session/plansession.h"

#include <QtConcurrentRun>

namespace das {

DatabaseCreation::DatabaseCreation(PlanSession &session, QObject *parent)
    : QObject(parent),
      m_session(session),
      m_createFunction([](const ProbeInput &input, const CancelCheck &isCancelled) {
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
        [input, createFunction = m_createFunction](QPromise<Result<QStringList>> &promise) {
            promise.addResult(createFunction(input, [&promise] { return promise.isCanceled(); }));
        }));
}

} // namespace das
