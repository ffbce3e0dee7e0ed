#include "base/plan/databases.h"
#include "base/plan/planjson.h"
#include "base/profile/profilecatalog.h"
#include "base/support/languages.h"
#include "operate/import/importhomes.h"
#include "setup/change/planapplier.h"
#include "support/guideplan.h"
#include "support/importablehomes.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/testmain.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace das::tst_importhomes {

using test::EditedPack;
using test::ImportableHomes;

namespace {

constexpr qsizetype kReceiver1Index = 0;
constexpr qsizetype kReceiver2Index = 1;
constexpr qsizetype kAnalyzer2Index = 3;

/// Returns the seven-node plan from WSO2's guide, with folders such as
/// /home/receiver1/wso2das-3.0.0.
ClusterPlan sevenNodePlan()
{
    ClusterPlan plan =
        test::samplePlanWithWso2GuideHomes(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.connection().urlOptions.clear();
    return plan;
}

QString issueText(const Issue &issue)
{
    return issue.id + u' ' + issue.where + u' ' + issue.message + u' ' + issue.detail + u' ' +
           issue.fix.label + u' ' + issue.place.file;
}

QStringList issueText(const QList<Issue> &issues)
{
    QStringList texts;
    for (const Issue &issue : issues)
        texts.append(issueText(issue));
    return texts;
}

/// Returns the ID and plan key of each issue, such as "import.domain cluster/domain".
QStringList issueIdsAndKeys(const ImportedCluster &imported)
{
    QStringList issueIds;
    for (const Issue &issue : imported.issues)
        issueIds.append(issue.id + u' ' + issue.where);
    return issueIds;
}

int lineNumberOfMatch(const QByteArray &bytes, const QString &pattern)
{
    const QString text = QString::fromLatin1(bytes);
    const QRegularExpressionMatch match = QRegularExpression(pattern).match(text);
    return match.hasMatch()
               ? 1 + static_cast<int>(QStringView(text).first(match.capturedStart()).count(u'\n'))
               : -1;
}

const QString kConfFolder = u"repository/conf/"_s;
const QString kAxis2Xml = kConfFolder + u"axis2/axis2.xml"_s;
const QString kCarbonXml = kConfFolder + u"carbon.xml"_s;
const QString kRegistryXml = kConfFolder + u"registry.xml"_s;
const QString kUserMgtXml = kConfFolder + u"user-mgt.xml"_s;
const QString kMasterDatasources = kConfFolder + u"datasources/master-datasources.xml"_s;
const QString kMetricsDatasources = kConfFolder + u"datasources/metrics-datasources.xml"_s;
const QString kAnalyticsDatasources = kConfFolder + u"datasources/analytics-datasources.xml"_s;
const QString kAnalyticsConfig = kConfFolder + u"analytics/analytics-config.xml"_s;
const QString kEventProcessorXml = kConfFolder + u"event-processor.xml"_s;
const QString kSparkDefaults = kConfFolder + u"analytics/spark/spark-defaults.conf"_s;

} // namespace

class TestImportHomes : public QObject {
    Q_OBJECT

private slots:
    void importing_configured_homes_reproduces_the_plan()
    {
        const ImportableHomes homes(sevenNodePlan());
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QCOMPARE(planToJson(imported->plan), planToJson(test::asImported(homes.plan)));
        for (const Issue &issue : imported->issues)
            QVERIFY2(issue.severity != Severity::Error, qPrintable(issueText(issue)));
    }

    void non_default_values_are_imported_data()
    {
        QTest::addColumn<QString>("product");
        for (const ProductProfile &profile : builtInProfiles())
            QTest::newRow(qPrintable(profile.id)) << profile.id;
    }

    void non_default_values_are_imported()
    {
        QFETCH(QString, product);
        ClusterPlan plan = test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, product);
        plan.connection().host = u"db.example.org"_s;
        plan.connection().port = 3307;
        plan.connection().user = u"das & co"_s;
        plan.connection().urlOptions = u"autoReconnect=true&useSSL=false"_s;
        plan.connection().driverClass = u"com.mysql.cj.jdbc.Driver"_s;
        plan.deploymentSync.url = u"https://svn.example.org/a?b&c"_s;
        plan.deploymentSync.appendTenantId = false;
        plan.deploymentSync.autoCommitNodeId = plan.nodes[1].id;
        plan.cluster.domain = u"wso2.\u00e4\u20ac"_s;
        plan.spark.symbolicLink = u"/srv/a b/c"_s;
        plan.eventProcessor.persistsState = profileById(product)->traits.supportsHaPersistence;
        plan.nodes[0].port = 4010;
        plan.nodes[0].portOffset += 2;
        ImportableHomes homes(plan);
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QCOMPARE(planToJson(imported->plan), planToJson(test::asImported(plan)));

