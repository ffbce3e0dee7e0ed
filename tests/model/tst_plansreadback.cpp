#include "plan/databases.h"
#include "plan/planjson.h"
#include "support/editedhomes.h"
#include "support/guideplan.h"
#include "support/randomplans.h"
#include "support/resultmacros.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace das {

using test::InMemoryHomes;

namespace {

struct Shape {
    const char *name;
    void (*make)(ClusterPlan &plan);
    Pattern pattern = Pattern::MinimumHa;
};

void moveTo(DatabaseConnection &connection, QLatin1StringView type)
{
    changeDatabaseType(connection, *std::ranges::find(databaseTypes(), type, &DatabaseType::name));
}

/// An account for each purpose and node, as Oracle has them.
void nameAccounts(ClusterPlan &plan)
{
    plan.connection().user.clear();
    plan.databases.users.name = u"DAS_UM"_s;
    plan.databases.registry.name = u"DAS_REG"_s;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i)
        plan.nodes[i].database = u"DAS_LOCAL%1"_s.arg(i + 1);
}

/// Kinds of servers, forms of URLs, and accounts by purpose and by node.
const QList<Shape> &shapes()
{
    static const QList<Shape> all{
        {"seven nodes", [](ClusterPlan &) {}, Pattern::FullyDistributed},
        {"another failover time", [](ClusterPlan &plan) { plan.cluster.failoverSeconds = 45; }},
        {"no failover time", [](ClusterPlan &plan) { plan.cluster.failoverSeconds = 0; }},
        {"PostgreSQL", [](ClusterPlan &plan) { moveTo(plan.connection(), "postgresql"_L1); }},
        {"SQL Server", [](ClusterPlan &plan) { moveTo(plan.connection(), "sqlserver"_L1); }},
        {"an instance of SQL Server",
         [](ClusterPlan &plan) {
             moveTo(plan.connection(), "sqlserver"_L1);
             plan.connection().instance = u"DAS"_s;
         }},
        {"Oracle",
         [](ClusterPlan &plan) {
             moveTo(plan.connection(), "oracle"_L1);
             plan.connection().service = u"das"_s;
             nameAccounts(plan);
         }},
        {"Oracle by a name of tnsnames.ora",
         [](ClusterPlan &plan) {
             moveTo(plan.connection(), "oracle"_L1);
             plan.connection().host.clear();
             plan.connection().url = u"jdbc:oracle:thin:@DASPROD"_s;
             nameAccounts(plan);
         }},
        {"InnoDB in the stores",
         [](ClusterPlan &plan) {
             plan.eventStore = {};
             plan.eventStore.kind = EventStoreKind::Database;
             plan.eventStore.innoDb = true;
             plan.databases.eventStore.name = u"events"_s;
         }},
        {"several hosts", [](ClusterPlan &plan) { plan.connection().host = u"db1,db2:3307"_s; }},
        {"hosts that the driver chooses among",
         [](ClusterPlan &plan) {
             plan.connection().host.clear();
             plan.connection().urlOptions.clear();
             plan.connection().url =
                 u"jdbc:mysql:loadbalance://db1:3306,db2:3307/{database}?useSSL=false"_s;
         }},
        {"a server that options of the URL name",
         [](ClusterPlan &plan) {
             moveTo(plan.connection(), "sqlserver"_L1);
             plan.connection().host.clear();
             plan.connection().urlOptions.clear();
             plan.connection().url =
                 u"jdbc:sqlserver://;serverName=sql1;databaseName={database};encrypt=false"_s;
         }},
        {"an account for each purpose",
         [](ClusterPlan &plan) {
             plan.databases.users.user = u"um"_s;
             plan.databases.registry.user = u"reg"_s;
             plan.databases.metrics.user = u"metering"_s;
         }},
        {"an account for each node's own registry",
         [](ClusterPlan &plan) {
             for (NodePlan &node : plan.nodes)
                 node.databaseUser = node.database + u"_rw"_s;
         }},
        {"one account for all nodes' own registries",
         [](ClusterPlan &plan) { plan.databases.local.user = u"carbon"_s; }},
        {"own registries on the nodes' own machines",
         [](ClusterPlan &plan) {
             for (NodePlan &node : plan.nodes)
                 node.databaseUrl = u"jdbc:mysql://%1:3306/%2"_s.arg(node.ip, node.database);
         }},
        {"schemas of one database",
         [](ClusterPlan &plan) {
             moveTo(plan.connection(), "postgresql"_L1);
             plan.databases.users = {.name = u"one"_s, .schema = u"um"_s};
             plan.databases.registry = {.name = u"one"_s, .schema = u"reg"_s};
             for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
                 plan.nodes[i].database = u"one"_s;
                 plan.nodes[i].databaseSchema = u"carbon%1"_s.arg(i + 1);
             }
         }},
        {"two servers of different kinds",
         [](ClusterPlan &plan) {
             DatabaseConnection other = plan.connection();
             moveTo(other, "postgresql"_L1);
             other.name = u"metrics"_s;
             other.host = u"pg1"_s;
             plan.connections.append(other);
             plan.databases.metrics.connection = other.name;
         }},
        {"own registries on the nodes' own machines, by another driver",
         [](ClusterPlan &plan) {
             DatabaseConnection other = plan.connection();
             other.name = u"metrics"_s;
             other.host = u"db9"_s;
             other.driverClass = u"com.mysql.cj.jdbc.Driver"_s;
             plan.connections.append(other);
             plan.databases.metrics.connection = plan.databases.local.connection = other.name;
             for (NodePlan &node : plan.nodes)
                 node.databaseUrl = u"jdbc:mysql://%1:3306/%2"_s.arg(node.ip, node.database);
         }},
        {"own registries in files",
         [](ClusterPlan &plan) {
             plan.databases.local = {.isEmbedded = true};
             for (NodePlan &node : plan.nodes)
                 node.database.clear();
         }},
        {"a configuration registry of its own",
         [](ClusterPlan &plan) { plan.databases.configRegistry.name = u"configdb"_s; }},
        {"virtual mounts at a path of their own",
         [](ClusterPlan &plan) {
             plan.registry.mount = MountKind::HideExisting;
             plan.registry.configPath = u"/_system/das"_s;
         }},
        {"the heap size of one node", [](ClusterPlan &plan) { plan.nodes[1].heapSize = u"6g"_s; }},
        {"purging", [](ClusterPlan &plan) { plan.eventStore.keepDays = 30; }},
        {"a public name",
         [](ClusterPlan &plan) {
             plan.cluster.publicName = u"das.example.com"_s;
             for (NodePlan &node : plan.nodes)
                 node.hostName = node.managementHostName = plan.cluster.publicName;
         }},
        {"Secure Vault", [](ClusterPlan &plan) { plan.cluster.secureVault = true; }},
    };
    return all;
}

