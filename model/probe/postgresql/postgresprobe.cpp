#include "probe/databases/databaseclient.h"
#include "probe/jdbc/jdbcclient.h"
#include "probe/postgresql/postgrescreation.h"
#include "probe/postgresql/postgresreader.h"
#include "probe/postgresql/postgresrelay.h"
#include "support/text.h"

#include <QJsonArray>

namespace das {

namespace {

/// Of hundreds of nodes' own databases these speak for all.
constexpr qsizetype kMaxLookedInto = 50;

/// Reports the server and its encryption; false where nothing can be done beyond.
bool reportHandshake(ProbeRun &run, const DatabaseConnection &server,
                     const PostgresHandshakeResult &handshake)
{
    const PostgresHandshake &seen = handshake ? *handshake : handshake.error().handshake;
    if (!handshake && handshake.error().check == kServer) {
        run.giveUp(kServer, handshake.error().fault, Text::tr("Requires the server"));
        return false;
    }
    run.report(kServer, ProbeStatus::Passed,
               Text::tr("%1 responds: %2").arg(databaseTarget(server), server.type->title), {},
               {{u"product"_s, server.type->title}});
    if (!handshake && handshake.error().check == kTls) {
        run.giveUp(kTls, handshake.error().fault, Text::tr("Requires the encryption"));
        return false;
    }
    const TlsMode tlsMode = postgresTlsMode(server.urlOptions);
    const QJsonObject facts{{u"offered"_s, seen.offersTls},
                            {u"used"_s, !seen.tlsVersion.isEmpty()},
                            {u"version"_s, seen.tlsVersion}};
    if (tlsMode.use == TlsMode::Use::Never)
        run.report(kTls, ProbeStatus::Passed, Text::tr("The URL parameters turn off encryption"),
                   {}, facts);
    else if (seen.tlsVersion.isEmpty())
        run.report(kTls, ProbeStatus::Passed, Text::tr("The connection is not encrypted"), {},
                   facts);
    else
        reportEncrypted(
            run, tlsMode, seen.tlsVersion,
            Text::tr(
                "Add sslrootcert with the CA certificate to the JDBC URL, or set sslmode=require"),
            facts);
    return true;
}

/// The accounts of a server.
struct Accounts {
    QList<SqlSession> sessions; ///< of those that a password may be sent for
    QList<ProbeFault> refused;  ///< why others do not get in
    bool needScram = false;
};

/// Asks how each account signs in, that of the connection first.
Accounts readAllGreetings(ProbeRun &run, const ProbeInput &input,
                          const PostgresHandshakeResult &first, const QList<DatabasePlace> &places,
                          PostgresHandshake &common)
{
    Accounts accounts;
    QStringList known;
    const auto add = [&](const PostgresHandshakeResult &handshake, const QString &user,
                         const QString &password) {
        known.append(user);
        if (!handshake)
            return accounts.refused.append(handshake.error().fault);
        accounts.sessions.append({handshake->database, user, password, serverQuestions(places)});
        common.signIns.insert(handshake->signIns);
        accounts.needScram =
            accounts.needScram || handshake->greeting.signIn == PostgresSignIn::Scram;
    };
    add(first, input.plan.connection().user, passwordOf(input));
    for (const DatabasePlace &place : places) {
        if (!known.contains(place.user))
            add(readPostgresGreeting(run, input.plan.connection(), places, place.user), place.user,
                place.password);
    }
    return accounts;
}

/// Signs all accounts in; false where the test cannot go on.
bool signIn(ProbeRun &run, const ProbeInput &input, const PostgresHandshake &handshake,
            Accounts &accounts, PostgresServer &server)
{
    const DatabaseConnection &connection = input.plan.connection();
    const auto reply = askPostgres(run, connection, handshake, accounts.sessions);
    if (!reply || !reply->hasDriver) {
        run.report(kSignIn, ProbeStatus::Warned, Text::tr("User and databases were not tested"),
                   reply ? Text::tr("Install the package %1, and test again").arg(kPostgresPackage)
                         : reply.error().text());
        return false;
    }
    for (qsizetype i = 0; i < accounts.sessions.size(); ++i) {
        const SqlSession &session = accounts.sessions[i];
        if (const auto fault = faultOf(run, connection, session, reply->answers[i]))
            accounts.refused.append(*fault);
        else
            readServer(server, session.user, reply->answers[i]);
    }
    const QStringList users = server.accounts.keys();
    const ProbeFault fault =
        accounts.refused.value(0, {Text::tr("%1 signed in").arg(listed(users)), {}});
    run.report(kSignIn, accounts.refused.isEmpty() ? ProbeStatus::Passed : ProbeStatus::Failed,
               fault.summary, fault.hint,
               {{u"version"_s, run.quoted(server.version)},
                {u"accounts"_s, QJsonArray::fromStringList(users)}});
    return !users.isEmpty();
}

/// Looks into each database with the account that will use it.
void readPlaces(ProbeRun &run, const ProbeInput &input, const PostgresHandshake &handshake,
                PostgresServer &server)
{
    QList<SqlSession> sessions;
    QList<PostgresPlace *> asked;
    for (PostgresPlace &place : server.places) {
        if (sessions.size() == kMaxLookedInto || !server.databases.contains(place.database) ||
            !server.accounts.contains(place.user))
            continue;
        sessions.append({place.database, place.user, place.password, {schemaQuestion(place)}});
        asked.append(&place);
    }
    if (sessions.isEmpty())
        return;
    const auto reply = askPostgres(run, input.plan.connection(), handshake, sessions);
    for (qsizetype i = 0; i < asked.size(); ++i) {
        const SqlAnswer answer =
            reply ? reply->answers[i] : SqlAnswer{{}, reply.error().text(), {}};
        asked[i]->found = readSchema(answer);
        asked[i]->fault =
            faultOf(run, input.plan.connection(), sessions[i], answer).value_or(ProbeFault());
    }
}

void testPostgres(ProbeRun &run, const ProbeInput &input)
{
    const DatabaseConnection &connection = input.plan.connection();
    PostgresServer server;
    const QList<DatabasePlace> places = databasePlaces(input);
    for (const DatabasePlace &place : places)
        server.places.append({place});
    const PostgresHandshakeResult first =
        readPostgresGreeting(run, connection, places, connection.user);
    if (!reportHandshake(run, connection, first))
        return;
    PostgresHandshake handshake = first ? *first : first.error().handshake;
    Accounts accounts = readAllGreetings(run, input, first, places, handshake);
    QStringList missing;
    if (signIn(run, input, handshake, accounts, server)) {
        readPlaces(run, input, handshake, server);
        const CheckResult databases = databasesVerdict(input, server);
        missing = databases.facts[u"missing"_s].toVariant().toStringList();
        report(run, u"databases"_s, databases);
        report(run, u"rights"_s, rightsVerdict(server));
        report(run, u"encoding"_s, encodingVerdict(server));
        report(run, u"settings"_s, settingsVerdict(input, server));
        report(run, u"connections"_s, connectionsVerdict(input, server));
    }
    if (accounts.refused.isEmpty()) {
        CheckResult driver = driverVerdict(input, accounts.needScram);
        if (driver.status != ProbeStatus::Failed) {
            // What encrypts speaks to the server itself.
            const std::unique_ptr<Relay> relay = handshake.tlsVersion.isEmpty()
                                                     ? postgresRelay(handshake, connection.port)
                                                     : nullptr;
            const auto tried = jdbcVerdict(run, input, missing, relay ? relay->port() : 0);
            // The server has proved itself: a slow start of Java says nothing against it.
            if (tried && run.remainingMs() > 0)
                driver = *tried;
        }
        report(run, u"driver"_s, driver);
    }
    run.skipRest(Text::tr("Requires the sign-in"));
}

} // namespace

DatabaseClient postgresClient()
{
    return {{}, testPostgres, createOnPostgres, fillOnPostgres};
}

} // namespace das
