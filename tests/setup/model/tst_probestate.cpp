#include "setup/services/probestate.h"

#include "base/plan/sampleplan.h"
#include "setup/drawing/services.h"
#include "setup/services/probecatalog.h"
#include "setup/services/probescope.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_probestate {

namespace {

ClusterPlan sevenNodePlan()
{
    return samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
}

ProbeReport makeReport(ServiceId probe, const QString &target, const QString &where, State status,
                       const ProbeFacts &facts = {})
{
    ProbeReport report;
    report.service = probe;
    report.target = target;
    report.where = where;
    report.status = status;
    report.summary = serviceWithId(probe).name + u' ' + probeStatusName(status);
    report.facts = facts;
    return report;
}

ProbeReport mySqlReport(State status, const ProbeFacts &facts = {})
{
    return makeReport(ServiceId::Databases, u"192.0.2.53:3306"_s, u"connections/main/host"_s,
                      status, facts);
}

/// Returns one report per ZooKeeper quorum member, with the given statuses.
QList<ProbeReport> quorumReports(const QList<State> &statuses)
{
    const QStringList members = sevenNodePlan().eventStore.zookeeperQuorum;
    QList<ProbeReport> reports;
    for (qsizetype i = 0; i < statuses.size(); ++i)
        reports.append(makeReport(ServiceId::ZooKeeper, members[i] + u":2181"_s,
                                  u"eventStore/zookeeperQuorum"_s, statuses[i]));
    return reports;
}

TopologyState topologyWithReports(const QList<ProbeReport> &reports,
                                  const QList<Issue> &issues = {})
{
    return applyProbeReports(topologyState(sevenNodePlan(), issues), sevenNodePlan(), reports);
}

constexpr auto Passed = State::Passed;
constexpr auto Warning = State::Warning;
constexpr auto Error = State::Error;
constexpr auto NotChecked = State::NotChecked;

} // namespace

class TestProbeState : public QObject {
    Q_OBJECT

private slots:
    void mariadb_server_is_titled_mariadb()
    {
        const ClusterPlan plan;
        ProbeReport greeting;
        greeting.where = u"connections/main/host"_s;
        greeting.facts = {.product = u"MariaDB"_s,
                          .version = u"5.5.5-10.11.19-MariaDB-0+deb12u1"_s};
        QCOMPARE(
            topologyServices(plan, nullptr, applyProbeReports({}, plan, {greeting})).first().title,
            u"MariaDB 10.11.19"_s);
    }

    void test_results_set_the_status_of_the_service_in_the_diagram_data()
    {
        QTest::addColumn<QList<ProbeReport>>("reports");
        QTest::addColumn<State>("mark");
        QTest::addColumn<bool>("reachable");
        QTest::newRow("none: not tested") << QList<ProbeReport>() << State::NotChecked << true;
        QTest::newRow("passed") << QList{mySqlReport(Passed), mySqlReport(Passed)} << State::Passed
                                << true;
        QTest::newRow("the worst counts")
            << QList{mySqlReport(Passed), mySqlReport(Error), mySqlReport(Warning)} << State::Error
            << true;
        QTest::newRow("a warning")
            << QList{mySqlReport(Passed), mySqlReport(Warning)} << State::Warning << true;
        QTest::newRow("no answer at all: cannot be reached")
            << QList{mySqlReport(Error), mySqlReport(NotChecked)} << State::Error << false;
        QTest::newRow("all checks skipped: not tested")
            << QList{mySqlReport(NotChecked)} << State::NotChecked << true;
        QTest::newRow("only the name resolves: not tested")
            << QList{makeReport(ServiceId::Hosts, u"192.0.2.53"_s, u"connections/main/host"_s,
                                Passed)}
            << State::NotChecked << true;
    }
    void test_results_set_the_status_of_the_service_in_the_diagram()
    {
        QFETCH(const QList<ProbeReport>, reports);
        const DiagramElementState box = topologyWithReports(reports).element(kDatabaseCardId);
        QTEST(box.mark, "mark");
        QTEST(box.reachable, "reachable");
    }

