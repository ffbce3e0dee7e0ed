#pragma once

/// \file
/// Implements the ZooKeeper handshake and the status command "srvr". The code avoids libzookeeper
/// so that the connection tests can report exactly why a server does not work.

#include "base/support/result.h"
#include "setup/services/probe.h"

#include <QByteArray>
#include <QString>

namespace das {

/// The parsed output of the ZooKeeper command "srvr".
struct ZooKeeperStatus {
    bool isServingRequests = false;
    /// The ZooKeeper version, such as "3.4.13".
    QString version;
    /// The role of the server: "leader", "follower", "observer", "standalone" or "read-only".
    QString mode;

    bool operator==(const ZooKeeperStatus &) const = default;
};

/// Returns a ZooKeeper connect request for a new session, including the length prefix.
QByteArray zooKeeperConnectRequest(int timeoutMs);
/// Decodes the length prefix of a ZooKeeper connect response, and returns the size in bytes. Fails
/// if the size is not valid for such a response.
Result<qsizetype> zooKeeperResponseSize(const QByteArray &lengthPrefix);
/// Returns the session ID from a ZooKeeper connect response, or 0 if the response is invalid or has
/// no session. `response` must not include the length prefix.
qint64 zooKeeperSessionId(const QByteArray &response);
/// Parses the output of ZooKeeper's status command "srvr". Fails if the output contains no server
/// status, for example because the command is disabled.
Result<ZooKeeperStatus> parseZooKeeperStatus(const QByteArray &response);

/// Opens and closes a ZooKeeper session, and returns the IP address of `host`. Fails if the server
/// cannot be reached, is not a ZooKeeper server or has no quorum.
ProbeResult<QString> performZooKeeperHandshake(ProbeRun &run, const QString &host, int port);
/// Sends the command "srvr" and returns the server's status. Fails if the server cannot be reached
/// or the command is disabled.
Result<ZooKeeperStatus> queryZooKeeperStatus(ProbeRun &run, const QString &host, int port);

} // namespace das
