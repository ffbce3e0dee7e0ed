#pragma once

#include "plan/databases.h"
#include "probe/probe.h"

namespace das {

/// Selects whether to use all hosts or only the first one if a database connection lists several
/// hosts for failover.
enum class HostSelection : quint8 { All, First };

/// Returns one copy of `input` per database host. The plan in each copy contains only that host.
/// Omits servers of unsupported types.
QList<ProbeInput> inputsByServer(const ProbeInput &input, HostSelection selection);

/// Returns the product profile of `input`, or an empty profile if the product is unknown.
const ProductProfile &profileOrEmpty(const ProbeInput &input);
/// Returns the password of the main database user. `input` must contain a single database server,
/// as inputsByServer() returns it.
QString connectionPassword(const ProbeInput &input);
/// Returns all passwords of `input`, so that they can be masked in messages.
QStringList allPasswords(const ProbeInput &input);

/// A datasource of the plan, with the database and the credentials that it uses.
struct PlannedDatasource {
    /// Names what the datasource stores, such as "users", or "local" for a node's local registry.
    QString purpose;
    QString database;
    /// The JDBC URL of the datasource.
    QString url;
    /// The schema for the tables. Empty means the user's default schema.
    QString schema;
    QString user;
    QString password;
    TableCreationMethod tables = TableCreationMethod::ServerScript;
};
/// Returns the datasources of the plan that are on one database server. `input` must contain only
/// that server, as inputsByServer() returns it.
QList<PlannedDatasource> plannedDatasources(const ProbeInput &input);

} // namespace das
