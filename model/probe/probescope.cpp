#include "probe/probescope.h"

#include "plan/databases.h"
#include "plan/databaseservers.h"

namespace das {

namespace {

/// Returns the plan's host addresses whose host name occurs in one of `texts`, keyed by host name.
QMap<QString, QString> plannedAddressesUsedIn(const QStringList &texts, const ClusterPlan &plan)
{
    const QString joinedTexts = texts.join(u' ');
    QMap<QString, QString> addresses = plannedHostAddresses(plan);
    addresses.removeIf([&joinedTexts](auto entry) { return !joinedTexts.contains(entry.key()); });
    return addresses;
}

ProbeScope databaseScope(const ProbeInput &input)
{
    ProbeScope scope;
    scope.plan.connections = input.plan.connections;
    scope.plan.databases = input.plan.databases;
    scope.plan.eventStore.kind = input.plan.eventStore.kind;
    // Only the node settings that affect the database test are copied: those of the node's local
    // database, and those that determine its number of connections.
    for (const NodePlan &node : input.plan.nodes) {
        NodePlan reducedNode;
        reducedNode.id = node.id;
        reducedNode.roles = node.roles;
        reducedNode.database = node.database;
        reducedNode.databaseUser = node.databaseUser;
        reducedNode.databaseSchema = node.databaseSchema;
        reducedNode.databaseUrl = node.databaseUrl;
        scope.plan.nodes.append(reducedNode);
    }
    scope.secrets = input.secrets;
    scope.secrets.remove(kSvnPasswordName);
    const ClusterPlan expandedPlan = withConnectionsForUrls(input.plan);
    for (const DatabaseConnection &connection : expandedPlan.connections)
        scope.addresses.insert(plannedAddressesUsedIn({connection.host}, input.plan));
    return scope;
}

/// Returns the plan settings on which the ZooKeeper, HBase and HDFS tests depend. They include all
/// planned host addresses, because Hadoop may respond with any host name.
ProbeScope hadoopScope(const ProbeInput &input)
{
    const EventStorePlan &store = input.plan.eventStore;
    ProbeScope scope;
    scope.plan.eventStore = store;
    scope.plan.hosts = input.plan.hosts;
    scope.addresses = plannedAddressesUsedIn(
        store.zookeeperQuorum + QStringList{store.hbaseMaster, store.hdfs}, input.plan);
    return scope;
}

ProbeScope svnScope(const ProbeInput &input)
{
    const DeploymentSyncPlan &sync = input.plan.deploymentSync;
    ProbeScope scope;
    scope.plan.deploymentSync.kind = sync.kind;
    scope.plan.deploymentSync.url = sync.url;
    scope.plan.deploymentSync.user = sync.user;
    scope.plan.deploymentSync.appendTenantId = sync.appendTenantId;
    if (input.secrets.contains(kSvnPasswordName))
        scope.secrets.insert(kSvnPasswordName, input.secrets.value(kSvnPasswordName));
    scope.addresses = plannedAddressesUsedIn({sync.url}, input.plan);
    return scope;
}

/// Returns the plan settings on which the host name test depends: all host names and ports, and the
/// installation folders, in which the test looks for running nodes.
ProbeScope hostsScope(const ProbeInput &input)
{
    ProbeScope scope;
    scope.plan.connections = withConnectionsForUrls(input.plan).connections;
    for (DatabaseConnection &connection : scope.plan.connections) {
        connection.user.clear();
        connection.urlOptions.clear();
        connection.driverClass.clear();
        connection.driverJar.clear();
    }
    scope.plan.eventStore = input.plan.eventStore;
    scope.plan.hosts = input.plan.hosts;
    scope.plan.deploymentSync.kind = input.plan.deploymentSync.kind;
    scope.plan.deploymentSync.url = input.plan.deploymentSync.url;
    scope.plan.spark = input.plan.spark;
    for (NodePlan node : input.plan.nodes) {
        node.database.clear();
        node.databaseUser.clear();
        node.databaseSchema.clear();
        node.databaseUrl.clear();
        scope.plan.nodes.append(node);
    }
    return scope;
}

} // namespace

ProbeScope probeScope(const QString &probe, const ProbeInput &input)
{
    ProbeScope scope{input.plan, input.secrets, {}};
    if (probe == kDatabaseProbe)
        scope = databaseScope(input);
    else if (probe == "zookeeper"_L1 || probe == "hbase"_L1 || probe == "hdfs"_L1)
        scope = hadoopScope(input);
    else if (probe == "svn"_L1)
        scope = svnScope(input);
    else if (probe == "hosts"_L1)
        scope = hostsScope(input);
    scope.plan.product = input.plan.product;
    return scope;
}

QString missingPassword(const QString &probe, const ProbeInput &input)
{
    QStringList needed;
    if (probe == kDatabaseProbe)
        needed = databasePasswordNames(input.plan);
    else if (probe == "svn"_L1 && input.plan.deploymentSync.kind == SyncKind::Svn)
        needed.append(kSvnPasswordName);
    needed.removeIf([&input](const QString &name) { return input.secrets.contains(name); });
    return needed.value(0);
}

} // namespace das
