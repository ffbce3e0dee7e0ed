#pragma once

/// \file
/// Reads the HBase masters and region servers from ZooKeeper, for the HBase connection test.

#include "base/plan/clusterplan.h"
#include "setup/services/hadoop/hbaseznodes.h"
#include "setup/services/probe.h"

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
    /// The users who were granted what a node needs, for all tables or for the namespace "default".
    /// Without access control in HBase, this member is std::nullopt.
    std::optional<QStringList> usersWithAccess;

    /// Returns the distinct host names of all masters and region servers.
    QStringList hosts() const;
    /// Returns whether the region server that hosts HBase's catalog table, hbase:meta, is still
    /// running. Clients need that table to find all other tables.
    bool isMetaTableServerRunning() const;
};

/// Reads the list of HBase servers from the first server of the quorum that responds, below the
/// path `store.znodeParent`.
///
/// Fails if the HBase znodes are missing or unreadable. Also fails if no ZooKeeper server responds.
/// That error has the status Skipped, because the separate ZooKeeper test already reports it.
std::expected<HBaseRegistry, CheckResult> readHBaseRegistry(ProbeRun &run,
                                                            const EventStorePlan &store);

/// Reads the list of HBase servers from the ZooKeeper server at `address`. Fails if that server
/// opens no session, or if the HBase znodes are missing or unreadable.
std::expected<HBaseRegistry, CheckResult>
readHBaseRegistryAt(ProbeRun &run, const HostAndPort &address, const EventStorePlan &store);

} // namespace das
