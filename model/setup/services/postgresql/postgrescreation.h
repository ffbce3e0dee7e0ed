#pragma once

#include "setup/services/databases/databaseclient.h"

namespace das {

/// Creates the missing databases of the plan and appends their names to `createdDatabases`. Each
/// database is owned by the user of its datasource. Fails if the connection, the sign-in or a
/// statement fails.
Result<> createPostgresDatabases(ProbeRun &run, const ProbeInput &input,
                                 QStringList &createdDatabases);

/// Creates the product's tables in an empty PostgreSQL schema. Returns false if tables already
/// exist. Fails on a database error, or if the user has no schema in which to create tables.
Result<bool> createPostgresTables(ProbeRun &run, const ProbeInput &input,
                                  const PlannedDatasource &datasource,
                                  const TableStatementsProvider &statements);

} // namespace das
