#include "setup/topology/servers.h"

#include "base/plan/databaseservers.h"
#include "base/plan/databaseurls.h"
#include "base/plan/hdfs.h"
#include "base/plan/hostnames.h"
#include "base/plan/zookeeper.h"
#include "base/support/text.h"
#include "setup/topology/databaseencryption.h"

#include <QUrl>

#include <algorithm>

namespace das {

namespace {

using ServerKind = ExternalServer::Kind;
using ServerCheck = ExternalServer::Check;

/// Returns a copy of `server` for each of `addresses`, which the nodes find through ZooKeeper or
/// the NameNode (facts: event store, hbase). If there is none, returns one without an address.
QList<ExternalServer> foundServers(ExternalServer server, const QStringList &addresses)
{
    QList<ExternalServer> servers;
    for (const QString &text : addresses) {
        if (const std::optional<HostAndPort> address = readHostAndPort(text)) {
            server.host = address->name;
            server.port = QString::number(address->port);
            server.check = ServerCheck::Warn;
            servers.append(server);
        }
    }
    server.check = ServerCheck::Skip;
    return servers.isEmpty() ? QList{server} : servers;
}

QList<ServedDatabase> databasesOnServer(const ClusterPlan &plan, const DatabaseConnection &server)
{
    QList<ServedDatabase> databases;
    const auto addIfOnServer = [&](const SharedDatabase *shared, const Database &database) {
        if (!database.isPlanned())
            return;
        const DatabaseConnection &own = plan.connectionForDatabase(database);
        ServedDatabase served{.shared = shared,
                              .name = effectiveDatabaseName(plan, database),
                              .url = jdbcUrl(plan, database),
                              .hasOwnUrl = !database.url.isEmpty() || !own.url.isEmpty()};
        if (const std::optional<DatabaseUrl> url =
                served.hasOwnUrl ? readJdbcUrl(served.url) : std::nullopt;
            url && !url->database.isEmpty())
            served.name = url->database;
        if (served.hasOwnUrl ? isSameServer(connectionForUrl(served.url, own), server)
                             : own.name == server.name)
            databases.append(served);
    };
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (shared.isNeededBy(plan))
            addIfOnServer(&shared, plan.databases.*shared.member);
    }
    for (const NodePlan &node : plan.nodes)
        addIfOnServer(nullptr, localRegistryDatabase(plan, node));
    return databases;
}

QList<ExternalServer> serversOfDatabase(const ClusterPlan &plan,
                                        const DatabaseConnection &connection,
                                        const QList<ServedDatabase> &databases)
{
    const QList<HostAndPort> hosts = hostsInFailoverOrder(connection);
    ExternalServer server{.purpose = databaseServerDisplayName(plan, connection),
                          .where = connectionPlanKey(connection, "host"_L1),
                          .encryption = encryptionOfDatabases(databases, connection.driverJar),
                          .connection = connection.name,
                          .databases = databases};
    // A named instance of SQL Server has no port in its URL. The driver asks the browser service
    // for it (facts: databases, sql server).
    if (usesNamedInstance(connection)) {
        server.host = hosts.first().name;
        server.check = ServerCheck::Skip;
        ExternalServer browser = server;
        browser.port = u"1434"_s;
        browser.purpose = u"SQL Server Browser, over UDP"_s;
        browser.encryption = Encryption::NotEncrypted;
        server.purpose = u"%1, instance %2"_s.arg(server.purpose, connection.instance);
        return {browser, server};
    }
    QList<ExternalServer> servers;
    for (const HostAndPort &host : hosts) {
        server.host = host.name;
        server.port = QString::number(host.port);
        if (!host.name.isEmpty())
            servers.append(server);
    }
    return servers;
}

QList<ExternalServer> serversOfHadoop(const ProductProfile &profile, const EventStorePlan &store)
{
    QList<ExternalServer> servers;
    for (const auto &[host, port] : zooKeeperServers(store))
        servers.append({.kind = ServerKind::ZooKeeper,
                        .host = host,
                        .port = QString::number(port),
                        .purpose = Text::tr("ZooKeeper of HBase"),
                        .where = u"eventStore/zookeeperQuorum"_s});
    servers += foundServers({.kind = ServerKind::HBaseMaster,
                             .purpose = u"HBase master"_s,
                             .where = u"eventStore/hbaseMaster"_s},
                            QStringList{store.hbaseMaster} + store.backupMasters);
    servers += foundServers({.kind = ServerKind::RegionServer,
                             .purpose = u"HBase region server"_s,
                             .where = u"eventStore/regionServers"_s},
                            store.regionServers);
    if (!profile.traits.hasAnalyticsFileSystem)
        return servers;
    for (const QUrl &url : nameNodeUrls(store)) {
        if (!url.host().isEmpty())
            servers.append({.kind = ServerKind::NameNode,
                            .host = url.host(),
                            .port = QString::number(url.port(kDefaultNameNodePort)),
                            .purpose = u"HDFS NameNode"_s,
                            .where = u"eventStore/hdfs"_s});
    }
    return servers + foundServers({.kind = ServerKind::DataNode,
                                   .purpose = u"HDFS DataNode"_s,
                                   .where = u"eventStore/dataNodes"_s},
                                  store.dataNodes);
}

ExternalServer serverOfSubversion(const QUrl &url)
{
    static const QMap<QString, int> portByScheme{{u"https"_s, 443}, {u"svn"_s, 3690}};
    const bool isEncrypted = url.scheme() == "https"_L1;
    return {.kind = ServerKind::Subversion,
            .host = url.host(),
            .port = QString::number(url.port(portByScheme.value(url.scheme(), 80))),
            .purpose = u"Subversion"_s,
            .where = u"deploymentSync/url"_s,
            .encryption = isEncrypted ? Encryption::Encrypted : Encryption::NotEncrypted};
}

/// The plan has only the masters of a standalone Spark (facts: spark, master setting).
QList<ExternalServer> serversOfSpark(const QString &master)
{
    constexpr QLatin1StringView kScheme{"spark://"};
    ExternalServer server{.kind = ServerKind::Spark,
                          .purpose = u"Spark master"_s,
                          .where = u"spark/master"_s,
                          .encryption = Encryption::NotKnown};
    const QList<ExternalServer> masters =
        foundServers(server, master.startsWith(kScheme) ? master.sliced(kScheme.size()).split(u',')
                                                        : QStringList());
    server.purpose = u"Spark workers, which connect back to the analyzers"_s;
    return masters + foundServers(server, {});
}

} // namespace

