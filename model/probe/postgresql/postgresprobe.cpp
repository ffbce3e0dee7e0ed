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
    const PostgresHandshake &handshakeSoFar = handshake ? *handshake : handshake.error().handshake;
    if (!handshake && handshake.error().check == kServerCheck) {
        run.failAndSkipRemaining(kServerCheck, handshake.error().fault,
                                 Text::tr("Requires the server"));
        return false;
    }
    run.report(kServerCheck, ProbeStatus::Passed,
               Text::tr("%1 responds: %2").arg(databaseTarget(server), server.type->title), {},
               {{u"product"_s, server.type->title}});
    if (!handshake && handshake.error().check == kTlsCheck) {
        run.failAndSkipRemaining(kTlsCheck, handshake.error().fault,
                                 Text::tr("Requires the encryption"));
        return false;
    }
    const TlsMode tlsMode = postgresTlsMode(server.urlOptions);
    const QJsonObject facts{{u"offered"_s, handshakeSoFar.offersTls},
                            {u"used"_s, !handshakeSoFar.tlsVersion.isEmpty()},
                            {u"version"_s, handshakeSoFar.tlsVersion}};
    if (tlsMode.use == TlsMode::Use::Never)
        run.report(kTlsCheck, ProbeStatus::Passed,
                   Text::tr("The URL parameters turn off encryption"), {}, facts);
    else if (handshakeSoFar.tlsVersion.isEmpty())
        run.report(kTlsCheck, ProbeStatus::Passed, Text::tr("The connection is not encrypted"), {},
                   facts);
    else
        reportEncrypted(
            run, tlsMode, handshakeSoFar.tlsVersion,
            Text::tr(
                "Add sslrootcert with the CA certificate to the JDBC URL, or set sslmode=require"),
            facts);
    return true;
}

/// The sign-in attempts to make on one PostgreSQL server, and the errors of the users who cannot
/// sign in.
struct UserSignIns {
    /// One session for each user whose password may safely be sent to the server.
    QList<SqlSession> sessions;
    /// One error for each user who cannot sign in.
    QList<ProbeFault> failures;
    bool needsScram = false;
};

/// Asks the server which authentication method each database user must use, and records the methods
/// in `combinedHandshake`. `firstHandshake` already contains the response for the main user.
UserSignIns collectUserSignIns(ProbeRun &run, const ProbeInput &input,
                               const PostgresHandshakeResult &firstHandshake,
                               const QList<PlannedDatasource> &datasources,
                               PostgresHandshake &combinedHandshake)
{
    UserSignIns signIns;
    QStringList seenUsers;
    const auto addUser = [&](const PostgresHandshakeResult &handshake, const QString &user,
                             const QString &password) {
        seenUsers.append(user);
        if (!handshake)
            return signIns.failures.append(handshake.error().fault);
        signIns.sessions.append(
            {handshake->database, user, password, serverInfoQueries(datasources)});
        combinedHandshake.authMethods.insert(handshake->authMethods);
        signIns.needsScram =
            signIns.needsScram || handshake->greeting.authMethod == PostgresAuthMethod::Scram;
    };
    addUser(firstHandshake, input.plan.connection().user, connectionPassword(input));
    for (const PlannedDatasource &datasource : datasources) {
        if (!seenUsers.contains(datasource.user))
            addUser(
                readPostgresGreeting(run, input.plan.connection(), datasources, datasource.user),
                datasource.user, datasource.password);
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
        run.report(
            kSignInCheck, ProbeStatus::Warned, Text::tr("User and databases were not tested"),
            reply ? Text::tr("Install the package %1, and test again").arg(kPostgresDriverPackage)
                  : reply.error().text());
        return false;
    }
    for (qsizetype i = 0; i < signIns.sessions.size(); ++i) {
        const SqlSession &session = signIns.sessions[i];
        if (const auto fault =
                postgresSessionFault(run, connection, session, reply->sessionResults[i]))
            signIns.failures.append(*fault);
        else
            parseServerInfo(server, session.user, reply->sessionResults[i]);
    }
    const QStringList users = server.users.keys();
    const ProbeFault fault =
        signIns.failures.value(0, {Text::tr("%1 signed in").arg(abbreviatedList(users)), {}});
    run.report(kSignInCheck, signIns.failures.isEmpty() ? ProbeStatus::Passed : ProbeStatus::Failed,
               fault.summary, fault.hint,
               {{u"version"_s, run.redacted(server.version)},
                {u"accounts"_s, QJsonArray::fromStringList(users)}});
    return !users.isEmpty();
}

