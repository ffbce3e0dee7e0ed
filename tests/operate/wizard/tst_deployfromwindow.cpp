#include "frame/session/recentplans.h"
#include "support/clirun.h"
#include "support/localdeploymentfixture.h"
#include "support/rundialogs.h"
#include "support/standinserver.h"
#include "support/testmain.h"
#include "support/wizardwithfakenodes.h"

#include <QApplication>
#include <QCheckBox>
#include <QLabel>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace das::tst_deployfromwindow {

using test::kDeployedHeadline;
using test::LocalDeploymentFixture;
using test::WizardWithFakeNodes;

/// Deploys, changes and undoes a cluster from the window, in folders and over SSH. The variants are
/// in tst_localdeploytarget, tst_sshdeploytarget and tst_reviewedfiles.
class TestDeployFromWindow : public QObject {
    Q_OBJECT

private slots:
    void init() { QTest::failOnWarning(QRegularExpression(u"^QFSFileEngine"_s)); }

    void local_deployment_matches_the_command_line()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        QCOMPARE(fixture.page()->nextButtonText(), u"&Write 3 folders"_s);
        fixture.driver.saveScreenshot(u"write-homes-ready"_s);
        QCOMPARE(fixture.firstChangeSinceSnapshot(), QString());
        fixture.deployAndWait();
        fixture.driver.saveScreenshot(u"write-homes-done"_s);
        QCOMPARE(fixture.page()->nextButtonText(), u"&Open folder"_s);
        QVERIFY2(fixture.detail().contains(u"in this order. receiver1 starts alone"_s) &&
                     fixture.detail().contains(u"START-HERE.txt"_s),
                 qPrintable(fixture.detail()));
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "mysql-pass");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-pass");
        const test::CliRun run = test::runCliCommand({u"diff"_s, fixture.planFile()});
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        qunsetenv("DAS_SETUP_SVN_PASSWORD");
        QVERIFY2(run.exitCode == 0, run.out.constData());
        QVERIFY(
            describeRecentPlan(fixture.driver.session().filePath(), QDateTime::currentDateTime())
                .lastOutput.startsWith("Folders, "_L1));
    }

    void restore_asks_for_confirmation_and_can_be_repeated()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        fixture.deployAndWait();
        const test::FolderSnapshot afterFirstDeployment = test::snapshotTree(fixture.homesFolder());
        fixture.driver.session().update(
            u"domain"_s, [](ClusterPlan &plan) { plan.cluster.domain = u"other"_s; });
        QTRY_COMPARE_WITH_TIMEOUT(fixture.page()->nextButtonText(), u"&Write 3 folders"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        QCOMPARE(fixture.headline(), u"Write 1 change into the folders of cluster?"_s);
        fixture.driver.saveScreenshot(u"homes-change"_s);
        fixture.deployAndWait();
        QVERIFY2(fixture.detail().contains(u"Stop all nodes"_s) &&
                     fixture.detail().contains(u"→ other"_s) &&
                     !fixture.detail().contains(u"Firewall"_s),
                 qPrintable(fixture.detail()));
        {
            const test::StandInServer server(fixture.home(u"receiver1"_s));
            fixture.clickUndo();
            const QList<CheckRow> rows = fixture.driver.find<CheckList>(u"historyList"_s)->rows();
            QVERIFY(rows.size() == 2 && rows[0].actions.size() == 1 && rows[1].actions.isEmpty());
            QVERIFY(test::waitForReview(fixture.driver).contains(u"other → "_s));
            QVERIFY(fixture.driver.reason().contains(u"at once: receiver1"_s));
            QVERIFY(fixture.detail().contains(u"The previous files are restored. receiver1."_s));
            fixture.driver.saveScreenshot(u"undo-folders"_s);
            test::answerReview(fixture.driver, false);
        }
        QFile::remove(fixture.home(u"receiver1"_s) + u"/wso2carbon.pid"_s);
        QCOMPARE(fixture.driver.step(), u"history"_s);
        for (const test::FolderSnapshot &expected :
             {afterFirstDeployment, fixture.initialSnapshot}) {
            fixture.undo(expected == fixture.initialSnapshot);
            QCOMPARE(fixture.driver.step(), u"history"_s);
            QVERIFY(fixture.headline().startsWith(u"3 nodes restored"_s));
            QCOMPARE(test::firstDifference(
                         test::withoutScriptCopies(test::snapshotTree(fixture.homesFolder())),
                         test::withoutScriptCopies(expected)),
                     QString());
        }
        fixture.driver.waitForDetail(u"No deployment to undo"_s);
        fixture.driver.saveScreenshot(u"history-undone"_s);
        QVERIFY(!test::offersUndo(fixture.driver));
        QVERIFY(fixture.driver.wizard().goToStep(u"nodes"_s));
        QVERIFY(fixture.driver.wizard().goToStep(u"history"_s));
        QVERIFY(!fixture.detail().contains(u"restored"_s));
    }

    void history_and_review_remember_each_set_of_bundles()
    {
        WizardWithFakeNodes fixture(false);
        fixture.driver.usePackThatNeedsNoJars();
        fixture.driver.click(u"bundlesTargetRadio"_s);
        fixture.driver.fill(u"writeFolderEdit"_s, fixture.path(u"zips"_s));
        fixture.enterPasswords();
        fixture.deployAndExpectHeadline(u"7 bundles are ready to hand over"_s);
        fixture.driver.session().update({}, [](ClusterPlan &plan) {
            plan.nodes.removeIf([](const NodePlan &node) { return node.id == "indexer2"_L1; });
        });
        fixture.waitForHeadline(u"Create 6 bundles with 1 change for sample?"_s);
        fixture.deployAndExpectHeadline(u"6 bundles with 1 change"_s);
        fixture.driver.session().update({}, [](ClusterPlan &plan) { plan.name = u"Orders"_s; });
        fixture.waitForHeadline(u"Create 6 bundles with 1 change for Orders?"_s);
        fixture.deployAndExpectHeadline(u"6 bundles with 1 change"_s);
        QVERIFY(fixture.driver.wizard().goToStep(u"history"_s));
        fixture.driver.waitForDetail(u"The nodes were not asked"_s);
        QStringList cards;
        for (const CheckRow &row : fixture.driver.find<CheckList>(u"historyList"_s)->rows()) {
            QVERIFY(row.title.startsWith(u"Bundles of "_s));
            cards.append(row.detail);
        }
        QCOMPARE(cards.size(), 3);
        QCOMPARE(cards.filter(u"indexer2: Stops the server for good"_s).size(), 1);
        const QString newest = cards.filter(u"→ Orders"_s).value(0);
        QVERIFY(newest.contains(fixture.path(u"zips"_s)) && newest.contains(u"node.sh undo 2"_s));
        QVERIFY(!test::offersUndo(fixture.driver));
        fixture.driver.saveScreenshot(u"history-bundles"_s);

        QVERIFY(fixture.driver.wizard().goToStep(u"review"_s));
        fixture.driver.click(
            u"homesTargetRadio"_s); // The last choice may be that for another plan.
        QVERIFY_OK(fixture.driver.session().open(fixture.path(u"sample.dasplan"_s)));
        QCoreApplication::processEvents();
        QVERIFY(fixture.driver.find(u"writeFolderEdit"_s)->isVisible());
    }

    void one_click_deploys_and_the_result_leads_to_the_cluster()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.driver.saveScreenshot(u"ssh-ready"_s);
        fixture.deployAndExpectHeadline(kDeployedHeadline);
        QCOMPARE(fixture.driver.dialogs().shownDialogTexts, QStringList());
        QVERIFY(fixture.cardLabel(u"receiver1"_s).contains(u"Running"_s));
        QVERIFY(fixture.detail().contains(u"Send a test event"_s));
        fixture.driver.saveScreenshot(u"ssh-done"_s);
        QVERIFY(
            describeRecentPlan(fixture.driver.session().filePath(), QDateTime::currentDateTime())
                .lastOutput.startsWith("Deployment, "_L1));
        fixture.driver.next();
        QCOMPARE(fixture.driver.step(), u"cluster"_s);
    }

    void reopened_plan_offers_to_undo_its_deployment()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), kDeployedHeadline,
                                  test::kBackgroundWorkTimeoutMs);

        // Open the plan again, as after a restart of the program.
        fixture.driver.session().start({});
        QVERIFY_OK(fixture.driver.session().open(fixture.path(u"sample.dasplan"_s)));
        QVERIFY(fixture.driver.wizard().goToStep(u"review"_s));
        QVERIFY(fixture.driver.wizard().goToStep(u"history"_s));
        QTRY_VERIFY_WITH_TIMEOUT(test::offersUndo(fixture.driver), test::kBackgroundWorkTimeoutMs);
        fixture.driver.click(u"undoDeploymentButton"_s);
        // This is the first deployment, so the user must agree to remove the cluster.
        QVERIFY(test::consentToRemoval(fixture.driver));
        fixture.driver.saveScreenshot(u"undo-ssh"_s);
        QVERIFY(
            test::answerReview(fixture.driver, true).startsWith(u"Undo the last deployment of"_s));
        fixture.waitForHeadline(u"7 nodes restored"_s);
        fixture.driver.waitForDetail(u"No deployment to undo"_s);

        // The plan still opens on the Cluster page.
        QVERIFY_OK(fixture.driver.session().open(fixture.path(u"sample.dasplan"_s)));
        fixture.driver.wizard().showOpenedPlan();
        QCOMPARE(fixture.driver.step(), u"cluster"_s);
    }

    void rolling_update_starts_only_after_the_restart_order_is_shown()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.nodes.simulateServersNeedingRestart(fixture.plan());
        fixture.page()->validatePage();
        const QString review = test::answerReview(fixture.driver, false);
        QVERIFY2(review.contains(u"Restarts, because its files have changed since it started."_s),
                 qPrintable(review));
        QVERIFY(!fixture.hasRun(fixture.nodeAddress(u"dashboard"_s), u"stop"_s));

        fixture.nodes.setCommandFailure(fixture.nodeAddress(u"indexer2"_s), u"restart"_s,
                                        "error=no line");
        // Once the page has shown the restarts, no question follows.
        fixture.checkAgain();
        fixture.driver.waitForDetail(u"All servers stop together"_s);
        fixture.driver.saveScreenshot(u"ssh-fullstop"_s);
        fixture.driver.click(u"sshDeployRollingCheck"_s);
        fixture.driver.waitForDetail(u"Spark can lose its application"_s);
        QVERIFY(
            fixture.driver.find(u"restartOrder"_s)->accessibleName().startsWith(u"dashboard, "_s));
        fixture.driver.showTab(ReviewTab::Change);
        QVERIFY2(fixture.detail().contains(u"Restarts, because its files have changed"_s),
                 qPrintable(fixture.detail()));
        fixture.driver.saveScreenshot(u"ssh-restarts"_s);
        fixture.page()->validatePage();
        fixture.waitForEndOfRun(u"Failed on indexer2"_s);
        QVERIFY2(fixture.detail().contains(u"Error: indexer2: no line"_s),
                 qPrintable(fixture.detail()));
        QCOMPARE(fixture.page()->nextButtonText(), u"&Resume from indexer2"_s);
        fixture.driver.saveScreenshot(u"ssh-changefailed"_s);
    }
};

const test::Registration<TestDeployFromWindow, QApplication> registration;

} // namespace das::tst_deployfromwindow

#include "tst_deployfromwindow.moc"
