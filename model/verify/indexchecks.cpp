#include "verify/verdictchecks.h"

#include "support/text.h"

#include <QSet>

namespace das {

namespace {

/// All indexers log the new assignment of index shards within this time after it changes.
constexpr qint64 kShardMappingLogDelaySeconds = 5;

bool isIndexer(const VerdictInput &input)
{
    return input.node().roles.testFlag(Role::Indexer);
}

QString indexIdOf(const VerdictInput &input)
{
    return input.facts().indexId.isKnown() ? input.facts().indexId.value
                                           : input.process().value_or(ProcessObservation()).indexId;
}

/// The state of the search index's group of indexer nodes, according to the logs of the running
/// nodes.
struct IndexerGroupState {
    /// The log with the newest assignment of shards to indexers, or null if no log has one.
    const LogFacts *logWithNewestShardMapping = nullptr;
    QSet<QString>
        absentShardOwnerIds; ///< The index node IDs that own shards but have left the group.
};

/// Determines from the logs which indexer nodes currently own the shards of the search index. Only
/// the newest logged assignments are used, because an indexer that has lost contact with the others
/// keeps an outdated one.
IndexerGroupState currentIndexerGroupState(const VerdictInput &input)
{
    QMultiMap<qint64, const LogFacts *> logsByAge;
    for (qsizetype i = 0; i < input.nodes.size(); ++i) {
        if (const VerdictInput node = input.forNode(i);
            node.isLive() && !node.facts().shards.isEmpty())
            logsByAge.insert(node.ageOf(node.facts().shardMapping), &node.facts());
    }
    IndexerGroupState group;
    for (const auto &[age, facts] : logsByAge.asKeyValueRange()) {
        if (age > logsByAge.firstKey() + kShardMappingLogDelaySeconds)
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
QSet<QString> unplannedShardOwnerIds(const VerdictInput &input, const IndexerGroupState &group)
{
    QSet<QString> ids = group.absentShardOwnerIds;
    for (qsizetype i = 0; i < input.nodes.size() && !ids.isEmpty(); ++i)
        ids.remove(indexIdOf(input.forNode(i)));
    return ids;
}

bool hasDroppedOutOfIndexerGroup(const VerdictInput &input, const IndexerGroupState &group)
{
    if (!isIndexer(input) || !input.isLive() || !input.hasFacts() || input.isStarting() ||
        group.logWithNewestShardMapping == nullptr)
        return false;
    if (const QString id = indexIdOf(input); !id.isEmpty())
        return group.absentShardOwnerIds.contains(id);
    // The index node ID is unknown if the log lacks the server's start. Identify the node among the
    // shard owners by its address instead.
    const bool isListedAsShardOwner =
        std::ranges::any_of(group.logWithNewestShardMapping->shards, [&input](const auto &owners) {
            return std::ranges::any_of(owners, [&input](const ShardOwner &owner) {
                return input.links.nodeAt(owner.address) == input.index;
            });
        });
    return !isListedAsShardOwner && !unplannedShardOwnerIds(input, group).isEmpty();
}

void checkIndexingMatchesRole(const VerdictInput &input)
{
    const bool isIndexing = input.facts().indexing.value != "No"_L1;
    if (input.facts().indexing.isKnown() && isIndexing != isIndexer(input))
        input.addIssue(input.facts().indexing.place,
                       isIndexing ? Text::tr("It indexes, but is not an indexer")
                                  : Text::tr("The indexer does not index"),
                       Text::tr("Restart it with the start command from the runbook"));
}

void checkIndexerIsInGroup(const VerdictInput &input)
{
    if (!isIndexer(input) || input.facts().indexing.value == "No"_L1)
        return;
    if (const IndexerGroupState group = currentIndexerGroupState(input);
        hasDroppedOutOfIndexerGroup(input, group))
        input.addIssue(
            group.logWithNewestShardMapping->shardMapping.place,
            Text::tr("The indexer runs, but has dropped out of the group of indexers (as of %1)")
                .arg(group.logWithNewestShardMapping->shardMapping.time.left(kLogTimeLength)),
            Text::tr("Restart this indexer"));
}

qsizetype countUnownedShards(const VerdictInput &input, const IndexerGroupState &group)
{
    const auto isRunning = [&](const ShardOwner &owner) {
        const qsizetype node = input.links.nodeAt(owner.address);
        return !group.absentShardOwnerIds.contains(owner.indexId) &&
               (node < 0 || !input.links.isDown(node));
    };
    return std::ranges::count_if(
        group.logWithNewestShardMapping->shards,
        [&](const QList<ShardOwner> &owners) { return std::ranges::none_of(owners, isRunning); });
}

/// Reports shards of the search index that no running indexer owns, because searches miss their
/// events. The issue concerns the whole cluster, so it is added only to the first indexer.
void checkShardsHaveOwners(const VerdictInput &input)
{
    const auto isStartingIndexer = [](const VerdictInput &node) {
        return isIndexer(node) && node.isStarting();
    };
    if (!isIndexer(input) || input.firstNode(isIndexer) != input.index ||
        input.anyNode(isStartingIndexer) || !input.anyNode(&VerdictInput::isLive))
        return;
    if (!input.anyNode([](const VerdictInput &node) { return isIndexer(node) && !node.isDown(); }))
        return input.addIssue({}, Text::tr("No indexer is running, so every search finds nothing"),
                              Text::tr("Start the indexers"));
    const IndexerGroupState group = currentIndexerGroupState(input);
    if (const qsizetype count =
            group.logWithNewestShardMapping == nullptr ? 0 : countUnownedShards(input, group))
        input.addIssue(
            group.logWithNewestShardMapping->shardMapping.place,
            Text::tr("Searches miss events. Index shards without a running owner: %1 of %2 (as "
                     "of %3)")
                .arg(count)
                .arg(group.logWithNewestShardMapping->shards.size())
                .arg(group.logWithNewestShardMapping->shardMapping.time.left(kLogTimeLength)),
            Text::tr("Start or restart the indexers, one after another"));
}

/// Reports index shards that are assigned to an indexer ID that no node of the plan has, as happens
/// when an indexer is replaced (facts: event store, node id). The issue concerns the whole cluster,
/// so it is added only to the first indexer.
void checkShardOwnersArePlanned(const VerdictInput &input)
{
    const auto isIndexerWithUnknownId = [](const VerdictInput &node) {
        return isIndexer(node) && indexIdOf(node).isEmpty();
    };
    if (!isIndexer(input) || input.firstNode(isIndexer) != input.index ||
        input.anyNode(isIndexerWithUnknownId))
        return;
    const IndexerGroupState group = currentIndexerGroupState(input);
    QStringList ids = unplannedShardOwnerIds(input, group).values();
    ids.sort();
    if (!ids.isEmpty())
        input.addIssue(group.logWithNewestShardMapping->shardMapping.place,
                       Text::tr("Copies of the index belong to a node ID that no node has: %1")
                           .arg(ids.join(u", "_s)),
                       Text::tr("Give this ID to the indexer that has replaced the former one"));
}

constexpr Check kIndexChecks[] = {
    {"index.role", Severity::Error, checkIndexingMatchesRole},
    {kDroppedIndexerIssueId.data(), Severity::Error, checkIndexerIsInGroup},
    {kUnownedShardsIssueId.data(), Severity::Error, checkShardsHaveOwners, true},
    {"index.former-owner", Severity::Warning, checkShardOwnersArePlanned},
};

} // namespace

std::span<const Check> indexChecks()
{
    return kIndexChecks;
}

} // namespace das
