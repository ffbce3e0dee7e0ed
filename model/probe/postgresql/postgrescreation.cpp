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

Result<SqlAnswer> askOne(const ProbeRun &run, const ProbeInput &input,
                         const PostgresHandshake &handshake, const QStringList &statements)
{
    const DatabaseConnection &server = input.plan.connection();
    const SqlSession session{handshake.database, server.user, passwordOf(input), statements};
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

} // namespace

Result<> createOnPostgres(ProbeRun &run, const ProbeInput &input, QStringList &created)
{
    const DatabaseConnection &server = input.plan.connection();
    const QList<DatabasePlace> places = databasePlaces(input);
    const PostgresHandshakeResult handshake =
        readPostgresGreeting(run, input.plan.connection(), places, server.user);
    if (!handshake)
        return failAs(handshake.error().fault);
    const QList<PlannedDatabase> planned = plannedDatabases(input.plan);
    QStringList questions;
    for (const PlannedDatabase &database : planned)
        questions.append(creationQuestion(server, places, database.name));
    const Result<SqlAnswer> missing = askOne(run, input, *handshake, questions);
    if (!missing || !missing->error.isEmpty())
        return missing ? fail(missing->error) : tl::unexpected(missing.error());
    QStringList names;
    QStringList statements;
    for (qsizetype i = 0; i < planned.size(); ++i) {
        for (const QStringList &row : missing->results[i]) {
            if (names.contains(planned[i].name)) // for another schema in it
                continue;
            names.append(planned[i].name);
            statements.append(row.value(0));
        }
    }
    if (names.isEmpty())
        return {};
    // A busy server writes everything to its disk first, for each.
    const ProbeRun patient = run.part(run.budget() * names.size());
    const Result<SqlAnswer> done = askOne(patient, input, *handshake, statements);
    if (!done)
        return tl::unexpected(done.error());
    created += names.first(done->results.size());
    return done->error.isEmpty() ? Result<>() : fail(done->error);
}

} // namespace das
