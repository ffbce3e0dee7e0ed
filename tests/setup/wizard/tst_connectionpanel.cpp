#include "frame/connections/connectionpanel.h"

#include "base/plan/sampleplan.h"
#include "frame/page/planpage.h"
#include "frame/steps/stepmodel.h"
#include "frame/widgets/elidedlabel.h"
#include "frame/widgets/sidepanel.h"
#include "frame/widgets/steplist.h"
#include "setup/databases/databasecreation.h"
#include "setup/rules/validate.h"
#include "setup/services/probecatalog.h"
#include "support/hangguard.h"
#include "support/scriptedprobes.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QTableView>
#include <QTest>
#include <QTextBrowser>
#include <QThread>
#include <QToolButton>
#include <QWindow>

using namespace Qt::StringLiterals;

namespace das::tst_connectionpanel {

using test::FakeCheckResult;
using test::fakeConnectionTest;
using test::hangingConnectionTest;
using test::ResultSemaphore;

namespace {

constexpr auto Passed = State::Passed;
constexpr auto Warned = State::Warning;
constexpr auto Failed = State::Error;
constexpr auto Skipped = State::NotChecked;

const QString kTestButtonName = u"testConnectionButton"_s;
const QString kStatusLabelName = u"testConnectionStatus"_s;

/// Returns the simulated MySQL check results that the screenshots of the Databases page show.
QList<FakeCheckResult> sampleMysqlResults()
{
    return {{CheckId::Server, Passed, u"MySQL 5.7.44 on 192.0.2.53:3306"_s},
            {CheckId::SignIn, Passed, u"root may create databases and tables"_s},
            {CheckId::Databases,
             Warned,
             u"3 of 11 are missing: metrics, dasindexer2, dasdashboard"_s,
             {},
             {.databases =
                  DatabaseInventory{.missing = {u"metrics"_s, u"dasindexer2"_s, u"dasdashboard"_s}},
              .fix = SuggestedFix::CreateDatabases}},
            {CheckId::Connections,
             Failed,
             u"The server allows 151, this cluster may open 2,100"_s,
             u"Set max_connections to 2200 in my.cnf."_s,
             {.connections = ConnectionCounts{.allowed = 151, .needed = 900, .advised = 2200}}}};
}

ProbeTask fakeMysqlTest(const QList<FakeCheckResult> &checkResults,
                        const ResultSemaphore &resultSemaphore = {})
{
    return fakeConnectionTest(ServiceId::Databases, u"192.0.2.53:3306"_s,
                              u"connections/main/host"_s, checkResults, resultSemaphore);
}

ProbeTask fakeZooKeeperTest(const QString &host, const QList<FakeCheckResult> &checkResults)
{
    return fakeConnectionTest(ServiceId::ZooKeeper, host + u":2181"_s,
                              u"eventStore/zookeeperQuorum"_s, checkResults);
}

/// Shows one page of the wizard, with fake connection tests in place of the real ones.
struct ConnectionPanelFixture {
    explicit ConnectionPanelFixture(const QString &step, const QList<ProbeTask> &tasks)
        : driver(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s))
    {
        driver.session().connectionTests().setTaskFactory(
            [tasks](const ProbeInput &) { return tasks; });
        driver.session().passwords().setAll(
            {{kDatabasePasswordName, u"s3cret"_s}, {kSvnPasswordName, u"s3cret"_s}});
        driver.wizard().resize(1180, 800);
        goToPage(step);
    }

