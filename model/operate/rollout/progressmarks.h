#pragma once

#include "setup/drawing/topologystate.h"
#include "setup/review/nodeprogress.h"

namespace das {

/// Returns the status icons of the topology diagram during a deployment. A node is shown as passed
/// only once it has joined the cluster.
TopologyState topologyStateForProgress(const ClusterPlan &plan, const QList<NodeProgress> &nodes);

} // namespace das
