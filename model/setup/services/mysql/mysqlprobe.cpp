#include "base/pack/jars.h"
#include "base/plan/urloptions.h"
#include "base/support/text.h"
#include "setup/services/databases/administrator.h"
#include "setup/services/databases/databaseclient.h"
#include "setup/services/databases/databasetls.h"
#include "setup/services/databases/nodedrivers.h"
#include "setup/services/mysql/mysqlcreation.h"
#include "setup/services/mysql/mysqldriver.h"
#include "setup/services/mysql/mysqlreader.h"
#include "setup/services/mysql/mysqlsignin.h"
#include "setup/services/mysql/mysqlwrites.h"

namespace das {

namespace {

void reportGreeting(ProbeRun &run, const DatabaseConnection &mysql, const MySqlGreeting &greeting)
{
    run.report(
        CheckId::Server,
        {State::Passed,
         Text::tr("%1 responds: %2").arg(databaseHostAndPort(mysql), greeting.version.text()),
         {},
         {{u"authPlugin"_s, run.redacted(greeting.authPlugin)},
          {u"offersTls"_s, greeting.offersTls}},
         {.product = greeting.version.isMariaDb ? u"MariaDB"_s : u"MySQL"_s,
          .version = run.redacted(greeting.versionText)}});
}

/// Returns whether an error code comes from the client library rather than from the server.
bool isClientLibraryError(unsigned code)
{
    return (code >= 2000 && code < 3000) || code >= 5000;
}

/// Reports that the nodes cannot encrypt as they must, with the fix for that.
void reportUnusableEncryption(ProbeRun &run, const ProbeInput &input, CheckResult failure)
{
    offerWorkingEncryption(failure, input);
    // No other driver would help a URL that turns encryption off.
    if (mySqlTlsModeOfServer(input).policy != TlsMode::Policy::NeverEncrypt)
        tieToDrivers(failure.facts, input);
    run.report(CheckId::Tls, failure);
    run.skipRemainingChecks(Text::tr("Requires the encryption"));
}

/// Reports whether the connections of the nodes are encrypted. `tlsVersion` is empty if they are
/// not.
void reportMySqlTls(ProbeRun &run, const ProbeInput &input, const MySqlGreeting &greeting,
                    const QString &tlsVersion)
{
    const TlsMode tlsMode = mySqlTlsModeOfServer(input);
    const QVariantMap details{{u"offered"_s, greeting.offersTls}, {u"version"_s, tlsVersion}};
    if (!tlsVersion.isEmpty())
        return reportEncryptedConnection(run, tlsMode, tlsVersion, details);
    if (!greeting.offersTls && tlsMode.isSetInUrl &&
        tlsMode.policy == TlsMode::Policy::EncryptIfOffered &&
        !leavesTlsToDriver(input.plan.connection().urlOptions))
        return run.report(
            CheckId::Tls,
            {State::Warning,
             Text::tr("The connection is not encrypted: the server does not support it"),
             Text::tr("Turn on TLS on the server, or add useSSL=false to the JDBC URL"),
             details,
             {.isEncrypted = false}});
    QString reason;
    if (greeting.offersTls)
        reason =
            tlsMode.policy == TlsMode::Policy::NeverEncrypt
                ? Text::tr("The URL parameters turn off encryption, which the server supports")
                : Text::tr("The driver encrypts the connection only if the JDBC URL requires it");
    reportUnencryptedConnection(run, reason, details);
}

constexpr unsigned kAccessDeniedError = 1045;
constexpr unsigned kTlsRequiredError = 3159;

void reportSignInFailure(ProbeRun &run, const ProbeInput &input, const MySqlGreeting &greeting,
                         const MySqlCredentials &credentials, const MySqlSession &session)
{
    const unsigned code = session.errorCode();
    const ProbeError fault = describeLastMySqlError(session, input, run);
    if (!session.isTimeUp() && code == MySqlSession::kTlsError) {
        if (CheckResult failure{State::Error, fault.summary};
            offerOlderDriver(failure, input, greeting.version)) {
            run.report(CheckId::Tls, failure);
            return run.skipRemainingChecks(Text::tr("Requires the encryption"));
        }
        return run.failAndSkipRemaining(CheckId::Tls, fault, Text::tr("Requires the encryption"),
                                        {{u"offered"_s, true}});
    }
    if (credentials.useTls && isClientLibraryError(code))
        run.report(CheckId::Tls, State::NotChecked,
                   Text::tr("The connection ended before this check"));
    else // After a refused sign-in, the client library no longer knows the TLS version.
        reportMySqlTls(run, input, greeting, credentials.useTls ? u"TLS"_s : QString());
    run.failAndSkipRemaining(CheckId::SignIn, fault, Text::tr("Requires the sign-in"),
                             {{u"errorCode"_s, int(code)}, {u"user"_s, credentials.user}});
}

/// Signs `session` in without encryption, as the nodes do, although the server offers it. MySQL
/// gives one error for a wrong password and for a user who needs encryption. An encrypted sign-in
/// comes first to tell them apart, so that a wrong password is sent only once.
bool signInWithoutOfferedTls(ProbeRun &run, const ProbeInput &input, const MySqlGreeting &greeting,
                             const MySqlCredentials &credentials, MySqlSession &session)
{
    MySqlCredentials encrypted = credentials;
    encrypted.useTls = true;
    bool isPasswordRight = false;
    {
        MySqlSession trial(run);
        isPasswordRight = trial.open(encrypted);
        if (!isPasswordRight && trial.errorCode() == kAccessDeniedError) {
            reportSignInFailure(run, input, greeting, credentials, trial);
            return false;
        }
    }
    if (session.open(credentials))
        return true;
    if (session.errorCode() == kTlsRequiredError ||
        (isPasswordRight && session.errorCode() == kAccessDeniedError))
        reportUnusableEncryption(
            run, input,
            {State::Error,
             Text::tr("%1 can sign in only over an encrypted connection").arg(credentials.user)});
    else
        reportSignInFailure(run, input, greeting, credentials, session);
    return false;
}

/// Signs `session` in. On failure, reports all remaining checks and returns false.
bool signIn(ProbeRun &run, const ProbeInput &input, const MySqlHandshake &handshake,
            MySqlSession &session)
{
    for (const QString &path : nodeDriverPaths(input)) {
        if (const JarInfo jar = identifyJar(path); wouldIgnoreSslMode(jar, input)) {
            reportUnusableEncryption(
                run, input,
                {State::Error, Text::tr("%1 ignores the URL parameter sslMode").arg(jar.name())});
            return false;
        }
    }
    const ProbeResult<MySqlCredentials> credentials = prepareMySqlSignIn(run, input, handshake);
    if (!credentials) {
        run.failAndSkipRemaining(
            CheckId::Tls, credentials.error(), Text::tr("Requires the encryption"),
            {{u"offered"_s, handshake.greeting.offersTls}, {u"used"_s, false}});
        return false;
    }
    if (handshake.greeting.offersTls && !credentials->useTls)
        return signInWithoutOfferedTls(run, input, handshake.greeting, *credentials, session);
    if (session.open(*credentials))
        return true;
    reportSignInFailure(run, input, handshake.greeting, *credentials, session);
    return false;
}

/// Reports the encryption and the sign-in as the nodes' `driver` has found them, or else as
/// `session` has. Returns false, after reporting all remaining checks, if one of them has failed.
bool reportConnection(ProbeRun &run, const ProbeInput &input, const MySqlGreeting &greeting,
                      const MySqlSession &session, const DriverTest &driver)
{
    const std::optional<bool> &doesDriverEncrypt = driver.result.facts.isEncrypted;
    const TlsMode tlsMode = mySqlTlsModeOfServer(input);
    if (!doesDriverEncrypt.value_or(true) && !session.tlsVersion().isEmpty() &&
        tlsMode.isSetInUrl) {
        reportUnusableEncryption(
            run, input,
            {.status = State::Error,
             .summary = Text::tr("The driver does not encrypt a connection, although the URL "
                                 "parameters ask for that"),
             .facts = {.isEncrypted = false}});
        return false;
    }
    reportMySqlTls(run, input, greeting,
                   doesDriverEncrypt ? run.redacted(driver.reply.value().tlsVersion)
                                     : session.tlsVersion());
    // The driver also signs in as the users of single databases, whom the session has not tried.
    if (!driver.reply || driver.reply->kind != JdbcReply::Kind::PasswordRefused)
        return true;
    run.failAndSkipRemaining(CheckId::SignIn,
                             {driver.result.summary, Text::tr("Check the user and the password")},
                             Text::tr("Requires the sign-in"));
    return false;
}

void runServerChecks(ProbeRun &run, const ProbeInput &input, const MySqlServer &server)
{
    const CheckResult databasesResult = checkDatabasesExist(input, server);
    reportResult(run, CheckId::Databases,
                 withAdministrator(databasesResult, input, server.administrator));
    if (databasesResult.status == State::Error)
        run.report(CheckId::DatabasePrivileges, State::NotChecked,
                   Text::tr("Requires the databases"));
    else
        reportResult(run, CheckId::DatabasePrivileges, checkPrivileges(input, server));
    reportResult(run, CheckId::CharacterSets, checkCharacterSets(input, server));
    reportResult(run, CheckId::Settings, checkServerSettings(input, server));
    reportResult(run, CheckId::Connections, checkConnectionLimits(input, server));
}

void testMySql(ProbeRun &run, const ProbeInput &planned)
{
    const ProbeInput input = asReadByDrivers(planned);
    const auto handshake = performMySqlHandshake(run, input.plan.connection());
    if (!handshake)
        return run.failAndSkipRemaining(CheckId::Server, handshake.error(),
                                        Text::tr("Requires the server"));
    reportGreeting(run, input.plan.connection(), handshake->greeting);
    MySqlSession session(run);
    if (!signIn(run, input, *handshake, session))
        return;
    std::optional<MySqlServer> server = readMySqlServer(session, input, run, handshake->greeting);
    if (!server) {
        reportMySqlTls(run, input, handshake->greeting, session.tlsVersion());
        return run.failAndSkipRemaining(
            CheckId::SignIn, describeLastMySqlError(session, input, run),
            Text::tr("Requires the sign-in"), {{u"errorCode"_s, int(session.errorCode())}});
    }
    DriverTest driver{{State::NotChecked, {}}};
    if (!input.isQuickTest) {
        // The write comes first, because the driver may use up the time of the session.
        server->testWriteResult = performTestWrite(session, input, run, *server);
        driver = testNodeDrivers(input, [&](const ProbeInput &withDriver) {
            return testMySqlDriver(run, withDriver, *server);
        });
    }
    if (!reportConnection(run, input, handshake->greeting, session, driver))
        return;
    run.report(CheckId::SignIn, State::Passed, Text::tr("Signed in as %1").arg(server->account), {},
               {{u"account"_s, server->account}});
    runServerChecks(run, input, *server);
    reportResult(run, CheckId::Driver, driver.result);
}

ProbeResult<bool> isMySqlPrimary(ProbeRun &run, const ProbeInput &input)
{
    MySqlSession session(run);
    if (const auto greeting = signInToMySql(run, input, session); !greeting)
        return std::unexpected(greeting.error());
    MySqlServer server;
    if (!readMySqlVariables(session, server))
        return std::unexpected(describeLastMySqlError(session, input, run));
    return !server.isVariableOn(u"read_only"_s) && !server.isVariableOn(u"innodb_read_only"_s);
}

bool withholdsMySqlPassword(ProbeRun &run, const ProbeInput &input)
{
    const TlsMode tlsMode = mySqlTlsModeOfServer(input);
    if (tlsMode.policy != TlsMode::Policy::AlwaysEncrypt && !tlsMode.checksCertificate)
        return false;
    const auto credentials = performMySqlHandshake(run, input.plan.connection())
                                 .and_then([&](const MySqlHandshake &handshake) {
                                     return prepareMySqlSignIn(run, input, handshake);
                                 });
    return !credentials && credentials.error().kind == ProbeError::Kind::PasswordWithheld;
}

} // namespace

DatabaseClient mySqlClient()
{
    return {{},
            testMySql,
            createMySqlDatabases,
            createMySqlTables,
            isMySqlPrimary,
            withholdsMySqlPassword};
}

} // namespace das
