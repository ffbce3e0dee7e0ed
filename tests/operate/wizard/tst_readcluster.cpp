#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "frame/session/startplan.h"
#include "frame/widgets/checklist.h"
#include "setup/rules/initialplan.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/simulateduser.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QApplication>
#include <QClipboard>
#include <QDragEnterEvent>
#include <QLabel>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_readcluster {

using test::kBackgroundWorkTimeoutMs;
using test::WizardDriver;

namespace {

const QString kAxis2Path = u"/repository/conf/axis2/axis2.xml"_s;

/// Returns `plan` as an import from its installation folders gives it.
ClusterPlan asReadFromFolders(ClusterPlan plan)
{
    plan.source.clear();
    for (NodePlan &node : plan.nodes)
        node.importedFrom = node.home;
    return plan;
}

QStringList homePaths(const ClusterPlan &plan)
{
    QStringList homes;
    for (const NodePlan &node : plan.nodes)
        homes.append(node.home);
    return homes;
}

/// Simulates dropping `folders` on the widget `target`.
void dropFolders(QWidget *target, const QStringList &folders)
{
    QMimeData mimeData;
    QList<QUrl> urls;
    for (const QString &folder : folders)
        urls.append(QUrl::fromLocalFile(folder));
    mimeData.setUrls(urls);
    const QPoint dropPosition = target->rect().center();
    QDragEnterEvent dragEnterEvent(dropPosition, Qt::CopyAction, &mimeData, Qt::LeftButton,
                                   Qt::NoModifier);
    QApplication::sendEvent(target, &dragEnterEvent);
    if (!dragEnterEvent.isAccepted())
        return;
    QDropEvent event(dropPosition, Qt::CopyAction, &mimeData, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(target, &event);
}

} // namespace

class TestReadCluster : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
        QVERIFY(m_folder.isValid());
        m_plan = test::samplePlanWithHomes(m_folder.path());
        const test::CliRun run =
            test::runCliCommand({u"deploy"_s, u"--local"_s, test::samplePlanPath(m_folder.path())});
        QVERIFY2(run.exitCode == 0, run.err.constData());
    }

    void imported_installation_folders_become_an_unsaved_plan()
    {
        WizardDriver driver(newInitialPlan());
        driver.click(u"allClustersButton"_s);
        driver.click(u"readClusterButton"_s);
        QVERIFY(!driver.find(u"readHomesButton"_s)->isEnabled());
        driver.saveScreenshot(u"start-read-cluster-empty"_s);
        for (const NodePlan &node : m_plan.nodes) {
            driver.dialogs().path = node.home;
            driver.click(u"addHomeButton"_s);
        }
        QCOMPARE(driver.find<QPushButton>(u"readHomesButton"_s)->text(), u"Import 7 nodes"_s);
        driver.saveScreenshot(u"start-read-cluster"_s);
        driver.click(u"readHomesButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(driver.session().plan() == asReadFromFolders(m_plan),
                                 kBackgroundWorkTimeoutMs);
        QVERIFY(driver.session().isModified());
        QVERIFY(driver.session().filePath().isEmpty());
        QVERIFY(!driver.find(u"readClusterPopover"_s)->isVisible());

        driver.click(u"readingReviewButton"_s);
        QCOMPARE(driver.step(), u"review"_s);
        QVERIFY(driver.wizard().goToStep(u"product"_s));
        QVERIFY(driver.find(u"reading"_s)->isVisible());
        driver.saveScreenshot(u"start-cluster-was-read"_s);
        driver.click(u"showReadingButton"_s);
        QVERIFY(driver.find(u"readingFindings"_s)->isVisible());
        const QAbstractItemModel *unimportedSettings =
            driver.find<QAbstractItemView>(u"leftSettingsTable"_s)->model();
        // The table of settings that could not be imported is empty, because every setting on the
        // nodes either has the product's default value or was imported into the plan.
        QCOMPARE(unimportedSettings->rowCount(), 0);
    }

    void parent_folder_adds_all_installation_folders_in_it()
    {
        WizardDriver driver(newInitialPlan());
        driver.click(u"allClustersButton"_s);
        driver.click(u"readClusterButton"_s);
        const QDir folder(QFileInfo(m_plan.nodes.first().home).path());
        QVERIFY(QFile::link(m_plan.nodes.first().home, folder.filePath(u"das_symlink"_s)));
        QVERIFY(folder.mkpath(u"jdk/bin"_s));
        driver.dialogs().path = folder.path();
        driver.click(u"addHomeButton"_s);
        QCOMPARE(driver.find<QPushButton>(u"readHomesButton"_s)->text(), u"Import 7 nodes"_s);
    }

    void setting_that_differs_between_nodes_is_listed_with_file_and_line()
    {
        const QString home = m_plan.nodes[3].home;
        const Result<QByteArray> originalContent = readFile(home + kAxis2Path);
        QVERIFY_OK(originalContent);
        QByteArray editedContent = *originalContent;
        editedContent.replace("wso2.qa.das.domain", "wso2.carbon.domain");
        QVERIFY_OK(writeFile(home + kAxis2Path, editedContent, kPublicFileMode));
        WizardDriver driver(newInitialPlan());
        importFolders(driver, homePaths(m_plan));
        auto *list = driver.find<CheckList>(u"readingList"_s);
        QVERIFY_OK(writeFile(home + kAxis2Path, *originalContent, kPublicFileMode));

        driver.saveScreenshot(u"start-reading-findings"_s);
        QVERIFY(driver.wizard().rect().contains(driver.find(u"readingFindings"_s)->geometry()));
        const CheckRow firstIssue = list->rows().first();
        QVERIFY2(firstIssue.title.startsWith(u"analyzer2: the cluster domain"_s),
                 qPrintable(firstIssue.title));
        QVERIFY2(firstIssue.detail.section(u'\n', -1).startsWith(home + kAxis2Path + u':'),
                 qPrintable(firstIssue.detail));
        driver.click(u"copyReadingButton"_s);
        const QString copiedReport = QApplication::clipboard()->text();
        QCOMPARE(copiedReport.count(u'\n'), list->rows().size());
        QVERIFY(copiedReport.startsWith(home + kAxis2Path + u':'));
        QVERIFY(copiedReport.section(u'\n', 0, 0).contains(firstIssue.title));
        QVERIFY(!copiedReport.contains(u"secret"_s));
        QVERIFY(driver.find<QLabel>(u"readingText"_s)->text().contains(u"1 error"_s));

        auto *link = driver.find(firstIssue.id)->findChild<QPushButton *>(u"goToFieldButton"_s);
        link->setFocus();
        QTest::keyClick(link, Qt::Key_Return);
        QCOMPARE(driver.step(), u"nodes"_s);
        QVERIFY(!driver.find(u"readingFindings"_s)->isVisible());
    }

    void folder_without_a_wso2_installation_is_reported()
    {
        WizardDriver driver(newInitialPlan());
        const ClusterPlan planBefore = driver.session().plan();
        driver.click(u"allClustersButton"_s);
        driver.click(u"readClusterButton"_s);
        dropFolders(driver.find(u"homesList"_s)->parentWidget(), {m_folder.path()});
        driver.click(u"readHomesButton"_s);
        auto *stateLabel = driver.find<QLabel>(u"readStateLabel"_s);
        QTRY_VERIFY_WITH_TIMEOUT(stateLabel->text().contains(u"bin/version.txt"_s),
                                 kBackgroundWorkTimeoutMs);
        driver.saveScreenshot(u"start-read-cluster-failed"_s);
        QVERIFY(driver.find(u"readClusterPopover"_s)->isVisible());
        QVERIFY(driver.find(u"readHomesButton"_s)->isEnabled());
        QCOMPARE(driver.session().plan(), planBefore);
    }

    void folders_are_added_by_drop_and_by_typing()
    {
        WizardDriver driver(newInitialPlan());
        driver.wizard().showStartPage();
        dropFolders(driver.find(u"startPage"_s),
                    {m_plan.nodes[0].home, m_plan.nodes[1].home, m_plan.nodes[0].home + u'/'});
        auto *list = driver.find<QPlainTextEdit>(u"homesList"_s);
        QVERIFY(list->isVisible());
        QCOMPARE(list->toPlainText(), m_plan.nodes[0].home + u'\n' + m_plan.nodes[1].home);
        QTest::keyClicks(list, u'\r' + m_plan.nodes[2].home);
        driver.saveScreenshot(u"start-typed-folders"_s);
        QCOMPARE(driver.find(u"readHomesButton"_s)->property("text"), u"Import 3 nodes"_s);
        QTest::keyClick(list, Qt::Key_Escape);
        QVERIFY(!list->isVisible());
    }

    void enter_key_starts_the_import_without_leaving_the_page()
    {
        WizardDriver driver(newInitialPlan());
        driver.click(u"allClustersButton"_s);
        driver.click(u"readClusterButton"_s);
        dropFolders(driver.find(u"homesList"_s)->parentWidget(), homePaths(m_plan));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(driver.session().plan() == asReadFromFolders(m_plan),
                                 kBackgroundWorkTimeoutMs);
        QTest::keyClick(driver.find(u"readingList"_s), Qt::Key_Escape);
        QCOMPARE(driver.step(), u"product"_s);
    }

    void modified_plan_is_kept_if_the_user_cancels()
    {
        WizardDriver driver(newInitialPlan());
        driver.click(u"minimum-haRadio"_s);
        const ClusterPlan planBefore = driver.session().plan();
        driver.click(u"allClustersButton"_s);
        driver.click(u"readClusterButton"_s);
        dropFolders(driver.find(u"homesList"_s)->parentWidget(), homePaths(m_plan));
        driver.click(u"readHomesButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(driver.dialogs().shownDialogTexts.size(), 1,
                                  kBackgroundWorkTimeoutMs);
        QCOMPARE(driver.session().plan(), planBefore);
        QVERIFY(driver.wizard().findChild<QWidget *>(u"reading"_s) == nullptr);
    }

    void fix_button_applies_the_fix()
    {
        const QString file = m_plan.nodes[5].home + kAxis2Path;
        const QByteArray originalContent = readFile(file).value();
        QVERIFY_OK(writeFile(file,
                             QByteArray(originalContent)
                                 .replace("\"localMemberHost\">" + m_plan.nodes[5].ip.toUtf8(),
                                          "\"localMemberHost\">" + m_plan.nodes[4].ip.toUtf8()),
                             kPublicFileMode));
        WizardDriver driver(newInitialPlan());
        importFolders(driver, homePaths(m_plan));
        QVERIFY_OK(writeFile(file, originalContent, kPublicFileMode));
        auto *list = driver.find<CheckList>(u"readingList"_s);
        const qsizetype issueCountBefore = list->rows().size();
        const auto row = std::ranges::find_if(list->rows(), [](const CheckRow &candidate) {
            return candidate.actions.value(0).text == "Use separate ports and folders"_L1;
        });
        QVERIFY(row != list->rows().end());
        auto *fixButton = driver.find(row->id)->findChild<QPushButton *>(u"readingFixButton"_s);
        fixButton->setFocus();
        driver.saveScreenshot(u"start-reading-fix"_s);
        QTest::mouseClick(fixButton, Qt::LeftButton);
        QCOMPARE(driver.session().plan().nodes[5].port, 4001);
        QCOMPARE(list->rows().size(), issueCountBefore - 1);
    }

    void import_issues_are_cleared_with_a_new_plan()
    {
        WizardDriver driver(newInitialPlan());
        importFolders(driver, homePaths(m_plan));
        driver.click(u"closeReadingButton"_s);
        QVERIFY(driver.find(u"reading"_s)->isVisible());
        driver.session().start(newInitialPlan());
        QVERIFY(!driver.find(u"reading"_s)->isVisible());
    }

private:
    static ClusterPlan newInitialPlan()
    {
        return createInitialPlan(Pattern::FullyDistributed, kDefaultProductId);
    }

    static void importFolders(WizardDriver &driver, const QStringList &homes)
    {
        driver.click(u"allClustersButton"_s);
        driver.click(u"readClusterButton"_s);
        dropFolders(driver.find(u"homesList"_s)->parentWidget(), homes);
        driver.click(u"readHomesButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(driver.wizard().findChild<QWidget *>(u"readingFindings"_s) !=
                                     nullptr,
                                 kBackgroundWorkTimeoutMs);
    }

    QTemporaryDir m_folder;
    ClusterPlan m_plan;
};

const test::Registration<TestReadCluster, QApplication> registration;

} // namespace das::tst_readcluster

#include "tst_readcluster.moc"
