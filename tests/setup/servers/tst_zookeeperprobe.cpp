#include "setup/services/hadoop/zookeepersession.h"
#include "setup/services/probecatalog.h"
#include "setup/services/proberunner.h"
#include "support/faultrows.h"
#include "support/hangguard.h"
#include "support/proberun.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/zookeeperserver.h"

#include <QElapsedTimer>
#include <QTemporaryFile>
#include <QTest>

#include <array>
#include <memory>
#include <unistd.h>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_zookeeperprobe {

using test::Fault;
using test::ZooKeeperServer;

namespace {

constexpr int kMemberCount = 3;

QList<ProbeTask> zooKeeperTasksFor(const QStringList &quorum, int port)
{
    ProbeInput input;
    input.plan.eventStore.kind = EventStoreKind::HBase;
    input.plan.eventStore.zookeeperQuorum = quorum;
    input.plan.eventStore.zookeeperPort = port;
    return probeTasks(input, ServiceId::ZooKeeper);
}

/// Returns the statuses of all checks, such as "failed skipped skipped".
QString summarizeStatuses(const QList<ProbeReport> &reports)
{
    QStringList statuses;
    for (const ProbeReport &report : reports)
        statuses.append(probeStatusName(report.status));
    return statuses.join(u' ');
}

} // namespace

