#include "probe/postgresql/postgresreader.h"

#include "probe/postgresql/postgresrelay.h"
#include "support/text.h"

namespace das {

namespace {

/// In the form that means the same whatever standard_conforming_strings is.
QString quotedText(const QString &text)
{
    return u"E'"_s + QString(text).replace(u'\\', u"\\\\"_s).replace(u'\'', u"''"_s) + u'\'';
}

QString quotedTexts(const QStringList &texts)
{
    QStringList quoted;
    for (const QString &text : texts)
        quoted.append(quotedText(text));
    return quoted.join(u',');
}

/// The server's words without those of the library round them.
QString saidIn(const QString &error)
{
    QString said = error;
    for (const QLatin1StringView mark : {"FATAL: "_L1, "ERROR: "_L1}) {
        if (const qsizetype at = said.lastIndexOf(mark); at >= 0)
            said = said.sliced(at + mark.size());
    }
    return said.trimmed().section(u'\n', 0, 0);
}

bool isTrue(const QString &cell)
{
    return cell == "true"_L1;
}

} // namespace

Result<SqlReply> askPostgres(const ProbeRun &run, const DatabaseConnection &server,
                             const PostgresHandshake &handshake, const QList<SqlSession> &sessions)
{
    const std::unique_ptr<Relay> relay = postgresRelay(handshake, server.port);
    return askBySql(run, {u"QPSQL"_s, u"127.0.0.1"_s, relay->port(),
                          u"gssencmode=disable;sslmode=disable"_s, sessions});
}

std::optional<ProbeFault> faultOf(const ProbeRun &run, const DatabaseConnection &server,
                                  const SqlSession &session, const SqlAnswer &answer)
{
    if (!answer.error.isEmpty())
        return postgresFault(run.quoted(saidIn(answer.error)), answer.code,
                             {session.user, databaseTarget(server)});
    if (answer.results.size() == session.statements.size())
        return std::nullopt;
    if (run.isCancelled())
        return ProbeFault{Text::tr("Stopped")};
    return ProbeFault{Text::tr("%1 did not finish the sign-in of %2 within %3")
                          .arg(databaseTarget(server), session.user, secondsText(run.budget())),
                      Text::tr("Check the load of the server, and proxies or firewalls on the "
                               "way. Or allow more time for the test")};
}

QStringList serverQuestions(const QList<DatabasePlace> &places)
{
    QStringList names;
    QStringList lowerNames;
    for (const DatabasePlace &place : places) {
        names.append(place.database);
        lowerNames.append(place.database.toLower());
    }
    names.append(QString()); // IN () is an error
    return {u"SELECT current_setting('server_version'), current_setting('server_version_num'), "
            "NOT pg_is_in_recovery() AND current_setting('default_transaction_read_only') = 'off', "
            "CAST(current_setting('max_connections') AS int) - "
            "CAST(current_setting('superuser_reserved_connections') AS int), "
            "(SELECT sum(numbackends) FROM pg_stat_database)"_s,
            u"SELECT CASE WHEN rolsuper THEN -1 ELSE rolconnlimit END, rolcreatedb OR rolsuper "
            "FROM pg_roles WHERE rolname = current_user"_s,
            u"SELECT datname, pg_get_userbyid(datdba), pg_encoding_to_char(encoding), datconnlimit "
            "FROM pg_database WHERE datname IN (%1) OR lower(datname) IN (%2)"_s.arg(
                quotedTexts(names), quotedTexts(lowerNames + QStringList(QString())))};
}

void readServer(PostgresServer &server, const QString &user, const SqlAnswer &answer)
{
    const QStringList settings = answer.results.value(0).value(0);
    const QStringList account = answer.results.value(1).value(0);
    server.version = settings.value(0).section(u' ', 0, 0);
    server.versionNumber = settings.value(1).toInt();
    server.takesChanges = isTrue(settings.value(2));
    server.maxConnections = settings.value(3).toInt();
    server.others = settings.value(4).toInt() - 1; // one of them is this test
    server.accounts.insert(user, {account.value(0).toInt(), isTrue(account.value(1))});
    for (const QStringList &row : answer.results.value(2))
        server.databases.insert(row.value(0), {row.value(1), row.value(2), row.value(3).toInt()});
}

QString schemaQuestion(const DatabasePlace &place)
{
    const QString tables = u"(SELECT count(*) FROM pg_class c WHERE c.relnamespace = n.oid AND "
                           "c.relkind IN ('r', 'p')%1)"_s;
    return u"SELECT s.name, n.oid IS NOT NULL, "
           "coalesce(has_schema_privilege(n.oid, 'USAGE') AND "
           "has_schema_privilege(n.oid, 'CREATE'), false), "_s +
           tables.arg(QString()) + u", "_s +
           tables.arg(u" AND NOT (has_table_privilege(c.oid, 'SELECT') AND "
                      "has_table_privilege(c.oid, 'INSERT') AND "
                      "has_table_privilege(c.oid, 'UPDATE') AND "
                      "has_table_privilege(c.oid, 'DELETE'))"_s) +
           u" FROM (SELECT "_s +
           (place.schema.isEmpty() ? u"current_schema()"_s
                                   : u"CAST(%1 AS name)"_s.arg(quotedText(place.schema))) +
           u" AS name) s LEFT JOIN pg_namespace n ON n.nspname = s.name"_s;
}

std::optional<PostgresSchema> readSchema(const SqlAnswer &answer)
{
    if (answer.results.value(0).isEmpty())
        return std::nullopt;
    const QStringList row = answer.results[0].first();
    return PostgresSchema{row.value(0), isTrue(row.value(1)), isTrue(row.value(2)),
                          row.value(3).toInt(), row.value(4).toInt()};
}

} // namespace das
