#include "support/randomplans.h"

#include "base/plan/databases.h"
#include "base/plan/sampleplan.h"
#include "base/plan/sparklinks.h"

#include <algorithm>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

class RandomChooser {
public:
    explicit RandomChooser(QRandomGenerator &random) : m_random(random) {}

    int randomIndex(qsizetype end) { return m_random.bounded(int(end)); }
    bool isTrueOneTimeIn(int count) { return randomIndex(count) == 0; }
    QString pickOneOf(const QStringList &texts) { return texts[randomIndex(texts.size())]; }

private:
    QRandomGenerator &m_random;
};

/// Returns a random JDBC URL in an unusual form, such as a MySQL load-balancing URL. Returns an
/// empty string for PostgreSQL, for which no unusual URLs are listed here.
QString randomCustomUrl(const DatabaseType &type, RandomChooser &chooser)
{
    if (type.name == "mysql"_L1)
        return chooser.pickOneOf(
            {u"jdbc:mysql:loadbalance://db1:3306,db2:3307/{database}?useSSL=false"_s,
             u"jdbc:mysql:replication://db1,db2/{database}"_s});
    if (type.name == "postgresql"_L1)
        return {};
    if (type.name == "oracle"_L1)
        return chooser.pickOneOf(
            {u"jdbc:oracle:thin:@DASPROD"_s, u"jdbc:oracle:oci:@DASPROD"_s,
             u"jdbc:oracle:thin:@(DESCRIPTION=(ADDRESS=(PROTOCOL=TCP)(HOST=ora1)"
             "(PORT=1522))(CONNECT_DATA=(SERVICE_NAME=das)))"_s});
    return u"jdbc:sqlserver://;serverName=sql1;databaseName={database};encrypt=false"_s;
}

DatabaseConnection randomConnection(const QString &name, RandomChooser &chooser)
{
    DatabaseConnection connection;
    connection.name = name;
    changeDatabaseType(
        connection,
        databaseTypes()[std::size_t(chooser.randomIndex(qsizetype(databaseTypes().size())))]);
    const DatabaseType &type = *connection.type;
    connection.user = type.usesUserSchemasAsDatabases
                          ? QString()
                          : chooser.pickOneOf({u"root"_s, u"das"_s, u"d'a&s"_s, u"das@azure"_s});
    connection.driverClass = type.driverClassNames[std::size_t(chooser.randomIndex(2))];
    if (!type.usesUserSchemasAsDatabases)
        connection.urlOptions =
            chooser.pickOneOf({type.defaultUrlOptions,
                               {},
                               type.name == "sqlserver"_L1 ? u"encrypt=true"_s : u"a=b"_s});
    connection.url = chooser.isTrueOneTimeIn(4) ? randomCustomUrl(type, chooser) : QString();
    if (!connection.url.isEmpty()) {
        connection.urlOptions.clear();
        return connection;
    }
    connection.host = name + chooser.pickOneOf({u".example.com"_s, u"_host"_s, {}});
    if (chooser.isTrueOneTimeIn(2))
        connection.port = 1024 + chooser.randomIndex(60000);
    if (chooser.isTrueOneTimeIn(4) && (type.name == "mysql"_L1 || type.name == "postgresql"_L1))
        connection.host += u",db2:3307,db3"_s;
    if (type.name == "sqlserver"_L1 && chooser.isTrueOneTimeIn(3)) {
        connection.port = type.port;
        connection.instance = u"DAS"_s;
    }
    if (type.usesUserSchemasAsDatabases)
        (chooser.isTrueOneTimeIn(2) ? connection.service : connection.sid) = u"das"_s;
    return connection;
}

/// Returns a JDBC URL for `database` on `host`, with a randomly chosen driver and parameters.
QString randomJdbcUrl(const QString &host, const QString &database, RandomChooser &chooser)
{
    return chooser
        .pickOneOf({u"jdbc:mysql://%1:3306/%2"_s, u"jdbc:mysql://%1:3307/%2?useSSL=false&a=b"_s,
                    u"jdbc:postgresql://%1:5432/%2"_s,
                    u"jdbc:postgresql://%1:5432/%2?currentSchema=apart"_s,
                    u"jdbc:sqlserver://%1:1433;databaseName=%2;encrypt=true"_s,
                    u"jdbc:mysql:loadbalance://%1:3306,db9:3306/%2"_s})
        .arg(host, database);
}

/// Returns whether a random plan may use database schemas on `connection`. This requires PostgreSQL
/// without a custom JDBC URL.
bool supportsSchemas(const DatabaseConnection &connection)
{
    return connection.type->name == "postgresql"_L1 && connection.url.isEmpty();
}

