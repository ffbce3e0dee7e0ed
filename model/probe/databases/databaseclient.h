#pragma once

/// \file
/// Declares the operations that each type of database server implements: the connection test,
/// creating databases and creating tables. databaseProbe() and preparation.h call them.

#include "probe/databases/databasecheck.h"
#include "probe/databases/databaseplaces.h"

#include <optional>

namespace das {

/// A callback that returns the SQL statements that create the tables of one database.
/// `useStrictModeScript` selects the script variant for MySQL in strict mode, which rejects the
/// date 0000-00-00.
using TableStatementsProvider = std::function<Result<QStringList>(bool useStrictModeScript)>;

/// The operations for one type of database server. Each operation expects an input that contains a
/// single server, as inputsByServer() returns it.
struct DatabaseClient {
    /// The IDs of the checks that the connection test performs. Empty means all database checks.
    QStringList checks = {};
    /// Runs the connection test and reports its checks to `run`.
    void (*test)(ProbeRun &run, const ProbeInput &input) = nullptr;
    /// Creates the missing databases and appends each name to `createdDatabases`, so that the list
    /// is also correct after a failure. Null if an administrator must create the databases.
    Result<> (*createDatabases)(ProbeRun &run, const ProbeInput &input,
                                QStringList &createdDatabases) = nullptr;
    /// Creates the tables of a datasource if its database has none, and returns whether it did. If
    /// a statement fails, the call fails and removes the new tables. Null if an administrator must
    /// create the tables.
    Result<bool> (*createTables)(ProbeRun &run, const ProbeInput &input,
                                 const PlannedDatasource &datasource,
                                 const TableStatementsProvider &statements) = nullptr;
};

DatabaseClient mySqlClient();
DatabaseClient postgresClient();
DatabaseClient sqlServerClient();
DatabaseClient databaseClientFor(const DatabaseType &type);

/// Reports whether the server accepts TCP connections, and returns its IP address. If it does not,
/// skips the remaining checks and returns std::nullopt.
std::optional<QString> checkServerReachable(ProbeRun &run, const DatabaseConnection &server);

} // namespace das
