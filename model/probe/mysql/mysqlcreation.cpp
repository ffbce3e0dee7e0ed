#include "probe/mysql/mysqlcreation.h"

#include "export/databasesql.h"
#include "probe/mysql/mysqlreader.h"
#include "probe/mysql/mysqlserver.h"
#include "probe/mysql/mysqlsignin.h"
#include "support/text.h"

namespace das {

namespace {

/// The server's code for a database that somebody else has just created.
constexpr unsigned kIsThere = 1007;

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

} // namespace das
