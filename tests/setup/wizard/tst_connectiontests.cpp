#include "frame/session/connectiontests.h"

#include "base/plan/sampleplan.h"
#include "frame/session/plansession.h"
#include "support/hangguard.h"
#include "support/scriptedprobes.h"
#include "support/testmain.h"

#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_connectiontests {

using test::fakeConnectionTest;
using test::ResultSemaphore;

namespace {

/// A session with simulated connection tests for one MySQL server and two ZooKeeper servers.
struct ConnectionTestsFixture {
    ConnectionTestsFixture()
    {
        installFakeConnectionTests();
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        plan.eventStore.zookeeperQuorum = {u"zk1"_s, u"zk2"_s};
        session.start(plan);
        session.passwords().setAll({{kDatabasePasswordName, u"s3cret"_s}});
    }

    /// Makes the fake MySQL connection test pause after it has reported `permits` results. Release
    /// resultSemaphore to let it continue.
    void pauseFakeTestsAfterChecks(int permits)
    {
        resultSemaphore = std::make_shared<QSemaphore>(permits);
        installFakeConnectionTests();
    }
    void installFakeConnectionTests()
    {
        tests().setTaskFactory([this](const ProbeInput &input) {
            QList<ProbeTask> tasks{fakeConnectionTest(
                ServiceId::Databases, input.plan.connection().host + u":3306"_s,
                u"connections/main/host"_s,
                {{CheckId::Server, State::Passed}, {CheckId::SignIn, signInStatus}},
                resultSemaphore)};
            for (const QString &host : input.plan.eventStore.zookeeperQuorum)
                tasks.append(fakeConnectionTest(ServiceId::ZooKeeper, host + u":2181"_s,
                                                u"eventStore/zookeeperQuorum"_s,
                                                {{CheckId::Session, State::Passed}}));
            return tasks;
        });
    }

    ConnectionTests &tests() { return session.connectionTests(); }
    ConnectionTestCounts counts(ServiceIds probes = kAllServices) { return tests().counts(probes); }
    /// Starts the given connection tests and waits until they have finished.
    void runTests(ServiceIds probes = kAllServices)
    {
        tests().start(probes);
        QTRY_COMPARE(counts().runningCount, 0);
    }

    ResultSemaphore resultSemaphore;
    State signInStatus = State::Passed;
    PlanSession session;
};

} // namespace

class TestConnectionTests : public QObject {
    Q_OBJECT

private slots:
    void new_servers_count_as_not_tested()
    {
        ConnectionTestsFixture fixture;
        QCOMPARE(fixture.counts().targetCount, 3);
        QCOMPARE(fixture.counts().untestedOrFailedCount, 3);
        QCOMPARE(fixture.counts().failedCount, 0);
        QVERIFY(!fixture.counts().lastTestEndedAt.isValid());
        QVERIFY(fixture.tests().reports().isEmpty());
    }

    void results_are_in_the_order_of_the_tested_servers()
    {
        ConnectionTestsFixture fixture;
        fixture.runTests();
        const QList<ProbeReport> reports = fixture.tests().reports();
        QCOMPARE(reports.size(), 4);
        QCOMPARE(reports[0].title, u"Server"_s);
        QCOMPARE(reports[1].title, u"Sign-in"_s);
        QCOMPARE(reports[3].target, u"zk2:2181"_s);
        QCOMPARE(fixture.counts().untestedOrFailedCount, 0);
        QVERIFY(fixture.counts().lastTestEndedAt.isValid());
    }

    void results_arrive_while_the_test_runs()
    {
        ConnectionTestsFixture fixture;
        fixture.pauseFakeTestsAfterChecks(1);
        QSignalSpy changedSpy(&fixture.tests(), &ConnectionTests::changed);
        fixture.tests().start(ServiceId::Databases);
        QTRY_COMPARE(fixture.tests().tests(ServiceId::Databases).first().reports.size(), 1);
        QCOMPARE(fixture.counts().runningCount, 1);
        // reports() leaves out the results of a connection test that is still running.
        QVERIFY(fixture.tests().reports().isEmpty());
        QTRY_COMPARE_GE(changedSpy.size(), 2);
        fixture.resultSemaphore->release();
        QTRY_COMPARE(fixture.counts().runningCount, 0);
        QCOMPARE(fixture.tests().reports().size(), 2);
    }

