#pragma once

#include "connections/connectionrows.h"
#include "steps/stepstatus.h"

namespace das {

/// Returns what the connection test found out about the databases `names`, such as "missing" or
/// "all exist". `names` holds either one cluster-wide database or the local registries of all
/// nodes.
StateText databaseState(const QList<ConnectionTest> &tests, const DatabaseConnection &connection,
                        const QStringList &names);

/// Returns the names of the missing databases that their connection's user is allowed to create.
QStringList databasesToCreate(const QList<ConnectionTest> &tests);

/// Returns the result rows for the test panel of the Databases page.
///
/// A single server gets one row for each check, and several servers get rows for each server.
/// Minor checks are shown only if they found a problem.
QList<ConnectionRow> databaseRows(const QList<ConnectionTest> &tests, const ClusterPlan &plan);

} // namespace das
