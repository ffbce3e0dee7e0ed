#pragma once

#include "base/plan/clusterplan.h"
#include "base/plan/secrets.h"

namespace das {

/// Returns a copy of the plan in which every database server has a connection, including servers
/// that appear only in a JDBC URL. The host of each connection is filled in from its URL.
///
/// Use the result to describe the servers to users, not to generate configuration files.
ClusterPlan withConnectionsAddedFromJdbcUrls(const ClusterPlan &plan);

/// Everything needed to connect to one database server: a copy of the plan that contains only this
/// server's connection and databases, and the passwords for signing in.
struct DatabaseServer {
    ClusterPlan plan;
    Secrets secrets;
};

/// Returns all database servers that the plan uses, each with its passwords.
///
/// A server that appears only in the JDBC URL of a database gets the password of that database's
/// user. If that password is unknown, the server gets no password.
QList<DatabaseServer> databaseServers(const ClusterPlan &plan, const Secrets &secrets = {});

/// Returns a scheme such as "jdbc:db2" if all databases of the connection are on a kind of server
/// that DAS Setup does not support. Otherwise returns an empty string.
QString unsupportedJdbcScheme(const ClusterPlan &plan, const DatabaseConnection &connection);

/// Returns the type of server that the JDBC URL of `database` names. If DAS Setup does not know
/// that type, returns the type of the database's connection.
const DatabaseType &databaseTypeOf(const ClusterPlan &plan, const Database &database);

/// Returns true if the plan is for a standalone server that needs no database server.
bool usesOnlyEmbeddedDatabases(const ClusterPlan &plan);

/// Returns the database type, such as MySQL, whose JDBC driver the connection needs. The type is
/// taken from the JDBC URLs, so it may differ from `connection.type`. Returns nullptr if the URLs
/// need a driver that DAS Setup does not know, or if the plan uses only embedded databases.
const DatabaseType *requiredJdbcDriverType(const ClusterPlan &plan,
                                           const DatabaseConnection &connection);

/// Returns the display name of the connection's server type, such as "PostgreSQL". For a server
/// that DAS Setup does not support, the name is taken from the JDBC URL: "jdbc:db2:..." gives
/// "DB2".
QString databaseServerDisplayName(const ClusterPlan &plan, const DatabaseConnection &connection);

/// Returns the display name of the connection's JDBC driver, such as
/// "PostgreSQL JDBC" or "DB2 JDBC".
QString jdbcDriverDisplayName(const ClusterPlan &plan, const DatabaseConnection &connection);

/// Returns one database connection for each JDBC driver that the plan needs but has no jar for.
/// Unknown drivers are skipped. The `type` of each returned connection identifies the missing
/// driver.
QList<DatabaseConnection> connectionsWithoutDriver(const ClusterPlan &plan);

/// Returns the server's location for display, such as "db1, port 3306". Returns the JDBC URL if the
/// connection has a URL but no host.
QString serverAddressText(const DatabaseConnection &connection);

} // namespace das
