#include "probe/databases/databaseclient.h"
#include "probe/mysql/mysqlcreation.h"
#include "probe/mysql/mysqlreader.h"
#include "probe/mysql/mysqlserver.h"
#include "probe/mysql/mysqlsignin.h"
#include "support/text.h"

namespace das {

namespace {

void reportGreeting(ProbeRun &run, const DatabaseConnection &mysql, const MySqlGreeting &greeting)
{
    run.report(kServer, ProbeStatus::Passed,
               Text::tr("%1 responds: %2").arg(databaseTarget(mysql), greeting.version.text()), {},
               {{u"product"_s, greeting.version.isMariaDb ? u"MariaDB"_s : u"MySQL"_s},
                {u"version"_s, run.quoted(greeting.versionText)},
                {u"authPlugin"_s, run.quoted(greeting.authPlugin)},
                {u"offersTls"_s, greeting.offersTls}});
}

/// The options ask for TLS, and the server has none: reported, and false where nothing can be done
/// beyond.
bool reportTlsNotOffered(ProbeRun &run, const TlsMode &tlsMode)
{
    const QJsonObject facts{{u"offered"_s, false}, {u"used"_s, false}};
    const QString toDo = Text::tr("Turn on TLS on the server, or add useSSL=false to the JDBC URL");
    if (tlsMode.use == TlsMode::Use::Always) {
        run.giveUp(
            kTls,
            {Text::tr("The URL parameters require encryption, which the server does not support"),
             toDo},
            Text::tr("Requires the encryption"), facts);
        return false;
    }
    if (tlsMode.isSaid && tlsMode.use == TlsMode::Use::IfOffered)
        run.report(kTls, ProbeStatus::Warned,
                   Text::tr("The connection is not encrypted: the server does not support it"),
                   toDo, facts);
    else
        run.report(kTls, ProbeStatus::Passed, Text::tr("The connection is not encrypted"), {},
                   facts);
    return true;
}

/// Whether the code is one of the client library, not of the server.
bool isLibraryCode(unsigned code)
{
    return (code >= 2000 && code < 3000) || code >= 5000;
}

void reportTlsOffered(ProbeRun &run, const TlsMode &tlsMode, bool isWanted,
                      const MySqlSession &session)
{
    if (isWanted && isLibraryCode(session.errorCode()))
        return run.report(kTls, ProbeStatus::Skipped,
                          Text::tr("The connection ended before this check"));
    // Once the server has refused the user, the library has forgotten the version.
    const QString version = session.tlsVersion().isEmpty() ? u"TLS"_s : session.tlsVersion();
    const QJsonObject facts{{u"offered"_s, true},
                            {u"used"_s, isWanted},
                            {u"version"_s, session.tlsVersion()},
                            {u"cipher"_s, session.tlsCipher()}};
    if (!isWanted)
        run.report(
            kTls, ProbeStatus::Passed,
            tlsMode.use == TlsMode::Use::Never
                ? Text::tr("The URL parameters turn off encryption, which the server supports")
                : Text::tr(
                      "Connector/J 5.1 encrypts the connection only if the JDBC URL requires it"),
            {}, facts);
    else
        reportEncrypted(run, tlsMode, version,
                        Text::tr("Import it into Java's truststore on each node, or add "
                                 "verifyServerCertificate=false to the JDBC URL"),
                        facts);
}

/// Whether the account can sign in once the connection is encrypted, where the options forbid it.
bool wouldSignInWithTls(ProbeRun &run, MySqlAccount account)
{
    account.withTls = true;
    MySqlSession session(run);
    return session.open(account);
}

void reportRefusal(ProbeRun &run, const ProbeInput &input, const MySqlHandshake &handshake,
                   const MySqlSession &session)
{
    const MySqlAccount account = accountOf(input, handshake);
    const unsigned code = session.errorCode();
    ProbeFault fault = faultOf(session, input, run);
    constexpr unsigned kOnlyEncrypted = 3159;
    if ((code == 1045 || code == kOnlyEncrypted) && handshake.greeting.offersTls &&
        !account.withTls && wouldSignInWithTls(run, account))
        fault = {
            Text::tr("%1 can sign in only over an encrypted connection").arg(account.user),
            usesConnectorJ5(input.plan.connection())
                ? Text::tr("Use Connector/J 5.1.49, and replace useSSL=false in the JDBC URL with "
                           "useSSL=true&verifyServerCertificate=false&enabledTLSProtocols=TLSv1.2")
                : Text::tr("Remove useSSL=false from the JDBC URL")};
    run.giveUp(kSignIn, fault, Text::tr("Requires the sign-in"),
               {{u"errorCode"_s, int(code)}, {u"user"_s, account.user}});
}

/// Signs in; reports the encryption, and a sign-in that came to nothing.
bool signIn(ProbeRun &run, const ProbeInput &input, const MySqlHandshake &handshake,
            MySqlSession &session)
{
    const DatabaseConnection &mysql = input.plan.connection();
    const TlsMode tlsMode = tlsModeOf(mysql.urlOptions, usesConnectorJ5(mysql));
    if (!handshake.greeting.offersTls && !reportTlsNotOffered(run, tlsMode))
        return false;
    const bool isOpen = session.open(accountOf(input, handshake));
    if (!isOpen && !session.isTimeUp() && session.errorCode() == MySqlSession::kNoTls) {
        run.giveUp(kTls, faultOf(session, input, run), Text::tr("Requires the encryption"),
                   {{u"offered"_s, true}});
        return false;
    }
    if (handshake.greeting.offersTls)
        reportTlsOffered(run, tlsMode, usesTls(mysql, handshake.greeting), session);
    if (!isOpen)
        reportRefusal(run, input, handshake, session);
    return isOpen;
}

void reportServer(ProbeRun &run, const ProbeInput &input, const MySqlServer &server)
{
    const CheckResult databases = databasesVerdict(input, server);
    report(run, u"databases"_s, databases);
    if (databases.status == ProbeStatus::Failed)
        run.report(u"rights"_s, ProbeStatus::Skipped, Text::tr("Requires the databases"));
    else
        report(run, u"rights"_s, rightsVerdict(input, server));
    report(run, u"encoding"_s, encodingVerdict(input, server));
    report(run, u"settings"_s, settingsVerdict(input, server));
    report(run, u"connections"_s, connectionsVerdict(input, server));
    report(run, u"driver"_s, driverVerdict(input, server));
}

void testMySql(ProbeRun &run, const ProbeInput &input)
{
    const auto handshake = readMySqlGreeting(run, input.plan.connection());
    if (!handshake)
        return run.giveUp(kServer, handshake.error(), Text::tr("Requires the server"));
    reportGreeting(run, input.plan.connection(), handshake->greeting);
    MySqlSession session(run);
    if (!signIn(run, input, *handshake, session))
        return;
    const std::optional<MySqlServer> server =
        readMySqlServer(session, input, run, handshake->greeting);
    if (!server)
        return run.giveUp(kSignIn, faultOf(session, input, run), Text::tr("Requires the sign-in"),
                          {{u"errorCode"_s, int(session.errorCode())}});
    run.report(kSignIn, ProbeStatus::Passed, Text::tr("Signed in as %1").arg(server->account), {},
               {{u"account"_s, server->account}});
    reportServer(run, input, *server);
}

} // namespace

DatabaseClient mySqlClient()
{
    return {{}, testMySql, createOnMySql, fillOnMySql};
}

} // namespace das
