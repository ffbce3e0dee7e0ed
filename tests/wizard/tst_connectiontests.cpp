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

/// A session whose MySQL server and two ZooKeepers are scripts.
struct Scene {
    Scene()
    {
        readScript();
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        plan.eventStore.zookeeperQuorum = {u"zk1"_s, u"zk2"_s};
        session.start(plan);
        session.setSecrets({{kDatabasePasswordName, u"s3cret"_s}});
    }

    /// Lets the MySQL task make so many checks, then wait.
    void useGate(int permits)
    {
        gate = std::make_shared<QSemaphore>(permits);
        readScript();
    }
    void readScript()
    {
        tests().setTaskFactory([this](const ProbeInput &input) {
            QList<ProbeTask> tasks{
                fakeProbeTask(u"databases"_s, input.plan.connection().host + u":3306"_s,
                              u"connections/main/host"_s,
                              {{u"Server"_s, ProbeStatus::Passed}, {u"Sign-in"_s, signIn}}, gate)};
            for (const QString &host : input.plan.eventStore.zookeeperQuorum)
                tasks.append(fakeProbeTask(u"zookeeper"_s, host + u":2181"_s,
                                           u"eventStore/zookeeperQuorum"_s,
                                           {{u"Session"_s, ProbeStatus::Passed}}));
            return tasks;
        });
    }

    ConnectionTests &tests() { return ConnectionTests::of(session); }
    ConnectionTestCounts counts(const QStringList &probes = {}) { return tests().counts(probes); }
    /// Tests and waits for the end.
    void test(const QStringList &probes = {})
    {
        tests().start(probes);
        QTRY_COMPARE(counts().runningCount, 0);
    }

    ResultSemaphore gate;
    ProbeStatus signIn = ProbeStatus::Passed;
    PlanSession session;
};

} // namespace

class TestConnectionTests : public QObject {
    Q_OBJECT

private slots:
    void new_targets_count_as_not_tested()
    {
        Scene scene;
        QCOMPARE(scene.counts().targetCount, 3);
        QCOMPARE(scene.counts().notPassedCount, 3);
        QCOMPARE(scene.counts().failedCount, 0);
        QVERIFY(!scene.counts().lastTestEndedAt.isValid());
        QVERIFY(scene.tests().reports().isEmpty());
    }

    void reports_are_in_target_order()
    {
        Scene scene;
        scene.test();
        const QList<ProbeReport> reports = scene.tests().reports();
        QCOMPARE(reports.size(), 4);
        QCOMPARE(reports[0].title, u"Server"_s);
        QCOMPARE(reports[1].title, u"Sign-in"_s);
        QCOMPARE(reports[3].target, u"zk2:2181"_s);
        QCOMPARE(scene.counts().notPassedCount, 0);
        QVERIFY(scene.counts().lastTestEndedAt.isValid());
    }

    void results_arrive_while_the_test_runs()
    {
        Scene scene;
        scene.useGate(1);
        QSignalSpy changed(&scene.tests(), &ConnectionTests::changed);
        scene.tests().start({u"databases"_s});
        QTRY_COMPARE(scene.tests().tests({u"databases"_s}).first().reports.size(), 1);
        QCOMPARE(scene.counts().runningCount, 1);
        QVERIFY(scene.tests().reports().isEmpty()); // proves nothing yet
        QTRY_COMPARE_GE(changed.size(), 2);
        scene.gate->release();
        QTRY_COMPARE(scene.counts().runningCount, 0);
        QCOMPARE(scene.tests().reports().size(), 2);
    }

    void only_the_requested_probes_run()
    {
        Scene scene;
        scene.test({u"zookeeper"_s});
        QCOMPARE(scene.counts({u"zookeeper"_s}).notPassedCount, 0);
        QCOMPARE(scene.counts({u"databases"_s}).notPassedCount, 1);
    }

    void counts_follow_the_report_status_data()
    {
        QTest::addColumn<ProbeStatus>("status");
        QTest::addColumn<int>("notProved");
        QTest::addColumn<int>("failed");
        QTest::addColumn<int>("warned");
        QTest::newRow("passed is proved") << ProbeStatus::Passed << 0 << 0 << 0;
        QTest::newRow("warned is proved") << ProbeStatus::Warned << 0 << 0 << 1;
        QTest::newRow("failed is not proved") << ProbeStatus::Failed << 1 << 1 << 0;
    }
    void counts_follow_the_report_status()
    {
        QFETCH(const ProbeStatus, status);
        Scene scene;
        scene.signIn = status;
        scene.readScript();
        scene.test({u"databases"_s});
        QTEST(scene.counts({u"databases"_s}).notPassedCount, "notProved");
        QTEST(scene.counts({u"databases"_s}).failedCount, "failed");
        QTEST(scene.counts({u"databases"_s}).warnedCount, "warned");
    }

