#pragma once

/// \file
/// Compares the time zones of the nodes, for the host check and for the status. Different zones
/// destroy Spark's results without any error in a log (facts: time zones, daily sums).

#include "operate/status/clusterissue.h"
#include "operate/status/clusterstate.h"

namespace das {

/// Returns an issue for each of `nodes` whose server or executors have another time zone than the
/// cluster. The cluster's zone is that of the first receiver or analyzer, preferably a running one.
/// The issue is an error for such a node, and a warning for the others. Unknown zones are skipped.
QList<ClusterIssue> findDifferingTimeZones(const ClusterPlan &plan, QList<NodeState> nodes);

/// Returns the issues of the whole cluster if its running servers differ in their time zones, or
/// all have another one than the plan.
QList<ClusterIssue> findTimeZoneIssues(const ClusterPlan &plan, const ClusterState &state);

} // namespace das
