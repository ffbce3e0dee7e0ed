#pragma once

#include "base/plan/clusterplan.h"

#include <QSet>

#include <optional>

namespace das {

struct HostAndPort {
    QString name;
    int port = 0;
};

/// Reads "name:port". Returns std::nullopt unless `text` has one colon, with a name before it and
/// a number from 1 to 65535 after it. The name is not judged.
std::optional<HostAndPort> readHostAndPort(QStringView text);

/// The port on which the load balancer accepts the HTTPS connections of dashboard users.
inline constexpr int kPublicHttpsPort = 443;

/// Returns the host names that belong to a load balancer, in lower case. One is the load balancer
/// host name in the plan. A host name that nodes with different IP addresses share counts too.
///
/// Callers must never map these names to the IP address of a node (facts: clients, public name).
QSet<QString> loadBalancerNames(const ClusterPlan &plan);

} // namespace das
