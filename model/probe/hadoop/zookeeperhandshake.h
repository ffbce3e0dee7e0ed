#pragma once

/// \file
/// Performs the start of the ZooKeeper protocol and the command "srvr" without libzookeeper, so
/// that the ZooKeeper and HBase connection tests can report exactly why a server does not work.

#include "probe/probe.h"
#include "support/result.h"

#include <QByteArray>
#include <QString>

namespace das {

/// The parsed output of the ZooKeeper command "srvr".
struct ZooKeeperStatus {
    bool isServing = false;
    /// The ZooKeeper version, such as "3.4.13".
    QString version;
    /// The role of the server: "leader", "follower", "observer" or "standalone".
    QString mode;

    bool operator==(const ZooKeeperStatus &) const = default;
};

/// Returns the distinct hosts of the ZooKeeper quorum. The list is empty unless the event store is
/// HBase.
QStringList zooKeeperQuorumHosts(const EventStorePlan &store);

/// Returns a ZooKeeper connect request for a new session, including the length prefix.
QByteArray zooKeeperConnectRequest(int timeoutMs);
/// Returns the size in bytes from the length prefix of a connect response. Fails if no ZooKeeper
/// connect response has that size.
Result<qsizetype> zooKeeperResponseSize(const QByteArray &lengthPrefix);
/// Returns the session ID in a connect response without its length prefix. Returns 0 if the
/// response is invalid or contains no session.
qint64 zooKeeperSessionId(const QByteArray &response);
/// Parses the response to "srvr". Fails if it is no status report, for example because the command
/// is disabled.
Result<ZooKeeperStatus> parseZooKeeperStatus(const QByteArray &response);

/// Opens and closes a ZooKeeper session, and returns the IP address of `host`. Fails if the server
/// cannot be reached, is not a ZooKeeper server or has no quorum.
ProbeResult<QString> readZooKeeperGreeting(ProbeRun &run, const QString &host, int port);
/// Sends the command "srvr" and returns the server's status. Fails if the server cannot be reached
/// or the command is disabled.
Result<ZooKeeperStatus> queryZooKeeperStatus(ProbeRun &run, const QString &host, int port);

} // namespace das
