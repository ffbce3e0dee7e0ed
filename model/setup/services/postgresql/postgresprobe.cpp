#include "base/support/text.h"
#include "setup/services/databases/administrator.h"
#include "setup/services/databases/databaseclient.h"
#include "setup/services/databases/databasetls.h"
#include "setup/services/databases/nodedrivers.h"
#include "setup/services/jdbc/jdbcclient.h"
#include "setup/services/postgresql/postgrescreation.h"
#include "setup/services/postgresql/postgresreader.h"
#include "setup/services/postgresql/postgresrelay.h"
#include "setup/services/postgresql/postgreswrites.h"

namespace das {

namespace {

const QString kPostgresTlsQuery =
    u"SELECT pid, version FROM pg_stat_ssl WHERE pid = pg_backend_pid() AND ssl"_s;

/// The maximum number of datasources to inspect. Each node has its own registry database, so a
/// large cluster can have hundreds of datasources.
constexpr qsizetype kMaxInspectedDatasources = 50;

/// Reports whether the server responded and whether the connection is encrypted. If either check
/// fails, skips the remaining checks and returns false.
bool checkReachabilityAndTls(ProbeRun &run, const DatabaseConnection &server,
                             const PostgresHandshakeResult &handshake)
{
    const PostgresHandshake &handshakeDetails =
        handshake ? *handshake : handshake.error().handshake;
    if (!handshake && handshake.error().check == CheckId::Server) {
        run.failAndSkipRemaining(CheckId::Server, handshake.error().fault,
                                 Text::tr("Requires the server"));
        return false;
    }
    run.report(CheckId::Server,
               {State::Passed,
                Text::tr("%1 responds: %2").arg(databaseHostAndPort(server), server.type->title),
                {},
                {},
                {.product = server.type->title}});
    if (!handshake && handshake.error().check == CheckId::Tls) {
        run.failAndSkipRemaining(CheckId::Tls, handshake.error().fault,
                                 Text::tr("Requires the encryption"));
        return false;
    }
    const TlsMode &tlsMode = handshakeDetails.tlsMode;
    const QVariantMap details{{u"offered"_s, handshakeDetails.offersTls},
                              {u"version"_s, handshakeDetails.tlsVersion}};
    if (tlsMode.policy == TlsMode::Policy::NeverEncrypt)
        reportUnencryptedConnection(run, Text::tr("The URL parameters turn off encryption"),
                                    details);
    else if (handshakeDetails.tlsVersion.isEmpty())
        reportUnencryptedConnection(run, {}, details);
    else
        reportEncryptedConnection(run, tlsMode, handshakeDetails.tlsVersion, details);
    return true;
}

/// The sign-ins to attempt, one per database user. A user whose handshake has failed gets an error
/// instead of an attempt.
struct SignInAttempts {
    /// One session for each user whose handshake succeeded.
    QList<SqlSession> sessions;
    /// One error for each user who cannot sign in.
    QList<ProbeError> failures;
    bool needsScram = false;
};

/// Asks the server which authentication method each database user needs, and stores the answers in
/// `combinedHandshake`. Returns the sessions with which the users can then sign in.
SignInAttempts prepareSignInAttempts(ProbeRun &run, const ProbeInput &input,
                                     const PostgresHandshakeResult &mainUserHandshake,
                                     const QList<PlannedDatasource> &datasources,
                                     PostgresHandshake &combinedHandshake)
{
    SignInAttempts signInAttempts;
    QStringList attemptedUsers;
    const auto addSignInAttempt = [&](const PostgresHandshakeResult &handshake, const QString &user,
                                      const QString &password) {
        attemptedUsers.append(user);
        if (!handshake)
            return signInAttempts.failures.append(handshake.error().fault);
        signInAttempts.sessions.append({handshake->database, user, password,
                                        buildServerInfoQueries(datasources),
                                        handshake->fallbackDatabase});
        combinedHandshake.authMethodByUser.insert(handshake->authMethodByUser);
        signInAttempts.needsScram = signInAttempts.needsScram ||
                                    handshake->greeting.authMethod == PostgresAuthMethod::Scram;
    };
    addSignInAttempt(mainUserHandshake, input.plan.connection().user, mainDatabasePassword(input));
    for (const PlannedDatasource &datasource : datasources) {
        if (!attemptedUsers.contains(datasource.user))
            addSignInAttempt(performPostgresHandshake(run, input.plan.connection(), datasources,
                                                      datasource.user),
                             datasource.user, datasource.password);
    }
    return signInAttempts;
}

/// Signs in as each user and reports the outcome to `run`. Returns false if no user could sign in.
bool signIn(ProbeRun &run, const ProbeInput &input, const PostgresHandshake &handshake,
            SignInAttempts &signInAttempts, PostgresServer &server)
{
    const DatabaseConnection &connection = input.plan.connection();
    const auto reply = runPostgresSessions(run, connection, handshake, signInAttempts.sessions);
    if (!reply) {
        run.report(CheckId::SignIn, State::NotChecked,
                   Text::tr("User and databases were not tested"), reply.error().text());
        return false;
    }
    for (qsizetype i = 0; i < signInAttempts.sessions.size(); ++i) {
        const SqlSession &session = signInAttempts.sessions[i];
        if (const auto fault =
                findPostgresSessionError(run, connection, session, reply->sessionResults[i]))
            signInAttempts.failures.append(*fault);
        else
            parseServerInfo(server, session.user, reply->sessionResults[i]);
    }
    const QStringList signedInUsers = server.users.keys();
    const ProbeError fault = signInAttempts.failures.value(
        0, {Text::tr("%1 signed in").arg(abbreviatedList(signedInUsers)), {}});
    run.report(CheckId::SignIn, {signInAttempts.failures.isEmpty() ? State::Passed : State::Error,
                                 fault.summary,
                                 fault.hint,
                                 {{u"accounts"_s, signedInUsers}},
                                 {.version = run.redacted(server.version)}});
    return !signedInUsers.isEmpty();
}

/// Reads the schema and the privileges of each datasource, signed in as the datasource's user.
void inspectDatasources(ProbeRun &run, const ProbeInput &input, const PostgresHandshake &handshake,
                        PostgresServer &server)
{
    QList<SqlSession> sessions;
    QList<PostgresDatasource *> datasourcesToInspect;
    for (PostgresDatasource &datasource : server.datasources) {
        if (sessions.size() == kMaxInspectedDatasources ||
            !server.databases.contains(datasource.database) ||
            !server.users.contains(datasource.user))
            continue;
        sessions.append({datasource.database,
                         datasource.user,
                         datasource.password,
                         {schemaInfoQuery(datasource)}});
        datasourcesToInspect.append(&datasource);
    }
    if (sessions.isEmpty())
        return;
    const auto reply = runPostgresSessions(run, input.plan.connection(), handshake, sessions);
    for (qsizetype i = 0; i < datasourcesToInspect.size(); ++i) {
        const SqlSessionResult sessionResult =
            reply ? reply->sessionResults[i] : SqlSessionResult{{}, reply.error().text(), {}};
        datasourcesToInspect[i]->inspectedSchema = parseSchemaInfo(sessionResult);
        datasourcesToInspect[i]->fault =
            findPostgresSessionError(run, input.plan.connection(), sessions[i], sessionResult)
                .value_or(ProbeError());
    }
}

/// Returns the row of administratorQuery(), or an empty list if there is none or it cannot be read.
QStringList queryAdministrator(ProbeRun &run, const ProbeInput &input,
                               const PostgresHandshake &handshake, const PostgresServer &server)
{
    const DatabaseConnection &connection = input.plan.connection();
    for (const PostgresDatasource &datasource : server.datasources) {
        const std::optional<PostgresSchema> &schema = datasource.inspectedSchema;
        if (datasource.purpose != "users"_L1 || !schema || schema->tableCount == 0)
            continue;
        const SqlSession session{
            datasource.database,
            datasource.user,
            datasource.password,
            {administratorQuery(quotedIdentifier(*connection.type, schema->name))}};
        if (const auto reply = runPostgresSessions(run, connection, handshake, {session}))
            return reply->sessionResults.value(0).rowsPerStatement.value(0).value(0);
    }
    return {};
}

DriverTest testPostgresDriver(ProbeRun &run, const ProbeInput &input,
                              const PostgresHandshake &handshake, bool needsScram,
                              const QStringList &missingDatabaseNames)
{
    if (const std::optional<CheckResult> failure = findDriverWithoutScram(input, needsScram))
        return {*failure};
    if (input.isSpareHost)
        return {{State::NotChecked, Text::tr("The driver connects only to the primary server")}};
    const std::optional<CheckResult> refusal = findRefusedStartupParameter(run, input, handshake);
    if (refusal && refusal->status == State::Error)
        return {*refusal};
    // On an unencrypted connection, a malicious server could obtain the password by requesting a
    // weaker authentication method. The JDBC driver therefore connects through a local proxy (the
    // relay) that blocks such requests.
    const std::unique_ptr<Relay> relay =
        handshake.tlsVersion.isEmpty() ? startPostgresRelay(handshake, input.plan.connection().port)
                                       : nullptr;
    DriverTest test = testWithJdbcDriver(
        run, input,
        {.missingDatabases = missingDatabaseNames,
         .standardDatabase = handshake.database,
         .tlsMode = handshake.tlsMode,
         .tlsQuery = handshake.tlsVersion.isEmpty() ? QString() : kPostgresTlsQuery,
         .relayPort = relay ? relay->port() : 0});
    if (test.result.status == State::Passed)
        test.result.facts.isEncrypted = !test.reply.value().tlsVersion.isEmpty();
    // Whether the driver sends the refused parameter depends on its version.
    if (refusal && test.result.status == State::Error)
        test.result.hint = refusal->hint;
    return refusal && !test.reply ? DriverTest{*refusal} : test;
}

void testPostgres(ProbeRun &run, const ProbeInput &input)
{
    const DatabaseConnection &connection = input.plan.connection();
    PostgresServer server;
    const QList<PlannedDatasource> datasources = plannedDatasources(input);
    for (const PlannedDatasource &datasource : datasources)
        server.datasources.append({datasource});
    const PostgresHandshakeResult mainUserHandshake =
        performPostgresHandshake(run, connection, datasources, connection.user);
    if (!checkReachabilityAndTls(run, connection, mainUserHandshake))
        return;
    PostgresHandshake handshake =
        mainUserHandshake ? *mainUserHandshake : mainUserHandshake.error().handshake;
    SignInAttempts signInAttempts =
        prepareSignInAttempts(run, input, mainUserHandshake, datasources, handshake);
    if (!signIn(run, input, handshake, signInAttempts, server))
        return run.skipRemainingChecks(Text::tr("Requires the sign-in"));
    inspectDatasources(run, input, handshake, server);
    const CheckResult databasesResult = checkDatabasesExist(input, server);
    reportResult(run, CheckId::Databases,
                 withAdministrator(databasesResult, input,
                                   queryAdministrator(run, input, handshake, server)));
    reportResult(run, CheckId::DatabasePrivileges, checkPrivileges(server));
    reportResult(run, CheckId::CharacterSets, checkCharacterSets(server));
    testWritesAndPreparedStatements(run, input, handshake, server);
    reportResult(run, CheckId::Settings, checkServerSettings(input, server));
    reportResult(run, CheckId::Connections, checkConnectionLimits(input, server));
    const auto testDriver = [&](const ProbeInput &withDriver) {
        return testPostgresDriver(
            run, withDriver, handshake, signInAttempts.needsScram,
            databasesResult.facts.databases.value_or(DatabaseInventory()).missing);
    };
    if (signInAttempts.failures.isEmpty() && !input.isQuickTest)
        reportResult(run, CheckId::Driver, testNodeDrivers(input, testDriver).result);
    run.skipRemainingChecks(Text::tr("Requires the sign-in"));
}

ProbeResult<bool> isPostgresPrimary(ProbeRun &run, const ProbeInput &input)
{
    const DatabaseConnection &connection = input.plan.connection();
    const PostgresHandshakeResult handshake =
        performPostgresHandshake(run, connection, plannedDatasources(input), connection.user);
    if (!handshake)
        return std::unexpected(handshake.error().fault);
    const SqlSession session{handshake->database,
                             connection.user,
                             mainDatabasePassword(input),
                             {u"SHOW transaction_read_only"_s},
                             handshake->fallbackDatabase};
    const auto reply = runPostgresSessions(run, connection, *handshake, {session});
    if (!reply)
        return std::unexpected(ProbeError{reply.error().text()});
    const SqlSessionResult &result = reply->sessionResults.first();
    if (const auto fault = findPostgresSessionError(run, connection, session, result))
        return std::unexpected(*fault);
    return result.rowsPerStatement.value(0).value(0).value(0) == "off"_L1;
}

bool withholdsPostgresPassword(ProbeRun &run, const ProbeInput &input)
{
    const DatabaseConnection &connection = input.plan.connection();
    const PostgresHandshakeResult handshake =
        performPostgresHandshake(run, connection, plannedDatasources(input), connection.user);
    return !handshake && handshake.error().fault.kind == ProbeError::Kind::PasswordWithheld;
}

} // namespace

DatabaseClient postgresClient()
{
    return {{},
            testPostgres,
            createPostgresDatabases,
            createPostgresTables,
            isPostgresPrimary,
            withholdsPostgresPassword};
}

} // namespace das
