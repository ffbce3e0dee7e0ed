#include "probe/postgresql/postgrescreation.h"

#include "probe/postgresql/postgresreader.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

/// What psql would be given: it answers with a statement where the database is missing.
QString creationQuestion(const DatabaseConnection &server, const QList<DatabasePlace> &places,
                         const QString &database)
{
    DatabaseConnection owner = server;
    owner.urlOptions.clear(); // which may name a schema
    const auto place = std::ranges::find(places, database, &DatabasePlace::database);
    if (place != places.end())
        owner.user = place->user;
    return owner.type->create(owner, database, false).remove(u"\\gexec\n"_s);
}

/// The error of the answer is in words for people; the results before it are kept.
Result<SqlAnswer> askOne(const ProbeRun &run, const DatabaseConnection &server,
                         const PostgresHandshake &handshake, const SqlSession &session)
{
    const auto reply = askPostgres(run, server, handshake, {session});
    if (!reply)
        return tl::unexpected(reply.error());
    if (!reply->hasDriver)
        return fail(Text::tr("This requires the package %1").arg(kPostgresPackage));
    SqlAnswer answer = reply->answers.first();
    if (const auto fault = faultOf(run, server, session, answer))
        answer.error = failAs(*fault).value().message;
    return answer;
}

/// An answer that came to its end, or why it did not.
Result<SqlAnswer> whole(const SqlAnswer &answer)
{
    return answer.error.isEmpty() ? Result<SqlAnswer>(answer) : fail(answer.error);
}

} // namespace

Result<> createOnPostgres(ProbeRun &run, const ProbeInput &input, QStringList &created)
{
    const DatabaseConnection &server = input.plan.connection();
    const QList<DatabasePlace> places = databasePlaces(input);
    const PostgresHandshakeResult handshake =
        readPostgresGreeting(run, server, places, server.user);
    if (!handshake)
        return failAs(handshake.error().fault);
    const QList<PlannedDatabase> planned = plannedDatabases(input.plan);
    SqlSession session{handshake->database, server.user, passwordOf(input), {}};
    for (const PlannedDatabase &database : planned)
        session.statements.append(creationQuestion(server, places, database.name));
    const Result<SqlAnswer> missing = askOne(run, server, *handshake, session).and_then(whole);
    if (!missing)
        return tl::unexpected(missing.error());
    QStringList names;
    session.statements.clear();
    for (qsizetype i = 0; i < planned.size(); ++i) {
        for (const QStringList &row : missing->results[i]) {
            if (names.contains(planned[i].name)) // for another schema in it
                continue;
            names.append(planned[i].name);
            session.statements.append(row.value(0));
        }
    }
    if (names.isEmpty())
        return {};
    // A busy server writes everything to its disk first, for each.
    const ProbeRun patient = run.part(run.budget() * names.size());
    const Result<SqlAnswer> done = askOne(patient, server, *handshake, session);
    if (!done)
        return tl::unexpected(done.error());
    created += names.first(done->results.size());
    return done->error.isEmpty() ? Result<>() : fail(done->error);
}

Result<bool> fillOnPostgres(ProbeRun &run, const ProbeInput &input, const DatabasePlace &place,
                            const TableStatements &statements)
{
    const DatabaseConnection &server = input.plan.connection();
    const PostgresHandshakeResult handshake =
        readPostgresGreeting(run, server, {place}, place.user);
    if (!handshake)
        return failAs(handshake.error().fault);
    SqlSession session{place.database, place.user, place.password, {schemaQuestion(place)}};
    const Result<SqlAnswer> answer = askOne(run, server, *handshake, session).and_then(whole);
    if (!answer)
        return tl::unexpected(answer.error());
    const std::optional<PostgresSchema> schema = readSchema(*answer);
    if (!schema || !schema->isThere || !schema->takesTables)
        return fail(Text::tr("%1 has no schema there for the tables").arg(place.user));
    if (schema->tables > 0)
        return false;
    const Result<QStringList> script = statements(false);
    if (!script)
        return tl::unexpected(script.error());
    // One transaction: a script that fails leaves nothing.
    const QString path =
        u"SET LOCAL search_path TO "_s + quotedIdentifier(*server.type, schema->name);
    session.statements = QStringList{u"BEGIN"_s, path} + *script + QStringList{u"COMMIT"_s};
    return askOne(run, server, *handshake, session).and_then(whole).map([](const SqlAnswer &) {
        return true;
    });
}

} // namespace das