    void only_the_requested_connection_tests_run()
    {
        ConnectionTestsFixture fixture;
        fixture.runTests(ServiceId::ZooKeeper);
        QCOMPARE(fixture.counts(ServiceId::ZooKeeper).untestedOrFailedCount, 0);
        QCOMPARE(fixture.counts(ServiceId::Databases).untestedOrFailedCount, 1);
    }

    void failure_and_warning_counts_follow_the_test_results_data()
    {
        QTest::addColumn<State>("status");
        QTest::addColumn<int>("notProved");
        QTest::addColumn<int>("failed");
        QTest::addColumn<int>("warned");
        QTest::newRow("success counts as passed") << State::Passed << 0 << 0 << 0;
        QTest::newRow("warning counts as passed") << State::Warning << 0 << 0 << 1;
        QTest::newRow("failure counts as not passed") << State::Error << 1 << 1 << 0;
    }
    void failure_and_warning_counts_follow_the_test_results()
    {
        QFETCH(const State, status);
        ConnectionTestsFixture fixture;
        fixture.signInStatus = status;
        fixture.installFakeConnectionTests();
        fixture.runTests(ServiceId::Databases);
        QTEST(fixture.counts(ServiceId::Databases).untestedOrFailedCount, "notProved");
        QTEST(fixture.counts(ServiceId::Databases).failedCount, "failed");
        QTEST(fixture.counts(ServiceId::Databases).passedWithWarningsCount, "warned");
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
        QTest::newRow("database host")
            << changePlan([](ClusterPlan &editedPlan) { editedPlan.connection().host = u"db2"_s; })
            << true << false;
        QTest::newRow("database name of a node") << changePlan([](ClusterPlan &editedPlan) {
            editedPlan.nodes[0].database = u"other"_s;
        }) << true << false;
        QTest::newRow("database password") << Change([](PlanSession &editedSession) {
            editedSession.passwords().setAll({{kDatabasePasswordName, u"other"_s}});
        }) << true << false;
        const auto addPassword = [](const QString &name) {
            return Change([name](PlanSession &session) {
                session.passwords().setAll(
                    {{kDatabasePasswordName, u"s3cret"_s}, {name, u"other"_s}});
            });
        };
        QTest::newRow("password of one database")
            << addPassword(u"databases.users.password"_s) << true << false;
        for (const QLatin1StringView name :
             {kKeystorePasswordName, kAdminPasswordName, kSshPasswordName})
            QTest::addRow("%s affects no test", name.data()) << addPassword(name) << false << false;
        QTest::newRow("ZooKeeper port") << changePlan([](ClusterPlan &editedPlan) {
            editedPlan.eventStore.zookeeperPort = 2182;
        }) << false << true;
        QTest::newRow("cluster domain affects no test")
            << changePlan([](ClusterPlan &editedPlan) { editedPlan.cluster.domain = u"other"_s; })
            << false << false;
        QTest::newRow("installation folder affects no test")
            << changePlan([](ClusterPlan &editedPlan) { editedPlan.nodes[0].home = u"/opt/x"_s; })
            << false << false;
    }
    void changing_an_input_makes_its_test_stale()
    {
        QFETCH(const std::function<void(PlanSession &)>, change);
        ConnectionTestsFixture fixture;
        fixture.runTests();
        change(fixture.session);
        QTEST(fixture.counts(ServiceId::Databases).isStale, "mysql");
        QTEST(fixture.counts(ServiceId::ZooKeeper).isStale, "zookeeper");
        const int expectedNotPassedCount = (fixture.counts(ServiceId::Databases).isStale ? 1 : 0) +
                                           (fixture.counts(ServiceId::ZooKeeper).isStale ? 2 : 0);
        QCOMPARE(fixture.counts().untestedOrFailedCount, expectedNotPassedCount);
    }