    void goToPage(const QString &step)
    {
        driver.session().visitedSteps().add(step);
        driver.wizard().goToStep(step);
        QApplication::processEvents();
    }
    PlanPage *page() { return driver.wizard().page(driver.step()); }
    QString buttonText() { return driver.find<QPushButton>(kTestButtonName)->text().remove(u'&'); }
    QString status() { return driver.find<QLabel>(kStatusLabelName)->text(); }
    CheckList *list() { return driver.find<CheckList>(u"testConnection"_s); }
    bool hasResults() { return list()->rows().last().id != "notTested"_L1; }
    /// Returns the title and the detail of each row of the panel.
    QStringList resultTexts()
    {
        QStringList texts;
        for (const CheckRow &row : list()->rows())
            texts << row.title << row.detail;
        return texts;
    }
    void runConnectionTest()
    {
        // The side list learns of the results only with the signal that follows the last one.
        ConnectionTests &tests = driver.session().connectionTests();
        bool hasReportedEnd = false;
        const QObject context;
        driver.click(kTestButtonName);
        QObject::connect(&tests, &ConnectionTests::changed, &context,
                         [&] { hasReportedEnd = tests.counts().runningCount == 0; });
        QTRY_VERIFY(hasReportedEnd);
        QTRY_COMPARE(buttonText(), u"Test again"_s);
    }
    QString sidePanelStepSummary(const QString &id)
    {
        const QAbstractItemModel *steps =
            driver.wizard().findChild<SidePanel *>()->stepList()->model();
        for (int row = 0; row < steps->rowCount(); ++row) {
            const QModelIndex index = steps->index(row, 0);
            if (index.data(StepModel::IdRole) == id)
                return index.data(StepModel::SummaryRole).toString();
        }
        return u"no such step"_s;
    }

    test::WizardDriver driver;
};

} // namespace

class TestConnectionPanel : public QObject {
    Q_OBJECT

private slots:
    void button_and_status_text_follow_the_connection_test_state()
    {
        const ResultSemaphore resultSemaphore = std::make_shared<QSemaphore>();
        ConnectionPanelFixture fixture(u"databases"_s,
                                       {fakeMysqlTest(sampleMysqlResults(), resultSemaphore)});
        QCOMPARE(fixture.buttonText(), u"Test connection"_s);
        QVERIFY(!fixture.hasResults());

        resultSemaphore->release(2);
        fixture.driver.click(kTestButtonName);
        QCOMPARE(fixture.buttonText(), u"Stop test"_s);
        QTRY_VERIFY(fixture.resultTexts().contains(u"root may create databases and tables"_s));
        QVERIFY(fixture.resultTexts().contains(u"Databases: testing"_s));
        QVERIFY(fixture.driver.isNextEnabled());
        fixture.driver.saveScreenshot(u"databases-testing"_s);

        resultSemaphore->release(2);
        QTRY_COMPARE(fixture.buttonText(), u"Test again"_s);
        static const QRegularExpression testedAtMessagePattern(u"^Tested at \\d\\d:\\d\\d$"_s);
        QVERIFY2(testedAtMessagePattern.match(fixture.status()).hasMatch(),
                 qPrintable(fixture.status()));
        QVERIFY(fixture.resultTexts().contains(
            u"The server allows 151 connections, but 900 are needed"_s));
        QVERIFY(fixture.driver.isNextEnabled());
        fixture.driver.saveScreenshot(u"databases-tested"_s);

        fixture.driver.fill(u"mysqlHostEdit"_s, u"192.0.2.54"_s);
        QCOMPARE(fixture.buttonText(), u"Test connection"_s);
        QCOMPARE(fixture.status(), QString());
        QCOMPARE(fixture.resultTexts(),
                 (QStringList{u"Not tested"_s, u"The values have changed since the last test."_s}));
        QVERIFY(fixture.driver.isNextEnabled());
        fixture.driver.saveScreenshot(u"databases-stale"_s);
    }

    void unrelated_plan_change_keeps_the_test_result()
    {
        ConnectionPanelFixture fixture(u"databases"_s, {fakeMysqlTest(sampleMysqlResults())});
        fixture.runConnectionTest();
        const QString status = fixture.status();
        fixture.driver.session().update(u"domain"_s,
                                        [](ClusterPlan &plan) { plan.cluster.domain = u"x"_s; });
        QCOMPARE(fixture.status(), status);
    }

