#include "setup/rules/plancopy.h"

#include "base/plan/databases.h"
#include "base/plan/planpaths.h"
#include "base/plan/planvalues.h"
#include "base/support/text.h"
#include "setup/rules/claims.h"
#include "setup/rules/derivedvalues.h"
#include "setup/rules/initialplan.h"

#include <algorithm>

namespace das {

namespace {

QString repositoryFolderName(const QString &clusterName)
{
    return clusterName.isEmpty() ? u"new-cluster"_s
                                 : clusteringDomainForName(clusterName).section(u'.', 0, -3);
}

/// Returns a Subversion URL for the cluster `clusterName` whose files are apart from those of
/// `original` (facts: clustering, two clusters).
QString repositoryUrlOfCopy(const ClusterPlan &original, const QString &clusterName)
{
    QString url = original.deploymentSync.url.trimmed();
    while (url.endsWith(u'/'))
        url.chop(1);
    if (url.isEmpty())
        return url;
    const QString folder = repositoryFolderName(clusterName);
    constexpr qsizetype kSlashesBeforeFolder = 4; // As in svn://host/repository/folder.
    if (url.count(u'/') >= kSlashesBeforeFolder &&
        url.section(u'/', -1) == repositoryFolderName(original.name))
        return url.section(u'/', 0, -2) + u'/' + folder;
    // The URL may be that of the whole repository, so only a folder below it is sure to work.
    return url + (original.deploymentSync.appendTenantId ? u'/' : u'-') + folder;
}

void letUrlFollowName(QString &url)
{
    url = readUrlTemplate(url).value_or(UrlTemplate{.url = url, .database = {}}).url;
}

/// Gives each database that `plan` needs and has not named its default name.
void nameUnnamedDatabases(ClusterPlan &plan)
{
    for (const SharedDatabase &shared : sharedDatabases()) {
        Database &database = plan.databases.*shared.member;
        if (shared.isNeededBy(plan) && database.name.isEmpty())
            database.name = databaseNameInCluster(plan.name, shared.defaultDatabaseName);
    }
}

/// Gives the databases of a `copy` without a name the names that they have in a new plan.
void useDefaultDatabaseNames(ClusterPlan &copy)
{
    // On Oracle, the user is the database.
    const auto hasOwnUser = [&copy](const Database &database) {
        return copy.connectionForDatabase(database).type->usesUserSchemasAsDatabases;
    };
    for (DatabaseConnection &connection : copy.connections)
        letUrlFollowName(connection.url);
    for (const SharedDatabase &shared : sharedDatabases()) {
        Database &database = copy.databases.*shared.member;
        database.name = shared.isNeededBy(copy) ? QString(shared.defaultDatabaseName) : QString();
        letUrlFollowName(database.url);
        if (hasOwnUser(database))
            database.user.clear();
    }
    Database &local = copy.databases.local;
    letUrlFollowName(local.url);
    if (hasOwnUser(local))
        local.user.clear();
    for (qsizetype i = 0; i < copy.nodes.size(); ++i) {
        NodePlan &node = copy.nodes[i];
        node.database = local.isEmbedded ? QString() : suggestLocalDatabaseName(copy, i);
        letUrlFollowName(node.databaseUrl);
        if (hasOwnUser(local))
            node.databaseUser.clear();
    }
}

} // namespace

ClusterPlan copyForNewCluster(const ClusterPlan &original, const QString &originalFile)
{
    ClusterPlan copy = withSettingsOfCopy(original);
    keepPathTargets(copy, originalFile, {});
    copy.name.clear();
    copy.cluster.domain = clusteringDomainForName({});
    copy.deploymentSync.url = repositoryUrlOfCopy(original, {});
    useDefaultDatabaseNames(copy);
    copy.hosts.removeIf([&original](const HostEntry &host) {
        return std::ranges::contains(original.nodes, host.address, &NodePlan::ip) ||
               host.name == original.cluster.loadBalancerHostName;
    });
    fillDerivedValues(copy);
    return copy;
}

void nameCopy(ClusterPlan &copy, const ClusterPlan &original, const QString &clusterName)
{
    if (QString &url = copy.deploymentSync.url; url == repositoryUrlOfCopy(original, copy.name))
        url = repositoryUrlOfCopy(original, clusterName);
    nameNewCluster(copy, clusterName);
}

void followChangeOfProduct(ClusterPlan &plan, const QString &previousProduct)
{
    if (previousProduct == plan.product || previousProduct.isEmpty())
        return;
    for (NodePlan &node : plan.nodes)
        node.home.replace(previousProduct, plan.product);
    if (plan.registry.configPath == defaultConfigRegistryPath(previousProduct))
        plan.registry.configPath = defaultConfigRegistryPath(plan.product);
    nameUnnamedDatabases(plan);
}

QString describeSharedEventStore(const ClusterPlan &copy, const ClusterPlan &original)
{
    if (!std::ranges::contains(findSharedClaims(copy, original), Claim::Kind::HBase, &Claim::kind))
        return {};
    return Text::tr("One HBase cannot keep the events of two clusters apart. Enter another HBase "
                    "as the event store, or store the events in a database.");
}

} // namespace das
