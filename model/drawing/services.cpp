#include "drawing/services.h"

#include "plan/databases.h"
#include "plan/databaseservers.h"
#include "plan/hdfs.h"
#include "support/text.h"

#include <QSet>
#include <QUrl>

namespace das {

namespace {

TopologyService makeTopologyService(const QString &boxId, const QString &where, const QString &icon,
                                    const QString &name, const TopologyState &state)
{
    TopologyService service;
    service.boxId = boxId;
    service.where = where;
    service.icon = icon;
    const QString version = state.element(boxId).version;
    service.title = version.isEmpty() ? name : name + u' ' + version;
    return service;
}

/// Returns a text such as "JDBC 3306", or only the protocol if the port is not known.
QString protocolAndPortLabel(const QString &protocol, int port)
{
    return port > 0 ? protocol + u' ' + QString::number(port) : protocol;
}

int databaseCount(const ClusterPlan &plan)
{
    QSet<QString> databases;
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (shared.isNeededBy(plan) && (plan.databases.*shared.member).isPlanned())
            databases.insert(jdbcUrl(plan, plan.databases.*shared.member));
    }
    for (const NodePlan &node : plan.nodes)
        if (!node.database.isEmpty() && !plan.databases.local.isEmbedded)
            databases.insert(jdbcUrl(plan, node));
    return static_cast<int>(databases.size());
}

/// Returns the texts and the icon with which the cluster diagram shows a database server. `plan`
/// must contain only that server's connection (see planForSingleDatabaseServer()).
TopologyService databaseService(const ClusterPlan &plan, const QString &boxId,
                                const TopologyState &state)
{
    const QString product = state.element(boxId).product;
    const QString name =
        product.isEmpty() ? databaseServerDisplayName(plan, plan.connection()) : product;
    TopologyService service =
        makeTopologyService(boxId, u"connections"_s, u"database"_s, name, state);
    service.host = plan.connection().host;
    service.detail = Text::tr("%n databases", nullptr, databaseCount(plan));
    service.link = protocolAndPortLabel(u"JDBC"_s, plan.connection().port);
    return service;
}

TopologyService hBaseService(const ClusterPlan &plan, const TopologyState &state)
{
    TopologyService service =
        makeTopologyService(kHBaseCardId, u"eventStore"_s, u"quorum"_s, u"HBase"_s, state);
    service.host = plan.eventStore.hbaseMaster.section(u':', 0, 0);
    service.link = protocolAndPortLabel(u"ZooKeeper"_s, plan.eventStore.zookeeperPort);
    return service;
}

TopologyService hdfsService(const ClusterPlan &plan, const TopologyState &state)
{
    const QList<QUrl> urls = nameNodeUrls(plan.eventStore);
    QStringList hosts;
    for (const QUrl &url : urls)
        hosts.append(url.host());
    TopologyService service =
        makeTopologyService(kHdfsCardId, u"eventStore/hdfs"_s, u"disks"_s, u"HDFS"_s, state);
    service.host = hosts.join(u", "_s);
    if (urls.size() > 1)
        service.detail = Text::tr("%n NameNodes", nullptr, int(urls.size()));
    service.link = protocolAndPortLabel(u"RPC"_s, urls.first().port());
    return service;
}

/// Returns the protocol and port of `url`. The port defaults to that of the protocol.
QString subversionProtocolLabel(const QUrl &url)
{
    static const QMap<QString, int> ports{{u"http"_s, 80}, {u"https"_s, 443}, {u"svn"_s, 3690}};
    const QString scheme = url.scheme();
    if (scheme == "svn+ssh"_L1)
        return protocolAndPortLabel(u"SSH"_s, url.port(22));
    return protocolAndPortLabel(ports.contains(scheme) ? scheme.toUpper() : scheme,
                                url.port(ports.value(scheme)));
}

TopologyService subversionService(const ClusterPlan &plan, const TopologyState &state)
{
    const QUrl url(plan.deploymentSync.url);
    TopologyService service = makeTopologyService(kSubversionCardId, u"deploymentSync"_s,
                                                  u"branch"_s, u"Subversion"_s, state);
    service.host = url.host();
    if (!plan.deploymentSync.autoCommitNodeId.isEmpty())
        service.detail = Text::tr("%1 commits").arg(plan.deploymentSync.autoCommitNodeId);
    service.link = subversionProtocolLabel(url);
    return service;
}

} // namespace

QList<TopologyService> topologyServices(const ClusterPlan &plan, const ProductProfile *profile,
                                        const TopologyState &state)
{
    QList<TopologyService> services;
    const ClusterPlan expandedPlan = withConnectionsAddedFromJdbcUrls(plan);
    for (const DatabaseConnection &connection : expandedPlan.connections)
        services.append(databaseService(planForSingleDatabaseServer(expandedPlan, connection),
                                        databaseCardId(expandedPlan, connection.name), state));
    if (plan.eventStore.kind == EventStoreKind::HBase) {
        services.append(hBaseService(plan, state));
        if (profile != nullptr && profile->traits.hasAnalyticsFileSystem)
            services.append(hdfsService(plan, state));
    }
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn)
        services.append(subversionService(plan, state));
    return services;
}

} // namespace das