    void stop_button_ends_the_connection_test_immediately()
    {
        ConnectionPanelFixture fixture(u"databases"_s,
                                       {hangingConnectionTest(ServiceId::Databases, u"db:3306"_s,
                                                              u"connections/main/host"_s)});
        fixture.driver.click(kTestButtonName);
        QCOMPARE(fixture.buttonText(), u"Stop test"_s);
        const test::HangGuard hangGuard;
        fixture.driver.click(kTestButtonName);
        QCOMPARE(fixture.buttonText(), u"Test again"_s);
        QVERIFY(fixture.resultTexts().contains(u"Databases: not tested"_s));
        QVERIFY(fixture.status().startsWith("Stopped at "_L1));
    }

    void button_is_disabled_when_there_is_nothing_to_test()
    {
        ConnectionPanelFixture fixture(u"databases"_s, {});
        QVERIFY(!fixture.driver.find(kTestButtonName)->isEnabled());
        QVERIFY(fixture.resultTexts().contains(u"Enter the server to test the connection."_s));
    }

    void missing_password_is_requested_data()
    {
        QTest::addColumn<QString>("step");
        QTest::addColumn<ServiceId>("probe");
        QTest::addColumn<QString>("field");
        QTest::newRow("MySQL") << u"databases"_s << ServiceId::Databases << u"mysqlPasswordEdit"_s;
        QTest::newRow("Subversion")
            << u"deployment-synchronizer"_s << ServiceId::Subversion << u"svnPasswordEdit"_s;
    }
    void missing_password_is_requested()
    {
        QFETCH(const QString, step);
        QFETCH(const ServiceId, probe);
        QFETCH(const QString, field);
        ConnectionPanelFixture fixture(
            step, {fakeConnectionTest(probe, u"x:1"_s, {}, {{CheckId::Server}})});
        fixture.driver.session().passwords().setAll({});
        fixture.driver.click(kTestButtonName);
        QCOMPARE(QApplication::focusWidget(), fixture.driver.find(field));
        QVERIFY(fixture.resultTexts().contains(u"Enter the password to test the connection."_s));
        QVERIFY(!fixture.hasResults());
        QVERIFY(fixture.driver.isNextEnabled());
        fixture.driver.saveScreenshot(step + u"-password"_s);
        fixture.driver.fill(field, u"s3cret"_s);
        // Leaving the field starts the test.
        QTRY_COMPARE(fixture.buttonText(), u"Test again"_s);
        QVERIFY(fixture.hasResults());
    }

    void click_that_leaves_the_password_field_does_not_stop_its_test()
    {
        ConnectionPanelFixture fixture(u"databases"_s,
                                       {hangingConnectionTest(ServiceId::Databases, u"db:3306"_s,
                                                              u"connections/main/host"_s)});
        QApplication::setActiveWindow(&fixture.driver.wizard());
        QWidget *password = fixture.driver.find(u"mysqlPasswordEdit"_s);
        password->setFocus();
        QTest::keyClicks(password, u"typed"_s);
        QCOMPARE(fixture.buttonText(), u"Test connection"_s);
        QTest::mouseClick(fixture.driver.find(kTestButtonName), Qt::LeftButton);
        QVERIFY(!password->hasFocus());
        QCOMPARE(fixture.buttonText(), u"Stop test"_s);
    }

