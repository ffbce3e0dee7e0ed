#include "probe/mysql/mysqlcreation.h"

#include "export/databasesql.h"
#include "probe/mysql/mysqlreader.h"
#include "probe/mysql/mysqlserver.h"
#include "probe/mysql/mysqlsignin.h"
#include "support/text.h"

#include <QRegularExpression>

namespace das {

namespace {

/// The server's code for a database that somebody else has just created.
constexpr unsigned kIsThere = 1007;

/// The only cell of an answer; empty where the question failed.
QString cellOf(const std::optional<QList<QStringList>> &rows)
{
    return rows.value_or(QList<QStringList>()).value(0).value(0);
}

/// Statements of MySQL cannot be taken back together: each table that was made goes by itself.
bool takeBack(MySqlSession &session, const QStringList &statements)
{
    static const QRegularExpression table(u"^CREATE TABLE (IF NOT EXISTS )?([A-Z0-9_]+)"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    bool isDone = session.query(u"SET SESSION foreign_key_checks = 0"_s).has_value();
    for (const QString &statement : statements) {
        if (const auto match = table.match(statement); match.hasMatch())
            isDone =
                session.query(u"DROP TABLE IF EXISTS "_s + match.captured(2)).has_value() && isDone;
    }
    return isDone;
}

} // namespace

Result<> createOnMySql(ProbeRun &run, const ProbeInput &input, QStringList &created)
{
    const auto handshake = readMySqlGreeting(run, input.plan.connection());
    if (!handshake)
        return failAs(handshake.error());
    if (!handshake->greeting.offersTls &&
        tlsModeOf(input.plan.connection().urlOptions).use == TlsMode::Use::Always)
        return fail(
            Text::tr("The URL parameters require encryption, which the server does not support"));
    MySqlSession session(run);
    if (!session.open(accountOf(input, *handshake)))
        return failAs(faultOf(session, input, run));
    const std::optional<MySqlServer> server =
        readMySqlServer(session, input, run, handshake->greeting);
    if (!server)
        return failAs(faultOf(session, input, run));
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        if (!server->schemaNamed(database.name).isEmpty())
            continue;
        const QString name = quotedIdentifier(*input.plan.connection().type, database.name);
        const QString characterSet =
            characterSetOf(profileOf(input), database.tables, server->takesLongKeys());
        if (session.query(u"CREATE DATABASE %1 CHARACTER SET %2"_s.arg(name, characterSet)))
            created.append(database.name);
        else if (session.errorCode() != kIsThere)
            return failAs(faultOf(session, input, run));
    }
    return {};
}

Result<bool> fillOnMySql(ProbeRun &run, const ProbeInput &input, const DatabasePlace &place,
                         const TableStatements &statements)
{
    ProbeInput own = input;
    own.plan.connection().user = place.user;
    own.secrets.insert(kDatabasePasswordName, place.password);
    const auto handshake = readMySqlGreeting(run, own.plan.connection());
    if (!handshake)
        return failAs(handshake.error());
    MySqlSession session(run);
    const QString name = quotedIdentifier(*own.plan.connection().type, place.database);
    if (!session.open(accountOf(own, *handshake)) || !session.query(u"USE "_s + name))
        return failAs(faultOf(session, own, run));
    // Two of us at once would each take the other's tables for its own.
    if (cellOf(session.query(
            u"SELECT GET_LOCK(LEFT(CONCAT('das-setup ', DATABASE()), 64), 30)"_s)) != "1"_L1)
        return fail(Text::tr("Another program is creating its tables. Try again later"));
    const QString tables = cellOf(session.query(
        u"SELECT COUNT(*) FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE()"_s));
    if (tables.isEmpty())
        return failAs(faultOf(session, own, run));
    if (tables != "0"_L1)
        return false;
    // The older script has dates that are none (facts: databases, mysql scripts).
    const bool refusesZeroDates =
        cellOf(session.query(u"SELECT @@GLOBAL.sql_mode LIKE '%NO_ZERO_DATE%'"_s)) == "1"_L1;
    session.query(
        u"SET SESSION sql_mode = REPLACE(REPLACE(@@SESSION.sql_mode, 'NO_ZERO_DATE', ''), "
        "'NO_ZERO_IN_DATE', '')"_s);
    const MySqlVersion &version = handshake->greeting.version;
    const bool takesNewScript =
        refusesZeroDates && (version.isMariaDb || version.isMySqlFrom(5, 6));
    const Result<QStringList> script = statements(takesNewScript);
    if (!script)
        return tl::unexpected(script.error());
    for (const QString &statement : *script) {
        if (session.query(statement))
            continue;
        Error error = failAs(faultOf(session, own, run)).value();
        if (!takeBack(session, *script))
            error.message +=
                u". "_s +
                Text::tr("It may contain only some of its tables. Drop it to create it again");
        return tl::unexpected(error);
    }
    return true;
}

} // namespace das
