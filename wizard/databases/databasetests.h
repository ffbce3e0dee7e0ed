#pragma once

#include "connections/connectionrows.h"
#include "steps/stepstatus.h"

namespace das {

/// Returns an icon and a text, such as "missing" or "all exist", that show whether the connection
/// test found the named databases on the server.
StateText databaseExistenceState(const QList<ConnectionTest> &tests,
                                 const DatabaseConnection &connection,
                                 const QStringList &databaseNames);

/// Returns the names of the databases that do not exist yet and that the database user has the
/// privileges to create.
QStringList databasesToCreate(const QList<ConnectionTest> &tests);

/// Returns the result rows for the test panel of the Databases page.
///
/// With a single database server, there is one row for each test step. With several servers, the
/// rows are grouped by server. Minor steps, such as the TLS check, appear only if they found a
/// problem.
QList<ConnectionResultRow> databaseTestResultRows(const QList<ConnectionTest> &tests,
                                                  const ClusterPlan &plan);

} // namespace das
