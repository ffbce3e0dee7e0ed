#include "base/support/fileio.h"
#include "setup/changes/changesview.h"
#include "setup/changes/diffview.h"
#include "support/localdeploymentfixture.h"
#include "support/resultmacros.h"
#include "support/rundialogs.h"
#include "support/samplehomes.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QApplication>
#include <QCheckBox>
#include <QDir>
#include <QLabel>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace das::tst_folderhistory {

using test::LocalDeploymentFixture;

/// Undoes deployments into folders on the History page.
class TestFolderHistory : public QObject {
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
        QTRY_COMPARE_WITH_TIMEOUT(fixture.nodeStateText(0), u"New folder"_s,
                                  test::kBackgroundWorkTimeoutMs);
        fixture.enterPasswords();
        fixture.driver.saveScreenshot(u"homes-unpacked-pack"_s);
        fixture.deployAndWait();
        QVERIFY(
            readFile(home + u"/repository/conf/carbon.xml"_s)->contains("receiver1.example.com"));

        fixture.clickUndo();
        QVERIFY(test::consentToRemoval(fixture.driver));
        QVERIFY(test::answerReview(fixture.driver, true)
                    .contains(u"created are deleted, or renamed"_s));
        fixture.waitForEndOfRun();
        fixture.driver.saveScreenshot(u"history-removed-folder"_s);
        QVERIFY2(!QFileInfo::exists(home), qPrintable(fixture.detail()));
    }

    void deployment_without_backups_can_only_be_undone_as_a_whole()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        fixture.deployAndWait();
        for (const NodePlan &node : fixture.driver.session().plan().nodes)
            QVERIFY(QDir(node.home + u"/das-setup-backup"_s).removeRecursively());
        QVERIFY(fixture.driver.wizard().goToStep(u"history"_s));
        fixture.driver.waitForDetail(u"This deployment has no backup"_s);
        fixture.driver.saveScreenshot(u"history-without-backup"_s);
        fixture.undo(true);
        QVERIFY(fixture.headline().startsWith(u"3 nodes restored"_s));
        QVERIFY(!QFile::exists(fixture.home(u"indexer1"_s) + u"/das-setup"_s));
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
        QVERIFY(test::consentToRemoval(fixture.driver));
        QVERIFY2(fixture.detail().contains(u"carbon.xml"_s) &&
                     fixture.detail().contains(u"replaces files that were edited on receiver1"_s),
                 qPrintable(fixture.detail()));
        fixture.driver.saveScreenshot(u"undo-edited"_s);
        QCOMPARE(readFile(carbonXmlPath).value(), editedContent);
        QVERIFY(test::giveConsent(fixture.driver, u"consentCheck"_s));
        QVERIFY(test::answerReview(fixture.driver, true).contains(u"Edited on receiver1"_s));
        fixture.waitForEndOfRun();
        QCOMPARE(fixture.firstChangeSinceSnapshot(), QString());
    }

    void undo_keeps_a_file_that_is_edited_during_its_review()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        fixture.deployAndWait();
        fixture.clickUndo();
        QVERIFY(test::consentToRemoval(fixture.driver));
        const QString path = fixture.home(u"receiver1"_s) + u"/repository/conf/carbon.xml"_s;
        const QByteArray edited = readFile(path).value() + "<!-- by hand -->\n";
        QVERIFY_OK(writeFile(path, edited, kPublicFileMode));
        fixture.driver.next();
        fixture.waitForEndOfRun();
        QCOMPARE(fixture.headline(), u"Failed on receiver1"_s);
        QCOMPARE(readFile(path).value(), edited);
    }

    void restore_preview_shows_every_file_without_passwords()
    {
        LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        fixture.deployAndWait();
        fixture.clickUndo();
        QVERIFY(!test::waitForReview(fixture.driver).isEmpty());
        fixture.driver.showTab(ReviewTab::Files);
        QString allDiffs;
        constexpr int kMoreThanTheChangesOfOneNode = 100;
        for (int i = 0; i < kMoreThanTheChangesOfOneNode; ++i) {
            fixture.page()->findChild<ChangesView *>()->goToNextChange(true);
            allDiffs += fixture.page()->findChild<DiffView *>()->toPlainText();
        }
        QVERIFY(allDiffs.contains(u"jdbc:mysql://"_s));
        QVERIFY(!allDiffs.contains(u"mysql-pass"_s));
        QVERIFY(!allDiffs.contains(u"svn-pass"_s));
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
};

const test::Registration<TestFolderHistory, QApplication> registration;

} // namespace das::tst_folderhistory

#include "tst_folderhistory.moc"
