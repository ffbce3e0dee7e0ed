#pragma once

#include "probe/databases/databaseclient.h"

namespace das {

/// Creates the missing databases with a character set that every script of the products works with
/// (facts: databases, mysql scripts), and adds their names to `created`.
Result<> createOnMySql(ProbeRun &run, const ProbeInput &input, QStringList &created);

/// DatabaseClient::fill
Result<bool> fillOnMySql(ProbeRun &run, const ProbeInput &input, const DatabasePlace &place,
                         const TableStatements &statements);

} // namespace das
