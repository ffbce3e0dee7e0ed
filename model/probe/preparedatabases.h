#pragma once

#include "rollout/rollout.h"
#include "support/longwork.h"

namespace das {

/// The changes that prepareDatabases() made on the database servers.
struct PreparedDatabases {
    /// The names of the databases that were created.
    QStringList createdDatabases;
    /// The names of the databases in which tables were created.
    QStringList initialized;
};

/// Returns the database servers on which an administrator must create the databases, because DAS
/// Setup cannot. Each server is given as a copy of the plan that contains only that server.
QList<ClusterPlan> serversNeedingAdministrator(const ClusterPlan &plan);

/// Creates the missing databases of the plan, and runs the table scripts of the product pack in the
/// databases that have no tables. Skips serversNeedingAdministrator(). Fails if the pack cannot be
/// read, a database operation fails or the call is cancelled.
Result<PreparedDatabases> prepareDatabases(const ClusterWork &work,
                                           const CancelCheck &isCancelled = {});

/// Returns a deployment step that calls prepareDatabases(). The step also fails if an administrator
/// must create some of the databases.
RolloutPreparation databasePreparation(const ClusterWork &work);

} // namespace das
