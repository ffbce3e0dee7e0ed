#pragma once

#include "rollout/rollout.h"
#include "support/longwork.h"

namespace das {

/// What the servers of the plan lacked, and have now.
struct PreparedDatabases {
    QStringList created; ///< databases
    QStringList filled;  ///< those that got their tables
};

/// The servers of the plan that hold databases which their administrators make: the plan as each of
/// them sees it.
QList<ClusterPlan> administeredServers(const ClusterPlan &plan);

/// Creates what is missing of the plan's databases, and runs the scripts of the pack in those that
/// have no tables: all that the servers want before their first start. What has tables is left
/// alone, and so are administeredServers().
Result<PreparedDatabases> prepareDatabases(const ClusterWork &work,
                                           const CancelCheck &isCancelled = {});

/// The same as a step of rollout(), which ends there if there are administeredServers().
RolloutPreparation databasePreparation(const ClusterWork &work);

} // namespace das
