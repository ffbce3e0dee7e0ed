#pragma once

#include "operate/status/clusterstate.h"

namespace das {

/// Decides who takes over the search index shards of nodes that leave the cluster. The WSO2 server
/// never reassigns the shards of a missing node by itself. So either a new indexer reuses the old
/// node's index node ID, or the old node releases its shards before it stops
/// (facts: event store, removed indexer). The constructor's arguments must outlive the object.
class IndexOwners {
public:
    IndexOwners(const ClusterPlan &plan, const ClusterState &state);

    /// Chooses the search index ID for each of `nodes`, which start without one. The ID determines
    /// which index shards a node owns. A node that had an ID before gets it back. A new indexer
    /// inherits the ID of an indexer that is in `leaving` or is no longer in the cluster.
    void assignIndexNodeIds(const QStringList &nodes, const QList<KnownNode> &leaving);

    /// Returns the ID that assignIndexNodeIds() has chosen for `node`, or an empty string.
    QString inheritedIndexNodeId(const QString &node) const
    {
        return m_inheritedIndexIdByNode.value(node);
    }
    /// Returns true if `node` owns search index shards that no new node takes over. It must then
    /// hand them to the other indexers before it is removed.
    bool mustReleaseShards(const QString &node) const;
    /// Returns the IDs that own shards, but that no node will have after assignIndexNodeIds() and
    /// the removal of `leaving`. The list is empty unless a shard has no other owner, so that
    /// searches miss events.
    QStringList abandonedIndexNodeIds(const QList<KnownNode> &leaving) const;

private:
    QString recordedIndexNodeId(const QString &node) const;
    QString findOtherNodeWithId(const QString &id, const QString &node) const;
    QStringList unusedIndexNodeIds(const QList<KnownNode> &leaving) const;

    const ClusterPlan &m_plan;
    const ClusterState &m_state;
    /// Maps the index node ID of each shard owner to its cluster address. The address is empty if
    /// the owner is not in the cluster.
    QMap<QString, QString> m_shardOwnerAddressByIndexId;
    QHash<QString, QString> m_inheritedIndexIdByNode; ///< The inherited index node IDs, by node ID.
};

} // namespace das
