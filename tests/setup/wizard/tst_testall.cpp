#include "base/plan/sampleplan.h"
#include "frame/page/planpage.h"
#include "frame/session/connectiontests.h"
#include "frame/widgets/elidedlabel.h"
#include "setup/diagram/diagramview.h"
#include "setup/drawing/topologystate.h"
#include "setup/services/probesocket.h"
#include "support/faultserver.h"
#include "support/scriptedprobes.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QLabel>
#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_testall {

using test::FakeCheckResult;
using test::fakeConnectionTest;

namespace {

constexpr auto Passed = State::Passed;
constexpr auto Warned = State::Warning;
constexpr auto Failed = State::Error;
constexpr auto Skipped = State::NotChecked;

/// Returns a connection test that reads one byte from a real socket on `port`, as the real tests
/// do. Its timeout is long enough for a silent server to keep it running until it is cancelled.
ProbeTask connectionTestThatReadsSocket(ServiceId probe, const QString &where, int port)
{
    ProbeTask task;
    task.service = probe;
    task.target = u"127.0.0.1:%1"_s.arg(port);
    task.where = where;
    task.checks = {CheckId::Server};
    task.run = [port](ProbeRun &run) {
        ProbeRun longerRun = run.withSeparateTimeout(std::chrono::minutes(5));
        ProbeSocket socket(longerRun, u"127.0.0.1"_s, port);
        if (socket.connectToHost() && socket.read(1).size() == 1)
            run.report(CheckId::Server,
                       {.summary = u"It answers"_s, .facts = {.version = u"5.7.44-log"_s}});
        else
            run.report(CheckId::Server, Failed, socket.fault(u"MySQL"_s).summary,
                       socket.fault({}).hint);
    };
    return task;
}

ProbeTask fakeZooKeeperTest(const QString &host, State status, const QString &summary)
{
    return fakeConnectionTest(ServiceId::ZooKeeper, host + u":2181"_s,
                              u"eventStore/zookeeperQuorum"_s,
                              {{CheckId::Server, status, summary}});
}

/// Returns the simulated connection tests for the screenshots of the Review page. The Subversion
/// server refuses the connection.
QList<ProbeTask> sampleConnectionTests()
{
    return {
        fakeConnectionTest(
            ServiceId::Databases, u"192.0.2.53:3306"_s, u"connections/main/host"_s,
            {{CheckId::Server, Passed, u"MySQL 5.7.44"_s, {}, {.version = u"5.7.44"_s}},
             {CheckId::Connections, Failed, u"The server allows 151, this cluster may open 2,100"_s,
              u"Set max_connections to 2200 in my.cnf"_s}}),
        fakeZooKeeperTest(u"hbase1.example.com"_s, Passed, u"leader"_s),
        fakeZooKeeperTest(u"hbase2.example.com"_s, Passed, u"follower"_s),
        fakeZooKeeperTest(u"hbase3.example.com"_s, Failed,
                          u"hbase3.example.com:2181 did not respond within 3 s"_s),
        fakeConnectionTest(
            ServiceId::HBase, u"hbase1.example.com:60000"_s, u"eventStore/hbaseMaster"_s,
            {{CheckId::Version, Passed, u"HBase 1.1.2"_s, {}, {.version = u"1.1.2"_s}}}),
        fakeConnectionTest(
            ServiceId::Hdfs, u"hbase1.example.com:9000"_s, u"eventStore/hdfs"_s,
            {{CheckId::SafeMode, Warned, u"hbase1.example.com:9000 is in safe mode"_s}}),
        fakeConnectionTest(ServiceId::Subversion, u"http://svn.example.com/svn"_s,
                           u"deploymentSync/url"_s,
                           {{CheckId::Server, Failed,
                             u"svn.example.com:80 refuses the connection"_s, u"Start the server"_s},
                            {CheckId::SignIn, Skipped, u"The server does not respond"_s}}),
        fakeConnectionTest(ServiceId::Hosts, u"receiver2"_s, u"nodes/1/hostName"_s,
                           {{CheckId::Names, Failed, u"receiver2.example.com does not resolve"_s,
                             u"Add it to the DNS"_s}})};
}

/// Shows the Review page, with fake connection tests in place of the real ones.
struct ReviewPageFixture {
    explicit ReviewPageFixture(const QList<ProbeTask> &tasks,
                               const ClusterPlan &plan = samplePlan(Pattern::FullyDistributed,
                                                                    u"wso2das-3.0.0"_s))
        : driver(plan)
    {
        tests().disableAutomaticTests(); // These tests are about the button.
        tests().setTaskFactory([tasks](const ProbeInput &) { return tasks; });
        driver.session().passwords().setAll(
            {{kDatabasePasswordName, u"s3cret"_s}, {kSvnPasswordName, u"s3cret"_s}});
        for (const QString &step : driver.wizard().stepIds())
            driver.session().visitedSteps().add(step);
        driver.wizard().resize(1180, 800);
        driver.wizard().goToStep(u"review"_s);
        driver.showTab(ReviewTab::Drawing);
        view = driver.find<DiagramView>(u"topologyView"_s);
        QApplication::processEvents();
    }

