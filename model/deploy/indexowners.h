#pragma once

#include "cluster/clusterstate.h"

namespace das {

/// Decides what becomes of the index shards of nodes that leave the cluster. The product keeps them
/// for the node's ID forever, so a new indexer must reuse that ID, or the node must hand them back
/// (facts: event store, removed indexer). The constructor's arguments must outlive the object.
class IndexOwners {
public:
    IndexOwners(const ClusterPlan &plan, const ClusterState &state);

    /// Chooses the index node IDs that the nodes in `starting` inherit. A node gets its own earlier
    /// ID if it had one. Any other new indexer gets the ID of an indexer in `leaving`, or of an
    /// absent one.
    ///
    /// Fails if a removed node returns with an ID that another node has inherited since.
    Result<> assignIds(const QStringList &starting, const QList<KnownNode> &leaving);

    /// Returns the ID that assignIds() has chosen for `node`, or an empty string.
    QString inheritedId(const QString &node) const { return m_inheritedIds.value(node); }
    /// Returns true if the inspected `node` owns shards that no other node inherits.
    bool mustReleaseShards(const QString &node) const;

private:
    QString recordedId(const QString &node) const;
    QString findOtherNodeWithId(const QString &id, const QString &node) const;
    QStringList vacantIds(const QList<KnownNode> &leaving) const;

    const ClusterPlan &m_plan;
    const ClusterState &m_state;
    /// Maps the index node ID of each shard owner to its cluster address. The address is empty if
    /// the owner is not in the cluster.
    QMap<QString, QString> m_ownerAddresses;
    QHash<QString, QString> m_inheritedIds; ///< The inherited index node IDs, by node ID.
};

} // namespace das
