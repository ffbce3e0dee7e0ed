#include "operate/rollout/indexowners.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Returns the owners of each search index shard, taken from the server log that listed them most
/// recently. The log of a running server is preferred to that of a stopped one.
QList<QList<ShardOwner>> latestLoggedShardOwners(const ClusterState &state)
{
    const auto logRecencyRank = [](const NodeState &node) {
        return std::pair(node.isRunning(), node.log->shardOwnersLogLine.time);
    };
    const NodeState *nodeWithNewestLog = nullptr;
    for (const NodeState &node : state.nodes) {
        if (node.log && !node.log->shards.isEmpty() &&
            (nodeWithNewestLog == nullptr ||
             logRecencyRank(node) > logRecencyRank(*nodeWithNewestLog)))
            nodeWithNewestLog = &node;
    }
    return nodeWithNewestLog == nullptr ? QList<QList<ShardOwner>>()
                                        : nodeWithNewestLog->log->shards;
}

} // namespace

IndexOwners::IndexOwners(const ClusterPlan &plan, const ClusterState &state)
    : m_plan(plan),
      m_state(state)
{
    for (const QList<ShardOwner> &owners : latestLoggedShardOwners(state)) {
        for (const ShardOwner &owner : owners)
            m_shardOwnerAddressByIndexId.insert(owner.indexId, owner.address);
    }
}

void IndexOwners::assignIndexNodeIds(const QStringList &nodes, const QList<KnownNode> &leaving)
{
    QStringList newIndexers;
    for (const QString &node : nodes) {
        if (const QString id = recordedIndexNodeId(node);
            !id.isEmpty() && findOtherNodeWithId(id, node).isEmpty()) {
            m_inheritedIndexIdByNode.insert(node, id);
        } else if (m_plan.node(node)->roles.testFlag(Role::Indexer)) {
            newIndexers.append(node);
        }
    }
    const QStringList ids = newIndexers.isEmpty() ? QStringList() : unusedIndexNodeIds(leaving);
    for (qsizetype i = 0; i < std::min(ids.size(), newIndexers.size()); ++i)
        m_inheritedIndexIdByNode.insert(newIndexers[i], ids[i]);
}

bool IndexOwners::mustReleaseShards(const QString &node) const
{
    const QString id = m_state.find(node)->indexId;
    return m_shardOwnerAddressByIndexId.contains(id) && findOtherNodeWithId(id, node).isEmpty();
}

QStringList IndexOwners::abandonedIndexNodeIds(const QList<KnownNode> &leaving) const
{
    // The IDs come from a log, and become the contents of a file.
    static const QRegularExpression validId(uR"(\A\w[\w-]*\z)"_s);
    for (const NodePlan &node : m_plan.nodesWith(Role::Indexer)) {
        const NodeState *state = m_state.find(node.id);
        if (state == nullptr || (state->indexId + inheritedIndexNodeId(node.id)).isEmpty())
            return {};
    }
    QStringList ids = unusedIndexNodeIds({});
    for (const KnownNode &node : leaving)
        ids.removeAll(m_state.find(node.displayName())->indexId);
    ids = ids.filter(validId);
    const auto isAbandoned = [&ids](const QList<ShardOwner> &owners) {
        return !owners.isEmpty() && std::ranges::all_of(owners, [&ids](const ShardOwner &owner) {
            return ids.contains(owner.indexId);
        });
    };
    return std::ranges::any_of(latestLoggedShardOwners(m_state), isAbandoned) ? ids : QStringList();
}

/// Returns the ID under which `node` owns search index shards according to the deployment history,
/// or an empty string.
QString IndexOwners::recordedIndexNodeId(const QString &node) const
{
    for (const NodeState &other : m_state.nodes) {
        if (other.history.indexIdByNodeName.contains(node))
            return other.history.indexIdByNodeName[node];
    }
    return {};
}

/// Returns the ID of a node, other than `node`, that has or will inherit the search index ID `id`.
/// Returns an empty string if the plan has no such node.
QString IndexOwners::findOtherNodeWithId(const QString &id, const QString &node) const
{
    for (const NodePlan &other : m_plan.nodes) {
        const NodeState *state = m_state.find(other.id);
        const QString otherIndexNodeId =
            state == nullptr ? recordedIndexNodeId(other.id) : state->indexId;
        if (other.id != node && (otherIndexNodeId == id || inheritedIndexNodeId(other.id) == id))
            return other.id;
    }
    return {};
}

/// Returns the search index IDs that a new indexer can inherit. These IDs still own shards, but no
/// node of the plan uses them.
QStringList IndexOwners::unusedIndexNodeIds(const QList<KnownNode> &leaving) const
{
    // A shard owner that is not in the cluster may be a node that this deployment merely skips. So
    // give its ID to a new indexer only if the search index IDs of all planned nodes are known.
    const bool areAllIndexIdsKnown =
        std::ranges::all_of(m_plan.nodes, [this](const NodePlan &node) {
            return m_state.find(node.id) != nullptr || !recordedIndexNodeId(node.id).isEmpty();
        });
    QStringList ids;
    for (const KnownNode &node : leaving) {
        if (const QString id = m_state.find(node.displayName())->indexId;
            m_shardOwnerAddressByIndexId.contains(id))
            ids.append(id);
    }
    if (areAllIndexIdsKnown)
        ids += m_shardOwnerAddressByIndexId.keys(QString());
    ids.removeDuplicates();
    ids.removeIf([this](const QString &id) { return !findOtherNodeWithId(id, {}).isEmpty(); });
    return ids;
}

} // namespace das
