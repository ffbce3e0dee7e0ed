#pragma once

/// \file
/// Computes the TCP ports that each node opens, and finds free ports and port offsets. Validation
/// rules, node bundles, connection tests and the wizard's node table use the results.
#include "profile/productprofile.h"

#include <QHash>
#include <QSet>

#include <optional>

namespace das {

inline bool isPort(int number)
{
    return number >= 1 && number <= 65535;
}

/// A port that a node of the plan opens, with its final number.
struct EffectivePort {
    /// The ID of the port in the product profile, or "hazelcast" for the Hazelcast port.
    QString id;
    /// The port number, including the node's port offset if `isShiftedByPortOffset` is true.
    int number = 0;
    /// Who connects to the port, such as "cluster" or "clients". See PortTemplate::usedBy.
    QString audience;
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
class FreePorts {
public:
    FreePorts(ClusterPlan plan, const ProductProfile *profile);

    /// Returns effectivePorts() for `node`, using a cache shared by all nodes with the same roles.
    QList<EffectivePort> portsOf(const NodePlan &node) const;
    /// Returns the first free Hazelcast port on the host of the node at `nodeIndex`, starting at
    /// its configured port. Returns std::nullopt if no port up to 65535 is free.
    std::optional<int> findFreeClusterPort(qsizetype nodeIndex) const;
    /// Returns the smallest port offset, starting at the product's default, at which the ports of
    /// the node at `nodeIndex` collide with no port on its host.
    /// Returns std::nullopt if none up to 1000 fits.
    std::optional<int> findFreePortOffset(qsizetype nodeIndex) const;
    /// Assigns the default or next free Hazelcast port and port offset to a new node. The node is
    /// remembered, so that later nodes on the same host get different ports.
    void assignPorts(NodePlan &node);

private:
    QSet<int> portsOfOtherNodesOnHost(qsizetype nodeIndex) const;
    int defaultPortOffset() const;

    ClusterPlan m_plan;
    const ProductProfile *m_profile;
    /// Caches a node's ports at port offset 0. The key encodes the node's roles and whether it is a
    /// high-availability worker, because those determine the ports.
    mutable QHash<int, QList<EffectivePort>> m_portCacheByRoles;
};

/// Returns effectivePorts() for each node, in plan order. The lists are empty if `profile` is null.
QList<QList<EffectivePort>> portsOfNodes(const ClusterPlan &plan, const ProductProfile *profile);

} // namespace das
