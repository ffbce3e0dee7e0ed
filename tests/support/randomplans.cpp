#include "support/randomplans.h"

#include "plan/databases.h"
#include "plan/sampleplan.h"

#include <algorithm>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

class RandomChooser {
public:
    explicit RandomChooser(QRandomGenerator &random) : m_random(random) {}

    int below(qsizetype end) { return m_random.bounded(int(end)); }
    bool oneIn(int count) { return below(count) == 0; }
    QString pick(const QStringList &texts) { return texts[below(texts.size())]; }

private:
    QRandomGenerator &m_random;
};

/// Returns a JDBC URL that host and port cannot express, or an empty string for PostgreSQL.
QString randomCustomUrl(const DatabaseType &type, RandomChooser &chooser)
{
    if (type.name == "mysql"_L1)
        return chooser.pick(
            {u"jdbc:mysql:loadbalance://db1:3306,db2:3307/{database}?useSSL=false"_s,
             u"jdbc:mysql:replication://db1,db2/{database}"_s});
    if (type.name == "postgresql"_L1)
        return {};
    if (type.name == "oracle"_L1)
        return chooser.pick({u"jdbc:oracle:thin:@DASPROD"_s, u"jdbc:oracle:oci:@DASPROD"_s,
                             u"jdbc:oracle:thin:@(DESCRIPTION=(ADDRESS=(PROTOCOL=TCP)(HOST=ora1)"
                             "(PORT=1522))(CONNECT_DATA=(SERVICE_NAME=das)))"_s});
    return u"jdbc:sqlserver://;serverName=sql1;databaseName={database};encrypt=false"_s;
}

DatabaseConnection randomConnection(const QString &name, RandomChooser &chooser)
{
    DatabaseConnection connection;
    connection.name = name;
    changeType(connection,
               databaseTypes()[std::size_t(chooser.below(qsizetype(databaseTypes().size())))]);
    const DatabaseType &type = *connection.type;
    connection.user = type.usesUserAsDatabase
                          ? QString()
                          : chooser.pick({u"root"_s, u"das"_s, u"d'a&s"_s, u"das@azure"_s});
    connection.driverClass = type.driverClasses[std::size_t(chooser.below(2))];
    if (!type.usesUserAsDatabase)
        connection.urlOptions =
            chooser.pick({type.defaultUrlOptions,
                          {},
                          type.name == "sqlserver"_L1 ? u"encrypt=true"_s : u"a=b"_s});
    connection.url = chooser.oneIn(4) ? randomCustomUrl(type, chooser) : QString();
    if (!connection.url.isEmpty()) {
        connection.urlOptions.clear();
        return connection;
    }
    connection.host = name + chooser.pick({u".example.com"_s, u"_host"_s, {}});
    if (chooser.oneIn(2))
        connection.port = 1024 + chooser.below(60000);
    if (chooser.oneIn(4) && (type.name == "mysql"_L1 || type.name == "postgresql"_L1))
        connection.host += u",db2:3307,db3"_s;
    if (type.name == "sqlserver"_L1 && chooser.oneIn(3)) {
        connection.port = type.port;
        connection.instance = u"DAS"_s;
    }
    if (type.usesUserAsDatabase)
        (chooser.oneIn(2) ? connection.service : connection.sid) = u"das"_s;
    return connection;
}

/// Returns a JDBC URL for a server that is not among the plan's connections.
QString urlOfUnlistedServer(const QString &host, const QString &database, RandomChooser &chooser)
{
    return chooser
        .pick({u"jdbc:mysql://%1:3306/%2"_s, u"jdbc:mysql://%1:3307/%2?useSSL=false&a=b"_s,
               u"jdbc:postgresql://%1:5432/%2"_s,
               u"jdbc:postgresql://%1:5432/%2?currentSchema=apart"_s,
               u"jdbc:sqlserver://%1:1433;databaseName=%2;encrypt=true"_s,
               u"jdbc:mysql:loadbalance://%1:3306,db9:3306/%2"_s})
        .arg(host, database);
}

/// Returns whether several of the plan's databases can be schemas of one database on `connection`.
bool hasSchemas(const DatabaseConnection &connection)
{
    return connection.type->name == "postgresql"_L1 && connection.url.isEmpty();
}

