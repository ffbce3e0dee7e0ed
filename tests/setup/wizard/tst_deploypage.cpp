#include "cli/frame/commandcontext.h"
#include "frame/session/connectiontests.h"
#include "setup/deploy/deploypage.h"
#include "support/clirun.h"
#include "support/fixedbundletime.h"
#include "support/resultmacros.h"
#include "support/scriptedprobes.h"
#include "support/simulateduser.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QDesktopServices>
#include <QDirIterator>
#include <QLineEdit>
#include <QScopeGuard>
#include <QTabBar>

using namespace Qt::StringLiterals;

namespace das::tst_deploypage {

using test::WizardDriver;

namespace {

/// Returns the content of every file below `folder`, by relative path.
QMap<QString, QByteArray> readFilesBelow(const QString &folder)
{
    QMap<QString, QByteArray> files;
    QDirIterator iterator(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (iterator.hasNext()) {
        QFile file(iterator.next());
        if (file.open(QIODevice::ReadOnly))
            files.insert(QDir(folder).relativeFilePath(file.fileName()), file.readAll());
    }
    return files;
}

/// A wizard with the sample plan and its product pack, showing the Review page.
class SampleWizardFixture {
public:
    SampleWizardFixture()
    {
        const test::CliRun run = test::runCliCommand({u"sample"_s, u"--out"_s, m_folder.path()});
        QCOMPARE(run.exitCode, 0);
        plan = m_folder.filePath(u"sample.dasplan"_s);
        QVERIFY_OK(driver.session().open(plan));
        driver.usePackThatNeedsNoJars();
        QVERIFY_OK(driver.session().save(plan));
        driver.wizard().resize(1180, 800);
        QVERIFY(driver.wizard().goToStep(u"review"_s));
    }
    QString path(const QString &name) const { return m_folder.filePath(name); }
    QString headline() { return driver.headline(); }
    DeployPage *page() { return qobject_cast<DeployPage *>(driver.wizard().page(u"review"_s)); }
    void enterPasswords()
    {
        driver.fill(u"writeDatabasePasswordEdit"_s, u"mysql-pass"_s);
        driver.fill(u"writeSvnPasswordEdit"_s, u"svn-pass"_s);
    }

    QTemporaryDir m_folder;
    QString plan;
    WizardDriver driver;
};

} // namespace

class TestDeployPage : public QObject {
    Q_OBJECT

    QUrl m_urlInBrowser;

public slots:
    void recordUrl(const QUrl &url) { m_urlInBrowser = url; }

private slots:
    void bundles_equal_those_from_the_command_line()
    {
        const test::FixedBundleTime fixedTime;
        SampleWizardFixture fixture;
        fixture.driver.fill(u"writeFolderEdit"_s, fixture.path(u"wizard"_s));
        fixture.enterPasswords();
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.driver.saveScreenshot(u"write-ready"_s);
        QVERIFY(!fixture.page()->validatePage());
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"7 bundles are ready to hand over"_s,
                                  test::kBackgroundWorkTimeoutMs);
        fixture.driver.saveScreenshot(u"write-done"_s);

        QFile secrets(fixture.path(u"secrets.json"_s));
        QVERIFY(secrets.open(QIODevice::WriteOnly));
        secrets.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner);
        secrets.write(R"({"mysql.password":"mysql-pass","svn.password":"svn-pass"})");
        secrets.close();
        // The window has recorded that the cluster exists, but both sets are to be its first one.
        QVERIFY_OK(updatePlanFile(fixture.plan, [](ClusterPlan &plan) {
            QVERIFY(std::exchange(plan.cluster.exists, false));
        }));
        const test::CliRun run =
            test::runCliCommand({u"bundle"_s, fixture.plan, u"--out"_s, fixture.path(u"cli"_s),
                                 u"--secrets"_s, secrets.fileName()});
        QVERIFY2(run.exitCode == 0, run.err.constData());
        const QMap<QString, QByteArray> filesCreatedByWizard =
            readFilesBelow(fixture.path(u"wizard"_s));
        QCOMPARE_GT(filesCreatedByWizard.size(), 7);
        QCOMPARE(filesCreatedByWizard, readFilesBelow(fixture.path(u"cli"_s)));
    }