    void result_of_other_values_is_not_shown_data()
    {
        QTest::addColumn<State>("status");
        QTest::newRow("warning") << State::Warning;
        QTest::newRow("failure") << State::Error;
    }
    void result_of_other_values_is_not_shown()
    {
        QFETCH(const State, status);
        ConnectionTestsFixture fixture;
        const qsizetype planIssueCount = fixture.session.issues().all().size();
        fixture.signInStatus = status;
        fixture.runTests(ServiceId::Databases);
        QTRY_COMPARE(fixture.session.issues().all().size(), planIssueCount + 1);
        fixture.session.passwords().setAll({{kDatabasePasswordName, u"other"_s}});
        QCOMPARE(fixture.session.issues().all().size(), planIssueCount);
        QVERIFY(fixture.tests().reports().isEmpty());
        QVERIFY(fixture.tests().tests(ServiceId::Databases).first().reports.isEmpty());
    }

    void entered_password_is_tested_once_by_the_tests_that_use_it()
    {
        ConnectionTestsFixture fixture;
        fixture.session.passwords().set(kAdminPasswordName, u"other"_s);
        fixture.session.passwords().finishEntry(kAdminPasswordName);
        QCOMPARE(fixture.counts().runningCount, 0);
        fixture.session.passwords().finishEntry(kDatabasePasswordName);
        QCOMPARE(fixture.counts().runningCount, 1);
        QTRY_COMPARE(fixture.counts().runningCount, 0);
        fixture.session.passwords().finishEntry(kDatabasePasswordName);
        QCOMPARE(fixture.counts().runningCount, 0);

        fixture.session.passwords().set(kDatabasePasswordName, u"corrected"_s);
        QCOMPARE(fixture.counts().runningCount, 0);
        fixture.session.passwords().finishEntry(kDatabasePasswordName);
        QCOMPARE(fixture.counts().runningCount, 1);
    }

    void refused_password_is_tried_again_only_on_request()
    {
        ConnectionTestsFixture fixture;
        fixture.signInStatus = State::Error;
        fixture.runTests();
        fixture.tests().startMissing();
        fixture.session.passwords().finishEntry(kDatabasePasswordName);
        QCOMPARE(fixture.counts().runningCount, 0);
        fixture.tests().repeat();
        QCOMPARE(fixture.tests().counts(ServiceId::Databases).runningCount, 0);
        fixture.tests().start(ServiceId::Databases);
        QCOMPARE(fixture.tests().counts(ServiceId::Databases).runningCount, 1);
    }

    void password_is_not_sent_again_before_its_verdict()
    {
        ConnectionTestsFixture fixture;
        fixture.signInStatus = State::Error;
        fixture.pauseFakeTestsAfterChecks(1);
        fixture.tests().start(ServiceId::Databases);
        QTRY_COMPARE(fixture.resultSemaphore->available(), 0);
        fixture.session.update({}, [](ClusterPlan &plan) { plan.databases.users.name = u"x"_s; });
        fixture.tests().startOutdated();
        fixture.resultSemaphore->release(3);
        QTRY_COMPARE(fixture.counts().failedCount, 1);
        QVERIFY(fixture.tests().tests(ServiceId::Databases).first().stopsBeforeSignIn);
        QCOMPARE(fixture.resultSemaphore->available(), 2); // No second test has used a permit.
    }

    void password_that_works_again_is_sent_by_itself_again()
    {
        ConnectionTestsFixture fixture;
        fixture.signInStatus = State::Error;
        fixture.runTests();
        QVERIFY(!fixture.tests().maySignInByItself(ServiceId::Databases));
        fixture.signInStatus = State::Passed;
        fixture.runTests();
        QVERIFY(fixture.tests().maySignInByItself(ServiceId::Databases));
    }

