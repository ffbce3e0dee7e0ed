#pragma once

/// \file
/// The changes that the Databases page makes to a plan. DatabasesPage, DatabaseModel and ServerRows
/// call each editing function inside one undoable step.

#include "plan/databases.h"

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

/// Fills in the connection's type, host, port and parameters from a JDBC URL, in which {database}
/// is a placeholder for the database name. The URL is also stored as a custom URL if it cannot be
/// rebuilt from those values.
void setUrl(DatabaseConnection &connection, const QString &url);
/// Clears the connection's custom URL if its host, port and parameters produce an equivalent URL. A
/// password in the URL is ignored in the comparison, and is dropped with the URL.
void clearRedundantUrl(DatabaseConnection &connection);

/// Returns whether any cluster-wide database has its own database user instead of the user of its
/// connection. Oracle schemas do not count.
bool hasSeparateUsers(const ClusterPlan &plan);
/// Gives each cluster-wide database its own database user if `useSeparateUsers` is true. Otherwise,
/// removes these users, so that the databases use the user of their connection.
void setSeparateUsers(ClusterPlan &plan, bool useSeparateUsers);

/// Assigns a cluster-wide database, such as the shared registry, to the server connection called
/// `connection`.
void moveDatabase(ClusterPlan &plan, const SharedDatabase &sharedDatabase,
                  const QString &connection);
/// Stores the local registry of each node in an embedded H2 file in its installation folder.
void embedLocalRegistries(ClusterPlan &plan);
/// Moves the local registries to the connection with the name `connection`. Nodes without a
/// database name get a default name that is based on the node's name.
void moveLocalRegistries(ClusterPlan &plan, const QString &connection);

} // namespace das
