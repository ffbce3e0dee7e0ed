#include "connections/connectiontests.h"

#include "plan/sampleplan.h"
#include "session/plansession.h"
#include "support/scriptedprobes.h"

#include <QElapsedTimer>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

using test::fakeProbeTask;
using test::ResultSemaphore;

namespace {

/// A session with simulated connection tests for one MySQL server and two ZooKeeper servers.
struct ConnectionTestsFixture {
    ConnectionTestsFixture()
    {
        installFakeTasks();
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        plan.eventStore.zookeeperQuorum = {u"zk1"_s, u"zk2"_s};
        session.start(plan);
        session.setSecrets({{kDatabasePasswordName, u"s3cret"_s}});
    }

    /// Makes the fake MySQL connection test pause after it has reported `permits` results. Release
    /// resultSemaphore to let it continue.
    void pauseAfterChecks(int permits)
    {
        resultSemaphore = std::make_shared<QSemaphore>(permits);
        installFakeTasks();
    }
    void installFakeTasks()
    {
        tests().setTaskFactory([this](const ProbeInput &input) {
            QList<ProbeTask> tasks{
                fakeProbeTask(u"databases"_s, input.plan.connection().host + u":3306"_s,
                              u"connections/main/host"_s,
                              {{u"Server"_s, ProbeStatus::Passed}, {u"Sign-in"_s, signInStatus}},
                              resultSemaphore)};
            for (const QString &host : input.plan.eventStore.zookeeperQuorum)
                tasks.append(fakeProbeTask(u"zookeeper"_s, host + u":2181"_s,
                                           u"eventStore/zookeeperQuorum"_s,
                                           {{u"Session"_s, ProbeStatus::Passed}}));
            return tasks;
        });
    }

    ConnectionTests &tests() { return ConnectionTests::of(session); }
    ConnectionTestCounts counts(const QStringList &probes = {}) { return tests().counts(probes); }
    /// Starts the given connection tests and waits until they have finished.
    void runTests(const QStringList &probes = {})
    {
        tests().start(probes);
        QTRY_COMPARE(counts().runningCount, 0);
    }

    ResultSemaphore resultSemaphore;
    ProbeStatus signInStatus = ProbeStatus::Passed;
    PlanSession session;
};

} // namespace

class TestConnectionTests : public QObject {
    Q_OBJECT

private slots:
    void new_targets_count_as_not_tested()
    {
        ConnectionTestsFixture fixture;
        QCOMPARE(fixture.counts().targetCount, 3);
        QCOMPARE(fixture.counts().notPassedCount, 3);
        QCOMPARE(fixture.counts().failedCount, 0);
        QVERIFY(!fixture.counts().lastTestEndedAt.isValid());
        QVERIFY(fixture.tests().reports().isEmpty());
    }

    void reports_are_in_target_order()
    {
        ConnectionTestsFixture fixture;
        fixture.runTests();
        const QList<ProbeReport> reports = fixture.tests().reports();
        QCOMPARE(reports.size(), 4);
        QCOMPARE(reports[0].title, u"Server"_s);
        QCOMPARE(reports[1].title, u"Sign-in"_s);
        QCOMPARE(reports[3].target, u"zk2:2181"_s);
        QCOMPARE(fixture.counts().notPassedCount, 0);
        QVERIFY(fixture.counts().lastTestEndedAt.isValid());
    }

    void results_arrive_while_the_test_runs()
    {
        ConnectionTestsFixture fixture;
        fixture.pauseAfterChecks(1);
        QSignalSpy changedSpy(&fixture.tests(), &ConnectionTests::changed);
        fixture.tests().start({u"databases"_s});
        QTRY_COMPARE(fixture.tests().tests({u"databases"_s}).first().reports.size(), 1);
        QCOMPARE(fixture.counts().runningCount, 1);
        // reports() leaves out the results of a connection test that is still running.
        QVERIFY(fixture.tests().reports().isEmpty());
        QTRY_COMPARE_GE(changedSpy.size(), 2);
        fixture.resultSemaphore->release();
        QTRY_COMPARE(fixture.counts().runningCount, 0);
        QCOMPARE(fixture.tests().reports().size(), 2);
    }

    void only_the_requested_probes_run()
    {
        ConnectionTestsFixture fixture;
        fixture.runTests({u"zookeeper"_s});
        QCOMPARE(fixture.counts({u"zookeeper"_s}).notPassedCount, 0);
        QCOMPARE(fixture.counts({u"databases"_s}).notPassedCount, 1);
    }

