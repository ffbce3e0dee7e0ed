#include "setup/services/mysql/mysqlsignin.h"

#include "base/support/text.h"
#include "setup/services/databases/databasehosts.h"
#include "setup/services/databases/databasetls.h"
#include "setup/services/probesocket.h"

#include <QList>

#include <algorithm>

namespace das {

namespace {

std::unexpected<ProbeError> wrongProtocolError(ProbeSocket &socket, const DatabaseConnection &mysql,
                                               QByteArray bytes, const ProbeRun &run)
{
    constexpr qsizetype kResponseExcerptBytes = 40;
    if (bytes.size() <= kMySqlHeaderBytes)
        bytes += socket.readUntil("\n", kResponseExcerptBytes);
    return std::unexpected(
        ProbeError{Text::tr("%1 is not a MySQL server: %2")
                       .arg(databaseHostAndPort(mysql), describeUnexpectedResponse(bytes, run)),
                   Text::tr("Check the port; MySQL's is 3306 by default")});
}

/// Returns the messages for known error codes. Codes from 2000 to 2999 and from 5000 on come from
/// the client library, all others from the server.
const QList<KnownDatabaseError<unsigned>> &knownMySqlErrors()
{
    static const QList<KnownDatabaseError<unsigned>> errors{
        {{1045},
         QT_TRANSLATE_NOOP("das", "Access denied for %1 on %2: wrong user or password"),
         QT_TRANSLATE_NOOP(
             "das",
             "Check both, and whether this user can connect from this computer. Response: %3")},
        {{1698},
         QT_TRANSLATE_NOOP("das", "%1 cannot sign in to %2 with a password"),
         QT_TRANSLATE_NOOP("das", "This user exists only for local sign-in. Create a user with a "
                                  "password for the cluster")},
        {{1130},
         QT_TRANSLATE_NOOP("das", "%2 does not allow connections from this computer"),
         QT_TRANSLATE_NOOP("das", "Create the user for the addresses of all nodes and of this "
                                  "computer: CREATE USER 'name'@'address'. Response: %3")},
        {{1129},
         QT_TRANSLATE_NOOP("das", "%2 blocks this computer after too many connection errors"),
         QT_TRANSLATE_NOOP("das",
                           "Run FLUSH HOSTS on the server, and increase max_connect_errors")},
        {{1040, 1203, 1226},
         QT_TRANSLATE_NOOP("das", "%2 has too many connections"),
         QT_TRANSLATE_NOOP("das",
                           "Increase max_connections, or the limit of the user. Response: %3")},
        {{1044, 1142, 1227},
         QT_TRANSLATE_NOOP("das", "%1 does not have the privileges on %2: %3"),
         QT_TRANSLATE_NOOP(
             "das", "Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user")},
        {{1251, 1275, 2049},
         QT_TRANSLATE_NOOP("das",
                           "The password of %1 has an old format that is no longer supported"),
         QT_TRANSLATE_NOOP("das", "Set the password again with old_passwords=0")},
        {{1820, 1862},
         QT_TRANSLATE_NOOP("das", "The password of %1 has expired"),
         QT_TRANSLATE_NOOP("das", "Set a new password with ALTER USER, without expiry")},
        {{3118, 3955, 4151},
         QT_TRANSLATE_NOOP("das", "The user %1 is locked"),
         QT_TRANSLATE_NOOP("das", "Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3")},
        {{3159},
         QT_TRANSLATE_NOOP("das", "%2 accepts only encrypted connections"),
         QT_TRANSLATE_NOOP("das", "Test the connection on the Databases page, or run `das-setup "
                                  "test`. The test offers a driver and URL parameters that work")},
        {{2058, 2059},
         QT_TRANSLATE_NOOP("das", "%1 uses a sign-in method that is not available here: %3"),
         QT_TRANSLATE_NOOP(
             "das", "Set the user's method to mysql_native_password or caching_sha2_password. The "
                    "latter requires the plugins of MariaDB Connector/C on this computer (on "
                    "Debian: libmariadb3)")},
        // Error 5010 means that the authentication method is not allowed. The text below omits the
        // client library's own message (%3), because that message is garbled.
        {{5010},
         QT_TRANSLATE_NOOP(
             "das",
             "%2 requires a sign-in method for %1 that is not secure, or not supported here"),
         QT_TRANSLATE_NOOP(
             "das", "Set the user's method to mysql_native_password or caching_sha2_password")},
        {{2061},
         QT_TRANSLATE_NOOP("das", "The sign-in of %1 was interrupted: %3"),
         QT_TRANSLATE_NOOP("das", "caching_sha2_password requires TLS, or an RSA key on the server "
                                  "and allowPublicKeyRetrieval=true in the JDBC URL. Or use "
                                  "mysql_native_password for this user")},
        {{2026},
         QT_TRANSLATE_NOOP("das", "Cannot establish an encrypted connection to %2: %3"),
         QT_TRANSLATE_NOOP("das",
                           "Check the server's certificate and tls_version, or replace sslMode "
                           "with useSSL=false in the JDBC URL")},
        {{1047},
         QT_TRANSLATE_NOOP("das", "%2 is currently not connected to its Galera cluster: %3"),
         QT_TRANSLATE_NOOP("das", "Reconnect it, or enter another server of that cluster")},
        {{1053},
         QT_TRANSLATE_NOOP("das", "%2 is shutting down"),
         QT_TRANSLATE_NOOP("das", "Start it, then test again")},
        {{1290, 1792, 1836, 3100},
         QT_TRANSLATE_NOOP("das", "%2 is read-only: %3"),
         QT_TRANSLATE_NOOP("das",
                           "Enter the primary server, not a replica, or turn off read_only")},
        {{1102},
         QT_TRANSLATE_NOOP("das", "%2 does not accept the name: %3"),
         QT_TRANSLATE_NOOP("das", "Use at most 64 letters, digits and underscores")},
        {{2012, 2014, 2027},
         QT_TRANSLATE_NOOP("das", "%2 sends an invalid MySQL response: %3"),
         QT_TRANSLATE_NOOP("das", "Check the port, and proxies or firewalls on the way")},
        {{2002, 2003, 2006, 2013, 2055, 5013, 5014},
         QT_TRANSLATE_NOOP("das", "%2 closed the connection"),
         QT_TRANSLATE_NOOP("das", "Check the error log of the server. Response: %3")},
    };
    return errors;
}

ProbeResult<MySqlHandshake> connectAndReadGreeting(const ProbeRun &run, ProbeSocket &socket,
                                                   const DatabaseConnection &mysql)
{
    const QByteArray header =
        socket.connectToHost() ? socket.read(kMySqlHeaderBytes) : QByteArray();
    if (socket.failure() != SocketFailure::None)
        return std::unexpected(socket.fault(mysql.type->title));
    const qsizetype length = parseGreetingBodyLength(header);
    if (length == 0)
        return wrongProtocolError(socket, mysql, header, run);
    const QByteArray body = socket.read(length);
    if (socket.failure() != SocketFailure::None)
        return std::unexpected(socket.fault(mysql.type->title));
    const Result<MySqlGreeting> greeting = parseGreeting(body);
    if (!greeting)
        return wrongProtocolError(socket, mysql, header + body, run);
    if (greeting->serverErrorCode != 0)
        return std::unexpected(describeMySqlError(greeting->serverErrorCode,
                                                  run.redacted(greeting->refusalReason),
                                                  {mysql.user, databaseHostAndPort(mysql)}));
    return MySqlHandshake{*greeting, socket.address()};
}

/// Returns the SSLRequest packet, after which a server expects the TLS handshake.
QByteArray mySqlTlsRequest()
{
    const QByteArray header = "\x20\0\0\x01"_ba;
    const QByteArray capabilities = "\x01\x8a\0\0"_ba; // Protocol 4.1 with TLS.
    const QByteArray maxPacketLength = "\0\0\0\x01"_ba;
    constexpr char kUtf8CharacterSet = 33;
    constexpr qsizetype kReservedBytes = 23;
    return header + capabilities + maxPacketLength + kUtf8CharacterSet +
           QByteArray(kReservedBytes, '\0');
}

/// Connects to the server without signing in, and returns its verified certificate.
ProbeResult<QByteArray> verifyMySqlCertificate(ProbeRun &run, const DatabaseConnection &mysql,
                                               const TlsMode &tlsMode)
{
    ProbeSocket socket(run, mysql.host.trimmed(), mysql.port, true);
    if (const auto handshake = connectAndReadGreeting(run, socket, mysql); !handshake)
        return std::unexpected(handshake.error());
    if (!socket.write(mySqlTlsRequest()))
        return std::unexpected(socket.fault(mysql.type->title));
    return startDatabaseTls(run, socket, mysql, tlsMode);
}

} // namespace

ProbeResult<MySqlHandshake> performMySqlHandshake(ProbeRun &run, const DatabaseConnection &mysql)
{
    ProbeSocket socket(run, mysql.host.trimmed(), mysql.port);
    return connectAndReadGreeting(run, socket, mysql);
}

ProbeResult<MySqlCredentials> prepareMySqlSignIn(ProbeRun &run, const ProbeInput &input,
                                                 const MySqlHandshake &handshake)
{
    const DatabaseConnection &mysql = input.plan.connection();
    const TlsMode tlsMode = mySqlTlsModeOfServer(input);
    const bool isTlsRequired = tlsMode.policy == TlsMode::Policy::AlwaysEncrypt;
    MySqlCredentials credentials{handshake.address, mysql.port, mysql.user,
                                 mainDatabasePassword(input)};
    if (!handshake.greeting.offersTls) {
        if (!isTlsRequired)
            return credentials;
        return std::unexpected(ProbeError{
            Text::tr("The URL parameters require encryption, which the server does not support"),
            Text::tr("Turn on TLS on the server, or remove these parameters from the JDBC URL"),
            ProbeError::Kind::PasswordWithheld});
    }
    credentials.useTls =
        isTlsRequired || tlsMode.checksCertificate || usesTls(mysql, handshake.greeting);
    if (!tlsMode.checksCertificate)
        return credentials;
    return verifyMySqlCertificate(run, mysql, tlsMode)
        .transform([&](const QByteArray &certificate) {
            credentials.requiredCertificate = certificate;
            return credentials;
        });
}

ProbeResult<MySqlGreeting> signInToMySql(ProbeRun &run, const ProbeInput &input,
                                         MySqlSession &session)
{
    const auto handshake = performMySqlHandshake(run, input.plan.connection());
    if (!handshake)
        return std::unexpected(handshake.error());
    const auto credentials = prepareMySqlSignIn(run, asReadByDrivers(input), *handshake);
    if (!credentials)
        return std::unexpected(credentials.error());
    if (!session.open(*credentials))
        return std::unexpected(describeLastMySqlError(session, input, run));
    return handshake->greeting;
}

ProbeError describeLastMySqlError(const MySqlSession &session, const ProbeInput &input,
                                  const ProbeRun &run)
{
    const DatabaseConnection &mysql = input.plan.connection();
    const SignInContext signInContext{mysql.user, databaseHostAndPort(mysql),
                                      !mainDatabasePassword(input).isEmpty()};
    if (run.isCancelled())
        return {Text::tr("Stopped")};
    if (session.isTimeUp())
        return serverTooSlowError(signInContext.target, run);
    return describeMySqlError(session.errorCode(), session.errorText(), signInContext);
}

ProbeError describeMySqlError(unsigned code, const QString &serverMessage,
                              const SignInContext &signInContext)
{
    // If an authentication plugin is not installed on this computer, the MySQL client library
    // returns the same error code as for a wrong password. Only the message tells the two cases
    // apart.
    if (serverMessage.startsWith("Plugin "_L1) && serverMessage.contains("could not be loaded"_L1))
        return {
            Text::tr("The sign-in was not tested, because a plugin is missing on this computer"),
            Text::tr(
                "Reinstall MariaDB Connector/C, or the portable archive of DAS Setup. Details: %1")
                .arg(serverMessage)};
    if (code == 1045 && !signInContext.wasPasswordGiven)
        return {formatDatabaseErrorText(QT_TRANSLATE_NOOP("das", "%1 needs a password on %2"),
                                        serverMessage, signInContext),
                Text::tr("Enter the password")};
    const auto knownError = std::ranges::find_if(knownMySqlErrors(), [code](const auto &row) {
        return row.codesOrMessageFragments.contains(code);
    });
    if (knownError != knownMySqlErrors().cend())
        return knownError->fault(serverMessage, signInContext);
    return {formatDatabaseErrorText(QT_TRANSLATE_NOOP("das", "Response of %2: %3"), serverMessage,
                                    signInContext),
            Text::tr("Look up error %1 in the server's manual").arg(code)};
}

} // namespace das
