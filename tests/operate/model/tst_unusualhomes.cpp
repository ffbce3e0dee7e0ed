#include "base/pack/packproduct.h"
#include "base/plan/planjson.h"
#include "operate/rollout/deployonhosts.h"
#include "setup/rules/validate.h"
#include "support/exhaustive.h"
#include "support/guideplan.h"
#include "support/importablehomes.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace das::tst_unusualhomes {

using test::ImportableHomes;

namespace {

/// A way in which an administrator may have configured a two-node cluster by hand. `customize`
/// edits both installation folders.
struct HandEditedConfiguration {
    const char *name;
    void (*customize)(ImportableHomes &homes, const QString &conf);
    /// The ID of the error that the import must report, because a deployment would change this
    /// configuration. Empty if the import must report no error.
    QLatin1StringView expectedErrorId = {};
};

const QString kMasterDatasources = u"datasources/master-datasources.xml"_s;
const QString kMetricsDatasources = u"datasources/metrics-datasources.xml"_s;
const QString kAnalyticsDatasources = u"datasources/analytics-datasources.xml"_s;
const QStringList kFilesWithJdbcUrls{kMasterDatasources, kMetricsDatasources, kAnalyticsDatasources,
                                     u"registry.xml"_s};

void replaceInAllUrls(ImportableHomes &homes, const QString &conf, const QString &pattern,
                      const QString &replacement)
{
    for (const QString &file : kFilesWithJdbcUrls)
        homes.replaceOnAllNodes(conf + file, pattern, replacement);
}

void replaceDriverClass(ImportableHomes &homes, const QString &conf, const QString &driverClass)
{
    for (const QString &file : {kMasterDatasources, kMetricsDatasources, kAnalyticsDatasources})
        homes.replaceOnAllNodes(conf + file, u"com\\.mysql\\.jdbc\\.Driver"_s, driverClass);
}

/// Adds a copy of the registry's datasource with another `name` and `database` to every node.
void addDatasource(ImportableHomes &homes, const QString &conf, const QString &database,
                   const QString &name)
{
    const QString registry = homes.profile->traits.registryDatasourceName;
    for (qsizetype node = 0; node < homes.edited.size(); ++node) {
        const QString path = conf + kMasterDatasources;
        QString text = QString::fromLatin1(homes.bytes(node, path));
        const qsizetype begin =
            text.lastIndexOf(u"<datasource>"_s, text.indexOf(u"<name>"_s + registry));
        const qsizetype end = text.indexOf(u"</datasource>"_s, begin) + 13;
        const QString source = text.mid(begin, end - begin);
        text.insert(end, QString(source).replace(registry, name).replace(u"regdb"_s, database));
        homes.edited[node]->files.insert(path, text.toLatin1());
    }
}

/// Moves the database passwords, except that of the metrics, into an encrypted Secure Vault with a
/// custom alias.
void addVaultWithCustomAlias(ImportableHomes &homes, const QString &conf)
{
    for (const QString &file : {kMasterDatasources, kAnalyticsDatasources})
        homes.replaceOnAllNodes(conf + file, uR"((<username>root</username>\s*<password)>[^<]*)"_s,
                                uR"(\1 svns:secretAlias="Own">password)"_s);
    for (const auto &home : homes.edited)
        home->files.insert(conf + u"security/cipher-text.properties"_s, "Own=Y2lwaGVy\n");
}

const QList<HandEditedConfiguration> &handEditedConfigurations()
{
    static const QList<HandEditedConfiguration> configurations{
        {"as applied", [](ImportableHomes &, const QString &) {}},
        {"two registry databases",
         [](ImportableHomes &homes, const QString &conf) {
             addDatasource(homes, conf, u"configdb"_s, u"CONFIG_REG"_s);
             const QString registry = conf + u"registry.xml"_s;
             homes.replaceOnAllNodes(
                 registry, u"(?s)(<dbConfig name=\"govregistry\">.*?</remoteInstance>)"_s,
                 u"\\1<dbConfig name=\"configregistry\"><dataSource>jdbc/CONFIG_REG"
                 "</dataSource></dbConfig><remoteInstance url=\"https://localhost\">"
                 "<id>config</id><dbConfig>configregistry</dbConfig></remoteInstance>"_s);
             homes.replaceOnAllNodes(
                 registry, u"(?s)(<mount path=\"/_system/config\"[^>]*>\\s*<instanceId>)gov"_s,
                 u"\\1config"_s);
         }},
        {"configuration registry on a path of its own",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + u"registry.xml"_s,
                                     u"<targetPath>/_system/\\w*config<"_s,
                                     u"<targetPath>/_system/config/das<"_s);
         }},
        {"mounts that replace the local content",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + u"registry.xml"_s, u"overwrite=\"virtual\""_s,
                                     u"overwrite=\"true\""_s);
         }},
        {"accounts of their own",
         [](ImportableHomes &homes, const QString &conf) {
             for (const QString &database : {u"userdb"_s, u"regdb"_s})
                 homes.replaceOnAllNodes(conf + kMasterDatasources,
                                         database + u"(</url>\\s*<username>)root"_s,
                                         database + u"\\1"_s + database + u"admin"_s);
         }},
        {"larger pools",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + kMasterDatasources, u"<maxActive>50<"_s,
                                     u"<maxActive>200<"_s);
         }},
        {"two database hosts",
         [](ImportableHomes &homes, const QString &conf) {
             replaceInAllUrls(homes, conf, u"192\\.0\\.2\\.53:3306"_s, u"db1:3306,db2:3307"_s);
         }},
        {"host of a container",
         [](ImportableHomes &homes, const QString &conf) {
             replaceInAllUrls(homes, conf, u"192\\.0\\.2\\.53"_s, u"mysql_db"_s);
         }},
        {"PostgreSQL",
         [](ImportableHomes &homes, const QString &conf) {
             replaceInAllUrls(homes, conf, u"jdbc:mysql://192\\.0\\.2\\.53:3306"_s,
                              u"jdbc:postgresql://pg.example:5432"_s);
             for (const QString &file :
                  {kMasterDatasources, kMetricsDatasources, kAnalyticsDatasources})
                 homes.replaceOnAllNodes(conf + file, u"com\\.mysql\\.jdbc\\.Driver"_s,
                                         u"org.postgresql.Driver"_s);
         }},
        {"DB2",
         [](ImportableHomes &homes, const QString &conf) {
             replaceInAllUrls(homes, conf, u"jdbc:mysql:"_s, u"jdbc:db2:"_s);
             replaceDriverClass(homes, conf, u"com.ibm.db2.jcc.DB2Driver"_s);
         }},
        {"H2 in server mode",
         [](ImportableHomes &homes, const QString &conf) {
             replaceInAllUrls(homes, conf, u"jdbc:mysql:"_s, u"jdbc:h2:tcp:"_s);
             replaceDriverClass(homes, conf, u"org.h2.Driver"_s);
         }},
        {"H2 shared by AUTO_SERVER",
         [](ImportableHomes &homes, const QString &conf) {
             replaceInAllUrls(homes, conf, u"jdbc:mysql://[^<]*/(\\w+)"_s,
                              u"jdbc:h2:/shared/\\1;AUTO_SERVER=TRUE"_s);
             replaceDriverClass(homes, conf, u"org.h2.Driver"_s);
         }},
        {"an encrypted vault with own aliases, and not for all", addVaultWithCustomAlias},
        {"Oracle, an account for each purpose",
         [](ImportableHomes &homes, const QString &conf) {
             const QString url = u"jdbc:oracle:thin:@ora.example:1521/das"_s;
             for (const QString &file :
                  {kMasterDatasources, kMetricsDatasources, kAnalyticsDatasources}) {
                 homes.replaceOnAllNodes(conf + file,
                                         u"jdbc:mysql://[^<]*/(\\w+)(</url>\\s*<username>)root"_s,
                                         url + u"\\2\\1"_s);
                 homes.replaceOnAllNodes(conf + file, u"com\\.mysql\\.jdbc\\.Driver"_s,
                                         u"oracle.jdbc.OracleDriver"_s);
             }
             homes.replaceOnAllNodes(conf + u"registry.xml"_s, u"root@jdbc:mysql://[^<]*/(\\w+)"_s,
                                     u"\\1@"_s + url);
         }},
        {"Oracle by a name of tnsnames.ora",
         [](ImportableHomes &homes, const QString &conf) {
             for (const QString &file :
                  {kMasterDatasources, kMetricsDatasources, kAnalyticsDatasources}) {
                 homes.replaceOnAllNodes(conf + file,
                                         u"jdbc:mysql://[^<]*/(\\w+)(</url>\\s*<username>)root"_s,
                                         u"jdbc:oracle:thin:@DASPROD\\2\\1"_s);
                 homes.replaceOnAllNodes(conf + file, u"com\\.mysql\\.jdbc\\.Driver"_s,
                                         u"oracle.jdbc.OracleDriver"_s);
             }
             homes.replaceOnAllNodes(conf + u"registry.xml"_s, u"root@jdbc:mysql://[^<]*/(\\w+)"_s,
                                     u"\\1@jdbc:oracle:thin:@DASPROD"_s);
         }},
        {"an account for each node's own registry",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + kMasterDatasources,
                                     u"(<url>[^<]*/[a-z]+node\\d</url>\\s*<username>)root"_s,
                                     u"\\1carbon%n_rw"_s);
         }},
        {"own registry on each node's machine",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + kMasterDatasources,
                                     u"192\\.0\\.2\\.53(:3306/[a-z]+node\\d)"_s,
                                     u"192.0.2.%n\\1"_s);
         }},
        {"SQL Server as Azure writes it",
         [](ImportableHomes &homes, const QString &conf) {
             replaceInAllUrls(homes, conf, u"jdbc:mysql://[^<]*/(\\w+)"_s,
                              u"jdbc:sqlserver://das.database.example.com:1433;database=\\1;"
                              "encrypt=true;trustStorePassword=changeit"_s);
             for (const QString &file :
                  {kMasterDatasources, kMetricsDatasources, kAnalyticsDatasources})
                 homes.replaceOnAllNodes(conf + file, u"com\\.mysql\\.jdbc\\.Driver"_s,
                                         u"com.microsoft.sqlserver.jdbc.SQLServerDriver"_s);
         }},
        {"PostgreSQL with the account in the URL",
         [](ImportableHomes &homes, const QString &conf) {
             replaceInAllUrls(homes, conf, u"jdbc:mysql://192\\.0\\.2\\.53:3306/(\\w+)"_s,
                              u"jdbc:postgresql://pg.example:5432/\\1?user=alice"_s);
             for (const QString &file :
                  {kMasterDatasources, kMetricsDatasources, kAnalyticsDatasources})
                 homes.replaceOnAllNodes(conf + file, u"com\\.mysql\\.jdbc\\.Driver"_s,
                                         u"org.postgresql.Driver"_s);
         }},
        {"schemas of one database",
         [](ImportableHomes &homes, const QString &conf) {
             replaceInAllUrls(homes, conf, u"jdbc:mysql://192\\.0\\.2\\.53:3306/(\\w+)"_s,
                              u"jdbc:postgresql://pg.example:5432/one?currentSchema=\\1"_s);
             for (const QString &file :
                  {kMasterDatasources, kMetricsDatasources, kAnalyticsDatasources})
                 homes.replaceOnAllNodes(conf + file, u"com\\.mysql\\.jdbc\\.Driver"_s,
                                         u"org.postgresql.Driver"_s);
         }},
        {"SQL Server with an instance",
         [](ImportableHomes &homes, const QString &conf) {
             replaceInAllUrls(homes, conf, u"jdbc:mysql://[^<]*/(\\w+)"_s,
                              u"jdbc:sqlserver://sql.example\\DAS;databaseName=\\1"_s);
             for (const QString &file :
                  {kMasterDatasources, kMetricsDatasources, kAnalyticsDatasources})
                 homes.replaceOnAllNodes(conf + file, u"com\\.mysql\\.jdbc\\.Driver"_s,
                                         u"com.microsoft.sqlserver.jdbc.SQLServerDriver"_s);
         }},
        {"hosts that the driver chooses among",
         [](ImportableHomes &homes, const QString &conf) {
             replaceInAllUrls(homes, conf, u"jdbc:mysql://192\\.0\\.2\\.53:3306"_s,
                              u"jdbc:mysql:loadbalance://db1,db2"_s);
         }},
        {"URLs without a port",
         [](ImportableHomes &homes, const QString &conf) {
             replaceInAllUrls(homes, conf, u"53:3306"_s, u"53"_s);
         }},
        {"options on one URL",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + kMetricsDatasources, u"/metrics</url>"_s,
                                     u"/metrics?useSSL=false&amp;autoReconnect=true</url>"_s);
         }},
        {"metrics on another server",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + kMetricsDatasources, u"192\\.0\\.2\\.53:3306"_s,
                                     u"metrics.example:3310"_s);
         }},
        {"nodes named by DNS",
         [](ImportableHomes &homes, const QString &conf) {
             for (const QString &file : {u"axis2/axis2.xml"_s, u"event-processor.xml"_s})
                 homes.replaceOnAllNodes(conf + file, u"192\\.0\\.2\\.21([78])"_s,
                                         u"das-\\1.example.com"_s);
         }},
        {"own registry and metrics in H2, as the guide leaves them",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + kMasterDatasources,
                                     u"jdbc:mysql://[^<]*/[a-z]+node\\d"_s,
                                     u"jdbc:h2:repository/database/WSO2CARBON_DB"_s);
             homes.replaceOnAllNodes(conf + kMetricsDatasources, u"jdbc:mysql://[^<]*/metrics"_s,
                                     u"jdbc:h2:repository/database/WSO2METRICS_DB"_s);
         }},
        {"own registry under another name",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + kMasterDatasources, u"<name>WSO2_CARBON_DB<"_s,
                                     u"<name>REGISTRY_LOCAL1<"_s);
         }},
        {"other names of data sources, instances and configurations",
         [](ImportableHomes &homes, const QString &conf) {
             const ProductTraits &traits = homes.profile->traits;
             for (const QString &file : {kMasterDatasources, u"user-mgt.xml"_s})
                 homes.replaceOnAllNodes(conf + file, traits.userStoreDatasourceName,
                                         u"SHARED_USERS"_s);
             for (const QString &file : {kMasterDatasources, u"registry.xml"_s})
                 homes.replaceOnAllNodes(conf + file, traits.registryDatasourceName,
                                         u"SHARED_REG"_s);
             homes.replaceOnAllNodes(conf + u"registry.xml"_s, u"govregistry"_s,
                                     u"sharedregistry"_s);
             homes.replaceOnAllNodes(conf + u"registry.xml"_s, u"(<id>|<instanceId>)gov<"_s,
                                     u"\\1shared<"_s);
         }},
        {"membership by a scheme of a cloud",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + u"axis2/axis2.xml"_s, u">wka<"_s, u">kubernetes<"_s);
             homes.replaceOnAllNodes(conf + u"axis2/axis2.xml"_s,
                                     u"(?s)\\s*<members>.*?</members>"_s, {});
         }},
        {"as the makers' own containers have it",
         [](ImportableHomes &homes, const QString &conf) {
             const QString options = u"?autoReconnect=true"_s;
             const QString statisticsDatabaseUrlSuffix =
                 u"/statdb"_s + options + u"&amp;relaxAutoCommit=true<"_s;
             homes.replaceOnAllNodes(conf + kAnalyticsDatasources, u"(?<=3306)/\\w+<"_s,
                                     statisticsDatabaseUrlSuffix);
             if (homes.profile->id.startsWith("wso2am-"_L1))
                 homes.replaceOnAllNodes(conf + u"datasources/stats-datasources.xml"_s,
                                         u"(?<=3306)/\\w+<"_s, statisticsDatabaseUrlSuffix);
             homes.replaceOnAllNodes(conf + kMasterDatasources, u"/(userdb|regdb)<"_s,
                                     u"/\\1"_s + options + u'<');
             homes.replaceOnAllNodes(conf + u"registry.xml"_s, u"/regdb<"_s,
                                     u"/regdb"_s + options + u'<');
             homes.replaceOnAllNodes(conf + kMasterDatasources,
                                     u"jdbc:mysql://[^<]*/[a-z]+node\\d"_s,
                                     u"jdbc:h2:repository/database/WSO2CARBON_DB"_s);
             homes.replaceOnAllNodes(conf + kMetricsDatasources, u"jdbc:mysql://[^<]*/metrics"_s,
                                     u"jdbc:h2:repository/database/WSO2METRICS_DB"_s);
             homes.replaceOnAllNodes(conf + u"axis2/axis2.xml"_s, u">wka<"_s, u">kubernetes<"_s);
             homes.replaceOnAllNodes(conf + u"axis2/axis2.xml"_s,
                                     u"(?s)\\s*<members>.*?</members>"_s, {});
             homes.replaceOnAllNodes(conf + u"axis2/axis2.xml"_s, u"192\\.0\\.2\\.21[78]"_s,
                                     u"127.0.0.1"_s);
             const QString eventProcessorFile = conf + u"event-processor.xml"_s;
             homes.replaceOnAllNodes(eventProcessorFile, u"192\\.0\\.2\\.21[78]"_s,
                                     u"wso2apim-analytics-%n"_s);
             homes.replaceOnAllNodes(eventProcessorFile, u">11002<"_s, u">11000<"_s);
             homes.replaceOnAllNodes(conf + u"analytics/spark/spark-defaults.conf"_s,
                                     u"(?m)^carbon\\.spark\\.master\\s+\\S+$"_s,
                                     u"carbon.spark.master   local"_s);
         }},
        {"external Spark master",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + u"analytics/spark/spark-defaults.conf"_s,
                                     u"(?m)^carbon\\.spark\\.master\\s+\\S+$"_s,
                                     u"carbon.spark.master spark://spark.example:7077"_s);
         }},
        {"Spark on YARN",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + u"analytics/spark/spark-defaults.conf"_s,
                                     u"(?m)^carbon\\.spark\\.master\\s+\\S+$"_s,
                                     u"carbon.spark.master yarn-client"_s);
         }},
        {"execution plans on Storm",
         [](ImportableHomes &homes, const QString &conf) {
             const QString eventProcessorFile = conf + u"event-processor.xml"_s;
             homes.replaceOnAllNodes(eventProcessorFile, u"(name=\"HA\" enable=\")true"_s,
                                     u"\\1false"_s);
             homes.replaceOnAllNodes(eventProcessorFile, u"(name=\"Distributed\" enable=\")false"_s,
                                     u"\\1true"_s);
         }},
        {"a range of members",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + u"axis2/axis2.xml"_s,
                                     u"<hostName>192\\.0\\.2\\.21[78]"_s,
                                     u"<hostName>192.0.2.200-220"_s);
         }},
        {"members from the environment",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + u"axis2/axis2.xml"_s,
                                     u"<hostName>192\\.0\\.2\\.21([78])"_s,
                                     u"<hostName>${MEMBER_\\1}"_s);
         }},
        {"load balancer's name on both nodes",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + u"carbon.xml"_s, u"<HostName>[^<]*"_s,
                                     u"<HostName>das.example.com"_s);
         }},
        {"multicast, and no list of members",
         [](ImportableHomes &homes, const QString &conf) {
             homes.replaceOnAllNodes(conf + u"axis2/axis2.xml"_s, u">wka<"_s, u">multicast<"_s);
             homes.replaceOnAllNodes(conf + u"axis2/axis2.xml"_s,
                                     u"(?s)\\s*<members>.*?</members>"_s, {});
         },
         "import.clustering.scheme"_L1},
    };
    return configurations;
}

