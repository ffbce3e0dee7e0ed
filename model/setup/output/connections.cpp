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

/// The nodes find the active master through ZooKeeper (facts: event store, hbase). They therefore
/// work even if the port that the plan names is closed.
NetworkEndpoint hbaseMasterEndpoint(const EventStorePlan &store)
{
    const auto [host, port] = readHost(store.hbaseMaster);
    return {.host = host,
            .port = port == 0 ? QString() : QString::number(port),
            .purpose = u"HBase master"_s,
            .mustBeOpen = false};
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

/// Returns the ports of the HBase region servers and HDFS DataNodes. Nodes connect to them
/// directly, and they can run on any of the plan's Hadoop hosts.
QList<NetworkEndpoint> regionServerAndDataNodeEndpoints(const ProductProfile &profile,
                                                        const ClusterPlan &plan)
{
    QStringList hosts;
    for (const HostEntry &host : plan.hosts)
        hosts.append(host.name);
    if (hosts.isEmpty())
        hosts = {u"every host of Hadoop"_s};
    // HBase changed its default ports in version 1.0. If the HBase master has the old port 60000,
    // assume that the region servers have the old port 60020 too.
    const bool usesLegacyHBasePorts = plan.eventStore.hbaseMaster.endsWith(u":60000"_s);
    QList<NetworkEndpoint> connections;
    for (const QString &host : std::as_const(hosts)) {
        connections.append({host, usesLegacyHBasePorts ? u"60020"_s : u"16020"_s,
                            u"HBase region server"_s, false});
        if (profile.traits.hasAnalyticsFileSystem)
            connections.append({host, u"50010"_s, u"HDFS DataNode (9866 in Hadoop 3)"_s, false});
    }
    return connections;
}

} // namespace

QList<NetworkEndpoint> externalServiceEndpoints(const ProductProfile &profile,
                                                const ClusterPlan &plan)
{
    QList<NetworkEndpoint> connections;
    const ClusterPlan planWithUrlConnections = withConnectionsAddedFromJdbcUrls(plan);
    for (const DatabaseConnection &connection : planWithUrlConnections.connections) {
        for (const HostAndPort &host : hostsInFailoverOrder(connection))
            connections.append({host.name, QString::number(host.port),
                                databaseServerDisplayName(planWithUrlConnections, connection)});
    }
    if (plan.eventStore.kind == EventStoreKind::HBase) {
        for (const auto &[host, port] : zooKeeperServers(plan.eventStore))
            connections.append({host, QString::number(port), Text::tr("ZooKeeper of HBase")});
        connections.append(hbaseMasterEndpoint(plan.eventStore));
        if (profile.traits.hasAnalyticsFileSystem) {
            for (const QUrl &url : nameNodeUrls(plan.eventStore))
                connections.append(endpointFromUrl(url.toString(), u"HDFS NameNode"_s));
        }
        connections += regionServerAndDataNodeEndpoints(profile, plan);
    }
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
                connections.append({peer.ip, QString::number(port.number),
                                    peer.id + u": "_s + port.description, false});
        }
    }
    return connections;
}

} // namespace das
