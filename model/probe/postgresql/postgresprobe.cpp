#include "probe/databases/databaseclient.h"
#include "probe/jdbc/jdbcclient.h"
#include "probe/postgresql/postgrescreation.h"
#include "probe/postgresql/postgresreader.h"
#include "probe/postgresql/postgresrelay.h"
#include "support/text.h"

#include <QJsonArray>

namespace das {

namespace {

/// The test inspects at most this many datasources, because a large cluster has hundreds of local
/// registry databases.
constexpr qsizetype kMaxInspectedDatasources = 50;

/// Reports the server check and the encryption check. Returns false if one of them failed, in which
/// case the remaining checks are skipped.
bool reportHandshake(ProbeRun &run, const DatabaseConnection &server,
                     const PostgresHandshakeResult &handshake)
{
    const PostgresHandshake &observed = handshake ? *handshake : handshake.error().handshake;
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
    const QJsonObject facts{{u"offered"_s, observed.offersTls},
                            {u"used"_s, !observed.tlsVersion.isEmpty()},
                            {u"version"_s, observed.tlsVersion}};
    if (tlsMode.use == TlsMode::Use::Never)
        run.report(kTls, ProbeStatus::Passed, Text::tr("The URL parameters turn off encryption"),
                   {}, facts);
    else if (observed.tlsVersion.isEmpty())
        run.report(kTls, ProbeStatus::Passed, Text::tr("The connection is not encrypted"), {},
                   facts);
    else
        reportEncrypted(
            run, tlsMode, observed.tlsVersion,
            Text::tr(
                "Add sslrootcert with the CA certificate to the JDBC URL, or set sslmode=require"),
            facts);
    return true;
}

/// The state of the sign-ins of all database users of one PostgreSQL server.
struct UserSignIns {
    /// One session for each user whose password may safely be sent to the server.
    QList<SqlSession> sessions;
    /// One error for each user who cannot sign in.
    QList<ProbeFault> failures;
    bool needsScram = false;
};

/// Requests the authentication method of each database user, and adds the methods to
/// `sharedHandshake`. `firstHandshake` is the existing result for the connection's main user.
UserSignIns collectUserSignIns(ProbeRun &run, const ProbeInput &input,
                               const PostgresHandshakeResult &firstHandshake,
                               const QList<DatabasePlace> &places,
                               PostgresHandshake &sharedHandshake)
{
    UserSignIns signIns;
    QStringList seenUsers;
    const auto addUser = [&](const PostgresHandshakeResult &handshake, const QString &user,
                             const QString &password) {
        seenUsers.append(user);
        if (!handshake)
            return signIns.failures.append(handshake.error().fault);
        signIns.sessions.append({handshake->database, user, password, serverInfoQueries(places)});
        sharedHandshake.authMethods.insert(handshake->authMethods);
        signIns.needsScram =
            signIns.needsScram || handshake->greeting.authMethod == PostgresAuthMethod::Scram;
    };
    addUser(firstHandshake, input.plan.connection().user, passwordOf(input));
    for (const DatabasePlace &place : places) {
        if (!seenUsers.contains(place.user))
            addUser(readPostgresGreeting(run, input.plan.connection(), places, place.user),
                    place.user, place.password);
    }
    return signIns;
}

/// Signs in as each user and reports the sign-in check. Returns false if no user could sign in.
bool signIn(ProbeRun &run, const ProbeInput &input, const PostgresHandshake &handshake,
            UserSignIns &signIns, PostgresServer &server)
{
    const DatabaseConnection &connection = input.plan.connection();
    const auto reply = runPostgresSessions(run, connection, handshake, signIns.sessions);
    if (!reply || !reply->hasDriver) {
        run.report(kSignIn, ProbeStatus::Warned, Text::tr("User and databases were not tested"),
                   reply ? Text::tr("Install the package %1, and test again").arg(kPostgresPackage)
                         : reply.error().text());
        return false;
    }
    for (qsizetype i = 0; i < signIns.sessions.size(); ++i) {
        const SqlSession &session = signIns.sessions[i];
        if (const auto fault = postgresSessionFault(run, connection, session, reply->answers[i]))
            signIns.failures.append(*fault);
        else
            parseServerInfo(server, session.user, reply->answers[i]);
    }
    const QStringList users = server.users.keys();
    const ProbeFault fault =
        signIns.failures.value(0, {Text::tr("%1 signed in").arg(listed(users)), {}});
    run.report(kSignIn, signIns.failures.isEmpty() ? ProbeStatus::Passed : ProbeStatus::Failed,
               fault.summary, fault.hint,
               {{u"version"_s, run.quoted(server.version)},
                {u"accounts"_s, QJsonArray::fromStringList(users)}});
    return !users.isEmpty();
}

/// Reads the schema and the privileges of each datasource, signed in as the datasource's user.
void inspectDatasources(ProbeRun &run, const ProbeInput &input, const PostgresHandshake &handshake,
                        PostgresServer &server)
{
    QList<SqlSession> sessions;
    QList<PostgresDatasource *> inspected;
    for (PostgresDatasource &place : server.datasources) {
        if (sessions.size() == kMaxInspectedDatasources ||
            !server.databases.contains(place.database) || !server.users.contains(place.user))
            continue;
        sessions.append({place.database, place.user, place.password, {schemaInfoQuery(place)}});
        inspected.append(&place);
    }
    if (sessions.isEmpty())
        return;
    const auto reply = runPostgresSessions(run, input.plan.connection(), handshake, sessions);
    for (qsizetype i = 0; i < inspected.size(); ++i) {
        const SqlAnswer answer =
            reply ? reply->answers[i] : SqlAnswer{{}, reply.error().text(), {}};
        inspected[i]->schemaState = parseSchemaInfo(answer);
        inspected[i]->fault =
            postgresSessionFault(run, input.plan.connection(), sessions[i], answer)
                .value_or(ProbeFault());
    }
}

void testPostgres(ProbeRun &run, const ProbeInput &input)
{
    const DatabaseConnection &connection = input.plan.connection();
    PostgresServer server;
    const QList<DatabasePlace> places = databasePlaces(input);
    for (const DatabasePlace &place : places)
        server.datasources.append({place});
    const PostgresHandshakeResult firstHandshake =
        readPostgresGreeting(run, connection, places, connection.user);
    if (!reportHandshake(run, connection, firstHandshake))
        return;
    PostgresHandshake handshake =
        firstHandshake ? *firstHandshake : firstHandshake.error().handshake;
    UserSignIns signIns = collectUserSignIns(run, input, firstHandshake, places, handshake);
    QStringList missing;
    if (signIn(run, input, handshake, signIns, server)) {
        inspectDatasources(run, input, handshake, server);
        const CheckResult databases = databasesVerdict(input, server);
        missing = databases.facts[u"missing"_s].toVariant().toStringList();
        report(run, u"databases"_s, databases);
        report(run, u"rights"_s, rightsVerdict(server));
        report(run, u"encoding"_s, encodingVerdict(server));
        report(run, u"settings"_s, settingsVerdict(input, server));
        report(run, u"connections"_s, connectionsVerdict(input, server));
    }
    if (signIns.failures.isEmpty()) {
        CheckResult driver = driverVerdict(input, signIns.needsScram);
        if (driver.status != ProbeStatus::Failed) {
            // With TLS, the JDBC driver connects to the server directly and not through the relay.
            const std::unique_ptr<Relay> relay = handshake.tlsVersion.isEmpty()
                                                     ? postgresRelay(handshake, connection.port)
                                                     : nullptr;
            const auto jdbcResult = jdbcVerdict(run, input, missing, relay ? relay->port() : 0);
            // The other checks have already reached the server, so a timeout caused by a slow start
            // of Java is not reported as a failure.
            if (jdbcResult && run.remainingMs() > 0)
                driver = *jdbcResult;
        }
        report(run, u"driver"_s, driver);
    }
    run.skipRest(Text::tr("Requires the sign-in"));
}

} // namespace

DatabaseClient postgresClient()
{
    return {{}, testPostgres, createPostgresDatabases, createPostgresTables};
}

} // namespace das
