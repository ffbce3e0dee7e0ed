#include "setup/drawing/services.h"

#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"
#include "base/plan/hdfs.h"
#include "base/plan/zookeeper.h"
#include "base/support/text.h"

#include <QSet>
#include <QUrl>

namespace das {

namespace {

/// Returns `name` with the version that the service has reported, if any.
QString serviceTitle(const QString &name, const DiagramElementState &state)
{
    return state.version.isEmpty() ? name : name + u' ' + state.version;
}

/// Returns `host` with `port`, unless the host has a port of its own or `port` is unknown.
QString withPort(const QString &host, int port)
{
    return host.isEmpty() || port <= 0 ? host : readHost(host, port).text();
}

int databaseCount(const ClusterPlan &plan)
{
    QSet<QString> databases;
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (shared.isNeededBy(plan) && (plan.databases.*shared.member).isPlanned())
            databases.insert(databaseLocation(plan, plan.databases.*shared.member));
    }
    for (const NodePlan &node : plan.nodes)
        if (!node.database.isEmpty() && !plan.databases.local.isEmbedded)
            databases.insert(databaseLocation(plan, localRegistryDatabase(plan, node)));
    return static_cast<int>(databases.size());
}

/// Describes a database server. `plan` must contain only that server's connection (see
/// planForSingleDatabaseServer()).
TopologyService databaseService(const ClusterPlan &plan, const QString &boxId,
                                const DiagramElementState &state)
{
    const DatabaseConnection &connection = plan.connection();
    const QString user = connection.user.isEmpty() ? QString() : connection.user + u'@';
    QStringList addresses;
    for (const QString &host : withoutHostPassword(connection.host).split(u',', Qt::SkipEmptyParts))
        addresses.append(user + (connection.instance.isEmpty()
                                     ? withPort(host.trimmed(), connection.port)
                                     : host.trimmed() + u'\\' + connection.instance));
    const QString name =
        state.product.isEmpty() ? databaseServerDisplayName(plan, connection) : state.product;
    return {boxId, u"connections/%1/host"_s.arg(connection.name), serviceTitle(name, state),
            addresses, Text::tr("%n databases", nullptr, databaseCount(plan))};
}

QList<TopologyService> hadoopServices(const EventStorePlan &store, bool usesHdfs,
                                      const TopologyState &state)
{
    QStringList quorum;
    for (const HostAndPort &server : zooKeeperServers(store))
        quorum.append(server.text());
    QList<TopologyService> services{
        {kZooKeeperCardId, u"eventStore/zookeeperQuorum"_s,
         serviceTitle(u"ZooKeeper"_s, state.element(kZooKeeperCardId)), quorum,
         store.znodeParent == kDefaultZnodeParent ? QString() : store.znodeParent},
        {kHBaseCardId,
         u"eventStore/hbaseMaster"_s,
         serviceTitle(u"HBase"_s, state.element(kHBaseCardId)),
         {store.hbaseMaster.isEmpty() ? Text::tr("Master not known yet") : store.hbaseMaster},
         {}}};
    if (!usesHdfs)
        return services;
    QStringList nameNodes;
    for (const QUrl &url : nameNodeUrls(store))
        nameNodes.append(withPort(url.host(), url.port(kDefaultNameNodePort)));
    services.append({kHdfsCardId,
                     u"eventStore/hdfs"_s,
                     serviceTitle(u"HDFS"_s, state.element(kHdfsCardId)),
                     nameNodes,
                     {}});
    return services;
}

TopologyService subversionService(const DeploymentSyncPlan &sync, const DiagramElementState &state)
{
    //: The user who signs in to Subversion.
    const QString user = sync.user.isEmpty() ? QString() : Text::tr("as %1").arg(sync.user);
    return {kSubversionCardId,
            u"deploymentSync/url"_s,
            serviceTitle(u"Subversion"_s, state),
            {QUrl(sync.url).toDisplayString()},
            user};
}

} // namespace

QList<TopologyService> topologyServices(const ClusterPlan &plan, const ProductProfile *profile,
                                        const TopologyState &state)
{
    QList<TopologyService> services;
    const ClusterPlan expandedPlan = withConnectionsAddedFromJdbcUrls(plan);
    for (const DatabaseConnection &connection : expandedPlan.connections) {
        const QString boxId = databaseCardId(expandedPlan, connection.name);
        services.append(databaseService(planForSingleDatabaseServer(expandedPlan, connection),
                                        boxId, state.element(boxId)));
    }
    if (plan.eventStore.kind == EventStoreKind::HBase)
        services += hadoopServices(
            plan.eventStore, profile != nullptr && profile->traits.hasAnalyticsFileSystem, state);
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn)
        services.append(subversionService(plan.deploymentSync, state.element(kSubversionCardId)));
    return services;
}

} // namespace das