        plan.deploymentSync = {};
        plan.spark.symbolicLink.clear();
        const auto importOfMinimalPlan = importHomes(ImportableHomes(plan).opened);
        QVERIFY_OK(importOfMinimalPlan);
        QCOMPARE(planToJson(importOfMinimalPlan->plan), planToJson(test::asImported(plan)));
    }

    void missing_file_in_a_home_is_reported()
    {
        ImportableHomes homes(sevenNodePlan());
        homes.edited[kAnalyzer2Index]->missing.append(kRegistryXml);
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        const QStringList issueIds = issueIdsAndKeys(*imported);
        QVERIFY(issueIds.contains(u"import.file.missing nodes/3"_s));
        ClusterPlan plan = test::asImported(homes.plan);
        // The import cannot find this node's local database, because only registry.xml names it and
        // that file is missing.
        plan.nodes[kAnalyzer2Index].database.clear();
        QCOMPARE(imported->plan, plan);
    }

    void each_mismatch_is_reported_without_other_issues_data()
    {
        QTest::addColumn<qsizetype>("node");
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("rule");
        QTest::addColumn<QString>("line");

        const auto addRow = [](const char *name, qsizetype node, const QString &file,
                               const QString &pattern, const QString &after, const QString &rule,
                               const QString &line = {}) {
            QTest::newRow(name) << node << file << pattern << after << rule
                                << (line.isEmpty() ? QRegularExpression::escape(after) : line);
        };
        addRow("domain", kAnalyzer2Index, kAxis2Xml, u"wso2\\.qa\\.das\\.domain"_s, u"wso2.other"_s,
               u"import.domain"_s);
        addRow(
            "member missing", kAnalyzer2Index, kAxis2Xml,
            u"<member>\\s*<hostName>192\\.0\\.2\\.26</hostName>\\s*<port>4000</port>\\s*</member>"_s,
            u"<!-- -->"_s, u"import.member.missing"_s, u"<members>"_s);
        addRow("member unknown", kAnalyzer2Index, kAxis2Xml, u"</members>"_s,
               u"<member><hostName>10.0.0.1</hostName><port>4000</port></member></members>"_s,
               u"import.member.unknown"_s);
        addRow("loopback member from the original file", kAnalyzer2Index, kAxis2Xml, u"<members>"_s,
               u"<members>\n<member><hostName>127.0.0.1</hostName><port>4000</port></member>"_s,
               u"import.member.loopback"_s, u"127\\.0\\.0\\.1</hostName>"_s);
        addRow("clustering off", kAnalyzer2Index, kAxis2Xml, u"enable=\"true\""_s,
               u"enable=\"false\""_s, u"import.clustering.off"_s);
        addRow("multicast", kAnalyzer2Index, kAxis2Xml, u">wka<"_s, u">multicast<"_s,
               u"import.clustering.scheme"_s);
        addRow("database", kAnalyzer2Index, kMasterDatasources, u"/regdb<"_s, u"/regdb2<"_s,
               u"import.database"_s);
        addRow("local database of another node", kAnalyzer2Index, kMasterDatasources,
               u"/dasanalyzer2<"_s, u"/dasanalyzer1<"_s, u"node.database.shared"_s);
        addRow("MySQL host", kAnalyzer2Index, kMasterDatasources, u"192\\.0\\.2\\.53:3306/userdb"_s,
               u"192.0.2.54:3306/userdb"_s, u"import.mysql.host"_s);
        addRow("MySQL port", kAnalyzer2Index, kMetricsDatasources, u":3306/"_s, u":3307/"_s,
               u"import.mysql.port"_s);
        addRow("MySQL user", kAnalyzer2Index, kMetricsDatasources, u"<username>root"_s,
               u"<username>das"_s, u"import.mysql.user"_s);
        addRow("URL options", kAnalyzer2Index, kMasterDatasources, u"/userdb<"_s,
               u"/userdb?useSSL=false<"_s, u"import.mysql.options"_s);
        addRow("password in the URL", kAnalyzer2Index, kMasterDatasources, u"/userdb<"_s,
               u"/userdb?password=hunter2<"_s, u"mysql.url-options.secret"_s);
        addRow("placeholder of the guide", kAnalyzer2Index, kMasterDatasources,
               u"jdbc:mysql://192\\.0\\.2\\.53:3306/userdb"_s,
               u"jdbc:mysql://[MySQL DB url]:[port]/userdb"_s, u"import.database.url"_s);
        addRow("URL of another form", kAnalyzer2Index, kMasterDatasources,
               u"jdbc:mysql://192\\.0\\.2\\.53:3306/userdb"_s,
               u"jdbc:mysql://root:hunter2@192.0.2.53:3306/userdb"_s, u"import.database.url"_s);
        addRow("user in the vault", kAnalyzer2Index, kMetricsDatasources, u"<username>root"_s,
               u"<username svns:secretAlias=\"a\">x"_s, u"import.vault"_s);
        addRow("driver class", kAnalyzer2Index, kMetricsDatasources,
               u"com\\.mysql\\.jdbc\\.Driver"_s, u"com.mysql.cj.jdbc.Driver"_s,
               u"import.mysql.driver"_s);
        addRow("H2 for the metrics", kAnalyzer2Index, kMetricsDatasources,
               u"jdbc:mysql://192\\.0\\.2\\.53:3306/metrics"_s, u"jdbc:h2:repository/database/M"_s,
               u"import.database.own-file"_s);
        addRow("H2 for the shared user database", kAnalyzer2Index, kMasterDatasources,
               u"jdbc:mysql://192\\.0\\.2\\.53:3306/userdb"_s, u"jdbc:h2:repository/database/U"_s,
               u"import.database.embedded"_s);
        addRow("datasource missing", kAnalyzer2Index, kUserMgtXml, u"jdbc/WSO2_DAS_UM"_s,
               u"jdbc/Nothing"_s, u"import.datasource.missing"_s);
        addRow("users in the local database", kAnalyzer2Index, kUserMgtXml, u"jdbc/WSO2_DAS_UM"_s,
               u"jdbc/WSO2CarbonDB"_s, u"import.database.local"_s);
        addRow("mount missing", kAnalyzer2Index, kRegistryXml,
               u"(?s)<mount path=\"/_system/config\"[^>]*>\\s*<instanceId>gov.*?</mount>"_s,
               u"<!-- -->"_s, u"import.mount.missing"_s, u"<wso2registry>"_s);
        addRow("mount elsewhere", kAnalyzer2Index, kRegistryXml, u"<targetPath>/_system/config<"_s,
               u"<targetPath>/_system/das<"_s, u"import.mount.target"_s);
        addRow("mount of an unknown instance", kAnalyzer2Index, kRegistryXml,
               u"(<mount path=\"/_system/config\"[^>]*>\\s*)<instanceId>gov<"_s,
               u"<mount path=\"/_system/config\" overwrite=\"true\">\n<instanceId>registry<"_s,
               u"import.mount.broken"_s, u"<instanceId>registry<"_s);
        addRow("datasource twice", kAnalyzer2Index, kMasterDatasources, u"</datasources>"_s,
               u"<datasource><name>WSO2_DAS_UM</name></datasource></datasources>"_s,
               u"import.datasource.twice"_s);
        addRow("space after the datasource name", kAnalyzer2Index, kUserMgtXml,
               u"jdbc/WSO2_DAS_UM"_s, u"jdbc/WSO2_DAS_UM "_s, u"import.datasource.missing"_s);
        addRow("misspelled dataSource property", kAnalyzer2Index, kUserMgtXml,
               u"<Property name=\"dataSource\">"_s, u"<Property name=\"datasource\">"_s,
               u"import.datasource.unnamed"_s, u"<Configuration>"_s);
        addRow("second host name", kAnalyzer2Index, kCarbonXml, u"</Server>"_s,
               u"<HostName>later</HostName></Server>"_s, u"import.value.twice"_s);
        addRow("Spark master of another version", kAnalyzer2Index, kSparkDefaults,
               u"(?m)^carbon\\.spark\\.master\\s+local"_s, u"carbon.spark.master carbon"_s,
               u"import.spark.master"_s, u"carbon\\.spark\\.master carbon"_s);
        addRow("no space between Spark key and value", kAnalyzer2Index, kSparkDefaults,
               u"(?m)^carbon\\.spark\\.master\\.count\\s+2"_s,
               u"carbon.spark.master.count 2\ncarbon.spark.master.count2"_s,
               u"import.spark.blank"_s, u"carbon\\.spark\\.master\\.count2"_s);
        addRow("second committer", kAnalyzer2Index, kCarbonXml, u"<AutoCommit>false"_s,
               u"<AutoCommit>true"_s, u"import.sync.commit"_s);
        addRow("no committer", kReceiver1Index, kCarbonXml, u"<AutoCommit>true"_s,
               u"<AutoCommit>false"_s, u"sync.commit-node.missing"_s);
        addRow("synchronizer off", kAnalyzer2Index, kCarbonXml, u"<Enabled>true"_s,
               u"<Enabled>false"_s, u"import.sync"_s);
        addRow("no checkout", kAnalyzer2Index, kCarbonXml, u"<AutoCheckout>true"_s,
               u"<AutoCheckout>false"_s, u"import.sync.checkout"_s);
        addRow("other repository", kAnalyzer2Index, kCarbonXml, u"das300rc_repo"_s, u"other_repo"_s,
               u"import.sync.url"_s);
        addRow("password in the repository's URL", kAnalyzer2Index, kCarbonXml,
               u"https://svn\\.example"_s, u"https://das:hunter2@svn.example"_s,
               u"import.sync.url"_s);
        addRow("other Subversion user", kAnalyzer2Index, kCarbonXml, u"<SvnUser>das<"_s,
               u"<SvnUser>jo<"_s, u"import.sync.user"_s);
        addRow("tenant ID not appended to the SVN URL", kAnalyzer2Index, kCarbonXml,
               u"<SvnUrlAppendTenantId>true"_s, u"<SvnUrlAppendTenantId>false"_s,
               u"import.sync.tenant"_s);
        addRow("no host name", kAnalyzer2Index, kCarbonXml, u"<HostName>[^<]*</HostName>"_s,
               u"<!-- -->"_s, u"node.host-name.missing"_s, u"<Server "_s);
        addRow("offset is no number", kAnalyzer2Index, kCarbonXml, u"<Offset>0"_s, u"<Offset>a"_s,
               u"import.value"_s);
        addRow("symbolic link", kAnalyzer2Index, kSparkDefaults,
               u"(?m)^carbon\\.das\\.symbolic\\.link(.*)/home/das_symlink"_s,
               u"carbon.das.symbolic.link /home/other"_s, u"import.spark.link"_s);
        addRow("Spark masters", kAnalyzer2Index, kSparkDefaults,
               u"(?m)^carbon\\.spark\\.master\\.count\\s+2"_s, u"carbon.spark.master.count 1"_s,
               u"import.spark.master-count"_s);
        addRow("store", kAnalyzer2Index, kAnalyticsConfig, u"hbase\\.HBaseAnalyticsRecordStore"_s,
               u"rdbms.RDBMSAnalyticsRecordStore"_s, u"import.store.kind"_s);
        addRow("quorum", kAnalyzer2Index, kAnalyticsDatasources, u",hbase3.example.com<"_s,
               u",hbase4.example.com<"_s, u"import.hbase.quorum"_s);
        addRow("HBase master", kAnalyzer2Index, kAnalyticsDatasources,
               u"<value>hbase1.example.com:60000"_s, u"<value>hbase2.example.com:60000"_s,
               u"import.hbase.master"_s);
        addRow("HDFS", kAnalyzer2Index, kAnalyticsDatasources, u"hdfs://hbase1.example.com:9000"_s,
               u"hdfs://hbase1.example.com:9001"_s, u"import.hdfs.url"_s);
        addRow(
            "provider in a comment", kAnalyzer2Index, kAnalyticsDatasources,
            u"<provider>org\\.wso2\\.carbon\\.datasource\\.reader\\.hadoop\\.HBaseDataSourceReader</provider>"_s,
            u"<!-- -->"_s, u"import.provider.missing"_s, u"<providers>"_s);
        addRow("receiver without HA", kReceiver2Index, kEventProcessorXml,
               u"name=\"HA\" enable=\"true\""_s, u"name=\"HA\" enable=\"false\""_s,
               u"import.ha.off"_s);
        addRow("HA address", kReceiver2Index, kEventProcessorXml, u"<hostName>192\\.0\\.2\\.21<"_s,
               u"<hostName>0.0.0.0<"_s, u"import.ha.host"_s);
    }