    void each_part_of_an_address_needs_a_confirmation_data()
    {
        using Edit = PlanSession::PlanEdit;
        QTest::addColumn<Edit>("edit");
        QTest::newRow("port") << Edit([](ClusterPlan &plan) { ++plan.connection().port; });
        QTest::newRow("failover host")
            << Edit([](ClusterPlan &plan) { plan.connection().host += u",db2"_s; });
        QTest::newRow("URL parameters")
            << Edit([](ClusterPlan &plan) { plan.connection().urlOptions.clear(); });
        QTest::newRow("URL") << Edit([](ClusterPlan &plan) {
            plan.connection().url = u"jdbc:mysql:loadbalance://db1,db2/{database}"_s;
        });
    }
    void each_part_of_an_address_needs_a_confirmation()
    {
        QFETCH(const PlanSession::PlanEdit, edit);
        ConnectionTestsFixture fixture;
        fixture.session.update({}, edit);
        fixture.session.passwords().set(kSvnPasswordName, u"of another server"_s);
        QVERIFY(!fixture.tests().maySignInByItself(ServiceId::Databases));
        fixture.session.passwords().set(kDatabasePasswordName, u"typed afterwards"_s);
        QVERIFY(fixture.tests().maySignInByItself(ServiceId::Databases));
    }

    void test_whose_sign_in_was_skipped_has_not_passed()
    {
        ConnectionTestsFixture fixture;
        fixture.signInStatus = State::NotChecked;
        fixture.runTests();
        QCOMPARE(fixture.counts(ServiceId::Databases).untestedOrFailedCount, 1);
    }

    void new_driver_keeps_a_refusal_and_repeats_any_other_test()
    {
        ConnectionTestsFixture fixture;
        const auto chooseDriver = [&fixture](const QString &jar) {
            fixture.session.update(
                u"driver"_s, [&jar](ClusterPlan &plan) { plan.connection().driverJar = jar; });
            QSignalSpy refreshes(&fixture.tests(), &ConnectionTests::changed);
            QVERIFY(refreshes.wait());
        };
        fixture.pauseFakeTestsAfterChecks(2);
        fixture.runTests(ServiceId::Databases);
        fixture.signInStatus = State::Error;
        chooseDriver(u"/jars/mysql-connector-java-5.1.48.jar"_s);
        QTRY_COMPARE(fixture.counts().runningCount, 1);
        fixture.resultSemaphore->release(2);
        QTRY_COMPARE(fixture.counts().runningCount, 0);

        chooseDriver(u"/jars/mysql-connector-j-8.4.0.jar"_s);
        emit fixture.session.issues().changed();
        QCoreApplication::processEvents();
        QCOMPARE(fixture.counts().runningCount, 0);
        QCOMPARE(fixture.counts().failedCount, 1);
    }

    void renewing_discards_what_a_running_test_has_found()
    {
        ConnectionTestsFixture fixture;
        fixture.pauseFakeTestsAfterChecks(1);
        fixture.tests().start(ServiceId::Databases);
        QTRY_COMPARE(fixture.tests().tests(ServiceId::Databases).first().reports.size(), 1);
        fixture.tests().renew(ServiceId::Databases);
        QCOMPARE(fixture.tests().tests(ServiceId::Databases).first().reports.size(), 0);
        QCOMPARE(fixture.counts().runningCount, 1);
    }

    void undo_makes_a_stale_test_valid_again()
    {
        ConnectionTestsFixture fixture;
        fixture.runTests();
        fixture.session.update(
            u"change"_s, [](ClusterPlan &editedPlan) { editedPlan.connection().host = u"db2"_s; });
        QVERIFY(fixture.counts().isStale);
        fixture.session.undoStack().undo();
        QCOMPARE(fixture.tests().tests(ServiceId::Databases).first().reports.size(), 2);
        QVERIFY(!fixture.counts().isStale);
        QCOMPARE(fixture.counts().untestedOrFailedCount, 0);
    }

    void host_name_lookup_counts_as_not_passed_only_if_it_failed()
    {
        ConnectionTestsFixture fixture;
        fixture.tests().setTaskFactory([](const ProbeInput &) {
            return QList<ProbeTask>{
                fakeConnectionTest(ServiceId::Hosts, u"a"_s, u"nodes/0/ip"_s, {{CheckId::Names}}),
                fakeConnectionTest(ServiceId::Hosts, u"b"_s, u"nodes/1/ip"_s,
                                   {{CheckId::Names, State::Error}})};
        });
        QCOMPARE(fixture.counts().untestedOrFailedCount, 0);
        fixture.runTests();
        QCOMPARE(fixture.counts().untestedOrFailedCount, 1);
    }

