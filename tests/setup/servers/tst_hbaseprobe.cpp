#include "setup/services/probecatalog.h"
#include "setup/services/proberunner.h"
#include "support/faultrows.h"
#include "support/hangguard.h"
#include "support/hbasedata.h"
#include "support/proberun.h"
#include "support/testmain.h"
#include "support/zookeeperserver.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_hbaseprobe {

using test::Fault;
using test::FaultServer;

namespace {

/// Returns the checks that did not pass, with their statuses, such as "names:failed
/// master:skipped".
QString describeChecksThatDidNotPass(const QList<ProbeReport> &reports)
{
    QStringList checks;
    for (const ProbeReport &report : reports) {
        if (report.status != State::Passed)
            checks.append(checkName(report.check) + u':' + probeStatusName(report.status));
    }
    return checks.join(u' ');
}

} // namespace

class TestHBaseProbe : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        DAS_NEEDS_ZOOKEEPER();
        m_zooKeeperPort = test::findFreePort();
        QVERIFY2(m_zooKeeper.start({1, m_zooKeeperPort, {}, 0}), m_zooKeeper.output().constData());
    }

    /// Writes the znodes of a healthy HBase: an active master, a standby master and two region
    /// servers.
    void init()
    {
        QVERIFY(writeTestZnode(m_parentZnode + u"/master"_s,
                               test::masterZnodeData("hbase-master", m_fakeHBaseMaster.port())));
        QVERIFY(writeTestZnode(m_parentZnode + u"/backup-masters/hbase-spare,16000,1450000000000"_s,
                               "PBUF"));
        QVERIFY(writeTestZnode(regionServerZnodePath(m_firstRegionServer.port()),
                               test::regionServerZnodeData("1.2.6")));
        QVERIFY(writeTestZnode(regionServerZnodePath(m_secondRegionServer.port()),
                               test::regionServerZnodeData("1.1.2")));
        QVERIFY(writeTestZnode(m_parentZnode + u"/meta-region-server"_s,
                               test::masterZnodeData("hbase-slave", m_secondRegionServer.port())));
    }
    void cleanup() { test::removeZnode(m_zooKeeperPort, m_parentZnode); }

    void healthy_hbase_passes()
    {
        const QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask());
        QVERIFY2(describeChecksThatDidNotPass(reports).isEmpty(),
                 qPrintable(test::formatReports(reports)));
        const ProbeReport master = test::reportForCheck(reports, u"master"_s);
        QCOMPARE(factsAndDetailsToJson(master).value(u"activeMaster"_s),
                 masterAddress(m_fakeHBaseMaster.port()));
        QCOMPARE(factsAndDetailsToJson(master).value(u"waitingMasters"_s), u"hbase-spare:16000"_s);
        QCOMPARE(master.target, masterAddress(m_fakeHBaseMaster.port()));
        QCOMPARE(test::printedFacts(reports, u"region-servers"_s).value(u"regionServers"_s), 2);
        QCOMPARE(test::printedFacts(reports, u"version"_s).value(u"version"_s), u"1.1.2"_s);
    }

    void access_control_needs_a_grant_to_the_owner()
    {
        const auto privileges = [this] {
            return test::reportForCheck(test::runProbeTask(hbaseProbeTask()), u"privileges"_s);
        };
        const auto grant = [this](const QByteArray &user, const QList<quint64> &actions) {
            QByteArray permission = test::protobufBytesField(1, "default");
            for (const quint64 action : actions)
                permission += test::protobufVarintField(2, action);
            const QByteArray entry =
                test::protobufBytesField(1, user) +
                test::protobufBytesField(2, test::protobufVarintField(1, 2) +
                                                test::protobufBytesField(3, permission));
            return writeTestZnode(u"/hbase/acl/@default"_s,
                                  "PBUF" + test::protobufBytesField(1, entry));
        };
        QVERIFY(grant("other", {0, 1, 3}));
        QCOMPARE(privileges().status, State::Warning);
        QVERIFY(privileges().hint.endsWith(u"grant 'wso2', 'RWC', '@default'"_s));
        QVERIFY(grant("wso2", {0, 1}));
        QCOMPARE(privileges().status, State::Warning);
        QVERIFY(grant("wso2", {0, 1, 3}));
        QCOMPARE(privileges().status, State::Passed);
    }

    void one_responding_quorum_member_is_enough()
    {
        const QList<ProbeReport> reports =
            test::runProbeTask(hbaseProbeTask({u"127.0.0.2"_s, u"127.0.0.3"_s, u"127.0.0.1"_s}));
        QVERIFY2(describeChecksThatDidNotPass(reports).isEmpty(),
                 qPrintable(test::formatReports(reports)));
    }

    void missing_hbase_is_distinguished_from_another_parent_znode()
    {
        cleanup();
        QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask());
        QCOMPARE(describeChecksThatDidNotPass(reports),
                 u"znodes:failed version:skipped privileges:skipped names:skipped master:skipped "
                 "region-servers:skipped"_s);
        QVERIFY(reports.first().summary.contains(u"/hbase is missing in ZooKeeper"_s));
        QVERIFY(writeTestZnode(u"/hbase-unsecure/master"_s, "PBUF"));
        reports = test::runProbeTask(hbaseProbeTask());
        test::removeZnode(m_zooKeeperPort, u"/hbase-unsecure"_s);
        QVERIFY2(reports.first().summary.contains(
                     u"HBase uses /hbase-unsecure in ZooKeeper, but DAS expects /hbase"_s),
                 qPrintable(reports.first().summary));
        const Fix fix = fixSuggestedByTest(reports.first());
        QCOMPARE(fix.label, u"Use /hbase-unsecure"_s);
        ClusterPlan corrected;
        fix.apply(corrected);
        QCOMPARE(corrected.eventStore.znodeParent, u"/hbase-unsecure"_s);
    }

    void parent_znode_of_the_plan_is_used()
    {
        cleanup();
        m_parentZnode = u"/hbase-unsecure"_s;
        init();
        const QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask());
        cleanup();
        m_parentZnode = kDefaultZnodeParent;
        QVERIFY2(describeChecksThatDidNotPass(reports).isEmpty(),
                 qPrintable(test::formatReports(reports)));
        QCOMPARE(reports.first().summary, u"HBase is registered in ZooKeeper at /hbase-unsecure"_s);
    }

    void hbase_waiting_for_hdfs_fails_data()
    {
        QTest::addColumn<bool>("isGone");
        QTest::newRow("stale znode from before a crash") << false;
        QTest::newRow("znode does not exist") << true;
    }
    void hbase_waiting_for_hdfs_fails()
    {
        QFETCH(const bool, isGone);
        const QString path = u"/hbase/meta-region-server"_s;
        QVERIFY(test::removeZnode(m_zooKeeperPort, path));
        if (!isGone)
            QVERIFY(writeTestZnode(path,
                                   test::masterZnodeData("hbase-slave", m_secondRegionServer.port(),
                                                         test::kServerStartTimeMs - 1)));
        const QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask());
        QCOMPARE(describeChecksThatDidNotPass(reports), u"region-servers:failed"_s);
        const ProbeReport report = test::reportForCheck(reports, u"region-servers"_s);
        QVERIFY2(report.summary.contains(u"its catalog is not available"_s),
                 qPrintable(report.summary));
        QVERIFY2(report.hint.contains(u"safe mode"_s), qPrintable(report.hint));
    }

    void faulty_master_or_region_server_fails_data()
    {
        QTest::addColumn<Fault>("fault");
        QTest::addColumn<QByteArray>("answer");
        QTest::addColumn<QString>("words");
        QTest::newRow("not ready yet")
            << Fault::None << test::hbaseRpcResponse("org.x.ServerNotRunningYetException")
            << u"is not ready yet: ServerNotRunningYetException"_s;
        QTest::newRow("frozen") << Fault::Silent << QByteArray() << u"does not respond"_s;
        QTest::newRow("Kerberos") << Fault::None
                                  << test::hbaseRpcResponse("org.x.AccessDeniedException")
                                  << u"requires Kerberos"_s;
        QTest::newRow("another protocol")
            << Fault::WrongProtocol << QByteArray() << u"it responds with HTTP"_s;
    }
    void faulty_master_or_region_server_fails()
    {
        QFETCH(const Fault, fault);
        QFETCH(const QByteArray, answer);
        QFETCH(const QString, words);
        const FaultServer server(fault, answer);
        QVERIFY(writeTestZnode(u"/hbase/master"_s,
                               test::masterZnodeData("hbase-master", server.port())));
        QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask(), 2s);
        QCOMPARE(describeChecksThatDidNotPass(reports), u"master:failed"_s);
        QVERIFY2(test::reportForCheck(reports, u"master"_s).summary.contains(words),
                 qPrintable(test::formatReports(reports)));
        QVERIFY(writeTestZnode(u"/hbase/master"_s,
                               test::masterZnodeData("hbase-master", m_fakeHBaseMaster.port())));
        QVERIFY(writeTestZnode(regionServerZnodePath(server.port()),
                               test::regionServerZnodeData("1.1.2")));
        reports = test::runProbeTask(hbaseProbeTask(), 2s);
        QCOMPARE(describeChecksThatDidNotPass(reports), u"region-servers:failed"_s);
        QVERIFY2(test::reportForCheck(reports, u"region-servers"_s).summary.contains(words),
                 qPrintable(test::formatReports(reports)));
    }

    void missing_active_master_fails_only_one_check()
    {
        QVERIFY(test::removeZnode(m_zooKeeperPort, u"/hbase/master"_s));
        const QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask());
        QCOMPARE(describeChecksThatDidNotPass(reports), u"master:failed"_s);
        QVERIFY(test::reportForCheck(reports, u"master"_s).summary.contains(u"no active master"_s));
    }

    void refused_master_connection_fails_only_the_master_check()
    {
        QVERIFY(writeTestZnode(u"/hbase/master"_s,
                               test::masterZnodeData("hbase-master", test::findFreePort())));
        const QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask());
        QCOMPARE(describeChecksThatDidNotPass(reports), u"master:failed"_s);
        QVERIFY(test::reportForCheck(reports, u"master"_s).summary.contains(u"refuses"_s));
    }

    void planned_master_that_hbase_lacks_is_not_green_and_the_real_one_is_offered()
    {
        QVERIFY(writeTestZnode(u"/hbase/master"_s,
                               test::masterZnodeData("hbase-master", m_firstRegionServer.port())));
        const QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask());
        QCOMPARE(describeChecksThatDidNotPass(reports), u"master:warned"_s);
        ClusterPlan corrected;
        fixSuggestedByTest(test::reportForCheck(reports, u"master"_s)).apply(corrected);
        QCOMPARE(corrected.eventStore.hbaseMaster, masterAddress(m_firstRegionServer.port()));
    }

    void planned_master_may_have_become_the_standby()
    {
        QVERIFY(writeTestZnode(u"/hbase/master"_s,
                               test::masterZnodeData("hbase-spare", m_firstRegionServer.port())));
        QVERIFY(writeTestZnode(
            u"/hbase/backup-masters/hbase-master,%1,1450000000000"_s.arg(m_fakeHBaseMaster.port()),
            "PBUF"));
        QCOMPARE(describeChecksThatDidNotPass(test::runProbeTask(hbaseProbeTask())), QString());
    }

    void refused_region_server_connection_fails_only_one_check()
    {
        const int port = test::findFreePort();
        QVERIFY(writeTestZnode(regionServerZnodePath(port), test::regionServerZnodeData("1.1.2")));
        const QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask());
        QCOMPARE(describeChecksThatDidNotPass(reports), u"region-servers:failed"_s);
        QVERIFY(test::reportForCheck(reports, u"region-servers"_s)
                    .summary.contains(u"hbase-slave:%1 refuses"_s.arg(port)));
    }

    void missing_region_servers_fail_only_one_check()
    {
        QVERIFY(test::removeZnode(m_zooKeeperPort, u"/hbase/rs"_s));
        const QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask());
        QCOMPARE(describeChecksThatDidNotPass(reports), u"version:skipped region-servers:failed"_s);
        QVERIFY(test::reportForCheck(reports, u"region-servers"_s).hint.contains(u"safe mode"_s));
    }

    void unresolvable_host_name_fails_only_one_check()
    {
        QVERIFY(writeTestZnode(u"/hbase/rs/hbase-new.invalid,16020,1450000000000"_s,
                               test::regionServerZnodeData("1.1.2")));
        const QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask());
        QCOMPARE(describeChecksThatDidNotPass(reports),
                 u"names:failed master:skipped region-servers:skipped"_s);
        QVERIFY(test::reportForCheck(reports, u"names"_s).summary.endsWith(u"hbase-new.invalid"_s));
    }

    void address_in_the_plan_counts_and_not_that_of_this_computer()
    {
        QVERIFY(writeTestZnode(
            u"/hbase/rs/localhost,%1,1450000000000"_s.arg(m_firstRegionServer.port()),
            test::regionServerZnodeData("1.1.2")));
        const QList<ProbeReport> reports = test::runProbeTask(
            hbaseProbeTask({u"127.0.0.1"_s}, {{u"localhost"_s, u"127.0.0.77"_s}}), 5s);
        QCOMPARE(test::reportForCheck(reports, u"names"_s).status, State::Passed);
    }

    void versions_that_are_not_known_to_work_are_reported_data()
    {
        QTest::addColumn<QByteArray>("version");
        QTest::addColumn<QString>("expected");
        QTest::newRow("too old") << "1.0.3"_ba << u"version:warned"_s;
        QTest::newRow("just new enough") << "1.1.2"_ba << QString();
        QTest::newRow("version with a vendor suffix") << "1.2.0-cdh5.9.0"_ba << QString();
        QTest::newRow("too new") << "3.0.0"_ba << u"version:warned"_s;
        QTest::newRow("version not reported") << ""_ba << u"version:warned"_s;
    }
    void versions_that_are_not_known_to_work_are_reported()
    {
        QFETCH(const QByteArray, version);
        for (const int port : {m_firstRegionServer.port(), m_secondRegionServer.port()})
            QVERIFY(
                writeTestZnode(regionServerZnodePath(port), test::regionServerZnodeData(version)));
        QTEST(describeChecksThatDidNotPass(test::runProbeTask(hbaseProbeTask())), "expected");
    }

    void hbase_with_pre_protobuf_znodes_is_reported_as_too_old()
    {
        QVERIFY(writeTestZnode(
            u"/hbase/master"_s,
            test::znodeData(QByteArray("\0\0", 2) + "hbase-master,60000,1450000000")));
        const QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask());
        QVERIFY(
            describeChecksThatDidNotPass(reports).startsWith(u"znodes:failed version:skipped"_s));
        QVERIFY(reports.first().summary.contains(u"older than 0.96"_s));
    }

    void corrupt_master_znode_is_reported()
    {
        QVERIFY(writeTestZnode(u"/hbase/master"_s, QByteArray(500'000, '\xfe')));
        const QList<ProbeReport> reports = test::runProbeTask(hbaseProbeTask());
        QVERIFY(
            describeChecksThatDidNotPass(reports).startsWith(u"znodes:failed version:skipped"_s));
        QVERIFY(reports.first().summary.contains(u"/hbase/master"_s));
    }

    void zookeeper_faults_are_reported_within_the_timeout_data()
    {
        test::addServerFaultRows({u"ZooKeeper"_s, u"is not a ZooKeeper server: it "_s, u"0.6 s"_s});
    }
    void zookeeper_faults_are_reported_within_the_timeout()
    {
        QFETCH(const Fault, fault);
        QFETCH(const QString, words);
        const FaultServer server(fault);
        const test::HangGuard hangGuard;
        const QList<ProbeReport> reports =
            test::runProbeTask(hbaseProbeTaskForPort(server.port()), 600ms);
        QVERIFY(
            describeChecksThatDidNotPass(reports).startsWith(u"znodes:skipped version:skipped"_s));
        QVERIFY2(reports.first().summary.contains(words), qPrintable(test::formatReports(reports)));
    }

    void cancelled_test_ends_promptly()
    {
        const FaultServer server(Fault::Silent);
        ProbeRunner runner;
        QFuture<ProbeReport> future = runner.start(hbaseProbeTaskForPort(server.port()), 60s);
        QTRY_COMPARE(server.acceptedConnectionCount(), 1);
        const test::HangGuard hangGuard;
        future.cancel();
        future.waitForFinished();
    }

    void plan_without_hbase_creates_no_tasks()
    {
        ProbeInput input;
        input.plan.eventStore.zookeeperQuorum = {u"127.0.0.1"_s};
        input.plan.eventStore.kind = EventStoreKind::Database;
        QVERIFY(
            probeTasks(input, {ServiceId::HBase, ServiceId::ZooKeeper, ServiceId::Hdfs}).isEmpty());
    }

private:
    bool writeTestZnode(const QString &path, const QByteArray &data) const
    {
        return test::writeZnode(m_zooKeeperPort, path, data);
    }
    QString regionServerZnodePath(int port) const
    {
        return m_parentZnode + u"/rs/hbase-slave,%1,1450000000000"_s.arg(port);
    }
    static QString masterAddress(int port) { return u"hbase-master:%1"_s.arg(port); }

    ProbeTask hbaseProbeTask(const QStringList &quorum = {u"127.0.0.1"_s},
                             const QList<HostEntry> &hosts = {}) const
    {
        return hbaseProbeTaskForPort(m_zooKeeperPort, quorum, hosts);
    }
    ProbeTask hbaseProbeTaskForPort(int port, const QStringList &quorum = {u"127.0.0.1"_s},
                                    const QList<HostEntry> &hosts = {}) const
    {
        ProbeInput input;
        input.plan.hosts = hosts;
        input.plan.ssh.owner = u"wso2"_s;
        for (const char *name : {"hbase-master", "hbase-spare", "hbase-slave"})
            input.plan.hosts.append({QString::fromLatin1(name), u"127.0.0.1"_s});
        EventStorePlan &store = input.plan.eventStore;
        store.kind = EventStoreKind::HBase;
        store.zookeeperQuorum = quorum;
        store.zookeeperPort = port;
        store.znodeParent = m_parentZnode;
        store.hbaseMaster = masterAddress(m_fakeHBaseMaster.port());
        return probeTasks(input, ServiceId::HBase).last();
    }

    int m_zooKeeperPort = 0;
    QString m_parentZnode = kDefaultZnodeParent;
    test::ZooKeeperServer m_zooKeeper;
    FaultServer m_fakeHBaseMaster{Fault::None, test::hbaseRpcResponse()};
    FaultServer m_firstRegionServer{Fault::None, test::hbaseRpcResponse()};
    FaultServer m_secondRegionServer{Fault::None, test::hbaseRpcResponse()};
};

const test::Registration<TestHBaseProbe> registration;

} // namespace das::tst_hbaseprobe

#include "tst_hbaseprobe.moc"