    ConnectionTests &tests() { return driver.session().connectionTests(); }
    QString statusText() { return driver.find<QLabel>(u"readinessStatus"_s)->text(); }
    QString buttonText()
    {
        return driver.find<QPushButton>(u"testAllButton"_s)->text().remove(u'&');
    }
    void runAllTests()
    {
        driver.click(u"testAllButton"_s);
        QTRY_VERIFY(statusText().startsWith("Tested at"_L1));
    }
    QString cardLabel(const QString &cardId) const { return view->card(cardId).label; }
    QString cardIssueText(const QString &cardId) const
    {
        return view->card(cardId).details.constLast();
    }

    test::WizardDriver driver;
    DiagramView *view = nullptr;
};

} // namespace

class TestAllConnectionsButton : public QObject {
    Q_OBJECT

private slots:
    void hanging_tests_do_not_delay_the_others_or_the_window()
    {
        const test::FaultServer silentServer(test::Fault::Silent);
        const test::FaultServer packetDroppingServer(test::Fault::Filtered);
        const test::FaultServer secondSilentServer(test::Fault::Silent);
        const test::FaultServer respondingServer(test::Fault::WrongProtocol);
        const test::FaultServer refusingServer(test::Fault::Refused);
        ReviewPageFixture fixture(
            {connectionTestThatReadsSocket(ServiceId::Databases, u"connections/main/host"_s,
                                           respondingServer.port()),
             connectionTestThatReadsSocket(ServiceId::ZooKeeper, u"eventStore/zookeeperQuorum"_s,
                                           silentServer.port()),
             connectionTestThatReadsSocket(ServiceId::ZooKeeper, u"eventStore/zookeeperQuorum"_s,
                                           packetDroppingServer.port()),
             connectionTestThatReadsSocket(ServiceId::ZooKeeper, u"eventStore/zookeeperQuorum"_s,
                                           secondSilentServer.port()),
             connectionTestThatReadsSocket(ServiceId::HBase, u"eventStore/hbaseMaster"_s,
                                           respondingServer.port()),
             connectionTestThatReadsSocket(ServiceId::Hdfs, u"eventStore/hdfs"_s,
                                           respondingServer.port()),
             connectionTestThatReadsSocket(ServiceId::Subversion, u"deploymentSync/url"_s,
                                           refusingServer.port()),
             connectionTestThatReadsSocket(ServiceId::Hosts, u"nodes/0/ip"_s,
                                           respondingServer.port())});
        fixture.driver.click(u"testAllButton"_s);
        QTRY_COMPARE(fixture.statusText(), u"Testing 5 of 8"_s);
        QCOMPARE(fixture.tests().counts().runningCount, 3);
        QVERIFY(fixture.cardLabel(kDatabaseCardId).contains("5.7.44"_L1));
        QVERIFY(fixture.cardLabel(kSubversionCardId).contains("No response"_L1));

        // The window stays responsive while the tests run: the user can switch pages and edit a
        // value.
        QVERIFY(!fixture.driver.wizard().isNavigationBlocked());
        fixture.driver.clickBack();
        QCOMPARE(fixture.driver.step(), u"security"_s);
        fixture.driver.fill(u"clusterDomainEdit"_s, u"other.domain"_s);
        QCOMPARE(fixture.driver.session().plan().cluster.domain, u"other.domain"_s);
        fixture.driver.next();
        QCOMPARE(fixture.driver.step(), u"review"_s);
        QCOMPARE(fixture.tests().counts().runningCount, 3);

        fixture.driver.click(u"testAllButton"_s);
        QCOMPARE(fixture.tests().counts().runningCount, 0);
        QCOMPARE(fixture.buttonText(), u"Test again"_s);
    }

    void diagram_shows_the_test_results()
    {
        ReviewPageFixture fixture(sampleConnectionTests());
        QCOMPARE(fixture.buttonText(), u"Test all"_s);
        QVERIFY(fixture.driver.detail().contains(u"HBase was not tested"_s));
        QVERIFY(fixture.cardLabel(kDatabaseCardId).contains("Not tested"_L1));
        fixture.runAllTests();
        QCOMPARE(fixture.cardLabel(kDatabaseCardId), u"MySQL 5.7.44, Error"_s);
        QCOMPARE(fixture.cardIssueText(kDatabaseCardId),
                 u"The server allows 151, this cluster may open 2,100"_s);
        QCOMPARE(fixture.cardLabel(kZooKeeperCardId), u"ZooKeeper, Error"_s);
        QCOMPARE(fixture.cardLabel(kHBaseCardId), u"HBase 1.1.2, Test passed"_s);
        QCOMPARE(fixture.cardIssueText(kHdfsCardId), u"hbase1.example.com:9000 is in safe mode"_s);
        QVERIFY(fixture.cardLabel(kSubversionCardId).contains("No response"_L1));
        QTRY_COMPARE(errorAndWarningCountText(countIssues(fixture.driver.session().issues().all())),
                     u"4 errors, 1 warning"_s);
        QVERIFY(fixture.cardIssueText(kSubversionCardId).contains("refuses"_L1));
        for (const ProbeReport &report : fixture.tests().reports())
            QVERIFY2((report.status != Failed && report.status != Warned) ||
                         fixture.driver.detail().contains(report.summary),
                     qPrintable(report.summary));
        fixture.driver.saveScreenshot(u"topology-tested"_s);
    }

