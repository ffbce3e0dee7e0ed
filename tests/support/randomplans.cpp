#include "support/randomplans.h"

#include "plan/databases.h"
#include "plan/sampleplan.h"

#include <algorithm>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

class Chance {
public:
    explicit Chance(QRandomGenerator &random) : m_random(random) {}

    int below(qsizetype end) { return m_random.bounded(int(end)); }
    bool oneIn(int count) { return below(count) == 0; }
    QString of(const QStringList &texts) { return texts[below(texts.size())]; }

private:
    QRandomGenerator &m_random;
};

/// In place of what is made of host and port; nothing where the type has no other form.
QString wholeUrl(const DatabaseType &type, Chance &chance)
{
    if (type.name == "mysql"_L1)
        return chance.of({u"jdbc:mysql:loadbalance://db1:3306,db2:3307/{database}?useSSL=false"_s,
                          u"jdbc:mysql:replication://db1,db2/{database}"_s});
    if (type.name == "postgresql"_L1)
        return {};
    if (type.name == "oracle"_L1)
        return chance.of({u"jdbc:oracle:thin:@DASPROD"_s, u"jdbc:oracle:oci:@DASPROD"_s,
                          u"jdbc:oracle:thin:@(DESCRIPTION=(ADDRESS=(PROTOCOL=TCP)(HOST=ora1)"
                          "(PORT=1522))(CONNECT_DATA=(SERVICE_NAME=das)))"_s});
    return u"jdbc:sqlserver://;serverName=sql1;databaseName={database};encrypt=false"_s;
}

DatabaseConnection randomConnection(const QString &name, Chance &chance)
{
    DatabaseConnection connection;
    connection.name = name;
    changeType(connection,
               databaseTypes()[std::size_t(chance.below(qsizetype(databaseTypes().size())))]);
    const DatabaseType &type = *connection.type;
    connection.user = type.usesUserAsDatabase
                          ? QString()
                          : chance.of({u"root"_s, u"das"_s, u"d'a&s"_s, u"das@azure"_s});
    connection.driverClass = type.driverClasses[std::size_t(chance.below(2))];
    if (!type.usesUserAsDatabase)
        connection.urlOptions =
            chance.of({type.defaultUrlOptions,
                       {},
                       type.name == "sqlserver"_L1 ? u"encrypt=true"_s : u"a=b"_s});
    connection.url = chance.oneIn(4) ? wholeUrl(type, chance) : QString();
    if (!connection.url.isEmpty()) {
        connection.urlOptions.clear();
        return connection;
    }
    connection.host = name + chance.of({u".example.com"_s, u"_host"_s, {}});
    if (chance.oneIn(2))
        connection.port = 1024 + chance.below(60000);
    if (chance.oneIn(4) && (type.name == "mysql"_L1 || type.name == "postgresql"_L1))
        connection.host += u",db2:3307,db3"_s;
    if (type.name == "sqlserver"_L1 && chance.oneIn(3)) {
        connection.port = type.port;
        connection.instance = u"DAS"_s;
    }
    if (type.usesUserAsDatabase)
        (chance.oneIn(2) ? connection.service : connection.sid) = u"das"_s;
    return connection;
}

/// Of a server that no connection leads to.
QString urlApart(const QString &host, const QString &database, Chance &chance)
{
    return chance
        .of({u"jdbc:mysql://%1:3306/%2"_s, u"jdbc:mysql://%1:3307/%2?useSSL=false&a=b"_s,
             u"jdbc:postgresql://%1:5432/%2"_s,
             u"jdbc:postgresql://%1:5432/%2?currentSchema=apart"_s,
             u"jdbc:sqlserver://%1:1433;databaseName=%2;encrypt=true"_s,
             u"jdbc:mysql:loadbalance://%1:3306,db9:3306/%2"_s})
        .arg(host, database);
}

/// Where another database may lie in the same one, by its schema.
bool hasSchemas(const DatabaseConnection &connection)
{
    return connection.type->name == "postgresql"_L1 && connection.url.isEmpty();
}

