#include "databases/databasecreation.h"

#include "services/databases/preparation.h"
#include "services/preparedatabases.h"
#include "session/plansession.h"

#include <QtConcurrentRun>

namespace das {

namespace {

/// Creates the missing databases. It also creates their tables if the product pack contains the SQL
/// scripts. The built-in sample pack has no such scripts.
Result<QStringList> createDatabasesWithTables(const ProbeInput &input,
                                              const CancelCheck &isCancelled)
{
    const DeploymentInput deployment{input.plan, input.secrets, input.plan.source, input.profile};
    if (!hasTableScripts(deployment))
        return createMissingDatabases(input, kDefaultProbeTimeout, isCancelled);
    return prepareDatabases(deployment, isCancelled).map([](const PreparedDatabases &prepared) {
        return prepared.createdDatabases;
    });
}

} // namespace

DatabaseCreation::DatabaseCreation(PlanSession &session, QObject *parent)
    : QObject(parent),
      m_session(session),
      m_databaseCreator(createDatabasesWithTables)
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
    ProbeInput input{m_session.plan(), m_session.profile(), m_session.secrets()};
    input.plan.source = m_session.resolvePath(input.plan.source);
    m_creationWatcher.setFuture(QtConcurrent::run(
        &m_threadPool,
        [input, databaseCreator = m_databaseCreator](QPromise<Result<QStringList>> &promise) {
            promise.addResult(databaseCreator(input, [&promise] { return promise.isCanceled(); }));
        }));
}

} // namespace das
