#include "base/plan/sampleplan.h"

#include "support/testmain.h"

#include <QTest>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace das::tst_sampleplan {

class TestSamplePlan : public QObject {
    Q_OBJECT

private slots:
    void default_sample_is_the_cluster_from_the_wso2_guide();
    void only_das_3_0_0_uses_hdfs();
    void minimum_ha_nodes_have_all_roles();
    void all_analyzers_use_the_same_installation_path();
    void ei_analytics_keeps_its_port_offset_and_uses_mysql();
    void every_sample_has_all_roles_and_an_svn_commit_node_data();
    void every_sample_has_all_roles_and_an_svn_commit_node();
    void samples_name_only_hosts_reserved_for_documentation_data()
    {
        every_sample_has_all_roles_and_an_svn_commit_node_data();
    }
    void samples_name_only_hosts_reserved_for_documentation();
};

void TestSamplePlan::default_sample_is_the_cluster_from_the_wso2_guide()
{
    const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    QStringList nodes;
    for (const NodePlan &node : plan.nodes)
        nodes.append(node.id + u' ' + node.ip + u' ' + node.database);
    QCOMPARE(nodes,
             (QStringList{
                 u"receiver1 192.0.2.205 dasreceiver1"_s, u"receiver2 192.0.2.21 dasreceiver2"_s,
                 u"analyzer1 192.0.2.22 dasanalyzer1"_s, u"analyzer2 192.0.2.23 dasanalyzer2"_s,
                 u"indexer1 192.0.2.24 dasindexer1"_s, u"indexer2 192.0.2.25 dasindexer2"_s,
                 u"dashboard 192.0.2.26 dasdashboard"_s}));
    const NodePlan first{.id = u"receiver1"_s,
                         .roles = Role::Receiver,
                         .ip = u"192.0.2.205"_s,
                         .port = 4000,
                         .portOffset = 0,
                         .heapSize = {},
                         .javaHome = {},
                         .hostName = u"receiver1.example.com"_s,
                         .managementHostName = u"mgt.receiver1.example.com"_s,
                         .database = u"dasreceiver1"_s,
                         .databaseUser = {},
                         .databaseSchema = {},
                         .databaseUrl = {},
                         .home = u"/home/receiver1/wso2das-3.0.0"_s,
                         .localFolder = {},
                         .templateNodeId = {},
                         .importedFrom = {},
                         .importedSettings = {},
                         .unknownKeys = {}};
    QVERIFY(plan.nodes.first() == first);
    QCOMPARE(plan.source, u"wso2das-3.0.0.zip"_s);
    QCOMPARE(plan.connection().host, u"192.0.2.53"_s);
    QCOMPARE(plan.connection().port, 3306);
    QCOMPARE(plan.deploymentSync.autoCommitNodeId, u"receiver1"_s);
    QCOMPARE(plan.cluster.domain, u"wso2.qa.das.domain"_s);
    QCOMPARE(plan.spark.masterCount, 2);
    QCOMPARE(plan.spark.symbolicLink, u"/home/das_symlink"_s);
    QVERIFY((plan.hosts.value(2) == HostEntry{u"hbase3.example.com"_s, u"192.0.2.172"_s}));
}

void TestSamplePlan::only_das_3_0_0_uses_hdfs()
{
    QVERIFY(!samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s).eventStore.hdfs.isEmpty());
    QVERIFY(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.1"_s).eventStore.hdfs.isEmpty());
    QVERIFY(samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s).eventStore.hdfs.isEmpty());
}

void TestSamplePlan::minimum_ha_nodes_have_all_roles()
{
    const ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
    QCOMPARE(plan.nodes.size(), 2);
    for (const Role role : allRoles())
        QCOMPARE(plan.nodesWith(role).size(), 2);
}

void TestSamplePlan::all_analyzers_use_the_same_installation_path()
{
    for (const Pattern pattern : {Pattern::FullyDistributed, Pattern::MinimumHa, Pattern::Custom}) {
        const QList<NodePlan> analyzers =
            samplePlan(pattern, u"wso2das-3.1.0"_s).nodesWith(Role::Analyzer);
        QCOMPARE(analyzers.size(), 2);
        QCOMPARE(analyzers[0].home, analyzers[1].home);
    }
}

void TestSamplePlan::ei_analytics_keeps_its_port_offset_and_uses_mysql()
{
    const ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2ei-6.1.1"_s);
    QCOMPARE(plan.nodes.first().portOffset, 1);
    QVERIFY(plan.eventStore.kind == EventStoreKind::Database);
    QVERIFY(!plan.databases.eventStore.name.isEmpty());
    QVERIFY(plan.hosts.isEmpty());
}

void TestSamplePlan::every_sample_has_all_roles_and_an_svn_commit_node_data()
{
    QTest::addColumn<int>("pattern");
    QTest::newRow("fully-distributed") << int(Pattern::FullyDistributed);
    QTest::newRow("minimum-ha") << int(Pattern::MinimumHa);
    QTest::newRow("custom") << int(Pattern::Custom);
}

void TestSamplePlan::every_sample_has_all_roles_and_an_svn_commit_node()
{
    QFETCH(int, pattern);
    const ClusterPlan plan = samplePlan(static_cast<Pattern>(pattern), u"wso2das-3.1.0"_s);
    QVERIFY(int(plan.pattern) == pattern);
    QVERIFY(plan.node(plan.deploymentSync.autoCommitNodeId) != nullptr);
    for (const Role role : allRoles())
        QVERIFY2(!plan.nodesWith(role).isEmpty(), qPrintable(roleName(role)));
}

void TestSamplePlan::samples_name_only_hosts_reserved_for_documentation()
{
    QFETCH(int, pattern);
    const ClusterPlan plan = samplePlan(static_cast<Pattern>(pattern), u"wso2das-3.0.0"_s);
    QStringList hosts{plan.connection().host, QUrl(plan.deploymentSync.url).host(),
                      QUrl(plan.eventStore.hdfs).host(),
                      plan.eventStore.hbaseMaster.section(u':', 0, 0)};
    hosts += plan.eventStore.zookeeperQuorum;
    for (const HostEntry &entry : plan.hosts)
        hosts << entry.name << entry.address;
    for (const NodePlan &node : plan.nodes)
        hosts << node.ip << node.hostName << node.managementHostName;
    hosts.removeAll(QString());
    for (const QString &host : std::as_const(hosts))
        QVERIFY2(host.startsWith("192.0.2."_L1) || host.endsWith(".example.com"_L1),
                 qPrintable(host));
}

const test::Registration<TestSamplePlan> registration;

} // namespace das::tst_sampleplan

#include "tst_sampleplan.moc"