void randomizeDatabases(ClusterPlan &plan, RandomChooser &chooser)
{
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        Database &database = plan.databases.*sharedDatabase.member;
        database = Database();
        const bool areEventsInHBase =
            sharedDatabase.isEventStoreDatabase && plan.eventStore.kind == EventStoreKind::HBase;
        if (!sharedDatabase.existsInProduct(plan.product) || areEventsInHBase ||
            (!sharedDatabase.isNeededByDefault && chooser.isTrueOneTimeIn(2)))
            continue;
        if (sharedDatabase.mayUseEmbeddedH2Database && chooser.isTrueOneTimeIn(6)) {
            database.isEmbedded = sharedDatabase.isNeededByDefault;
            continue;
        }
        const DatabaseConnection &connection =
            plan.connections[chooser.randomIndex(plan.connections.size())];
        database.connection = connection.name;
        database.name =
            chooser.pickOneOf({sharedDatabase.defaultDatabaseName, sharedDatabase.key + u"_db"_s,
                               u"das-"_s + sharedDatabase.key});
        if (chooser.isTrueOneTimeIn(4) && !connection.type->usesUserSchemasAsDatabases)
            database.user = sharedDatabase.key + u"_rw"_s;
        if (supportsSchemas(connection) && chooser.isTrueOneTimeIn(3))
            database.schema = u"s_"_s + QString(sharedDatabase.key).toLower();
        else if (chooser.isTrueOneTimeIn(8))
            database.url = randomJdbcUrl(u"apart"_s, database.name, chooser);
    }
}

void randomizeLocalRegistries(ClusterPlan &plan, RandomChooser &chooser)
{
    Database &localRegistry = plan.databases.local;
    localRegistry = Database();
    localRegistry.isEmbedded = chooser.isTrueOneTimeIn(5);
    for (NodePlan &node : plan.nodes)
        node.database = localRegistry.isEmbedded ? QString() : u"local_"_s + node.id;
    if (localRegistry.isEmbedded)
        return;
    const DatabaseConnection &connection =
        plan.connections[chooser.randomIndex(plan.connections.size())];
    localRegistry.connection = connection.name;
    if (chooser.isTrueOneTimeIn(4) && !connection.type->usesUserSchemasAsDatabases)
        localRegistry.user = u"carbon"_s;
    const bool hasUserPerNode =
        chooser.isTrueOneTimeIn(4) && !connection.type->usesUserSchemasAsDatabases;
    const bool hasSchemaPerNode = chooser.isTrueOneTimeIn(3) && supportsSchemas(connection);
    const bool hasUrlPerNode = chooser.isTrueOneTimeIn(6);
    const QString nodeUrlTemplate = randomJdbcUrl(u"%1"_s, u"%2"_s, chooser);
    for (NodePlan &node : plan.nodes) {
        if (hasUserPerNode)
            node.databaseUser = node.id + u"_rw"_s;
        if (hasSchemaPerNode) {
            node.database = u"one"_s;
            node.databaseSchema = u"s_"_s + QString(node.id).remove(u'-').toLower();
        } else if (hasUrlPerNode) {
            node.databaseUrl = nodeUrlTemplate.arg(node.ip, node.database);
        }
    }
}

Roles randomRoles(RandomChooser &chooser)
{
    Roles roles;
    for (const Role role : allRoles())
        roles.setFlag(role, chooser.isTrueOneTimeIn(2));
    return roles == Roles() ? Roles(Role::Receiver) : roles;
}

/// Gives the plan a random number of nodes with random roles. Each node is named after its roles,
/// for example "receiver-indexer2".
void randomizeRoles(ClusterPlan &plan, RandomChooser &chooser)
{
    plan.pattern = Pattern::Custom;
    plan.nodes.resize(2);
    while (chooser.isTrueOneTimeIn(3) || plan.nodes.size() < 3)
        plan.nodes.append(plan.nodes.first());
    bool hasOneRolePerNode = true;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        NodePlan &node = plan.nodes[i];
        node.roles = randomRoles(chooser);
        hasOneRolePerNode = hasOneRolePerNode && roleNames(node.roles).size() == 1;
        node.id = roleNames(node.roles).join(u'-') + QString::number(i + 1);
    }
    if (hasOneRolePerNode)
        plan.pattern = Pattern::FullyDistributed;
}

void randomizeNodeHosts(ClusterPlan &plan, RandomChooser &chooser)
{
    const bool areAllNodesOnOneHost = chooser.isTrueOneTimeIn(8);
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        NodePlan &node = plan.nodes[i];
        node.home = u"/srv/%1/%2"_s.arg(node.id, plan.product);
        node.ip = u"10.0.0.%1"_s.arg(areAllNodesOnOneHost ? 1 : i + 1);
        node.port =
            areAllNodesOnOneHost ? 4000 + int(i) : (chooser.isTrueOneTimeIn(4) ? 4100 : 4000);
        node.portOffset +=
            areAllNodesOnOneHost ? int(i) * 10 : (chooser.isTrueOneTimeIn(4) ? 5 : 0);
        // Some nodes share the host name das.example.com, but dashboard nodes never do. The cluster
        // import would mistake their shared name for the name of a load balancer.
        const bool usesSharedHostName =
            chooser.isTrueOneTimeIn(4) && !node.roles.testFlag(Role::Dashboard);
        node.hostName = usesSharedHostName ? u"das.example.com"_s : node.id + u".example.com"_s;
        node.managementHostName = u"mgt."_s + node.hostName;
    }
}

