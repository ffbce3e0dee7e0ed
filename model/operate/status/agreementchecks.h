#pragma once

#include "operate/status/clusterissue.h"
#include "operate/status/clusterstate.h"

namespace das {

/// Returns an issue for each way in which the records of the nodes in `state` disagree with each
/// other. Returns none while a node is locked, because a deployment is then changing the records.
QList<ClusterIssue> findAgreementIssues(const ClusterPlan &plan, ClusterState state);

} // namespace das
