#pragma once

#include "connections/connectionrows.h"
#include "steps/stepstatus.h"

namespace das {

/// Returns what the connection test found out about the databases `databaseNames`, such as
/// "missing" or "all exist". `databaseNames` holds either one cluster-wide database or the local
/// registries of all nodes.
StateText databaseExistenceState(const QList<ConnectionTest> &tests,
                                 const DatabaseConnection &connection,
                                 const QStringList &databaseNames);

/// Returns the names of the missing databases that their connection's user is allowed to create.
QStringList databasesToCreate(const QList<ConnectionTest> &tests);

/// Returns the result rows for the test panel of the Databases page.
///
/// With a single database server, there is one row for each test step. With several servers, the
/// rows are grouped by server. Minor steps, such as the TLS check, appear only if they found a
/// problem.
QList<ConnectionRow> databaseTestResultRows(const QList<ConnectionTest> &tests,
                                            const ClusterPlan &plan);

} // namespace das
