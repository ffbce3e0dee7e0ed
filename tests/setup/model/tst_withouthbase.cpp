#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/change/planapplier.h"
#include "setup/change/settingeffects.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/rules/validate.h"
#include "support/resultmacros.h"
#include "support/stock.h"
#include "support/testmain.h"
#include "support/valuetable.h"

#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace das::tst_withouthbase {

using namespace test;

namespace {

/// Returns the sample plan with its events in MySQL and without any HBase setting.
ClusterPlan planWithoutHBase(Pattern pattern, const QString &product)
{
    ClusterPlan plan = samplePlan(pattern, product);
    plan.eventStore = {};
    plan.eventStore.kind = EventStoreKind::Database;
    plan.hosts.clear();
    plan.databases.eventStore.name = u"analytics_event_store"_s;
    return plan;
}

Result<QStringList> readSettingValues(const PackSource &home, const QString &file,
                                      const QString &location)
{
    const Result<std::optional<PackFile>> read = home.read(file);
    if (!read)
        return std::unexpected(read.error());
    return settingValuesInFile(file, read->value().bytes, location);
}

} // namespace

/// Tests that every product and cluster layout can store its events in MySQL instead of HBase. The
/// configuration changes must not mention HBase or HDFS, and no record store may remain in a local
/// file (facts: event store, stores).
class TestWithoutHBase : public QObject {
    Q_OBJECT

private slots:
    void plan_without_hbase_has_no_errors_data();
    void plan_without_hbase_has_no_errors();
    void every_record_store_uses_mysql_data();
    void every_record_store_uses_mysql();
};

void TestWithoutHBase::plan_without_hbase_has_no_errors_data()
{
    QTest::addColumn<QString>("product");
    QTest::addColumn<Pattern>("pattern");
    for (const ProductProfile &profile : builtInProfiles())
        for (const Pattern pattern : profile.patterns)
            QTest::addRow("%s %s", qPrintable(profile.id), qPrintable(patternName(pattern)))
                << profile.id << pattern;
}

void TestWithoutHBase::plan_without_hbase_has_no_errors()
{
    QFETCH(QString, product);
    QFETCH(Pattern, pattern);
    ClusterPlan plan = planWithoutHBase(pattern, product);
    const ProductProfile *profile = profileById(product);
    for (const Issue &issue : validate(plan, profile)) {
        QVERIFY2(issue.severity == Severity::Hint ||
                     issue.id == "database.geolocation.missing"_L1 ||
                     issue.id == "cluster.receiver.sessions"_L1,
                 qPrintable(issue.message));
        QVERIFY2(issue.id == "key.unused"_L1 || !issue.where.startsWith(u"eventStore"_s),
                 qPrintable(issue.message));
    }
    const QList<PlannedDatabase> databases = plannedDatabases(plan);
    QVERIFY(std::ranges::find(databases, u"analytics_event_store"_s, &PlannedDatabase::name) !=
            databases.end());

    plan.databases.eventStore.name.clear();
    const QList<Issue> issues = validate(plan, profile);
    QCOMPARE(issues.first().id, u"database.event-store.missing"_s);
    QVERIFY(issues.first().severity == Severity::Error);
    issues.first().fix.apply(plan);
    QCOMPARE(plan.databases.eventStore.name, u"analytics_event_store"_s);

    // Leftover HBase settings are only reported as unused.
    plan.eventStore.hbaseMaster = u"not an endpoint"_s;
    plan.eventStore.zookeeperQuorum = {u"a b"_s, u"c"_s};
    plan.eventStore.zookeeperPort = 0;
    for (const Issue &issue : validate(plan, profile))
        QVERIFY2(!issue.where.startsWith(u"eventStore"_s) || issue.id == u"key.unused"_s,
                 qPrintable(issue.message));
}

