#include "deploy/indexowners.h"

#include "support/text.h"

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

bool wasRemovedByEarlierDeployment(const NodePlan &node, const ClusterState &state)
{
    const auto isThisNode = [&node](const KnownNode &known) {
        return known.hasAddressAndFolder(node.ip, node.home);
    };
    return std::ranges::any_of(state.nodes, [&](const NodeState &other) {
        return std::ranges::any_of(other.history.removedNodes, [&](const QList<KnownNode> &nodes) {
            return std::ranges::any_of(nodes, isThisNode);
        });
    });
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

Result<> IndexOwners::assignIndexNodeIds(const QStringList &starting,
                                         const QList<KnownNode> &leaving)
{
    QStringList newIndexers;
    for (const QString &node : starting) {
        const QString ownIndexNodeId = m_state.find(node)->indexId;
        if (!ownIndexNodeId.isEmpty()) {
            if (!wasRemovedByEarlierDeployment(*m_plan.node(node), m_state))
                continue;
            if (const QString holder = findOtherNodeWithId(ownIndexNodeId, node); !holder.isEmpty())
                return fail(Text::tr("%1 cannot return with its old index node ID, which %2 uses "
                                     "now. Move its installation folder away, then deploy again")
                                .arg(node, holder));
        } else if (const QString id = recordedIndexNodeId(node);
                   !id.isEmpty() && findOtherNodeWithId(id, node).isEmpty()) {
            m_inheritedIndexIdByNode.insert(node, id);
        } else if (m_plan.node(node)->roles.testFlag(Role::Indexer)) {
            newIndexers.append(node);
        }
    }
    const QStringList ids = newIndexers.isEmpty() ? QStringList() : unusedIndexNodeIds(leaving);
    for (qsizetype i = 0; i < std::min(ids.size(), newIndexers.size()); ++i)
        m_inheritedIndexIdByNode.insert(newIndexers[i], ids[i]);
    return {};
}

bool IndexOwners::mustReleaseShards(const QString &node) const
{
    const QString id = m_state.find(node)->indexId;
    return m_shardOwnerAddressByIndexId.contains(id) && findOtherNodeWithId(id, node).isEmpty();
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
