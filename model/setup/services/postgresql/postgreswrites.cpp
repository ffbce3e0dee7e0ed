#include "setup/services/postgresql/postgreswrites.h"

#include "base/pack/jars.h"
#include "base/support/text.h"
#include "setup/rules/ruletools.h"
#include "setup/services/postgresql/postgresreader.h"

#include <QSet>

#include <algorithm>

namespace das {

namespace {

/// Returns SQL statements that test whether the user can write to `schema`; the caller rolls them
/// back. Returns an empty list if the user lacks the privileges, which checkPrivileges() reports
/// separately.
QStringList writeAccessTestStatements(const DatabaseType &type, const PostgresSchema &schema)
{
    const QString prefix = quotedIdentifier(type, schema.name) + u'.';
    QStringList statements;
    if (schema.tableCount == 0 && schema.canCreateTables) {
        const QString table = prefix + u"das_setup_test"_s;
        statements =
            QStringList{u"CREATE TABLE %1 (id int)"_s.arg(table),
                        u"INSERT INTO %1 VALUES (1)"_s.arg(table), u"DELETE FROM "_s + table};
    } else if (schema.inaccessibleTableCount == 0) {
        for (const QString &table : schema.tablesForWriteTest)
            statements.append(
                u"DELETE FROM %1 WHERE false"_s.arg(prefix + quotedIdentifier(type, table)));
    }
    if (statements.isEmpty())
        return {};
    return QStringList{u"BEGIN ISOLATION LEVEL READ COMMITTED"_s} + statements +
           QStringList{u"ROLLBACK"_s};
}

/// Returns the SQL sessions that test writes and prepared statements. They cover every shared
/// database and one node's local registry database, because a connection pooler such as PgBouncer
/// can be configured differently for each database.
QList<SqlSession> sessionsForWriteTest(const DatabaseType &type, const PostgresServer &server)
{
    QList<SqlSession> sessions;
    QSet<QString> testedDatasourcePurposes;
    QSet<QStringList> testedDatabaseUserPairs;
    for (const PostgresDatasource &datasource : server.datasources) {
        const QStringList databaseAndUser{datasource.database, datasource.user};
        const bool usesPreparedStatements =
            urlOption(datasource.url.section(u'?', 1), u"prepareThreshold"_s) != "0"_L1;
        if (!datasource.inspectedSchema || testedDatasourcePurposes.contains(datasource.purpose))
            continue;
        testedDatasourcePurposes.insert(datasource.purpose);
        SqlSession session{datasource.database, datasource.user, datasource.password, {}};
        session.triesPreparedStatement =
            usesPreparedStatements && !testedDatabaseUserPairs.contains(databaseAndUser);
        if (session.triesPreparedStatement)
            testedDatabaseUserPairs.insert(databaseAndUser);
        if (server.isWritable && datasource.tables == TableCreationMethod::ServerScript)
            session.statements = writeAccessTestStatements(type, *datasource.inspectedSchema);
        if (session.triesPreparedStatement || !session.statements.isEmpty())
            sessions.append(session);
    }
    return sessions;
}

CheckResult poolerBreaksPreparedStatementsError()
{
    return {State::Error,
            Text::tr("A pooler such as PgBouncer shares each server connection and its prepared "
                     "statements among clients, so the nodes would lose events"),
            Text::tr("Add prepareThreshold=0 to the URL parameters, or set pool_mode to session"),
            {},
            {.fix = SuggestedFix::PrepareThreshold}};
}

} // namespace

void testWritesAndPreparedStatements(const ProbeRun &run, const ProbeInput &input,
                                     const PostgresHandshake &handshake, PostgresServer &server)
{
    const DatabaseConnection &connection = input.plan.connection();
    QList<SqlSession> sessions = sessionsForWriteTest(*connection.type, server);
    // If none of the planned databases exists yet, test prepared statements on the default database
    // (usually "postgres"). That is enough to detect a connection pooler such as PgBouncer.
    if (server.databases.isEmpty() && server.users.contains(connection.user) &&
        urlOption(connection.urlOptions, u"prepareThreshold"_s) != "0"_L1)
        sessions.append({.database = handshake.database,
                         .user = connection.user,
                         .password = mainDatabasePassword(input),
                         .statements = {},
                         .triesPreparedStatement = true});
    if (sessions.isEmpty())
        return;
    const auto reply = runPostgresSessions(run, connection, handshake, sessions);
    std::optional<CheckResult> firstFailure;
    for (qsizetype i = 0; i < sessions.size(); ++i) {
        const SqlSessionResult result =
            reply ? reply->sessionResults[i] : SqlSessionResult{{}, reply.error().text(), {}};
        const std::optional<ProbeError> fault =
            findPostgresSessionError(run, connection, sessions[i], result);
        if (sessions[i].triesPreparedStatement && server.writeTestIssues.isEmpty() &&
            result.rowsPerStatement.value(0).value(0).value(0) == "lost"_L1)
            server.writeTestIssues.append(poolerBreaksPreparedStatementsError());
        if (!fault)
            server.hasPassedWriteTest |= !sessions[i].statements.isEmpty();
        else if (!firstFailure && result.error.isEmpty())
            firstFailure = {State::Warning,
                            Text::tr("The test transactions did not finish in time"), fault->hint};
        else if (!firstFailure)
            firstFailure = {State::Error,
                            Text::tr("A test transaction in %1 failed: %2")
                                .arg(sessions[i].database, fault->summary),
                            fault->hint};
    }
    if (firstFailure)
        server.writeTestIssues.append(*firstFailure);
}

std::optional<CheckResult> findRefusedStartupParameter(ProbeRun &run, const ProbeInput &input,
                                                       const PostgresHandshake &handshake)
{
    const DatabaseConnection &connection = input.plan.connection();
    const auto serverRefusesParameter = [&](const QString &name, const QString &value) {
        return refusesStartupParameter(run, connection, handshake.database, name, value);
    };
    const bool anyDatasourceHasSchema =
        std::ranges::any_of(plannedDatasources(input), [](const PlannedDatasource &datasource) {
            return !datasource.schema.isEmpty();
        });
    if (anyDatasourceHasSchema && serverRefusesParameter(u"search_path"_s, u"public"_s))
        return CheckResult{
            State::Error,
            Text::tr("The pooler refuses connections whose JDBC URL contains currentSchema"),
            Text::tr("Remove the schema from the plan, and make it the default instead: ALTER ROLE "
                     "... IN DATABASE ... SET search_path = ...")};
    const QVersionNumber driverVersion = identifyJar(connection.driverJar).version;
    if (driverVersion >= QVersionNumber(42, 7, 5) ||
        !serverRefusesParameter(u"extra_float_digits"_s, u"2"_s))
        return std::nullopt;
    return CheckResult{
        driverVersion.isNull() ? State::Warning : State::Error,
        Text::tr("The pooler refuses the parameter extra_float_digits, which drivers before 42.7.5 "
                 "send when they connect"),
        Text::tr("Add ignore_startup_parameters = extra_float_digits to pgbouncer.ini")};
}

} // namespace das
