#pragma once

#include "base/plan/databases.h"
#include "setup/services/probe.h"

namespace das {

/// Returns one copy of `input` for each database server, which describes only that server. A list
/// of failover hosts counts as one server. Servers of unsupported types are left out. The jar of
/// each connection is the oldest driver that the nodes will load.
QList<ProbeInput> splitInputByServer(const ProbeInput &input);

/// Returns one copy of `server`, a result of splitInputByServer(), for each of its failover hosts.
QList<ProbeInput> splitInputByHost(const ProbeInput &server);

/// Returns the description of the WSO2 product that the tested plan uses, or an empty description
/// if the product is unknown.
const ProductProfile &productProfileOrDefault(const ProbeInput &input);
/// Returns the password of the database connection in `input`. The input must describe a single
/// database server; see splitInputByServer().
QString mainDatabasePassword(const ProbeInput &input);
/// Returns all passwords of `input`, so that they can be masked in messages.
QStringList allPasswords(const ProbeInput &input);

/// A datasource of the plan, with the database and the credentials that it uses.
struct PlannedDatasource {
    /// The kind of data stored, such as "users", or "local" for a node's own registry database.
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
/// that server, as splitInputByServer() returns it.
QList<PlannedDatasource> plannedDatasources(const ProbeInput &input);

} // namespace das