QString encryptionText(Encryption encryption)
{
    switch (encryption) {
    case Encryption::Encrypted:
        return Text::tr("encrypted");
    case Encryption::NotEncrypted:
        return Text::tr("not encrypted");
    case Encryption::NotKnown:
        break;
    }
    return Text::tr("not known");
}

QList<ExternalServer> externalServers(const ProductProfile &profile, const ClusterPlan &plan)
{
    QList<ExternalServer> servers;
    const ClusterPlan expandedPlan = withConnectionsAddedFromJdbcUrls(plan);
    for (const DatabaseConnection &connection : expandedPlan.connections)
        servers += serversOfDatabase(expandedPlan, connection, databasesOnServer(plan, connection));
    if (plan.eventStore.kind == EventStoreKind::HBase)
        servers += serversOfHadoop(profile, plan.eventStore);
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn)
        servers.append(serverOfSubversion(QUrl(plan.deploymentSync.url)));
    if (!plan.spark.master.isEmpty())
        servers += serversOfSpark(plan.spark.master);
    if (!plan.cluster.loadBalancerHostName.isEmpty())
        servers.append({.kind = ServerKind::LoadBalancer,
                        .host = plan.cluster.loadBalancerHostName,
                        .port = QString::number(kPublicHttpsPort),
                        .purpose = Text::tr("Load balancer"),
                        .where = u"cluster/publicName"_s,
                        .check = ServerCheck::Skip,
                        .encryption = Encryption::Encrypted});
    return servers;
}

bool isDottedAddress(const QString &host)
{
    return host.count(u'.') == 3 && host.back().isDigit();
}

QString hostIdentity(const ClusterPlan &plan, const QString &name)
{
    QString address = listedAddressOrName(plan, name.trimmed()).toLower();
    const auto hasName = [&address](const NodePlan &node) {
        return HostName(node.hostName) == address || HostName(node.managementHostName) == address;
    };
    if (!address.isEmpty() && !isDottedAddress(address)) {
        const auto node = std::ranges::find_if(plan.nodes, hasName);
        if (node != plan.nodes.end() && !loadBalancerNames(plan).contains(address))
            address = node->ip.trimmed();
    }
    return address == "localhost"_L1 || address.startsWith("127."_L1) ? u"127.0.0.1"_s : address;
}

QList<PlanHost> hostsOfPlan(const ClusterPlan &plan, const QList<ExternalServer> &servers)
{
    QList<PlanHost> hosts;
    const auto hostNamed = [&](const QString &name) -> PlanHost & {
        const QString identity = hostIdentity(plan, name);
        const auto known = std::ranges::find(hosts, identity, &PlanHost::identity);
        return known == hosts.end() ? hosts.emplaceBack(PlanHost{.identity = identity}) : *known;
    };
    for (qsizetype i = 0; i < plan.nodes.size(); ++i)
        hostNamed(plan.nodes[i].ip).nodeIndexes.append(i);
    for (const ExternalServer &server : servers)
        hostNamed(server.host).servers.append(server);
    hosts.removeIf([](const PlanHost &host) { return host.identity.isEmpty(); });
    return hosts;
}

} // namespace das
