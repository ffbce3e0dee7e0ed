#pragma once

#include "deploy/nodeprogress.h"
#include "topology/topologystate.h"

namespace das {

/// Returns the state of the drawing during a deployment. A node has Mark::Passed only once it has
/// joined the cluster.
TopologyState progressTopologyState(const ClusterPlan &plan, const QList<NodeProgress> &nodes);

} // namespace das