void placeDatabases(ClusterPlan &plan, Chance &chance)
{
    for (const SharedDatabase &shared : sharedDatabases()) {
        Database &database = plan.databases.*shared.member;
        database = Database();
        const bool isEvents = shared.holdsEvents && plan.eventStore.kind == EventStoreKind::HBase;
        if (!shared.existsInProduct(plan.product) || isEvents ||
            (!shared.isMandatory && chance.oneIn(2)))
            continue;
        if (shared.mayBeEmbedded && chance.oneIn(6)) {
            database.isEmbedded = shared.isMandatory;
            continue;
        }
        const DatabaseConnection &connection =
            plan.connections[chance.below(plan.connections.size())];
        database.connection = connection.name;
        database.name =
            chance.of({shared.defaultName, shared.key + u"_db"_s, u"das-"_s + shared.key});
        if (chance.oneIn(4) && !connection.type->usesUserAsDatabase)
            database.user = shared.key + u"_rw"_s;
        if (hasSchemas(connection) && chance.oneIn(3))
            database.schema = u"s_"_s + QString(shared.key).toLower();
        else if (chance.oneIn(8))
            database.url = urlApart(u"apart"_s, database.name, chance);
    }
}

void placeOwnRegistries(ClusterPlan &plan, Chance &chance)
{
    Database &local = plan.databases.local;
    local = Database();
    local.isEmbedded = chance.oneIn(5);
    for (NodePlan &node : plan.nodes)
        node.database = local.isEmbedded ? QString() : u"local_"_s + node.id;
    if (local.isEmbedded)
        return;
    const DatabaseConnection &connection = plan.connections[chance.below(plan.connections.size())];
    local.connection = connection.name;
    if (chance.oneIn(4) && !connection.type->usesUserAsDatabase)
        local.user = u"carbon"_s;
    const bool usesUserAsDatabase = chance.oneIn(4) && !connection.type->usesUserAsDatabase;
    const bool isBySchema = chance.oneIn(3) && hasSchemas(connection);
    const bool isApart = chance.oneIn(6);
    const QString urlOfNode = urlApart(u"%1"_s, u"%2"_s, chance);
    for (NodePlan &node : plan.nodes) {
        if (usesUserAsDatabase)
            node.databaseUser = node.id + u"_rw"_s;
        if (isBySchema) {
            node.database = u"one"_s;
            node.databaseSchema = u"s_"_s + QString(node.id).remove(u'-').toLower();
        } else if (isApart) {
            node.databaseUrl = urlOfNode.arg(node.ip, node.database);
        }
    }
}

Roles randomRoles(Chance &chance)
{
    Roles roles;
    for (const Role role : allRoles())
        roles.setFlag(role, chance.oneIn(2));
    return roles == Roles() ? Roles(Role::Receiver) : roles;
}

/// Folders are called after the nodes, and so tell their roles.
void mixRoles(ClusterPlan &plan, Chance &chance)
{
    plan.pattern = Pattern::Custom;
    plan.nodes.resize(2);
    while (chance.oneIn(3) || plan.nodes.size() < 3)
        plan.nodes.append(plan.nodes.first());
    bool isOneEach = true;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        NodePlan &node = plan.nodes[i];
        node.roles = randomRoles(chance);
        isOneEach = isOneEach && roleNames(node.roles).size() == 1;
        node.id = roleNames(node.roles).join(u'-') + QString::number(i + 1);
    }
    if (isOneEach)
        plan.pattern = Pattern::FullyDistributed;
}

void placeNodes(ClusterPlan &plan, Chance &chance)
{
    const bool isOneHost = chance.oneIn(8);
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        NodePlan &node = plan.nodes[i];
        node.home = u"/srv/%1/%2"_s.arg(node.id, plan.product);
        node.ip = u"10.0.0.%1"_s.arg(isOneHost ? 1 : i + 1);
        node.port = isOneHost ? 4000 + int(i) : (chance.oneIn(4) ? 4100 : 4000);
        node.portOffset += isOneHost ? int(i) * 10 : (chance.oneIn(4) ? 5 : 0);
        node.hostName = chance.oneIn(4) ? u"das.example.com"_s : node.id + u".example.com"_s;
        node.managementHostName = u"mgt."_s + node.hostName;
    }
}

