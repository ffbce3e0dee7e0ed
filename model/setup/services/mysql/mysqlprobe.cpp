#include "base/support/text.h"
#include "setup/services/databases/administrator.h"
#include "setup/services/databases/databaseclient.h"
#include "setup/services/databases/databasetls.h"
#include "setup/services/databases/nodedrivers.h"
#include "setup/services/mysql/mysqlcreation.h"
#include "setup/services/mysql/mysqlreader.h"
#include "setup/services/mysql/mysqlserver.h"
#include "setup/services/mysql/mysqlsignin.h"
#include "setup/services/mysql/mysqlwrites.h"

namespace das {

namespace {

void reportGreeting(ProbeRun &run, const DatabaseConnection &mysql, const MySqlGreeting &greeting)
{
    run.report(
        CheckId::Server,
        {ProbeStatus::Passed,
         Text::tr("%1 responds: %2").arg(databaseHostAndPort(mysql), greeting.version.text()),
         {},
         {{u"authPlugin"_s, run.redacted(greeting.authPlugin)},
          {u"offersTls"_s, greeting.offersTls}},
         {.product = greeting.version.isMariaDb ? u"MariaDB"_s : u"MySQL"_s,
          .version = run.redacted(greeting.versionText)}});
}

void reportTlsNotOffered(ProbeRun &run, const TlsMode &tlsMode)
{
    const QVariantMap details{{u"offered"_s, false}};
    const QString hint = Text::tr("Turn on TLS on the server, or add useSSL=false to the JDBC URL");
    if (tlsMode.isSetInUrl && tlsMode.policy == TlsMode::Policy::EncryptIfOffered)
        run.report(CheckId::Tls,
                   {ProbeStatus::Warned,
                    Text::tr("The connection is not encrypted: the server does not support it"),
                    hint,
                    details,
                    {.isEncrypted = false}});
    else
        reportUnencryptedConnection(run, {}, details);
}

/// Returns whether an error code comes from the client library rather than from the server.
bool isClientLibraryError(unsigned code)
{
    return (code >= 2000 && code < 3000) || code >= 5000;
}

void reportTlsOffered(ProbeRun &run, const TlsMode &tlsMode, bool driverUsesTls,
                      const MySqlSession &session)
{
    if (driverUsesTls && isClientLibraryError(session.errorCode()))
        return run.report(CheckId::Tls, ProbeStatus::Skipped,
                          Text::tr("The connection ended before this check"));
    // After a rejected sign-in, the MySQL client library no longer knows which TLS version was
    // used. In that case, report just "TLS" without a version number.
    const QString version = session.tlsVersion().isEmpty() ? u"TLS"_s : session.tlsVersion();
    const QVariantMap details{{u"offered"_s, true},
                              {u"version"_s, session.tlsVersion()},
                              {u"cipher"_s, session.tlsCipher()}};
    if (!driverUsesTls)
        reportUnencryptedConnection(
            run,
            tlsMode.policy == TlsMode::Policy::NeverEncrypt
                ? Text::tr("The URL parameters turn off encryption, which the server supports")
                : Text::tr(
                      "Connector/J 5.1 encrypts the connection only if the JDBC URL requires it"),
            details);
    else
        reportEncryptedConnection(run, tlsMode, version, details);
}

/// Returns whether the user can sign in if the connection is encrypted.
bool canSignInWithTls(ProbeRun &run, MySqlCredentials credentials)
{
    credentials.useTls = true;
    MySqlSession session(run);
    return session.open(credentials);
}

void reportSignInFailure(ProbeRun &run, const ProbeInput &input, const MySqlHandshake &handshake,
                         const MySqlCredentials &credentials, const MySqlSession &session)
{
    const unsigned code = session.errorCode();
    ProbeError fault = describeLastMySqlError(session, input, run);
    constexpr unsigned kTlsRequiredError = 3159;
    if ((code == 1045 || code == kTlsRequiredError) && handshake.greeting.offersTls &&
        !credentials.useTls && canSignInWithTls(run, credentials))
        fault = {
            Text::tr("%1 can sign in only over an encrypted connection").arg(credentials.user),
            usesConnectorJ5(input.plan.connection())
                ? Text::tr("Use Connector/J 5.1.49, and replace useSSL=false in the JDBC URL with "
                           "useSSL=true&verifyServerCertificate=false&enabledTLSProtocols=TLSv1.2")
                : Text::tr("Remove useSSL=false from the JDBC URL")};
    run.failAndSkipRemaining(CheckId::SignIn, fault, Text::tr("Requires the sign-in"),
                             {{u"errorCode"_s, int(code)}, {u"user"_s, credentials.user}});
}

/// Signs in and reports whether the connection is encrypted. On failure, reports the error and
/// returns false.
bool signIn(ProbeRun &run, const ProbeInput &input, const MySqlHandshake &handshake,
            MySqlSession &session)
{
    const ProbeResult<MySqlCredentials> credentials = prepareMySqlSignIn(run, input, handshake);
    if (!credentials) {
        run.failAndSkipRemaining(
            CheckId::Tls, credentials.error(), Text::tr("Requires the encryption"),
            {{u"offered"_s, handshake.greeting.offersTls}, {u"used"_s, false}});
        return false;
    }
    const TlsMode tlsMode = mySqlTlsModeOfServer(input);
    if (!handshake.greeting.offersTls)
        reportTlsNotOffered(run, tlsMode);
    const bool isSignedIn = session.open(*credentials);
    if (!isSignedIn && !session.isTimeUp() && session.errorCode() == MySqlSession::kTlsError) {
        run.failAndSkipRemaining(CheckId::Tls, describeLastMySqlError(session, input, run),
                                 Text::tr("Requires the encryption"), {{u"offered"_s, true}});
        return false;
    }
    if (handshake.greeting.offersTls)
        reportTlsOffered(run, tlsMode, credentials->useTls, session);
    if (!isSignedIn)
        reportSignInFailure(run, input, handshake, *credentials, session);
    return isSignedIn;
}

void runServerChecks(ProbeRun &run, const ProbeInput &input, const MySqlServer &server)
{
    const CheckResult databasesResult = checkDatabasesExist(input, server);
    reportResult(run, CheckId::Databases,
                 withAdministrator(databasesResult, input, server.administrator));
    if (databasesResult.status == ProbeStatus::Failed)
        run.report(CheckId::DatabasePrivileges, ProbeStatus::Skipped,
                   Text::tr("Requires the databases"));
    else
        reportResult(run, CheckId::DatabasePrivileges, checkPrivileges(input, server));
    reportResult(run, CheckId::CharacterSets, checkCharacterSets(input, server));
    reportResult(run, CheckId::Settings, checkServerSettings(input, server));
    reportResult(run, CheckId::Connections, checkConnectionLimits(input, server));
    reportResult(run, CheckId::Driver,
                 judgeNodeDrivers(input, [&server](const ProbeInput &withDriver) {
                     return checkJdbcDriver(withDriver, server);
                 }));
}

void testMySql(ProbeRun &run, const ProbeInput &input)
{
    const auto handshake = performMySqlHandshake(run, input.plan.connection());
    if (!handshake)
        return run.failAndSkipRemaining(CheckId::Server, handshake.error(),
                                        Text::tr("Requires the server"));
    reportGreeting(run, input.plan.connection(), handshake->greeting);
    MySqlSession session(run);
    if (!signIn(run, input, *handshake, session))
        return;
    std::optional<MySqlServer> server = readMySqlServer(session, input, run, handshake->greeting);
    if (!server)
        return run.failAndSkipRemaining(
            CheckId::SignIn, describeLastMySqlError(session, input, run),
            Text::tr("Requires the sign-in"), {{u"errorCode"_s, int(session.errorCode())}});
    run.report(CheckId::SignIn, ProbeStatus::Passed,
               Text::tr("Signed in as %1").arg(server->account), {},
               {{u"account"_s, server->account}});
    server->testWriteResult = performTestWrite(session, input, run, *server);
    runServerChecks(run, input, *server);
}

ProbeResult<bool> isMySqlPrimary(ProbeRun &run, const ProbeInput &input)
{
    MySqlSession session(run);
    if (const auto greeting = signInToMySql(run, input, session); !greeting)
        return tl::unexpected(greeting.error());
    MySqlServer server;
    if (!readMySqlVariables(session, server))
        return tl::unexpected(describeLastMySqlError(session, input, run));
    return !server.isVariableOn(u"read_only"_s) && !server.isVariableOn(u"innodb_read_only"_s);
}

} // namespace

DatabaseClient mySqlClient()
{
    return {{}, testMySql, createMySqlDatabases, createMySqlTables, isMySqlPrimary};
}

} // namespace das
