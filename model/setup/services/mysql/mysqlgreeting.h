#pragma once

/// \file
/// Parses the greeting (initial handshake packet) of a MySQL or MariaDB server. The connection test
/// reads the server version and TLS support from the greeting before it signs in.

#include "base/support/result.h"

#include <QByteArray>
#include <QString>
#include <QStringView>
#include <QVersionNumber>

namespace das {

/// The product and version of a MySQL or MariaDB server.
struct MySqlVersion {
    bool isMariaDb = false;
    int major = 0;
    int minor = 0;
    int patch = 0;
    /// True if the version text starts with "5.5.5-", as MariaDB 10 reports it to clients.
    bool hasMariaDbVersionPrefix = false;

    /// Returns whether the server is MySQL (not MariaDB) of at least the given version.
    bool isMySqlAtLeast(int minMajor, int minMinor) const;
    /// Returns the version that a JDBC driver sees. MariaDB 10 presents itself as version 5.5.5.
    QVersionNumber versionSeenByDriver() const;
    /// Returns the product and version for display, such as "MySQL 8.0.36" or "MariaDB 10.11.6".
    QString text() const;
};
/// Parses a version text such as "8.0.36" or "5.5.5-10.11.6-MariaDB". Missing numbers are 0.
MySqlVersion mySqlVersion(QStringView text);

/// The first packet that a MySQL server sends: either its handshake or an error such as "Too many
/// connections".
struct MySqlGreeting {
    MySqlVersion version;
    /// The version text exactly as the server sent it.
    QString versionText;
    bool offersTls = false;
    /// The server's default authentication plugin, such as "caching_sha2_password". May be empty.
    QString authPlugin;
    /// The MySQL error code (such as 1040) if the server refused the connection, otherwise 0.
    unsigned serverErrorCode = 0;
    /// The server's error message if the server refused the connection.
    QString refusalReason;
};

inline constexpr qsizetype kMySqlHeaderBytes = 4;
/// Returns the body length in bytes from the four-byte header of a greeting packet. Returns 0 if
/// `header` is not such a header.
qsizetype parseGreetingBodyLength(const QByteArray &header);

/// Parses the body of the server's first packet. Fails if the body is neither a MySQL greeting nor
/// a MySQL error packet.
Result<MySqlGreeting> parseGreeting(const QByteArray &body);

} // namespace das
