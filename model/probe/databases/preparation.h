#pragma once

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

/// Runs the pack's own scripts in the databases of the plan that have no tables, and leaves the
/// others alone, and the same servers as above. Returns the names of those that got theirs. The
/// databases have to be there; where a script fails, none of its tables stays. Ends soon after
/// `isCancelled` says true.
Result<QStringList> createMissingTables(const ProbeInput &input, const TableScripts &scripts,
                                        const CancelCheck &isCancelled = {});

} // namespace das
