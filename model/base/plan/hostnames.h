#pragma once

#include "base/plan/clusterplan.h"

#include <QSet>

namespace das {

/// The port on which the load balancer accepts the HTTPS connections of dashboard users.
inline constexpr int kPublicHttpsPort = 443;

/// Returns the host names that belong to a load balancer, in lower case. One is the load balancer
/// host name in the plan. A host name that nodes with different IP addresses share counts too.
///
/// Callers must never map these names to the IP address of a node (facts: clients, public name).
QSet<QString> loadBalancerNames(const ClusterPlan &plan);

} // namespace das
