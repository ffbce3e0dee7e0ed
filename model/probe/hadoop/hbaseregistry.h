#pragma once

/// \file
/// Reads the HBase masters and region servers from ZooKeeper, for the HBase connection test.

#include "probe/hadoop/hbaseznodes.h"
#include "probe/probe.h"

#include <QStringList>

#include <optional>

namespace das {

/// The default parent znode of HBase (the setting zookeeper.znode.parent).
inline constexpr QLatin1StringView kHBaseParentZnode("/hbase");

/// The HBase servers that are registered in ZooKeeper.
struct HBaseRegistry {
    std::optional<HBaseServer> master;
    QList<HBaseServer> backupMasters;
    QList<HBaseServer> regionServers;
    /// The HBase region server that, according to ZooKeeper, hosts hbase:meta, the table through
    /// which clients find all other tables. The server may have crashed since it was registered.
    std::optional<HBaseServer> metaServer;
    /// The distinct HBase versions that the region servers report.
    QStringList regionServerVersions;

    /// Returns the distinct host names of all masters and region servers.
    QStringList hosts() const;
    /// Returns whether the region server that hosts the catalog table hbase:meta is running.
    /// Without that table, clients cannot find any other table. ZooKeeper may still name a server
    /// that has crashed.
    bool isMetaServerRunning() const;
};

/// Reads the list of HBase servers from the first ZooKeeper server that responds.
///
/// Fails if the HBase znodes are missing or unreadable. If no ZooKeeper server responds, the error
/// has the status Skipped, because the separate ZooKeeper test already reports that failure.
tl::expected<HBaseRegistry, CheckResult> readHBaseRegistry(ProbeRun &run, const QStringList &quorum,
                                                           int port);

} // namespace das
