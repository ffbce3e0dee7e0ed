#pragma once

/// \file
/// Implements the PostgreSQL handshake up to the server's authentication request. The connection
/// test uses the handshake to find out whether a password can be sent safely.

#include "base/support/result.h"
#include "setup/services/databases/databasecheck.h"
#include "setup/services/databases/databasehosts.h"

#include <QByteArray>

namespace das {

/// The authentication method that a server requests. The values are the codes of the protocol.
enum class PostgresAuthMethod : quint8 {
    NoPassword = 0,
    ClearTextPassword = 3,
    Md5 = 5,
    Scram = 10,
    UnknownMethod = 255
};

/// The server's response to a startup packet: an authentication request or an error.
struct PostgresGreeting {
    PostgresAuthMethod authMethod = PostgresAuthMethod::UnknownMethod;
    /// The server's error message if it refused the connection, otherwise empty.
    QString refusalReason;
    /// The SQL state of the server's error, such as "28000".
    QString sqlState;
};

/// Returns the SSLRequest packet, to which a server responds with S (yes) or N (no).
QByteArray postgresTlsRequest();
/// Returns the startup packet that opens a session of `user` in `database`. `parameters` holds
/// additional connection parameters as {name, value, name, value, ...}.
QByteArray startupPacket(const QString &user, const QString &database,
                         const QStringList &parameters = {});

inline constexpr qsizetype kPostgresHeaderSize = 5;
/// Returns the body length in bytes from the header of an authentication request or an error.
/// Returns -1 if `header` is not such a header.
qsizetype postgresBodyLength(const QByteArray &header);
/// Parses the server's response to a startup packet, including the header. Fails if it is neither a
/// PostgreSQL authentication request nor an error response.
Result<PostgresGreeting> parsePostgresGreeting(const QByteArray &response);

/// The information that a PostgreSQL handshake reveals before any password is sent.
struct PostgresHandshake {
    PostgresGreeting greeting;
    /// The IP address that the server's host name resolved to.
    QString address;
    /// The database that was named in the startup packet.
    QString database;
    /// The first database that the plan assigns to the user. The sign-in falls back to it if the
    /// connection pooler PgBouncer does not know the database in the startup packet.
    QString fallbackDatabase;
    /// True if TLS was requested and the server agreed to use it.
    bool offersTls = false;
    /// The TLS version, such as "TLSv1.3". Empty if the connection is not encrypted.
    QString tlsVersion;
    /// The strictest TLS mode of the JDBC URLs that lead to the server.
    TlsMode tlsMode;
    /// The server's certificate in DER encoding if it was verified, otherwise empty.
    QByteArray verifiedCertificate;
    /// The authentication method that the server requested, keyed by user name.
    QMap<QString, PostgresAuthMethod> authMethodByUser;
};

/// The error text that the local proxy (see startPostgresRelay()) sends to its client when the
/// server has requested a weaker authentication method than before.
inline constexpr const char *kAuthDowngradeMessage = "weaker sign-in than at first";

/// The error text that the local proxy sends to its client when the server presents another
/// certificate than the verified one.
inline constexpr const char *kChangedCertificateMessage = "another certificate than at first";

/// A failed PostgreSQL handshake, with the information that was collected before the failure.
struct PostgresHandshakeError {
    /// The check that failed: Server, Tls or SignIn.
    CheckId check = CheckId::Server;
    ProbeError fault;
    PostgresHandshake handshake = {};
};

using PostgresHandshakeResult = std::expected<PostgresHandshake, PostgresHandshakeError>;

/// Returns the TLS mode that the URL parameters sslmode and (for older drivers) ssl select.
TlsMode postgresTlsMode(const QString &urlOptions);

/// Asks the server which authentication method `user` must use. No password is sent.
///
/// Tries the database "postgres" first. If the server refuses that database, tries the first
/// database that the plan assigns to `user`. Fails if the server is unreachable, refuses the user,
/// lacks required TLS, fails a demanded verification of its certificate, or requests a clear-text
/// password without TLS.
PostgresHandshakeResult performPostgresHandshake(ProbeRun &run, const DatabaseConnection &server,
                                                 const QList<PlannedDatasource> &datasources,
                                                 const QString &user);

/// Connects as `server.user` with the startup parameter `name` set to `value`, and returns whether
/// the server refuses that parameter. No password is sent.
bool refusesStartupParameter(ProbeRun &run, const DatabaseConnection &server,
                             const QString &database, const QString &name, const QString &value);

/// Returns the user-facing description of a server error. The error is recognised by `sqlState`, or
/// by `serverMessage` if the SQL state is empty.
ProbeError describePostgresError(const QString &serverMessage, const QString &sqlState,
                                 const SignInContext &signInContext);

} // namespace das
