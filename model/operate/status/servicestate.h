#pragma once

#include <QStringList>

namespace das {

enum class ServiceKind : quint8 {
    Database,
    ZooKeeper,
    HBaseMaster,
    RegionServer,
    Hdfs,
    DataNode,
    Subversion
};
enum class ServiceHealth : quint8 { Unknown, Up, Down };

/// Returns the untranslated name for JSON and for issue IDs, such as "hbase-master".
QString serviceKindName(ServiceKind kind);
/// Returns "unknown", "up" or "down".
QString serviceHealthName(ServiceHealth health);

/// The observed state of one server that the cluster depends on. All texts are translated.
struct ServiceState {
    ServiceKind kind = ServiceKind::Database;
    QString title;     ///< The kind of server, such as "MySQL" or "HBase region server".
    QString host = {}; ///< Empty if neither the plan nor ZooKeeper names a server.
    int port = 0;
    /// The name of the plan's connection to a database. The servers of a failover list share it.
    QString connection = {};
    /// The databases on the server, as PlannedDatasource::purpose names them.
    QStringList purposes = {};

    ServiceHealth health = ServiceHealth::Unknown;
    QString message = {}; ///< The observation that explains a failure or an unknown state.
    QString remedy = {};  ///< Empty if the user need not do anything about this server.
    bool isStandby =
        false; ///< True for a NameNode that has responded that it is not the active one.
    /// The nodes that got no response. If the server is up, another node got one.
    QStringList disconnectedNodes = {};

    /// Returns "HOST:PORT", or an empty string if the host is not known.
    QString address() const;
    /// Returns the title together with the address, such as "MySQL at db1:3306".
    QString displayName() const;

    bool operator==(const ServiceState &) const = default;
};

/// Returns the best health among `server` and those of `services` that can replace it: the other
/// members of a ZooKeeper quorum, the other NameNodes or DataNodes, or the other servers of a
/// database's failover list.
ServiceHealth healthWithReplacements(const ServiceState &server,
                                     const QList<ServiceState> &services);

} // namespace das
