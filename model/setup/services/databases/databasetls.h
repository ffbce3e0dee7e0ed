#pragma once

/// \file
/// Verifies the certificate of a database server if a JDBC URL demands it. The code for MySQL and
/// PostgreSQL does this before it sends a password (facts: databases, server certificate).

#include "setup/services/databases/databasecheck.h"
#include "setup/services/databases/databasehosts.h"

namespace das {

/// The environment variable that names a file of trusted certificates on this computer. It replaces
/// the file that a JDBC URL names, which often exists only on the nodes.
inline constexpr const char *kDatabaseCaVariable = "DAS_SETUP_DATABASE_CA";

/// Returns the strictest TLS mode among the URL parameters of `server` and the JDBC URLs of
/// `datasources`, which can have their own parameters. `tlsModeOfParameters` interprets the part of
/// a URL after the question mark.
TlsMode strictestTlsMode(const DatabaseConnection &server,
                         const QList<PlannedDatasource> &datasources,
                         const std::function<TlsMode(const QString &)> &tlsModeOfParameters);

/// Returns the file whose certificates this computer trusts for `tlsMode`, or an empty string if
/// the certificate authorities of this computer apply.
QString trustFileOnThisComputer(const TlsMode &tlsMode);

/// Performs the TLS handshake with a database server, and verifies its certificate if `tlsMode`
/// demands that. Returns the verified certificate in DER encoding, or an empty array if no
/// verification is demanded. Later connections must accept only that certificate.
///
/// Fails if the trusted certificates cannot be read, the certificate is rejected, or the handshake
/// fails.
ProbeResult<QByteArray> startDatabaseTls(const ProbeRun &run, ProbeSocket &socket,
                                         const DatabaseConnection &server, const TlsMode &tlsMode);

/// Reports that the connection is not encrypted. The check counts as skipped: it has proved
/// nothing, but the plan does not ask for encryption either. `reason` may be empty.
void reportUnencryptedConnection(ProbeRun &run, const QString &reason, const QVariantMap &details);
/// Reports that the connection is encrypted with the TLS `version`, and whether the certificate was
/// verified. Call it only after startDatabaseTls() has succeeded, if `tlsMode` demands
/// verification.
void reportEncryptedConnection(ProbeRun &run, const TlsMode &tlsMode, const QString &version,
                               const QVariantMap &details);

} // namespace das