    void folder_of_another_plan_is_refused()
    {
        const QString privateFile = u"receiver1.zip"_s;
        SampleWizardFixture fixture;
        const QString outputFolder = fixture.path(u"out"_s);
        ClusterPlan plan = fixture.driver.session().plan();
        plan.source = fixture.driver.session().resolvePath(plan.source);
        // Turn off the security options, because they need generated passwords. This test replaces
        // all passwords of the session, which would delete the generated ones.
        plan.security = {};
        fixture.driver.fill(u"writeFolderEdit"_s, outputFolder);
        const auto createBundles = [&](const QString &password) {
            fixture.driver.session().passwords().setAll(
                {{kDatabasePasswordName, password}, {kSvnPasswordName, password}});
            QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
            QVERIFY(!fixture.page()->validatePage());
            QTRY_VERIFY_WITH_TIMEOUT(!fixture.page()->blocksNavigation(),
                                     test::kBackgroundWorkTimeoutMs);
        };
        const QStringList &confirmationPrompts = fixture.driver.dialogs().confirmationQuestions;

        fixture.driver.session().start(plan, true);
        createBundles(u"first"_s);
        createBundles(u"corrected"_s);
        QCOMPARE(confirmationPrompts.size(), 0);
        QFile file(outputFolder + u'/' + privateFile);
        QVERIFY(file.open(QIODevice::Append) && file.write("# first\n") > 0);
        file.close();
        const QMap<QString, QByteArray> filesOfFirstPlan = readFilesBelow(outputFolder);

        fixture.driver.session().start(plan, true); // Start another new plan for the same hosts.
        fixture.driver.session().passwords().setAll(
            {{kDatabasePasswordName, u"second"_s}, {kSvnPasswordName, u"second"_s}});
        fixture.driver.waitForDetail(u"contains the bundles of another plan"_s);
        QVERIFY(!fixture.page()->isComplete());
        QCOMPARE(readFilesBelow(outputFolder), filesOfFirstPlan);
    }

    void plans_with_one_file_name_get_their_own_default_folders()
    {
        SampleWizardFixture fixture;
        const QString otherPlanFile = fixture.path(u"copy/sample.dasplan"_s);
        QVERIFY(QDir().mkpath(fixture.path(u"copy"_s)) && QFile::copy(fixture.plan, otherPlanFile));
        const auto outputFolder = [&fixture] {
            return fixture.driver.find<QLineEdit>(u"writeFolderEdit"_s)->text();
        };
        const QString firstFolder = outputFolder();
        const auto removeFolder = qScopeGuard([&] { QDir(firstFolder).removeRecursively(); });
        fixture.enterPasswords();
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"7 bundles are ready to hand over"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY_OK(fixture.driver.session().open(otherPlanFile));
        QVERIFY(fixture.driver.wizard().goToStep(u"review"_s));
        QCOMPARE(outputFolder(), firstFolder + u"-2"_s);
    }

    void bundle_of_unknown_origin_is_replaced_only_after_confirmation()
    {
        SampleWizardFixture fixture;
        QVERIFY(QFile::copy(fixture.plan, fixture.path(u"receiver1.zip"_s)));
        fixture.driver.fill(u"writeFolderEdit"_s, fixture.m_folder.path());
        fixture.enterPasswords();
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.page()->validatePage();
        QCOMPARE(fixture.driver.dialogs().confirmationQuestions.size(), 1);
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"7 bundles are ready to hand over"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(QFileInfo::exists(fixture.path(u"receiver1.zip~"_s)));
    }

    void missing_passwords_are_requested()
    {
        SampleWizardFixture fixture;
        fixture.driver.fill(u"writeFolderEdit"_s, fixture.path(u"out"_s));
        fixture.driver.waitForDetail(u"Subversion password. For "_s);
        QVERIFY(fixture.driver.find(u"writeDatabasePasswordEdit"_s)->isVisible());
        QVERIFY(!fixture.driver.isNextEnabled());
        QTRY_VERIFY2_WITH_TIMEOUT(fixture.driver.reason().contains(u"Enter the MySQL"_s),
                                  qPrintable(fixture.driver.reason()),
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(!fixture.page()->validatePage());
        QVERIFY(!QFileInfo::exists(fixture.path(u"out"_s)));
        fixture.enterPasswords();
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
    }

    void failure_names_the_file_and_leaves_the_page_usable()
    {
        SampleWizardFixture fixture;
        QFile fileInPlaceOfParentFolder(fixture.path(u"file"_s));
        QVERIFY(fileInPlaceOfParentFolder.open(QIODevice::WriteOnly));
        fixture.driver.fill(u"writeFolderEdit"_s, fixture.path(u"file/out"_s));
        fixture.enterPasswords();
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"The bundles were not created"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(fixture.driver.detail().contains(u"file/out"_s));
        fixture.driver.saveScreenshot(u"write-failed"_s);
        fixture.driver.click(u"returnToReviewButton"_s);
        fixture.driver.fill(u"writeFolderEdit"_s, fixture.path(u"out"_s));
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"7 bundles are ready to hand over"_s,
                                  test::kBackgroundWorkTimeoutMs);
    }

