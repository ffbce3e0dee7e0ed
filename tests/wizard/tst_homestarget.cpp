#include "deploy/deploymodel.h"
#include "deploy/deploypage.h"
#include "deploy/homerestore.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/simulateduser.h"
#include "support/standinserver.h"
#include "support/threadsanitizer.h"
#include "support/treesnapshot.h"
#include "support/wizarddriver.h"

#include <QAbstractItemModelTester>
#include <QDir>
#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QTabBar>
#include <QTableView>

using namespace Qt::StringLiterals;

namespace das {

using test::WizardDriver;

namespace {

/// A wizard on Write, with the sample plan and the homes of all its nodes.
class WizardWithHomes {
public:
    WizardWithHomes()
    {
        plan = test::samplePlanWithHomes(m_folder.path());
        stock = test::snapshotTree(homes());
        QVERIFY_OK(driver.session().open(planFile()));
        driver.wizard().resize(1180, 800);
        QVERIFY(driver.wizard().goToStep(u"write"_s));
        driver.click(u"homesTargetRadio"_s);
    }

    void givePasswords()
    {
        driver.fill(u"writeDatabasePasswordEdit"_s, u"mysql-pass"_s);
        driver.fill(u"writeSvnPasswordEdit"_s, u"svn-pass"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(page()->isComplete(), qPrintable(page()->reasonNotReady()),
                                  test::kBackgroundWorkTimeoutMs);
    }
    void write()
    {
        QVERIFY(!page()->validatePage());
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"Deployed to 7 nodes"_s,
                                  test::kBackgroundWorkTimeoutMs);
    }
    void waitForRestoreButton(const QString &text)
    {
        const auto *button = driver.find<QPushButton>(u"restoreButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(button->text(), text, test::kBackgroundWorkTimeoutMs);
        QTRY_VERIFY(button->isEnabled());
    }
    QString homes() const { return m_folder.filePath(u"homes"_s); }
    QString home(const QString &node) const { return homes() + u'/' + node; }
    QString planFile() const { return test::samplePlanPath(m_folder.path()); }
    DeployPage *page() { return qobject_cast<DeployPage *>(driver.wizard().page(u"write"_s)); }
    QString headline() { return driver.find<QLabel>(u"writeHeadline"_s)->text(); }
    QString detail() { return driver.find<QLabel>(u"writeDetail"_s)->text(); }
    QString stateOf(int row)
    {
        return driver.find<QTableView>(u"homesTable"_s)
            ->model()
            ->index(row, DeployModel::StateColumn)
            .data()
            .toString();
    }
    /// What a person who never wrote there would find different.
    QString difference() const { return test::firstDifference(test::snapshotTree(homes()), stock); }

    /// As if the program had been killed before the last home was done.
    void interrupt()
    {
        for (const NodePlan &node : plan.nodes) {
            QDir folder(node.home + u"/das-setup-backup"_s);
            folder.cd(folder.entryList(QDir::Dirs | QDir::NoDotAndDotDot).first());
            QVERIFY(QFile(folder.filePath(u"open"_s)).open(QIODevice::WriteOnly));
        }
    }

    ClusterPlan plan;
    test::FolderSnapshot stock;
    QTemporaryDir m_folder;
    WizardDriver driver;
};

} // namespace

class TestHomesTarget : public QObject {
    Q_OBJECT

private slots:
    void homes_are_written_as_by_the_apply_command()
    {
        WizardWithHomes sample;
        const QAbstractItemModelTester tester(
            sample.driver.find<QTableView>(u"homesTable"_s)->model());
        sample.givePasswords();
        QCOMPARE(sample.headline(), u"7 nodes will be changed"_s);
        sample.driver.saveScreenshot(u"write-homes-ready"_s);
        QCOMPARE(sample.difference(), QString());
        sample.write();
        sample.driver.saveScreenshot(u"write-homes-done"_s);
        QVERIFY(sample.page()->validatePage());
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "mysql-pass");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-pass");
        const test::CliRun run = test::runCliCommand({u"diff"_s, sample.planFile()});
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        qunsetenv("DAS_SETUP_SVN_PASSWORD");
        QVERIFY2(run.exitCode == 0, run.out.constData());
    }

