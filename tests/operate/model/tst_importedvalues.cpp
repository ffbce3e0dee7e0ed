#include "support/handedits.h"
#include "support/importablehomes.h"
#include "support/testmain.h"

#include <QTest>

namespace das::tst_importedvalues {

using namespace test;

namespace {

const QString kDasProductId = u"wso2das-3.1.0"_s;
const QString kApiManagerProductId = u"wso2am-analytics-2.1.0"_s;
const QString kPublicHostName = u"das.example.com"_s;
const QString kCarbonXml = u"repository/conf/carbon.xml"_s;

ClusterPlan makePlan(Pattern pattern, const QString &product = kDasProductId)
{
    return samplePlanWithWso2GuideHomes(pattern, product);
}

} // namespace

/// Tests how the import reads single settings, and that the imported plan keeps them.
class TestImportedValues : public QObject {
    Q_OBJECT

private slots:
    void port_offset_in_the_launcher_is_read_and_changed_there()
    {
        ImportableHomes homes(makePlan(Pattern::MinimumHa));
        const QString launcher = homes.profile->launcher;
        homes.replaceOnAllNodes(launcher, u"-Xms"_s, u"-DportOffset=2 -Xms"_s);
        homes.plan = importHomes(homes.opened)->plan;
        QCOMPARE(std::exchange(homes.plan.nodes[0].portOffset, 5), 2);
        const QList<FileChange> files = homes.changes(0).value().files;
        QCOMPARE(files.size(), 1);
        QVERIFY(files.first().after.contains("-DportOffset=5 "));
    }

    void port_offset_from_a_shell_variable_is_kept()
    {
        ImportableHomes homes(makePlan(Pattern::MinimumHa));
        homes.replaceOnAllNodes(homes.profile->launcher, u"-Xms"_s, u"-DportOffset=$OFFSET -Xms"_s);
        homes.plan = importHomes(homes.opened)->plan;
        QCOMPARE(homes.changes(0).value().files.size(), 0);
    }

    void imported_nodes_keep_their_files_and_get_a_warning()
    {
        ImportableHomes homes(planWithHostList());
        QVERIFY(homes.importAndGetIssues(u"pack.pools"_s).isEmpty());
        removeFailoverSettings(homes);
        homes.plan.source.clear();
        QVERIFY(homes.changes(0).value().files.isEmpty());
        QVERIFY(homes.importAndGetIssues(u"pack.pools"_s)
                    .value(0)
                    .fix.label.contains(u"<validationInterval>0<"_s));
    }

