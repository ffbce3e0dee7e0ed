#pragma once

#include "probe/hadoop/hbaseznodes.h"
#include "probe/probe.h"

#include <QStringList>

#include <optional>

namespace das {

/// Where HBase keeps its znodes, unless zookeeper.znode.parent says otherwise.
inline constexpr QLatin1StringView kHBaseParent("/hbase");

/// What HBase has written into ZooKeeper.
struct HBaseRegistry {
    std::optional<HBaseServer> master;
    QList<HBaseServer> waitingMasters;
    QList<HBaseServer> regionServers;
    std::optional<HBaseServer> catalogue; ///< who serves hbase:meta, or did before it fell
    QStringList versions;                 ///< of the region servers that give one, each once

    /// The hosts of all of them, each once.
    QStringList hosts() const;
    /// Whether the server of the catalogue lives: without it no client finds a table. After a crash
    /// its name stays, while master and region servers wait for HDFS.
    bool isServed() const;
};

/// Reads it through the first member of the quorum that gives a session. Where none does the check
/// is skipped: one broken thing is one failure, that of ZooKeeper's own test, which always goes
/// along.
tl::expected<HBaseRegistry, CheckResult> readHBaseRegistry(ProbeRun &run, const QStringList &quorum,
                                                           int port);

} // namespace das
