#pragma once

/// \file
/// Creates the databases and tables of a plan on MySQL, MariaDB and PostgreSQL servers.
/// prepareDatabases() calls these functions.

#include "probe/proberunner.h"
#include "support/longwork.h"
#include "support/result.h"

namespace das {

/// The SQL scripts of a product pack that create tables, by their paths below the folder of the
/// analytics server.
using TableScripts = QHash<QString, QByteArray>;

/// Returns whether DAS Setup can create databases on this type of server. On other servers, an
/// administrator must create them.
bool canCreateDatabases(const DatabaseType &type);

/// Creates the databases of the plan that its servers do not have, and changes nothing else. Leaves
/// out servers on which their administrators do it (canCreateDatabases()).
/// Returns the names of those that were created, in the order of plannedDatabases(); the others
/// were there. Signs in as the plan's user with the password of `input`. Blocks within `budget` for
/// each server, and ends soon after `isCancelled`, which is asked in other threads too, says true.
Result<QStringList> createMissingDatabases(const ProbeInput &input,
                                           std::chrono::milliseconds budget = kProbeBudget,
                                           const CancelCheck &isCancelled = {});

/// Runs the table scripts of the product pack in each planned database that has no tables, and
/// returns the names of those databases.
///
/// Skips server types whose tables an administrator must create. Fails if a database or script is
/// missing, a statement fails or the call is cancelled. The tables of a failed script are removed.
Result<QStringList> createMissingTables(const ProbeInput &input, const TableScripts &scripts,
                                        const CancelCheck &isCancelled = {});

} // namespace das