void addValues(const QString &key, const QJsonValue &value, QStringList &values)
{
    const QJsonObject object = value.toObject();
    for (auto entry = object.begin(); entry != object.end(); ++entry)
        addValues(key + u'/' + entry.key(), entry.value(), values);
    const QJsonArray list = value.toArray();
    for (qsizetype i = 0; i < list.size(); ++i)
        addValues(key + u'/' + QString::number(i), list[i], values);
    if (!value.isObject() && !value.isArray())
        values.append(key + u": "_s + value.toVariant().toString());
}

/// Each value behind its key. What stands on the first connection says so by its name or not at
/// all.
QStringList allPlanValues(ClusterPlan plan)
{
    plan.source.clear(); // no home tells it, nor the addresses of other hosts
    plan.hosts.clear();
    for (Database Databases::*const member :
         {&Databases::users, &Databases::registry, &Databases::configRegistry, &Databases::metrics,
          &Databases::processedData, &Databases::eventStore, &Databases::statistics,
          &Databases::geolocation, &Databases::local}) {
        Database &database = plan.databases.*member;
        if (database != Database() || member == &Databases::local)
            database.connection = plan.connectionOf(database).name;
    }
    QStringList values;
    addValues({}, QJsonDocument::fromJson(planToJson(plan)).object(), values);
    return values;
}

