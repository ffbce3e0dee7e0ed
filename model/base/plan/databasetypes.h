#pragma once

/// \file
/// Describes the supported database servers (MySQL, PostgreSQL, Oracle and SQL Server), and builds
/// and parses their JDBC URLs. Plans, the import, SQL scripts and connection tests take the
/// properties of a server type from the DatabaseType table.
#include "base/plan/hostandport.h"
#include "base/plan/urlcredentials.h"
#include "base/support/literals.h"

#include <QChar>
#include <QLatin1StringView>
#include <QList>
#include <QString>
#include <QStringList>

#include <array>
#include <optional>
#include <span>

namespace das {

struct DatabaseConnection;
struct DatabaseType;

/// The components of a parsed JDBC URL. The URL parameters exclude the user and all passwords.
struct DatabaseUrl {
    /// The server type of the URL. It is never null in a successfully parsed URL.
    const DatabaseType *type = nullptr;
    /// The server's host, or a comma-separated list of failover hosts such as "db1,db2:3307".
    QString host;
    QString port;
    QString database;
    QString options;
    QString service; ///< The Oracle service name.
    QString sid;
    QString instance; ///< The name of the SQL Server instance.
    QString schema;   ///< The PostgreSQL schema from the currentSchema parameter.
    QString user;
    bool urlContainedPassword = false; ///< True if the URL contained the database user's password.