    void two_name_nodes_are_written_and_imported_with_any_ids()
    {
        ClusterPlan plan =
            samplePlanWithWso2GuideHomes(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        plan.eventStore.hdfs = u"hdfs://Orders"_s;
        plan.eventStore.nameNodes = {u"a.example:8020"_s, u"b.example:9000"_s};
        ImportableHomes homes(plan);
        QVERIFY(homes.bytes(0, kStoresFile).contains(">dfs.namenode.rpc-address.Orders.nn2<"));
        homes.replaceOnAllNodes(kStoresFile, u"nn2"_s, u"second"_s);
        QVERIFY(importHomes(homes.opened).value().plan.eventStore == plan.eventStore);
        QVERIFY(homes.changes(0).value().files.isEmpty());
    }

    void single_dashboard_node_is_recognised_by_its_proxy_port()
    {
        ImportableHomes homes(makePlan(Pattern::FullyDistributed));
        addTomcatAndPortalConfigs(homes);
        QCOMPARE(importHomes(homes.opened)->plan.cluster.loadBalancerHostName, QString());
        homes.plan.cluster.loadBalancerHostName = kPublicHostName;
        homes.deploy();
        QCOMPARE(importHomes(homes.opened)->plan.cluster.loadBalancerHostName, kPublicHostName);
        QVERIFY(homes.importAndGetIssues(u"import.balancer"_s).isEmpty());
    }

    void imported_load_balancer_keeps_its_settings_until_the_user_asks()
    {
        ImportableHomes homes(makePlan(Pattern::MinimumHa));
        addTomcatAndPortalConfigs(homes);
        homes.replaceOnAllNodes(kCarbonXml, u"<HostName>[^<]*"_s,
                                u"<HostName>"_s + kPublicHostName);
        homes.replaceOnAllNodes(kTomcatConfig, u"SSL"_s, uR"(proxyPort="8443" SSL)"_s);
        QCOMPARE(homes.importAndGetIssues(u"import.balancer.proxy-port"_s).size(), 2);
        QCOMPARE(homes.importAndGetIssues(u"import.balancer.portal"_s).size(), 2);
        QVERIFY(homes.importAndGetIssues(u"node.host-name"_s).isEmpty());
        homes.plan = importHomes(homes.opened)->plan;
        QCOMPARE(homes.plan.cluster.loadBalancerHostName, kPublicHostName);
        QCOMPARE(homes.changes(0)->files.size(), 0);

        homes.plan.nodes[0].hostName = u"node1.example.com"_s;
        homes.deploy();
        QVERIFY(homes.bytes(0, kTomcatConfig).contains(R"(proxyPort="443")"));
    }

    void custom_table_list_is_neither_imported_nor_replaced()
    {
        ImportableHomes homes(makePlan(Pattern::MinimumHa, kDasProductId));
        writePurgingSettings(homes, u"true"_s, purgedTablesXml(u"RAW_.*"_s));
        QCOMPARE(importHomes(homes.opened)->plan.eventStore.eventRetentionDays, 0);
        QVERIFY(homes.importAndGetIssues(u"import.purging"_s).isEmpty());
        homes.plan.eventStore.eventRetentionDays = 30;
        QCOMPARE(homes.changes(0)->notes.filter(u"own list of tables"_s).size(), 1);
        homes.deploy();
        QVERIFY(homes.bytes(0, kAnalyticsConfig).contains(purgedTablesXml(u"RAW_.*"_s).toUtf8()));
    }

    void faulty_purging_is_reported_and_not_imported_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<QString>("tables");
        QTest::addColumn<QStringList>("editOfSecondNode");
        QTest::addColumn<QString>("issueId");
        const QString purgeAllTablesXml = purgedTablesXml(u".*"_s);
        QTest::newRow("enabled on one node only")
            << kDasProductId << purgeAllTablesXml
            << QStringList{u"enable>true"_s, u"enable>false"_s} << u"import.purging.differs"_s;
        QTest::newRow("different retention periods")
            << kDasProductId << purgeAllTablesXml << QStringList{u"365"_s, u"30"_s}
            << u"import.purging.differs"_s;
        QTest::newRow("misspelled list")
            << kDasProductId << QString(purgeAllTablesXml).replace(u"tables"_s, u"patterns"_s)
            << QStringList() << u"import.purging.no-table"_s;
        QTest::newRow("summary tables are purged too")
            << kApiManagerProductId << purgeAllTablesXml << QStringList()
            << u"import.purging.all-tables"_s;
    }

    void faulty_purging_is_reported_and_not_imported()
    {
        QFETCH(const QString, product);
        QFETCH(const QString, tables);
        QFETCH(const QStringList, editOfSecondNode);
        QFETCH(const QString, issueId);
        ImportableHomes homes(makePlan(Pattern::MinimumHa, product));
        writePurgingSettings(homes, u"true"_s, tables);
        if (!editOfSecondNode.isEmpty())
            homes.edit(1, kAnalyticsConfig, editOfSecondNode[0], editOfSecondNode[1]);
        const QList<Issue> issues = homes.importAndGetIssues(u"import."_s);
        QCOMPARE(issues.size(), editOfSecondNode.isEmpty() ? 2 : 1);
        QCOMPARE(issues.last().id, issueId);
        QCOMPARE(issues.last().place.file, homes.edited[1]->describe(kAnalyticsConfig));
        QVERIFY(issues.last().place.line > 0);
        QCOMPARE(importHomes(homes.opened)->plan.eventStore.eventRetentionDays, 0);
    }
};

const test::Registration<TestImportedValues> registration;

} // namespace das::tst_importedvalues

#include "tst_importedvalues.moc"