void placeDatabases(ClusterPlan &plan, RandomChooser &chooser)
{
    for (const SharedDatabase &shared : sharedDatabases()) {
        Database &database = plan.databases.*shared.member;
        database = Database();
        const bool areEventsInHBase =
            shared.holdsEvents && plan.eventStore.kind == EventStoreKind::HBase;
        if (!shared.existsInProduct(plan.product) || areEventsInHBase ||
            (!shared.isMandatory && chooser.oneIn(2)))
            continue;
        if (shared.mayBeEmbedded && chooser.oneIn(6)) {
            database.isEmbedded = shared.isMandatory;
            continue;
        }
        const DatabaseConnection &connection =
            plan.connections[chooser.below(plan.connections.size())];
        database.connection = connection.name;
        database.name =
            chooser.pick({shared.defaultName, shared.key + u"_db"_s, u"das-"_s + shared.key});
        if (chooser.oneIn(4) && !connection.type->usesUserAsDatabase)
            database.user = shared.key + u"_rw"_s;
        if (hasSchemas(connection) && chooser.oneIn(3))
            database.schema = u"s_"_s + QString(shared.key).toLower();
        else if (chooser.oneIn(8))
            database.url = urlOfUnlistedServer(u"apart"_s, database.name, chooser);
    }
}

void placeLocalRegistries(ClusterPlan &plan, RandomChooser &chooser)
{
    Database &local = plan.databases.local;
    local = Database();
    local.isEmbedded = chooser.oneIn(5);
    for (NodePlan &node : plan.nodes)
        node.database = local.isEmbedded ? QString() : u"local_"_s + node.id;
    if (local.isEmbedded)
        return;
    const DatabaseConnection &connection = plan.connections[chooser.below(plan.connections.size())];
    local.connection = connection.name;
    if (chooser.oneIn(4) && !connection.type->usesUserAsDatabase)
        local.user = u"carbon"_s;
    const bool hasUserPerNode = chooser.oneIn(4) && !connection.type->usesUserAsDatabase;
    const bool hasSchemaPerNode = chooser.oneIn(3) && hasSchemas(connection);
    const bool hasUrlPerNode = chooser.oneIn(6);
    const QString urlOfNode = urlOfUnlistedServer(u"%1"_s, u"%2"_s, chooser);
    for (NodePlan &node : plan.nodes) {
        if (hasUserPerNode)
            node.databaseUser = node.id + u"_rw"_s;
        if (hasSchemaPerNode) {
            node.database = u"one"_s;
            node.databaseSchema = u"s_"_s + QString(node.id).remove(u'-').toLower();
        } else if (hasUrlPerNode) {
            node.databaseUrl = urlOfNode.arg(node.ip, node.database);
        }
    }
}

Roles randomRoles(RandomChooser &chooser)
{
    Roles roles;
    for (const Role role : allRoles())
        roles.setFlag(role, chooser.oneIn(2));
    return roles == Roles() ? Roles(Role::Receiver) : roles;
}

/// Assigns random roles. The node IDs, and therefore the folder names, contain the role names.
void mixRoles(ClusterPlan &plan, RandomChooser &chooser)
{
    plan.pattern = Pattern::Custom;
    plan.nodes.resize(2);
    while (chooser.oneIn(3) || plan.nodes.size() < 3)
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

void placeNodes(ClusterPlan &plan, RandomChooser &chooser)
{
    const bool isOneHost = chooser.oneIn(8);
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        NodePlan &node = plan.nodes[i];
        node.home = u"/srv/%1/%2"_s.arg(node.id, plan.product);
        node.ip = u"10.0.0.%1"_s.arg(isOneHost ? 1 : i + 1);
        node.port = isOneHost ? 4000 + int(i) : (chooser.oneIn(4) ? 4100 : 4000);
        node.portOffset += isOneHost ? int(i) * 10 : (chooser.oneIn(4) ? 5 : 0);
        node.hostName = chooser.oneIn(4) ? u"das.example.com"_s : node.id + u".example.com"_s;
        node.managementHostName = u"mgt."_s + node.hostName;
    }
}