    void ctrl_t_tests_the_connections_of_the_page_data()
    {
        QTest::addColumn<QString>("step");
        QTest::addColumn<QStringList>("probes");
        QTest::newRow("databases") << u"databases"_s << QStringList{u"databases"_s};
        QTest::newRow("event store")
            << u"event-store"_s << QStringList{u"zookeeper"_s, u"hbase"_s, u"hdfs"_s};
        QTest::newRow("synchronizer") << u"deployment-synchronizer"_s << QStringList{u"svn"_s};
        QTest::newRow("review") << u"review"_s
                                << QStringList{u"databases"_s, u"zookeeper"_s, u"hbase"_s,
                                               u"hdfs"_s,      u"svn"_s,       u"hosts"_s};
    }
    void ctrl_t_tests_the_connections_of_the_page()
    {
        QFETCH(const QString, step);
        QList<ProbeTask> tasks;
        for (const Service &service : allServices())
            tasks.append(fakeConnectionTest(service.id, u"x:1"_s, {}, {{CheckId::Server}}));
        ConnectionPanelFixture fixture(step, tasks);
        QTest::keyClick(&fixture.driver.wizard(), Qt::Key_T, Qt::ControlModifier);
        QStringList passedTestKinds;
        const auto collectPassedTestKinds = [&fixture, &passedTestKinds] {
            passedTestKinds.clear();
            for (const ConnectionTest &test : fixture.driver.session().connectionTests().tests())
                if (test.hasPassed())
                    passedTestKinds.append(serviceWithId(test.task.service).name);
            return !passedTestKinds.isEmpty() &&
                   fixture.driver.session().connectionTests().counts().runningCount == 0;
        };
        QTRY_VERIFY(collectPassedTestKinds());
        QTEST(passedTestKinds, "probes");
        if (step == "databases"_L1)
            QVERIFY(fixture.driver.find(kTestButtonName)->isVisible());
    }

    void missing_databases_are_created_on_request()
    {
        std::atomic_bool mayFinish = false;
        ConnectionPanelFixture fixture(u"databases"_s, {fakeMysqlTest(sampleMysqlResults())});
        int databaseCreatorCallCount = 0;
        fixture.page()->findChild<DatabaseCreation *>()->setDatabaseCreator(
            [&](const ProbeInput &input, const CancelCheck &isCancelled,
                const DatabaseCreation::DatabaseCallback &onDatabaseStarted) {
                databaseCreatorCallCount +=
                    input.secrets.value(kDatabasePasswordName) == u"s3cret"_s ? 1 : 100;
                onDatabaseStarted(u"metrics"_s);
                while (!mayFinish && !isCancelled())
                    QThread::yieldCurrentThread();
                return Result<QStringList>(QStringList{u"metrics"_s});
            });
        fixture.runConnectionTest();
        const QString createButtonName = u"createDatabasesButton"_s;
        QCOMPARE(fixture.driver.find<QPushButton>(createButtonName)->text(),
                 u"&Create 3 databases"_s);
        // The page names the databases, so no question needs to.
        QCOMPARE(fixture.driver.find<ElidedLabel>(u"databasesHintLabel"_s)->text(),
                 u"dasindexer2, dasdashboard, metrics"_s);
        fixture.driver.click(createButtonName);
        QCOMPARE(fixture.driver.dialogs().shownDialogTexts, QStringList());
        QVERIFY(!fixture.driver.find(createButtonName)->isEnabled());
        QTRY_COMPARE(fixture.driver.find<ElidedLabel>(u"databasesHintLabel"_s)->text(),
                     u"Creating the tables of metrics..."_s);
        const QAbstractItemModel *table = fixture.page()->findChild<QTableView *>()->model();
        QCOMPARE(table->index(2, table->columnCount() - 1).data().toString(), u"Being created"_s);
        fixture.driver.saveScreenshot(u"databases-creating"_s);
        // After the databases are created, the connection test runs again.
        QString buttonTextAfterCreation;
        connect(fixture.page()->findChild<DatabaseCreation *>(), &DatabaseCreation::finished, this,
                [&] { buttonTextAfterCreation = fixture.buttonText(); });
        mayFinish = true;
        QTRY_COMPARE(buttonTextAfterCreation, u"Stop test"_s);
        QCOMPARE(databaseCreatorCallCount, 1);
    }

