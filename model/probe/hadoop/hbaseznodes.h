#pragma once

#include "support/result.h"

#include <QByteArray>
#include <QString>

#include <optional>

namespace das {

/// One server of HBase, as it registers itself in ZooKeeper.
struct HBaseServer {
    QString host;
    int port = 0;
    qint64 startCode = 0; ///< when it started, in milliseconds of Unix time

    bool isText = false; ///< written as HBase did up to 0.94, which no later client reads

    /// However it is written.
    bool operator==(const HBaseServer &other) const
    {
        return host == other.host && port == other.port && startCode == other.startCode;
    }
};

/// "host,port,start code": how the znodes of region servers and of waiting masters are named.
std::optional<HBaseServer> parseHBaseServerName(const QString &name);

/// What a znode holds after the marks that HBase puts before it: 0xff, a length and the writer's
/// name; then "PBUF".
QByteArray hbasePayload(const QByteArray &data);

/// The content of /hbase/master, or of /hbase/meta-region-server.
Result<HBaseServer> parseHBaseMaster(const QByteArray &data);

/// The version that the znode of a region server gives; empty where it gives none.
QString parseHBaseVersion(const QByteArray &data);

} // namespace das
