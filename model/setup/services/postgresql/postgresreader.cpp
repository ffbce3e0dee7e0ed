#include "setup/services/postgresql/postgresreader.h"

#include "base/support/text.h"
#include "setup/services/postgresql/postgresrelay.h"

namespace das {

namespace {

/// Returns `text` as an E'...' string literal, which does not depend on the server setting
/// standard_conforming_strings.
QString postgresLiteral(const QString &text)
{
    return u"E'"_s + QString(text).replace(u'\\', u"\\\\"_s).replace(u'\'', u"''"_s) + u'\'';
}

QString postgresLiteralList(const QStringList &texts)
{
    QStringList quotedLiterals;
    for (const QString &text : texts)
        quotedLiterals.append(postgresLiteral(text));
    return quotedLiterals.join(u',');
}

/// Returns the server's message from a libpq error text, without the prefix that libpq adds.
QString stripLibpqErrorPrefix(const QString &error)
{
    QString message = error;
    for (const QLatin1StringView prefix : {"FATAL: "_L1, "ERROR: "_L1}) {
        if (const qsizetype index = message.lastIndexOf(prefix); index >= 0)
            message = message.sliced(index + prefix.size());
    }
    return message.trimmed().section(u'\n', 0, 0);
}

bool isSqlTrue(const QString &cell)
{
    return cell == "true"_L1;
}

} // namespace

Result<SqlReply> runPostgresSessions(const ProbeRun &run, const DatabaseConnection &server,
                                     const PostgresHandshake &handshake,
                                     const QList<SqlSession> &sessions)
{
    const std::unique_ptr<Relay> relay = startPostgresRelay(handshake, server.port);
    Result<SqlReply> reply =
        runSqlSessions(run, {u"QPSQL"_s, u"127.0.0.1"_s, relay->port(),
                             u"gssencmode=disable;sslmode=disable"_s, sessions});
    if (reply && !reply->hasDriver)
        return fail(Text::tr(
            "Install the Qt SQL driver QPSQL (on Debian: libqt6sql6-psql), and try again"));
    return reply;
}

std::optional<ProbeError> findPostgresSessionError(const ProbeRun &run,
                                                   const DatabaseConnection &server,
                                                   const SqlSession &session,
                                                   const SqlSessionResult &sessionResult)
{
    if (!sessionResult.error.isEmpty())
        return describePostgresError(run.redacted(stripLibpqErrorPrefix(sessionResult.error)),
                                     sessionResult.code,
                                     {session.user, databaseHostAndPort(server)});
    if (sessionResult.rowsPerStatement.size() ==
        session.statements.size() + (session.triesPreparedStatement ? 1 : 0))
        return std::nullopt;
    if (run.isCancelled())
        return ProbeError{Text::tr("Stopped")};
    return ProbeError{
        Text::tr("%1 did not finish the sign-in of %2 within %3")
            .arg(databaseHostAndPort(server), session.user, formatSeconds(run.budget())),
        Text::tr("Check the load of the server, and proxies or firewalls on the "
                 "way. Or allow more time for the test")};
}

QStringList buildServerInfoQueries(const QList<PlannedDatasource> &datasources)
{
    QStringList databaseNames;
    QStringList lowerCaseDatabaseNames;
    for (const PlannedDatasource &datasource : datasources) {
        databaseNames.append(datasource.database);
        lowerCaseDatabaseNames.append(datasource.database.toLower());
    }
    // An empty name is appended so that the SQL list is never empty, because "IN ()" is a syntax
    // error.
    databaseNames.append(QString());
    return {u"SELECT current_setting('server_version'), current_setting('server_version_num'), "
            "NOT pg_is_in_recovery() AND current_setting('default_transaction_read_only') = 'off', "
            "CAST(current_setting('max_connections') AS int) - "
            "CAST(current_setting('superuser_reserved_connections') AS int), "
            "(SELECT sum(numbackends) FROM pg_stat_database)"_s,
            u"SELECT CASE WHEN rolsuper THEN -1 ELSE rolconnlimit END, rolcreatedb OR rolsuper "
            "FROM pg_roles WHERE rolname = current_user"_s,
            u"SELECT datname, pg_encoding_to_char(encoding), datconnlimit "
            "FROM pg_database WHERE datname IN (%1) OR lower(datname) IN (%2)"_s.arg(
                postgresLiteralList(databaseNames),
                postgresLiteralList(lowerCaseDatabaseNames + QStringList(QString())))};
}

void parseServerInfo(PostgresServer &server, const QString &user,
                     const SqlSessionResult &sessionResult)
{
    const QStringList settingsRow = sessionResult.rowsPerStatement.value(0).value(0);
    const QStringList roleRow = sessionResult.rowsPerStatement.value(1).value(0);
    server.version = settingsRow.value(0).section(u' ', 0, 0);
    server.serverVersionNum = settingsRow.value(1).toInt();
    server.isWritable = isSqlTrue(settingsRow.value(2));
    server.maxConnections = settingsRow.value(3).toInt();
    // One connection is subtracted, because the server's count includes the connection of this
    // test.
    server.otherClientConnectionCount = settingsRow.value(4).toInt() - 1;
    server.users.insert(user, {roleRow.value(0).toInt(), isSqlTrue(roleRow.value(1))});
    for (const QStringList &row : sessionResult.rowsPerStatement.value(2))
        server.databases.insert(row.value(0), {row.value(1), row.value(2).toInt()});
}

QString schemaInfoQuery(const PlannedDatasource &datasource)
{
    const QString tableCountQuery =
        u"(SELECT count(*) FROM pg_class c WHERE c.relnamespace = n.oid AND "
        "c.relkind IN ('r', 'p')%1)"_s;
    return u"SELECT s.name, n.oid IS NOT NULL, "
           "coalesce(has_schema_privilege(n.oid, 'USAGE') AND "
           "has_schema_privilege(n.oid, 'CREATE'), false), "_s +
           tableCountQuery.arg(QString()) + u", "_s +
           tableCountQuery.arg(u" AND NOT (has_table_privilege(c.oid, 'SELECT') AND "
                               "has_table_privilege(c.oid, 'INSERT') AND "
                               "has_table_privilege(c.oid, 'UPDATE') AND "
                               "has_table_privilege(c.oid, 'DELETE'))"_s) +
           u", array_to_string(ARRAY(SELECT c.relname FROM pg_class c WHERE c.relnamespace = n.oid "
           "AND c.relkind = 'r' AND c.relname ~ '^(reg|um)_[a-z_]+$' ORDER BY EXISTS (SELECT 1 "
           "FROM "
           "pg_index i WHERE i.indrelid = c.oid AND i.indisprimary), 1 LIMIT 6), ' ')"_s +
           u", "_s + tableCountQuery.arg(u" AND c.relname ~* '^(ip_)?location$'"_s) +
           u" FROM (SELECT "_s +
           (datasource.schema.isEmpty()
                ? u"current_schema()"_s
                : u"CAST(%1 AS name)"_s.arg(postgresLiteral(datasource.schema))) +
           u" AS name) s LEFT JOIN pg_namespace n ON n.nspname = s.name"_s;
}

std::optional<PostgresSchema> parseSchemaInfo(const SqlSessionResult &sessionResult)
{
    if (sessionResult.rowsPerStatement.value(0).isEmpty())
        return std::nullopt;
    const QStringList row = sessionResult.rowsPerStatement[0].first();
    return PostgresSchema{row.value(0),
                          isSqlTrue(row.value(1)),
                          isSqlTrue(row.value(2)),
                          row.value(3).toInt(),
                          row.value(4).toInt(),
                          row.value(5).split(u' ', Qt::SkipEmptyParts),
                          row.value(6).toInt() > 0};
}

} // namespace das
