#include "export/connections.h"

#include "plan/databaseservers.h"
#include "support/text.h"

#include <QSet>
#include <QUrl>

namespace das {

namespace {

constexpr qsizetype kMaxPeers = 20;

Connection serviceAt(const QString &hostAndPort, const QString &why)
{
    const qsizetype colon = hostAndPort.lastIndexOf(u':');
    return colon < 0 ? Connection{hostAndPort, {}, why}
                     : Connection{hostAndPort.left(colon), hostAndPort.mid(colon + 1), why};
}

Connection serviceOfUrl(const QString &text, const QString &why)
{
    const QUrl url(text);
    const int standard = url.scheme() == u"https"_s  ? 443
                         : url.scheme() == u"svn"_s  ? 3690
                         : url.scheme() == u"hdfs"_s ? 8020
                                                     : 80;
    return {url.host(), QString::number(url.port(standard)), why};
}

/// Nodes speak to the servers that hold the data directly, on any host of Hadoop that the plan
/// knows.
QList<Connection> dataServers(const ProductProfile &profile, const ClusterPlan &plan)
{
    QStringList hosts;
    for (const HostEntry &host : plan.hosts)
        hosts.append(host.name);
    if (hosts.isEmpty())
        hosts = {u"every host of Hadoop"_s};
    // A master on the port of HBase before 1.0 has region servers on theirs.
    const bool isOld = plan.eventStore.hbaseMaster.endsWith(u":60000"_s);
    QList<Connection> found;
    for (const QString &host : std::as_const(hosts)) {
        found.append({host, isOld ? u"60020"_s : u"16020"_s, u"HBase region server"_s, false});
        if (profile.traits.hasAnalyticsFileSystem)
            found.append({host, u"50010"_s, u"HDFS DataNode (9866 in Hadoop 3)"_s, false});
    }
    return found;
}

} // namespace

QList<Connection> servicesOf(const ProductProfile &profile, const ClusterPlan &plan)
{
    QList<Connection> found;
    const ClusterPlan all = withConnectionsForUrls(plan);
    for (const DatabaseConnection &connection : all.connections) {
        for (const DatabaseHost &host : hostsOf(connection))
            found.append({host.name, QString::number(host.port), serverTitle(all, connection)});
    }
    if (plan.eventStore.kind == EventStoreKind::HBase) {
        const QString zookeeperPort = QString::number(plan.eventStore.zookeeperPort);
        for (const QString &host : plan.eventStore.zookeeperQuorum)
            found.append({host, zookeeperPort, Text::tr("ZooKeeper of HBase")});
        found.append(serviceAt(plan.eventStore.hbaseMaster, u"HBase master"_s));
        if (profile.traits.hasAnalyticsFileSystem)
            found.append(serviceOfUrl(plan.eventStore.hdfs, u"HDFS NameNode"_s));
        found += dataServers(profile, plan);
    }
    if (plan.deploymentSync.kind == SyncKind::Svn)
        found.append(serviceOfUrl(plan.deploymentSync.url, u"Subversion"_s));
    return found;
}

QList<Connection> peersOf(const ClusterPlan &plan, const FreePorts &ports, const NodePlan &node)
{
    QSet<QString> own;
    for (const EffectivePort &port : ports.portsOf(node)) {
        if (port.peerKind == u"cluster"_s)
            own.insert(port.id);
    }
    QList<Connection> found;
    qsizetype peers = 0;
    for (const NodePlan &other : plan.nodes) {
        if (other.id == node.id || other.ip.isEmpty())
            continue;
        if (++peers > kMaxPeers)
            break;
        for (const EffectivePort &port : ports.portsOf(other)) {
            if (own.contains(port.id))
                found.append({other.ip, QString::number(port.number),
                              other.id + u": "_s + port.description, false});
        }
    }
    return found;
}

} // namespace das
