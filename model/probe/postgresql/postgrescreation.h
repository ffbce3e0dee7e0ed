#pragma once

#include "probe/databases/databaseclient.h"

namespace das {

/// Creates the missing databases, each owned by the account that opens it, and adds their names to
/// `created`.
Result<> createOnPostgres(ProbeRun &run, const ProbeInput &input, QStringList &created);

/// DatabaseClient::fill
Result<bool> fillOnPostgres(ProbeRun &run, const ProbeInput &input, const DatabasePlace &place,
                            const TableStatements &statements);

} // namespace das
