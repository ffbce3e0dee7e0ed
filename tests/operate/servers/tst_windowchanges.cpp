#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "frame/look/desktoplook.h"
#include "frame/page/planpage.h"
#include "frame/steps/stepmodel.h"
#include "support/clirun.h"
#include "support/mariadbserver.h"
#include "support/networksandbox.h"
#include "support/packzip.h"
#include "support/resultmacros.h"
#include "support/rundialogs.h"
#include "support/samplehomes.h"
#include "support/scenario.h"
#include "support/sshcluster.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QCheckBox>
#include <QLabel>
#include <QSettings>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_windowchanges {

constexpr int kTimeoutMs = 180'000; ///< Long enough for a busy computer.

/// Changes a running cluster in the window. A colleague has deployed it on the command line, so
/// the window has neither a password nor a memory of it.
class TestWindowChanges : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    test::SshCluster m_cluster;
    test::MariaDbServer m_mysql;
    std::optional<test::WizardDriver> m_driver;

    void deployAsColleague()
    {
        m_cluster.createFile(u"cluster.dasplan"_s, planToJson(m_cluster.plan));
        qputenv(kDatabasePasswordVariable, "db-Passw0rd");
        const test::CliRun run =
            test::runCliCommand({u"deploy"_s, m_cluster.path(u"cluster.dasplan"_s), u"--yes"_s});
        qunsetenv(kDatabasePasswordVariable);
        QVERIFY2(run.exitCode == 0, (run.out + run.err).constData());
    }

    void setHeapSize(const QString &size)
    {
        m_driver->session().update({},
                                   [&size](ClusterPlan &plan) { plan.nodes[1].heapSize = size; });
    }

    bool hasNodeHeapSize(const QByteArray &size) const
    {
        return readFile(m_cluster.plan.nodes[1].home + u"/bin/wso2server.sh"_s)
            .value()
            .contains("-Xmx" + size);
    }

    void reviewHeapSize(const QString &size)
    {
        QVERIFY(m_driver->wizard().goToStep(u"nodes"_s));
        setHeapSize(size);
        QCOMPARE(pendingText(), u"1 change is not deployed yet."_s);
        m_driver->click(u"reviewAndDeployButton"_s);
        QVERIFY(!m_driver->isNextEnabled());
        QTRY_VERIFY_WITH_TIMEOUT(m_driver->isNextEnabled(), kTimeoutMs);
        const QString summary = m_driver->detail();
        QVERIFY2(summary.contains(size), qPrintable(summary));
    }

    QString pendingText() { return m_driver->find<QLabel>(u"pendingCount"_s)->text(); }
    const StepModel &steps() { return *m_driver->wizard().findChild<StepModel *>(); }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("sshd");
        DAS_NEEDS_PROGRAM("mariadbd");
        if (::geteuid() != 0 || !m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("only root can start the SSH hosts in a network of their own");
        m_network.writeHostsFile("127.0.0.1 localhost database\n");
        m_cluster.start({u"receiver1"_s, u"receiver2"_s});
        m_cluster.useSshConfiguration();
        QVERIFY2(m_mysql.start(), m_mysql.output().constData());
        QVERIFY(m_mysql.execute({u"CREATE USER 'das'@'127.0.0.1' IDENTIFIED BY 'db-Passw0rd'"_s,
                                 u"GRANT ALL PRIVILEGES ON *.* TO 'das'@'127.0.0.1'"_s}));
        ClusterPlan &plan = m_cluster.plan;
        plan.source = m_cluster.path(u"pack.zip"_s);
        QVERIFY(test::makePackZip(plan.source, {u"--scripts"_s}));
        const ClusterPlan pair = samplePlan(Pattern::MinimumHa, plan.product);
        plan.eventStore = pair.eventStore;
        plan.databases = pair.databases;
        plan.connection().driverJar = m_cluster.path(u"mysql-connector-java-5.1.49.jar"_s);
        m_mysql.configurePlan(plan, u"das"_s);
        plan.connection().host = u"database"_s;
        plan.pattern = Pattern::Custom;
        plan.deploymentSync = {};
        plan.nodes.first().roles |= Role::Analyzer | Role::Indexer | Role::Dashboard;
        test::giveNodesDistinctPorts(plan);
        m_cluster.enablePreDeploymentChecks();
        deployAsColleague();
        applyStyleAndPalette();
        m_driver.emplace();
        m_driver->wizard().resize(1200, 780);
        m_cluster.createFile(u"copy.dasplan"_s, planToJson(plan));
        QVERIFY_OK(m_driver->session().open(m_cluster.path(u"copy.dasplan"_s)));
    }

    void running_cluster_is_changed()
    {
        DAS_RUN_STEP(window_stops_being_a_wizard_when_it_sees_the_deployment());
        DAS_RUN_STEP(bar_counts_the_settings_that_the_nodes_lack());
        DAS_RUN_STEP(changed_value_reaches_the_node_in_two_clicks());
        DAS_RUN_STEP(deployment_by_a_colleague_during_the_review_is_asked_about());
        DAS_RUN_STEP(stop_of_all_servers_is_announced_and_needs_no_question());
        DAS_RUN_STEP(plan_that_is_behind_takes_over_the_change_of_a_colleague());
        DAS_RUN_STEP(window_waits_in_the_pause_for_a_new_password());
        DAS_RUN_STEP(window_waits_in_the_pause_for_a_copy());
        DAS_RUN_STEP(refused_password_replaces_no_files_unasked());
        DAS_RUN_STEP(window_asks_if_the_password_of_the_nodes_is_refused());
        DAS_RUN_STEP(window_asks_if_the_database_stops_during_the_review());
        DAS_RUN_STEP(no_command_restarts_a_server_unasked_without_its_database());
        DAS_RUN_STEP(review_names_the_stopped_database_and_asks_once());
    }

