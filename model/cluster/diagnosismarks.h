#pragma once

/// \file
/// Shows the diagnosis of a cluster and the path of a test event on the drawing.

#include "cluster/diagnosis.h"
#include "cluster/testevent.h"
#include "topology/topologystate.h"

namespace das {

/// Returns the state of a node's card. Only a working node without warnings has Mark::Passed.
ElementState nodeCardState(const NodeDiagnosis &node);

/// Returns the mark of the whole cluster. It is Mark::Passed only if every node has that mark.
Mark overallClusterMark(const ClusterDiagnosis &diagnosis);

Mark markForHopOutcome(HopOutcome outcome);

/// Returns the state of the drawing for a running cluster. A node that is missing from `diagnosis`
/// is marked as unknown. Services have no mark, because a diagnosis does not contact them. The test
/// event's `hops` mark the arrows.
TopologyState observedTopologyState(const ClusterPlan &plan, const ClusterDiagnosis &diagnosis,
                                    const QList<EventHop> &hops);

} // namespace das