    void failed_database_creation_shows_the_error()
    {
        ConnectionPanelFixture fixture(u"databases"_s, {fakeMysqlTest(sampleMysqlResults())});
        fixture.page()->findChild<DatabaseCreation *>()->setDatabaseCreator(
            [](const ProbeInput &, const CancelCheck &,
               const DatabaseCreation::DatabaseCallback &) {
                return Result<QStringList>(fail(u"root may not create metrics"_s));
            });
        fixture.runConnectionTest();
        fixture.driver.click(u"createDatabasesButton"_s);
        QTRY_COMPARE(fixture.list()->rows().first().detail, u"root may not create metrics."_s);
        QVERIFY(fixture.hasResults());
    }

    void server_messages_are_shown_as_plain_text()
    {
        const QString serverMessage = u"<b>bold</b> & <img src='x'>"_s;
        ConnectionPanelFixture fixture(
            u"event-store"_s,
            {fakeZooKeeperTest(u"zk1"_s, {{CheckId::Server, Failed, serverMessage}})});
        fixture.runConnectionTest();
        for (const QLabel *label : fixture.list()->findChildren<QLabel *>())
            QCOMPARE(label->textFormat(), Qt::PlainText);
        QVERIFY(fixture.resultTexts().contains(serverMessage));
    }

    void suggested_setting_is_copied_to_the_clipboard()
    {
        ConnectionPanelFixture fixture(u"databases"_s, {fakeMysqlTest(sampleMysqlResults())});
        fixture.runConnectionTest();
        QCOMPARE(fixture.driver.find<QPushButton>(u"copySettingButton"_s)->text(),
                 u"Copy setting"_s);
        fixture.driver.click(u"copySettingButton"_s);
        QCOMPARE(QApplication::clipboard()->text(), u"max_connections = 2200"_s);
        QCOMPARE(fixture.status(), u"Copied: max_connections = 2200"_s);
    }

    void one_button_sets_the_driver_and_the_parameters_for_encryption()
    {
        ConnectionPanelFixture fixture(
            u"databases"_s,
            {fakeMysqlTest(
                {{CheckId::Server, Passed, u"MySQL 8.4.2 on 192.0.2.53:3306"_s},
                 {CheckId::Tls,
                  Failed,
                  u"das can sign in only over an encrypted connection"_s,
                  u"To encrypt the connection, the nodes need "
                  "mysql-connector-j-8.0.33.jar and the URL parameters characterEncoding="
                  "UTF-8&sslMode=REQUIRED&fallbackToSystemKeyStore=false"_s,
                  {.fix = SuggestedFix::EncryptWithNewDriver}}})});
        fixture.runConnectionTest();
        fixture.driver.saveScreenshot(u"databases-require-tls"_s);
        fixture.driver.click(u"connectionFixButton"_s);
        const DatabaseConnection &connection = fixture.driver.session().plan().connection();
        QCOMPARE(connection.driverJar, u"mysql-connector-j-8.0.33.jar"_s);
        QCOMPARE(connection.driverClass, u"com.mysql.cj.jdbc.Driver"_s);
        QCOMPARE(connection.urlOptions,
                 u"characterEncoding=UTF-8&sslMode=REQUIRED&fallbackToSystemKeyStore=false"_s);
    }

    void failed_connection_test_counts_as_an_error_until_its_settings_change()
    {
        ConnectionPanelFixture fixture(
            u"event-store"_s,
            {fakeZooKeeperTest(u"zk1"_s, {{CheckId::Session, Failed, u"No session"_s}})});
        fixture.driver.session().connectionTests().disableAutomaticTests();
        fixture.driver.session().visitedSteps().add(u"review"_s);
        QCOMPARE(fixture.sidePanelStepSummary(u"event-store"_s), u"Not tested"_s);
        fixture.runConnectionTest();
        QCOMPARE(fixture.sidePanelStepSummary(u"event-store"_s), u"1 error"_s);
        QCOMPARE(fixture.driver.reason(), u"1 error (you can continue)"_s);
        QCOMPARE(countIssues(fixture.driver.session().issues().all()).errors, 1);
        QVERIFY(fixture.driver.isNextEnabled());
        fixture.goToPage(u"review"_s);
        // The missing product pack is listed apart, and is no error of the panel.
        fixture.driver.waitForDetail(u"No session"_s);
        QCOMPARE(fixture.driver.reason(), u"Choose a product pack"_s);
        QVERIFY2(fixture.sidePanelStepSummary(u"review"_s).startsWith(u"1 error"_s),
                 qPrintable(fixture.sidePanelStepSummary(u"review"_s)));
        fixture.goToPage(u"event-store"_s);

        fixture.driver.session().update(
            {}, [](ClusterPlan &plan) { plan.eventStore.zookeeperPort = 2182; });
        QTRY_COMPARE(fixture.sidePanelStepSummary(u"event-store"_s), u"Not tested"_s);
        QTRY_COMPARE(countIssues(fixture.driver.session().issues().all()).errors, 0);
        fixture.driver.saveScreenshot(u"outdated-test"_s);
    }