    void restore_asks_and_can_be_repeated()
    {
        WizardWithHomes sample;
        sample.givePasswords();
        sample.write();
        const test::FolderSnapshot first = test::snapshotTree(sample.homes());
        sample.driver.session().update(u"domain"_s,
                                       [](ClusterPlan &plan) { plan.cluster.domain = u"other"_s; });
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes will be changed"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(sample.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        sample.write();
        sample.driver.click(u"writeRemedyButton"_s);
        sample.waitForRestoreButton(u"&Restore 7 nodes..."_s);
        sample.driver.saveScreenshot(u"backups"_s);
        QCOMPARE(sample.page()->status().summary.section(u',', 0, 0), u"7 nodes"_s);

        sample.driver.dialogs().shouldAcceptQuestions = false;
        sample.driver.click(u"restoreButton"_s);
        QCOMPARE(sample.driver.dialogs().confirmations, QStringList{u"Restore 7 nodes?"_s});
        QVERIFY(!sample.page()->blocksNavigation());

        sample.driver.dialogs().shouldAcceptQuestions = true;
        for (const test::FolderSnapshot &expected : {first, sample.stock}) {
            sample.waitForRestoreButton(u"&Restore 7 nodes..."_s);
            sample.driver.click(u"restoreButton"_s);
            QTRY_VERIFY_WITH_TIMEOUT(!sample.page()->blocksNavigation(),
                                     test::kBackgroundWorkTimeoutMs);
            QVERIFY(sample.headline().startsWith(u"7 nodes restored"_s));
            QCOMPARE(test::firstDifference(test::snapshotTree(sample.homes()), expected),
                     QString());
        }
        const auto *button = sample.driver.find<QPushButton>(u"restoreButton"_s);
        QTRY_COMPARE(button->text(), u"&Restore nodes..."_s);
        QVERIFY(!button->isEnabled());
        sample.driver.saveScreenshot(u"backups-done"_s);
    }

    void node_moves_to_a_new_folder_and_back()
    {
        WizardWithHomes sample;
        sample.givePasswords();
        sample.write();
        const QString log = u"/repository/logs/wso2carbon.log"_s;
        const QString index = u"/repository/data"_s;
        const QString updated = sample.home(u"updated"_s);
        QCOMPARE(QProcess::execute(u"cp"_s, {u"-a"_s, sample.home(u"indexer2"_s), updated}), 0);
        QCOMPARE(test::runCliCommand({u"undo"_s, updated}).exitCode, 0);
        QVERIFY(QDir().mkpath(QFileInfo(sample.home(u"indexer1"_s) + log).path()));
        for (const QString &file : {log, index})
            QVERIFY_OK(writeFile(sample.home(u"indexer1"_s) + file, "old", kPublicFileMode));
        sample.driver.session().update(u"folder"_s, [&updated](ClusterPlan &plan) {
            std::ranges::find(plan.nodes, u"indexer1"_s, &NodePlan::id)->home = updated;
        });
        QVERIFY(sample.driver.wizard().goToStep(u"review"_s));
        QTRY_VERIFY_WITH_TIMEOUT(sample.driver.find<QLabel>(u"reviewValues"_s)
                                     ->text()
                                     .startsWith(u"indexer1: moves from "_s),
                                 test::kBackgroundWorkTimeoutMs);
        sample.driver.saveScreenshot(u"review-move"_s);
        QVERIFY(sample.driver.wizard().goToStep(u"write"_s));
        QTRY_VERIFY_WITH_TIMEOUT(sample.detail().contains(u"A node that moves"_s) &&
                                     sample.page()->isComplete(),
                                 test::kBackgroundWorkTimeoutMs);
        sample.driver.saveScreenshot(u"homes-move"_s);
        QVERIFY(!sample.page()->validatePage());
        QTRY_VERIFY_WITH_TIMEOUT(sample.headline().startsWith(u"Deployed to 1"_s),
                                 test::kBackgroundWorkTimeoutMs);
        QCOMPARE(readFile(updated + index).value_or("missing"), "old");

        QVERIFY_OK(writeFile(updated + index, "new", kPublicFileMode));
        sample.driver.click(u"writeRemedyButton"_s);
        const auto *button = sample.driver.find<QPushButton>(u"restoreButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(button->isEnabled() && button->text().startsWith(u"&Restore 1"_s),
                                 test::kBackgroundWorkTimeoutMs);
        sample.driver.dialogs().shouldAcceptQuestions = true;
        sample.driver.click(u"restoreButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(sample.headline().contains(u"restored"_s),
                                 test::kBackgroundWorkTimeoutMs);
        QCOMPARE(readFile(sample.home(u"indexer1"_s) + index).value_or("missing"), "new");
    }

