#include "probe/postgresql/postgrescreation.h"

#include "probe/postgresql/postgresreader.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Returns an SQL query that yields the text of a CREATE DATABASE statement if the database is
/// missing, and no rows otherwise. PostgreSQL has no CREATE DATABASE IF NOT EXISTS.
QString creationStatementQuery(const DatabaseConnection &server,
                               const QList<PlannedDatasource> &datasources, const QString &database)
{
    DatabaseConnection owner = server;
    // The URL parameters are dropped, so that the generated SQL does not also create the schema
    // that currentSchema names.
    owner.urlOptions.clear();
    const auto datasource = std::ranges::find(datasources, database, &PlannedDatasource::database);
    if (datasource != datasources.end())
        owner.user = datasource->user;
    return owner.type->creationSql(owner, database, false).remove(u"\\gexec\n"_s);
}

/// Signs in to PostgreSQL and runs SQL statements. Fails only if the helper program das-sql or its
/// driver is unavailable. If a statement fails, the returned value contains the error message and
/// the results of the earlier statements.
Result<SqlSessionResult> runPostgresSession(const ProbeRun &run, const DatabaseConnection &server,
                                            const PostgresHandshake &handshake,
                                            const SqlSession &session)
{
    const auto reply = runPostgresSessions(run, server, handshake, {session});
    if (!reply)
        return tl::unexpected(reply.error());
    if (!reply->hasDriver)
        return fail(Text::tr("This requires the package %1").arg(kPostgresDriverPackage));
    SqlSessionResult outcome = reply->sessionResults.first();
    if (const auto fault = postgresSessionFault(run, server, session, outcome))
        outcome.error = failWithFault(*fault).value().message;
    return outcome;
}

/// Returns `outcome`, or fails with its error if the session did not complete.
Result<SqlSessionResult> requireSuccess(const SqlSessionResult &outcome)
{
    return outcome.error.isEmpty() ? Result<SqlSessionResult>(outcome) : fail(outcome.error);
}

} // namespace

Result<> createPostgresDatabases(ProbeRun &run, const ProbeInput &input, QStringList &created)
{
    const DatabaseConnection &server = input.plan.connection();
    const QList<PlannedDatasource> datasources = plannedDatasources(input);
    const PostgresHandshakeResult handshake =
        readPostgresGreeting(run, server, datasources, server.user);
    if (!handshake)
        return failWithFault(handshake.error().fault);
    const QList<PlannedDatabase> planned = plannedDatabases(input.plan);
    SqlSession session{handshake->database, server.user, connectionPassword(input), {}};
    for (const PlannedDatabase &database : planned)
        session.statements.append(creationStatementQuery(server, datasources, database.name));
    const Result<SqlSessionResult> creationStatements =
        runPostgresSession(run, server, *handshake, session).and_then(requireSuccess);
    if (!creationStatements)
        return tl::unexpected(creationStatements.error());
    QStringList missingNames;
    session.statements.clear();
    for (qsizetype i = 0; i < planned.size(); ++i) {
        for (const QStringList &row : creationStatements->results[i]) {
            // A database with several planned schemas occurs several times in `planned`, but must
            // be created only once.
            if (missingNames.contains(planned[i].name))
                continue;
            missingNames.append(planned[i].name);
            session.statements.append(row.value(0));
        }
    }
    if (missingNames.isEmpty())
        return {};
    // Each CREATE DATABASE gets a full time budget, because a busy server first flushes its data to
    // disk.
    const ProbeRun extendedRun = run.subRun(run.budget() * missingNames.size());
    const Result<SqlSessionResult> creationResult =
        runPostgresSession(extendedRun, server, *handshake, session);
    if (!creationResult)
        return tl::unexpected(creationResult.error());
    created += missingNames.first(creationResult->results.size());
    return creationResult->error.isEmpty() ? Result<>() : fail(creationResult->error);
}

Result<bool> createPostgresTables(ProbeRun &run, const ProbeInput &input,
                                  const PlannedDatasource &datasource,
                                  const TableStatements &statements)
{
    const DatabaseConnection &server = input.plan.connection();
    const PostgresHandshakeResult handshake =
        readPostgresGreeting(run, server, {datasource}, datasource.user);
    if (!handshake)
        return failWithFault(handshake.error().fault);
    SqlSession session{
        datasource.database, datasource.user, datasource.password, {schemaInfoQuery(datasource)}};
    const Result<SqlSessionResult> outcome =
        runPostgresSession(run, server, *handshake, session).and_then(requireSuccess);
    if (!outcome)
        return tl::unexpected(outcome.error());
    const std::optional<PostgresSchema> schema = parseSchemaInfo(*outcome);
    if (!schema || !schema->exists || !schema->canCreateTables)
        return fail(Text::tr("%1 has no schema there for the tables").arg(datasource.user));
    if (schema->tableCount > 0)
        return false;
    const Result<QStringList> script = statements(false);
    if (!script)
        return tl::unexpected(script.error());
    // The script runs in one transaction, so that a failure leaves no tables behind.
    const QString setSearchPath =
        u"SET LOCAL search_path TO "_s + quotedIdentifier(*server.type, schema->name);
    session.statements =
        QStringList{u"BEGIN"_s, setSearchPath} + *script + QStringList{u"COMMIT"_s};
    return runPostgresSession(run, server, *handshake, session)
        .and_then(requireSuccess)
        .map([](const SqlSessionResult &) { return true; });
}

} // namespace das