    void test_counts_depend_on_the_report_status_data()
    {
        QTest::addColumn<ProbeStatus>("status");
        QTest::addColumn<int>("notProved");
        QTest::addColumn<int>("failed");
        QTest::addColumn<int>("warned");
        QTest::newRow("passed is proved") << ProbeStatus::Passed << 0 << 0 << 0;
        QTest::newRow("warned is proved") << ProbeStatus::Warned << 0 << 0 << 1;
        QTest::newRow("failed is not proved") << ProbeStatus::Failed << 1 << 1 << 0;
    }
    void test_counts_depend_on_the_report_status()
    {
        QFETCH(const ProbeStatus, status);
        ConnectionTestsFixture fixture;
        fixture.signInStatus = status;
        fixture.installFakeTasks();
        fixture.runTests({u"databases"_s});
        QTEST(fixture.counts({u"databases"_s}).notPassedCount, "notProved");
        QTEST(fixture.counts({u"databases"_s}).failedCount, "failed");
        QTEST(fixture.counts({u"databases"_s}).warnedCount, "warned");
    }

    void changing_an_input_makes_its_test_stale_data()
    {
        using Change = std::function<void(PlanSession &)>;
        const auto changePlan = [](const PlanSession::PlanEdit &change) {
            return Change([change](PlanSession &session) { session.update(u"change"_s, change); });
        };
        QTest::addColumn<Change>("change");
        QTest::addColumn<bool>("mysql");
        QTest::addColumn<bool>("zookeeper");
        QTest::newRow("the host") << changePlan([](ClusterPlan &editedPlan) {
            editedPlan.connection().host = u"db2"_s;
        }) << true << false;
        QTest::newRow("a database") << changePlan([](ClusterPlan &editedPlan) {
            editedPlan.nodes[0].database = u"other"_s;
        }) << true << false;
        QTest::newRow("the password") << Change([](PlanSession &editedSession) {
            editedSession.setSecrets({{kDatabasePasswordName, u"other"_s}});
        }) << true << false;
        QTest::newRow("the quorum") << changePlan([](ClusterPlan &editedPlan) {
            editedPlan.eventStore.zookeeperPort = 2182;
        }) << false << true;
        QTest::newRow("the cluster's domain")
            << changePlan([](ClusterPlan &editedPlan) { editedPlan.cluster.domain = u"other"_s; })
            << false << false;
        QTest::newRow("the folder of a node")
            << changePlan([](ClusterPlan &editedPlan) { editedPlan.nodes[0].home = u"/opt/x"_s; })
            << false << false;
    }
    void changing_an_input_makes_its_test_stale()
    {
        QFETCH(const std::function<void(PlanSession &)>, change);
        ConnectionTestsFixture fixture;
        fixture.runTests();
        change(fixture.session);
        QTEST(fixture.counts({u"databases"_s}).isStale, "mysql");
        QTEST(fixture.counts({u"zookeeper"_s}).isStale, "zookeeper");
        const int expectedNotPassedCount = (fixture.counts({u"databases"_s}).isStale ? 1 : 0) +
                                           (fixture.counts({u"zookeeper"_s}).isStale ? 2 : 0);
        QCOMPARE(fixture.counts().notPassedCount, expectedNotPassedCount);
    }

    void undo_makes_a_stale_test_valid_again()
    {
        ConnectionTestsFixture fixture;
        fixture.runTests();
        fixture.session.update(
            u"change"_s, [](ClusterPlan &editedPlan) { editedPlan.connection().host = u"db2"_s; });
        QVERIFY(fixture.counts().isStale);
        QCOMPARE(fixture.tests().tests({u"databases"_s}).first().reports.size(), 2);
        fixture.session.undoStack().undo();
        QVERIFY(!fixture.counts().isStale);
        QCOMPARE(fixture.counts().notPassedCount, 0);
    }

    void host_name_test_counts_only_after_it_fails()
    {
        ConnectionTestsFixture fixture;
        fixture.tests().setTaskFactory([](const ProbeInput &) {
            return QList<ProbeTask>{
                fakeProbeTask(u"hosts"_s, u"a"_s, u"nodes/0/ip"_s, {{u"Name"_s}}),
                fakeProbeTask(u"hosts"_s, u"b"_s, u"nodes/1/ip"_s,
                              {{u"Name"_s, ProbeStatus::Failed}})};
        });
        QCOMPARE(fixture.counts().notPassedCount, 0);
        fixture.runTests();
        QCOMPARE(fixture.counts().notPassedCount, 1);
    }

