#include "deploy/deploypage.h"
#include "review/changesview.h"
#include "review/diffview.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/localdeploymentfixture.h"
#include "support/resultmacros.h"
#include "support/rundialogs.h"
#include "support/samplehomes.h"
#include "support/simulateduser.h"
#include "support/standinserver.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QCheckBox>
#include <QDir>
#include <QLabel>
#include <QPushButton>
#include <QSettings>

using namespace Qt::StringLiterals;

namespace das::tst_localdeploytarget {

using test::LocalDeploymentFixture;

/// Tests the questions and failures of a deployment to folders from the window.
/// tst_deployfromwindow has the ordinary cases.
class TestLocalDeployTarget : public QObject {
    Q_OBJECT

private slots:
    void unpacked_pack_fills_a_missing_folder_unless_a_server_has_run_in_it()
    {
        LocalDeploymentFixture fixture;
        const QString pack = fixture.m_folder.filePath(u"pack"_s);
        const QString home = fixture.home(u"receiver1"_s);
        QVERIFY(QDir().rename(home, pack));
        QVERIFY_OK(writeFile(pack + u"/wso2carbon.pid"_s, {}, kPublicFileMode));
        fixture.driver.session().update(u"pack"_s, [&](ClusterPlan &plan) {
            plan.source = pack;
            plan.nodes[0].localFolder = home;
        });
        QTRY_VERIFY2_WITH_TIMEOUT(fixture.detail().contains(u"A server has run in "_s + pack),
                                  qPrintable(fixture.detail()), test::kBackgroundWorkTimeoutMs);
        fixture.driver.saveScreenshot(u"homes-used-pack"_s);

        QVERIFY(QFile::remove(pack + u"/wso2carbon.pid"_s));
        fixture.driver.click(u"testAllButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(fixture.nodeStateText(0), u"will be unpacked"_s,
                                  test::kBackgroundWorkTimeoutMs);
        fixture.enterPasswords();
        fixture.driver.saveScreenshot(u"homes-unpacked-pack"_s);
        fixture.deployAndWait();
        QVERIFY(
            readFile(home + u"/repository/conf/carbon.xml"_s)->contains("receiver1.example.com"));

        fixture.clickUndo();
        QVERIFY(test::consentToRemoval());
        QVERIFY(test::answerReview(true).contains(u"created are deleted, or renamed"_s));
        fixture.waitForEndOfRun();
        fixture.driver.saveScreenshot(u"history-removed-folder"_s);
        QVERIFY2(!QFileInfo::exists(home), qPrintable(fixture.detail()));
    }

    void plan_that_is_behind_takes_over_the_change_and_keeps_its_own()
    {
        LocalDeploymentFixture fixture;
        PlanSession &session = fixture.driver.session();
        fixture.enterPasswords();
        fixture.deployAndWait();
        session.update({}, [](ClusterPlan &plan) { plan.nodes[1].heapSize = u"640m"_s; });
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.driver.next();
        fixture.driver.waitForDetail(u"A backup is kept"_s);

        session.update({}, [&fixture](ClusterPlan &plan) {
            plan.nodes[1].heapSize = fixture.plan.nodes[1].heapSize;
            plan.cluster.domain = u"own.domain"_s;
        });
        fixture.driver.waitForDetail(u"This plan lacks a deployed change"_s);
        fixture.driver.saveScreenshot(u"review-behind"_s);
        fixture.driver.click(u"takeOverChangeButton"_s);
        QCOMPARE(session.plan().nodes[1].heapSize, u"640m"_s);
        QCOMPARE(session.plan().cluster.domain, u"own.domain"_s);
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"Deploy 1 change to cluster?"_s,
                                  test::kBackgroundWorkTimeoutMs);
    }

