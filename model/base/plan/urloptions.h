#pragma once

/// \file
/// Reads and changes the parameters of a JDBC URL of MySQL or PostgreSQL.

#include <QString>

namespace das {

/// The parameter that keeps Connector/J 8.0.22 and later from offering the node's key to the
/// database server (facts: databases, client certificate).
inline constexpr QLatin1StringView kNoClientCertificate{"fallbackToSystemKeyStore=false"};

/// The parameter with which Connector/J 8 encrypts if the server offers that. An older driver
/// ignores it, and follows useSSL (facts: databases, encryption).
inline constexpr QLatin1StringView kPreferredTls{"sslMode=PREFERRED"};

/// Returns true if `urlOptions` have kPreferredTls, and let an older driver connect without TLS.
bool leavesTlsToDriver(const QString &urlOptions);

/// Returns the value of the URL parameter `name` in `urlOptions` ("key=value&key=value"), or an
/// empty string if it is absent. Parameter names are case-insensitive.
QString urlOption(const QString &urlOptions, const QString &name);
/// Returns `urlOptions` with `parameter` ("key=value") in place of any other value for its key.
QString withUrlOption(const QString &urlOptions, const QString &parameter);
/// Returns `urlOptions` without the URL parameter `name`.
QString withoutUrlOption(const QString &urlOptions, const QString &name);

} // namespace das
