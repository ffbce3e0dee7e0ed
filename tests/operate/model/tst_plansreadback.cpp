#include "base/plan/databases.h"
#include "base/plan/planjson.h"
#include "base/plan/serverlists.h"
#include "support/exhaustive.h"
#include "support/guideplan.h"
#include "support/importablehomes.h"
#include "support/randomplans.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace das::tst_plansreadback {

using test::ImportableHomes;

namespace {

struct PlanVariant {
    const char *name;
    void (*customize)(ClusterPlan &plan);
    Pattern pattern = Pattern::MinimumHa;
};

void setDatabaseType(DatabaseConnection &connection, QLatin1StringView type)
{
    changeDatabaseType(connection, *std::ranges::find(databaseTypes(), type, &DatabaseType::name));
}

/// Gives each database its own user (schema), as Oracle requires.
void useOracleSchemas(ClusterPlan &plan)
{
    plan.connection().user.clear();
    plan.databases.users.name = u"DAS_UM"_s;
    plan.databases.registry.name = u"DAS_REG"_s;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i)
        plan.nodes[i].database = u"DAS_LOCAL%1"_s.arg(i + 1);
}

/// Returns variants of the sample plan, which cover database types, URL forms, users and other
/// settings.
const QList<PlanVariant> &planVariants()
{
    static const QList<PlanVariant> variants{
        {"seven nodes", [](ClusterPlan &) {}, Pattern::FullyDistributed},
        {"another failover time", [](ClusterPlan &plan) { plan.cluster.failoverSeconds = 45; }},
        {"a time zone", [](ClusterPlan &plan) { plan.cluster.timeZone = u"Asia/Colombo"_s; }},
        {"no failover time", [](ClusterPlan &plan) { plan.cluster.failoverSeconds = 0; }},
        {"PostgreSQL",
         [](ClusterPlan &plan) { setDatabaseType(plan.connection(), "postgresql"_L1); }},
        {"SQL Server",
         [](ClusterPlan &plan) { setDatabaseType(plan.connection(), "sqlserver"_L1); }},
        {"an instance of SQL Server",
         [](ClusterPlan &plan) {
             setDatabaseType(plan.connection(), "sqlserver"_L1);
             plan.connection().instance = u"DAS"_s;
         }},
        {"Oracle",
         [](ClusterPlan &plan) {
             setDatabaseType(plan.connection(), "oracle"_L1);
             plan.connection().service = u"das"_s;
             useOracleSchemas(plan);
         }},
        {"Oracle by a name of tnsnames.ora",
         [](ClusterPlan &plan) {
             setDatabaseType(plan.connection(), "oracle"_L1);
             plan.connection().host.clear();
             plan.connection().url = u"jdbc:oracle:thin:@DASPROD"_s;
             useOracleSchemas(plan);
         }},
        {"InnoDB in the stores",
         [](ClusterPlan &plan) {
             plan.eventStore = {};
             plan.eventStore.kind = EventStoreKind::Database;
             plan.eventStore.innoDb = true;
             plan.databases.eventStore.name = u"events"_s;
         }},
        {"several hosts",
         [](ClusterPlan &plan) {
             plan.connection().host = u"db1,db2:3307"_s;
             plan.connection().urlOptions = u"failOverReadOnly=false&connectTimeout=9000"_s;
         }},
        {"hosts that the driver chooses among",
         [](ClusterPlan &plan) {
             plan.connection().host.clear();
             plan.connection().urlOptions.clear();
             plan.connection().url =
                 u"jdbc:mysql:loadbalance://db1:3306,db2:3307/{database}?useSSL=false"_s;
         }},
        {"a server that options of the URL name",
         [](ClusterPlan &plan) {
             setDatabaseType(plan.connection(), "sqlserver"_L1);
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
             setDatabaseType(plan.connection(), "postgresql"_L1);
             plan.databases.users = {.name = u"one"_s, .schema = u"um"_s};
             plan.databases.registry = {.name = u"one"_s, .schema = u"reg"_s};
             for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
                 plan.nodes[i].database = u"one"_s;
                 plan.nodes[i].databaseSchema = u"carbon%1"_s.arg(i + 1);
             }
         }},
        {"two servers of different kinds",
         [](ClusterPlan &plan) {
             DatabaseConnection secondConnection = plan.connection();
             setDatabaseType(secondConnection, "postgresql"_L1);
             secondConnection.name = u"metrics"_s;
             secondConnection.host = u"pg1"_s;
             plan.connections.append(secondConnection);
             plan.databases.metrics.connection = secondConnection.name;
         }},
        {"own registries on the nodes' own machines, by another driver",
         [](ClusterPlan &plan) {
             DatabaseConnection secondConnection = plan.connection();
             secondConnection.name = u"metrics"_s;
             secondConnection.host = u"db9"_s;
             secondConnection.driverClass = u"com.mysql.cj.jdbc.Driver"_s;
             plan.connections.append(secondConnection);
             plan.databases.metrics.connection = plan.databases.local.connection =
                 secondConnection.name;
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
        {"a configuration registry at a path of its own",
         [](ClusterPlan &plan) { plan.registry.configPath = u"/_system/das"_s; }},
        {"the heap size of one node", [](ClusterPlan &plan) { plan.nodes[1].heapSize = u"6g"_s; }},
        {"purging", [](ClusterPlan &plan) { plan.eventStore.eventRetentionDays = 30; }},
        {"a public name",
         [](ClusterPlan &plan) {
             plan.cluster.loadBalancerHostName = u"das.example.com"_s;
             for (NodePlan &node : plan.nodes)
                 node.hostName = node.managementHostName = plan.cluster.loadBalancerHostName;
         }},
    };
    return variants;
}

void appendFlattenedValues(const QString &key, const QJsonValue &value, QStringList &values)
{
    const QJsonObject object = value.toObject();
    for (auto entry = object.begin(); entry != object.end(); ++entry)
        appendFlattenedValues(key + u'/' + entry.key(), entry.value(), values);
    const QJsonArray list = value.toArray();
    for (qsizetype i = 0; i < list.size(); ++i)
        appendFlattenedValues(key + u'/' + QString::number(i), list[i], values);
    if (!value.isObject() && !value.isArray())
        values.append(key + u": "_s + value.toVariant().toString());
}

/// Returns every value of the plan as "KEY: VALUE". A database that uses the default connection
/// gets that connection's name, so that equivalent plans compare equal.
QStringList comparedPlanValues(ClusterPlan plan)
{
    // An import cannot recover the product pack's path or the plan's /etc/hosts entries.
    plan.source.clear();
    plan.hosts.clear();
    plan.cluster.closesEventPorts = true; // Only the unit has it.
    for (NodePlan &node : plan.nodes) {
        node.importedFrom.clear();
        node.importedSettings.clear();
    }
    for (Database Databases::*const member :
         {&Databases::users, &Databases::registry, &Databases::configRegistry, &Databases::metrics,
          &Databases::processedData, &Databases::eventStore, &Databases::statistics,
          &Databases::geolocation, &Databases::local}) {
        Database &database = plan.databases.*member;
        if (database != Database() || member == &Databases::local)
            database.connection = plan.connectionForDatabase(database).name;
    }
    QStringList values;
    appendFlattenedValues({}, QJsonDocument::fromJson(planToJson(plan)).object(), values);
    return values;
}

/// Returns the entries that only one list has, prefixed with "-" for `written` and "+" for `read`.
QString describeDifferences(const QStringList &written, const QStringList &read)
{
    QStringList lines;
    for (const QString &value : written)
        lines += read.contains(value) ? QStringList() : QStringList(u"- "_s + value);
    for (const QString &value : read)
        lines += written.contains(value) ? QStringList() : QStringList(u"+ "_s + value);
    return lines.join(u'\n');
}

/// Returns the password "secret" for every database user and for Subversion. With one password for
/// all, it does not matter if an import renames the database connections.
Secrets secretsWithSamePassword(const ClusterPlan &plan)
{
    QStringList names = databasePasswordNames(plan) + perDatabasePasswordNames(plan);
    names += {kSvnPasswordName, databasePasswordName(u"local"_s)};
    Secrets secrets;
    for (const QString &name : names)
        secrets.insert(name, u"secret"_s);
    return secrets;
}

using FileContents = QMap<QString, QByteArray>;

Result<FileContents> changedFileContents(const ClusterPlan &plan, const NodePlan &node,
                                         const PackSource &pack)
{
    const ProductProfile &profile = *profileById(plan.product);
    return applyPlan(profile, plan, node, secretsWithSamePassword(plan), pack)
        .transform([](const ChangeSet &changes) {
            FileContents files;
            for (const FileChange &file : changes.files)
                files.insert(file.path, file.after);
            return files;
        });
}

/// Appends the effective URL, user, name and driver class of each database to `values`, regardless
/// of how the plan expresses them.
void appendDatabaseValues(const ClusterPlan &plan, QStringList &values)
{
    const auto appendDatabase = [&](const QString &key, const Database &database) {
        const DatabaseConnection &connection = plan.connectionForDatabase(database);
        const QString url = withFailoverParameters(jdbcUrl(plan, database));
        values.append({key + u"/url: "_s + url,
                       key + u"/user: "_s + effectiveDatabaseUser(plan, database),
                       key + u"/name: "_s + effectiveDatabaseName(plan, database),
                       key + u"/driverClass: "_s + driverClassForUrl(connection, url)});
    };
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        if (database.isEmbedded)
            values.append(shared.key + u": a file"_s);
        else if (shared.isNeededBy(plan))
            appendDatabase(shared.key, database);
    }
    for (const NodePlan &node : plan.nodes) {
        if (plan.databases.local.isEmbedded)
            values.append(node.id + u": a file"_s);
        else
            appendDatabase(node.id, localRegistryDatabase(plan, node));
    }
}

