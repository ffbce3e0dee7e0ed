#pragma once

#include "cluster/diagnosis.h"

namespace das {

/// Returns the issues that the host's own observations show: closed ports, dying executors, a full
/// disk, an expiring certificate and edited files. `log` has the facts of the running process.
QList<Issue> checkHostObservations(const ProductProfile &profile, const ClusterPlan &plan,
                                   const NodeState &state, ServerState serverState,
                                   const LogFacts &log);

} // namespace das
