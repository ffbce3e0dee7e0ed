#include "setup/output/connections.h"

#include "base/plan/databaseservers.h"
#include "base/plan/hdfs.h"
#include "base/plan/storedplan.h"
#include "base/plan/zookeeper.h"
#include "base/support/text.h"

#include <QSet>
#include <QUrl>

namespace das {

namespace {

constexpr qsizetype kMaxPeerNodesToCheck = 20;

/// Returns the endpoints of `servers`, which the nodes find through ZooKeeper or the NameNode
/// (facts: event store, hbase). If there is none, returns one without an address.
QList<NetworkEndpoint> foundServerEndpoints(const QStringList &servers, const QString &purpose)
{
    QList<NetworkEndpoint> endpoints;
    for (const QString &server : servers) {
        if (const std::optional<HostAndPort> address = readHostAndPort(server))
            endpoints.append({address->name, QString::number(address->port), purpose,
                              NetworkEndpoint::Check::Warn});
    }
    if (endpoints.isEmpty())
        endpoints.append({{}, {}, purpose, NetworkEndpoint::Check::Skip});
    return endpoints;
}

/// A named instance of SQL Server has no port in its URL. The driver asks the browser service for
/// it (facts: databases, sql server).
QList<NetworkEndpoint> databaseEndpoints(const DatabaseConnection &connection, const QString &title)
{
    const QList<HostAndPort> hosts = hostsInFailoverOrder(connection);
    if (usesNamedInstance(connection))
        return {{hosts.first().name, u"1434"_s, u"SQL Server Browser, over UDP"_s,
                 NetworkEndpoint::Check::Skip},
                {hosts.first().name,
                 {},
                 u"%1, instance %2"_s.arg(title, connection.instance),
                 NetworkEndpoint::Check::Skip}};
    QList<NetworkEndpoint> endpoints;
    for (const HostAndPort &host : hosts) {
        if (!host.name.isEmpty())
            endpoints.append({host.name, QString::number(host.port), title});
    }
    return endpoints;
}

NetworkEndpoint endpointFromUrl(const QString &text, const QString &purpose)
{
    const QUrl url(text);
    const int defaultPortForScheme = url.scheme() == u"https"_s  ? 443
                                     : url.scheme() == u"svn"_s  ? 3690
                                     : url.scheme() == u"hdfs"_s ? 8020
                                                                 : 80;
    return {url.host(), QString::number(url.port(defaultPortForScheme)), purpose};
}

QList<NetworkEndpoint> hadoopEndpoints(const ProductProfile &profile, const EventStorePlan &store)
{
    QList<NetworkEndpoint> endpoints;
    for (const auto &[host, port] : zooKeeperServers(store))
        endpoints.append({host, QString::number(port), Text::tr("ZooKeeper of HBase")});
    endpoints += foundServerEndpoints(QStringList{store.hbaseMaster} + store.backupMasters,
                                      u"HBase master"_s);
    endpoints += foundServerEndpoints(store.regionServers, u"HBase region server"_s);
    if (!profile.traits.hasAnalyticsFileSystem)
        return endpoints;
    for (const QUrl &url : nameNodeUrls(store)) {
        if (!url.host().isEmpty())
            endpoints.append(endpointFromUrl(url.toString(), u"HDFS NameNode"_s));
    }
    return endpoints + foundServerEndpoints(store.dataNodes, u"HDFS DataNode"_s);
}

} // namespace

QList<NetworkEndpoint> externalServiceEndpoints(const ProductProfile &profile,
                                                const ClusterPlan &plan)
{
    QList<NetworkEndpoint> connections;
    const ClusterPlan planWithUrlConnections = withConnectionsAddedFromJdbcUrls(plan);
    for (const DatabaseConnection &connection : planWithUrlConnections.connections)
        connections += databaseEndpoints(
            connection, databaseServerDisplayName(planWithUrlConnections, connection));
    if (plan.eventStore.kind == EventStoreKind::HBase)
        connections += hadoopEndpoints(profile, plan.eventStore);
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn)
        connections.append(endpointFromUrl(plan.deploymentSync.url, u"Subversion"_s));
    return connections;
}

QList<NetworkEndpoint> peerEndpoints(const ClusterPlan &plan, const PortAllocator &ports,
                                     const NodePlan &node)
{
    QSet<QString> clusterPortIdsOfNode;
    for (const EffectivePort &port : ports.portsOpenedBy(node)) {
        if (port.peerKind == u"cluster"_s)
            clusterPortIdsOfNode.insert(port.id);
    }
    QList<NetworkEndpoint> connections;
    qsizetype peerCount = 0;
    for (const NodePlan &peer : plan.nodes) {
        if (peer.id == node.id || peer.ip.isEmpty())
            continue;
        if (++peerCount > kMaxPeerNodesToCheck)
            break;
        for (const EffectivePort &port : ports.portsOpenedBy(peer)) {
            // The plan does not have the second address, on which the other ports may listen.
            if (clusterPortIdsOfNode.contains(port.id) &&
                (port.id == "hazelcast"_L1 || !mayListenOnOtherAddress(peer)))
                connections.append(
                    {peer.ip, QString::number(port.number), peer.id + u": "_s + port.description});
        }
    }
    return connections;
}

} // namespace das
