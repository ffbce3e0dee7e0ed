#pragma once

#include "setup/services/mysql/mysqlserver.h"
#include "setup/services/mysql/mysqlsession.h"

#include <optional>

namespace das {

/// Reads the MySQL server's global variables and its number of open connections into `server`.
/// Returns false if a query fails.
bool readMySqlVariables(MySqlSession &session, MySqlServer &server);

/// Queries the variables, databases, tables and grants that the checks need from an open session.
/// Returns std::nullopt if a query fails; the session then has the error.
std::optional<MySqlServer> readMySqlServer(MySqlSession &session, const ProbeInput &input,
                                           const ProbeRun &run, const MySqlGreeting &greeting);

} // namespace das
