#include "setup/services/hadoop/namenode.h"
#include "setup/services/probecatalog.h"
#include "setup/services/proberunner.h"
#include "support/fakenamenode.h"
#include "support/faultrows.h"
#include "support/hangguard.h"
#include "support/proberun.h"
#include "support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_hdfsprobe {

using test::FakeNameNode;
using test::Fault;
using ServerMode = test::FakeNameNode::ServerMode;

namespace {

QList<ProbeTask> hdfsTasksFor(const QString &hdfs, bool hasFileSystem = true,
                              const QString &serverUser = {})
{
    ProductProfile profile;
    profile.traits.hasAnalyticsFileSystem = hasFileSystem;
    ProbeInput input;
    input.profile = &profile;
    input.plan.eventStore.kind = EventStoreKind::HBase;
    input.plan.eventStore.hdfs = hdfs;
    input.plan.ssh.owner = serverUser;
    return probeTasks(input, ServiceId::Hdfs);
}

ProbeTask hdfsTaskForPort(int port)
{
    return hdfsTasksFor(u"hdfs://127.0.0.1:%1"_s.arg(port)).first();
}

} // namespace

class TestHdfsProbe : public QObject {
    Q_OBJECT

private slots:
    void active_namenode_passes()
    {
        const FakeNameNode server({});
        const QList<ProbeReport> reports = test::runProbeTask(hdfsTaskForPort(server.port()));
        QCOMPARE(reports.size(), 6);
        for (const ProbeReport &report : reports.first(5))
            QVERIFY2(report.status == State::Passed, qPrintable(test::formatReports(reports)));
        // The DataNode check is skipped, because the fake NameNode has no web interface.
        QCOMPARE(reports.last().status, State::NotChecked);
        QCOMPARE(reports.first().where, u"eventStore/hdfs"_s);
        QCOMPARE(factsAndDetailsToJson(reports.first()).value(u"version"_s), u"2.7.1"_s);
        QCOMPARE(test::printedFacts(reports, u"state"_s).value(u"state"_s), u"active"_s);
        QCOMPARE(test::printedFacts(reports, u"safe-mode"_s).value(u"safeMode"_s), false);
        QCOMPARE(test::printedFacts(reports, u"capacity"_s),
                 (QJsonObject{{u"capacity"_s, 1000},
                              {u"used"_s, 300},
                              {u"remaining"_s, 700},
                              {u"replication"_s, 3},
                              {u"blockSize"_s, 134'217'728}}));
        // The connection test makes only these calls, and none of them changes anything.
        QCOMPARE(
            server.calledMethodNames(),
            (QList<QByteArray>{"getFsStats", "versionRequest", "getServiceStatus", "setSafeMode",
                               "getServerDefaults", "getFileInfo", "getFileInfo"}));
    }

    void writing_is_judged_for_the_user_who_runs_the_servers()
    {
        qputenv("HADOOP_USER_NAME", "analytics");
        const FakeNameNode server({.dataFolderOwner = "analytics", .mode = 0755});
        const auto writingAs = [&server](const QString &user) {
            const QString url = u"hdfs://127.0.0.1:%1"_s.arg(server.port());
            return test::reportForCheck(test::runProbeTask(hdfsTasksFor(url, true, user).first()),
                                        u"writing"_s);
        };
        QCOMPARE(writingAs(u"analytics"_s).status, State::Passed);
        const ProbeReport refusal = writingAs(u"wso2"_s);
        QVERIFY(refusal.status == State::Warning && refusal.hint.endsWith("-chown wso2 /_data"_L1));
        QCOMPARE(server.user(), "wso2");
        QCOMPARE(writingAs({}).facts.foundValues, (QVariantMap{{u"ssh/owner"_s, u"analytics"_s}}));
        qunsetenv("HADOOP_USER_NAME");
    }

