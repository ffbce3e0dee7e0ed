#include "deploy/deploymodel.h"
#include "deploy/deploypage.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/simulateduser.h"
#include "support/wizarddriver.h"
#include "widgets/statedelegate.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QDirIterator>
#include <QLabel>
#include <QLineEdit>
#include <QTableView>
#include <QTextBrowser>

using namespace Qt::StringLiterals;

namespace das {

using test::WizardDriver;

namespace {

/// Path below the folder and bytes of every file.
QMap<QString, QByteArray> readFilesBelow(const QString &folder)
{
    QMap<QString, QByteArray> files;
    QDirIterator found(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (found.hasNext()) {
        QFile file(found.next());
        if (file.open(QIODevice::ReadOnly))
            files.insert(QDir(folder).relativeFilePath(file.fileName()), file.readAll());
    }
    return files;
}

/// A wizard with the sample plan and its pack, on Write.
class SampleWizard {
public:
    SampleWizard()
    {
        const test::CliRun run = test::runCliCommand({u"sample"_s, u"--out"_s, m_folder.path()});
        QCOMPARE(run.exitCode, 0);
        plan = m_folder.filePath(u"sample.dasplan"_s);
        QVERIFY_OK(driver.session().open(plan));
        driver.wizard().resize(1180, 800);
        QVERIFY(driver.wizard().goToStep(u"write"_s));
    }
    QString path(const QString &name) const { return m_folder.filePath(name); }
    QString headline() { return driver.find<QLabel>(u"writeHeadline"_s)->text(); }
    DeployPage *page() { return qobject_cast<DeployPage *>(driver.wizard().page(u"write"_s)); }
    void givePasswords()
    {
        driver.fill(u"writeDatabasePasswordEdit"_s, u"mysql-pass"_s);
        driver.fill(u"writeSvnPasswordEdit"_s, u"svn-pass"_s);
    }

    QTemporaryDir m_folder;
    QString plan;
    WizardDriver driver;
};

class PaintCounter : public QObject {
public:
    int paints = 0;

protected:
    bool eventFilter(QObject * /*watched*/, QEvent *event) override
    {
        if (event->type() == QEvent::Paint)
            ++paints;
        return false;
    }
};

} // namespace

class TestDeployPage : public QObject {
    Q_OBJECT

private slots:
    void bundles_equal_those_from_the_command_line()
    {
        SampleWizard sample;
        const QAbstractItemModelTester tester(
            sample.driver.find<QTableView>(u"bundlesTable"_s)->model());
        sample.driver.fill(u"writeFolderEdit"_s, sample.path(u"wizard"_s));
        sample.givePasswords();
        QTRY_VERIFY(sample.page()->isComplete());
        sample.driver.saveScreenshot(u"write-ready"_s);
        QVERIFY(!sample.page()->validatePage());
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 bundles created"_s,
                                  test::kBackgroundWorkTimeoutMs);
        sample.driver.saveScreenshot(u"write-done"_s);
        QVERIFY(sample.page()->validatePage());

        QFile secrets(sample.path(u"secrets.json"_s));
        QVERIFY(secrets.open(QIODevice::WriteOnly));
        secrets.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner);
        secrets.write(R"({"mysql.password":"mysql-pass","svn.password":"svn-pass"})");
        secrets.close();
        const test::CliRun run =
            test::runCliCommand({u"bundle"_s, sample.plan, u"--out"_s, sample.path(u"cli"_s),
                                 u"--secrets"_s, secrets.fileName()});
        QVERIFY2(run.exitCode == 0, run.err.constData());
        const QMap<QString, QByteArray> written = readFilesBelow(sample.path(u"wizard"_s));
        QCOMPARE_GT(written.size(), 7);
        QCOMPARE(written, readFilesBelow(sample.path(u"cli"_s)));
    }

