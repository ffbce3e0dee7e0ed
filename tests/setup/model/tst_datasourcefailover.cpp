#include "setup/rules/urlproblems.h"
#include "support/editedhomes.h"
#include "support/guideplan.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_datasourcefailover {

using test::InMemoryHomes;

namespace {

const QString kStoresFile = u"repository/conf/datasources/analytics-datasources.xml"_s;

ClusterPlan pairPlan(const QString &scheme = u"jdbc:mysql:"_s, const QString &hosts = u"a,b"_s)
{
    ClusterPlan plan = test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.0.0"_s);
    plan.source = u"pack.zip"_s;
    changeDatabaseType(plan.connection(), *databaseTypeOfUrl(scheme));
    plan.connection().host = hosts;
    plan.connection().urlOptions.clear();
    return plan;
}

/// Gives the stores the settings that DAS Setup 2.0 and the guides write.
void removeFailoverSettings(InMemoryHomes &homes)
{
    homes.replaceOnAllNodes(
        kStoresFile, uR"(<(maxAge|testOnBorrow|validationInterval)>\w+</\1>|\?failOver[^<]*)"_s,
        {});
}

} // namespace

/// Tests the settings with which the datasources survive a failure of their servers.
/// tests/realservers shows that these settings work.
class TestDatasourceFailover : public QObject {
    Q_OBJECT

private slots:
    void every_written_datasource_gets_the_pool_settings()
    {
        const InMemoryHomes homes(pairPlan(u"jdbc:oracle:"_s, u"a"_s));
        const QByteArray files = homes.edited[0]->files.values().join();
        const qsizetype count = files.count("<url>jdbc:oracle:thin:@a:");
        QVERIFY(count >= 6);
        QCOMPARE(files.count("<maxAge>20000<"), count);
        QCOMPARE(files.count("<validationInterval>0<"), count);
        QCOMPARE(files.count("<validationQuery>SELECT 1 FROM DUAL<"), count);
    }

    void only_missing_parameters_are_added_to_a_list()
    {
        ClusterPlan plan = pairPlan();
        plan.connection().urlOptions = u"connectTimeout=9"_s;
        plan.databases.eventStore.url = u"jdbc:mysql://a,b/events"_s;
        const QByteArray file = InMemoryHomes(plan).bytes(0, kStoresFile);
        QVERIFY(file.contains("store?connectTimeout=9&amp;failOverReadOnly=false<"));
        QVERIFY(file.contains(">jdbc:mysql://a,b/events<"));
    }

    void imported_nodes_keep_their_files_and_get_a_warning()
    {
        InMemoryHomes homes(pairPlan());
        QVERIFY(homes.importAndGetIssues(u"pack.pools"_s).isEmpty());
        removeFailoverSettings(homes);
        homes.plan.source.clear();
        QVERIFY(homes.changes(0).value().files.isEmpty());
        QVERIFY(homes.importAndGetIssues(u"pack.pools"_s)
                    .value(0)
                    .fix.label.contains(u"<validationInterval>0<"_s));
    }

    void deployed_nodes_get_the_settings_but_keep_own_values()
    {
        InMemoryHomes homes(pairPlan());
        removeFailoverSettings(homes);
        homes.edit(0, kStoresFile, u"</url>"_s, u"</url><maxAge>7</maxAge>"_s);
        homes.origin.isManaged = true;
        homes.deploy();
        const QByteArray file = homes.bytes(0, kStoresFile);
        QCOMPARE(file.count("failOverReadOnly=false"), 3);
        QCOMPARE(file.count("<maxAge>20000<"), 2);
        QCOMPARE(file.count("<maxAge>7<"), 1);
    }

    void target_server_type_is_judged_for_the_driver_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("version");
        QTest::addColumn<int>("problemCount");
        QTest::newRow("none") << QString() << u"9.4.1212"_s << 0;
        QTest::newRow("primary") << u"targetServerType=primary"_s << u"42.2.11"_s << 0;
        QTest::newRow("primary, old") << u"targetServerType=primary"_s << u"42.2.10"_s << 1;
        QTest::newRow("any") << u"targetServerType=any"_s << u"42.7.8"_s << 1;
        QTest::newRow("prefer") << u"targetServerType=preferPrimary"_s << u"42.7.8"_s << 1;
        QTest::newRow("unit") << u"socketTimeout=30s"_s << u"42.7.8"_s << 1;
    }

    void target_server_type_is_judged_for_the_driver()
    {
        QFETCH(QString, options);
        QFETCH(QString, version);
        ClusterPlan plan = pairPlan(u"jdbc:postgresql:"_s);
        plan.connection().urlOptions = options;
        JarInfo driver;
        driver.version = QVersionNumber::fromString(version);
        QTEST(int(findUrlProblems(plan, plan.connection(), driver).size()), "problemCount");
    }

    void two_name_nodes_are_written_and_imported_with_any_ids()
    {
        ClusterPlan plan =
            test::samplePlanWithWso2GuideHomes(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        plan.eventStore.hdfs = u"hdfs://Orders"_s;
        plan.eventStore.nameNodes = {u"a.example:8020"_s, u"b.example:9000"_s};
        InMemoryHomes homes(plan);
        QVERIFY(homes.bytes(0, kStoresFile).contains(">dfs.namenode.rpc-address.Orders.nn2<"));
        homes.replaceOnAllNodes(kStoresFile, u"nn2"_s, u"second"_s);
        QVERIFY(importHomes(homes.opened).value().plan.eventStore == plan.eventStore);
        QVERIFY(homes.changes(0).value().files.isEmpty());
    }
};

const test::Registration<TestDatasourceFailover> registration;

} // namespace das::tst_datasourcefailover

#include "tst_datasourcefailover.moc"
