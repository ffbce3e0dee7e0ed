#include "setup/rules/urlproblems.h"
#include "support/guideplan.h"
#include "support/handedits.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_datasourcefailover {

using namespace test;

/// Tests the settings with which the datasources survive a failure of their servers.
/// tests/realservers shows that these settings work.
class TestDatasourceFailover : public QObject {
    Q_OBJECT

private slots:
    void every_written_datasource_gets_the_pool_settings()
    {
        const InMemoryHomes homes(planWithHostList(u"jdbc:oracle:"_s, u"a"_s));
        const QByteArray files = homes.edited[0]->files.values().join();
        const qsizetype count = files.count("<url>jdbc:oracle:thin:@a:");
        QVERIFY(count >= 6);
        QCOMPARE(files.count("<maxAge>20000<"), count);
        QCOMPARE(files.count("<validationInterval>0<"), count);
        QCOMPARE(files.count("<validationQuery>SELECT 1 FROM DUAL<"), count);
    }

    void only_missing_parameters_are_added_to_a_list()
    {
        ClusterPlan plan = planWithHostList();
        plan.connection().urlOptions = u"connectTimeout=9"_s;
        plan.databases.eventStore.url = u"jdbc:mysql://a,b/events"_s;
        const QByteArray file = InMemoryHomes(plan).bytes(0, kStoresFile);
        QVERIFY(file.contains("store?connectTimeout=9&amp;failOverReadOnly=false<"));
        QVERIFY(file.contains(">jdbc:mysql://a,b/events<"));
    }

    void deployed_nodes_get_the_settings_but_keep_own_values()
    {
        InMemoryHomes homes(planWithHostList());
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
        ClusterPlan plan = planWithHostList(u"jdbc:postgresql:"_s);
        plan.connection().urlOptions = options;
        JarInfo driver;
        driver.version = QVersionNumber::fromString(version);
        QTEST(int(findUrlProblems(plan, plan.connection(), driver).size()), "problemCount");
    }
};

const test::Registration<TestDatasourceFailover> registration;

} // namespace das::tst_datasourcefailover

#include "tst_datasourcefailover.moc"
