#pragma once

#include "probe/databases/databasecheck.h"
#include "probe/databases/databaseplaces.h"
#include "support/result.h"

#include <QByteArray>

namespace das {

/// How a server wants an account to prove itself: the codes of its first answer.
enum class PostgresSignIn : quint8 { Free = 0, ClearText = 3, Md5 = 5, Scram = 10, Other = 255 };

/// The first answer of a server.
struct PostgresGreeting {
    PostgresSignIn signIn = PostgresSignIn::Other;
    QString refusal;  ///< why it wants nobody; empty where it goes on
    QString sqlState; ///< of the refusal: "28000"
};

/// What asks for encryption; the server answers with one letter.
QByteArray tlsRequest();
/// What begins a session of `user` in `database`.
QByteArray startupPacket(const QString &user, const QString &database);

inline constexpr qsizetype kPostgresHeader = 5;
/// The length of the body that a header announces; -1 if these bytes are no header of a first
/// answer.
qsizetype postgresLength(const QByteArray &header);
/// Reads header and body of the first answer; an error if it is none of a PostgreSQL server.
Result<PostgresGreeting> parsePostgresGreeting(const QByteArray &answer);

/// A server that answered an account, before any password was sent.
struct PostgresHandshake {
    PostgresGreeting greeting;
    QString address;                       ///< that the host's name stands for
    QString database;                      ///< that was asked for
    bool offersTls = false;                ///< as far as it was asked
    QString tlsVersion;                    ///< empty where the connection stays open to readers
    QMap<QString, PostgresSignIn> signIns; ///< of each account that asked
};

/// What the server seems to say where it asks for a password in a weaker way than at first.
inline constexpr const char *kWeakerSignIn = "weaker sign-in than at first";

/// Why nobody signs in, and what was seen before.
struct PostgresFault {
    QString check; ///< to which it belongs: "server", "tls" or "sign-in"
    ProbeFault fault;
    PostgresHandshake handshake = {};
};

using PostgresHandshakeResult = tl::expected<PostgresHandshake, PostgresFault>;

/// What the URL options ask of the driver: sslmode, and ssl of older ones.
TlsMode postgresTlsMode(const QString &urlOptions);

/// Asks the plan's server how `user` signs in to "postgres", which is usually there; where the
/// account may not, to its own database of `places`. A fault where no password may be sent: nobody
/// is wanted, or it would be readable on its way.
PostgresHandshakeResult readPostgresGreeting(ProbeRun &run, const DatabaseConnection &server,
                                             const QList<DatabasePlace> &places,
                                             const QString &user);

/// The words for a refusal, by its SQL state or, where the driver does not tell that, by its text.
ProbeFault postgresFault(const QString &said, const QString &sqlState,
                         const DatabaseCaller &caller);

} // namespace das