/// Returns the values of the plan that an import can read from installation folders.
QStringList importableValues(ClusterPlan plan)
{
    QStringList values;
    appendDatabaseValues(plan, values);
    plan.source.clear();
    plan.hosts.clear();
    plan.cluster.closesEventPorts = true; // Only the unit has it.
    plan.connections = {DatabaseConnection()};
    plan.databases = Databases();
    for (NodePlan &node : plan.nodes) {
        node.database = node.databaseUser = node.databaseSchema = node.databaseUrl = QString();
        node.importedFrom.clear();
        node.importedSettings.clear();
    }
    appendFlattenedValues({}, QJsonDocument::fromJson(planToJson(plan)).object(), values);
    return values;
}

quint32 numberFromEnvironment(const char *variable, quint32 defaultValue)
{
    return qEnvironmentVariableIsSet(variable) ? qEnvironmentVariable(variable).toUInt()
                                               : defaultValue;
}

} // namespace

/// Tests that importing deployed installation folders reproduces the plan, and that deploying the
/// imported plan changes nothing.
class TestPlansReadBack : public QObject {
    Q_OBJECT

private slots:
    void every_plan_value_round_trips_through_deploy_and_import_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<int>("variantIndex");
        for (const QString &product :
             {u"wso2das-3.0.0"_s, u"wso2das-3.1.0"_s, u"wso2am-analytics-2.1.0"_s})
            for (int variantIndex = 0; variantIndex < planVariants().size(); ++variantIndex)
                if (planVariants()[variantIndex].pattern == Pattern::MinimumHa ||
                    product.contains(u"das-"_s))
                    QTest::addRow("%s, %s", qPrintable(product), planVariants()[variantIndex].name)
                        << product << variantIndex;
    }

    void every_plan_value_round_trips_through_deploy_and_import()
    {
        QFETCH(const QString, product);
        QFETCH(const int, variantIndex);
        ClusterPlan plan =
            test::samplePlanWithWso2GuideHomes(planVariants()[variantIndex].pattern, product);
        planVariants()[variantIndex].customize(plan);
        const ImportableHomes homes(plan);
        const Result<ImportedCluster> imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        const QString difference =
            describeDifferences(comparedPlanValues(plan), comparedPlanValues(imported->plan));
        QVERIFY2(difference.isEmpty(), qPrintable(difference));
        for (std::size_t i = 0; i < homes.opened.homes.size(); ++i) {
            const Result<ChangeSet> changes =
                applyPlan(*homes.profile, imported->plan, imported->plan.nodes[qsizetype(i)],
                          test::kPasswordsInConfigFiles, *homes.opened.homes[i].pack);
            QVERIFY_OK(changes);
            for (const FileChange &file : changes->files)
                QVERIFY2(file.changes.isEmpty(), qPrintable(file.changes.first().editId));
        }
    }

    /// DAS_SETUP_PLANS sets the number of random plans per product, and DAS_SETUP_SEED sets the
    /// seed of the first one. The default seed is fixed, so that every run has the same result.
    void random_plans_round_trip_through_deploy_and_import_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<quint32>("seed");
        const quint32 first = numberFromEnvironment("DAS_SETUP_SEED", 1);
        for (const ProductProfile &profile : builtInProfiles())
            for (quint32 i = 0;
                 i < numberFromEnvironment("DAS_SETUP_PLANS", test::isExhaustiveRun() ? 4 : 1); ++i)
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
        const test::StandInPack originalPack(product);
        OpenedInstallations opened;
        opened.profile = profileById(product);
        QList<FileContents> written;
        for (const NodePlan &node : plan.nodes) {
            const Result<FileContents> files = changedFileContents(plan, node, originalPack);
            QVERIFY_OK(files);
            auto home = std::make_unique<test::EditedPack>(originalPack, node.home);
            home->files = *files;
            opened.homes.push_back({node.home, std::move(home)});
            written.append(*files);
        }
        const Result<ImportedCluster> imported = importHomes(opened);
        QVERIFY_OK(imported);
        const QString difference =
            describeDifferences(importableValues(plan), importableValues(imported->plan));
        QVERIFY2(difference.isEmpty(), qPrintable(difference));
        for (qsizetype i = 0; i < written.size(); ++i) {
            const NodePlan &node = imported->plan.nodes[i];
            const Result<FileContents> changed =
                changedFileContents(imported->plan, node, *opened.homes[std::size_t(i)].pack);
            QVERIFY_OK(changed);
            QCOMPARE(changed->keys(), QStringList());
            const Result<FileContents> regeneratedFiles =
                changedFileContents(imported->plan, node, originalPack);
            QVERIFY_OK(regeneratedFiles);
            QCOMPARE(regeneratedFiles->keys(), written[i].keys());
            for (const QString &path : regeneratedFiles->keys())
                QCOMPARE(regeneratedFiles->value(path), written[i].value(path));
        }
    }
};

const test::Registration<TestPlansReadBack> registration;

} // namespace das::tst_plansreadback

#include "tst_plansreadback.moc"