    bool operator==(const DatabaseUrl &) const = default;
};

/// Changes the server type of `connection`. Resets its port, URL parameters and driver class to the
/// defaults of `type`, and clears its driver jar and JDBC URL.
void changeDatabaseType(DatabaseConnection &connection, const DatabaseType &type);
/// Returns the connection's host, or the hosts in its JDBC URL if the host is not set. Returns an
/// empty string if the URL contains no host, as with an alias from Oracle's tnsnames.ora.
QString effectiveHost(const DatabaseConnection &connection);
/// Returns the connection's hosts in failover order. The list always has at least one entry.
QList<HostAndPort> hostsInFailoverOrder(const DatabaseConnection &connection);

/// Returns true for a named instance of SQL Server, whose port the plan does not have.
bool usesNamedInstance(const DatabaseConnection &connection);

/// Describes how to create the tables on MySQL in strict mode. A workaround is needed because
/// WSO2's older SQL scripts contain zero dates (0000-00-00), which strict mode rejects
/// (facts: databases, mysql scripts).
struct StrictModeWorkaround {
    /// The path of the SQL script that works in MySQL's strict mode. Some product packs lack it.
    QLatin1StringView script;
    /// A comment for the generated SQL file that explains which of WSO2's two table scripts suits
    /// which MySQL version. The placeholders {newer} and {older} are replaced with the script
    /// paths.
    QLatin1StringView whichScriptToRunComment;
    /// The text of an SQL comment that tells the administrator to turn off MySQL's strict mode. It
    /// is used if the product pack has no script that works in strict mode. {older} is replaced
    /// with the script path.
    QLatin1StringView sqlCommentOnDisablingStrictMode;
};

/// Describes where to download a jar that the product packs do not include.
struct JarDownloadInfo {
    /// The file name of the jar.
    QLatin1StringView name;
    /// The Maven coordinates as "group:name:version". Empty if the jar is not available from Maven.
    QLatin1StringView mavenCoordinates;
    /// The SHA-256 checksum of the Maven artifact, in hexadecimal.
    QLatin1StringView sha256;
    /// The URL of the vendor's download page for the jar. Empty if the vendor has no such page.
    QLatin1StringView page;
};

/// The Connector/J for plans that the default download cannot serve, such as those that encrypt
/// their connections (facts: databases, client certificate).
inline constexpr JarDownloadInfo kConnectorJ8Jar{
    "mysql-connector-j-8.0.33.jar"_L1, "com.mysql:mysql-connector-j:8.0.33"_L1,
    "e2a3b2fc726a1ac64e998585db86b30fa8bf3f706195b78bb77c5f99bf877bd9"_L1,
    "https://downloads.mysql.com/archives/c-j/"_L1};

/// The most bytes that a server accepts in a name (facts: databases, lengths of names).
struct NameLimits {
    int database = 0;
    int user = 0;
    int userOfEveryVersion = 0; ///< Some versions of the server refuse a longer user name.
};

/// Describes one kind of database server, based on the vendor's manuals and the requirements of the
/// WSO2 products. A new kind needs a row in databaseTypes(), a connection test and unit tests.
struct DatabaseType {
    /// The keyword of the server type in the plan file, such as "sqlserver".
    QLatin1StringView name;
    /// The display name of the server type, such as "SQL Server".
    QLatin1StringView title;
    /// The default TCP port, which applies when a JDBC URL has no port.
    int port;
    /// The prefix of the server's JDBC URLs, such as "jdbc:mysql:".
    QLatin1StringView scheme;
    /// The base name of WSO2's SQL scripts for this server type, such as "mssql" for
    /// dbscripts/mssql.sql.
    QLatin1StringView tableScriptBaseName;
    /// The name of the database server's setting that limits the number of connections, such as
    /// "max_connections".
    QLatin1StringView connectionLimitSettingName;
    /// The vendor's name for the JDBC driver, such as "MySQL Connector/J".
    QLatin1StringView driverDisplayName;
    /// A regular expression for the file names of the drivers, up to their version.
    QLatin1StringView driverArtifactPattern;
    /// The download source of the recommended driver, which works with all supported products.
    JarDownloadInfo recommendedDriver;
    /// The Java class names of the JDBC driver. The first is the default. The second is the name in
    /// newer drivers, such as com.mysql.cj.jdbc.Driver in Connector/J 8.
    std::array<QLatin1StringView, 2> driverClassNames;
    /// The URL parameters that a new connection starts with.
    QLatin1StringView defaultUrlOptions;
    /// The SQL query with which a connection pool tests whether a connection is still alive.
    QLatin1StringView validationQuery;
    /// The opening and closing characters that quote an identifier in SQL.
    std::array<QChar, 2> identifierQuotes;
    NameLimits nameLimits;
    /// True if the server separates data by user (schema) instead of by database, as Oracle does.
    bool usesUserSchemasAsDatabases;
    /// Describes how to create the tables on a MySQL server that rejects the date 0000-00-00
    /// (strict mode). Null for other server types.
    const StrictModeWorkaround *strictModeWorkaround;
    /// The environment variable from which the server's command-line client reads the password.
    /// Empty if the client always prompts for the password.
    QLatin1StringView passwordEnvironmentVariable;
    /// The comments and the client's settings with which a generated SQL script begins.
    QLatin1StringView creationSqlPreamble;
    /// Builds the JDBC URL of `database` from the host, port and URL parameters of `connection`.
    QString (*buildUrl)(const DatabaseConnection &connection, const QString &database);
    /// Parses a JDBC URL of this server type. Returns std::nullopt if its form is not supported.
    std::optional<DatabaseUrl> (*readUrl)(const QString &url);
    /// Returns the shell command that runs the SQL file `script` with the server's command-line
    /// client, such as psql. If `database` is empty, the client uses its default database.
    /// `disablesStrictMode` turns off MySQL's strict mode.
    QString (*clientCommand)(const DatabaseConnection &connection, const QString &database,
                             const QString &script, bool disablesStrictMode);
    /// Returns the SQL statements that create `database`. Only MySQL uses `characterSet`. The
    /// value "utf8" takes effect only on server versions that allow long index keys.
    QString (*creationSql)(const DatabaseConnection &connection, const QString &database,
                           const QString &characterSet);
    /// Returns the SQL statements that create a missing `user`, who will use `databases`. They fail
    /// unless the administrator has entered a password in them. They do nothing if the user of
    /// `connection` runs them without an administrator's privileges. Null if creationSql() creates
    /// the user.
    QString (*userCreationSql)(const DatabaseConnection &connection, const QString &user,
                               const QStringList &databases);
    /// True if a user name in the JDBC URL overrides the user name that is configured in the
    /// datasource (facts: databases, sign-in).
    bool doesUserInUrlTakePrecedence = false;
    /// The name of the JDBC URL parameter that specifies failover hosts, such as "failoverPartner".
    /// Empty if the URL accepts a comma-separated list of hosts.
    QLatin1StringView failoverUrlParameter = {};
    /// The URL parameters that a comma-separated list of hosts needs to fail over.
    QLatin1StringView serverListParameters = {};
};

/// Returns all supported server types. The first entry is the default type.
std::span<const DatabaseType> databaseTypes();
/// Returns the server type of new plans, which is MySQL.
const DatabaseType &defaultDatabaseType();
/// Returns true if `type` is MySQL, which includes MariaDB.
bool isMySql(const DatabaseType &type);

/// Returns the JDBC URL of the database named `database` on the connection's server.
QString jdbcUrl(const DatabaseConnection &connection, const QString &database);
/// Returns the server type that matches the scheme of a JDBC URL, or nullptr if none matches.
const DatabaseType *databaseTypeOfUrl(const QString &url);
/// Returns the server type whose driver has the Java class `name`, or nullptr if it is unknown.
const DatabaseType *databaseTypeOfDriverClass(const QString &name);
/// Returns an extended regular expression for the file names of the drivers for `type`, and of the
/// OSGi bundles that a server makes from them. The caller anchors its start, and ignores the case.
QString driverJarPattern(const DatabaseType &type);
/// Returns the server type whose driver jar has the file name `name`, or nullptr for other files.
const DatabaseType *databaseTypeOfJar(const QString &name);
/// Parses a JDBC URL. Returns std::nullopt if the server type is unknown or the URL uses syntax
/// that DatabaseUrl cannot represent.
std::optional<DatabaseUrl> readJdbcUrl(const QString &url);
/// Returns true if `url` refers to an embedded H2 database file that only one node opens.
bool isEmbeddedUrl(const QString &url);
/// Returns true if both JDBC URLs have the same components, ignoring the user. URLs that cannot be
/// parsed are compared as text.
bool isSameUrl(const QString &url, const QString &other);
/// Returns the database user that the JDBC driver signs in with. A datasource can name one user
/// inside its `url` and another in its `user` setting. In that case,
/// DatabaseType::doesUserInUrlTakePrecedence decides which user is returned.
QString effectiveUser(const QString &url, const QString &user);
/// Returns the JDBC driver class for `url`. Normally this is the class that is set in `connection`.
/// If no class is set, or `url` is for another type of database server, returns the default class
/// for that server type.
QString driverClassForUrl(const DatabaseConnection &connection, const QString &url);

/// A JDBC URL that is split into a database name and the rest of the URL. This form is used for
/// URLs that are too complex to be parsed into host, port and parameters.
struct UrlTemplate {
    QString url; ///< The URL with the placeholder {database} in place of the database name.
    QString database;
};
/// Splits `url` into a template and a database name. Returns std::nullopt if the server type is
/// unknown or the database name cannot be located. For Oracle, the template is the unchanged URL
/// and the database name is empty.
std::optional<UrlTemplate> readUrlTemplate(const QString &url);

/// Copies keystore passwords and tokens, such as "trustStorePassword=...", from `previousUrl` to
/// the JDBC `url`, and returns the result. A URL that is generated from the plan has no passwords,
/// so a node would otherwise lose them.
///
/// Returns `url` unchanged if it cannot be parsed or has no URL parameters, or if the two URLs are
/// for different server types.
QString withKeystorePasswordsCopied(QString url, const QString &previousUrl);
/// Returns `name` quoted and escaped as an SQL identifier for the server type.
QString quotedIdentifier(const DatabaseType &type, const QString &name);

} // namespace das