/// What only one of them has.
QString firstDifference(const QStringList &written, const QStringList &read)
{
    QStringList lines;
    for (const QString &value : written)
        lines += read.contains(value) ? QStringList() : QStringList(u"- "_s + value);
    for (const QString &value : read)
        lines += written.contains(value) ? QStringList() : QStringList(u"+ "_s + value);
    return lines.join(u'\n');
}

/// One password for every account: its name follows that of the connection, which is read anew.
Secrets onePassword(const ClusterPlan &plan)
{
    QStringList names = databasePasswordNames(plan) + perDatabasePasswordNames(plan);
    names += {kSvnPasswordName, databasePasswordName(u"local"_s)};
    Secrets secrets;
    for (const QString &name : names)
        secrets.insert(name, u"secret"_s);
    return secrets;
}

using Files = QMap<QString, QByteArray>;

Result<Files> filesOf(const ClusterPlan &plan, const NodePlan &node, const PackSource &pack)
{
    const ProductProfile &profile = *profileById(plan.product);
    return computeChanges(profile, plan, node, onePassword(plan), pack)
        .map([](const NodeChanges &changes) {
            Files files;
            for (const FileChange &file : changes.files)
                files.insert(file.path, file.after);
            return files;
        });
}

/// Where each database is and who opens it, however the plan comes to say so.
void addDatabases(const ClusterPlan &plan, QStringList &values)
{
    const auto add = [&](const QString &key, const Database &database) {
        const DatabaseConnection &connection = plan.connectionOf(database);
        const QString url = jdbcUrl(plan, database);
        values.append({key + u"/url: "_s + url, key + u"/user: "_s + databaseUserOf(plan, database),
                       key + u"/name: "_s + databaseNameOf(plan, database),
                       key + u"/driverClass: "_s + driverClassOf(connection, url)});
    };
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        if (database.isEmbedded)
            values.append(shared.key + u": a file"_s);
        else if (shared.isNeededBy(plan))
            add(shared.key, database);
    }
    for (const NodePlan &node : plan.nodes) {
        if (plan.databases.local.isEmbedded)
            values.append(node.id + u": a file"_s);
        else
            add(node.id, localRegistryDatabase(plan, node));
    }
}

/// What homes can tell of a plan.
QStringList toldBy(ClusterPlan plan)
{
    QStringList values;
    addDatabases(plan, values);
    plan.source.clear();
    plan.hosts.clear();
    plan.connections = {DatabaseConnection()};
    plan.databases = Databases();
    for (NodePlan &node : plan.nodes)
        node.database = node.databaseUser = node.databaseSchema = node.databaseUrl = QString();
    addValues({}, QJsonDocument::fromJson(planToJson(plan)).object(), values);
    return values;
}

quint32 numberFrom(const char *variable, quint32 usual)
{
    return qEnvironmentVariableIsSet(variable) ? qEnvironmentVariable(variable).toUInt() : usual;
}

} // namespace

