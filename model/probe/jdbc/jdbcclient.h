#pragma once

/// \file
/// Tests database connections with the plan's own JDBC driver, by running DasSetupJdbc.java. The
/// connection tests for PostgreSQL, SQL Server and Oracle call it.

#include "probe/databases/databasecheck.h"

#include <optional>

namespace das {

/// Opens the plan's datasources on one server with the plan's JDBC driver, as the nodes will.
///
/// Skips `databasesToSkip`. If `relayPort` is not 0, connects to that port of 127.0.0.1 instead of
/// the server. Returns std::nullopt if Java, the driver jar or the Java helper class is missing, or
/// if there is no datasource to open.
std::optional<CheckResult> testWithJdbcDriver(const ProbeRun &run, const ProbeInput &input,
                                              const QStringList &databasesToSkip = {},
                                              int relayPort = 0);

} // namespace das