    void next_leads_to_the_deploy_tab_and_restores_nothing()
    {
        WizardWithHomes sample;
        sample.givePasswords();
        sample.write();
        auto *tabs = sample.driver.find<QTabBar>(u"writeTabs"_s);
        tabs->setCurrentIndex(1);
        QVERIFY(sample.driver.wizard().goToStep(u"review"_s));
        QTRY_VERIFY_WITH_TIMEOUT(sample.driver.isNextEnabled(), test::kBackgroundWorkTimeoutMs);
        sample.driver.next();
        QCOMPARE(sample.driver.step(), u"write"_s);
        QCOMPARE(tabs->currentIndex(), 0);

        tabs->setCurrentIndex(1);
        sample.waitForRestoreButton(u"&Restore 7 nodes..."_s);
        QCOMPARE(sample.page()->buttonText(QWizard::NextButton), u"&Next"_s);
        sample.driver.next();
        QCOMPARE(tabs->currentIndex(), 0);
        QVERIFY(!sample.page()->blocksNavigation());
    }

    void reopened_plan_offers_its_backups()
    {
        WizardWithHomes sample;
        sample.givePasswords();
        sample.write();
        sample.driver.session().start({});
        QVERIFY_OK(sample.driver.session().open(sample.planFile()));
        QVERIFY(sample.driver.wizard().goToStep(u"write"_s));
        auto *tabs = sample.driver.find<QTabBar>(u"writeTabs"_s);
        tabs->setCurrentIndex(1);
        sample.waitForRestoreButton(u"&Restore 7 nodes..."_s);
        // One of them stays.
        auto *homes = sample.driver.find<QTableView>(u"backupHomesTable"_s);
        homes->selectRow(1);
        homes->setFocus();
        QTest::keyClick(homes, Qt::Key_Space);
        sample.waitForRestoreButton(u"&Restore 6 nodes..."_s);
        sample.driver.click(u"restoreButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(sample.headline().startsWith(u"6 nodes restored"_s),
                                 test::kBackgroundWorkTimeoutMs);
        QVERIFY(sample.difference().contains(u"receiver2"_s));
    }

    void edited_file_is_reported_before_a_restore()
    {
        WizardWithHomes sample;
        sample.givePasswords();
        sample.write();
        const QString carbon = sample.home(u"receiver1"_s) + u"/repository/conf/carbon.xml"_s;
        const QByteArray edited = readFile(carbon).value() + "<!-- by hand -->\n";
        QVERIFY_OK(writeFile(carbon, edited, kPublicFileMode));
        sample.driver.click(u"writeRemedyButton"_s);
        sample.waitForRestoreButton(u"&Restore 7 nodes..."_s);
        QTRY_VERIFY2_WITH_TIMEOUT(
            sample.detail().contains(u"receiver1 has edited files: carbon.xml"_s),
            qPrintable(sample.detail()), test::kBackgroundWorkTimeoutMs);
        sample.driver.saveScreenshot(u"backups-edited"_s);
        sample.driver.click(u"writeRemedyButton"_s); // leaves it out
        sample.waitForRestoreButton(u"&Restore 6 nodes..."_s);
        sample.driver.click(u"restoreButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(sample.headline().startsWith(u"6 nodes restored"_s),
                                 test::kBackgroundWorkTimeoutMs);
        QCOMPARE(readFile(carbon).value(), edited);
    }

    void running_server_needs_confirmation()
    {
        DAS_SKIP_UNDER_TSAN();
        WizardWithHomes sample;
        sample.givePasswords();
        // Started after the homes were read.
        const test::StandInServer server(sample.home(u"analyzer1"_s));
        sample.stock = test::snapshotTree(sample.homes());
        sample.driver.dialogs().shouldAcceptQuestions = false;
        QVERIFY(!sample.page()->validatePage());
        QVERIFY(sample.driver.dialogs().confirmations.value(0).contains(u"1 server is running"_s));
        QVERIFY(!sample.page()->blocksNavigation());
        QCOMPARE(sample.difference(), QString());
        sample.driver.dialogs().shouldAcceptQuestions = true;
        sample.write();
    }

    void file_changed_since_it_was_read_is_refused()
    {
        WizardWithHomes sample;
        sample.givePasswords();
        const QString carbon = sample.home(u"dashboard"_s) + u"/repository/conf/carbon.xml"_s;
        const QByteArray edited = readFile(carbon).value() + "<!-- by hand -->\n";
        QVERIFY_OK(writeFile(carbon, edited, kPublicFileMode));
        sample.stock = test::snapshotTree(sample.homes());
        QVERIFY(!sample.page()->validatePage());
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"The deployment failed"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY2(sample.detail().contains(carbon), qPrintable(sample.detail()));
        QCOMPARE(sample.difference(), QString());
        sample.driver.saveScreenshot(u"write-homes-failed"_s);
        sample.driver.click(u"writeRemedyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes will be changed"_s,
                                  test::kBackgroundWorkTimeoutMs);
        sample.write();
        QVERIFY(readFile(carbon).value().endsWith("<!-- by hand -->\n"));
    }