    void whole_packs_equal_those_from_the_command_line()
    {
        SampleWizard sample;
        sample.driver.fill(u"writeFolderEdit"_s, sample.path(u"wizard"_s));
        sample.givePasswords();
        sample.driver.find<QCheckBox>(u"wholePacksCheck"_s)->click();
        QTRY_VERIFY(sample.page()->isComplete());
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 bundles created"_s,
                                  test::kBackgroundWorkTimeoutMs);
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "mysql-pass");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-pass");
        const test::CliRun run = test::runCliCommand(
            {u"bundle"_s, sample.plan, u"--out"_s, sample.path(u"cli"_s), u"--full"_s});
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        qunsetenv("DAS_SETUP_SVN_PASSWORD");
        QVERIFY2(run.exitCode == 0, run.err.constData());
        QCOMPARE(readFilesBelow(sample.path(u"wizard"_s)), readFilesBelow(sample.path(u"cli"_s)));
    }

    void whole_packs_need_a_zip_as_source()
    {
        SampleWizard sample;
        auto *whole = sample.driver.find<QCheckBox>(u"wholePacksCheck"_s);
        QVERIFY(whole->isEnabled());
        sample.driver.session().update(
            u"source"_s, [&](ClusterPlan &plan) { plan.source = sample.m_folder.path(); });
        QTRY_VERIFY(!whole->isEnabled());
        QVERIFY(whole->text().contains(u"requires the pack's zip"_s));
    }

    void files_of_another_plan_are_replaced_only_after_confirmation()
    {
        const QString privateFile = u"receiver1.zip"_s;
        SampleWizard sample;
        const QString out = sample.path(u"out"_s);
        ClusterPlan plan = sample.driver.session().plan();
        plan.source = sample.driver.session().resolvePath(plan.source);
        plan.security = {}; // The test replaces all secrets, including the generated ones.
        sample.driver.fill(u"writeFolderEdit"_s, out);
        const auto create = [&](const QString &password) {
            sample.driver.session().setSecrets(
                {{kDatabasePasswordName, password}, {kSvnPasswordName, password}});
            QTRY_VERIFY(sample.page()->isComplete());
            QVERIFY(!sample.page()->validatePage());
            QTRY_VERIFY_WITH_TIMEOUT(!sample.page()->blocksNavigation(),
                                     test::kBackgroundWorkTimeoutMs);
        };
        const QStringList &questions = sample.driver.dialogs().confirmations;

        sample.driver.session().start(plan, true);
        create(u"first"_s);
        create(u"corrected"_s);
        QCOMPARE(questions.size(), 0);
        QFile file(out + u'/' + privateFile);
        QVERIFY(file.open(QIODevice::Append) && file.write("# first\n") > 0);
        file.close();
        const QMap<QString, QByteArray> first = readFilesBelow(out);

        sample.driver.session().start(plan, true); // Another new plan for the same hosts.
        sample.driver.dialogs().shouldAcceptQuestions = false;
        create(u"second"_s);
        QCOMPARE(questions.size(), 1);
        QCOMPARE(readFilesBelow(out), first);

        sample.driver.dialogs().shouldAcceptQuestions = true;
        create(u"second"_s);
        const QMap<QString, QByteArray> second = readFilesBelow(out);
        QVERIFY(second[privateFile] != first[privateFile]);
        QCOMPARE(second[privateFile + u'~'], first[privateFile]);
    }

    void bundle_of_unknown_origin_is_replaced_only_after_confirmation()
    {
        SampleWizard sample;
        QVERIFY(QFile::copy(sample.plan, sample.path(u"receiver1.zip"_s)));
        sample.driver.fill(u"writeFolderEdit"_s, sample.m_folder.path());
        sample.givePasswords();
        QTRY_VERIFY(sample.page()->isComplete());
        sample.page()->validatePage();
        QCOMPARE(sample.driver.dialogs().confirmations.size(), 1);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 bundles created"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(QFileInfo::exists(sample.path(u"receiver1.zip~"_s)));
    }

    void missing_passwords_are_requested()
    {
        SampleWizard sample;
        sample.driver.fill(u"writeFolderEdit"_s, sample.path(u"out"_s));
        QTRY_VERIFY(sample.driver.find(u"writeDatabasePasswordEdit"_s)->isVisible());
        QVERIFY(!sample.driver.isNextEnabled());
        QVERIFY(sample.driver.reason().contains(u"Enter the MySQL"_s));
        QVERIFY(!sample.page()->validatePage());
        QVERIFY(!QFileInfo::exists(sample.path(u"out"_s)));
        sample.givePasswords();
        QTRY_VERIFY(sample.page()->isComplete());
        QVERIFY(sample.driver.find(u"writeDatabasePasswordEdit"_s)->isVisible());
    }

    void failure_names_the_file_and_leaves_the_page_usable()
    {
        SampleWizard sample;
        QFile inTheWay(sample.path(u"file"_s));
        QVERIFY(inTheWay.open(QIODevice::WriteOnly));
        sample.driver.fill(u"writeFolderEdit"_s, sample.path(u"file/out"_s));
        sample.givePasswords();
        QTRY_VERIFY(sample.page()->isComplete());
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"The bundles were not created"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(sample.driver.find<QLabel>(u"writeDetail"_s)->text().contains(u"file/out"_s));
        sample.driver.saveScreenshot(u"write-failed"_s);
        sample.driver.fill(u"writeFolderEdit"_s, sample.path(u"out"_s));
        QTRY_VERIFY(sample.page()->isComplete());
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 bundles created"_s,
                                  test::kBackgroundWorkTimeoutMs);
    }

    void spinner_animates_while_a_bundle_is_packed()
    {
        // A table of its own: the page sets its rows anew whenever it learns of something.
        DeployModel model(u"Bundle"_s, {});
        model.setRows({{u"receiver1.zip"_s}, {u"receiver2.zip"_s}, {u"dashboard.zip"_s}});
        QTableView table;
        table.setModel(&model);
        table.setItemDelegateForColumn(DeployModel::StateColumn, new StateDelegate(&table));
        table.show();
        model.setWriting(1);
        QVERIFY(QTest::qWaitForWindowExposed(&table));
        PaintCounter counter;
        table.viewport()->installEventFilter(&counter);
        QTRY_VERIFY(counter.paints >= 3);
    }

    void stopping_leaves_no_output_folder()
    {
        SampleWizard sample;
        sample.driver.fill(u"writeFolderEdit"_s, sample.path(u"out"_s));
        sample.givePasswords();
        QTRY_VERIFY(sample.page()->isComplete());
        sample.page()->validatePage();
        QVERIFY(sample.page()->blocksNavigation());
        QTest::mouseClick(sample.page()->findChild<QWidget *>(u"stopWritingButton"_s),
                          Qt::LeftButton);
        QTRY_VERIFY(!sample.page()->blocksNavigation());
        QCOMPARE(sample.headline(), u"Stopped. Nothing was created"_s);
        QVERIFY(!QFileInfo::exists(sample.path(u"out"_s)));
        QTRY_VERIFY(sample.page()->isComplete());
    }

    void output_folder_is_opened_and_remembered()
    {
        SampleWizard sample;
        sample.driver.dialogs().path = sample.path(u"out"_s);
        sample.driver.click(u"chooseFolderButton"_s);
        QCOMPARE(sample.driver.find<QLineEdit>(u"writeFolderEdit"_s)->text(),
                 sample.path(u"out"_s));
        sample.givePasswords();
        QTRY_VERIFY(sample.page()->isComplete());
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 bundles created"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QUrl opened;
        sample.page()->setFolderOpener([&opened](const QUrl &url) { opened = url; });
        sample.driver.click(u"openFolderButton"_s);
        QCOMPARE(opened.toLocalFile(), sample.path(u"out"_s));
        sample.driver.click(u"writeAlternativeButton"_s);
        auto *runbook = sample.driver.wizard().findChild<QTextBrowser *>();
        QVERIFY(runbook != nullptr && runbook->toPlainText().contains(u"receiver1"_s));
        runbook->window()->close();
        // Each plan has its own folder.
        const QString other = sample.path(u"other.dasplan"_s);
        QVERIFY(QFile::copy(sample.plan, other));
        for (const auto &[plan, folder] :
             {std::pair(other, QDir::homePath() + u"/das-setup/other/bundles"_s),
              std::pair(sample.plan, sample.path(u"out"_s))}) {
            QVERIFY_OK(sample.driver.session().open(plan));
            QVERIFY(sample.driver.wizard().goToStep(u"write"_s));
            QCOMPARE(sample.driver.find<QLineEdit>(u"writeFolderEdit"_s)->text(), folder);
        }
    }

    void plan_change_marks_the_bundles_as_outdated()
    {
        SampleWizard sample;
        sample.driver.fill(u"writeFolderEdit"_s, sample.path(u"out"_s));
        sample.givePasswords();
        QTRY_VERIFY(sample.page()->isComplete());
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 bundles created"_s,
                                  test::kBackgroundWorkTimeoutMs);
        sample.driver.session().update(u"domain"_s,
                                       [](ClusterPlan &plan) { plan.cluster.domain = u"other"_s; });
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(),
                                  u"7 bundles and the cluster folder will be created"_s,
                                  test::kBackgroundWorkTimeoutMs);
        auto *table = sample.driver.find<QTableView>(u"bundlesTable"_s);
        QVERIFY(table->model()
                    ->index(0, DeployModel::StateColumn)
                    .data()
                    .toString()
                    .startsWith(u"replaces the one from"_s));
    }
};

} // namespace das

QTEST_MAIN(das::TestDeployPage)

#include "tst_deploypage.moc"
