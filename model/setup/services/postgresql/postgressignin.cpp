#include "setup/services/postgresql/postgressignin.h"

#include "base/support/bigendian.h"
#include "base/support/text.h"
#include "setup/rules/ruletools.h"
#include "setup/services/databases/databasetls.h"
#include "setup/services/hostaddress.h"
#include "setup/services/pings.h"

#include <QDir>
#include <QFileInfo>
#include <QUrl>
#include <QtEndian>

#include <algorithm>

namespace das {

namespace {

/// The longest first response of a server that is accepted, in bytes.
constexpr quint32 kMaxServerGreetingBytes = 16 * 1024;
constexpr quint32 kProtocolVersion3 = 3 << 16;
constexpr quint32 kSslRequestCode = 80877103;

QByteArray withLengthPrefix(const QByteArray &body)
{
    return bigEndianBytes(quint32(body.size()) + 4) + body;
}

/// Parses an ErrorResponse. Each field starts with a letter: M for the message, C for the SQL
/// state.
PostgresGreeting parseErrorResponse(const QByteArray &body)
{
    PostgresGreeting greeting;
    for (const QByteArray &field : body.split('\0')) {
        if (field.startsWith('M'))
            greeting.refusalReason = QString::fromUtf8(field.mid(1));
        else if (field.startsWith('C'))
            greeting.sqlState = QString::fromUtf8(field.mid(1));
    }
    if (greeting.refusalReason.isEmpty())
        greeting.refusalReason = u"?"_s;
    return greeting;
}

/// The SQL state with which the server reports that pg_hba.conf has no entry for the user, address
/// and database.
const QString kNoHbaEntrySqlState{u"28000"_s};

/// Returns the messages for known errors. The driver gives no SQL state for a failed sign-in, so
/// those errors are also recognised by their English text.
const QList<KnownDatabaseError<QLatin1StringView>> &knownPostgresErrors()
{
    static const QList<KnownDatabaseError<QLatin1StringView>> errors{
        {{"no password supplied"_L1, "empty password"_L1},
         QT_TRANSLATE_NOOP("das", "%1 needs a password on %2"),
         QT_TRANSLATE_NOOP("das", "Enter the password")},
        {{QLatin1StringView(kAuthDowngradeMessage)},
         QT_TRANSLATE_NOOP(
             "das", "%2 now requests the password of %1 with a weaker method. It was not sent"),
         QT_TRANSLATE_NOOP("das", "Make sure that this is your server. Use one method for all "
                                  "databases in pg_hba.conf")},
        {{QLatin1StringView(kChangedCertificateMessage)},
         QT_TRANSLATE_NOOP("das", "%2 now presents another certificate than the verified one. The "
                                  "password of %1 was not sent"),
         QT_TRANSLATE_NOOP(
             "das",
             "Make sure that this is your server, and that its address leads to only one server")},
        {{"not permitted to log in"_L1},
         QT_TRANSLATE_NOOP("das", "The role %1 cannot sign in"),
         QT_TRANSLATE_NOOP("das", "Ask an administrator to run ALTER ROLE ... LOGIN for it")},
        {{"28000"_L1, "pg_hba.conf"_L1},
         QT_TRANSLATE_NOOP("das", "%2 does not allow %1 to connect from this computer"),
         QT_TRANSLATE_NOOP("das", "Add the addresses of all nodes and of this computer to "
                                  "pg_hba.conf, and reload the server. Response: %3")},
        {{"53300"_L1, "too many c"_L1, "connection slots"_L1},
         QT_TRANSLATE_NOOP("das", "%2 has too many connections"),
         QT_TRANSLATE_NOOP(
             "das",
             "Increase max_connections, or the limit of the user or database. Response: %3")},
        {{"57P03"_L1, "57P01"_L1, "database system is"_L1},
         QT_TRANSLATE_NOOP("das", "%2 does not accept connections now: %3"),
         QT_TRANSLATE_NOOP("das", "Wait until it has started, then test again")},
        {{"42501"_L1, "permission denied"_L1, "must be "_L1},
         QT_TRANSLATE_NOOP("das", "%1 does not have the privileges on %2: %3"),
         QT_TRANSLATE_NOOP("das", "Ask an administrator to do it, or to grant the privileges")},
        {{"25006"_L1},
         QT_TRANSLATE_NOOP("das", "%2 is read-only: %3"),
         QT_TRANSLATE_NOOP("das", "Enter the primary server, not a standby")},
        {{"28P01"_L1, "password authentication failed"_L1, "authentication failed for user"_L1,
          "role "_L1},
         QT_TRANSLATE_NOOP("das", "Access denied for %1 on %2: wrong user or password"),
         QT_TRANSLATE_NOOP(
             "das",
             "Check both, and whether this user can connect from this computer. Response: %3")},
        {{"55000"_L1},
         QT_TRANSLATE_NOOP("das", "Response of %2: %3"),
         QT_TRANSLATE_NOOP(
             "das",
             "If the database has a publication, create the tables first. Then run ALTER TABLE ... "
             "REPLICA IDENTITY FULL for each table without a primary key")},
        {{"no such database"_L1},
         QT_TRANSLATE_NOOP("das", "The pooler %2 has no entry for the database: %3"),
         QT_TRANSLATE_NOOP("das", "Add the databases of the plan to pgbouncer.ini")},
        {{"42704"_L1},
         QT_TRANSLATE_NOOP("das", "The user does not exist on %2: %3"),
         QT_TRANSLATE_NOOP(
             "das", "Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...")},
        {{"server closed the connection"_L1, "could not receive"_L1},
         QT_TRANSLATE_NOOP("das", "%2 closed the connection"),
         QT_TRANSLATE_NOOP("das", "Check the error log of the server. Response: %3")},
    };
    return errors;
}

std::unexpected<PostgresHandshakeError> handshakeFailure(CheckId check, const ProbeError &fault)
{
    return std::unexpected(PostgresHandshakeError{check, fault});
}

std::unexpected<PostgresHandshakeError> notPostgresError(ProbeSocket &socket,
                                                         const DatabaseConnection &server,
                                                         QByteArray bytes, const ProbeRun &run)
{
    constexpr qsizetype kResponseExcerptBytes = 40;
    bytes += socket.readUntil("\n", kResponseExcerptBytes);
    return handshakeFailure(
        CheckId::Server,
        {Text::tr("%1 is not a PostgreSQL server: %2")
             .arg(databaseHostAndPort(server), describeUnexpectedResponse(bytes, run)),
         Text::tr("Check the port; PostgreSQL's is 5432 by default")});
}

/// Starts TLS if the URL parameters allow it and the server offers it. Fails if the server does not
/// respond as PostgreSQL does, or if TLS is required but unavailable, or if the TLS handshake
/// fails.
std::expected<void, PostgresHandshakeError> negotiateTls(ProbeSocket &socket,
                                                         PostgresHandshake &handshake,
                                                         const DatabaseConnection &server,
                                                         const ProbeRun &run)
{
    if (handshake.tlsMode.policy == TlsMode::Policy::NeverEncrypt)
        return {};
    const QByteArray response = socket.write(postgresTlsRequest()) ? socket.read(1) : QByteArray();
    if (socket.failure() != SocketFailure::None)
        return handshakeFailure(CheckId::Server, socket.fault(server.type->title));
    if (response != "S" && response != "N")
        return notPostgresError(socket, server, response, run);
    handshake.offersTls = response == "S";
    if (!handshake.offersTls && handshake.tlsMode.policy == TlsMode::Policy::AlwaysEncrypt)
        return handshakeFailure(
            CheckId::Tls,
            {Text::tr("The URL parameters require encryption, which the server does not support"),
             Text::tr("Turn on ssl on the server, or set sslmode=prefer in the JDBC URL")});
    if (!handshake.offersTls)
        return {};
    const ProbeResult<QByteArray> certificate =
        startDatabaseTls(run, socket, server, handshake.tlsMode);
    if (!certificate)
        return handshakeFailure(CheckId::Tls, certificate.error());
    handshake.verifiedCertificate = *certificate;
    handshake.tlsVersion = socket.tlsVersion();
    return {};
}

PostgresHandshakeResult performHandshakeForDatabase(ProbeRun &run, const DatabaseConnection &server,
                                                    const TlsMode &tlsMode, const QString &user,
                                                    const QString &database,
                                                    const QStringList &parameters = {})
{
    PostgresHandshake handshake;
    handshake.database = database;
    handshake.tlsMode = tlsMode;
    ProbeSocket socket(run, server.host.trimmed(), server.port, true);
    if (!socket.connectToHost())
        return handshakeFailure(CheckId::Server, socket.fault(server.type->title));
    handshake.address = socket.address();
    if (const auto tlsResult = negotiateTls(socket, handshake, server, run); !tlsResult)
        return std::unexpected(tlsResult.error());
    QByteArray response = socket.write(startupPacket(user, database, parameters))
                              ? socket.read(kPostgresHeaderSize)
                              : QByteArray();
    if (const qsizetype length = postgresBodyLength(response); length > 0)
        response += socket.read(length);
    if (socket.failure() != SocketFailure::None)
        return handshakeFailure(CheckId::Server, socket.fault(server.type->title));
    const Result<PostgresGreeting> greeting = parsePostgresGreeting(response);
    if (!greeting)
        return notPostgresError(socket, server, response, run);
    handshake.greeting = *greeting;
    handshake.authMethodByUser.insert(user, greeting->authMethod);
    return handshake;
}

} // namespace

QByteArray postgresTlsRequest()
{
    return withLengthPrefix(bigEndianBytes(kSslRequestCode));
}

QByteArray startupPacket(const QString &user, const QString &database,
                         const QStringList &parameters)
{
    QByteArray body = bigEndianBytes(kProtocolVersion3);
    for (const QString &text : QStringList{u"user"_s, user, u"database"_s, database} + parameters)
        body += text.toUtf8() + '\0';
    return withLengthPrefix(body + '\0');
}

qsizetype postgresBodyLength(const QByteArray &header)
{
    if (header.size() < kPostgresHeaderSize || (header.front() != 'R' && header.front() != 'E'))
        return -1;
    const auto length = qFromBigEndian<quint32>(header.constData() + 1);
    return length >= 4 && length <= kMaxServerGreetingBytes ? qsizetype(length) - 4 : -1;
}

Result<PostgresGreeting> parsePostgresGreeting(const QByteArray &response)
{
    const QByteArray body = response.mid(kPostgresHeaderSize);
    if (postgresBodyLength(response) != body.size())
        return fail(u"no first answer of a PostgreSQL server"_s);
    if (response.front() == 'E')
        return parseErrorResponse(body);
    if (body.size() < 4)
        return fail(u"a sign-in of no kind"_s);
    switch (const auto code = qFromBigEndian<quint32>(body.constData())) {
    case quint32(PostgresAuthMethod::NoPassword):
    case quint32(PostgresAuthMethod::ClearTextPassword):
    case quint32(PostgresAuthMethod::Md5):
    case quint32(PostgresAuthMethod::Scram):
        return PostgresGreeting{PostgresAuthMethod(code), {}, {}};
    default:
        return PostgresGreeting();
    }
}

TlsMode postgresTlsMode(const QString &urlOptions)
{
    const QString sslMode = urlOption(urlOptions, u"sslmode"_s).toLower();
    QString trustFile = QUrl::fromPercentEncoding(urlOption(urlOptions, u"sslrootcert"_s).toUtf8());
    if (const QString defaultFile = QDir::homePath() + u"/.postgresql/root.crt"_s;
        trustFile.isEmpty() && QFileInfo::exists(defaultFile))
        trustFile = defaultFile;
    const TlsPolicy policy = postgresTlsPolicy(urlOptions);
    if (sslMode.isEmpty()) {
        const bool isSslOn = policy == TlsPolicy::AlwaysEncrypt;
        const bool verifies =
            isSslOn && !urlOption(urlOptions, u"sslfactory"_s).contains("NonValidating"_L1);
        return {policy, isSslOn, verifies, verifies, trustFile};
    }
    return {policy, true, sslMode.startsWith("verify"_L1), sslMode == "verify-full"_L1, trustFile};
}

PostgresHandshakeResult performPostgresHandshake(ProbeRun &run, const DatabaseConnection &server,
                                                 const QList<PlannedDatasource> &datasources,
                                                 const QString &user)
{
    const SignInContext signInContext{user, databaseHostAndPort(server)};
    const TlsMode tlsMode = strictestTlsMode(server, datasources, postgresTlsMode);
    PostgresHandshakeResult handshake =
        performHandshakeForDatabase(run, server, tlsMode, user, u"postgres"_s);
    const auto firstDatasourceOfUser =
        std::ranges::find(datasources, user, &PlannedDatasource::user);
    const QString plannedDatabaseOfUser =
        firstDatasourceOfUser == datasources.end() ? QString() : firstDatasourceOfUser->database;
    if (handshake && !plannedDatabaseOfUser.isEmpty() &&
        (handshake->greeting.sqlState == kNoHbaEntrySqlState ||
         handshake->greeting.refusalReason.startsWith("no such database"_L1)))
        handshake = performHandshakeForDatabase(run, server, tlsMode, user, plannedDatabaseOfUser);
    if (!handshake)
        return handshake;
    handshake->fallbackDatabase = plannedDatabaseOfUser;
    const PostgresGreeting &greeting = handshake->greeting;
    if (!greeting.refusalReason.isEmpty())
        return std::unexpected(
            PostgresHandshakeError{CheckId::SignIn,
                                   describePostgresError(run.redacted(greeting.refusalReason),
                                                         greeting.sqlState, signInContext),
                                   *handshake});
    if (greeting.authMethod == PostgresAuthMethod::ClearTextPassword &&
        handshake->tlsVersion.isEmpty())
        return std::unexpected(PostgresHandshakeError{
            CheckId::SignIn,
            {Text::tr("%1 requests the password of %2 unencrypted. It was not sent")
                 .arg(signInContext.target, user),
             Text::tr("Use scram-sha-256 or md5 instead of password in pg_hba.conf, "
                      "or turn on ssl on the server"),
             ProbeError::Kind::PasswordWithheld},
            *handshake});
    return handshake;
}

bool refusesStartupParameter(ProbeRun &run, const DatabaseConnection &server,
                             const QString &database, const QString &name, const QString &value)
{
    const PostgresHandshakeResult handshake = performHandshakeForDatabase(
        run, server, postgresTlsMode(server.urlOptions), server.user, database, {name, value});
    return handshake && handshake->greeting.refusalReason.contains(name);
}

ProbeError describePostgresError(const QString &serverMessage, const QString &sqlState,
                                 const SignInContext &signInContext)
{
    const auto knownError = std::ranges::find_if(knownPostgresErrors(), [&](const auto &error) {
        return std::ranges::any_of(
            error.codesOrMessageFragments, [&](QLatin1StringView codeOrFragment) {
                return sqlState.isEmpty() ? serverMessage.contains(codeOrFragment)
                                          : sqlState == codeOrFragment;
            });
    });
    if (knownError != knownPostgresErrors().cend())
        return knownError->fault(serverMessage, signInContext);
    return {formatDatabaseErrorText(QT_TRANSLATE_NOOP("das", "Response of %2: %3"), serverMessage,
                                    signInContext),
            Text::tr("Check the error log of the server")};
}

ProbeError pingPostgres(ProbeRun &run, const QString &host, int port)
{
    constexpr QLatin1StringView kCannotConnectNowState{"57P03"};
    const QString server = formatHostAndPort(host, port);
    ProbeSocket socket(run, host, port);
    QByteArray response;
    if (socket.connectToHost() && socket.write(startupPacket(u"das-setup-status"_s, u"postgres"_s)))
        response = socket.read(kPostgresHeaderSize);
    response += socket.read(postgresBodyLength(response));
    if (socket.failure() != SocketFailure::None)
        return socket.fault(u"PostgreSQL"_s);
    const Result<PostgresGreeting> greeting = parsePostgresGreeting(response);
    if (!greeting)
        return {Text::tr("%1 is not a PostgreSQL server: %2")
                    .arg(server, describeUnexpectedResponse(response, run)),
                Text::tr("Check host and port")};
    if (greeting->sqlState != kCannotConnectNowState)
        return {};
    return {Text::tr("%1 refuses the connection: %2")
                .arg(server, run.redacted(greeting->refusalReason)),
            Text::tr("Read the server's log"), ProbeError::Kind::NotServing};
}

} // namespace das
