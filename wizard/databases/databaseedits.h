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

/// Sets the connection's type, host, port and parameters from a JDBC URL, in which {database} is a
/// placeholder for the database name. Keeps the URL itself only if those fields cannot reproduce
/// it.
void setUrl(DatabaseConnection &connection, const QString &url);
/// Clears the connection's custom URL if its host, port and parameters produce an equivalent URL. A
/// password in the URL is ignored in the comparison, and is dropped with the URL.
void clearRedundantUrl(DatabaseConnection &connection);

/// Returns whether any shared database has a separate user. Oracle schemas do not count.
bool hasSeparateUsers(const ClusterPlan &plan);
/// Gives each shared database a separate user if `on` is true; otherwise removes those users.
void setSeparateUsers(ClusterPlan &plan, bool on);

/// Moves a shared database to the connection with the name `connection`.
void moveDatabase(ClusterPlan &plan, const SharedDatabase &shared, const QString &connection);
/// Stores the local registry of each node in an embedded H2 file in its installation folder.
void embedLocalRegistries(ClusterPlan &plan);
/// Moves the local registries to the connection with the name `connection`. Nodes without a
/// database name get a default name that is based on the node's name.
void moveLocalRegistries(ClusterPlan &plan, const QString &connection);

} // namespace das