void TestWithoutHBase::every_record_store_uses_mysql_data()
{
    QTest::addColumn<QString>("packName"); // An empty name selects the sample pack.
    QTest::addColumn<Pattern>("pattern");
    QStringList packNames{QString()};
    for (const QString &packName : unpackedPackNames())
        if (profileById(packName) != nullptr)
            packNames.append(packName);
    for (const QString &packName : std::as_const(packNames))
        for (const Pattern pattern :
             profileById(packName.isEmpty() ? kSamplePackProductId : packName)->patterns)
            QTest::addRow("%s %s", packName.isEmpty() ? "sample pack" : qPrintable(packName),
                          qPrintable(patternName(pattern)))
                << packName << pattern;
}

void TestWithoutHBase::every_record_store_uses_mysql()
{
    QFETCH(QString, packName);
    QFETCH(Pattern, pattern);
    const ProductProfile &profile =
        *profileById(packName.isEmpty() ? kSamplePackProductId : packName);
    const Result<std::unique_ptr<PackSource>> pack =
        packName.isEmpty() ? Result<std::unique_ptr<PackSource>>(samplePack())
                           : openPack(unpackedPacksFolder() + u'/' + packName);
    QVERIFY_OK(pack);
    const ClusterPlan plan = planWithoutHBase(pattern, profile.id);
    const QString datasourcesFile =
        profile.configuration + u"/datasources/analytics-datasources.xml"_s;
    const QString analyticsConfigFile =
        profile.configuration + u"/analytics/analytics-config.xml"_s;
    const QString datasourceXPath = u"/datasources-configuration/datasources/datasource"_s;
    for (const NodePlan &node : plan.nodes) {
        const Result<ChangeSet> changes =
            applyPlan(profile, plan, node,
                      {{kDatabasePasswordName, u"a"_s}, {kSvnPasswordName, u"b"_s}}, **pack);
        QVERIFY_OK(changes);
        for (const FileChange &file : changes->files)
            for (const das::Change &change : file.changes)
                QVERIFY2(!change.after.contains(u"hbase"_s, Qt::CaseInsensitive) &&
                             !change.after.contains(u"hdfs"_s, Qt::CaseInsensitive),
                         qPrintable(change.editId));

        const OverlayPack home = withChanges(**pack, changes->files);
        const auto urls = readSettingValues(home, datasourcesFile,
                                            datasourceXPath + u"/definition/configuration/url"_s);
        QVERIFY_OK(urls);
        QCOMPARE_EQ(urls->size(), profile.traits.hasAnalyticsFileSystem ? 3 : 2);
        for (const QString &url : *urls)
            QVERIFY2(url.startsWith(u"jdbc:mysql://192.0.2.53:3306/analytics_"_s), qPrintable(url));
        const auto datasourceTypes =
            readSettingValues(home, datasourcesFile, datasourceXPath + u"/definition/@type"_s);
        QVERIFY_OK(datasourceTypes);
        QCOMPARE(QSet<QString>(datasourceTypes->begin(), datasourceTypes->end()),
                 QSet<QString>{u"RDBMS"_s});

        const auto names = readSettingValues(home, datasourcesFile, datasourceXPath + u"/name"_s);
        QVERIFY_OK(names);
        const QString store = u"/analytics-dataservice-configuration/analytics-record-store"_s;
        const auto storeClassNames =
            readSettingValues(home, analyticsConfigFile, store + u"/implementation"_s);
        QVERIFY_OK(storeClassNames);
        QCOMPARE_GE(storeClassNames->size(), 2);
        for (const QString &name : *storeClassNames)
            QCOMPARE(name,
                     u"org.wso2.carbon.analytics.datasource.rdbms.RDBMSAnalyticsRecordStore"_s);
        const auto recordStoreDatasourceNames = readSettingValues(
            home, analyticsConfigFile, store + u"/properties/property[@name='datasource']"_s);
        QVERIFY_OK(recordStoreDatasourceNames);
        QCOMPARE_EQ(recordStoreDatasourceNames->size(), storeClassNames->size());
        for (const QString &name : *recordStoreDatasourceNames)
            QVERIFY2(names->contains(name), qPrintable(name));
    }
}

const test::Registration<TestWithoutHBase> registration;

} // namespace das::tst_withouthbase

#include "tst_withouthbase.moc"
