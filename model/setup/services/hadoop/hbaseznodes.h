#pragma once

/// \file
/// Parses the names and the data of the znodes that HBase writes to ZooKeeper.

#include "base/plan/hostandport.h"
#include "base/support/result.h"

#include <QByteArray>
#include <QStringList>

#include <optional>

namespace das {

/// An HBase master or region server, as registered in ZooKeeper.
struct HBaseServer {
    QString host;
    int port = 0;
    /// The start time of the server, in milliseconds since the Unix epoch.
    qint64 startTimeMs = 0;

    /// True if the znode has the text format of HBase 0.94 and older, which later clients cannot
    /// read.
    bool hasLegacyZnodeFormat = false;

    /// Compares the host, the port and the start time. The format of the znode is ignored.
    bool operator==(const HBaseServer &other) const
    {
        return HostName(host) == other.host && port == other.port &&
               startTimeMs == other.startTimeMs;
    }
};

/// Parses the znode name of a region server or backup master, which has the form
/// "host,port,startcode". Returns std::nullopt if the name is invalid.
std::optional<HBaseServer> parseHBaseServerName(const QString &name);

/// Returns a znode's data without HBase's metadata header (0xff, a length and the writer's name).
/// Returns an empty array if that header has an invalid length.
QByteArray stripZnodeHeader(const QByteArray &znodeData);

/// Returns the server that is stored in the znode /hbase/master or /hbase/meta-region-server. Fails
/// if `znodeData` contains no valid server address.
Result<HBaseServer> parseHBaseServerZnode(const QByteArray &znodeData);

/// Returns the HBase version in the data of a region server's znode, or an empty string.
QString parseHBaseVersion(const QByteArray &znodeData);

/// Returns the users who may read, write and create tables according to a znode below /hbase/acl
/// (facts: event store, hbase access control). Returns an empty list if the data is invalid.
QStringList parseHBaseUsersWithAccess(const QByteArray &znodeData);

} // namespace das