    void each_mismatch_is_reported_without_other_issues()
    {
        QFETCH(qsizetype, node);
        QFETCH(QString, file);
        QFETCH(QString, pattern);
        QFETCH(QString, after);
        QFETCH(QString, rule);
        QFETCH(QString, line);
        ImportableHomes homes(sevenNodePlan());
        static const QStringList baselineIssues = issueText(importHomes(homes.opened)->issues);
        homes.edit(node, file, pattern, after);
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);

        // Compare only errors and warnings. Changing a database URL also causes a hint about the
        // cacheId in registry.xml, which is not under test here.
        QList<Issue> errorsAndWarnings = imported->issues;
        errorsAndWarnings.removeIf(
            [](const auto &candidate) { return candidate.severity == Severity::Hint; });
        QStringList newIssues = issueText(errorsAndWarnings);
        for (const QString &baselineIssue : baselineIssues)
            newIssues.removeOne(baselineIssue);
        // In the data row "misspelled dataSource property", the import also reports that the two
        // analyzers now have different settings. Ignore that second issue.
        newIssues.removeIf(
            [](const QString &texts) { return texts.contains("datasource is set"_L1); });
        QVERIFY2(newIssues.size() == 1, qPrintable(newIssues.join(u'\n')));
        const auto issue = std::ranges::find_if(imported->issues, [&](const auto &candidate) {
            return issueText(candidate) == newIssues.first();
        });
        QCOMPARE(issue->id, rule);
        static const QStringList warnings{u"import.value.twice"_s, u"import.member.missing"_s,
                                          u"import.database.own-file"_s,
                                          u"node.host-name.missing"_s};
        QVERIFY(issue->severity == (warnings.contains(rule) ? Severity::Warning : Severity::Error));
        QVERIFY(!issue->fix.label.isEmpty());
        QCOMPARE(issue->place.file, homes.edited[node]->describe(file));
        QCOMPARE(issue->place.line, lineNumberOfMatch(homes.bytes(node, file), line));

