#include "verify/verdictchecks.h"

#include "support/text.h"

#include <QSet>

namespace das {

namespace {

/// All members of the group log the shard mapping within this time after a change.
constexpr qint64 kMappingSpreadSeconds = 5;

bool isIndexer(const VerdictInput &c)
{
    return c.node().roles.testFlag(Role::Indexer);
}

QString indexIdOf(const VerdictInput &c)
{
    return c.facts().indexId.isKnown() ? c.facts().indexId.value
                                       : c.process().value_or(ProcessObservation()).indexId;
}

/// The group of indexers, as the live nodes have last logged it.
struct IndexGroup {
    const LogFacts *newest = nullptr; ///< The log with the newest mapping. Null if none has one.
    QSet<QString> absentIds;          ///< The owners of shards that are not in the group.
};

/// A node that has itself dropped out of the group logs no more changes, so older mappings are
/// ignored.
IndexGroup indexGroupOf(const VerdictInput &c)
{
    QMultiMap<qint64, const LogFacts *> logsByAge;
    for (qsizetype i = 0; i < c.nodes.size(); ++i) {
        if (const VerdictInput node = c.at(i); node.isLive() && !node.facts().shards.isEmpty())
            logsByAge.insert(node.ageOf(node.facts().shardMapping), &node.facts());
    }
    IndexGroup group;
    for (const auto &[age, facts] : logsByAge.asKeyValueRange()) {
        if (age > logsByAge.firstKey() + kMappingSpreadSeconds)
            break;
        group.newest = logsByAge.first();
        for (const QList<ShardOwner> &owners : facts->shards) {
            for (const ShardOwner &owner : owners) {
                if (owner.address.isEmpty())
                    group.absentIds.insert(owner.indexId);
            }
        }
    }
    return group;
}

/// Returns the absent owners that no node of the plan is known to be.
QSet<QString> unclaimedIds(const VerdictInput &c, const IndexGroup &group)
{
    QSet<QString> ids = group.absentIds;
    for (qsizetype i = 0; i < c.nodes.size() && !ids.isEmpty(); ++i)
        ids.remove(indexIdOf(c.at(i)));
    return ids;
}

bool hasDroppedOut(const VerdictInput &c, const IndexGroup &group)
{
    if (!isIndexer(c) || !c.isLive() || !c.hasFacts() || c.isStarting() || group.newest == nullptr)
        return false;
    if (const QString id = indexIdOf(c); !id.isEmpty())
        return group.absentIds.contains(id);
    // A copied log that begins after the start does not have the ID, so look for the address.
    const bool isListed = std::ranges::any_of(group.newest->shards, [&c](const auto &owners) {
        return std::ranges::any_of(owners, [&c](const ShardOwner &owner) {
            return c.links.nodeAt(owner.address) == c.index;
        });
    });
    return !isListed && !unclaimedIds(c, group).isEmpty();
}

void indexingDiffers(const VerdictInput &c)
{
    const bool isOn = c.facts().indexing.value != "No"_L1;
    if (c.facts().indexing.isKnown() && isOn != isIndexer(c))
        c.add(c.facts().indexing.place,
              isOn ? Text::tr("It indexes, but is not an indexer")
                   : Text::tr("The indexer does not index"),
              Text::tr("Restart it with the start command from the runbook"));
}

void indexerDroppedOut(const VerdictInput &c)
{
    if (!isIndexer(c) || c.facts().indexing.value == "No"_L1)
        return;
    if (const IndexGroup group = indexGroupOf(c); hasDroppedOut(c, group))
        c.add(group.newest->shardMapping.place,
              Text::tr("The indexer runs, but has dropped out of the group of indexers (as of %1)")
                  .arg(group.newest->shardMapping.time.left(kLogTimeLength)),
              Text::tr("Restart this indexer"));
}

qsizetype countUnownedShards(const VerdictInput &c, const IndexGroup &group)
{
    const auto isRunning = [&](const ShardOwner &owner) {
        const qsizetype node = c.links.nodeAt(owner.address);
        return !group.absentIds.contains(owner.indexId) && (node < 0 || !c.links.isDown(node));
    };
    return std::ranges::count_if(group.newest->shards, [&](const QList<ShardOwner> &owners) {
        return std::ranges::none_of(owners, isRunning);
    });
}

/// Reports the shards that no running indexer owns. The issue is shown once, on the first indexer.
void shardsUnowned(const VerdictInput &c)
{
    const auto isStartingIndexer = [](const VerdictInput &node) {
        return isIndexer(node) && node.isStarting();
    };
    if (!isIndexer(c) || c.firstNode(isIndexer) != c.index || c.anyNode(isStartingIndexer) ||
        !c.anyNode(&VerdictInput::isLive))
        return;
    if (!c.anyNode([](const VerdictInput &node) { return isIndexer(node) && !node.isDown(); }))
        return c.add({}, Text::tr("No indexer is running, so every search finds nothing"),
                     Text::tr("Start the indexers"));
    const IndexGroup group = indexGroupOf(c);
    if (const qsizetype count = group.newest == nullptr ? 0 : countUnownedShards(c, group))
        c.add(group.newest->shardMapping.place,
              Text::tr("Searches miss events. Index shards without a running owner: %1 of %2 (as "
                       "of %3)")
                  .arg(count)
                  .arg(group.newest->shards.size())
                  .arg(group.newest->shardMapping.time.left(kLogTimeLength)),
              Text::tr("Start or restart the indexers, one after another"));
}

/// Reports shard owners that are not nodes of the plan (facts: event store, node id). The issue is
/// shown once, on the first indexer.
void shardOwnerRemoved(const VerdictInput &c)
{
    const auto hasUnknownId = [](const VerdictInput &node) {
        return isIndexer(node) && indexIdOf(node).isEmpty();
    };
    if (!isIndexer(c) || c.firstNode(isIndexer) != c.index || c.anyNode(hasUnknownId))
        return;
    const IndexGroup group = indexGroupOf(c);
    QStringList ids = unclaimedIds(c, group).values();
    ids.sort();
    if (!ids.isEmpty())
        c.add(group.newest->shardMapping.place,
              Text::tr("Copies of the index belong to a node ID that no node has: %1")
                  .arg(ids.join(u", "_s)),
              Text::tr("Give this ID to the indexer that has replaced the former one"));
}

constexpr Check kIndexChecks[] = {
    {"index.role", Severity::Error, indexingDiffers},
    {kDroppedIndexerIssue.data(), Severity::Error, indexerDroppedOut},
    {kUnownedShardsIssue.data(), Severity::Error, shardsUnowned, true},
    {"index.former-owner", Severity::Warning, shardOwnerRemoved},
};

} // namespace

std::span<const Check> indexChecks()
{
    return kIndexChecks;
}

} // namespace das
