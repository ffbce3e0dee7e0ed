#include "operate/status/verdictchecks.h"

#include "base/support/text.h"

#include <QSet>

namespace das {

namespace {

/// All indexers log the new assignment of index shards within this time after it changes.
constexpr qint64 kMaxSecondsToLogShardMapping = 5;

bool isIndexer(const LogCheckInput &input)
{
    return input.node().roles.testFlag(Role::Indexer);
}

QString findIndexerId(const LogCheckInput &input)
{
    return input.facts().indexId.isKnown() ? input.facts().indexId.value
                                           : input.process().value_or(ProcessObservation()).indexId;
}

/// Describes which indexer nodes own the shards of the search index, according to the logs of the
/// running nodes.
struct IndexerGroupState {
    /// The log with the newest assignment of shards to indexers, or null if no log has one.
    const LogFacts *logWithNewestShardMapping = nullptr;
    QSet<QString>
        absentShardOwnerIds; ///< The index node IDs that own shards but have left the group.
};

/// Determines from the logs which indexer nodes currently own the shards of the search index. Only
/// the newest logged assignments are used, because an indexer that has lost contact with the others
/// keeps an outdated one. The assignment of a node that has rejoined is that of its time alone.
IndexerGroupState currentIndexerGroupState(const LogCheckInput &input)
{
    QMultiMap<qint64, const LogFacts *> logsByAge;
    for (qsizetype i = 0; i < input.nodes.size(); ++i) {
        if (const LogCheckInput node = input.forNode(i);
            node.isLive() && !node.facts().shards.isEmpty() && !node.hasRejoined())
            logsByAge.insert(node.ageInSeconds(node.facts().shardOwnersLogLine), &node.facts());
    }
    IndexerGroupState group;
    for (const auto &[age, facts] : logsByAge.asKeyValueRange()) {
        if (age > logsByAge.firstKey() + kMaxSecondsToLogShardMapping)
            break;
        group.logWithNewestShardMapping = logsByAge.first();
        for (const QList<ShardOwner> &owners : facts->shards) {
            for (const ShardOwner &owner : owners) {
                if (owner.address.isEmpty())
                    group.absentShardOwnerIds.insert(owner.indexId);
            }
        }
    }
    return group;
}

/// Returns the IDs of former indexers that still own shards of the search index. These are the
/// shard owners that have left the cluster and match no node of the plan.
QSet<QString> unplannedShardOwnerIds(const LogCheckInput &input, const IndexerGroupState &group)
{
    QSet<QString> ids = group.absentShardOwnerIds;
    for (qsizetype i = 0; i < input.nodes.size() && !ids.isEmpty(); ++i)
        ids.remove(findIndexerId(input.forNode(i)));
    return ids;
}

bool hasDroppedOutOfIndexerGroup(const LogCheckInput &input, const IndexerGroupState &group)
{
    if (!isIndexer(input) || !input.isLive() || !input.hasLogEntries() || input.isStarting() ||
        group.logWithNewestShardMapping == nullptr)
        return false;
    if (const QString id = findIndexerId(input); !id.isEmpty())
        return group.absentShardOwnerIds.contains(id);
    // The node's indexer ID is unknown, because it is logged only at startup and the available log
    // begins later. Search the shard owners for the node's address instead.
    const bool isListedAsShardOwner =
        std::ranges::any_of(group.logWithNewestShardMapping->shards, [&input](const auto &owners) {
            return std::ranges::any_of(owners, [&input](const ShardOwner &owner) {
                return input.membershipGraph.findNodeByAddress(owner.address) == input.index;
            });
        });
    return !isListedAsShardOwner && !unplannedShardOwnerIds(input, group).isEmpty();
}

void checkIndexingMatchesRole(const LogCheckInput &input)
{
    const bool isIndexing = input.facts().indexingMode.value != "No"_L1;
    if (input.facts().indexingMode.isKnown() && isIndexing != isIndexer(input))
        input.addIssue(input.facts().indexingMode.place,
                       isIndexing ? Text::tr("It indexes, but is not an indexer")
                                  : Text::tr("The indexer does not index"),
                       Text::tr("Restart it with the start command from the runbook"));
}

/// Returns true if the server has started without becoming a member of the group of indexers, which
/// nodes of all roles join. Only a member logs its indexing mode (facts: clustering, lost join).
bool hasMissedIndexerGroup(const LogCheckInput &input)
{
    const LogFacts &facts = input.facts();
    return facts.indexerGroupJoinLine.isKnown() && facts.eventStoresStartedLine.isKnown() &&
           !facts.indexingMode.isKnown() && !input.isStarting();
}

void checkNodeIsInIndexerGroup(const LogCheckInput &input)
{
    if (hasMissedIndexerGroup(input)) {
        input.addIssue(input.facts().indexerGroupJoinLine.place,
                       Text::tr("The server runs, but has failed to join the group of indexers"),
                       Text::tr("Restart this server"));
        return;
    }
    if (!isIndexer(input) || input.facts().indexingMode.value == "No"_L1)
        return;
    if (const IndexerGroupState group = currentIndexerGroupState(input);
        hasDroppedOutOfIndexerGroup(input, group))
        input.addIssue(
            group.logWithNewestShardMapping->shardOwnersLogLine.place,
            Text::tr("The indexer runs, but has dropped out of the group of indexers (as of %1)")
                .arg(group.logWithNewestShardMapping->shardOwnersLogLine.time.left(kLogTimeLength)),
            Text::tr("Restart this indexer"));
}

qsizetype countUnownedShards(const LogCheckInput &input, const IndexerGroupState &group)
{
    const auto isRunning = [&](const ShardOwner &owner) {
        const qsizetype node = input.membershipGraph.findNodeByAddress(owner.address);
        return !group.absentShardOwnerIds.contains(owner.indexId) &&
               (node < 0 || !input.membershipGraph.isDown(node));
    };
    return std::ranges::count_if(
        group.logWithNewestShardMapping->shards,
        [&](const QList<ShardOwner> &owners) { return std::ranges::none_of(owners, isRunning); });
}

bool isIndexerWithUnknownId(const LogCheckInput &node)
{
    return isIndexer(node) && findIndexerId(node).isEmpty();
}

/// Returns the number of shards whose owners are all former indexers. No restart helps these.
qsizetype countAbandonedShards(const LogCheckInput &input, const IndexerGroupState &group)
{
    if (group.logWithNewestShardMapping == nullptr || input.anyNodeMatches(isIndexerWithUnknownId))
        return 0;
    const QSet<QString> formerIds = unplannedShardOwnerIds(input, group);
    const auto isFormer = [&formerIds](const ShardOwner &owner) {
        return formerIds.contains(owner.indexId);
    };
    return std::ranges::count_if(
        group.logWithNewestShardMapping->shards, [&](const QList<ShardOwner> &owners) {
            return !owners.isEmpty() && std::ranges::all_of(owners, isFormer);
        });
}

/// Reports shards of the search index that no running indexer owns. Searches do not find the events
/// in such shards. The issue concerns the whole cluster, so it is added only to the first indexer.
void checkShardsHaveOwners(const LogCheckInput &input)
{
    const auto isStartingIndexer = [](const LogCheckInput &node) {
        return isIndexer(node) && node.isStarting();
    };
    if (!isIndexer(input) || input.findFirstNode(isIndexer) != input.index ||
        input.anyNodeMatches(isStartingIndexer) || !input.anyNodeMatches(&LogCheckInput::isLive))
        return;
    if (!input.anyNodeMatches(
            [](const LogCheckInput &node) { return isIndexer(node) && !node.isDown(); })) {
        input.addIssue({}, Text::tr("No indexer is running, so every search finds nothing"),
                       Text::tr("Start the indexers"));
        return;
    }
    const IndexerGroupState group = currentIndexerGroupState(input);
    if (const qsizetype abandonedCount = countAbandonedShards(input, group))
        input.addIssue(
            group.logWithNewestShardMapping->shardOwnersLogLine.place,
            Text::tr(
                "Searches miss events, because %1 of %2 index shards belong to former indexers "
                "that have used the same event store")
                .arg(abandonedCount)
                .arg(group.logWithNewestShardMapping->shards.size()),
            Text::tr("Deploy the plan over SSH once more. That restarts one indexer, which takes "
                     "these shards over"));
    else if (const qsizetype count =
                 group.logWithNewestShardMapping == nullptr ? 0 : countUnownedShards(input, group))
        input.addIssue(
            group.logWithNewestShardMapping->shardOwnersLogLine.place,
            Text::tr("Searches miss events. Index shards without a running owner: %1 of %2 (as "
                     "of %3)")
                .arg(count)
                .arg(group.logWithNewestShardMapping->shards.size())
                .arg(group.logWithNewestShardMapping->shardOwnersLogLine.time.left(kLogTimeLength)),
            Text::tr("Start or restart the indexers, one after another"));
}

/// Reports a node that has no assignment of shards, or that serves searches with one in which
/// shards have no owner, although the other nodes know one. Each node searches and indexes with its
/// own assignment (facts: clustering, merges).
void checkOwnShardMapping(const LogCheckInput &input)
{
    const LogFacts &facts = input.facts();
    if (hasMissedIndexerGroup(input) && facts.shards.isEmpty()) {
        input.addIssue(facts.indexerGroupJoinLine.place,
                       Text::tr("Searches through this node find nothing, and the events "
                                "that it stores are not indexed"),
                       Text::tr("Restart this server"));
        return;
    }
    const auto count = std::ranges::count_if(facts.shards, [](const QList<ShardOwner> &owners) {
        return std::ranges::all_of(owners, &QString::isEmpty, &ShardOwner::address);
    });
    if (count == 0 || !input.node().roles.testFlag(Role::Dashboard) ||
        input.anyNodeMatches(&LogCheckInput::isStarting))
        return;
    if (const IndexerGroupState group = currentIndexerGroupState(input);
        group.logWithNewestShardMapping == nullptr || countUnownedShards(input, group) == 0)
        input.addIssue(facts.shardOwnersLogLine.place,
                       Text::tr("Searches through this node miss events, because it has no owner "
                                "for %1 of %2 index shards")
                           .arg(count)
                           .arg(facts.shards.size()),
                       Text::tr("Restart this server"));
}

/// Reports index shards that are assigned to an indexer ID that no node of the plan has, as happens
/// when an indexer is replaced (facts: event store, node id). The issue concerns the whole cluster,
/// so it is added only to the first indexer.
void checkShardOwnersAreInPlan(const LogCheckInput &input)
{
    if (!isIndexer(input) || input.findFirstNode(isIndexer) != input.index ||
        input.anyNodeMatches(isIndexerWithUnknownId))
        return;
    const IndexerGroupState group = currentIndexerGroupState(input);
    QStringList ids = unplannedShardOwnerIds(input, group).values();
    ids.sort();
    if (!ids.isEmpty() && countAbandonedShards(input, group) == 0)
        input.addIssue(
            group.logWithNewestShardMapping->shardOwnersLogLine.place,
            Text::tr("Copies of the index belong to a node ID that no node has: %1")
                .arg(ids.join(u", "_s)),
            Text::tr(
                "Add an indexer to the plan, and deploy it over SSH. It takes these copies over"));
}

constexpr LogCheck kIndexChecks[] = {
    {"index.role", Severity::Error, checkIndexingMatchesRole},
    {kDroppedIndexerIssueId.data(), Severity::Error, checkNodeIsInIndexerGroup},
    {kUnownedShardsIssueId.data(), Severity::Error, checkShardsHaveOwners, true},
    {"index.outdated", Severity::Error, checkOwnShardMapping},
    {"index.former-owner", Severity::Warning, checkShardOwnersAreInPlan},
};

} // namespace

std::span<const LogCheck> indexChecks()
{
    return kIndexChecks;
}

} // namespace das
