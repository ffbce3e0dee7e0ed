#include "setup/rules/claims.h"

#include "base/plan/databases.h"
#include "base/plan/databaseurls.h"
#include "base/plan/hdfs.h"
#include "base/plan/zookeeper.h"
#include "base/profile/profilecatalog.h"
#include "base/support/folderpaths.h"
#include "setup/rules/ruletools.h"
#include "setup/rules/writtenurls.h"
#include "setup/topology/servers.h"

#include <QDir>
#include <QUrl>

#include <algorithm>

namespace das {

namespace {

/// Returns a place for `path` on each of the `servers`. A loopback address means each node's host.
QStringList placesOnServers(const ClusterPlan &plan, const QList<HostAndPort> &servers,
                            const QString &path)
{
    QStringList places;
    for (const HostAndPort &server : servers) {
        const auto addHost = [&](const QString &host) {
            if (!host.isEmpty())
                places.append(u"%1:%2/%3"_s.arg(hostIdentity(plan, host),
                                                QString::number(server.port), path));
        };
        if (!isLoopback(server.name))
            addHost(server.name);
        for (const NodePlan &node : isLoopback(server.name) ? plan.nodes : QList<NodePlan>())
            addHost(node.ip);
    }
    return places;
}

Claim claimOfDatabase(const ClusterPlan &plan, const WrittenUrl &written)
{
    const QString location = databaseLocation(plan, written.database);
    const QString nameInUrl = readUrlTemplate(written.url).value_or(UrlTemplate()).database;
    const bool isUserDatabase = written.nameKey == "databases/users/name"_L1;
    // A location begins with the hosts and the port, which have many spellings.
    return {.kind = isUserDatabase ? Claim::Kind::UserDatabase : Claim::Kind::Database,
            .planKey = written.nameKey,
            .name = nameInUrl.isEmpty() ? effectiveDatabaseName(plan, written.database) : nameInUrl,
            .places =
                readJdbcUrl(written.url)
                    ? placesOnServers(plan, hostsInFailoverOrder(connectionForUrl(written.url, {})),
                                      location.section(u' ', 2))
                    : QStringList{location}};
}

QList<Claim> claimsOfEventStore(const ClusterPlan &plan)
{
    const EventStorePlan &store = plan.eventStore;
    if (store.kind != EventStoreKind::HBase)
        return {};
    QList<Claim> claims{
        {.kind = Claim::Kind::HBase,
         .planKey = u"eventStore/zookeeperQuorum"_s,
         .name = zooKeeperConnectString(store),
         .places = placesOnServers(plan, zooKeeperServers(store), store.znodeParent)}};
    if (const ProductProfile *profile = profileById(plan.product);
        profile != nullptr && profile->traits.hasAnalyticsFileSystem) {
        QList<HostAndPort> nameNodes;
        for (const QUrl &url : nameNodeUrls(store))
            nameNodes.append({.name = url.host(), .port = url.port(kDefaultNameNodePort)});
        claims.append({.kind = Claim::Kind::Hdfs,
                       .planKey = u"eventStore/hdfs"_s,
                       .name = store.hdfs,
                       .places = placesOnServers(plan, nameNodes, {})});
    }
    return claims;
}

/// The servers keep their files below the URL, in the folder of their tenant (facts: subversion,
/// repository). The scheme and the port do not count, because one repository can have several.
Claim claimOfRepository(const ClusterPlan &plan)
{
    const DeploymentSyncPlan &sync = plan.deploymentSync;
    const QUrl url(sync.url.trimmed());
    const QString folder = url.path() + (sync.appendTenantId ? u"/-1234"_s : QString());
    QStringList places = placesOnServers(plan, {{.name = url.host(), .port = 0}}, folder);
    std::ranges::transform(places, places.begin(), QDir::cleanPath);
    return {.kind = Claim::Kind::Repository,
            .planKey = u"deploymentSync/url"_s,
            .name = url.toString(QUrl::RemoveUserInfo),
            .places = places};
}

QList<Claim> claimsOfPlan(const ClusterPlan &plan)
{
    QList<Claim> claims = claimsOfEventStore(plan);
    const auto add = [&claims](Claim::Kind kind, const QString &planKey, const QString &name,
                               const QString &place) {
        if (!name.isEmpty())
            claims.append({.kind = kind, .planKey = planKey, .name = name, .places = {place}});
    };
    for (const WrittenUrl &written : writtenUrls(plan))
        claims.append(claimOfDatabase(plan, written));
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn)
        claims.append(claimOfRepository(plan));
    if (!isStandalone(plan))
        add(Claim::Kind::Domain, u"cluster/domain"_s, plan.cluster.domain, plan.cluster.domain);
    if (const QString &keystore = plan.security.keystore; hasKeystoreFile(plan))
        add(Claim::Kind::Keystore, u"security/keystore"_s, keystore.section(u'/', -1), keystore);
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NodePlan &node = plan.nodes[i];
        if (!node.ip.isEmpty() && !node.home.isEmpty())
            add(Claim::Kind::Folder, nodePlanKey(i, "home"_L1), node.ip + u':' + node.home,
                node.ip.toLower() + QDir::cleanPath(node.home));
        add(Claim::Kind::Folder, nodePlanKey(i, "localFolder"_L1), node.localFolder,
            node.localFolder);
    }
    return claims;
}

bool doClaimsOverlap(const Claim &first, const Claim &second)
{
    const bool isPath = first.kind == Claim::Kind::Repository || first.kind == Claim::Kind::Folder;
    return (!isPath || first.kind == second.kind) &&
           std::ranges::any_of(first.places, [&](const QString &place) {
               return std::ranges::any_of(second.places, [&](const QString &otherPlace) {
                   return isPath ? doFoldersOverlap(place, otherPlace) : place == otherPlace;
               });
           });
}

} // namespace

QList<Claim> findSharedClaims(const ClusterPlan &plan, const ClusterPlan &other)
{
    const QList<Claim> otherClaims = claimsOfPlan(other);
    QList<Claim> shared;
    for (Claim claim : claimsOfPlan(plan)) {
        const auto rival =
            std::ranges::find_if(otherClaims, std::bind_front(doClaimsOverlap, claim));
        if (rival == otherClaims.end())
            continue;
        // Only users can be shared, and not a database in which the other cluster keeps its events.
        if (claim.kind == Claim::Kind::UserDatabase)
            claim.kind = rival->kind;
        shared.append(claim);
    }
    return shared;
}

} // namespace das
