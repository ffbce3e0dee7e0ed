#pragma once

#include "setup/services/databases/databaseclient.h"

namespace das {

/// Creates the plan's missing databases and appends their names to `createdDatabases`. Fails if the
/// connection, the sign-in or an SQL statement fails.
///
/// The character sets are chosen to suit the product's tables (facts: databases, mysql scripts).
Result<> createMySqlDatabases(ProbeRun &run, const ProbeInput &input,
                              QStringList &createdDatabases);

/// Creates the product's tables in an empty MySQL or MariaDB database. Returns false if tables
/// already exist. Fails on a database error, or if another process is still creating the tables
/// after 30 seconds. If the server requires primary keys, tables without one get an invisible key.
Result<bool> createMySqlTables(ProbeRun &run, const ProbeInput &input,
                               const PlannedDatasource &datasource,
                               const TableStatementsProvider &statements);

} // namespace das