/// Two nodes or more of one role, but not all, may be the ones that others know. Of roles that the
/// same nodes have, the first stands for all.
void chooseMembers(ClusterPlan &plan, Chance &chance)
{
    const QList<NodePlan> known = plan.nodesWith(allRoles()[chance.below(allRoles().size())]);
    if (chance.oneIn(2) || known.size() < 2 || known.size() == plan.nodes.size())
        return;
    plan.cluster.wellKnownMembers =
        *std::ranges::find_if(allRoles(), [&](Role role) { return plan.nodesWith(role) == known; });
}

/// Every product can keep events in HBase, though the samples of most do not.
void chooseStore(ClusterPlan &plan, Chance &chance)
{
    plan.eventStore = EventStorePlan();
    if (!chance.oneIn(3)) {
        plan.eventStore.kind = EventStoreKind::Database;
        return;
    }
    const bool isDas = plan.product.startsWith("wso2das-"_L1);
    plan.eventStore =
        samplePlan(Pattern::FullyDistributed, isDas ? plan.product : u"wso2das-3.1.0"_s).eventStore;
    plan.eventStore.zookeeperPort = chance.of({u"2181"_s, u"2281"_s}).toInt();
    plan.eventStore.znodeParent = chance.of({kDefaultZnodeParent, u"/hbase-unsecure"_s});
    if (chance.oneIn(3))
        plan.eventStore.zookeeperQuorum = {u"zk1"_s};
    if (chance.oneIn(4))
        plan.eventStore.hbaseMaster.clear();
}

void chooseSettings(ClusterPlan &plan, const ProductProfile &profile, Chance &chance)
{
    plan.cluster.domain = chance.of({u"wso2.das.domain"_s, u"a&b <c>"_s, u"orders"_s});
    plan.cluster.secureVault = chance.oneIn(3);
    if (chance.oneIn(3))
        plan.deploymentSync = DeploymentSyncPlan();
    else
        plan.deploymentSync.appendTenantId = chance.oneIn(2);
    if (!plan.deploymentSync.autoCommitNode.isEmpty())
        plan.deploymentSync.autoCommitNode = plan.nodes[chance.below(plan.nodes.size())].id;
    if (chance.oneIn(3))
        plan.registry.configPath = u"/_system/das"_s;
    if (chance.oneIn(4))
        plan.registry.mount = MountKind::Virtual;
    const auto analyzers = plan.nodesWith(Role::Analyzer).size();
    plan.spark = SparkPlan();
    if (analyzers > 0) {
        plan.spark.master = chance.oneIn(5) ? u"spark://spark1:7077"_s : QString();
        plan.spark.masterCount = 1 + chance.below(analyzers);
        plan.spark.symbolicLink = chance.oneIn(3) ? QString() : u"/opt/das link"_s;
    }
    if (profile.traits.haPersistence && plan.nodesWith(Role::Receiver).size() >= 2)
        plan.eventProcessor.persistence = chance.oneIn(2);
}

} // namespace

ClusterPlan randomPlan(const ProductProfile &profile, QRandomGenerator &random)
{
    Chance chance(random);
    const Pattern pattern = profile.patterns[chance.below(profile.patterns.size())];
    ClusterPlan plan = samplePlan(pattern, profile.id);
    if (pattern == Pattern::Custom)
        mixRoles(plan, chance);
    placeNodes(plan, chance);
    chooseStore(plan, chance);
    plan.connections = {randomConnection(u"main"_s, chance)};
    while (plan.connections.size() < 3 && chance.oneIn(3))
        plan.connections.append(
            randomConnection(u"server%1"_s.arg(plan.connections.size() + 1), chance));
    placeDatabases(plan, chance);
    placeOwnRegistries(plan, chance);
    chooseMembers(plan, chance);
    chooseSettings(plan, profile, chance);
    return plan;
}

} // namespace das::test
