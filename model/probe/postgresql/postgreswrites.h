#pragma once

/// \file
/// Finds out whether a PostgreSQL server, or a connection pooler such as PgBouncer in front of it,
/// accepts the connections, writes and prepared statements of the nodes.

#include "probe/postgresql/postgresserver.h"
#include "probe/postgresql/postgressignin.h"

namespace das {

/// Writes at the isolation level READ COMMITTED in a transaction that is rolled back, and uses a
/// prepared statement across two transactions. Stores the outcome in `server`, whose datasources
/// must already have been inspected.
void performPostgresTrials(const ProbeRun &run, const ProbeInput &input,
                           const PostgresHandshake &handshake, PostgresServer &server);

/// Returns an issue if a pooler refuses a parameter that the JDBC driver sends when it connects
/// (facts: databases, pgbouncer). This check needs no Java.
std::optional<CheckResult> findRefusedStartupParameter(ProbeRun &run, const ProbeInput &input,
                                                       const PostgresHandshake &handshake);

} // namespace das