QStringList issueTexts(const ImportedCluster &imported, Severity minimumSeverity)
{
    QStringList texts;
    for (const Issue &issue : imported.issues)
        if (issue.severity >= minimumSeverity)
            texts.append(issue.id + u": "_s + issue.message);
    return texts;
}

} // namespace

/// Imports manually configured installation folders, and tests that a deployment keeps every
/// setting that the plan does not describe.
class TestUnusualHomes : public QObject {
    Q_OBJECT

private slots:
    void imported_home_stays_unchanged_or_the_change_is_reported_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<int>("setupIndex");
        const QList<ProductProfile> &profiles = builtInProfiles();
        for (int setupIndex = 0; setupIndex < handEditedConfigurations().size(); ++setupIndex) {
            // Unless the run is exhaustive, the configurations take turns with the products.
            for (const ProductProfile &profile :
                 test::isExhaustiveRun() ? profiles : profiles.mid(setupIndex % profiles.size(), 1))
                QTest::addRow("%s, %s", qPrintable(profile.id),
                              handEditedConfigurations()[setupIndex].name)
                    << profile.id << setupIndex;
        }
    }

    void imported_home_stays_unchanged_or_the_change_is_reported()
    {
        QFETCH(const QString, product);
        QFETCH(const int, setupIndex);
        const HandEditedConfiguration &handEditedConfiguration =
            handEditedConfigurations()[setupIndex];
        ClusterPlan sample = test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, product);
        // Start without JDBC URL parameters, because each test case adds its own.
        sample.connection().urlOptions.clear();
        ImportableHomes homes(sample);
        handEditedConfiguration.customize(homes, homes.profile->configuration + u'/');
        const Result<ImportedCluster> imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        const QStringList errors = issueTexts(*imported, Severity::Error);
        if (handEditedConfiguration.expectedErrorId.isEmpty())
            QCOMPARE(errors.join(u'\n'), QString());
        else
            QVERIFY2(!errors.filter(handEditedConfiguration.expectedErrorId).isEmpty(),
                     qPrintable(errors.join(u'\n')));

        // The imported plan survives saving and loading.
        const Result<ClusterPlan> plan = planFromJson(planToJson(imported->plan), u"x.dasplan"_s);
        QVERIFY_OK(plan);
        QCOMPARE(*plan, imported->plan);
        QStringList changed;
        for (qsizetype node = 0; node < plan->nodes.size(); ++node) {
            const Result<ChangeSet> changes =
                applyPlan(*homes.profile, *plan, plan->nodes[node], test::kPasswordsInConfigFiles,
                          *homes.opened.homes[std::size_t(node)].pack);
            QVERIFY_OK(changes);
            for (const FileChange &file : changes->files)
                for (const Change &change : file.changes)
                    changed.append(file.path + u": "_s + change.editId + u" "_s + change.after);
        }
        QVERIFY2(changed.isEmpty() == handEditedConfiguration.expectedErrorId.isEmpty(),
                 qPrintable(changed.join(u'\n')));
    }

    void imported_url_without_jdbc_is_an_error_at_its_place()
    {
        ImportableHomes homes(
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
        homes.replaceOnAllNodes(u"repository/conf/"_s + kAnalyticsDatasources, u"jdbc:mysql:"_s,
                                u"mysql:"_s);
        const Result<ImportedCluster> imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        const auto issue =
            std::ranges::find(imported->issues, u"database.url.format"_s, &Issue::id);
        QVERIFY(issue != imported->issues.end());
        QVERIFY2(issue->place.file.endsWith(kAnalyticsDatasources), qPrintable(issue->place.file));
    }

    void new_node_on_db2_gets_a_db2_validation_query()
    {
        ClusterPlan plan =
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        plan.connection().url = u"jdbc:db2://db.example:50000/{database}"_s;
        const ImportableHomes homes(plan);
        const QByteArray file = homes.bytes(0, u"repository/conf/"_s + kMasterDatasources);
        QCOMPARE(file.count("<validationQuery>SELECT 1 FROM SYSIBM.SYSDUMMY1<"), 3);
    }

    void two_nodes_without_ha_mode_both_stay_receivers()
    {
        ImportableHomes homes(
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
        for (const qsizetype node : {0, 1})
            homes.edited[node]->files.remove(u"repository/conf/event-processor.xml"_s);
        const Result<ImportedCluster> imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QCOMPARE(issueTexts(*imported, Severity::Error), QStringList());
        QCOMPARE(imported->plan.nodesWith(Role::Receiver).size(), 2);
    }

    void wrong_local_member_address_gives_one_issue_data()
    {
        QTest::addColumn<int>("pattern");
        QTest::addColumn<int>("node");
        QTest::addColumn<bool>("isCertain");
        QTest::newRow("node of an HA pair") << int(Pattern::MinimumHa) << 1 << true;
        QTest::newRow("receiver among seven nodes") << int(Pattern::FullyDistributed) << 1 << true;
        QTest::newRow("node whose address may really have changed")
            << int(Pattern::FullyDistributed) << 4 << false;
    }
    void wrong_local_member_address_gives_one_issue()
    {
        QFETCH(const int, pattern);
        QFETCH(const int, node);
        QFETCH(const bool, isCertain);
        ImportableHomes homes(
            test::samplePlanWithWso2GuideHomes(Pattern(pattern), u"wso2das-3.1.0"_s));
        homes.edit(node, u"repository/conf/axis2/axis2.xml"_s, u"localMemberHost.>[^<]*"_s,
                   u"localMemberHost\">192.0.2.99"_s);
        const Result<ImportedCluster> imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        const NodePlan &plannedNode = homes.plan.nodes[node];
        QCOMPARE(
            issueTexts(*imported, Severity::Warning).filter(u"import."_s),
            {u"import.member.address: %1 announces 192.0.2.99:4000, but is listed as %2:4000"_s.arg(
                plannedNode.id, plannedNode.ip)});
        QCOMPARE(imported->plan.nodes[node].ip, isCertain ? plannedNode.ip : u"192.0.2.99"_s);
    }

    void import_corrects_a_loopback_or_duplicate_member_address()
    {
        for (const bool isCopied : {false, true}) {
            ImportableHomes homes(
                test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
            const QString wrongAddress = isCopied ? homes.plan.nodes[0].ip : u"127.0.0.1"_s;
            homes.edit(1, u"repository/conf/axis2/axis2.xml"_s, u"localMemberHost.>[^<]*"_s,
                       u"localMemberHost\">"_s + wrongAddress);
            const Result<ImportedCluster> imported = importHomes(homes.opened);
            QVERIFY_OK(imported);
            QCOMPARE(issueTexts(*imported, Severity::Error).size(), 1);
            QCOMPARE(imported->plan.nodes[1].ip, homes.plan.nodes[1].ip);
        }
    }

    void node_on_another_database_server_gives_one_error_listing_all_locations()
    {
        ImportableHomes homes(
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
        for (const QString &file : {kMasterDatasources, kMetricsDatasources, kAnalyticsDatasources})
            homes.edit(1, u"repository/conf/"_s + file, u"192\\.0\\.2\\.53"_s, u"192.0.2.60"_s);
        const Result<ImportedCluster> imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QCOMPARE(issueTexts(*imported, Severity::Error).size(), 1);
        QCOMPARE(issueTexts(*imported, Severity::Hint).filter(u"import.change"_s), QStringList());
        QVERIFY(
            imported->issues.first().fix.label.contains("Also in analytics-datasources.xml"_L1));
    }

    void value_missing_in_one_home_is_taken_from_the_other()
    {
        ClusterPlan plan =
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        plan.registry.configPath = u"/_system/nodes"_s;
        ImportableHomes homes(plan);
        homes.edit(
            0, u"repository/conf/registry.xml"_s,
            u"(?s)<mount path=\"/_system/config\" overwrite=\"virtual\">\\s*<instanceId>gov.*?</mount>"_s,
            {});
        homes.edited[0]->missing.append(u"repository/conf/analytics/analytics-config.xml"_s);
        const ClusterPlan importedPlan = importHomes(homes.opened)->plan;
        QCOMPARE(importedPlan.registry, plan.registry);
        QCOMPARE(importedPlan.eventStore, plan.eventStore);
    }

    void storm_mode_mixed_with_ha_mode_is_an_error()
    {
        ImportableHomes homes(
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
        const QString eventProcessorFile = u"repository/conf/event-processor.xml"_s;
        homes.edit(1, eventProcessorFile, u"\"HA\" enable=\"true"_s, u"\"HA\" enable=\"false"_s);
        homes.edit(1, eventProcessorFile, u"\"Distributed\" enable=\"false"_s,
                   u"\"Distributed\" enable=\"true"_s);
        QCOMPARE(issueTexts(*importHomes(homes.opened), Severity::Error)
                     .filter(u"import.ha.off"_s)
                     .size(),
                 1);
    }

    void different_shard_count_is_an_error()
    {
        ImportableHomes homes(
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
        homes.edit(1, u"repository/conf/analytics/analytics-config.xml"_s, u"<shardCount>6"_s,
                   u"<shardCount>8"_s);
        QCOMPARE(issueTexts(*importHomes(homes.opened), Severity::Error),
                 {uR"(import.index: node2: the number of shards is "8", but "6" on node1)"_s});
    }

    void port_offset_from_a_system_property_is_an_error_instead_of_0()
    {
        ImportableHomes homes(
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
        homes.edit(1, u"repository/conf/carbon.xml"_s, u"<Offset>0"_s, u"<Offset>${port.offset}"_s);
        const Result<ImportedCluster> imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QCOMPARE(issueTexts(*imported, Severity::Error).size(), 1);
        const Issue first =
            validate(planFromJson(planToJson(imported->plan), {}).value(), homes.profile).first();
        QCOMPARE(first.severity, Severity::Error);
        QCOMPARE(first.where, u"nodes/1/portOffset"_s);
    }

    void product_is_recognised_despite_a_custom_server_name()
    {
        ImportableHomes homes(
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2is-analytics-5.4.0"_s));
        homes.edited[0]->files.insert(u"bin/version.txt"_s,
                                      "WSO2 Identity Server Analytics v5.4.0-SNAPSHOT\n");
        homes.edit(0, u"repository/conf/carbon.xml"_s, u"<Name>[^<]*"_s, u"<Name>Ours"_s);
        const Result<RecognisedPack> pack = recognisePack(*homes.edited[0], homes.plan.product);
        QVERIFY_OK(pack);
        QVERIFY(pack->profile != nullptr);
        QCOMPARE(pack->profile->id, homes.plan.product);
    }

    void low_port_offset_is_reported_only_for_integrator_packs()
    {
        for (const QString &product : {u"wso2ei-6.1.1"_s, u"wso2is-analytics-5.5.0"_s}) {
            ClusterPlan plan = test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, product);
            plan.nodes[0].portOffset = 0;
            QCOMPARE(std::ranges::count(validate(plan, profileById(product)),
                                        u"node.offset.below-stock"_s, &Issue::id),
                     product.startsWith("wso2ei"_L1) ? 1 : 0);
        }
    }

    void standalone_server_has_no_error()
    {
        ImportableHomes homes(
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
        homes.edited[0]->files.remove(u"repository/conf/axis2/axis2.xml"_s);
        homes.opened.homes.pop_back();
        // Clustering is now off, but high-availability mode is still on. The import must report
        // this contradiction as an error.
        QVERIFY(!issueTexts(*importHomes(homes.opened), Severity::Error).isEmpty());
        homes.edited[0]->files.remove(u"repository/conf/event-processor.xml"_s);
        const Result<ImportedCluster> imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QCOMPARE(issueTexts(*imported, Severity::Error), QStringList());
        QCOMPARE(issueTexts(*imported, Severity::Hint).filter(u"import."_s),
                 {u"import.standalone: node1 is a standalone server"_s});
        QVERIFY_ERROR(checkSshDeploymentSupport(imported->plan), u"standalone"_s);
        // A deployment of the imported plan leaves the server standalone.
        for (const Issue &issue : validate(imported->plan, homes.profile))
            QVERIFY2(issue.severity != Severity::Error, qPrintable(issue.id));
        const Result<ChangeSet> changes =
            applyPlan(*homes.profile, imported->plan, imported->plan.nodes[0],
                      test::kPasswordsInConfigFiles, *homes.edited[0]);
        QVERIFY_OK(changes);
        for (const FileChange &file : changes->files)
            QVERIFY2(file.changes.isEmpty(), qPrintable(file.path));
    }

    void third_member_of_an_ha_pair_is_left_unchanged()
    {
        ClusterPlan plan =
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2is-analytics-5.5.0"_s);
        NodePlan thirdNode = plan.nodes.last();
        thirdNode.id = u"third"_s;
        thirdNode.ip = u"192.0.2.23"_s;
        thirdNode.home = u"/srv/third"_s;
        plan.nodes.append(thirdNode);
        ImportableHomes homes(plan);
        const QString axis2 = u"repository/conf/axis2/axis2.xml"_s;
        homes.edited[2]->files = {{axis2, homes.bytes(2, axis2)}};
        // On the third server, only axis2.xml is configured. No node enables <static-quorum> yet,
        // so the import takes that server for a half-configured node and adds it to the plan.
        QCOMPARE(importHomes(homes.opened)->plan.nodes.size(), 3);

        for (const qsizetype node : {0, 1})
            homes.edit(
                node, u"repository/conf/analytics/analytics-config.xml"_s,
                u"(?s)<static-quorum.*</static-quorum>|(?=</analytics-dataservice-configuration>)"_s,
                u"<static-quorum enabled=\"true\"/>"_s);
        const Result<ImportedCluster> imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QCOMPARE(issueTexts(*imported, Severity::Error), QStringList());
        QCOMPARE(imported->plan.nodes.size(), 2);
        const Result<ChangeSet> changes =
            applyPlan(*homes.profile, imported->plan, imported->plan.nodes[0],
                      test::kPasswordsInConfigFiles, *homes.edited[0]);
        QVERIFY_OK(changes);
        for (const FileChange &file : changes->files)
            QVERIFY2(file.changes.isEmpty(), qPrintable(file.path));
    }
};

const test::Registration<TestUnusualHomes> registration;

} // namespace das::tst_unusualhomes

#include "tst_unusualhomes.moc"