/// Makes all nodes of a random role Hazelcast's well-known members, which a starting node contacts
/// to join the cluster. In at least half of the calls, the plan stays unchanged.
void randomizeWellKnownMembers(ClusterPlan &plan, RandomChooser &chooser)
{
    const QList<NodePlan> wellKnownNodes =
        plan.nodesWith(allRoles()[chooser.randomIndex(allRoles().size())]);
    if (chooser.isTrueOneTimeIn(2) || wellKnownNodes.size() < 2 ||
        wellKnownNodes.size() == plan.nodes.size())
        return;
    plan.cluster.wellKnownMembers = *std::ranges::find_if(
        allRoles(), [&](Role role) { return plan.nodesWith(role) == wellKnownNodes; });
}

/// Randomly selects HBase (one time in three) or a relational database as the plan's event store.
void randomizeEventStore(ClusterPlan &plan, RandomChooser &chooser)
{
    plan.eventStore = EventStorePlan();
    if (!chooser.isTrueOneTimeIn(3)) {
        plan.eventStore.kind = EventStoreKind::Database;
        return;
    }
    const bool isDas = plan.product.startsWith("wso2das-"_L1);
    plan.eventStore =
        samplePlan(Pattern::FullyDistributed, isDas ? plan.product : u"wso2das-3.1.0"_s).eventStore;
    plan.eventStore.zookeeperPort = chooser.pickOneOf({u"2181"_s, u"2281"_s}).toInt();
    plan.eventStore.znodeParent = chooser.pickOneOf({kDefaultZnodeParent, u"/hbase-unsecure"_s});
    if (chooser.isTrueOneTimeIn(3))
        plan.eventStore.zookeeperQuorum = {u"zk1"_s};
    if (chooser.isTrueOneTimeIn(4))
        plan.eventStore.hbaseMaster.clear();
}

void randomizeClusterSettings(ClusterPlan &plan, const ProductProfile &profile,
                              RandomChooser &chooser)
{
    plan.cluster.domain = chooser.pickOneOf({u"wso2.das.domain"_s, u"a&b <c>"_s, u"orders"_s});
    if (chooser.isTrueOneTimeIn(3))
        plan.deploymentSync = DeploymentSyncPlan();
    else
        plan.deploymentSync.appendTenantId = chooser.isTrueOneTimeIn(2);
    if (!plan.deploymentSync.autoCommitNodeId.isEmpty())
        plan.deploymentSync.autoCommitNodeId =
            plan.nodes[chooser.randomIndex(plan.nodes.size())].id;
    if (chooser.isTrueOneTimeIn(3))
        plan.registry.configPath = u"/_system/das"_s;
    const auto analyzerCount = plan.nodesWith(Role::Analyzer).size();
    plan.spark = SparkPlan();
    if (analyzerCount > 0) {
        plan.spark.master = chooser.isTrueOneTimeIn(5) ? u"spark://spark1:7077"_s : QString();
        plan.spark.masterCount = 1 + chooser.randomIndex(analyzerCount);
        plan.spark.symbolicLink = chooser.isTrueOneTimeIn(3) ? QString() : u"/opt/das link"_s;
    }
    if (profile.traits.supportsHaPersistence && plan.nodesWith(Role::Receiver).size() >= 2)
        plan.eventProcessor.persistsState = chooser.isTrueOneTimeIn(2);
}

} // namespace

ClusterPlan randomPlan(const ProductProfile &profile, QRandomGenerator &random)
{
    RandomChooser chooser(random);
    const Pattern pattern = profile.patterns[chooser.randomIndex(profile.patterns.size())];
    ClusterPlan plan = samplePlan(pattern, profile.id);
    if (pattern == Pattern::Custom)
        randomizeRoles(plan, chooser);
    randomizeNodeHosts(plan, chooser);
    randomizeEventStore(plan, chooser);
    plan.connections = {randomConnection(u"main"_s, chooser)};
    while (plan.connections.size() < 3 && chooser.isTrueOneTimeIn(3))
        plan.connections.append(
            randomConnection(u"server%1"_s.arg(plan.connections.size() + 1), chooser));
    randomizeDatabases(plan, chooser);
    randomizeLocalRegistries(plan, chooser);
    randomizeWellKnownMembers(plan, chooser);
    randomizeClusterSettings(plan, profile, chooser);
    plan.spark.symbolicLink = sparkLinkPath(plan); // No file has a link that is not used.
    return plan;
}

} // namespace das::test
