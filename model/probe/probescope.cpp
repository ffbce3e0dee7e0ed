#include "probe/probescope.h"

#include "plan/databases.h"
#include "plan/databaseservers.h"

namespace das {

namespace {

/// Those of the plan's addresses whose name stands in one of `texts`.
QMap<QString, QString> addressesIn(const QStringList &texts, const ClusterPlan &plan)
{
    const QString all = texts.join(u' ');
    QMap<QString, QString> addresses = hostsOfPlan(plan);
    addresses.removeIf([&all](auto entry) { return !all.contains(entry.key()); });
    return addresses;
}

ProbeScope databaseScope(const ProbeInput &input)
{
    ProbeScope scope;
    scope.plan.connections = input.plan.connections;
    scope.plan.databases = input.plan.databases;
    scope.plan.eventStore.kind = input.plan.eventStore.kind;
    // The nodes' databases, and how many connections the nodes may open.
    for (const NodePlan &node : input.plan.nodes) {
        NodePlan part;
        part.id = node.id;
        part.roles = node.roles;
        part.database = node.database;
        part.databaseUser = node.databaseUser;
        part.databaseSchema = node.databaseSchema;
        part.databaseUrl = node.databaseUrl;
        scope.plan.nodes.append(part);
    }
    scope.secrets = input.secrets;
    scope.secrets.remove(kSvnPasswordName);
    const ClusterPlan all = withServersOfUrls(input.plan);
    for (const DatabaseConnection &connection : all.connections)
        scope.addresses.insert(addressesIn({connection.host}, input.plan));
    return scope;
}

/// Hadoop answers with names, each of which is looked up in the table of hosts.
ProbeScope hadoopScope(const ProbeInput &input)
{
    const EventStorePlan &store = input.plan.eventStore;
    ProbeScope scope;
    scope.plan.eventStore = store;
    scope.plan.hosts = input.plan.hosts;
    scope.addresses =
        addressesIn(store.zookeeperQuorum + QStringList{store.hbaseMaster, store.hdfs}, input.plan);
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
    scope.addresses = addressesIn({sync.url}, input.plan);
    return scope;
}

/// Every name and every port of the plan; the folders tell whether a node runs here.
ProbeScope hostsScope(const ProbeInput &input)
{
    ProbeScope scope;
    scope.plan.connections = withServersOfUrls(input.plan).connections;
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