/// Sometimes makes the nodes of one role the well-known members, if at least two but not all nodes
/// have that role. If the same nodes share several roles, the first of these roles is used.
void chooseMembers(ClusterPlan &plan, RandomChooser &chooser)
{
    const QList<NodePlan> wellKnownNodes =
        plan.nodesWith(allRoles()[chooser.below(allRoles().size())]);
    if (chooser.oneIn(2) || wellKnownNodes.size() < 2 || wellKnownNodes.size() == plan.nodes.size())
        return;
    plan.cluster.wellKnownMembers = *std::ranges::find_if(
        allRoles(), [&](Role role) { return plan.nodesWith(role) == wellKnownNodes; });
}

/// Chooses the event store. Every product supports HBase, although most sample plans do not use it.
void chooseStore(ClusterPlan &plan, RandomChooser &chooser)
{
    plan.eventStore = EventStorePlan();
    if (!chooser.oneIn(3)) {
        plan.eventStore.kind = EventStoreKind::Database;
        return;
    }
    const bool isDas = plan.product.startsWith("wso2das-"_L1);
    plan.eventStore =
        samplePlan(Pattern::FullyDistributed, isDas ? plan.product : u"wso2das-3.1.0"_s).eventStore;
    plan.eventStore.zookeeperPort = chooser.pick({u"2181"_s, u"2281"_s}).toInt();
    plan.eventStore.znodeParent = chooser.pick({kDefaultZnodeParent, u"/hbase-unsecure"_s});
    if (chooser.oneIn(3))
        plan.eventStore.zookeeperQuorum = {u"zk1"_s};
    if (chooser.oneIn(4))
        plan.eventStore.hbaseMaster.clear();
}

void chooseSettings(ClusterPlan &plan, const ProductProfile &profile, RandomChooser &chooser)
{
    plan.cluster.domain = chooser.pick({u"wso2.das.domain"_s, u"a&b <c>"_s, u"orders"_s});
    plan.cluster.secureVault = chooser.oneIn(3);
    if (chooser.oneIn(3))
        plan.deploymentSync = DeploymentSyncPlan();
    else
        plan.deploymentSync.appendTenantId = chooser.oneIn(2);
    if (!plan.deploymentSync.autoCommitNode.isEmpty())
        plan.deploymentSync.autoCommitNode = plan.nodes[chooser.below(plan.nodes.size())].id;
    if (chooser.oneIn(3))
        plan.registry.configPath = u"/_system/das"_s;
    if (chooser.oneIn(4))
        plan.registry.mount = MountKind::Virtual;
    const auto analyzers = plan.nodesWith(Role::Analyzer).size();
    plan.spark = SparkPlan();
    if (analyzers > 0) {
        plan.spark.master = chooser.oneIn(5) ? u"spark://spark1:7077"_s : QString();
        plan.spark.masterCount = 1 + chooser.below(analyzers);
        plan.spark.symbolicLink = chooser.oneIn(3) ? QString() : u"/opt/das link"_s;
    }
    if (profile.traits.haPersistence && plan.nodesWith(Role::Receiver).size() >= 2)
        plan.eventProcessor.persistence = chooser.oneIn(2);
}

} // namespace

ClusterPlan randomPlan(const ProductProfile &profile, QRandomGenerator &random)
{
    RandomChooser chooser(random);
    const Pattern pattern = profile.patterns[chooser.below(profile.patterns.size())];
    ClusterPlan plan = samplePlan(pattern, profile.id);
    if (pattern == Pattern::Custom)
        mixRoles(plan, chooser);
    placeNodes(plan, chooser);
    chooseStore(plan, chooser);
    plan.connections = {randomConnection(u"main"_s, chooser)};
    while (plan.connections.size() < 3 && chooser.oneIn(3))
        plan.connections.append(
            randomConnection(u"server%1"_s.arg(plan.connections.size() + 1), chooser));
    placeDatabases(plan, chooser);
    placeLocalRegistries(plan, chooser);
    chooseMembers(plan, chooser);
    chooseSettings(plan, profile, chooser);
    return plan;
}

} // namespace das::test