    void enter_in_the_password_field_repeats_the_connection_test()
    {
        ConnectionPanelFixture fixture(u"databases"_s, {fakeMysqlTest(sampleMysqlResults())});
        fixture.runConnectionTest();
        auto *password = fixture.driver.find(u"mysqlPasswordEdit"_s);
        password->setFocus();
        QTest::keyClick(password, Qt::Key_Return);
        QCOMPARE(fixture.driver.step(), u"databases"_s);
        QCOMPARE(fixture.buttonText(), u"Stop test"_s);
    }

    void connection_test_warning_adds_to_the_warning_count_of_the_page()
    {
        ConnectionPanelFixture fixture(u"databases"_s,
                                       {fakeMysqlTest({{CheckId::Server, Warned, u"Old"_s}})});
        fixture.driver.session().update(
            u"user"_s, [](ClusterPlan &plan) { plan.connection().user = u"root"_s; });
        const qsizetype warningCountBefore = countIssues(fixture.page()->pageIssues()).warnings;
        fixture.runConnectionTest();
        QCOMPARE(fixture.sidePanelStepSummary(u"databases"_s),
                 warningCountBefore == 0 ? u"1 warning"_s
                                         : u"%1 warnings"_s.arg(warningCountBefore + 1));
    }

    void accessible_description_includes_the_test_result()
    {
        ConnectionPanelFixture fixture(u"databases"_s, {fakeMysqlTest(sampleMysqlResults())});
        fixture.runConnectionTest();
        QVERIFY(fixture.list()->accessibleDescription().startsWith("Error: The server allows"_L1));
        fixture.driver.fill(u"mysqlHostEdit"_s, u"db2"_s);
        QVERIFY(fixture.list()->accessibleDescription().startsWith("Not tested."_L1));
    }

    void usual_results_move_nothing_on_the_page()
    {
        ConnectionPanelFixture fixture(u"databases"_s,
                                       {fakeMysqlTest(sampleMysqlResults().first(3))});
        fixture.driver.wizard().resize(1024, 700);
        fixture.driver.saveScreenshot(u"databases-untested"_s);
        const auto positions = [&fixture] {
            QApplication::processEvents();
            QList<QPoint> points;
            for (const QString &name : {u"mysqlPasswordEdit"_s, u"createDatabasesButton"_s})
                points.append(fixture.driver.find(name)->mapTo(fixture.page(), QPoint()));
            return points;
        };
        const QList<QPoint> positionsBefore = positions();
        fixture.runConnectionTest();
        QCOMPARE(positions(), positionsBefore);
    }

    void panel_grows_with_its_rows()
    {
        QList<ProbeTask> tasks;
        for (const QString &host : {u"zk1"_s, u"zk2"_s, u"zk3"_s, u"zk4"_s, u"zk5"_s})
            tasks.append(fakeZooKeeperTest(host, {{CheckId::Server, Failed, u"Down"_s, host}}));
        ConnectionPanelFixture fixture(u"event-store"_s, tasks);
        fixture.runConnectionTest();
        QCOMPARE(fixture.list()->rows().size(), 5);
        QTRY_COMPARE(fixture.list()->visibleRegion().boundingRect(), fixture.list()->rect());
        QVERIFY(fixture.list()->height() >=
                fixture.list()->heightForWidth(fixture.list()->width()));
    }