    void failed_test_names_the_page_that_has_its_remedy()
    {
        ReviewPageFixture fixture({sampleConnectionTests().first()});
        fixture.runAllTests();
        QCOMPARE(fixture.driver.find(u"goToCauseButton"_s)->accessibleDescription(),
                 u"Go to Databases"_s);
        fixture.driver.click(u"goToCauseButton"_s);
        QCOMPARE(fixture.driver.step(), u"databases"_s);
    }

    void card_names_its_failed_test_and_leads_to_the_field()
    {
        ReviewPageFixture fixture(sampleConnectionTests());
        fixture.runAllTests();
        QCOMPARE(fixture.cardIssueText(kSubversionCardId),
                 u"svn.example.com:80 refuses the connection"_s);
        QCOMPARE(fixture.cardIssueText(u"node:receiver2"_s),
                 u"receiver2.example.com does not resolve"_s);
        QCOMPARE(fixture.cardIssueText(kZooKeeperCardId),
                 u"hbase3.example.com:2181 did not respond within 3 s"_s);
        fixture.view->selectCard(kSubversionCardId);
        QTest::keyClick(fixture.view, Qt::Key_Return);
        QCOMPARE(fixture.driver.step(), u"deployment-synchronizer"_s);
        QCOMPARE(QApplication::focusWidget(), fixture.driver.find(u"svnUrlEdit"_s));
    }

    void plan_change_outdates_the_test_results_of_affected_servers()
    {
        ReviewPageFixture fixture(sampleConnectionTests());
        fixture.runAllTests();
        fixture.driver.session().update(
            u"host"_s, [](ClusterPlan &plan) { plan.connection().host = u"db2"_s; });
        QVERIFY(fixture.cardLabel(kDatabaseCardId).contains("Not tested"_L1));
        QVERIFY(fixture.cardLabel(kSubversionCardId).contains("No response"_L1));
        QVERIFY(!fixture.driver.detail().contains(u"The server allows 151"_s));
    }

    void server_without_a_password_is_reported()
    {
        ReviewPageFixture fixture(sampleConnectionTests());
        fixture.driver.session().passwords().setAll({{kSvnPasswordName, u"s3cret"_s}});
        fixture.driver.click(u"testAllButton"_s);
        QTRY_VERIFY(fixture.statusText().startsWith("Tested at"_L1));
        fixture.driver.click(u"enterPasswordButton"_s);
        QVERIFY(fixture.driver.find(u"writeDatabasePasswordEdit"_s)->hasFocus());
        QVERIFY(fixture.cardLabel(kDatabaseCardId).contains("Not tested"_L1));
        QVERIFY(fixture.cardLabel(kHdfsCardId).contains("Warning"_L1));
    }

    void test_button_works_by_keyboard()
    {
        ReviewPageFixture fixture(sampleConnectionTests());
        auto *button = fixture.driver.find<QPushButton>(u"testAllButton"_s);
        QVERIFY(fixture.driver.wizard().page(u"review"_s)->tabStops().contains(button));
        button->setFocus();
        QTest::keyClick(button, Qt::Key_Space);
        QTRY_VERIFY(fixture.statusText().startsWith("Tested at"_L1));
    }

    void entering_the_page_also_repeats_the_tests_that_have_passed()
    {
        test::WizardDriver driver(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        ConnectionTests &tests = driver.session().connectionTests();
        tests.setTaskFactory([](const ProbeInput &) { return sampleConnectionTests(); });
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        QCOMPARE(tests.counts(ServiceId::HBase).runningCount, 1);
        QCOMPARE(tests.counts(ServiceId::Databases).runningCount,
                 0); // The session has no password.
        QTRY_COMPARE(tests.counts().runningCount, 0);

        QVERIFY(driver.wizard().goToStep(u"nodes"_s));
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        QCOMPARE(tests.counts(ServiceId::HBase).runningCount, 1);
        QCOMPARE(tests.counts(ServiceId::ZooKeeper).runningCount, 3);
    }
};

const test::Registration<TestAllConnectionsButton, QApplication> registration;

} // namespace das::tst_testall

#include "tst_testall.moc"
