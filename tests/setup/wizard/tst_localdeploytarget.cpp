#include "base/support/fileio.h"
#include "setup/changes/changesview.h"
#include "setup/changes/diffview.h"
#include "setup/deploy/deploypage.h"
#include "support/clirun.h"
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
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(),
                                  u"Write 1 change into the folders of cluster?"_s,
                                  test::kBackgroundWorkTimeoutMs);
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
        QTRY_COMPARE_WITH_TIMEOUT(fixture.page()->nextButtonText(), u"&Write 3 folders"_s,
                                  test::kBackgroundWorkTimeoutMs);
        fixture.driver.waitForDetail(u"The plan overwrites values that were edited on receiver1"_s);
        QTRY_VERIFY(fixture.driver.reason().contains(u"Change files that were edited"_s));
        QVERIFY(!fixture.page()->validatePage());
        QVERIFY(!fixture.page()->blocksNavigation());
        QCOMPARE(readFile(file).value(), edited);
        fixture.driver.click(u"consentCheck"_s);
        fixture.deployAndWait();
        QVERIFY(readFile(file).value() != edited);
    }

    void running_server_needs_confirmation()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        // Start a fake server only now, after the wizard has inspected the installation folders.
        // The wizard must still notice it and ask before deploying.
        const test::StandInServer server(fixture.home(u"receiver1"_s));
        fixture.initialSnapshot = test::snapshotTree(fixture.homesFolder());
        QVERIFY(!fixture.page()->validatePage());
        QVERIFY(test::giveConsent(fixture.driver, u"acceptRiskCheck-data-left-behind"_s));
        QVERIFY2(fixture.driver.reason().contains(u"running servers"_s),
                 qPrintable(fixture.driver.reason()));
        fixture.driver.saveScreenshot(u"folders-running-server"_s);
        QCOMPARE(fixture.firstChangeSinceSnapshot(), QString());

        QVERIFY(test::giveConsent(fixture.driver, u"consentCheck"_s));
        QVERIFY(test::answerReview(fixture.driver, true).contains(u"until somebody copies it"_s));
        fixture.waitForEndOfRun();
        QVERIFY(!fixture.firstChangeSinceSnapshot().isEmpty());
    }

    void deployment_asks_again_about_a_file_that_changed_after_it_was_read()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        const QString carbonXmlPath =
            fixture.home(u"dashboard"_s) + u"/repository/conf/carbon.xml"_s;
        const QByteArray editedContent = readFile(carbonXmlPath).value() + "<!-- by hand -->\n";
        QVERIFY_OK(writeFile(carbonXmlPath, editedContent, kPublicFileMode));
        fixture.initialSnapshot = test::snapshotTree(fixture.homesFolder());
        QVERIFY(!fixture.page()->validatePage());
        QVERIFY(test::answerReview(fixture.driver, false).startsWith(u"Review this again"_s));
        QCOMPARE(fixture.firstChangeSinceSnapshot(), QString());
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
        QTRY_COMPARE_WITH_TIMEOUT(fixture.page()->nextButtonText(), u"&Write 1 folder"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(fixture.nodeStateText(0), u"No folder is chosen"_s);
        QCOMPARE(fixture.nodeStateText(2), u"No folder is chosen"_s);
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
        QCOMPARE(fixture.nodeStateText(0), u"Not compared"_s);
        QTRY_VERIFY2(fixture.detail().contains(u"Error: The installation folder of indexer1"_s),
                     qPrintable(fixture.detail()));
        QCOMPARE(fixture.detail().count(u"The installation folder of indexer1"_s), 1);
        fixture.driver.saveScreenshot(u"folders-wrong"_s);
        QVERIFY(!fixture.page()->isComplete());
    }

    void deployment_in_progress_is_recorded_in_the_settings()
    {
        const QString inProgressKey = u"rollout/underWay"_s;
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        QVERIFY(!QSettings().contains(inProgressKey));
        QVERIFY(!fixture.page()->validatePage());
        QCOMPARE(QSettings().value(inProgressKey).toString(), fixture.planFile());
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"3 folders are written"_s,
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
