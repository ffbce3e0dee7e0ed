#pragma once

#include "plan/clusterplan.h"

#include <QSet>

namespace das {

/// The port on which the load balancer accepts the HTTPS connections of dashboard users.
inline constexpr int kPublicHttpsPort = 443;

/// Returns the host names, in lower case, that refer to a load balancer instead of one node. These
/// are the cluster's public host name and any name that is given to several nodes with different IP
/// addresses. Such a name must never be mapped to the address of a node
/// (facts: clients, public name).
QSet<QString> loadBalancerNames(const ClusterPlan &plan);

} // namespace das