private:
    test::CliRun runAsColleague(const QString &command) const
    {
        m_cluster.createFile(u"cluster.dasplan"_s, planToJson(m_cluster.plan));
        return test::runCliCommand(command.split(u' ') << m_cluster.path(u"cluster.dasplan"_s));
    }

    void verifyRefusal(const QString &command, const QByteArray &cause)
    {
        const test::CliRun run = runAsColleague(command);
        QVERIFY2(run.exitCode == 2 && run.err.simplified().contains(cause) &&
                     run.err.contains("use --accept failed-test"),
                 (command.toUtf8() + run.out + run.err).constData());
        QCOMPARE(m_cluster.java.takeStartsAndStops(), QString());
        QVERIFY(hasNodeHeapSize("900m"));
    }

    /// Confirms the review that announces `task`, and goes back when the run waits for that task.
    void deployAndGoBackInPause(const QString &task, const QString &screenshotName)
    {
        m_driver->waitForDetail(task);
        for (QCheckBox *consent : m_driver->find(u"runConsents"_s)->findChildren<QCheckBox *>()) {
            if (consent->isVisible())
                consent->click();
        }
        QTRY_VERIFY_WITH_TIMEOUT(m_driver->isNextEnabled(), kTimeoutMs);
        m_driver->saveScreenshot(screenshotName);
        const QString page = m_driver->dialogs().path = m_cluster.path(screenshotName + u".html"_s);
        m_driver->click(u"reviewExportButton"_s);
        QTRY_VERIFY(readFile(page).value_or(QByteArray()).contains(task.toUtf8()));
        QVERIFY(!readFile(page).value().contains("Passw0rd"));
        m_driver->dialogs().confirmationQuestions.clear();
        m_driver->dialogs().shouldAcceptQuestions = false;
        m_driver->next();
        QTRY_VERIFY_WITH_TIMEOUT(!m_driver->wizard().isNavigationBlocked(), kTimeoutMs);
        m_driver->saveScreenshot(screenshotName + u"-back"_s);
        QCOMPARE(
            m_driver->dialogs().confirmationQuestions,
            QStringList(u"Is it done? Otherwise the nodes start with their previous files."_s));
        QVERIFY2(m_driver->detail().contains(u"rolled back"_s), qPrintable(m_driver->detail()));
        QCOMPARE(m_cluster.java.runningServerCount(), 2);
        QVERIFY(m_driver->wizard().goToStep(u"nodes"_s));
    }

    void window_waits_in_the_pause_for_a_new_password()
    {
        m_driver->click(u"changePasswordButton"_s);
        m_driver->fill(u"newPasswordEdit"_s, u"new-Passw0rd"_s);
        m_driver->saveScreenshot(u"pause-new-password"_s);
        m_driver->click(u"useNewPasswordButton"_s);
        deployAndGoBackInPause(u"In the pause. Database administrator: Gives"_s,
                               u"pause-password"_s);
    }

    void window_waits_in_the_pause_for_a_copy()
    {
        const auto nameUserDatabase = [this](const QString &name) {
            m_driver->session().update(
                {}, [&name](ClusterPlan &plan) { plan.databases.users.name = name; });
        };
        m_driver->session().passwords().set(kDatabasePasswordName, u"db-Passw0rd"_s);
        nameUserDatabase(u"moved_users"_s);
        m_driver->click(u"reviewAndDeployButton"_s);
        deployAndGoBackInPause(u"In the pause. Database administrator: Copies"_s, u"pause-copy"_s);
        QVERIFY(m_driver->wizard().goToStep(u"cluster"_s));
        QTRY_COMPARE_WITH_TIMEOUT(pendingText(), u"1 change is not deployed yet."_s, kTimeoutMs);
        nameUserDatabase(m_cluster.plan.databases.users.name);
    }

    void refused_password_replaces_no_files_unasked()
    {
        const QString bundle = u"bundle --out "_s + m_cluster.path(u"bundles"_s);
        m_cluster.java.takeStartsAndStops();
        qputenv(kDatabasePasswordVariable, "db-Passw0rd");
        QCOMPARE(runAsColleague(bundle).exitCode, 0);
        const QString zipPath = m_cluster.path(u"bundles/receiver2.zip"_s);
        const QByteArray zip = readFile(zipPath).value();
        m_cluster.plan.nodes[1].heapSize = u"950m"_s;
        // A new password is no failure while the server takes the one of the earlier bundles.
        QVERIFY(m_mysql.execute({u"ALTER USER 'das'@'127.0.0.1' IDENTIFIED BY 'another'"_s}));
        qputenv(kDatabasePasswordVariable, "mistyped");
        verifyRefusal(bundle, "Access denied");
        qputenv(kDatabasePasswordVariable, "db-Passw0rd");
        QCOMPARE(runAsColleague(u"test --only databases"_s).exitCode, 1);
        for (const QString &command : {bundle, u"deploy --local --yes"_s})
            verifyRefusal(command, "refused the sign-in");
        QCOMPARE(readFile(zipPath).value(), zip);
        QCOMPARE(runAsColleague(bundle + u" --accept failed-test"_s).exitCode, 0);
        qunsetenv(kDatabasePasswordVariable);
    }

    void deployAndDecline(const QString &cause)
    {
        m_driver->dialogs().confirmationQuestions.clear();
        m_driver->dialogs().shouldAcceptQuestions = false;
        m_driver->next();
        QTRY_VERIFY_WITH_TIMEOUT(!m_driver->wizard().isNavigationBlocked(), kTimeoutMs);
        QCOMPARE(m_driver->headline(), u"Nothing was changed"_s);
        QVERIFY2(m_driver->detail().contains(cause), qPrintable(m_driver->detail()));
        QCOMPARE(m_driver->dialogs().confirmationQuestions.size(), 1);
        QCOMPARE(m_cluster.java.takeStartsAndStops(), QString());
        QVERIFY(m_driver->wizard().goToStep(u"cluster"_s));
        QTRY_COMPARE_WITH_TIMEOUT(pendingText(), u"1 change is not deployed yet."_s, kTimeoutMs);
    }

    void window_asks_if_the_password_of_the_nodes_is_refused()
    {
        m_driver->session().passwords().set(kDatabasePasswordName, u"db-Passw0rd"_s);
        reviewHeapSize(u"940m"_s);
        deployAndDecline(u"Access denied"_s);
        m_driver->session().passwords().setAll({});
    }

    void window_asks_if_the_database_stops_during_the_review()
    {
        reviewHeapSize(u"950m"_s);
        m_mysql.stop();
        deployAndDecline(u"MySQL is down"_s);
    }

    void no_command_restarts_a_server_unasked_without_its_database()
    {
        QVERIFY(runAsColleague(u"deploy --dry-run"_s).out.contains("MySQL is down"));
        verifyRefusal(u"deploy --yes"_s, "MySQL is down at database:");
        m_cluster.plan.connection().host = u"not-deployed"_s;
        for (const QString &command : {u"undo --yes"_s, u"restart --yes"_s})
            verifyRefusal(command, "MySQL is down at database:");
    }

    void review_names_the_stopped_database_and_asks_once()
    {
        const PlanPage *clusterPage = m_driver->wizard().currentPage();
        QTRY_COMPARE_WITH_TIMEOUT(clusterPage->status().state, State::Error, kTimeoutMs);
        m_driver->saveScreenshot(u"cluster-database-down"_s);
        reviewHeapSize(u"960m"_s);
        QCOMPARE(clusterPage->status().state, State::Error);
        QVERIFY(m_driver->detail().contains(u"The hosts were not checked"_s));
        m_driver->saveScreenshot(u"pending-database-down"_s);
        QVERIFY(m_driver->detail().contains(u"Error: MySQL is down"_s));
        m_driver->dialogs().confirmationQuestions.clear();
        m_driver->dialogs().shouldAcceptQuestions = true;
        m_driver->next();
        QTRY_VERIFY_WITH_TIMEOUT(!m_driver->wizard().isNavigationBlocked(), kTimeoutMs);
        QCOMPARE(m_driver->dialogs().confirmationQuestions.size(), 1);
        QVERIFY(hasNodeHeapSize("960m"));
    }

    void window_stops_being_a_wizard_when_it_sees_the_deployment()
    {
        QSettings().clear();
        m_driver->wizard().showOpenedPlan();
        QTRY_COMPARE_WITH_TIMEOUT(steps().indexOfStep(u"cluster"_s).row(), 0, kTimeoutMs);
        QVERIFY(m_driver->wizard().goToStep(u"cluster"_s));
        QVERIFY2(!m_driver->find(u"reviewAndDeployButton"_s)->isVisible(),
                 qPrintable(pendingText()));
        QVERIFY(m_driver->wizard().goToStep(u"nodes"_s));
        QVERIFY(!m_driver->find(u"nextButton"_s)->isVisible());
        QVERIFY(!m_driver->find(u"backButton"_s)->isVisible());
    }

    void bar_counts_the_settings_that_the_nodes_lack()
    {
        setHeapSize(u"640m"_s);
        QCOMPARE(pendingText(), u"1 change is not deployed yet."_s);
        QVERIFY(steps().indexOfStep(u"nodes"_s).data(StepModel::PendingRole).toBool());
        QVERIFY(!steps().indexOfStep(u"databases"_s).data(StepModel::PendingRole).toBool());
        m_driver->saveScreenshot(u"pending-settings"_s);
        QVERIFY(m_driver->wizard().goToStep(u"cluster"_s));
        QVERIFY(m_driver->find(u"reviewAndDeployButton"_s)->isVisible());
        m_driver->saveScreenshot(u"pending-cluster"_s);
        setHeapSize(m_cluster.plan.nodes[1].heapSize);
        QVERIFY(!m_driver->find(u"reviewAndDeployButton"_s)->isVisible());
    }

    void changed_value_reaches_the_node_in_two_clicks()
    {
        reviewHeapSize(u"640m"_s);
        m_driver->saveScreenshot(u"pending-review"_s);
        QWidget *otherButton = m_driver->find(u"reviewTabs"_s);
        otherButton->setFocus();
        QTest::keyClick(otherButton, Qt::Key_Return);
        QVERIFY(!m_driver->wizard().isNavigationBlocked());

        m_driver->click(u"nextButton"_s);
        QTRY_VERIFY(m_driver->wizard().isNavigationBlocked());
        QTRY_VERIFY_WITH_TIMEOUT(!m_driver->wizard().isNavigationBlocked() ||
                                     QApplication::activeModalWidget(),
                                 kTimeoutMs);
        m_driver->saveScreenshot(u"pending-deployed"_s);
        QCOMPARE(QApplication::activeModalWidget(), nullptr);
        QCOMPARE(m_driver->dialogs().shownDialogTexts, QStringList());
        QVERIFY(hasNodeHeapSize("640m"));
        QCOMPARE(m_cluster.java.runningServerCount(), 2);
    }

    void stop_of_all_servers_is_announced_and_needs_no_question()
    {
        m_driver->session().update(
            {}, [](ClusterPlan &plan) { plan.cluster.domain = u"other.domain"_s; });
        m_driver->click(u"reviewAndDeployButton"_s);
        m_driver->waitForDetail(u"All servers stop together"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_driver->isNextEnabled(), kTimeoutMs);
        m_driver->saveScreenshot(u"pending-fullstop"_s);
        m_driver->next();
        QTRY_VERIFY_WITH_TIMEOUT(!m_driver->wizard().isNavigationBlocked() ||
                                     QApplication::activeModalWidget(),
                                 kTimeoutMs);
        QVERIFY(hasNodeHeapSize("700m"));
    }

    void plan_that_is_behind_takes_over_the_change_of_a_colleague()
    {
        const QString planFile = m_cluster.path(u"behind.dasplan"_s);
        QVERIFY_OK(m_driver->session().save(planFile));
        m_cluster.plan.cluster.domain = m_driver->session().plan().cluster.domain;
        m_cluster.plan.nodes[1].heapSize = u"900m"_s;
        deployAsColleague();
        QVERIFY_OK(m_driver->session().open(planFile));
        QVERIFY(m_driver->wizard().goToStep(u"cluster"_s));
        QTRY_COMPARE_WITH_TIMEOUT(pendingText(), u"The nodes differ from this plan in 1 setting."_s,
                                  kTimeoutMs);
        m_driver->click(u"reviewAndDeployButton"_s);
        m_driver->waitForDetail(u"This plan lacks a deployed change"_s);
        m_driver->saveScreenshot(u"pending-behind"_s);
        m_driver->click(u"takeOverChangeButton"_s);
        QCOMPARE(m_driver->session().plan().nodes[1].heapSize, u"900m"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_driver->headline(), u"No pending changes"_s, kTimeoutMs);
    }

    void deployment_by_a_colleague_during_the_review_is_asked_about()
    {
        reviewHeapSize(u"700m"_s);
        m_cluster.plan.nodes[1].heapSize = u"800m"_s;
        deployAsColleague();
        m_driver->click(u"nextButton"_s);
        QVERIFY(test::answerReview(*m_driver, false, kTimeoutMs).contains(u"800m → 700m"_s));
        QTRY_VERIFY_WITH_TIMEOUT(!m_driver->wizard().isNavigationBlocked(), kTimeoutMs);
        QVERIFY(hasNodeHeapSize("800m"));
        QVERIFY(m_driver->wizard().goToStep(u"cluster"_s));
        QTRY_COMPARE_WITH_TIMEOUT(pendingText(), u"1 change is not deployed yet."_s, kTimeoutMs);
    }
};

const test::Registration<TestWindowChanges, QApplication> registration;

} // namespace das::tst_windowchanges

#include "tst_windowchanges.moc"
