#pragma once

#include "base/plan/clusterplan.h"

namespace das {

// These functions build and parse the JDBC URLs of each server type for the databaseTypes() table.

/// Builds a MySQL or PostgreSQL URL, such as "jdbc:mysql://db1:3306,db2:3306/regdb?useSSL=false".
QString buildMySqlStyleUrl(const DatabaseConnection &connection, const QString &database);
/// Parses a URL in the form of buildMySqlStyleUrl(). Returns std::nullopt for any other form.
std::optional<DatabaseUrl> readMySqlStyleUrl(const QString &url);
/// Parses a PostgreSQL JDBC URL. The value of the currentSchema parameter is returned in
/// DatabaseUrl::schema. Returns std::nullopt if the form of the URL is not supported.
std::optional<DatabaseUrl> readPostgreSqlUrl(const QString &url);
/// Builds an Oracle URL such as "jdbc:oracle:thin:@db1:1521/service". If the connection has no
/// service name, the URL ends in ":" and the SID instead.
QString buildOracleUrl(const DatabaseConnection &connection, const QString &user);
/// Parses a URL in the form of buildOracleUrl(). Returns std::nullopt for any other form.
std::optional<DatabaseUrl> readOracleUrl(const QString &url);
/// Builds a SQL Server URL such as "jdbc:sqlserver://db1:1433;databaseName=regdb". If the
/// connection has an instance name, that name replaces the port.
QString buildSqlServerUrl(const DatabaseConnection &connection, const QString &database);
/// Parses a URL in the form of buildSqlServerUrl(). Returns std::nullopt for any other form, and if
/// the URL has no database name.
std::optional<DatabaseUrl> readSqlServerUrl(const QString &url);

/// Returns a connection to the server in `url`.
/// The name, user and driver are copied from `baseConnection`.
DatabaseConnection connectionForUrl(const QString &url, const DatabaseConnection &baseConnection);
/// Returns true if both connections refer to the same database server, regardless of the user.
bool isSameServer(const DatabaseConnection &connection, const DatabaseConnection &other);

} // namespace das