    void deployment_without_backups_can_only_be_undone_as_a_whole()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        fixture.deployAndWait();
        for (const NodePlan &node : fixture.driver.session().plan().nodes)
            QVERIFY(QDir(node.home + u"/das-setup-backup"_s).removeRecursively());
        QVERIFY(fixture.driver.wizard().goToStep(u"history"_s));
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"The last deployment has no backup"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(fixture.driver.find(u"pastDeployment"_s)->isVisible());
        fixture.driver.saveScreenshot(u"history-without-backup"_s);
        fixture.undo(true);
        QVERIFY(fixture.headline().startsWith(u"3 nodes restored"_s));
        QVERIFY(!QFile::exists(fixture.home(u"indexer1"_s) + u"/das-setup"_s));
    }

    void changed_installation_folder_is_listed_as_a_possible_loss()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        fixture.deployAndWait();
        const QString oldHome = fixture.home(u"indexer1"_s);
        const QString newHome = fixture.home(u"updated"_s);
        QCOMPARE(QProcess::execute(u"cp"_s, {u"-a"_s, fixture.home(u"dashboard"_s), newHome}), 0);
        QCOMPARE(
            test::runCliCommand({u"undo"_s, newHome, u"--accept"_s, u"remove-cluster"_s}).exitCode,
            0);
        fixture.driver.session().update(u"folder"_s, [&newHome](ClusterPlan &plan) {
            std::ranges::find(plan.nodes, u"indexer1"_s, &NodePlan::id)->home = newHome;
        });
        QVERIFY(fixture.driver.wizard().goToStep(u"review"_s));
        const auto *losses = fixture.driver.wizard().findChild<QLabel *>(u"lossText"_s);
        QTRY_VERIFY_WITH_TIMEOUT(losses->isVisible() &&
                                     losses->text().contains(u"was installed in "_s + oldHome),
                                 test::kBackgroundWorkTimeoutMs);
    }

    void edited_file_is_reported_before_a_restore()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        fixture.deployAndWait();
        const QString carbonXmlPath =
            fixture.home(u"receiver1"_s) + u"/repository/conf/carbon.xml"_s;
        const QByteArray editedContent = readFile(carbonXmlPath).value() + "<!-- by hand -->\n";
        QVERIFY_OK(writeFile(carbonXmlPath, editedContent, kPublicFileMode));
        fixture.clickUndo();
        fixture.waitForEndOfRun();
        QVERIFY2(fixture.detail().contains(u"carbon.xml"_s), qPrintable(fixture.detail()));
        QVERIFY2(fixture.detail().contains(u"revert the edits first"_s) &&
                     !fixture.detail().contains(u"--force"_s),
                 qPrintable(fixture.detail()));
        fixture.driver.saveScreenshot(u"history-edited"_s);
        QCOMPARE(readFile(carbonXmlPath).value(), editedContent);

        fixture.clickUndo(true);
        QVERIFY(test::consentToRemoval());
        QVERIFY(test::answerReview(true).contains(u"Edited on receiver1"_s));
        fixture.waitForEndOfRun();
        QCOMPARE(fixture.firstChangeSinceSnapshot(), QString());
    }

    void restore_preview_shows_every_file_without_passwords()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        fixture.deployAndWait();
        fixture.clickUndo();
        auto *dialog = test::waitForDialog<ReviewDialog>();
        QVERIFY(dialog != nullptr);
        dialog->findChild<QPushButton *>(u"reviewChangesButton"_s)->click();
        QString allDiffs;
        constexpr int kMoreThanTheChangesOfOneNode = 100;
        for (int i = 0; i < kMoreThanTheChangesOfOneNode; ++i) {
            dialog->findChild<ChangesView *>()->goToNextChange(true);
            allDiffs += dialog->findChild<DiffView *>()->toPlainText();
        }
        QVERIFY(allDiffs.contains(u"jdbc:mysql://"_s));
        QVERIFY(!allDiffs.contains(u"mysql-pass"_s));
        QVERIFY(!allDiffs.contains(u"svn-pass"_s));
    }

    void edited_value_is_overwritten_only_after_a_question()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        fixture.deployAndWait();
        const QString file =
            fixture.home(u"receiver1"_s) + u"/repository/conf/datasources/master-datasources.xml"_s;
        const QByteArray edited = readFile(file).value().replace("<username>", "<username>x");
        QVERIFY_OK(writeFile(file, edited, kPrivateFileMode));
        fixture.driver.session().update(
            {}, [](ClusterPlan &plan) { plan.cluster.domain = u"changed.domain"_s; });
        QTRY_COMPARE_WITH_TIMEOUT(fixture.page()->nextButtonText(), u"&Deploy to 3 nodes"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.driver.dialogs().shouldAcceptQuestions = false;
        QVERIFY(!fixture.page()->validatePage());
        fixture.waitForEndOfRun();
        QCOMPARE(fixture.driver.dialogs().confirmationQuestions,
                 QStringList{u"Overwrite the edited values?"_s});
        QCOMPARE(readFile(file).value(), edited);
    }

    void running_server_needs_confirmation()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        // Start a fake server only now, after the wizard has inspected the installation folders.
        // The wizard must still notice it and ask before deploying.
        const test::StandInServer server(fixture.home(u"receiver1"_s));
        fixture.initialSnapshot = test::snapshotTree(fixture.homesFolder());
        const auto leaveDataBehind = [] {
            auto *dialog = test::waitForDialog<ReviewDialog>();
            QVERIFY(dialog != nullptr);
            dialog->findChild<QCheckBox *>(u"reviewRiskCheck-data-left-behind"_s)->click();
            QVERIFY(test::answerReview(true).contains(u"copies no data"_s));
        };
        fixture.driver.dialogs().shouldAcceptQuestions = false;
        QVERIFY(!fixture.page()->validatePage());
        leaveDataBehind();
        QTRY_VERIFY_WITH_TIMEOUT(!fixture.page()->blocksNavigation(),
                                 test::kBackgroundWorkTimeoutMs);
        QVERIFY(fixture.driver.dialogs().confirmationQuestions.value(0).contains(
            u"1 server is running"_s));
        QCOMPARE(fixture.firstChangeSinceSnapshot(), QString());
        fixture.driver.dialogs().shouldAcceptQuestions = true;
        fixture.driver.click(u"returnToReviewButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        QVERIFY(!fixture.page()->validatePage());
        leaveDataBehind();
        QTRY_VERIFY_WITH_TIMEOUT(!fixture.page()->blocksNavigation(),
                                 test::kBackgroundWorkTimeoutMs);
        QVERIFY(!fixture.firstChangeSinceSnapshot().isEmpty());
    }

    void deployment_refuses_a_file_that_changed_after_it_was_read()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        const QString carbonXmlPath =
            fixture.home(u"dashboard"_s) + u"/repository/conf/carbon.xml"_s;
        const QByteArray editedContent = readFile(carbonXmlPath).value() + "<!-- by hand -->\n";
        QVERIFY_OK(writeFile(carbonXmlPath, editedContent, kPublicFileMode));
        fixture.initialSnapshot = test::snapshotTree(fixture.homesFolder());
        QVERIFY(!fixture.page()->validatePage());
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"Nothing was changed"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY2(fixture.detail().contains(u"have changed since"_s), qPrintable(fixture.detail()));
        QCOMPARE(fixture.firstChangeSinceSnapshot(), QString());
        fixture.driver.saveScreenshot(u"write-homes-failed"_s);
        // The main button must not deploy what the user has not seen.
        fixture.driver.next();
        QVERIFY(!fixture.page()->blocksNavigation());
        QVERIFY(fixture.driver.find(u"homesTargetRadio"_s)->isVisible());
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.deployAndWait();
        QVERIFY(readFile(carbonXmlPath).value().endsWith("<!-- by hand -->\n"));
    }

    void installation_folders_on_other_hosts_are_skipped()
    {
        LocalDeploymentFixture fixture;
        QVERIFY(QDir(fixture.home(u"dashboard"_s)).removeRecursively());
        fixture.driver.session().update(u"home"_s,
                                        [](ClusterPlan &plan) { plan.nodes[0].home.clear(); });
        fixture.enterPasswords();
        QTRY_COMPARE_WITH_TIMEOUT(fixture.page()->nextButtonText(), u"&Deploy to 1 node"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(fixture.nodeStateText(0), u"no folder chosen"_s);
        QCOMPARE(fixture.nodeStateText(2), u"no folder chosen"_s);
        fixture.driver.saveScreenshot(u"write-homes-elsewhere"_s);
    }

    void installation_of_another_version_blocks_the_deployment()
    {
        LocalDeploymentFixture fixture;
        QVERIFY_OK(writeFile(fixture.home(u"indexer1"_s) + u"/bin/version.txt"_s,
                             "WSO2 Data Analytics Server v3.1.0", kPublicFileMode));
        fixture.driver.click(u"testAllButton"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(fixture.nodeStateText(1).contains(u"3.1.0"_s),
                                  qPrintable(fixture.nodeStateText(1)),
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(fixture.nodeStateText(0), u"not compared"_s);
        fixture.driver.saveScreenshot(u"folders-wrong"_s);
        QVERIFY(!fixture.page()->isComplete());
    }

    void interrupted_deployment_can_be_restored()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        fixture.deployAndWait();
        fixture.simulateInterruptedDeployment();
        fixture.undo(true);
        QCOMPARE(fixture.firstChangeSinceSnapshot(), QString());
    }

    void deployment_in_progress_is_recorded_in_the_settings()
    {
        const QString inProgressKey = u"rollout/underWay"_s;
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        QVERIFY(!QSettings().contains(inProgressKey));
        QVERIFY(!fixture.page()->validatePage());
        QCOMPARE(QSettings().value(inProgressKey).toString(), fixture.planFile());
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"3 nodes configured"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(!QSettings().contains(inProgressKey));
    }

    void plan_cannot_be_undone_during_a_deployment()
    {
        LocalDeploymentFixture fixture;
        fixture.driver.session().update(
            {}, [](ClusterPlan &plan) { plan.cluster.domain = u"other"_s; });
        fixture.enterPasswords();
        QVERIFY(!fixture.page()->validatePage());
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(fixture.driver.session().plan().cluster.domain, u"other"_s);
    }

    void stopping_leaves_every_installation_folder_unchanged()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        QVERIFY(!fixture.page()->validatePage());
        QVERIFY(fixture.page()->blocksNavigation());
        QTest::mouseClick(fixture.page()->findChild<QWidget *>(u"stopWritingButton"_s),
                          Qt::LeftButton);
        QTRY_VERIFY(!fixture.page()->blocksNavigation());
        QCOMPARE(fixture.headline(), u"Stopped before the end"_s);
        QCOMPARE(fixture.firstChangeSinceSnapshot(), QString());
    }
};

const test::Registration<TestLocalDeployTarget, QApplication> registration;

} // namespace das::tst_localdeploytarget

#include "tst_localdeploytarget.moc"