    void homes_on_other_hosts_are_skipped()
    {
        WizardWithHomes sample;
        QVERIFY(QDir(sample.home(u"dashboard"_s)).removeRecursively());
        sample.driver.session().update(u"home"_s,
                                       [](ClusterPlan &plan) { plan.nodes[0].home.clear(); });
        sample.givePasswords();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"5 nodes will be changed"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.stateOf(0), u"no folder chosen"_s);
        QCOMPARE(sample.stateOf(6), u"no folder chosen"_s);
        sample.driver.saveScreenshot(u"write-homes-elsewhere"_s);
    }

    void home_of_another_version_blocks_the_deployment()
    {
        WizardWithHomes sample;
        QVERIFY_OK(writeFile(sample.home(u"indexer1"_s) + u"/bin/version.txt"_s,
                             "WSO2 Data Analytics Server v3.1.0", kPublicFileMode));
        sample.driver.fill(u"writeDatabasePasswordEdit"_s, u"mysql-pass"_s);
        sample.driver.fill(u"writeSvnPasswordEdit"_s, u"svn-pass"_s);
        QTRY_VERIFY2(sample.headline().contains(u"cannot be changed"_s) ||
                         sample.headline().contains(u"in the plan"_s),
                     qPrintable(sample.headline()));
        QVERIFY(!sample.page()->isComplete());
    }

    void interrupted_deployment_must_be_restored_first()
    {
        WizardWithHomes sample;
        sample.givePasswords();
        sample.write();
        sample.interrupt();
        sample.driver.session().update(u"domain"_s,
                                       [](ClusterPlan &plan) { plan.cluster.domain = u"other"_s; });
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"An earlier deployment was interrupted"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(!sample.page()->isComplete());
        sample.driver.saveScreenshot(u"write-homes-interrupted"_s);
        sample.driver.click(u"writeRemedyButton"_s);
        QCOMPARE(sample.driver.dialogs().confirmations, QStringList{u"Restore 7 nodes?"_s});
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes will be changed"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.difference(), QString());
    }

    void next_start_offers_to_restore_an_interrupted_deployment()
    {
        WizardWithHomes sample;
        sample.givePasswords();
        sample.write();
        sample.interrupt();
        QStringList homes;
        for (const NodePlan &node : sample.plan.nodes)
            homes.append(node.home);
        markHomesUnderWay(homes);
        HomeRestore restore;
        restore.offerLeftBehind(sample.driver.dialogs());
        QVERIFY(sample.driver.dialogs().confirmations.value(0).contains(u"7 nodes"_s));
        QTRY_VERIFY(!restore.isRunning());
        QTRY_COMPARE_WITH_TIMEOUT(sample.difference(), QString(), test::kBackgroundWorkTimeoutMs);
        sample.driver.dialogs().shownTexts.clear();
        restore.offerLeftBehind(sample.driver.dialogs());
        QVERIFY(sample.driver.dialogs().shownTexts.isEmpty());
    }

    void running_deployment_is_recorded_for_the_next_start()
    {
        const QString key = u"write/underWay"_s;
        WizardWithHomes sample;
        sample.givePasswords();
        QVERIFY(!QSettings().contains(key));
        QVERIFY(!sample.page()->validatePage());
        QCOMPARE(QSettings().value(key).toStringList().size(), 7);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"Deployed to 7 nodes"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(!QSettings().contains(key));
    }

    void stopping_leaves_every_home_unchanged()
    {
        WizardWithHomes sample;
        sample.givePasswords();
        QVERIFY(!sample.page()->validatePage());
        QVERIFY(sample.page()->blocksNavigation());
        QTest::mouseClick(sample.page()->findChild<QWidget *>(u"stopWritingButton"_s),
                          Qt::LeftButton);
        QTRY_VERIFY(!sample.page()->blocksNavigation());
        QCOMPARE(sample.headline(), u"Stopped. No node was configured"_s);
        QCOMPARE(sample.difference(), QString());
    }
};

} // namespace das

QTEST_MAIN(das::TestHomesTarget)

#include "tst_homestarget.moc"
