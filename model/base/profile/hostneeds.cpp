#include "base/profile/hostneeds.h"

#include <algorithm>

namespace das {

qint64 workingSpaceMegabytes(const ClusterPlan &plan, const NodePlan &node)
{
    constexpr qint64 kMegabytesForLogs = 1024;
    constexpr qint64 kMegabytesForSpark = 1024;
    constexpr qint64 kMegabytesPerShard = 550;
    constexpr qint64 kCopiesOfShard = 2;
    qint64 megabytes = kMegabytesForLogs;
    if (node.roles.testFlag(Role::Analyzer))
        megabytes += kMegabytesForSpark;
    if (node.roles.testFlag(Role::Indexer)) {
        const qint64 indexerCount =
            std::max<qint64>(plan.nodesWith(Role::Indexer).size(), kCopiesOfShard);
        megabytes += kMegabytesPerShard *
                     ((kIndexShardCount * kCopiesOfShard + indexerCount - 1) / indexerCount);
    }
    return megabytes;
}

} // namespace das
