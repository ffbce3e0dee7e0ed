#pragma once

/// \file
/// Reads the HBase masters and region servers from ZooKeeper, for the HBase connection test.

#include "plan/clusterplan.h"
#include "probe/hadoop/hbaseznodes.h"
#include "probe/probe.h"

#include <QStringList>

#include <optional>

namespace das {

/// The HBase servers that are registered in ZooKeeper.
struct HBaseRegistry {
    std::optional<HBaseServer> master;
    QList<HBaseServer> backupMasters;
    QList<HBaseServer> regionServers;
    /// The region server that ZooKeeper lists as the host of HBase's catalog table, hbase:meta. The
    /// entry may be out of date if that server has crashed.
    std::optional<HBaseServer> metaTableServer;
    /// The distinct HBase versions that the region servers report.
    QStringList regionServerVersions;

    /// Returns the distinct host names of all masters and region servers.
    QStringList hosts() const;
    /// Returns whether the region server that hosts HBase's catalog table, hbase:meta, is still
    /// running. Clients need that table to find all other tables.
    bool isMetaTableServerRunning() const;
};

/// Reads the list of HBase servers below the parent znode of `store`, from the first server of
/// `quorum` that responds.
///
/// Fails if the HBase znodes are missing or unreadable. If no ZooKeeper server responds, the error
/// has the status Skipped, because the separate ZooKeeper test already reports that failure.
tl::expected<HBaseRegistry, CheckResult> readHBaseRegistry(ProbeRun &run, const QStringList &quorum,
                                                           const EventStorePlan &store);

} // namespace das