class TestZooKeeperProbe : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        DAS_NEEDS_ZOOKEEPER();
        m_port = test::findFreePort();
        QByteArray ensembleConfigLines;
        QList<int> electionPorts;
        for (int id = 1; id <= kMemberCount; ++id) {
            electionPorts.append(test::findFreePort());
            ensembleConfigLines += "server." + QByteArray::number(id) +
                                   "=127.0.0.1:" + QByteArray::number(test::findFreePort()) + ':' +
                                   QByteArray::number(electionPorts.last()) + '\n';
        }
        for (int id = 1; id <= kMemberCount; ++id)
            m_memberSettings.append({id, m_port, ensembleConfigLines, electionPorts.at(id - 1)});
    }

    /// Starts the members that do not run, and waits for the quorum.
    void init()
    {
        m_quorumHosts.clear();
        for (const ZooKeeperServer::Member &settings : std::as_const(m_memberSettings)) {
            ZooKeeperServer &member = m_members[size_t(settings.id - 1)];
            QVERIFY2(member.isRunning() || member.start(settings), member.output().constData());
            m_quorumHosts.append(member.host());
        }
        for (const QString &host : std::as_const(m_quorumHosts))
            QVERIFY2(waitForStatus(host, State::Passed), qPrintable(host));
    }

    void each_member_of_a_healthy_quorum_passes()
    {
        const QList<ProbeTask> tasks = zooKeeperTasksFor(m_quorumHosts, m_port);
        QCOMPARE(tasks.size(), kMemberCount);
        QStringList zooKeeperModes;
        for (const ProbeTask &task : tasks) {
            const QList<ProbeReport> reports = test::runProbeTask(task);
            QVERIFY2(summarizeStatuses(reports) == u"passed passed passed"_s,
                     qPrintable(test::formatReports(reports)));
            QCOMPARE(test::reportForCheck(reports, u"session"_s).summary, u"Opens a session"_s);
            const ProbeReport roleReport = test::reportForCheck(reports, u"role"_s);
            QCOMPARE(roleReport.where, u"eventStore/zookeeperQuorum"_s);
            QVERIFY(factsAndDetailsToJson(roleReport)
                        .value(u"version"_s)
                        .toString()
                        .startsWith(u"3."_s));
            zooKeeperModes.append(factsAndDetailsToJson(roleReport).value(u"mode"_s).toString());
        }
        zooKeeperModes.sort();
        QCOMPARE(zooKeeperModes, (QStringList{u"follower"_s, u"follower"_s, u"leader"_s}));
    }

    void libzookeeper_writes_nothing_to_standard_error()
    {
        QTemporaryFile file;
        QVERIFY(file.open());
        const int originalStderr = ::dup(STDERR_FILENO);
        ::dup2(file.handle(), STDERR_FILENO);
        const QList<ProbeReport> reports =
            test::runProbeTask(zooKeeperTasksFor(m_quorumHosts, m_port).first());
        ::dup2(originalStderr, STDERR_FILENO);
        ::close(originalStderr);
        file.seek(0);
        QCOMPARE(file.readAll(), QByteArray());
        QCOMPARE(reports.first().status, State::Passed);
    }

    void only_the_hanging_quorum_member_fails_its_test()
    {
        m_members.front().freeze();
        const QList<ProbeTask> tasks = zooKeeperTasksFor(m_quorumHosts, m_port);
        const QList<ProbeReport> hangingMemberReports = test::runProbeTask(tasks.first(), 800ms);
        const bool areOtherMembersHealthy = waitForStatus(m_quorumHosts.at(1), State::Passed) &&
                                            waitForStatus(m_quorumHosts.at(2), State::Passed);
        m_members.front().thaw();
        QCOMPARE(summarizeStatuses(hangingMemberReports), u"failed skipped skipped"_s);
        QVERIFY2(hangingMemberReports.first().summary.contains(u"does not respond within 0.8 s"_s),
                 qPrintable(hangingMemberReports.first().summary));
        QVERIFY2(hangingMemberReports.first().hint.contains(u"2 of its 3 servers"_s),
                 qPrintable(hangingMemberReports.first().hint));
        QVERIFY(areOtherMembersHealthy);
        QVERIFY(waitForStatus(m_quorumHosts.first(), State::Passed));
    }

    void session_times_out_when_its_server_hangs()
    {
        ProbeRun run({}, 1s, [](const ProbeReport &) {});
        QElapsedTimer timer;
        {
            ZooKeeperSession session(run);
            QVERIFY_OK(session.open(m_quorumHosts.first(), m_port));
            m_members.front().freeze();
            QVERIFY_ERROR(session.data(u"/"_s), u"did not respond for / within 1 s"_s);
            QCOMPARE(run.remainingMs(), 0);
            timer.start();
        }
        const qint64 closeDurationMs = timer.elapsed();
        m_members.front().thaw();
        // Closing must not wait for the server's reply, for which libzookeeper allows 1.5 s.
        QCOMPARE_LT(closeDurationMs, 1500);
        QVERIFY(waitForStatus(m_quorumHosts.first(), State::Passed));
    }

    void only_the_stopped_quorum_member_fails_its_test()
    {
        m_members.front().kill();
        const QList<ProbeReport> stoppedMemberReports =
            test::runProbeTask(zooKeeperTasksFor(m_quorumHosts, m_port).first());
        QCOMPARE(summarizeStatuses(stoppedMemberReports), u"failed skipped skipped"_s);
        QVERIFY(stoppedMemberReports.first().summary.contains(u"refuses the connection"_s));
        QVERIFY(waitForStatus(m_quorumHosts.at(1), State::Passed));
        QVERIFY(waitForStatus(m_quorumHosts.at(2), State::Passed));
    }

    void last_remaining_member_reports_no_quorum()
    {
        m_members.front().kill();
        m_members.back().kill();
        QVERIFY(waitForStatus(m_quorumHosts.at(1), State::Error));
        const QList<ProbeReport> lastMemberReports =
            test::runProbeTask(zooKeeperTasksFor(m_quorumHosts, m_port).at(1));
        QCOMPARE(summarizeStatuses(lastMemberReports), u"failed skipped skipped"_s);
        QVERIFY2(lastMemberReports.first().summary.contains(u"has no quorum"_s),
                 qPrintable(lastMemberReports.first().summary));
    }

    void standalone_server_fails_as_a_quorum_member()
    {
        const int port = test::findFreePort();
        ZooKeeperServer server;
        QVERIFY2(server.start({1, port, {}, 0}), server.output().constData());
        QVERIFY(waitForStatus(u"127.0.0.1"_s, State::Passed, port));
        const QList<ProbeReport> standaloneReports =
            test::runProbeTask(zooKeeperTasksFor({u"127.0.0.1"_s}, port).first());
        QCOMPARE(summarizeStatuses(standaloneReports), u"passed passed passed"_s);
        QCOMPARE(test::printedFacts(standaloneReports, u"role"_s).value(u"mode"_s),
                 u"standalone"_s);
        const QList<ProbeReport> quorumMemberReports =
            test::runProbeTask(zooKeeperTasksFor({u"127.0.0.1"_s, u"127.0.0.2"_s}, port).first());
        QCOMPARE(summarizeStatuses(quorumMemberReports), u"passed passed failed"_s);
        QVERIFY(test::reportForCheck(quorumMemberReports, u"role"_s)
                    .summary.contains(u"runs standalone"_s));
    }

    void faults_are_reported_within_the_timeout_data()
    {
        test::addServerFaultRows({u"ZooKeeper"_s, u"is not a ZooKeeper server: it "_s, u"0.6 s"_s});
    }
    void faults_are_reported_within_the_timeout()
    {
        QFETCH(const Fault, fault);
        QFETCH(const QString, words);
        const test::FaultServer server(fault);
        const test::HangGuard hangGuard;
        const QList<ProbeReport> reports =
            test::runProbeTask(zooKeeperTasksFor({u"127.0.0.1"_s}, server.port()).first(), 600ms);
        QCOMPARE(summarizeStatuses(reports), u"failed skipped skipped"_s);
        QVERIFY2(reports.first().summary.contains(words), qPrintable(test::formatReports(reports)));
        QVERIFY(!reports.first().hint.isEmpty());
    }

    void cancelled_test_ends_promptly()
    {
        const test::FaultServer server(Fault::Silent);
        ProbeRunner runner;
        QFuture<ProbeReport> future =
            runner.start(zooKeeperTasksFor({u"127.0.0.1"_s}, server.port()).first(), 60s);
        QTRY_COMPARE(server.acceptedConnectionCount(), 1);
        const test::HangGuard hangGuard;
        future.cancel();
        future.waitForFinished();
    }

private:
    /// Waits until the first check of the ZooKeeper server on `host` has `status`, because a leader
    /// election takes some time. Returns false after 30 seconds.
    bool waitForStatus(const QString &host, State status, int port = 0) const
    {
        const ProbeTask task = zooKeeperTasksFor({host}, port == 0 ? m_port : port).first();
        return QTest::qWaitFor(
            [&] { return test::runProbeTask(task, 2s).first().status == status; }, 30'000);
    }

    int m_port = 0;
    QList<ZooKeeperServer::Member> m_memberSettings;
    QStringList m_quorumHosts;
    std::array<ZooKeeperServer, kMemberCount> m_members;
};

const test::Registration<TestZooKeeperProbe> registration;

} // namespace das::tst_zookeeperprobe

#include "tst_zookeeperprobe.moc"
