#pragma once

/// \file
/// Lists the outgoing connections of the nodes, for ports.csv and for `node.sh check`.

#include "base/plan/clusterplan.h"
#include "base/profile/ports.h"

namespace das {

/// A host and port to which nodes connect.
struct NetworkEndpoint {
    /// Says what the check of a node's host does if it cannot connect.
    enum class Check : quint8 {
        Fail,
        Warn, ///< The node finds the server by itself, so the plan's address may be out of date.
        Skip, ///< The address is unknown, or is not that of a TCP port.
    };

    QString host;    ///< Empty if the plan does not know it.
    QString port;    ///< Empty if the plan does not know it.
    QString purpose; ///< The name of the service, such as "HBase master".
    Check check = Check::Fail;
};

/// Returns the external services to which every node connects: databases, Hadoop and Subversion.
QList<NetworkEndpoint> externalServiceEndpoints(const ProductProfile &profile,
                                                const ClusterPlan &plan);

/// Returns the ports on other nodes to which `node` connects. All nodes connect to each other's
/// Hazelcast port. Receivers also connect to each other's high-availability ports, and analyzers to
/// each other's Spark ports (facts: ports, port list). Only the first 20 other nodes are included.
QList<NetworkEndpoint> peerEndpoints(const ClusterPlan &plan, const PortAllocator &ports,
                                     const NodePlan &node);

} // namespace das
