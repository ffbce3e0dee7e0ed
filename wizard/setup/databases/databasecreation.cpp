#include "setup/databases/databasecreation.h"

#include "base/plan/planpaths.h"
#include "frame/session/background.h"
#include "frame/session/connectiontests.h"
#include "frame/session/plansession.h"
#include "setup/services/databases/preparation.h"
#include "setup/services/preparedatabases.h"

namespace das {

namespace {

/// Creates the missing databases. It also creates their tables if the product pack or an
/// installation folder contains the SQL scripts. The built-in sample pack has no such scripts.
/// Fails if only tables are missing, and there are no scripts.
Result<QStringList>
createDatabasesWithTables(const ProbeInput &input, const CancelCheck &isCancelled,
                          const DatabaseCreation::DatabaseCallback &onDatabaseStarted)
{
    const DeploymentInput deployment{input.plan, input.secrets, input.plan.source, input.profile};
    const Result<> scripts = checkTableScripts(deployment);
    if (scripts)
        return prepareDatabases(deployment, isCancelled, onDatabaseStarted)
            .transform([](const PreparedDatabases &prepared) { return prepared.createdDatabases; });
    Result<QStringList> created = createMissingDatabases(input, kDefaultProbeTimeout, isCancelled);
    if (created && created->isEmpty())
        return std::unexpected(scripts.error());
    return created;
}

} // namespace

DatabaseCreation::DatabaseCreation(PlanSession &session, QObject *parent)
    : QObject(parent),
      m_session(session),
      m_databaseCreator(createDatabasesWithTables)
{
    connect(&m_creationWatcher, &QFutureWatcherBase::finished, this, [this] {
        // The results that have become wrong are discarded before the progress disappears.
        m_session.connectionTests().renew(ServiceId::Databases);
        setProgressText({});
        emit finished(m_creationWatcher.result());
    });
}

DatabaseCreation::~DatabaseCreation()
{
    m_creationWatcher.disconnect(this);
    m_creationWatcher.future().cancel();
    m_creationWatcher.waitForFinished();
}

void DatabaseCreation::start()
{
    if (isRunning())
        return;
    ProbeInput input{m_session.plan(), m_session.profile(), m_session.passwords().all()};
    input.plan.source = m_session.resolvePath(input.plan.source);
    resolvePlanPaths(input.plan, m_session.filePath());
    setProgressText(tr("Creating the databases..."));
    const DatabaseCallback reportDatabase = [this](const QString &database) {
        QMetaObject::invokeMethod(this, [this, database] {
            setProgressText(tr("Creating the tables of %1...").arg(database));
        });
    };
    m_creationWatcher.setFuture(
        runInBackground([input, reportDatabase, databaseCreator = m_databaseCreator](
                            QPromise<Result<QStringList>> &promise) {
            promise.addResult(databaseCreator(
                input, [&promise] { return promise.isCanceled(); }, reportDatabase));
        }));
}

void DatabaseCreation::setProgressText(const QString &text)
{
    m_progressText = text;
    emit progressChanged();
}

} // namespace das
