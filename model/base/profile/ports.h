#pragma once

/// \file
/// Computes the TCP ports that each node opens, and finds free ports and port offsets. Validation
/// rules, node bundles, connection tests and the wizard's node table use the results.
#include "base/profile/productprofile.h"

#include <QHash>
#include <QSet>

#include <optional>

namespace das {

inline bool isValidPortNumber(int number)
{
    return number >= 1 && number <= 65535;
}

/// Returns true if both nodes have the same address, which is not empty.
bool areOnSameHost(const NodePlan &left, const NodePlan &right);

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
    /// True for the two ports of the HA mode. A deployment moves such a port if its number
    /// is taken on the host (facts: ports, ports of the ha mode).
    bool isMovable = false;
    QString group = {};       ///< The name that related ports share in a summary, such as "spark".
    bool isEncrypted = false; ///< True if the port takes only TLS.

    /// Returns the name of a movable port as a template variable, as the ID of its edit and in
    /// NodePlan::importedSettings, such as "ha.eventSyncPort".
    QString settingId() const { return id + u"Port"_s; }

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

    /// Returns all ports that `node` opens. A movable port that is taken gets the next free number.
    QList<EffectivePort> portsOpenedBy(const NodePlan &node) const;
    /// Returns the ports of `node` before any is moved. A movable port has the number that an
    /// import has found, or else that of the product pack.
    QList<EffectivePort> preferredPorts(const NodePlan &node) const;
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
