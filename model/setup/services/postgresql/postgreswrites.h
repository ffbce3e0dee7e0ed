#pragma once

/// \file
/// Finds out whether a PostgreSQL server, or a connection pooler such as PgBouncer in front of it,
/// accepts the connections, writes and prepared statements of the nodes.

#include "setup/services/postgresql/postgresserver.h"
#include "setup/services/postgresql/postgressignin.h"

namespace das {

/// Tests whether the server accepts a write, which is rolled back, and whether a prepared statement
/// survives a commit. Stores the results in `server`. Call this function after the schemas of the
/// server's datasources have been read.
void testWritesAndPreparedStatements(const ProbeRun &run, const ProbeInput &input,
                                     const PostgresHandshake &handshake, PostgresServer &server);

/// Returns an issue if a connection pooler such as PgBouncer refuses a parameter that the JDBC
/// driver sends when it connects (facts: databases, pgbouncer).
std::optional<CheckResult> findRefusedStartupParameter(ProbeRun &run, const ProbeInput &input,
                                                       const PostgresHandshake &handshake);

} // namespace das