/// Reads the schema and the privileges of each datasource, signed in as the datasource's user.
void inspectDatasources(ProbeRun &run, const ProbeInput &input, const PostgresHandshake &handshake,
                        PostgresServer &server)
{
    QList<SqlSession> sessions;
    QList<PostgresDatasource *> inspectedDatasources;
    for (PostgresDatasource &datasource : server.datasources) {
        if (sessions.size() == kMaxInspectedDatasources ||
            !server.databases.contains(datasource.database) ||
            !server.users.contains(datasource.user))
            continue;
        sessions.append({datasource.database,
                         datasource.user,
                         datasource.password,
                         {schemaInfoQuery(datasource)}});
        inspectedDatasources.append(&datasource);
    }
    if (sessions.isEmpty())
        return;
    const auto reply = runPostgresSessions(run, input.plan.connection(), handshake, sessions);
    for (qsizetype i = 0; i < inspectedDatasources.size(); ++i) {
        const SqlSessionResult outcome =
            reply ? reply->sessionResults[i] : SqlSessionResult{{}, reply.error().text(), {}};
        inspectedDatasources[i]->schemaState = parseSchemaInfo(outcome);
        inspectedDatasources[i]->fault =
            postgresSessionFault(run, input.plan.connection(), sessions[i], outcome)
                .value_or(ProbeFault());
    }
}

void testPostgres(ProbeRun &run, const ProbeInput &input)
{
    const DatabaseConnection &connection = input.plan.connection();
    PostgresServer server;
    const QList<PlannedDatasource> datasources = plannedDatasources(input);
    for (const PlannedDatasource &datasource : datasources)
        server.datasources.append({datasource});
    const PostgresHandshakeResult firstHandshake =
        readPostgresGreeting(run, connection, datasources, connection.user);
    if (!reportHandshake(run, connection, firstHandshake))
        return;
    PostgresHandshake handshake =
        firstHandshake ? *firstHandshake : firstHandshake.error().handshake;
    UserSignIns signIns = collectUserSignIns(run, input, firstHandshake, datasources, handshake);
    QStringList missing;
    if (signIn(run, input, handshake, signIns, server)) {
        inspectDatasources(run, input, handshake, server);
        const CheckResult databases = checkDatabasesExist(input, server);
        missing = databases.facts[u"missing"_s].toVariant().toStringList();
        reportResult(run, u"databases"_s, databases);
        reportResult(run, u"rights"_s, checkPrivileges(server));
        reportResult(run, u"encoding"_s, checkCharacterSets(server));
        reportResult(run, u"settings"_s, checkServerSettings(input, server));
        reportResult(run, u"connections"_s, checkConnectionLimits(input, server));
    }
    if (signIns.failures.isEmpty()) {
        CheckResult driver = checkJdbcDriver(input, signIns.needsScram);
        if (driver.status != ProbeStatus::Failed) {
            // The local relay, which protects the password from an authentication downgrade, is
            // only used without TLS. With TLS, the JDBC driver connects to the server directly.
            const std::unique_ptr<Relay> relay = handshake.tlsVersion.isEmpty()
                                                     ? postgresRelay(handshake, connection.port)
                                                     : nullptr;
            const auto jdbcResult =
                testWithJdbcDriver(run, input, missing, relay ? relay->port() : 0);
            // The other checks have already reached the server, so a timeout caused by a slow start
            // of Java is not reported as a failure.
            if (jdbcResult && run.remainingMs() > 0)
                driver = *jdbcResult;
        }
        reportResult(run, u"driver"_s, driver);
    }
    run.skipRest(Text::tr("Requires the sign-in"));
}

} // namespace

DatabaseClient postgresClient()
{
    return {{}, testPostgres, createPostgresDatabases, createPostgresTables};
}

} // namespace das