        const QString issuesAndPlanText =
            issueText(imported->issues).join(u' ') + QString::fromUtf8(planToJson(imported->plan));
        for (const QString &password : {u"db-secret"_s, u"svn-secret"_s, u"hunter2"_s})
            QVERIFY2(!issuesAndPlanText.contains(password), qPrintable(issuesAndPlanText));
    }

    void password_is_removed_from_an_imported_url()
    {
        ImportableHomes homes(sevenNodePlan());
        homes.replaceOnAllNodes(
            u"repository/conf/datasources/metrics-datasources.xml"_s, u"jdbc:mysql://[^<]*"_s,
            u"jdbc:sqlserver://;serverName=h;password=hunter2;databaseName=m"_s);
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QCOMPARE(jdbcUrl(imported->plan, imported->plan.databases.metrics),
                 u"jdbc:sqlserver://;serverName=h;databaseName=m"_s);
        QVERIFY(issueIdsAndKeys(*imported).join(u' ').contains(u"mysql.url-options.secret"_s));
        QVERIFY(!planToJson(imported->plan).contains("hunter2"));
        QVERIFY(!issueText(imported->issues).join(u' ').contains(u"hunter2"_s));
    }

    void imported_and_untouched_settings_are_listed()
    {
        ImportableHomes homes(sevenNodePlan());
        for (const qsizetype node : {kReceiver1Index, kAnalyzer2Index})
            homes.edit(node, kCarbonXml, u"</Server>"_s,
                       u"<Security><KeyStore><Location>orders.jks</Location></KeyStore></Security>"
                       "</Server>"_s);
        homes.replaceOnAllNodes(kMasterDatasources, u"<maxActive>50<"_s, u"<maxActive>200<"_s);
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QStringList untouchedSettings;
        for (const ImportSummaryRow &setting : imported->settings) {
            const QStringList texts{setting.name, setting.value, setting.nodes, setting.file};
            if (!setting.isPlanned)
                untouchedSettings.append(texts.join(u" | "_s));
        }
        const QStringList expected{
            u"the keystore | orders.jks | receiver1, analyzer2 | carbon.xml"_s,
            u"maxActive (WSO2_CARBON_DB) | 200 | all 7 | master-datasources.xml"_s,
            u"maxActive (WSO2_DAS_REG) | 200 | all 7 | master-datasources.xml"_s,
            u"maxActive (WSO2_DAS_UM) | 200 | all 7 | master-datasources.xml"_s};
        QCOMPARE(untouchedSettings.join(u'\n'), expected.join(u'\n'));
        const ImportSummaryRow domain{u"the cluster domain"_s, homes.plan.cluster.domain,
                                      u"all 7"_s, u"axis2.xml"_s, true};
        QVERIFY(imported->settings.contains(domain));

        useLanguage(u"ar"_s, BidiIsolation::On);
        const auto importWithArabicTranslation = importHomes(homes.opened);
        useLanguage(u"en"_s);
        QVERIFY_OK(importWithArabicTranslation);
        QCOMPARE(importWithArabicTranslation->settings.size(), imported->settings.size());
    }

    void members_limited_to_one_role_are_not_an_issue()
    {
        ClusterPlan plan = sevenNodePlan();
        plan.cluster.wellKnownMembers = Role::Receiver;
        const auto imported = importHomes(ImportableHomes(plan).opened);
        QVERIFY_OK(imported);
        QCOMPARE(planToJson(imported->plan), planToJson(test::asImported(plan)));
        QVERIFY(!issueIdsAndKeys(*imported).join(u' ').contains(u"import.member"_s));
    }

    void secure_vault_use_is_detected()
    {
        ClusterPlan plan = sevenNodePlan();
        ImportableHomes homes(plan);
        homes.replaceOnAllNodes(kMetricsDatasources, u"<password>[^<]*"_s,
                                u"<password svns:secretAlias=\"Metrics\">password"_s);
        plan.cluster.usesSecureVault = true;
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QCOMPARE(planToJson(imported->plan), planToJson(test::asImported(plan)));
        QVERIFY(!issueIdsAndKeys(*imported).contains(u"import.vault.use cluster/secureVault"_s));
        for (const auto &[path, bytes] :
             QMap(homes.edited[kReceiver1Index]->files).asKeyValueRange())
            homes.edited[kReceiver1Index]->files[path] =
                QByteArray(bytes).replace("svns:secretAlias", "a");
        const auto importWithoutAliases = importHomes(homes.opened);
        QVERIFY_OK(importWithoutAliases);
        QVERIFY(importWithoutAliases->plan.cluster.usesSecureVault);
        QVERIFY(issueIdsAndKeys(*importWithoutAliases)
                    .contains(u"import.vault.use cluster/secureVault"_s));
    }

    void one_deviating_node_does_not_change_the_plan()
    {
        ImportableHomes homes(sevenNodePlan());
        homes.edit(kReceiver1Index, kAxis2Xml, u"wso2\\.qa\\.das\\.domain"_s, u"wso2.other"_s);
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QCOMPARE(imported->plan, test::asImported(homes.plan));
    }

    void node_with_an_empty_member_list_gets_missing_member_errors()
    {
        ImportableHomes homes(sevenNodePlan());
        homes.edit(kReceiver1Index, kAxis2Xml, u"(?s)<members>.*?</members>"_s,
                   u"<members></members>"_s);
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        const auto missingMemberCount =
            std::ranges::count_if(imported->issues, [](const auto &candidate) {
                return candidate.id == "import.member.missing"_L1 &&
                       candidate.severity == Severity::Error;
            });
        QCOMPARE(missingMemberCount, homes.plan.nodes.size() - 1);
    }

    void loopback_address_is_reported_with_file_and_line()
    {
        ImportableHomes homes(sevenNodePlan());
        homes.edit(kAnalyzer2Index, kAxis2Xml, u"localMemberHost\">192\\.0\\.2\\.23"_s,
                   u"localMemberHost\">127.0.0.1"_s);
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        const auto issue = std::ranges::find_if(imported->issues, [](const auto &candidate) {
            return candidate.id == "node.ip.loopback"_L1;
        });
        QVERIFY(issue != imported->issues.end());
        QCOMPARE(issue->place.file, homes.edited[kAnalyzer2Index]->describe(kAxis2Xml));
        QCOMPARE(issue->place.line, lineNumberOfMatch(homes.bytes(kAnalyzer2Index, kAxis2Xml),
                                                      u"localMemberHost\">127"_s));
    }

    void whitespace_line_endings_and_comments_do_not_affect_the_import()
    {
        ImportableHomes homes(sevenNodePlan());
        homes.edit(kAnalyzer2Index, kAxis2Xml, u"<parameter name=\"domain\">"_s,
                   u"<parameter\n   name = 'domain'  >"_s);
        homes.edit(kAnalyzer2Index, kAxis2Xml, u"enable=\"true\""_s, u"enable = ' true '"_s);
        homes.edit(kAnalyzer2Index, kAxis2Xml, u"<hostName>"_s, u"<hostName>\n\t "_s);
        homes.edit(kAnalyzer2Index, kCarbonXml, u"<Offset>"_s, u"<!-- d\u00e9calage --><Offset>"_s);
        homes.edit(kAnalyzer2Index, kMasterDatasources, u"<url>jdbc:mysql:"_s,
                   u"<url>jdbc:<!-- -->mysql:"_s);
        homes.edit(kAnalyzer2Index, kSparkDefaults, u"(?m)^carbon\\.spark\\.master\\.count\\s+2"_s,
                   u"  carbon.spark.master.count : \\\n   2"_s);
        for (const QString &file :
             {kAxis2Xml, kCarbonXml, kRegistryXml, kMasterDatasources, kSparkDefaults}) {
            QByteArray bytes = homes.bytes(kAnalyzer2Index, file);
            bytes.replace("\r\n", "\n").replace("\n", "\r\n");
            homes.edited[kAnalyzer2Index]->files.insert(file, bytes);
        }
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QCOMPARE(imported->plan, test::asImported(homes.plan));
        for (const Issue &issue : imported->issues)
            QVERIFY2(issue.severity != Severity::Error, qPrintable(issueText(issue)));
    }

    void duplicate_xml_element_is_read_the_way_the_server_reads_it()
    {
        ImportableHomes homes(sevenNodePlan());
        homes.edit(kAnalyzer2Index, kAxis2Xml, u"<parameter name=\"domain\">"_s,
                   u"<parameter name=\"domain\">first</parameter><parameter name=\"domain\">"_s);
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QCOMPARE(imported->plan, test::asImported(homes.plan));
    }

    void unused_hbase_datasource_is_reported()
    {
        ImportableHomes homes(sevenNodePlan());
        for (const auto &home : std::as_const(homes.edited))
            home->files.remove(kAnalyticsConfig);
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        const auto unusedDatasourceIssueCount =
            std::ranges::count_if(imported->issues, [](const auto &candidate) {
                return candidate.id == "import.datasource.unused"_L1;
            });
        QCOMPARE(unusedDatasourceIssueCount, homes.plan.nodes.size());
        QVERIFY(imported->plan.eventStore.kind == EventStoreKind::Database);
    }

    void unconfigured_homes_are_reported_as_original_data()
    {
        QTest::addColumn<QString>("product");
        for (const ProductProfile &profile : builtInProfiles())
            QTest::newRow(qPrintable(profile.id)) << profile.id;
    }

    void unconfigured_homes_are_reported_as_original()
    {
        QFETCH(QString, product);
        const test::StandInPack pack(product);
        OpenedInstallations opened;
        opened.profile = profileById(product);
        for (const QString &home : {u"/srv/a/das"_s, u"/srv/b/das"_s})
            opened.homes.push_back({home, std::make_unique<EditedPack>(pack, home)});
        const auto imported = importHomes(opened);
        QVERIFY_OK(imported);
        QCOMPARE(imported->plan.nodes[0].id, u"a"_s);
        QCOMPARE(imported->plan.nodes[1].id, u"b"_s);
        QCOMPARE(issueIdsAndKeys(*imported),
                 (QStringList{u"import.home.stock nodes/0"_s, u"import.home.stock nodes/1"_s}));
        QCOMPARE(imported->issues[0].place.file, u"/srv/a/das"_s);
    }

    void unconfigured_home_does_not_affect_the_cluster_settings()
    {
        ImportableHomes homes(sevenNodePlan());
        homes.edited[kAnalyzer2Index]->files.clear();
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        ClusterPlan plan = test::asImported(homes.plan);
        plan.nodes[kAnalyzer2Index] = imported->plan.nodes[kAnalyzer2Index];
        QCOMPARE(imported->plan, plan);
        QCOMPARE(imported->plan.nodes[kAnalyzer2Index].id, u"analyzer2"_s);
        QVERIFY(imported->plan.nodes[kAnalyzer2Index].ip.isEmpty());
        const QStringList issueIds = issueIdsAndKeys(*imported);
        QVERIFY(issueIds.contains(u"import.member.unknown nodes/0"_s));
        QCOMPARE(issueIds.filter(u" nodes/3"_s), QStringList{u"import.home.stock nodes/3"_s});
    }

    /// WSO2's guide for seven nodes contains mistakes that an import must report: an incomplete
    /// member list, unchanged record stores, disabled high availability, and a duplicated port in
    /// the <cacheId> of registry.xml.
    void mistakes_in_the_seven_node_guide_are_reported()
    {
        ImportableHomes homes(sevenNodePlan());
        for (qsizetype node = 0; node < homes.edited.size(); ++node) {
            homes.edited[node]->files.remove(kAnalyticsConfig);
            homes.edited[node]->files.remove(kEventProcessorXml);
            homes.edit(node, kRegistryXml, u"192\\.0\\.2\\.53:3306/"_s, u"192.0.2.53:3306:3306/"_s);
        }
        homes.edit(kReceiver1Index, kAxis2Xml,
                   u"<member>\\s*<hostName>192\\.0\\.2\\.26<[^z]*?</member>"_s, u"<!-- -->"_s);
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        const QStringList issueIds = issueIdsAndKeys(*imported);
        QCOMPARE(issueIds.filter(u"import.member"_s),
                 QStringList{u"import.member.missing nodes/0"_s});
        QCOMPARE(issueIds.filter(u"import.ha"_s),
                 (QStringList{u"import.ha.off nodes/0"_s, u"import.ha.off nodes/1"_s}));
        QCOMPARE(issueIds.filter(u"import.datasource.unused"_s).size(), 7);
        QCOMPARE(issueIds.filter(u"import.mount.cache-id"_s).size(), 7);
        QVERIFY(issueIds.contains(u"import.database.embedded nodes/6"_s));
        QCOMPARE(imported->plan.pattern, Pattern::FullyDistributed);
    }

    /// WSO2's guide for two nodes contains mistakes that an import must report: single-node mode
    /// stays enabled, the <cacheId> in registry.xml names localhost, and no space separates
    /// carbon.das.symbolic.link from its value.
    void mistakes_in_the_two_node_guide_are_reported()
    {
        const QString confFolder = u"wso2/analytics/conf/"_s;
        ImportableHomes homes(
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2ei-6.2.0"_s));
        for (qsizetype node = 0; node < homes.edited.size(); ++node) {
            homes.edit(node, confFolder + u"event-processor.xml"_s,
                       u"name=\"Single\" enable=\"false\""_s, u"name=\"Single\" enable=\"true\""_s);
            homes.edit(node, confFolder + u"registry.xml"_s, u"192\\.0\\.2\\.53:"_s,
                       u"localhost:"_s);
            homes.edit(node, confFolder + u"analytics/spark/spark-defaults.conf"_s,
                       u"(?m)^carbon\\.das\\.symbolic\\.link\\s+"_s, u"carbon.das.symbolic.link"_s);
        }
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        QStringList issueIds = issueIdsAndKeys(*imported);
        issueIds.removeIf([](const QString &rule) { return rule.startsWith("import.change "_L1); });
        QCOMPARE(
            issueIds.filter(u"import."_s),
            (QStringList{u"import.ha.off nodes/0"_s, u"import.ha.off nodes/1"_s,
                         u"import.spark.blank nodes/0"_s, u"import.spark.blank nodes/1"_s,
                         u"import.mount.cache-id nodes/0"_s, u"import.mount.cache-id nodes/1"_s}));
        QCOMPARE(imported->plan.pattern, Pattern::MinimumHa);
        QVERIFY(imported->issues.first().detail.contains(u"\"Single\""_s));
    }

    void node_ids_come_from_the_folder_names_data()
    {
        QTest::addColumn<QStringList>("homes");
        QTest::addColumn<QStringList>("ids");
        QTest::newRow("own folder") << QStringList{u"/srv/receiver1"_s, u"/srv/indexer 1"_s}
                                    << QStringList{u"receiver1"_s, u"indexer-1"_s};
        QTest::newRow("parent folder") << QStringList{u"/a/wso2das-3.0.0"_s, u"/b/wso2das-3.0.0"_s}
                                       << QStringList{u"a"_s, u"b"_s};
        QTest::newRow("no folder name is unique")
            << QStringList{u"/a/x/das"_s, u"/b/x/DAS"_s, u"/a/y/das"_s}
            << QStringList{u"node1"_s, u"node2"_s, u"node3"_s};
        QTest::newRow("single node")
            << QStringList{u"/srv/one/wso2das-3.0.0"_s} << QStringList{u"one"_s};
    }

    void node_ids_come_from_the_folder_names()
    {
        QFETCH(QStringList, homes);
        QFETCH(QStringList, ids);
        const test::StandInPack pack(u"wso2das-3.0.0"_s);
        OpenedInstallations opened;
        opened.profile = profileById(u"wso2das-3.0.0"_s);
        for (const QString &home : homes)
            opened.homes.push_back({home, std::make_unique<EditedPack>(pack, home)});
        const auto imported = importHomes(opened);
        QVERIFY_OK(imported);
        QStringList actualIds;
        for (const NodePlan &node : imported->plan.nodes)
            actualIds.append(node.id);
        QCOMPARE(actualIds, ids);
    }

    void missing_spark_link_is_an_error_that_mentions_copies()
    {
        ClusterPlan plan =
            test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2ei-6.2.0"_s);
        plan.spark.symbolicLink.clear();
        const auto imported = importHomes(ImportableHomes(plan).opened);
        QVERIFY_OK(imported);
        const auto link =
            std::ranges::find(imported->issues, u"spark.symbolic-link.missing"_s, &Issue::id);
        QVERIFY(link != imported->issues.end());
        QVERIFY(link->severity == Severity::Error);
        QVERIFY2(link->fix.label.contains(u"copies"_s), qPrintable(link->fix.label));
    }

    void undetectable_roles_are_reported()
    {
        const ImportableHomes homes(
            test::samplePlanWithWso2GuideHomes(Pattern::Custom, u"wso2das-3.1.0"_s));
        const auto imported = importHomes(homes.opened);
        QVERIFY_OK(imported);
        const auto unknownRoleIssueCount =
            std::ranges::count_if(imported->issues, [](const auto &candidate) {
                return candidate.id == "import.roles.unknown"_L1;
            });
        QCOMPARE(unknownRoleIssueCount, homes.plan.nodes.size());
        QVERIFY(imported->plan.pattern == Pattern::Custom);
        for (const Issue &issue : imported->issues)
            QVERIFY2(issue.severity != Severity::Error, qPrintable(issue.message));
        for (const NodePlan &node : imported->plan.nodes) {
            QCOMPARE(rolesAsList(node.roles).size(), 4);
            QCOMPARE(isHaWorker(imported->plan, node),
                     isHaWorker(homes.plan, *homes.plan.node(node.id)));
        }
        QCOMPARE(imported->plan.spark.masterCount, homes.plan.spark.masterCount);
    }

    void broken_xml_is_reported_with_its_line()
    {
        ImportableHomes homes(sevenNodePlan());
        homes.edit(kAnalyzer2Index, kCarbonXml, u"</Ports>"_s, u"</Prts>"_s);
        const int line = lineNumberOfMatch(homes.bytes(kAnalyzer2Index, kCarbonXml), u"</Prts>"_s);
        QVERIFY_ERROR(
            importHomes(homes.opened),
            u"%1:%2:"_s.arg(homes.edited[kAnalyzer2Index]->describe(kCarbonXml)).arg(line));
    }

    void xml_error_does_not_show_the_password()
    {
        ImportableHomes homes(sevenNodePlan());
        homes.edit(kAnalyzer2Index, kMetricsDatasources, u"<password>[^<]*<"_s,
                   u"<password>a&hunter2;b<"_s);
        const auto imported = importHomes(homes.opened);
        const int line =
            lineNumberOfMatch(homes.bytes(kAnalyzer2Index, kMetricsDatasources), u"&hunter2"_s);
        QVERIFY_ERROR(imported,
                      u"%1:%2:"_s.arg(homes.edited[kAnalyzer2Index]->describe(kMetricsDatasources))
                          .arg(line));
        QVERIFY2(!imported.error().text().contains(u"hunter2"_s),
                 qPrintable(imported.error().text()));
    }
};

const test::Registration<TestImportHomes> registration;

} // namespace das::tst_importhomes

#include "tst_importhomes.moc"