    void every_test_run_creates_new_tasks()
    {
        ConnectionTestsFixture fixture;
        int factoryCallCount = 0;
        fixture.tests().setTaskFactory([&factoryCallCount](const ProbeInput &) {
            ++factoryCallCount;
            return QList<ProbeTask>{
                fakeProbeTask(u"hosts"_s, u"a"_s, u"nodes/0/ip"_s, {{u"Name"_s}})};
        });
        fixture.runTests();
        const int callCountBefore = factoryCallCount;
        fixture.runTests();
        QCOMPARE(factoryCallCount, callCountBefore + 1);
    }

    void targets_removed_from_the_plan_are_dropped()
    {
        ConnectionTestsFixture fixture;
        fixture.runTests();
        fixture.session.update(u"change"_s, [](ClusterPlan &editedPlan) {
            editedPlan.eventStore.zookeeperQuorum.clear();
        });
        QTRY_COMPARE(fixture.counts().targetCount, 1);
        QCOMPARE(fixture.counts().notPassedCount, 0);
    }

    void starting_another_plan_clears_the_results()
    {
        ConnectionTestsFixture fixture;
        fixture.runTests();
        fixture.session.start(fixture.session.plan());
        QVERIFY(!fixture.counts().lastTestEndedAt.isValid());
        QCOMPARE(fixture.counts().notPassedCount, 3);
    }

    void probe_does_not_start_without_its_password()
    {
        ConnectionTestsFixture fixture;
        fixture.session.setSecrets({});
        QCOMPARE(fixture.tests().missingPasswordNames(), QStringList{u"mysql.password"_s});
        fixture.runTests();
        QCOMPARE(fixture.counts({u"databases"_s}).notPassedCount, 1);
        QVERIFY(!fixture.counts({u"databases"_s}).lastTestEndedAt.isValid());
        QCOMPARE(fixture.counts({u"zookeeper"_s}).notPassedCount, 0);
    }

    void stop_keeps_the_reports_so_far()
    {
        ConnectionTestsFixture fixture;
        fixture.pauseAfterChecks(1);
        fixture.tests().start({u"databases"_s});
        QTRY_COMPARE(fixture.tests().tests({u"databases"_s}).first().reports.size(), 1);
        fixture.tests().stop();
        QCOMPARE(fixture.counts().runningCount, 0);
        const ConnectionTest test = fixture.tests().tests({u"databases"_s}).first();
        QVERIFY(test.state == TestState::Stopped);
        QCOMPARE(test.reports.size(), 1);
        QVERIFY(!test.hasPassed());
    }

    void start_restarts_a_running_test_only_if_its_input_changed()
    {
        ConnectionTestsFixture fixture;
        fixture.pauseAfterChecks(1);
        fixture.tests().start({u"databases"_s});
        const auto reportCount = [&fixture] {
            return fixture.tests().tests({u"databases"_s}).first().reports.size();
        };
        QTRY_COMPARE(reportCount(), 1);
        fixture.tests().start({u"databases"_s});
        QCOMPARE(reportCount(), 1);
        fixture.session.update(
            u"change"_s, [](ClusterPlan &editedPlan) { editedPlan.connection().host = u"db2"_s; });
        fixture.tests().start({u"databases"_s});
        QCOMPARE(reportCount(), 0);
        QVERIFY(!fixture.counts().isStale);
    }

    void session_is_destroyed_immediately_while_tests_run()
    {
        QElapsedTimer timer;
        {
            PlanSession session;
            ConnectionTests &tests = ConnectionTests::of(session);
            tests.setTaskFactory([](const ProbeInput &) {
                QList<ProbeTask> tasks;
                for (int i = 0; i < 20; ++i)
                    tasks.append(test::hangingTask(u"hosts"_s, QString::number(i), u"hosts"_s));
                return tasks;
            });
            session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
            tests.start();
            QCOMPARE(tests.counts().runningCount, 20);
            timer.start();
        }
        QCOMPARE_LT(timer.elapsed(), 2000);
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestConnectionTests)
#include "tst_connectiontests.moc"
