#pragma once

/// \file
/// Declares the operations that each type of database server implements: the connection test,
/// creating databases and creating tables. databaseTestTasks() and preparation.h call them.

#include "setup/services/databases/databasecheck.h"
#include "setup/services/databases/databasehosts.h"

namespace das {

/// A callback that returns the SQL statements that create the tables of one database. If
/// `useStrictModeScript` is true, the statements must work in MySQL's strict mode.
using TableStatementsProvider = std::function<Result<QStringList>(bool useStrictModeScript)>;

/// The functions that test and set up one type of database server, such as MySQL. The plan passed
/// to each function must contain only one database server.
struct DatabaseClient {
    /// The checks that this server type supports. An empty list means all checks.
    QList<CheckId> checks = {};
    /// Runs the connection test and reports its checks to `run`.
    void (*test)(ProbeRun &run, const ProbeInput &input) = nullptr;
    /// Creates the missing databases, and appends their names to `createdDatabases`. Fails if the
    /// connection, the sign-in or an SQL statement fails. The list then still names the databases
    /// that were created before the failure.
    ///
    /// This pointer is null if only an administrator can create databases.
    Result<> (*createDatabases)(ProbeRun &run, const ProbeInput &input,
                                QStringList &createdDatabases) = nullptr;
    /// Creates the product's tables if the database is empty. Returns true if tables were created.
    /// If an SQL statement fails, removes the new tables and returns an error. This pointer is null
    /// if only an administrator can create tables.
    Result<bool> (*createTables)(ProbeRun &run, const ProbeInput &input,
                                 const PlannedDatasource &datasource,
                                 const TableStatementsProvider &statements) = nullptr;
    /// Returns whether the server is a primary, and not read-only. Fails if the connection or the
    /// sign-in fails. This pointer is null if the driver takes no list of hosts.
    ProbeResult<bool> (*isPrimary)(ProbeRun &run, const ProbeInput &input) = nullptr;
    /// Returns true if the test would not send the password to this host. It does not sign in.
    bool (*withholdsPassword)(ProbeRun &run, const ProbeInput &host) = nullptr;
};

DatabaseClient mySqlClient();
DatabaseClient postgresClient();
DatabaseClient databaseClientFor(const DatabaseType &type);

} // namespace das