    void results_wait_for_the_end_of_a_click()
    {
        ConnectionPanelFixture fixture(u"databases"_s, {fakeMysqlTest(sampleMysqlResults())});
        QWindow *window = fixture.driver.wizard().windowHandle();
        const QPoint position = fixture.list()->mapTo(&fixture.driver.wizard(), QPoint(4, 4));
        QTest::mousePress(window, Qt::LeftButton, {}, position);
        ConnectionTests &tests = fixture.driver.session().connectionTests();
        tests.start();
        QTRY_COMPARE(tests.counts().runningCount, 0);
        const bool hadResultsDuringClick = fixture.hasResults();
        QTest::mouseRelease(window, Qt::LeftButton, {}, position);
        QVERIFY(!hadResultsDuringClick);
        QTRY_VERIFY(fixture.hasResults());
    }

    void blocking_error_precedes_the_merged_failures_of_the_test()
    {
        const FakeCheckResult failure{CheckId::Server, Failed, u"No address"_s, u"Check it"_s};
        ConnectionPanelFixture fixture(u"event-store"_s, {fakeZooKeeperTest(u"zk1"_s, {failure}),
                                                          fakeZooKeeperTest(u"zk2"_s, {failure})});
        fixture.driver.session().update(
            {}, [](ClusterPlan &plan) { plan.hosts[1].address = u"192.0.2.[3"_s; });
        fixture.runConnectionTest();
        QCOMPARE(fixture.driver.reason(), u"Fix 1 error to continue"_s);
        QCOMPARE(fixture.list()->rows().size(), 2);
        QVERIFY(fixture.list()->rows().first().title.endsWith("not a valid IPv4 address"_L1));
        // The side list counts what the footer counts, until nothing blocks any more.
        QCOMPARE(fixture.sidePanelStepSummary(u"event-store"_s), u"1 error"_s);
        fixture.driver.saveScreenshot(u"event-store-blocked"_s);
        fixture.driver.click(u"goToFieldButton"_s);
        QCOMPARE(fixture.driver.find<QTableView>(u"hostsTable"_s)->currentIndex().row(), 1);
    }

    void why_shows_the_fact_in_the_help_panel()
    {
        ConnectionPanelFixture fixture(u"event-store"_s, {});
        fixture.driver.session().update(
            {}, [](ClusterPlan &plan) { plan.hosts[1].address = u"192.0.2.[3"_s; });
        QTRY_VERIFY(fixture.list()->rows().first().isProblem());
        const ProductFact *fact = documentationForRule(fixture.list()->rows().first().id);
        QVERIFY(fact != nullptr);
        fixture.list()->findChild<QPushButton *>(u"whyButton"_s)->click();
        const auto *viewer = fixture.driver.find<QTextBrowser>(u"helpText"_s);
        QVERIFY(viewer->isVisible());
        QVERIFY(viewer->toPlainText().contains(fact->text.trimmed().section(u' ', 0, 2)));
    }

    void window_closes_immediately_while_tests_run()
    {
        const test::HangGuard hangGuard;
        {
            QList<ProbeTask> tasks;
            for (int i = 0; i < 20; ++i)
                tasks.append(hangingConnectionTest(ServiceId::Databases, QString::number(i),
                                                   u"connections/main/host"_s));
            ConnectionPanelFixture fixture(u"databases"_s, tasks);
            fixture.driver.click(kTestButtonName);
            QCOMPARE(fixture.buttonText(), u"Stop test"_s);
            fixture.driver.session().undoStack().setClean();
            fixture.driver.wizard().close();
            QVERIFY(!fixture.driver.wizard().isVisible());
        }
    }