    void every_service_has_a_box_in_the_diagram()
    {
        const TopologyState state = topologyWithReports(
            {makeReport(ServiceId::HBase, u"m:60000"_s, u"eventStore/hbaseMaster"_s, Passed),
             makeReport(ServiceId::Hdfs, u"m:9000"_s, u"eventStore/hdfs"_s, Warning),
             makeReport(ServiceId::Subversion, u"http://svn"_s, u"deploymentSync/url"_s, Error),
             makeReport(ServiceId::Hosts, u"receiver2"_s, u"nodes/1/ip"_s, Warning)});
        QVERIFY(state.element(kHBaseCardId).mark == State::Passed);
        QVERIFY(state.element(kHdfsCardId).mark == State::Warning);
        QVERIFY(state.element(kSubversionCardId).mark == State::Error);
        QVERIFY(state.element(u"node:receiver2"_s).mark == State::Warning);
        QVERIFY(state.element(u"node:receiver1"_s).mark == State::None);
    }

    void reported_server_version_is_stored_for_the_diagram()
    {
        const TopologyState state = topologyWithReports(
            {mySqlReport(Passed, {.version = u"5.7.44"_s}), mySqlReport(Passed)});
        QCOMPARE(state.element(kDatabaseCardId).version, u"5.7.44"_s);
    }

    void each_zookeeper_server_has_its_own_status()
    {
        const QStringList members = sevenNodePlan().eventStore.zookeeperQuorum;
        const TopologyState state = topologyWithReports(quorumReports({Passed, Passed, Error}));
        QVERIFY(state.element(zooKeeperServerKey(members[0] + u":2181"_s)).mark == State::Passed);
        QVERIFY(state.element(zooKeeperServerKey(members[2] + u":2181"_s)).mark == State::Error);
    }

    void zookeeper_quorum_state_sets_the_status_of_its_card_data()
    {
        QTest::addColumn<QList<State>>("members");
        QTest::addColumn<State>("mark");
        QTest::addColumn<bool>("reachable");
        QTest::newRow("all respond") << QList{Passed, Passed, Passed} << State::Passed << true;
        QTest::newRow("one was not tested")
            << QList{Passed, Passed, NotChecked} << State::NotChecked << true;
        QTest::newRow("two of three respond")
            << QList{Passed, Passed, Error} << State::Error << true;
        QTest::newRow("one of three responds")
            << QList{Passed, Error, Error} << State::Error << true;
        QTest::newRow("none responds") << QList{Error, Error, Error} << State::Error << false;
    }
    void zookeeper_quorum_state_sets_the_status_of_its_card()
    {
        QFETCH(const QList<State>, members);
        const TopologyState state = topologyWithReports(quorumReports(members));
        QCOMPARE(state.element(kHBaseCardId).mark, State::NotChecked);
        const DiagramElementState box = state.element(kZooKeeperCardId);
        QTEST(box.mark, "mark");
        QTEST(box.reachable, "reachable");
    }

    void plan_issue_is_kept_unless_the_report_is_more_severe()
    {
        Issue issue;
        issue.where = u"connections/main/driverClass"_s;
        issue.message = u"The class is wrong"_s;
        QCOMPARE(topologyWithReports({mySqlReport(Error)}, {issue}).element(kDatabaseCardId).issue,
                 issue.message);
        issue.severity = Severity::Warning;
        QCOMPARE(topologyWithReports({mySqlReport(Error)}, {issue}).element(kDatabaseCardId).issue,
                 u"databases failed"_s);
        QVERIFY(topologyWithReports({mySqlReport(Passed)}, {issue}).element(kDatabaseCardId).mark ==
                State::Warning);
    }

