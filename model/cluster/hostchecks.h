#pragma once

#include "cluster/diagnosis.h"

namespace das {

/// Checks a node for closed ports, crashing Spark executors, a full disk, an expiring certificate
/// and manually edited files, and returns the issues found. `log` is the parsed log of the running
/// server.
QList<Issue> findHostIssues(const ProductProfile &profile, const ClusterPlan &plan,
                            const NodeState &state, ServerState serverState, const LogFacts &log);

} // namespace das
