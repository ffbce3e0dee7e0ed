#include "connections/connectiontests.h"
#include "diagram/diagramview.h"
#include "page/planpage.h"
#include "plan/sampleplan.h"
#include "probe/probesocket.h"
#include "support/faultserver.h"
#include "support/scriptedprobes.h"
#include "support/wizarddriver.h"
#include "topology/topologystate.h"
#include "widgets/elidedlabel.h"

#include <QApplication>
#include <QTest>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace das {

using test::FakeCheckResult;
using test::fakeProbeTask;

namespace {

constexpr auto Passed = ProbeStatus::Passed;
constexpr auto Warned = ProbeStatus::Warned;
constexpr auto Failed = ProbeStatus::Failed;
constexpr auto Skipped = ProbeStatus::Skipped;

/// Asks a real socket for a byte, as probes do.
ProbeTask socketTask(const QString &probe, const QString &where, int port)
{
    ProbeTask task;
    task.probe = probe;
    task.target = u"127.0.0.1:%1"_s.arg(port);
    task.where = where;
    task.checks = {{u"server"_s, u"Server"_s}};
    task.run = [port](ProbeRun &run) {
        ProbeSocket socket(run, u"127.0.0.1"_s, port);
        if (socket.connectToHost() && socket.read(1).size() == 1)
            run.report(u"server"_s, Passed, u"It answers"_s, {}, {{u"version"_s, u"5.7.44-log"_s}});
        else
            run.report(u"server"_s, Failed, socket.fault(u"MySQL"_s).summary,
                       socket.fault({}).hint);
    };
    return task;
}

ProbeTask memberTask(const QString &host, ProbeStatus status, const QString &found)
{
    return fakeProbeTask(u"zookeeper"_s, host + u":2181"_s, u"eventStore/zookeeperQuorum"_s,
                         {{u"Server"_s, status, found}});
}

/// Returns the plan for the picture of the Review page. Its Subversion server does not exist.
QList<ProbeTask> pictured()
{
    return {
        fakeProbeTask(
            u"databases"_s, u"192.0.2.53:3306"_s, u"connections/main/host"_s,
            {{u"Server"_s, Passed, u"MySQL 5.7.44"_s, {}, {{u"version"_s, u"5.7.44"_s}}},
             {u"Connections"_s, Failed, u"The server allows 151, this cluster may open 2,100"_s,
              u"Set max_connections to 2200 in my.cnf"_s}}),
        memberTask(u"hbase1.example.com"_s, Passed, u"leader"_s),
        memberTask(u"hbase2.example.com"_s, Passed, u"follower"_s),
        memberTask(u"hbase3.example.com"_s, Failed,
                   u"hbase3.example.com:2181 did not respond within 3 s"_s),
        fakeProbeTask(u"hbase"_s, u"hbase1.example.com:60000"_s, u"eventStore/hbaseMaster"_s,
                      {{u"Version"_s, Passed, u"HBase 1.1.2"_s, {}, {{u"version"_s, u"1.1.2"_s}}}}),
        fakeProbeTask(u"hdfs"_s, u"hbase1.example.com:9000"_s, u"eventStore/hdfs"_s,
                      {{u"Mode"_s, Warned, u"hbase1.example.com:9000 is in safe mode"_s}}),
        fakeProbeTask(u"svn"_s, u"http://svn.example.com/svn"_s, u"deploymentSync/url"_s,
                      {{u"Server"_s, Failed, u"svn.example.com:80 refuses the connection"_s,
                        u"Start the server"_s},
                       {u"Sign-in"_s, Skipped, u"The server does not respond"_s}}),
        fakeProbeTask(u"hosts"_s, u"receiver2"_s, u"nodes/1/hostName"_s,
                      {{u"Name"_s, Failed, u"receiver2.example.com does not resolve"_s,
                        u"Add it to the DNS"_s}})};
}

/// The wizard on its Review page.
struct Page {
    explicit Page(const QList<ProbeTask> &tasks,
                  const ClusterPlan &plan = samplePlan(Pattern::FullyDistributed,
                                                       u"wso2das-3.0.0"_s))
        : driver(plan)
    {
        tests().setTaskFactory([tasks](const ProbeInput &) { return tasks; });
        driver.session().setSecrets(
            {{kDatabasePasswordName, u"s3cret"_s}, {kSvnPasswordName, u"s3cret"_s}});
        for (const QString &step : driver.wizard().stepIds())
            driver.session().markVisited(step);
        driver.wizard().resize(1180, 800);
        driver.wizard().goToStep(u"review"_s);
        view = driver.find<DiagramView>(u"topologyView"_s);
        QApplication::processEvents();
    }

