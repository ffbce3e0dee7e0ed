#include "probe/postgresql/postgrescreation.h"
#include "probe/postgresql/postgresreader.h"
#include "support/text.h"

namespace das {

namespace {

/// What the account of the database is answered there.
Result<SqlAnswer> askThere(const ProbeRun &run, const ProbeInput &input,
                           const PostgresHandshake &handshake, const DatabasePlace &place,
                           const QStringList &statements)
{
    const DatabaseConnection &server = input.plan.connection();
    const SqlSession session{place.database, place.user, place.password, statements};
    const Result<SqlReply> reply = askPostgres(run, server, handshake, {session});
    if (!reply)
        return tl::unexpected(reply.error());
    if (!reply->hasDriver)
        return fail(Text::tr("This requires the package %1").arg(kPostgresPackage));
    if (const auto fault = faultOf(run, server, session, reply->answers.first()))
        return failAs(*fault);
    return reply->answers.first();
}

} // namespace

Result<bool> fillOnPostgres(ProbeRun &run, const ProbeInput &input, const DatabaseTables &database,
                            const TableStatements &statements)
{
    const DatabasePlace &place = database.place;
    const PostgresHandshakeResult handshake =
        readPostgresGreeting(run, input.plan.connection(), {place}, place.user);
    if (!handshake)
        return failAs(handshake.error().fault);
    const Result<SqlAnswer> answer =
        askThere(run, input, *handshake, place, {schemaQuestion(place)});
    if (!answer)
        return tl::unexpected(answer.error());
    const std::optional<PostgresSchema> schema = readSchema(*answer);
    if (!schema || !schema->isThere || !schema->takesTables)
        return fail(Text::tr("%1 has no schema there for the tables").arg(place.user));
    if (schema->tables > 0)
        return false;
    // One transaction: a script that fails leaves nothing.
    QStringList script{u"BEGIN"_s,
                       u"SET LOCAL search_path TO "_s +
                           quotedIdentifier(*input.plan.connection().type, schema->name)};
    for (const TableSource source : database.sources) {
        const Result<QStringList> part = statements(source, false);
        if (!part)
            return tl::unexpected(part.error());
        script += *part;
    }
    return askThere(run, input, *handshake, place, script + QStringList(u"COMMIT"_s))
        .map([](const SqlAnswer &) { return true; });
}

} // namespace das
