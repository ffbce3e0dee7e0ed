#include "setup/services/databases/preparation.h"

#include "base/support/text.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/rules/urlproblems.h"
#include "setup/services/databases/databaseclient.h"
#include "setup/services/testresults.h"

#include <algorithm>

namespace das {

namespace {

/// Returns a ProbeRun that discards all reports. The functions that create databases and tables
/// need a ProbeRun for their time limit and for cancellation, although they are not connection
/// tests.
ProbeRun createSilentProbeRun(const ProbeInput &input, std::chrono::milliseconds timeBudget,
                              const CancelCheck &isCancelled)
{
    ProbeTask task;
    task.hosts = plannedHostAddresses(input.plan);
    task.secrets = allPasswords(input);
    return {task, timeBudget, {}, isCancelled};
}

/// Returns `server` with only the first of its failover hosts that accepts writes. Fails with the
/// answer of each host if none does.
Result<ProbeInput> findPrimaryHost(const ProbeInput &server, std::chrono::milliseconds timeBudget,
                                   const CancelCheck &isCancelled)
{
    const QList<ProbeInput> hosts = splitInputByHost(server);
    if (hosts.size() == 1)
        return hosts.first();
    QStringList answers;
    for (const ProbeInput &host : hosts) {
        ProbeRun run = createSilentProbeRun(host, timeBudget, isCancelled);
        const ProbeResult<bool> isPrimary =
            databaseClientFor(*host.plan.connection().type).isPrimary(run, host);
        if (isPrimary.value_or(false))
            return host;
        answers.append(
            isPrimary ? Text::tr("%1 is read-only").arg(databaseHostAndPort(host.plan.connection()))
                      : isPrimary.error().summary);
    }
    return fail(Text::tr("No host of the list accepts writes: %1").arg(answers.join(u"; "_s)));
}

/// Creates the missing databases on the single server of `input`.
Result<> createDatabasesOnServer(const ProbeInput &input, std::chrono::milliseconds timeBudget,
                                 const CancelCheck &isCancelled, QStringList &createdDatabases)
{
    const DatabaseConnection &server = input.plan.connection();
    if (server.host.isEmpty())
        return fail(Text::tr("The plan has no %1 server").arg(server.type->title));
    ProbeRun run = createSilentProbeRun(input, timeBudget, isCancelled);
    return databaseClientFor(*server.type).createDatabases(run, input, createdDatabases);
}

/// The least timeout for creating the tables of one database. It allows for about sixty SQL
/// statements on a busy server.
constexpr std::chrono::milliseconds kTableCreationTimeout = std::chrono::minutes(2);

/// Returns the SQL statements from the selected table creation scripts, such as
/// dbscripts/mysql.sql. Fails if a script is missing.
Result<QStringList> tableCreationStatements(const ProbeInput &input,
                                            const TableScriptsByPath &scripts,
                                            const QList<TableCreationMethod> &creationMethods,
                                            bool useStrictModeScript)
{
    QStringList statements;
    for (const TableCreationMethod creationMethod : creationMethods) {
        const QString scriptPath = tableCreationScriptPath(
            *input.plan.connection().type, *input.profile, creationMethod, useStrictModeScript);
        if (!scripts.contains(scriptPath))
            return fail(Text::tr("%1, which creates the tables, is neither in the product pack nor "
                                 "in an installation folder on this computer. "
                                 "Choose the original pack, as downloaded")
                            .arg(scriptPath));
        statements += splitSqlStatements(*input.profile, scriptPath, scripts[scriptPath]);
    }
    return statements;
}

Result<> createTablesOnServer(const ProbeInput &input, const TableScriptsByPath &scripts,
                              std::chrono::milliseconds timeBudget, const CancelCheck &isCancelled,
                              const std::function<void(const QString &)> &onDatabaseStarted,
                              QStringList &databasesWithNewTables)
{
    // Collect the schemas whose tables are created by WSO2's SQL scripts. Several datasources may
    // share a schema, so list only one datasource for each.
    const auto schemaKey = [](const PlannedDatasource &datasource) -> QString {
        return datasource.database + u'/' + datasource.schema;
    };
    QList<PlannedDatasource> datasources;
    QHash<QString, QList<TableCreationMethod>> creationMethodsBySchema;
    for (const PlannedDatasource &datasource : plannedDatasources(input)) {
        if (!tableCreationNote(datasource.tables).isEmpty())
            continue;
        QList<TableCreationMethod> &methods = creationMethodsBySchema[schemaKey(datasource)];
        if (methods.isEmpty())
            datasources.append(datasource);
        if (!methods.contains(datasource.tables))
            methods.append(datasource.tables);
    }
    const DatabaseClient client = databaseClientFor(*input.plan.connection().type);
    for (const PlannedDatasource &datasource : std::as_const(datasources)) {
        if (onDatabaseStarted)
            onDatabaseStarted(datasource.database);
        ProbeRun run =
            createSilentProbeRun(input, std::max(timeBudget, kTableCreationTimeout), isCancelled);
        const Result<bool> didCreateTables =
            client.createTables(run, input, datasource, [&](bool useStrictModeScript) {
                return tableCreationStatements(input, scripts,
                                               creationMethodsBySchema.value(schemaKey(datasource)),
                                               useStrictModeScript);
            });
        if (!didCreateTables)
            return fail(datasource.database + u": "_s + didCreateTables.error().text());
        if (*didCreateTables && !databasesWithNewTables.contains(datasource.database))
            databasesWithNewTables.append(datasource.database);
    }
    return {};
}

} // namespace

bool canCreateDatabases(const DatabaseType &type)
{
    return databaseClientFor(type).createDatabases != nullptr;
}

Result<QStringList> createMissingDatabases(const ProbeInput &input,
                                           std::chrono::milliseconds timeBudget,
                                           const CancelCheck &isCancelled)
{
    if (const QList<MalformedUrl> urls = findMalformedUrls(input.plan); !urls.isEmpty())
        return failWithConnectionError(
            {urls.first().planKey + u": "_s + urls.first().message, urls.first().remedy});
    forgetTestResult(ServiceId::Databases, input);
    QStringList createdDatabases;
    for (const ProbeInput &server : splitInputByServer(input)) {
        if (!canCreateDatabases(*server.plan.connection().type))
            continue;
        const Result<> result =
            findPrimaryHost(server, timeBudget, isCancelled).and_then([&](const ProbeInput &host) {
                return createDatabasesOnServer(host, timeBudget, isCancelled, createdDatabases);
            });
        if (!result) {
            Error error = result.error();
            if (!createdDatabases.isEmpty())
                error.message +=
                    u". "_s +
                    Text::tr("Created before that: %1").arg(createdDatabases.join(u", "_s));
            return std::unexpected(error);
        }
    }
    return createdDatabases;
}

Result<QStringList>
createMissingTables(const ProbeInput &input, const TableScriptsByPath &scripts,
                    const CancelCheck &isCancelled,
                    const std::function<void(const QString &)> &onDatabaseStarted,
                    std::chrono::milliseconds timeBudget)
{
    forgetTestResult(ServiceId::Databases, input);
    QStringList databasesWithNewTables;
    for (const ProbeInput &server : splitInputByServer(input)) {
        if (databaseClientFor(*server.plan.connection().type).createTables == nullptr)
            continue;
        const Result<> result =
            findPrimaryHost(server, timeBudget, isCancelled).and_then([&](const ProbeInput &host) {
                return createTablesOnServer(host, scripts, timeBudget, isCancelled,
                                            onDatabaseStarted, databasesWithNewTables);
            });
        if (!result)
            return std::unexpected(result.error());
    }
    return databasesWithNewTables;
}

} // namespace das