    void result_lists_who_gets_which_files_and_no_longer_the_ways()
    {
        SampleWizardFixture fixture;
        fixture.driver.fill(u"writeFolderEdit"_s, fixture.path(u"out"_s));
        fixture.enterPasswords();
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.driver.next();
        fixture.driver.waitForDetail(u"They contain passwords"_s);
        QVERIFY(!fixture.driver.find(u"bundlesTargetRadio"_s)->isVisible());
        QVERIFY(!fixture.driver.find(u"writeFolderEdit"_s)->isVisible());
        QVERIFY(fixture.driver.detail().contains(u"Warning: Not everything was tested. MySQL"_s));
        QStringList zips;
        for (const CheckRow &row : fixture.driver.find<CheckList>(u"resultSteps"_s)->rows()) {
            for (const Chip &chip : row.chips) {
                QVERIFY2(QFileInfo::exists(chip.path), qPrintable(chip.path));
                if (chip.path.endsWith(".zip"_L1))
                    zips.append(chip.text);
            }
        }
        QCOMPARE(zips.join(u' '),
                 u"receiver1 receiver2 analyzer1 analyzer2 indexer1 indexer2 dashboard"_s);

        for (const ChipRow *chips :
             fixture.driver.find(u"resultSteps"_s)->findChildren<ChipRow *>())
            QTRY_VERIFY(chips->height() >= chips->heightForWidth(chips->width()));

        fixture.driver.click(u"returnToReviewButton"_s);
        QVERIFY(!fixture.driver.detail().contains("Nothing has been"_L1));
    }

    void mistyped_password_is_tested_before_any_bundle_is_written()
    {
        SampleWizardFixture fixture;
        fixture.driver.session().connectionTests().setTaskFactory([](const ProbeInput &input) {
            const bool isRight = input.secrets.value(kSvnPasswordName) == "svn-pass"_L1;
            return QList{test::fakeConnectionTest(
                ServiceId::Subversion, u"svn"_s, u"deploymentSync/url"_s,
                {{CheckId::SignIn, isRight ? State::Passed : State::Error, u"Access denied"_s}})};
        });
        fixture.driver.fill(u"writeFolderEdit"_s, fixture.path(u"out"_s));
        fixture.driver.fill(u"writeDatabasePasswordEdit"_s, u"mysql-pass"_s);
        auto *field = fixture.driver.find<QLineEdit>(u"writeSvnPasswordEdit"_s);
        field->setFocus();
        QTest::keyClicks(field, u"mistyped"_s);
        QTRY_VERIFY_WITH_TIMEOUT(fixture.driver.isNextEnabled(), test::kBackgroundWorkTimeoutMs);
        fixture.driver.dialogs().shouldAcceptQuestions = false;
        fixture.driver.next(); // This one click starts the test, and continues after it.
        fixture.driver.waitForDetail(u"Error: Subversion: Access denied"_s);
        QTRY_COMPARE(fixture.driver.dialogs().confirmationQuestions,
                     QStringList(u"Continue although a test has failed?"_s));
        QVERIFY(!QFileInfo::exists(fixture.path(u"out"_s)));
        QTRY_VERIFY(field->isVisible());

        // A change of the plan outdates the result, but the refused password is not sent again.
        fixture.driver.session().update(
            {}, [](ClusterPlan &plan) { plan.deploymentSync.url += u"/das"_s; });
        QVERIFY(!fixture.driver.detail().contains(u"Access denied"_s));
        fixture.driver.fill(u"writeSvnPasswordEdit"_s, u"svn-pass"_s);
        fixture.driver.session().passwords().finishEntry(kSvnPasswordName);
        fixture.driver.waitForDetail(u"1 other service responds"_s);
    }