    ConnectionTests &tests() { return ConnectionTests::of(driver.session()); }
    QString text(const QString &name) { return driver.find<ElidedLabel>(name)->text(); }
    QString line() { return text(u"topologyExportLabel"_s); }
    QString button() { return driver.find<QToolButton>(u"testAllButton"_s)->text().remove(u'&'); }
    void testAll()
    {
        driver.click(u"testAllButton"_s);
        QTRY_VERIFY(line().startsWith("Tested at"_L1));
    }
    QString label(const QString &cardId) const { return view->card(cardId).label; }
    QString issue(const QString &cardId) const { return view->card(cardId).details.constLast(); }

    test::WizardDriver driver;
    DiagramView *view = nullptr;
};

} // namespace

class TestTestAll : public QObject {
    Q_OBJECT

private slots:
    void hanging_tests_do_not_delay_the_others_or_the_window()
    {
        const test::FaultServer silent(test::Fault::Silent);
        const test::FaultServer filtered(test::Fault::Filtered);
        const test::FaultServer slow(test::Fault::Silent);
        const test::FaultServer talking(test::Fault::WrongProtocol);
        const test::FaultServer refusing(test::Fault::Refused);
        Page page({socketTask(u"databases"_s, u"connections/main/host"_s, talking.port()),
                   socketTask(u"zookeeper"_s, u"eventStore/zookeeperQuorum"_s, silent.port()),
                   socketTask(u"zookeeper"_s, u"eventStore/zookeeperQuorum"_s, filtered.port()),
                   socketTask(u"zookeeper"_s, u"eventStore/zookeeperQuorum"_s, slow.port()),
                   socketTask(u"hbase"_s, u"eventStore/hbaseMaster"_s, talking.port()),
                   socketTask(u"hdfs"_s, u"eventStore/hdfs"_s, talking.port()),
                   socketTask(u"svn"_s, u"deploymentSync/url"_s, refusing.port()),
                   socketTask(u"hosts"_s, u"nodes/0/ip"_s, talking.port())});
        page.driver.click(u"testAllButton"_s);
        QTRY_COMPARE(page.line(), u"Testing 5 of 8. You can keep working."_s);
        QCOMPARE(page.tests().counts().runningCount, 3);
        QVERIFY(page.label(kDatabaseBox).contains("Test passed"_L1));
        QVERIFY(page.label(kSubversionBox).contains("No response"_L1));

        // The window is alive meanwhile: pages are gone to, a value is changed and taken back.
        QVERIFY(page.driver.isNextEnabled());
        page.driver.clickBack();
        QCOMPARE(page.driver.step(), u"deployment-synchronizer"_s);
        page.driver.fill(u"clusterDomainEdit"_s, u"other.domain"_s);
        QCOMPARE(page.driver.session().plan().cluster.domain, u"other.domain"_s);
        page.driver.next();
        QCOMPARE(page.driver.step(), u"review"_s);
        QCOMPARE(page.tests().counts().runningCount, 3);

        page.driver.click(u"testAllButton"_s);
        QCOMPARE(page.tests().counts().runningCount, 0);
        QCOMPARE(page.button(), u"Test all"_s);
    }

