#pragma once

/// \file
/// Tests the nodes' JDBC driver against a MySQL or MariaDB server.

#include "setup/services/jdbc/jdbcclient.h"
#include "setup/services/mysql/mysqlserver.h"

namespace das {

/// Runs the driver of `input` as a node does, and adds the few problems that running it today
/// cannot show (facts: databases, drivers). The native test must have signed in to `server`.
DriverTest testMySqlDriver(const ProbeRun &run, const ProbeInput &input, const MySqlServer &server);

} // namespace das
