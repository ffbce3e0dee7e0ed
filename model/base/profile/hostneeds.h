#pragma once

#include "base/plan/clusterplan.h"

namespace das {

/// The number of shards of the search index in all packs (facts: event store, shards).
inline constexpr int kIndexShardCount = 6;

/// The folder of an indexer's queues, relative to the server's folder.
inline constexpr QLatin1StringView kIndexQueueFolder{"repository/data/index_staging_queues"};

/// Returns the disk space in megabytes that the server of `node` needs for its logs, for Spark and
/// for the queues of its shards (facts: event store, queue on disk). The product pack and the index
/// itself, which grows with the events, are not included.
qint64 workingSpaceMegabytes(const ClusterPlan &plan, const NodePlan &node);

} // namespace das
