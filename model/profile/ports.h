#pragma once

/// \file
/// Computes the TCP ports that each node opens, and finds free ports and port offsets. Validation
/// rules, node bundles, connection tests and the wizard's node table use the results.
#include "profile/productprofile.h"

#include <QHash>
#include <QSet>

#include <optional>

namespace das {

inline bool isValidPortNumber(int number)
{
    return number >= 1 && number <= 65535;
}

/// A port that a node of the plan opens, with its final number.
struct EffectivePort {
    /// The ID of the port in the product profile, or "hazelcast" for the Hazelcast port.
    QString id;
    /// The port number, including the node's port offset if `isShiftedByPortOffset` is true.
    int number = 0;
    /// Who connects to the port, such as "cluster" or "clients". See PortTemplate::peerKind.
    QString peerKind;
    /// The translated purpose of the port, such as "Cluster membership (Hazelcast)".
    QString description;
    bool isShiftedByPortOffset = true;

    bool operator==(const EffectivePort &) const = default;
};

/// Returns all ports that the node opens: the Hazelcast port, then the ports of the profile.
QList<EffectivePort> effectivePorts(const ProductProfile &profile, const ClusterPlan &plan,
                                    const NodePlan &node);

/// Tracks the ports that the nodes of a plan open on each host, and finds free ones
/// (facts: ports, port list). If the profile is null, only the Hazelcast ports are considered.
class PortAllocator {
public:
    PortAllocator(ClusterPlan plan, const ProductProfile *profile);

    /// Returns all ports that `node` opens. The result is cached for nodes with the same roles.
    QList<EffectivePort> portsOpenedBy(const NodePlan &node) const;
    /// Returns the first free Hazelcast port on the host of the node at `nodeIndex`, starting at
    /// its configured port. Returns std::nullopt if no port up to 65535 is free.
    std::optional<int> findFreeClusterPort(qsizetype nodeIndex) const;
    /// Returns the smallest port offset that avoids port collisions on the host of the node at
    /// `nodeIndex`. Tries the offsets from the product's default up to 1000, and returns
    /// std::nullopt if none works.
    std::optional<int> findFreePortOffset(qsizetype nodeIndex) const;
    /// Gives a new node a Hazelcast port and a port offset that are free on its host. Its ports
    /// then count as used in later calls.
    void assignPorts(NodePlan &node);

private:
    QSet<int> portsOfOtherNodesOnHost(qsizetype nodeIndex) const;
    int defaultPortOffset() const;

    ClusterPlan m_plan;
    const ProductProfile *m_profile;
    /// Caches a node's ports at port offset 0. The key encodes the node's roles and whether the
    /// node is a high-availability worker.
    mutable QHash<int, QList<EffectivePort>> m_portCacheByRoles;
};

/// Returns effectivePorts() for each node, in plan order. The lists are empty if `profile` is null.
QList<QList<EffectivePort>> effectivePortsPerNode(const ClusterPlan &plan,
                                                  const ProductProfile *profile);

} // namespace das