    void connection_tests_are_rebuilt_for_every_run()
    {
        ConnectionTestsFixture fixture;
        int factoryCallCount = 0;
        fixture.tests().setTaskFactory([&factoryCallCount](const ProbeInput &) {
            ++factoryCallCount;
            return QList<ProbeTask>{
                fakeConnectionTest(ServiceId::Hosts, u"a"_s, u"nodes/0/ip"_s, {{CheckId::Names}})};
        });
        fixture.runTests();
        const int callCountBefore = factoryCallCount;
        fixture.runTests();
        QCOMPARE(factoryCallCount, callCountBefore + 1);
    }

    void servers_removed_from_the_plan_leave_the_test_list()
    {
        ConnectionTestsFixture fixture;
        fixture.runTests();
        fixture.session.update(u"change"_s, [](ClusterPlan &editedPlan) {
            editedPlan.eventStore.zookeeperQuorum.clear();
        });
        QTRY_COMPARE(fixture.counts().targetCount, 1);
        QCOMPARE(fixture.counts().untestedOrFailedCount, 0);
    }

    void starting_another_plan_clears_the_results()
    {
        ConnectionTestsFixture fixture;
        fixture.runTests();
        fixture.session.start(fixture.session.plan());
        QVERIFY(!fixture.counts().lastTestEndedAt.isValid());
        QCOMPARE(fixture.counts().untestedOrFailedCount, 3);
    }

    void connection_test_does_not_start_without_its_password()
    {
        ConnectionTestsFixture fixture;
        fixture.session.passwords().setAll({});
        QCOMPARE(fixture.tests().missingPasswordNames(), QStringList{u"mysql.password"_s});
        fixture.runTests();
        QCOMPARE(fixture.counts(ServiceId::Databases).untestedOrFailedCount, 1);
        QVERIFY(!fixture.counts(ServiceId::Databases).lastTestEndedAt.isValid());
        QCOMPARE(fixture.counts(ServiceId::ZooKeeper).untestedOrFailedCount, 0);
    }

    void stopping_a_test_keeps_the_results_received_so_far()
    {
        ConnectionTestsFixture fixture;
        fixture.pauseFakeTestsAfterChecks(1);
        fixture.tests().start(ServiceId::Databases);
        QTRY_COMPARE(fixture.tests().tests(ServiceId::Databases).first().reports.size(), 1);
        fixture.tests().stop();
        QCOMPARE(fixture.counts().runningCount, 0);
        const ConnectionTest test = fixture.tests().tests(ServiceId::Databases).first();
        QVERIFY(test.state == ConnectionTestState::Stopped);
        QCOMPARE(test.reports.size(), 1);
        QVERIFY(!test.hasPassed());
    }

    void start_restarts_a_running_test_only_if_its_input_changed()
    {
        ConnectionTestsFixture fixture;
        fixture.pauseFakeTestsAfterChecks(1);
        fixture.tests().start(ServiceId::Databases);
        const auto reportCount = [&fixture] {
            return fixture.tests().tests(ServiceId::Databases).first().reports.size();
        };
        QTRY_COMPARE(reportCount(), 1);
        fixture.tests().start(ServiceId::Databases);
        QCOMPARE(reportCount(), 1);
        fixture.session.update(
            u"change"_s, [](ClusterPlan &editedPlan) { editedPlan.connection().host = u"db2"_s; });
        fixture.tests().start(ServiceId::Databases);
        QCOMPARE(reportCount(), 0);
        QVERIFY(!fixture.counts().isStale);
    }

    void session_is_destroyed_immediately_while_tests_run()
    {
        const test::HangGuard hangGuard;
        {
            PlanSession session;
            ConnectionTests &tests = session.connectionTests();
            tests.setTaskFactory([](const ProbeInput &) {
                QList<ProbeTask> tasks;
                for (int i = 0; i < 20; ++i)
                    tasks.append(test::hangingConnectionTest(ServiceId::Hosts, QString::number(i),
                                                             u"hosts"_s));
                return tasks;
            });
            session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
            tests.start();
            QCOMPARE(tests.counts().runningCount, 20);
        }
    }
};

const test::Registration<TestConnectionTests> registration;

} // namespace das::tst_connectiontests

#include "tst_connectiontests.moc"
