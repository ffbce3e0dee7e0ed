#pragma once

/// \file
/// The changes that the Databases page makes to a plan. DatabasesPage, DatabaseModel and ServerRows
/// call each editing function inside one undoable step.

#include "base/plan/databases.h"

namespace das {

/// Returns a title such as "PostgreSQL on 192.0.2.53" or "Oracle on db1 and db2". Without a host,
/// the title is the database type, followed by "(custom URL)" if the connection has a URL.
QString connectionTitle(const DatabaseConnection &connection);

/// Returns the connection called `name`, or the first connection if no connection has that name.
DatabaseConnection &connectionNamed(ClusterPlan &plan, const QString &name);
const DatabaseConnection &connectionNamed(const ClusterPlan &plan, const QString &name);

/// Adds a connection that has no host and no databases yet, and returns its name.
QString addConnection(ClusterPlan &plan);
/// Removes a connection and moves its databases to the first remaining connection. Does nothing if
/// the plan has only one connection.
void removeConnection(ClusterPlan &plan, const QString &name);
/// Changes the database type of the connection `name`. Databases that have the default names of the
/// old type get the default names of the new type.
void changeConnectionType(ClusterPlan &plan, const QString &name, const DatabaseType &type);

/// Clears the connection's custom JDBC URL if the host, port and parameter fields generate an
/// equivalent URL. The comparison ignores a password in the custom URL, so that password is lost
/// when the URL is cleared.
void clearRedundantCustomUrl(DatabaseConnection &connection);

/// Returns whether any shared database has its own user name, which overrides the user name of the
/// server connection.
bool hasPerDatabaseUsers(const ClusterPlan &plan);
/// Gives each cluster-wide database its own database user if `useSeparateUsers` is true. Otherwise,
/// removes these users, so that the databases use the user of their connection.
void setPerDatabaseUsers(ClusterPlan &plan, bool useSeparateUsers);

/// Assigns a cluster-wide database, such as the shared registry, to the server connection called
/// `connection`.
void moveDatabase(ClusterPlan &plan, const SharedDatabase &sharedDatabase,
                  const QString &connection);
/// Makes each node keep its own registry database in an embedded H2 file instead of on a server.
void embedLocalRegistries(ClusterPlan &plan);
/// Makes each node keep its own registry database on the database server `connectionName`. A
/// node whose database has no name yet gets a default name.
void moveLocalRegistries(ClusterPlan &plan, const QString &connectionName);

} // namespace das
