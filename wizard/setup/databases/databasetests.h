#pragma once

#include "frame/session/connectiontests.h"
#include "frame/steps/stepstatus.h"

namespace das {

/// Returns an icon and a text, such as "Does not exist yet", that show whether the connection test
/// found the named databases on the server. With `isCreating`, missing databases are in progress.
StateText databaseExistenceState(const ClusterPlan &plan, const QList<ConnectionTest> &tests,
                                 const DatabaseConnection &connection,
                                 const QStringList &databaseNames, bool isCreating);

/// Returns the names of the databases that do not exist yet and that the database user has the
/// privileges to create.
QStringList databasesToCreate(const QList<ConnectionTest> &tests);

/// Returns the types of the servers on which a database exists without its necessary tables.
QList<DatabaseType> serverTypesWithoutTables(const ClusterPlan &plan,
                                             const QList<ConnectionTest> &tests);

} // namespace das
