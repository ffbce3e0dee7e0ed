#include "setup/services/postgresql/postgrescreation.h"

#include "base/support/text.h"
#include "setup/services/postgresql/postgresreader.h"

#include <algorithm>

namespace das {

namespace {

/// Emulates CREATE DATABASE IF NOT EXISTS, which PostgreSQL lacks. The returned query yields a
/// CREATE DATABASE statement if the database is missing, and no rows otherwise.
QString createDatabaseIfMissingQuery(const DatabaseConnection &server,
                                     const QList<PlannedDatasource> &datasources,
                                     const QString &database)
{
    DatabaseConnection ownerConnection = server;
    // Clear the JDBC URL parameters before generating the CREATE DATABASE statement. With the
    // parameter "currentSchema", creationSql() would add an unwanted CREATE SCHEMA statement.
    ownerConnection.urlOptions.clear();
    const auto datasource = std::ranges::find(datasources, database, &PlannedDatasource::database);
    if (datasource != datasources.end())
        ownerConnection.user = datasource->user;
    return ownerConnection.type->creationSql(ownerConnection, database, {}).remove(u"\\gexec\n"_s);
}

/// Signs in to PostgreSQL and runs SQL statements. An SQL error is stored in the returned value.
/// The call itself fails only if the helper program das-sql or the Qt SQL driver is unavailable.
Result<SqlSessionResult> runPostgresSession(const ProbeRun &run, const DatabaseConnection &server,
                                            const PostgresHandshake &handshake,
                                            const SqlSession &session)
{
    const auto reply = runPostgresSessions(run, server, handshake, {session});
    if (!reply)
        return std::unexpected(reply.error());
    SqlSessionResult sessionResult = reply->sessionResults.first();
    if (const auto fault = findPostgresSessionError(run, server, session, sessionResult))
        sessionResult.error = failWithConnectionError(*fault).error().message;
    return sessionResult;
}

/// Fails with the SQL error of `sessionResult` if it has one. Otherwise returns `sessionResult`.
Result<SqlSessionResult> failOnSqlError(const SqlSessionResult &sessionResult)
{
    return sessionResult.error.isEmpty() ? Result<SqlSessionResult>(sessionResult)
                                         : fail(sessionResult.error);
}

} // namespace

Result<> createPostgresDatabases(ProbeRun &run, const ProbeInput &input,
                                 QStringList &createdDatabases)
{
    const DatabaseConnection &server = input.plan.connection();
    const QList<PlannedDatasource> datasources = plannedDatasources(input);
    const PostgresHandshakeResult handshake =
        performPostgresHandshake(run, server, datasources, server.user);
    if (!handshake)
        return failWithConnectionError(handshake.error().fault);
    const QList<PlannedDatabase> databasesInPlan = plannedDatabases(input.plan);
    SqlSession session{handshake->database,
                       server.user,
                       mainDatabasePassword(input),
                       {},
                       handshake->fallbackDatabase};
    for (const PlannedDatabase &database : databasesInPlan)
        session.statements.append(createDatabaseIfMissingQuery(server, datasources, database.name));
    const Result<SqlSessionResult> generatedSqlResult =
        runPostgresSession(run, server, *handshake, session).and_then(failOnSqlError);
    if (!generatedSqlResult)
        return std::unexpected(generatedSqlResult.error());
    QStringList databasesToCreate;
    session.statements.clear();
    for (qsizetype i = 0; i < databasesInPlan.size(); ++i) {
        for (const QStringList &row : generatedSqlResult->rowsPerStatement[i]) {
            // Skip duplicates. A database that holds several schemas appears several times in the
            // list, but must be created only once.
            if (databasesToCreate.contains(databasesInPlan[i].name))
                continue;
            databasesToCreate.append(databasesInPlan[i].name);
            session.statements.append(row.value(0));
        }
    }
    if (databasesToCreate.isEmpty())
        return {};
    // The time limit is multiplied by the number of databases, because each CREATE DATABASE can be
    // slow on a busy server.
    const ProbeRun extendedTimeoutRun =
        run.withSeparateTimeout(run.budget() * databasesToCreate.size());
    const Result<SqlSessionResult> creationResult =
        runPostgresSession(extendedTimeoutRun, server, *handshake, session);
    if (!creationResult)
        return std::unexpected(creationResult.error());
    createdDatabases += databasesToCreate.first(creationResult->rowsPerStatement.size());
    return creationResult->error.isEmpty() ? Result<>() : fail(creationResult->error);
}

Result<bool> createPostgresTables(ProbeRun &run, const ProbeInput &input,
                                  const PlannedDatasource &datasource,
                                  const TableStatementsProvider &statements)
{
    const DatabaseConnection &server = input.plan.connection();
    const PostgresHandshakeResult handshake =
        performPostgresHandshake(run, server, {datasource}, datasource.user);
    if (!handshake)
        return failWithConnectionError(handshake.error().fault);
    SqlSession session{
        datasource.database, datasource.user, datasource.password, {schemaInfoQuery(datasource)}};
    const Result<SqlSessionResult> sessionResult =
        runPostgresSession(run, server, *handshake, session).and_then(failOnSqlError);
    if (!sessionResult)
        return std::unexpected(sessionResult.error());
    const std::optional<PostgresSchema> schema = parseSchemaInfo(*sessionResult);
    if (!schema || !schema->exists || !schema->canCreateTables)
        return fail(Text::tr("%1 has no schema there for the tables").arg(datasource.user));
    if (schema->tableCount > 0)
        return false;
    const Result<QStringList> scriptStatements = statements(false);
    if (!scriptStatements)
        return std::unexpected(scriptStatements.error());
    // The script runs in one transaction, so that a failure leaves no tables behind.
    const QString setSearchPathSql =
        u"SET LOCAL search_path TO "_s + quotedIdentifier(*server.type, schema->name);
    session.statements =
        QStringList{u"BEGIN"_s, setSearchPathSql} + *scriptStatements + QStringList{u"COMMIT"_s};
    return runPostgresSession(run, server, *handshake, session)
        .and_then(failOnSqlError)
        .transform([](const SqlSessionResult &) { return true; });
}

} // namespace das