    void connection_test_scope_ignores_unrelated_plan_changes_data()
    {
        using Change = std::function<void(ClusterPlan &)>;
        QTest::addColumn<ServiceId>("probe");
        QTest::addColumn<Change>("change");
        QTest::addColumn<bool>("isInside");
        const auto addRow = [](const char *name, ServiceId probe, bool isInside,
                               const Change &change) {
            QTest::newRow(name) << probe << change << isInside;
        };
        addRow("mysql: user", ServiceId::Databases, true,
               [](ClusterPlan &plan) { plan.connection().user = u"x"_s; });
        addRow("mysql: one node less", ServiceId::Databases, true,
               [](ClusterPlan &plan) { plan.nodes.takeLast(); });
        addRow("mysql: address of a node", ServiceId::Databases, false,
               [](ClusterPlan &plan) { plan.nodes[0].ip = u"10.9.9.9"_s; });
        addRow("mysql: product", ServiceId::Databases, true,
               [](ClusterPlan &plan) { plan.product = u"x"_s; });
        addRow("zookeeper: table of hosts", ServiceId::ZooKeeper, true,
               [](ClusterPlan &plan) { plan.hosts[0].address = u"10.9.9.9"_s; });
        addRow("hbase: MySQL", ServiceId::HBase, false,
               [](ClusterPlan &plan) { plan.connection().host = u"x"_s; });
        addRow("hdfs: address", ServiceId::Hdfs, true,
               [](ClusterPlan &plan) { plan.eventStore.hdfs = u"hdfs://x:1"_s; });
        addRow("svn: URL", ServiceId::Subversion, true,
               [](ClusterPlan &plan) { plan.deploymentSync.url = u"x"_s; });
        addRow("svn: committing node", ServiceId::Subversion, false,
               [](ClusterPlan &plan) { plan.deploymentSync.autoCommitNodeId = u"indexer1"_s; });
        addRow("hosts: address of a node", ServiceId::Hosts, true,
               [](ClusterPlan &plan) { plan.nodes[0].ip = u"10.9.9.9"_s; });
        addRow("hosts: folder of a node, where its server may run", ServiceId::Hosts, true,
               [](ClusterPlan &plan) { plan.nodes[0].home = u"/x"_s; });
        addRow("hosts: database of a node", ServiceId::Hosts, false,
               [](ClusterPlan &plan) { plan.nodes[0].database = u"x"_s; });
        addRow("hosts: heap size of a node", ServiceId::Hosts, false,
               [](ClusterPlan &plan) { plan.nodes[0].heapSize = u"3g"_s; });
        addRow("hosts: Spark's link", ServiceId::Hosts, false,
               [](ClusterPlan &plan) { plan.spark.symbolicLink = u"/x"_s; });
        addRow("hbase: days to keep events", ServiceId::HBase, false,
               [](ClusterPlan &plan) { plan.eventStore.eventRetentionDays = 31; });
    }
    void connection_test_scope_ignores_unrelated_plan_changes()
    {
        QFETCH(const ServiceId, probe);
        QFETCH(const std::function<void(ClusterPlan &)>, change);
        ClusterPlan changed = sevenNodePlan();
        change(changed);
        const bool isProbeScopeUnchanged = probeScope(probe, {sevenNodePlan(), nullptr, {}}) ==
                                           probeScope(probe, {changed, nullptr, {}});
        QTEST(!isProbeScopeUnchanged, "isInside");
    }

    void connection_test_scope_includes_the_ip_address_of_its_host()
    {
        ClusterPlan planWithHostName = sevenNodePlan();
        planWithHostName.hosts.append({u"db.example.com"_s, u"10.1.1.1"_s});
        planWithHostName.connection().host = u"db.example.com"_s;
        ClusterPlan planWithNewAddress = planWithHostName;
        planWithNewAddress.hosts.last().address = u"10.1.1.2"_s;
        QVERIFY(probeScope(ServiceId::Databases, {planWithHostName, nullptr, {}}) !=
                probeScope(ServiceId::Databases, {planWithNewAddress, nullptr, {}}));
    }

    void password_is_required_only_by_connection_tests_that_use_it()
    {
        ClusterPlan planWithoutSynchronizer = sevenNodePlan();
        planWithoutSynchronizer.deploymentSync.kind = DeploymentSyncKind::None;
        QCOMPARE(firstMissingPasswordName(ServiceId::Databases, {sevenNodePlan(), nullptr, {}}),
                 u"mysql.password"_s);
        QCOMPARE(firstMissingPasswordName(ServiceId::Subversion, {sevenNodePlan(), nullptr, {}}),
                 u"svn.password"_s);
        QCOMPARE(
            firstMissingPasswordName(ServiceId::Subversion, {planWithoutSynchronizer, nullptr, {}}),
            QString());
        QCOMPARE(firstMissingPasswordName(ServiceId::Hosts, {sevenNodePlan(), nullptr, {}}),
                 QString());
        QCOMPARE(
            firstMissingPasswordName(ServiceId::Databases,
                                     {sevenNodePlan(), nullptr, {{kDatabasePasswordName, u"x"_s}}}),
            QString());
    }
};

const test::Registration<TestProbeState> registration;

} // namespace das::tst_probestate

#include "tst_probestate.moc"
