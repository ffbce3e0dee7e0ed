#pragma once

#include "plan/clusterplan.h"

#include <QSet>

namespace das {

/// The port on which the load balancer accepts the HTTPS connections of dashboard users.
inline constexpr int kPublicHttpsPort = 443;

/// Returns the host names that belong to no single node, in lower case: the public name, and every
/// name that nodes at different addresses share. Such a name leads to a load balancer, so it must
/// never be mapped to the address of a node (facts: clients, public name).
QSet<QString> loadBalancerNames(const ClusterPlan &plan);

} // namespace das