    void each_problem_affects_only_its_own_check_data()
    {
        QTest::addColumn<FakeNameNode::Configuration>("setup");
        QTest::addColumn<QString>("check");
        QTest::addColumn<State>("status");
        QTest::addColumn<QString>("words");
        using Setup = FakeNameNode::Configuration;
        QTest::newRow("standby") << Setup{.state = ServerMode::Standby} << u"state"_s
                                 << State::Error << u"state standby"_s;
        QTest::newRow("starting") << Setup{.state = ServerMode::Starting} << u"server"_s
                                  << State::Error << u"still starting"_s;
        QTest::newRow("Kerberos only") << Setup{.state = ServerMode::KerberosOnly} << u"server"_s
                                       << State::Error << u"requires Kerberos"_s;
        QTest::newRow("old version") << Setup{.state = ServerMode::HadoopVersion1} << u"server"_s
                                     << State::Error << u"version 4 of Hadoop's IPC"_s;
        QTest::newRow("other server") << Setup{.state = ServerMode::NonNameNodeService}
                                      << u"server"_s << State::Error << u"but not a NameNode"_s;
        QTest::newRow("web server instead of a NameNode")
            << Setup{.state = ServerMode::HttpServer} << u"server"_s << State::Error
            << u"it responds with HTTP"_s;
        QTest::newRow("safe mode")
            << Setup{.isInSafeMode = true} << u"safe-mode"_s << State::Warning << u"in safe mode"_s;
        QTest::newRow("before 2.6")
            << Setup{.version = "2.5.2"} << u"server"_s << State::Warning << u"Hadoop 2.5.2"_s;
        QTest::newRow("no DataNode")
            << Setup{.capacityBytes = 0, .usedBytes = 0, .remainingBytes = 0} << u"capacity"_s
            << State::Error << u"No DataNode has joined"_s;
        QTest::newRow("nearly full")
            << Setup{.remainingBytes = 10} << u"capacity"_s << State::Warning << u"Only 10"_s;
        QTest::newRow("missing blocks") << Setup{.missingBlockCount = 2} << u"capacity"_s
                                        << State::Warning << u"2 blocks are missing"_s;
        QTest::newRow("data folder not writable")
            << Setup{.mode = 0755} << u"writing"_s << State::Warning
            << u"Only das can write to /_data"_s;
        QTest::newRow("root folder not writable")
            << Setup{.hasDataFolder = false, .mode = 0755} << u"writing"_s << State::Warning
            << u"Only das can write to /,"_s;
        QTest::newRow("version query denied") << Setup{.allowsHadoopVersionQuery = false}
                                              << u"server"_s << State::Passed << u"superuser"_s;
    }
    void each_problem_affects_only_its_own_check()
    {
        QFETCH(const FakeNameNode::Configuration, setup);
        QFETCH(const QString, check);
        QFETCH(const QString, words);
        const FakeNameNode server(setup);
        const QList<ProbeReport> reports = test::runProbeTask(hdfsTaskForPort(server.port()), 1s);
        QCOMPARE(reports.size(), 6);
        bool isBeforeAffectedCheck = true;
        for (const ProbeReport &report : reports) {
            if (checkName(report.check) == check) {
                isBeforeAffectedCheck = false;
                QTEST(report.status, "status");
                QVERIFY2(report.summary.contains(words), qPrintable(report.summary));
                QCOMPARE(report.hint.isEmpty(), report.status == State::Passed);
                continue;
            }
            QVERIFY2(report.status == State::Passed ||
                         ((!isBeforeAffectedCheck || report.check == CheckId::DataNodes) &&
                          report.status == State::NotChecked),
                     qPrintable(test::formatReports(reports)));
        }
        QVERIFY(!isBeforeAffectedCheck);
    }

