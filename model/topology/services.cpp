#include "topology/services.h"

#include "plan/databases.h"
#include "plan/databaseservers.h"
#include "support/text.h"

#include <QSet>
#include <QUrl>

#include <algorithm>

namespace das {

namespace {

/// With what is known about it, and its version behind its name.
TopologyService newService(const QString &boxId, const QString &where, const QString &icon,
                           const QString &name, const TopologyState &state)
{
    TopologyService service;
    service.boxId = boxId;
    service.where = where;
    service.icon = icon;
    service.state = state.element(boxId);
    service.title = service.state.version.isEmpty() ? name : name + u' ' + service.state.version;
    return service;
}

/// "JDBC 3306", or the protocol alone where no port is known.
QString linkLabel(const QString &protocol, int port)
{
    return port > 0 ? protocol + u' ' + QString::number(port) : protocol;
}

/// How far the texts are the same, cut after the last "-" or "." of that part.
qsizetype commonStart(const QStringList &texts)
{
    QString common = texts.value(0);
    for (const QString &text : texts)
        while (!text.startsWith(common))
            common.chop(1);
    const qsizetype cut = std::max(common.lastIndexOf(u'-'), common.lastIndexOf(u'.')) + 1;
    return texts.size() > 1 && !texts.contains(common) ? cut : 0;
}

/// The names without the domain, if all have the same.
QStringList withoutSharedDomain(QStringList names)
{
    const QString domain = names.value(0).section(u'.', 1);
    const auto isInDomain = [&domain](const QString &name) {
        return name.section(u'.', 1) == domain;
    };
    if (!domain.isEmpty() && domain.back().isLetter() && std::ranges::all_of(names, isInDomain)) {
        for (QString &name : names)
            name.chop(domain.size() + 1);
    }
    return names;
}

/// How many databases the cluster has on the database server.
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

/// `plan`: as that server sees it.
TopologyService databaseServer(const ClusterPlan &plan, const QString &boxId,
                               const TopologyState &state)
{
    const QString product = state.element(boxId).product;
    const QString name = product.isEmpty() ? serverTitle(plan, plan.connection()) : product;
    TopologyService service = newService(boxId, u"connections"_s, u"database"_s, name, state);
    service.host = plan.connection().host;
    const int databases = databaseCount(plan);
    service.detail = databases == 1 ? Text::tr("1 database")
                                    : Text::tr("%1 databases").arg(QString::number(databases));
    service.link = linkLabel(u"JDBC"_s, plan.connection().port);
    return service;
}

TopologyService hBase(const ClusterPlan &plan, const TopologyState &state)
{
    TopologyService service =
        newService(kHBaseBox, u"eventStore"_s, u"quorum"_s, u"HBase"_s, state);
    service.host = plan.eventStore.hbaseMaster.section(u':', 0, 0);
    service.link = linkLabel(u"ZooKeeper"_s, plan.eventStore.zookeeperPort);
    const QStringList &members = plan.eventStore.zookeeperQuorum;
    const QStringList names = withoutSharedDomain(members);
    const qsizetype common = commonStart(names);
    for (qsizetype i = 0; i < members.size(); ++i)
        service.chips.append({names[i].sliced(common), state.element(quorumKey(members[i])).mark});
    return service;
}

TopologyService hdfs(const ClusterPlan &plan, const TopologyState &state)
{
    const QUrl url(plan.eventStore.hdfs);
    TopologyService service =
        newService(kHdfsBox, u"eventStore/hdfs"_s, u"disks"_s, u"HDFS"_s, state);
    service.host = url.host();
    service.link = linkLabel(u"RPC"_s, url.port());
    return service;
}

/// With the port of the protocol where the URL names none.
QString subversionLink(const QUrl &url)
{
    static const QMap<QString, int> ports{{u"http"_s, 80}, {u"https"_s, 443}, {u"svn"_s, 3690}};
    const QString scheme = url.scheme();
    if (scheme == "svn+ssh"_L1)
        return linkLabel(u"SSH"_s, url.port(22));
    return linkLabel(ports.contains(scheme) ? scheme.toUpper() : scheme,
                     url.port(ports.value(scheme)));
}

TopologyService subversion(const ClusterPlan &plan, const TopologyState &state)
{
    const QUrl url(plan.deploymentSync.url);
    TopologyService service =
        newService(kSubversionBox, u"deploymentSync"_s, u"branch"_s, u"Subversion"_s, state);
    service.host = url.host();
    service.detail = url.path().section(u'/', -1, -1, QString::SectionSkipEmpty);
    service.link = subversionLink(url);
    return service;
}

} // namespace

QList<TopologyService> topologyServices(const ClusterPlan &plan, const ProductProfile *profile,
                                        const TopologyState &state)
{
    QList<TopologyService> services;
    const ClusterPlan all = withConnectionsForUrls(plan);
    for (const DatabaseConnection &connection : all.connections)
        services.append(databaseServer(planReducedToConnection(all, connection),
                                       databaseBox(all, connection.name), state));
    if (plan.eventStore.kind == EventStoreKind::HBase) {
        services.append(hBase(plan, state));
        if (profile != nullptr && profile->traits.hasAnalyticsFileSystem)
            services.append(hdfs(plan, state));
    }
    if (plan.deploymentSync.kind == SyncKind::Svn)
        services.append(subversion(plan, state));
    return services;
}

} // namespace das
