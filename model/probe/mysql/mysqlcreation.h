#pragma once

#include "probe/databases/databaseclient.h"

namespace das {

/// Creates the missing databases of the plan and appends their names to `createdDatabases`.
///
/// Each database gets a character set that works with the product's table scripts
/// (facts: databases, mysql scripts). Fails if the connection, the sign-in or a statement fails.
Result<> createMySqlDatabases(ProbeRun &run, const ProbeInput &input,
                              QStringList &createdDatabases);

/// Implements DatabaseClient::createTables for MySQL and MariaDB. Also fails if another process is
/// still creating the tables after 30 seconds.
Result<bool> createMySqlTables(ProbeRun &run, const ProbeInput &input,
                               const PlannedDatasource &datasource,
                               const TableStatementsProvider &statements);

} // namespace das