    void diagram_shows_the_test_results()
    {
        Page page(pictured());
        QCOMPARE(page.button(), u"Test all"_s);
        QCOMPARE(page.line(), u"7 connections to 4 services"_s);
        QVERIFY(page.label(kDatabaseBox).contains("Not tested"_L1));
        page.testAll();
        QCOMPARE(page.label(kDatabaseBox), u"MySQL 5.7.44, Error, 11 databases"_s);
        QCOMPARE(page.issue(kDatabaseBox), u"The server allows 151, this cluster may open 2,100"_s);
        QCOMPARE(page.label(kHBaseBox), u"HBase 1.1.2, Warning"_s);
        QCOMPARE(page.issue(kHdfsBox), u"hbase1.example.com:9000 is in safe mode"_s);
        QVERIFY(page.label(kSubversionBox).contains("No response"_L1));
        QCOMPARE(page.driver.reason(), u"4 errors, 1 warning (you can continue)"_s);
        QVERIFY(page.driver.isNextEnabled());
        QVERIFY(page.issue(kSubversionBox).contains("refuses"_L1));
        page.driver.saveScreenshot(u"topology-tested"_s);
    }

    void panel_shows_the_worst_report_and_its_hint()
    {
        Page page(pictured());
        page.testAll();
        page.view->selectCard(u"service:svn"_s);
        QCOMPARE(page.text(u"topologySelectionFinding"_s),
                 u"svn.example.com:80 refuses the connection"_s);
        QVERIFY(page.text(u"topologySelectionPorts"_s).startsWith("Start the server. "_L1));
        QApplication::processEvents();
        page.driver.saveScreenshot(u"topology-tested-selected"_s);
        page.view->selectCard(u"node:receiver2"_s);
        QCOMPARE(page.text(u"topologySelectionFinding"_s),
                 u"receiver2.example.com does not resolve"_s);
        page.view->selectCard(u"service:hbase"_s);
        QCOMPARE(page.text(u"topologySelectionFinding"_s),
                 u"hbase3.example.com:2181 did not respond within 3 s"_s);
        page.view->selectCard(u"node:receiver1"_s);
        QVERIFY(!page.driver.find(u"topologySelectionFinding"_s)->isVisible());
        page.view->selectCard(u"service:svn"_s);
        page.driver.click(u"topologyGoToButton"_s);
        QCOMPARE(page.driver.step(), u"deployment-synchronizer"_s);
        QCOMPARE(QApplication::focusWidget(), page.driver.find(u"svnUrlEdit"_s));
    }

    void plan_change_clears_the_marks_of_affected_targets()
    {
        Page page(pictured());
        page.testAll();
        page.driver.session().update(u"host"_s,
                                     [](ClusterPlan &plan) { plan.connection().host = u"db2"_s; });
        QVERIFY(page.label(kDatabaseBox).contains("Not tested"_L1));
        QVERIFY(page.label(kSubversionBox).contains("No response"_L1));
        QVERIFY(page.line().startsWith("Changed since the test at"_L1));
    }

    void target_without_a_password_is_reported()
    {
        Page page(pictured());
        page.driver.session().setSecrets({{kSvnPasswordName, u"s3cret"_s}});
        page.driver.click(u"testAllButton"_s);
        QTRY_VERIFY(page.line().endsWith("Password missing: MySQL."_L1));
        QVERIFY(page.label(kDatabaseBox).contains("Not tested"_L1));
        QVERIFY(page.label(kHdfsBox).contains("Warning"_L1));
    }

    void password_is_requested_if_nothing_else_can_be_tested()
    {
        Page page({pictured().first()});
        page.driver.session().setSecrets({});
        page.driver.click(u"testAllButton"_s);
        QCOMPARE(page.driver.step(), u"databases"_s);
        QCOMPARE(QApplication::focusWidget(), page.driver.find(u"mysqlPasswordEdit"_s));
    }

    void test_button_works_by_keyboard()
    {
        Page page(pictured());
        auto *button = page.driver.find<QToolButton>(u"testAllButton"_s);
        QVERIFY(page.driver.wizard().page(u"review"_s)->tabStops().contains(button));
        button->setFocus();
        QTest::keyClick(button, Qt::Key_Space);
        QTRY_VERIFY(page.line().startsWith("Tested at"_L1));
    }

    void button_is_disabled_without_targets()
    {
        Page page({});
        QVERIFY(!page.driver.find(u"testAllButton"_s)->isEnabled());
        QCOMPARE(page.driver.reason(), QString());
    }
};

} // namespace das

QTEST_MAIN(das::TestTestAll)
#include "tst_testall.moc"