    void stopping_leaves_no_output_folder()
    {
        SampleWizardFixture fixture;
        fixture.driver.fill(u"writeFolderEdit"_s, fixture.path(u"out"_s));
        fixture.enterPasswords();
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.page()->validatePage();
        QVERIFY(fixture.page()->blocksNavigation());
        QTest::mouseClick(fixture.page()->findChild<QWidget *>(u"stopWritingButton"_s),
                          Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!fixture.page()->blocksNavigation(),
                                 test::kBackgroundWorkTimeoutMs);
        QCOMPARE(fixture.headline(), u"Stopped. Nothing was created"_s);
        QVERIFY(!QFileInfo::exists(fixture.path(u"out"_s)));
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
    }

    void output_folder_is_opened_and_remembered()
    {
        SampleWizardFixture fixture;
        fixture.driver.dialogs().path = fixture.path(u"out"_s);
        fixture.driver.click(u"chooseFolderButton"_s);
        QCOMPARE(fixture.driver.find<QLineEdit>(u"writeFolderEdit"_s)->text(),
                 fixture.path(u"out"_s));
        fixture.enterPasswords();
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"7 bundles are ready to hand over"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QUrl openedUrl;
        fixture.page()->setFolderOpener([&openedUrl](const QUrl &url) { openedUrl = url; });
        fixture.driver.next();
        QCOMPARE(openedUrl.toLocalFile(), fixture.path(u"out"_s));
        QDesktopServices::setUrlHandler(u"file"_s, this, "recordUrl");
        fixture.driver.click(u"openRunbookButton"_s);
        QDesktopServices::unsetUrlHandler(u"file"_s);
        QCOMPARE(m_urlInBrowser.toLocalFile(), fixture.path(u"out/cluster/runbook.html"_s));
        // The output folder is remembered separately for each plan.
        const QString otherPlanFile = fixture.path(u"other.dasplan"_s);
        QVERIFY(QFile::copy(fixture.plan, otherPlanFile));
        for (const auto &[plan, folder] :
             {std::pair(otherPlanFile, QDir::homePath() + u"/das-setup/other/bundles"_s),
              std::pair(fixture.plan, fixture.path(u"out"_s))}) {
            QVERIFY_OK(fixture.driver.session().open(plan));
            QVERIFY(fixture.driver.wizard().goToStep(u"review"_s));
            QCOMPARE(fixture.driver.find<QLineEdit>(u"writeFolderEdit"_s)->text(), folder);
        }
    }

    void later_bundles_take_two_clicks_and_show_only_the_change()
    {
        SampleWizardFixture fixture;
        fixture.driver.fill(u"writeFolderEdit"_s, fixture.path(u"out"_s));
        fixture.enterPasswords();
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"7 bundles are ready to hand over"_s,
                                  test::kBackgroundWorkTimeoutMs);
        WizardDriver &driver = fixture.driver;
        driver.session().update({},
                                [](ClusterPlan &plan) { plan.eventStore.eventRetentionDays = 30; });
        const QString question = u"Create 7 bundles with 1 change for sample?"_s;
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), question, test::kBackgroundWorkTimeoutMs);
        driver.fill(u"writeFolderEdit"_s, fixture.path(u"elsewhere"_s));
        QTRY_VERIFY_WITH_TIMEOUT(driver.isNextEnabled(), test::kBackgroundWorkTimeoutMs);
        QCOMPARE(fixture.headline(), u"Create 7 bundles for sample?"_s);
        driver.fill(u"writeFolderEdit"_s, fixture.path(u"out"_s));

        QVERIFY(driver.wizard().goToStep(u"event-store"_s));
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        QTRY_VERIFY_WITH_TIMEOUT(driver.isNextEnabled(), test::kBackgroundWorkTimeoutMs);
        driver.saveScreenshot(u"later-bundles"_s);
        QCOMPARE(fixture.headline(), question);
        QVERIFY(driver.find(u"reviewChanges"_s)->isVisible());
        QVERIFY(driver.find(u"reviewChanges"_s)->accessibleDescription().endsWith(u"→ 30."_s));
        QCOMPARE(driver.find<QTabBar>(u"reviewTabs"_s)->tabText(2), u"7 changed files"_s);
        driver.next();
        driver.waitForDetail(u"Stop all nodes"_s);
        QCOMPARE(fixture.headline(), u"7 bundles with 1 change"_s);
        QVERIFY(driver.find(u"resultChanges"_s)->accessibleDescription().endsWith(u"→ 30."_s));
        driver.saveScreenshot(u"later-bundles-done"_s);
        QVERIFY(!driver.detail().contains(u"Firewall"_s));
    }
};

const test::Registration<TestDeployPage, QApplication> registration;

} // namespace das::tst_deploypage

#include "tst_deploypage.moc"
