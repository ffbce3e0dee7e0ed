#pragma once

#include "plan/clusterplan.h"

namespace das::test {

/// Returns the sample plan with seven nodes and saves it as cluster.dasplan in `folder`. Unpacks
/// the sample pack into an installation folder below `folder` for each node.
ClusterPlan samplePlanWithHomes(const QString &folder);

/// Returns the path of the plan file that samplePlanWithHomes() saves in `folder`.
QString samplePlanPath(const QString &folder);

/// Gives each node of `plan` its own ports. Simulated hosts that share a network need this, because
/// the host check would find the ports of the other nodes in use.
void giveNodesDistinctPorts(ClusterPlan &plan);

} // namespace das::test
