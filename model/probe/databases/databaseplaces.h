#pragma once

#include "plan/databases.h"
#include "probe/probe.h"

namespace das {

/// Selects which hosts to use of a database server that has several hosts for failover.
enum class HostSelection : quint8 { All, First };

/// Splits `input` into one input per database host, whose plan contains only that server. Omits
/// servers of unsupported types.
QList<ProbeInput> inputsByServer(const ProbeInput &input, HostSelection selection);

/// Returns the product profile of `input`, or an empty profile if the product is unknown.
const ProductProfile &profileOrEmpty(const ProbeInput &input);
/// Returns the password of the connection's user, for an input from inputsByServer().
QString connectionPassword(const ProbeInput &input);
/// Returns all passwords of `input`, so that they can be masked in messages.
QStringList allPasswords(const ProbeInput &input);

/// A datasource of the plan, with the database and the credentials that it uses.
struct PlannedDatasource {
    /// The plan key of the datasource, such as "users", or "local" for a node's local registry.
    QString purpose;
    QString database;
    /// The JDBC URL of the datasource.
    QString url;
    /// The schema for the tables. Empty means the user's default schema.
    QString schema;
    QString user;
    QString password;
    TableSource tables = TableSource::ServerScript;
};
/// Returns the datasources that use the server of an input from inputsByServer().
QList<PlannedDatasource> plannedDatasources(const ProbeInput &input);

} // namespace das
