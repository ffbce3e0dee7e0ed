#pragma once

#include "plan/clusterplan.h"
#include "plan/secrets.h"

namespace das {

/// The plan as people read it who keep its servers: each that only a URL names is a connection too,
/// and each connection says the host of its URL. Configurations are made of the plan itself.
ClusterPlan withServersOfUrls(const ClusterPlan &plan);

/// The plan and the passwords as one database server sees them: its connection is the only one.
struct DatabaseServer {
    ClusterPlan plan;
    Secrets secrets;
};

/// Every server that the plan names, by a connection or by the URL of a database. One that only a
/// URL names gets the password that the nodes send to it, and no other.
QList<DatabaseServer> databaseServers(const ClusterPlan &plan, const Secrets &secrets = {});

/// "jdbc:db2" or "jdbc:h2" where a connection has only such URLs, which the products support and
/// this program does not; else empty.
QString unsupportedScheme(const ClusterPlan &plan, const DatabaseConnection &connection);

/// "PostgreSQL", or "DB2" and "H2" for an unsupportedScheme().
QString serverTitle(const ClusterPlan &plan, const DatabaseConnection &connection);

/// "PostgreSQL JDBC", or "DB2 JDBC" for an unsupportedScheme().
QString driverTitle(const ClusterPlan &plan, const DatabaseConnection &connection);

/// The first connection of each supported kind of server for which the plan has no driver.
QList<DatabaseConnection> withoutDriver(const ClusterPlan &plan);

/// "db1, port 3306", or the URL where that names no host.
QString placeOf(const DatabaseConnection &connection);

} // namespace das
