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

/// Returns the index of the first entry for `name` in the plan's table of hosts, or -1.
qsizetype indexOfHost(const QList<HostEntry> &hosts, const HostName &name);
/// Returns the address that the plan's table of hosts has for `name`, or else `name` itself.
QString listedAddressOrName(const ClusterPlan &plan, const QString &name);

} // namespace das
