#include "probe/postgresql/postgressignin.h"

#include "support/text.h"
#include "validate/ruletools.h"

#include <QtEndian>

#include <algorithm>

namespace das {

namespace {

/// No first answer is anywhere near this long.
constexpr quint32 kMaxLength = 16 * 1024;
constexpr quint32 kProtocol3 = 3 << 16;
constexpr quint32 kTlsRequest = 80877103;

QByteArray number(quint32 value)
{
    QByteArray bytes(sizeof value, '\0');
    qToBigEndian(value, bytes.data());
    return bytes;
}

QByteArray packet(const QByteArray &body)
{
    return number(quint32(body.size()) + 4) + body;
}

/// Fields of a letter and a text each: M is the message, C the SQL state.
PostgresGreeting refusalOf(const QByteArray &body)
{
    PostgresGreeting greeting;
    for (const QByteArray &field : body.split('\0')) {
        if (field.startsWith('M'))
            greeting.refusal = QString::fromUtf8(field.mid(1));
        else if (field.startsWith('C'))
            greeting.sqlState = QString::fromUtf8(field.mid(1));
    }
    if (greeting.refusal.isEmpty())
        greeting.refusal = u"?"_s;
    return greeting;
}

/// "No entry for this account, address and database".
const QString kNoEntry{u"28000"_s};

/// What refuses a sign-in comes without a state, and in English unless the server has another
/// language.
const QList<FaultWords<QLatin1StringView>> &postgresFaultWords()
{
    static const QList<FaultWords<QLatin1StringView>> words{
        {{"no password supplied"_L1, "empty password"_L1},
         QT_TRANSLATE_NOOP("das", "%1 needs a password on %2"),
         QT_TRANSLATE_NOOP("das", "Enter the password")},
        {{QLatin1StringView(kWeakerSignIn)},
         QT_TRANSLATE_NOOP(
             "das", "%2 now requests the password of %1 with a weaker method. It was not sent"),
         QT_TRANSLATE_NOOP("das", "Make sure that this is your server. Use one method for all "
                                  "databases in pg_hba.conf")},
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
        {{"42704"_L1},
         QT_TRANSLATE_NOOP("das", "The user does not exist on %2: %3"),
         QT_TRANSLATE_NOOP(
             "das", "Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...")},
        {{"server closed the connection"_L1, "could not receive"_L1},
         QT_TRANSLATE_NOOP("das", "%2 closed the connection"),
         QT_TRANSLATE_NOOP("das", "Check the error log of the server. Response: %3")},
    };
    return words;
}

tl::unexpected<PostgresFault> failed(const QString &check, const ProbeFault &fault)
{
    return tl::unexpected(PostgresFault{check, fault});
}

tl::unexpected<PostgresFault> notPostgres(ProbeSocket &socket, const DatabaseConnection &server,
                                          QByteArray bytes, const ProbeRun &run)
{
    constexpr qsizetype kEnoughToSee = 40;
    bytes += socket.readUntil("\n", kEnoughToSee);
    return failed(kServer, {Text::tr("%1 is not a PostgreSQL server: %2")
                                .arg(databaseTarget(server), protocolOf(bytes, run)),
                            Text::tr("Check the port; PostgreSQL's is 5432 by default")});
}

/// Encrypts where the options allow it and the server offers it.
tl::expected<void, PostgresFault> encrypt(ProbeSocket &socket, PostgresHandshake &handshake,
                                          const DatabaseConnection &server, const ProbeRun &run)
{
    if (postgresTlsMode(server.urlOptions).use == TlsMode::Use::Never)
        return {};
    const QByteArray answer = socket.write(tlsRequest()) ? socket.read(1) : QByteArray();
    if (socket.failure() != SocketFailure::None)
        return failed(kServer, socket.fault(server.type->title));
    if (answer != "S" && answer != "N")
        return notPostgres(socket, server, answer, run);
    handshake.offersTls = answer == "S";
    if (!handshake.offersTls && postgresTlsMode(server.urlOptions).use == TlsMode::Use::Always)
        return failed(
            kTls,
            {Text::tr("The URL parameters require encryption, which the server does not support"),
             Text::tr("Turn on ssl on the server, or set sslmode=prefer in the JDBC URL")});
    if (handshake.offersTls && !socket.startTls())
        return failed(
            kTls,
            {Text::tr("Cannot establish an encrypted connection to %1: %2")
                 .arg(databaseTarget(server), run.quoted(socket.fault(server.type->title).summary)),
             Text::tr("Check the server's certificate and ssl_min_protocol_version")});
    handshake.tlsVersion = socket.tlsVersion();
    return {};
}

PostgresHandshakeResult requestGreeting(ProbeRun &run, const DatabaseConnection &server,
                                        const QString &user, const QString &database)
{
    PostgresHandshake handshake;
    handshake.database = database;
    ProbeSocket socket(run, server.host.trimmed(), server.port, true);
    if (!socket.connectToHost())
        return failed(kServer, socket.fault(server.type->title));
    handshake.address = socket.address();
    if (const auto done = encrypt(socket, handshake, server, run); !done)
        return tl::unexpected(done.error());
    QByteArray answer =
        socket.write(startupPacket(user, database)) ? socket.read(kPostgresHeader) : QByteArray();
    if (const qsizetype length = postgresLength(answer); length > 0)
        answer += socket.read(length);
    if (socket.failure() != SocketFailure::None)
        return failed(kServer, socket.fault(server.type->title));
    const Result<PostgresGreeting> greeting = parsePostgresGreeting(answer);
    if (!greeting)
        return notPostgres(socket, server, answer, run);
    handshake.greeting = *greeting;
    handshake.signIns.insert(user, greeting->signIn);
    return handshake;
}

} // namespace

QByteArray tlsRequest()
{
    return packet(number(kTlsRequest));
}

QByteArray startupPacket(const QString &user, const QString &database)
{
    const auto text = [](const QString &value) { return value.toUtf8() + '\0'; };
    return packet(number(kProtocol3) + text(u"user"_s) + text(user) + text(u"database"_s) +
                  text(database) + '\0');
}

qsizetype postgresLength(const QByteArray &header)
{
    if (header.size() < kPostgresHeader || (header.front() != 'R' && header.front() != 'E'))
        return -1;
    const auto length = qFromBigEndian<quint32>(header.constData() + 1);
    return length >= 4 && length <= kMaxLength ? qsizetype(length) - 4 : -1;
}

Result<PostgresGreeting> parsePostgresGreeting(const QByteArray &answer)
{
    const QByteArray body = answer.mid(kPostgresHeader);
    if (postgresLength(answer) != body.size())
        return fail(u"no first answer of a PostgreSQL server"_s);
    if (answer.front() == 'E')
        return refusalOf(body);
    if (body.size() < 4)
        return fail(u"a sign-in of no kind"_s);
    switch (const auto code = qFromBigEndian<quint32>(body.constData())) {
    case quint32(PostgresSignIn::Free):
    case quint32(PostgresSignIn::ClearText):
    case quint32(PostgresSignIn::Md5):
    case quint32(PostgresSignIn::Scram):
        return PostgresGreeting{PostgresSignIn(code), {}, {}};
    default:
        return PostgresGreeting();
    }
}

TlsMode postgresTlsMode(const QString &urlOptions)
{
    const QString mode = urlOption(urlOptions, u"sslmode"_s).toLower();
    const bool isOn = urlOption(urlOptions, u"ssl"_s).toLower() == "true"_L1;
    if (mode.isEmpty())
        return {isOn ? TlsMode::Use::Always : TlsMode::Use::IfOffered, isOn,
                isOn && !urlOption(urlOptions, u"sslfactory"_s).contains("NonValidating"_L1)};
    const bool isOptional = mode == "allow"_L1 || mode == "prefer"_L1;
    return {mode == "disable"_L1 ? TlsMode::Use::Never
            : isOptional         ? TlsMode::Use::IfOffered
                                 : TlsMode::Use::Always,
            true, mode.startsWith("verify"_L1)};
}

PostgresHandshakeResult readPostgresGreeting(ProbeRun &run, const DatabaseConnection &server,
                                             const QList<DatabasePlace> &places,
                                             const QString &user)
{
    const DatabaseCaller caller{user, databaseTarget(server)};
    PostgresHandshakeResult handshake = requestGreeting(run, server, user, u"postgres"_s);
    const auto own = std::ranges::find(places, user, &DatabasePlace::user);
    if (handshake && handshake->greeting.sqlState == kNoEntry && own != places.end())
        handshake = requestGreeting(run, server, user, own->database);
    if (!handshake)
        return handshake;
    const PostgresGreeting &greeting = handshake->greeting;
    if (!greeting.refusal.isEmpty())
        return tl::unexpected(PostgresFault{
            kSignIn, postgresFault(run.quoted(greeting.refusal), greeting.sqlState, caller),
            *handshake});
    if (greeting.signIn == PostgresSignIn::ClearText && handshake->tlsVersion.isEmpty())
        return tl::unexpected(
            PostgresFault{kSignIn,
                          {Text::tr("%1 requests the password of %2 unencrypted. It was not sent")
                               .arg(caller.target, user),
                           Text::tr("Use scram-sha-256 or md5 instead of password in pg_hba.conf, "
                                    "or turn on ssl on the server")},
                          *handshake});
    return handshake;
}

ProbeFault postgresFault(const QString &said, const QString &sqlState, const DatabaseCaller &caller)
{
    const auto known = std::ranges::find_if(postgresFaultWords(), [&](const auto &words) {
        return std::ranges::any_of(words.marks, [&](QLatin1StringView mark) {
            return sqlState.isEmpty() ? said.contains(mark) : sqlState == mark;
        });
    });
    if (known != postgresFaultWords().cend())
        return known->fault(said, caller);
    return {faultText(QT_TRANSLATE_NOOP("das", "Response of %2: %3"), said, caller),
            Text::tr("Check the error log of the server")};
}

} // namespace das
