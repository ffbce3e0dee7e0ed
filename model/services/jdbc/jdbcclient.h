#pragma once

/// \file
/// Tests database connections with the plan's own JDBC driver, by running DasSetupJdbc.java. The
/// connection tests for PostgreSQL, SQL Server and Oracle call it.

#include "services/databases/databasecheck.h"

#include <optional>

namespace das {

/// Tests the database connections to one server with the same JDBC driver that the nodes will use.
/// Returns std::nullopt if there is nothing to test, or if Java, the driver jar or
/// DasSetupJdbc.class is missing.
///
/// If `relayPort` is not 0, the driver connects to that port on 127.0.0.1. The caller must forward
/// the port to the database server.
std::optional<CheckResult> testWithJdbcDriver(const ProbeRun &run, const ProbeInput &input,
                                              const QStringList &databasesToSkip = {},
                                              int relayPort = 0);

} // namespace das