    void data_nodes_are_parsed_from_the_web_response()
    {
        const auto listOf = [](const QJsonObject &nodes) {
            return QString::fromUtf8(QJsonDocument(nodes).toJson());
        };
        const auto nodeAt = [](const char *address, const char *key, const QJsonValue &value) {
            return QJsonObject{{u"xferaddr"_s, QString::fromLatin1(address)},
                               {QString::fromLatin1(key), value}};
        };
        const QJsonObject bean{
            {u"LiveNodes"_s, listOf({{u"dn1"_s, nodeAt("192.0.2.7:50010", "lastContact", 2)},
                                     {u"dn2"_s, nodeAt("192.0.2.8:50010", "lastContact", 31)},
                                     {u"dn3"_s, QJsonObject()}})},
            {u"DeadNodes"_s,
             listOf({{u"dn4"_s, nodeAt("192.0.2.9:9866", "decommissioned", false)},
                     {u"dn5"_s, nodeAt("192.0.2.10:9866", "decommissioned", true)}})}};
        const QByteArray httpResponse =
            "HTTP/1.1 200 OK\r\n\r\n" + QJsonDocument(QJsonObject{{u"beans"_s, QJsonArray{bean}}})
                                            .toJson(QJsonDocument::Compact);
        QCOMPARE(parseDataNodes(httpResponse), (QList<DataNode>{{u"192.0.2.7"_s, 50010, false},
                                                                {u"192.0.2.8"_s, 50010, true},
                                                                {u"192.0.2.9"_s, 9866, true}}));
        for (qsizetype size = 0; size < httpResponse.size() - 2; ++size)
            QVERIFY(parseDataNodes(httpResponse.first(size)).isEmpty());
    }

    void name_without_a_port_hints_at_an_ha_nameservice()
    {
        const QList<ProbeReport> reports =
            test::runProbeTask(hdfsTasksFor(u"hdfs://mycluster.invalid"_s).first(), 3s);
        QVERIFY2(reports.first().hint.contains(u"NameNodes for failover"_s),
                 qPrintable(test::formatReports(reports)));
    }

    void faults_are_reported_within_the_timeout_data()
    {
        test::addServerFaultRows({u"Hadoop RPC"_s, u"is not a NameNode: it "_s, {}});
    }
    void faults_are_reported_within_the_timeout()
    {
        QFETCH(const Fault, fault);
        QFETCH(const QString, words);
        const test::FaultServer server(fault);
        const test::HangGuard hangGuard;
        const QList<ProbeReport> reports =
            test::runProbeTask(hdfsTaskForPort(server.port()), 600ms);
        QCOMPARE(reports.size(), 6);
        QCOMPARE(reports.first().status, State::Error);
        QVERIFY2(reports.first().summary.contains(words), qPrintable(test::formatReports(reports)));
        QVERIFY(!reports.first().hint.isEmpty());
        for (const ProbeReport &report : reports.sliced(1))
            QCOMPARE(report.status, State::NotChecked);
    }

    void cancelled_test_ends_promptly()
    {
        const test::FaultServer server(Fault::Silent);
        ProbeRunner runner;
        QFuture<ProbeReport> future = runner.start(hdfsTaskForPort(server.port()), 60s);
        QTRY_COMPARE(server.acceptedConnectionCount(), 1);
        const test::HangGuard hangGuard;
        future.cancel();
        future.waitForFinished();
    }

    void hdfs_address_to_test_comes_from_the_plan_data()
    {
        QTest::addColumn<QString>("hdfs");
        QTest::addColumn<bool>("hasFileSystem");
        QTest::addColumn<QString>("target");
        QTest::newRow("with port") << u"hdfs://nn:9000"_s << true << u"nn:9000"_s;
        QTest::newRow("without port") << u"hdfs://nn/"_s << true << u"nn:8020"_s;
        QTest::newRow("no HDFS in the product") << u"hdfs://nn:9000"_s << false << QString();
        QTest::newRow("empty") << QString() << true << QString();
        QTest::newRow("not an address") << u"nn:9000"_s << true << QString();
    }
    void hdfs_address_to_test_comes_from_the_plan()
    {
        QFETCH(const QString, hdfs);
        QFETCH(const bool, hasFileSystem);
        const QList<ProbeTask> tasks = hdfsTasksFor(hdfs, hasFileSystem);
        QTEST(tasks.isEmpty() ? QString() : tasks.first().target, "target");
    }
};

const test::Registration<TestHdfsProbe> registration;

} // namespace das::tst_hdfsprobe

#include "tst_hdfsprobe.moc"