    void changing_an_input_makes_its_test_stale_data()
    {
        using Change = std::function<void(PlanSession &)>;
        const auto plan = [](const PlanSession::PlanEdit &change) {
            return Change([change](PlanSession &session) { session.update(u"change"_s, change); });
        };
        QTest::addColumn<Change>("change");
        QTest::addColumn<bool>("mysql");
        QTest::addColumn<bool>("zookeeper");
        QTest::newRow("the host") << plan([](ClusterPlan &p) { p.connection().host = u"db2"_s; })
                                  << true << false;
        QTest::newRow("a database")
            << plan([](ClusterPlan &p) { p.nodes[0].database = u"other"_s; }) << true << false;
        QTest::newRow("the password") << Change([](PlanSession &s) {
            s.setSecrets({{kDatabasePasswordName, u"other"_s}});
        }) << true << false;
        QTest::newRow("the quorum")
            << plan([](ClusterPlan &p) { p.eventStore.zookeeperPort = 2182; }) << false << true;
        QTest::newRow("the cluster's domain")
            << plan([](ClusterPlan &p) { p.cluster.domain = u"other"_s; }) << false << false;
        QTest::newRow("the folder of a node")
            << plan([](ClusterPlan &p) { p.nodes[0].home = u"/opt/x"_s; }) << false << false;
    }
    void changing_an_input_makes_its_test_stale()
    {
        QFETCH(const std::function<void(PlanSession &)>, change);
        Scene scene;
        scene.test();
        change(scene.session);
        QTEST(scene.counts({u"databases"_s}).isStale, "mysql");
        QTEST(scene.counts({u"zookeeper"_s}).isStale, "zookeeper");
        const int expected = (scene.counts({u"databases"_s}).isStale ? 1 : 0) +
                             (scene.counts({u"zookeeper"_s}).isStale ? 2 : 0);
        QCOMPARE(scene.counts().notPassedCount, expected);
    }

    void undo_makes_a_stale_test_valid_again()
    {
        Scene scene;
        scene.test();
        scene.session.update(u"change"_s, [](ClusterPlan &p) { p.connection().host = u"db2"_s; });
        QVERIFY(scene.counts().isStale);
        QCOMPARE(scene.tests().tests({u"databases"_s}).first().reports.size(), 2);
        scene.session.undoStack().undo();
        QVERIFY(!scene.counts().isStale);
        QCOMPARE(scene.counts().notPassedCount, 0);
    }

    void host_name_test_counts_only_after_it_fails()
    {
        Scene scene;
        scene.tests().setTaskFactory([](const ProbeInput &) {
            return QList<ProbeTask>{
                fakeProbeTask(u"hosts"_s, u"a"_s, u"nodes/0/ip"_s, {{u"Name"_s}}),
                fakeProbeTask(u"hosts"_s, u"b"_s, u"nodes/1/ip"_s,
                              {{u"Name"_s, ProbeStatus::Failed}})};
        });
        QCOMPARE(scene.counts().notPassedCount, 0);
        scene.test();
        QCOMPARE(scene.counts().notPassedCount, 1);
    }

    void every_test_run_creates_new_tasks()
    {
        Scene scene;
        int made = 0;
        scene.tests().setTaskFactory([&made](const ProbeInput &) {
            ++made;
            return QList<ProbeTask>{
                fakeProbeTask(u"hosts"_s, u"a"_s, u"nodes/0/ip"_s, {{u"Name"_s}})};
        });
        scene.test();
        const int before = made;
        scene.test();
        QCOMPARE(made, before + 1);
    }

    void targets_removed_from_the_plan_are_dropped()
    {
        Scene scene;
        scene.test();
        scene.session.update(u"change"_s,
                             [](ClusterPlan &p) { p.eventStore.zookeeperQuorum.clear(); });
        QTRY_COMPARE(scene.counts().targetCount, 1);
        QCOMPARE(scene.counts().notPassedCount, 0);
    }

    void starting_another_plan_clears_the_results()
    {
        Scene scene;
        scene.test();
        scene.session.start(scene.session.plan());
        QVERIFY(!scene.counts().lastTestEndedAt.isValid());
        QCOMPARE(scene.counts().notPassedCount, 3);
    }

    void probe_does_not_start_without_its_password()
    {
        Scene scene;
        scene.session.setSecrets({});
        QCOMPARE(scene.tests().missingPasswordNames(), QStringList{u"mysql.password"_s});
        scene.test();
        QCOMPARE(scene.counts({u"databases"_s}).notPassedCount, 1);
        QVERIFY(!scene.counts({u"databases"_s}).lastTestEndedAt.isValid());
        QCOMPARE(scene.counts({u"zookeeper"_s}).notPassedCount, 0);
    }

    void stop_keeps_the_reports_so_far()
    {
        Scene scene;
        scene.useGate(1);
        scene.tests().start({u"databases"_s});
        QTRY_COMPARE(scene.tests().tests({u"databases"_s}).first().reports.size(), 1);
        scene.tests().stop();
        QCOMPARE(scene.counts().runningCount, 0);
        const ConnectionTest test = scene.tests().tests({u"databases"_s}).first();
        QVERIFY(test.state == TestState::Stopped);
        QCOMPARE(test.reports.size(), 1);
        QVERIFY(!test.hasPassed());
    }

    void start_restarts_a_running_test_only_if_its_input_changed()
    {
        Scene scene;
        scene.useGate(1);
        scene.tests().start({u"databases"_s});
        const auto reports = [&scene] {
            return scene.tests().tests({u"databases"_s}).first().reports.size();
        };
        QTRY_COMPARE(reports(), 1);
        scene.tests().start({u"databases"_s});
        QCOMPARE(reports(), 1);
        scene.session.update(u"change"_s, [](ClusterPlan &p) { p.connection().host = u"db2"_s; });
        scene.tests().start({u"databases"_s});
        QCOMPARE(reports(), 0);
        QVERIFY(!scene.counts().isStale);
    }

    void session_is_destroyed_immediately_while_tests_run()
    {
        QElapsedTimer clock;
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
            clock.start();
        }
        QCOMPARE_LT(clock.elapsed(), 2000);
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestConnectionTests)
#include "tst_connectiontests.moc"
