#include "base/plan/sampleplan.h"

#include "base/plan/databases.h"
#include "base/plan/productfamily.h"

namespace das {

namespace {

NodePlan newNode(const QString &id, Roles roles, const QString &ip)
{
    NodePlan node;
    node.id = id;
    node.roles = roles;
    node.ip = ip;
    return node;
}

/// Returns the seven example nodes of the blog post "DAS fully distributed", in its order.
QList<NodePlan> fullyDistributedNodes()
{
    return {newNode(u"receiver1"_s, Role::Receiver, u"192.0.2.205"_s),
            newNode(u"receiver2"_s, Role::Receiver, u"192.0.2.21"_s),
            newNode(u"analyzer1"_s, Role::Analyzer, u"192.0.2.22"_s),
            newNode(u"analyzer2"_s, Role::Analyzer, u"192.0.2.23"_s),
            newNode(u"indexer1"_s, Role::Indexer, u"192.0.2.24"_s),
            newNode(u"indexer2"_s, Role::Indexer, u"192.0.2.25"_s),
            newNode(u"dashboard"_s, Role::Dashboard, u"192.0.2.26"_s)};
}

QList<NodePlan> minimumHaNodes()
{
    const Roles everyRole = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;
    return {newNode(u"node1"_s, everyRole, u"192.0.2.217"_s),
            newNode(u"node2"_s, everyRole, u"192.0.2.218"_s)};
}

QList<NodePlan> customPatternNodes()
{
    const Roles receiverAndIndexerRoles = Role::Receiver | Role::Indexer;
    const Roles analyzerAndDashboardRoles = Role::Analyzer | Role::Dashboard;
    return {newNode(u"intake1"_s, receiverAndIndexerRoles, u"192.0.2.21"_s),
            newNode(u"intake2"_s, receiverAndIndexerRoles, u"192.0.2.22"_s),
            newNode(u"evaluation1"_s, analyzerAndDashboardRoles, u"192.0.2.23"_s),
            newNode(u"evaluation2"_s, analyzerAndDashboardRoles, u"192.0.2.24"_s)};
}

QList<NodePlan> sampleNodes(Pattern pattern)
{
    switch (pattern) {
    case Pattern::FullyDistributed:
        return fullyDistributedNodes();
    case Pattern::MinimumHa:
        return minimumHaNodes();
    case Pattern::Custom:
        return customPatternNodes();
    }
    return {};
}

/// Returns the short product name in `productId`: "das", "ei", "am", "is" or "esb".
QString shortProductName(const QString &productId)
{
    return productId.section(u'-', 0, 0).mid(4);
}

bool isDasProduct(const QString &productId)
{
    return productFamily(productId) == ProductFamily::Das;
}

/// Returns a copy of `node` with example host names, an example database name and an example
/// installation folder. For example, the node "receiver1" gets the host name
/// "receiver1.example.com".
NodePlan withExampleSettings(NodePlan node, const QString &productId)
{
    const QString productPrefix = shortProductName(productId);
    // The port offset is a number that the server adds to its ports. Use the value that WSO2 ships:
    // 0 for DAS and 1 for the other products (facts: ports, port offset).
    node.portOffset = isDasProduct(productId) ? 0 : 1;
    node.hostName = node.id + u".example.com"_s;
    node.managementHostName = u"mgt."_s + node.hostName;
    node.database = productPrefix + node.id;
    // Give all analyzer nodes the same installation path, because they run Spark, which expects the
    // same path on every node. This deliberately differs from WSO2's guide
    // (facts: spark, different folders).
    const QString parentFolderName = node.roles.testFlag(Role::Analyzer) ? productPrefix : node.id;
    node.home = u"/home/"_s + parentFolderName + u'/' + productId;
    return node;
}

/// Puts all databases of the sample plan on one example server, with the names from WSO2's guide.
void addExampleDatabases(ClusterPlan &plan)
{
    DatabaseConnection &connection = plan.connection();
    connection.host = u"192.0.2.53"_s;
    connection.user = u"root"_s;
    changeDatabaseType(connection, defaultDatabaseType());
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        if (sharedDatabase.isNeededBy(plan))
            plan.databases.*sharedDatabase.member = {.connection = connection.name,
                                                     .name = sharedDatabase.defaultDatabaseName};
    }
    plan.databases.local.connection = connection.name;
}

/// Configures HBase as the event store, with example hosts. HDFS is added only for DAS 3.0.0, the
/// only version that stores its index data there.
void addExampleHBase(ClusterPlan &plan)
{
    plan.eventStore.kind = EventStoreKind::HBase;
    plan.eventStore.hbaseMaster = u"hbase1.example.com:60000"_s;
    plan.eventStore.zookeeperQuorum = {u"hbase1.example.com"_s, u"hbase2.example.com"_s,
                                       u"hbase3.example.com"_s};
    if (plan.product == "wso2das-3.0.0"_L1) {
        plan.eventStore.hdfs = u"hdfs://hbase1.example.com:9000"_s;
        plan.eventStore.dfsDataDir = u"/dfs/data"_s;
    }
    plan.hosts = {{u"hbase1.example.com"_s, u"192.0.2.167"_s},
                  {u"hbase2.example.com"_s, u"192.0.2.168"_s},
                  {u"hbase3.example.com"_s, u"192.0.2.172"_s}};
}

} // namespace

ClusterPlan samplePlan(Pattern pattern, const QString &productId)
{
    ClusterPlan plan;
    plan.product = productId;
    plan.pattern = pattern;
    plan.source = productId + u".zip"_s;
    if (pattern == Pattern::MinimumHa || !isDasProduct(productId)) {
        plan.eventStore.kind = EventStoreKind::Database;
    } else {
        addExampleHBase(plan);
    }
    addExampleDatabases(plan);
    plan.registry.configPath = defaultConfigRegistryPath(productId);
    for (const NodePlan &node : sampleNodes(pattern))
        plan.nodes.append(withExampleSettings(node, productId));
    plan.deploymentSync.kind = DeploymentSyncKind::Svn;
    plan.deploymentSync.url =
        u"https://svn.example.com/svn/"_s +
        (isDasProduct(productId) ? u"das300rc_repo"_s
                                 : shortProductName(productId) + u"_analytics_repo"_s);
    plan.deploymentSync.user = u"das"_s;
    plan.deploymentSync.autoCommitNodeId = plan.nodes.first().id;
    plan.cluster.domain = isDasProduct(productId)
                              ? u"wso2.qa.das.domain"_s
                              : u"wso2.%1.analytics.domain"_s.arg(shortProductName(productId));
    plan.cluster.failoverSeconds = kRecommendedFailoverSeconds;
    plan.eventProcessor.persistsState = false;
    plan.spark.masterCount = 2;
    plan.spark.symbolicLink = u"/home/das_symlink"_s;
    return plan;
}

} // namespace das