    void destroying_the_page_cancels_database_creation()
    {
        const test::HangGuard hangGuard;
        {
            PlanSession session;
            DatabaseCreation creation(session);
            creation.setDatabaseCreator([](const ProbeInput &, const CancelCheck &isCancelled,
                                           const DatabaseCreation::DatabaseCallback &) {
                while (!isCancelled())
                    QThread::yieldCurrentThread();
                return Result<QStringList>(QStringList());
            });
            creation.start();
        }
    }

    void event_store_page_shows_a_test_result_for_each_service()
    {
        ConnectionPanelFixture fixture(
            u"event-store"_s,
            {fakeZooKeeperTest(u"zk1"_s, {{CheckId::Role, Passed, u"ZooKeeper 3.4.6, leader"_s}}),
             fakeZooKeeperTest(u"zk2"_s, {{CheckId::Role, Passed, u"ZooKeeper 3.4.6, follower"_s}}),
             fakeZooKeeperTest(u"zk3"_s,
                               {{CheckId::Server, Failed, u"zk3:2181 did not respond within 3 s"_s,
                                 u"The quorum holds with two of three"_s}}),
             fakeConnectionTest(
                 ServiceId::HBase, u"master:60000"_s, u"eventStore/hbaseMaster"_s,
                 {{CheckId::Version, Passed, u"HBase 1.1.2"_s},
                  {CheckId::Master, Passed, u"The active master is master:60000"_s}}),
             fakeConnectionTest(ServiceId::Hdfs, u"master:9000"_s, u"eventStore/hdfs"_s,
                                {{CheckId::SafeMode, Warned, u"master:9000 is in safe mode"_s,
                                  u"Start DAS when it has left"_s}})});
        fixture.runConnectionTest();
        const QStringList texts = fixture.resultTexts();
        for (const QString &text :
             {u"zk1:2181, zk2:2181"_s, u"zk3:2181 did not respond within 3 s"_s,
              u"The quorum holds with two of three."_s, u"HBase: test passed"_s,
              u"master:9000 is in safe mode"_s})
            QVERIFY2(texts.contains(text), qPrintable(text + u" in "_s + texts.join(u'|')));
        QCOMPARE(fixture.driver.reason(), u"1 error, 1 warning (you can continue)"_s);
        fixture.driver.saveScreenshot(u"event-store-tested"_s);
    }

    void mysql_event_store_hides_the_test_button()
    {
        ConnectionPanelFixture fixture(u"event-store"_s, {fakeMysqlTest(sampleMysqlResults())});
        QVERIFY(fixture.driver.find(kTestButtonName)->isVisible());
        fixture.driver.click(u"databaseRadio"_s);
        QVERIFY(!fixture.driver.find(kTestButtonName)->isVisible());
        fixture.page()->testConnections();
        QCOMPARE(fixture.driver.session().connectionTests().counts().runningCount, 0);
    }

    void results_are_visible_in_a_small_window()
    {
        ConnectionPanelFixture fixture(
            u"deployment-synchronizer"_s,
            {fakeConnectionTest(ServiceId::Subversion, u"http://svn.example.com/svn"_s,
                                u"deploymentSync/url"_s,
                                {{CheckId::Server, Passed, u"svn.example.com:80 answers"_s},
                                 {CheckId::SignIn, Passed, u"das may sign in"_s},
                                 {CheckId::Repository, Passed, u"A repository, revision 4711"_s},
                                 {CheckId::Committing, Failed, u"das may not commit"_s,
                                  u"Give the account write access"_s},
                                 {CheckId::Version, Skipped, u"Needs the right to commit"_s}})});
        fixture.driver.wizard().resize(1024, 700);
        fixture.driver.find(kTestButtonName)->setFocus();
        fixture.runConnectionTest();
        const QWidget *results = fixture.list();
        QTRY_COMPARE(results->visibleRegion().boundingRect(), results->rect());
        fixture.driver.saveScreenshot(u"synchronizer-tested"_s);
    }
};

const test::Registration<TestConnectionPanel, QApplication> registration;

} // namespace das::tst_connectionpanel

#include "tst_connectionpanel.moc"