/// Whoever writes a plan into homes and imports them has that plan again, and can write it without
/// changing anything.
class TestPlansReadBack : public QObject {
    Q_OBJECT

private slots:
    void every_plan_value_round_trips_through_deploy_and_import_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<int>("shape");
        for (const QString &product :
             {u"wso2das-3.0.0"_s, u"wso2das-3.1.0"_s, u"wso2am-analytics-2.1.0"_s})
            for (int shape = 0; shape < shapes().size(); ++shape)
                if (shapes()[shape].pattern == Pattern::MinimumHa || product.contains(u"das-"_s))
                    QTest::addRow("%s, %s", qPrintable(product), shapes()[shape].name)
                        << product << shape;
    }

    void every_plan_value_round_trips_through_deploy_and_import()
    {
        QFETCH(const QString, product);
        QFETCH(const int, shape);
        ClusterPlan plan = test::samplePlanWithGuidePaths(shapes()[shape].pattern, product);
        shapes()[shape].make(plan);
        const InMemoryHomes homes(plan, QString::fromLatin1(shapes()[shape].name));
        const Result<ImportedCluster> imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        const QString difference =
            firstDifference(allPlanValues(plan), allPlanValues(imported->plan));
        QVERIFY2(difference.isEmpty(), qPrintable(difference));
        for (std::size_t i = 0; i < homes.opened.homes.size(); ++i) {
            const Result<NodeChanges> changes = computeChanges(
                *homes.opened.profile, imported->plan, imported->plan.nodes[qsizetype(i)],
                test::kInstalledPasswords, *homes.opened.homes[i].pack);
            QVERIFY_OK(changes);
            for (const FileChange &file : changes->files)
                QVERIFY2(file.changes.isEmpty(), qPrintable(file.changes.first().editId));
        }
    }

    /// DAS_SETUP_PLANS=100 tries as many for each product, DAS_SETUP_SEED=7 that one and those
    /// behind it.
    void random_plans_round_trip_through_deploy_and_import_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<quint32>("seed");
        const quint32 first =
            numberFrom("DAS_SETUP_SEED", QRandomGenerator::global()->bounded(1000000U));
        for (const ProductProfile &profile : builtInProfiles())
            for (quint32 i = 0; i < numberFrom("DAS_SETUP_PLANS", 1); ++i)
                QTest::addRow("%s, DAS_SETUP_SEED=%u", qPrintable(profile.id), first + i)
                    << profile.id << first + i;
        QTest::newRow("own registries with another driver class than the first connection")
            << u"wso2am-analytics-2.1.0"_s << 202179U;
        QTest::newRow("own registries with a driver class that no shared database has")
            << u"wso2is-analytics-5.2.0"_s << 2001U;
    }

    void random_plans_round_trip_through_deploy_and_import()
    {
        QFETCH(const QString, product);
        QFETCH(const quint32, seed);
        QRandomGenerator random(seed);
        const ClusterPlan plan = test::randomPlan(*profileById(product), random);
        const test::StandInPack stock(product);
        OpenedHomes opened;
        opened.profile = profileById(product);
        QList<Files> written;
        for (const NodePlan &node : plan.nodes) {
            const Result<Files> files = filesOf(plan, node, stock);
            QVERIFY_OK(files);
            auto home = std::make_unique<test::EditedPack>(stock, node.home);
            home->files = *files;
            opened.homes.push_back({node.home, std::move(home)});
            written.append(*files);
        }
        const Result<ImportedCluster> imported = importHomes(opened);
        QVERIFY_OK(imported);
        const QString difference = firstDifference(toldBy(plan), toldBy(imported->plan));
        QVERIFY2(difference.isEmpty(), qPrintable(difference));
        for (qsizetype i = 0; i < written.size(); ++i) {
            const NodePlan &node = imported->plan.nodes[i];
            const Result<Files> changed =
                filesOf(imported->plan, node, *opened.homes[std::size_t(i)].pack);
            QVERIFY_OK(changed);
            QCOMPARE(changed->keys(), QStringList());
            const Result<Files> anew = filesOf(imported->plan, node, stock);
            QVERIFY_OK(anew);
            QCOMPARE(anew->keys(), written[i].keys());
            for (const QString &path : anew->keys())
                QCOMPARE(anew->value(path), written[i].value(path));
        }
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestPlansReadBack)
#include "tst_plansreadback.moc"
