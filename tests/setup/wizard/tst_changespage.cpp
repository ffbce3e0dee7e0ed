#include "frame/widgets/elidedlabel.h"
#include "setup/changes/changesview.h"
#include "setup/changes/changetreemodel.h"
#include "setup/changes/diffview.h"
#include "setup/changes/plannedchanges.h"
#include "setup/changes/worddiff.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QTreeView>

using namespace Qt::StringLiterals;

namespace das::tst_changespage {

using test::WizardDriver;

namespace {

/// A wizard with the sample plan and its product pack, for tests of the changes on the Review page.
class SampleWizardFixture {
public:
    SampleWizardFixture()
    {
        const test::CliRun run = test::runCliCommand({u"sample"_s, u"--out"_s, m_folder.path()});
        QCOMPARE(run.exitCode, 0);
        QVERIFY_OK(driver.session().open(m_folder.filePath(u"sample.dasplan"_s)));
        driver.wizard().resize(1180, 800);
    }
    void openFileChangesView()
    {
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        QTRY_COMPARE_WITH_TIMEOUT(changes().state(), PlannedChanges::State::Ready,
                                  test::kBackgroundWorkTimeoutMs);
        driver.showTab(ReviewTab::Files);
    }
    PlannedChanges &changes() { return driver.plannedChanges(); }

    QTemporaryDir m_folder;
    WizardDriver driver;
};

} // namespace

class TestChangesPage : public QObject {
    Q_OBJECT

private slots:
    void diff_of_a_deleted_file_shows_its_old_line_numbers()
    {
        DiffView view;
        view.show({u"--- a/n/x\n+++ b/n/x\n@@ -1,2 +0,0 @@\n-a\n-b\n"_s, 0, 2});
        QCOMPARE(view.toPlainText(), u"Lines 1 to 2\na\nb"_s);
    }

    void typed_password_is_compared_at_its_first_key_and_when_it_is_entered()
    {
        SampleWizardFixture wizard;
        SessionPasswords &passwords = wizard.driver.session().passwords();
        passwords.set(kDatabasePasswordName, std::nullopt);
        wizard.openFileChangesView();
        wizard.driver.showTab(ReviewTab::Missing);
        auto *field = wizard.driver.find<QLineEdit>(u"writeDatabasePasswordEdit"_s);
        field->setFocus();
        QTRY_VERIFY(field->hasFocus());
        QTest::keyClicks(field, u"s"_s);
        QVERIFY(wizard.changes().state() != PlannedChanges::State::Ready);
        QTRY_COMPARE(wizard.changes().state(), PlannedChanges::State::Ready);
        QTest::keyClicks(field, u"ecret"_s);
        QCOMPARE(wizard.changes().state(), PlannedChanges::State::Ready);
        field->clearFocus();
        QVERIFY(wizard.changes().state() != PlannedChanges::State::Ready);
        QTRY_COMPARE(wizard.changes().state(), PlannedChanges::State::Ready);
        QCOMPARE(findPassword(wizard.changes().review().passwords, kDatabasePasswordName).value,
                 u"secret"_s);
    }

    void copied_file_shows_only_its_edited_lines()
    {
        const auto shownText = [](const QByteArray &after) {
            FileChange file{u"hook.xml"_s, {}, after, 0644, true, false, {}};
            file.copiedFile = {u"node1"_s, "secret\nold\n"};
            const FileDiff diff = unifiedDiff(u"node2"_s, file, PasswordVisibility::Masked);
            ChangesView view;
            view.setDiffs({{{u"node2"_s, {{file, diff}}}}});
            return view.findChild<DiffView *>()->toPlainText();
        };
        QCOMPARE(shownText("secret\nold\n"), u"This file is copied from node1 without a change."_s);
        QCOMPARE(shownText("secret\nnew\n"), u"Lines 2 to 2\nold\nnew"_s);
        QCOMPARE(shownText("secret\n"), u"Lines 2 to 2\nold"_s);
    }

    void diff_highlights_the_changed_words_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("markedBefore");
        QTest::addColumn<QString>("markedAfter");
        QTest::newRow("changed word is marked as a whole")
            << u"<Enabled>false</Enabled>"_s << u"<Enabled>true</Enabled>"_s << u"false"_s
            << u"true"_s;
        QTest::newRow("equal lines") << u"same"_s << u"same"_s << u""_s << u""_s;
        QTest::newRow("dissimilar lines are marked completely")
            << u"  <!--HostName>www.wso2.org</HostName-->"_s << u"  <Host>a</Host>"_s
            << u"<!--HostName>www.wso2.org</HostName-->"_s << u"<Host>a</Host>"_s;
        QTest::newRow("added attribute")
            << u"<a b=\"1\">"_s << u"<a b=\"1\" c=\"2\">"_s << u""_s << u" c=\"2\""_s;
    }
    void diff_highlights_the_changed_words()
    {
        QFETCH(QString, before);
        QFETCH(QString, after);
        const LineHighlights marks = findChangedWords(before, after);
        QTEST(before.mid(marks.before.start, marks.before.length), "markedBefore");
        QTEST(after.mid(marks.after.start, marks.after.length), "markedAfter");
    }

    void tree_groups_changes_by_node_or_by_file()
    {
        SampleWizardFixture fixture;
        fixture.openFileChangesView();
        ChangeTreeModel model;
        const QAbstractItemModelTester tester(&model);
        model.show(fixture.changes().diffs(), ChangeTreeModel::Grouping::ByNode);
        QCOMPARE(model.rowCount(), fixture.driver.session().plan().nodes.size());
        const QModelIndex node = model.index(0, 0);
        QCOMPARE(node.data().toString(), fixture.driver.session().plan().nodes.first().id);
        QCOMPARE_GT(model.rowCount(node), 5);
        QCOMPARE_GT(model.rowCount(model.index(0, 0, node)), 0);
        model.show(fixture.changes().diffs(), ChangeTreeModel::Grouping::ByFile);
        QCOMPARE_GT(model.rowCount(), 5);
        QCOMPARE(model.index(0, 0).data(ChangeTreeModel::CountRole).toString(), u"7 nodes"_s);
    }

    void pool_settings_are_listed_by_their_names()
    {
        SampleWizardFixture fixture;
        fixture.openFileChangesView();
        ChangeTreeModel model;
        model.show(fixture.changes().diffs(), ChangeTreeModel::Grouping::ByNode);
        QVERIFY(!model
                     .match(model.index(0, 0), Qt::DisplayRole, u"maxAge: 20000"_s, 1,
                            Qt::MatchExactly | Qt::MatchRecursive)
                     .isEmpty());
    }

    void search_keeps_parents_and_children_of_matches()
    {
        SampleWizardFixture fixture;
        fixture.openFileChangesView();
        ChangeTreeModel model;
        const QAbstractItemModelTester tester(&model);
        model.show(fixture.changes().diffs(), ChangeTreeModel::Grouping::ByNode);
        const int fileCount = model.rowCount(model.index(0, 0));
        // A node that matches the search is listed with all its files.
        model.search(u"RECEIVER1"_s);
        QCOMPARE(model.rowCount(model.index(0, 0)), fileCount);
        model.search(u"carbon.xml"_s);
        QCOMPARE(model.rowCount(), fixture.driver.session().plan().nodes.size());
        const QModelIndex file = model.index(0, 0, model.index(0, 0));
        QCOMPARE(file.data().toString(), u"carbon.xml"_s);
        QCOMPARE_GT(model.rowCount(file), 0);
        QCOMPARE(model.rowCount(model.index(0, 0)), 1);
        model.search({});
        QCOMPARE(model.rowCount(model.index(0, 0)), fileCount);
    }

    void shown_file_stays_selected_while_it_matches_the_search()
    {
        SampleWizardFixture fixture;
        fixture.openFileChangesView();
        auto *tree = fixture.driver.find<QTreeView>(u"changesTree"_s);
        const auto *fileLabel = fixture.driver.find<ElidedLabel>(u"changesFileLabel"_s);
        const QModelIndex node = tree->model()->index(2, 0);
        const QVariant nodeId = node.data();
        tree->setCurrentIndex(tree->model()->index(1, 0, node));
        const QString path = fileLabel->text();
        fixture.driver.fill(u"changesSearchEdit"_s, path);
        QCOMPARE(fileLabel->text(), path);
        QCOMPARE(tree->currentIndex().parent().data(), nodeId);
        fixture.driver.fill(u"changesSearchEdit"_s, u""_s);
        QCOMPARE(fileLabel->text(), path);
    }

    void passwords_are_masked_until_revealed()
    {
        SampleWizardFixture fixture;
        fixture.driver.session().passwords().setAll({{kDatabasePasswordName, u"s3cret-of-mysql"_s},
                                                     {kSvnPasswordName, u"s3cret-of-svn"_s}});
        fixture.openFileChangesView();
        fixture.driver.fill(u"changesSearchEdit"_s, u"master-datasources"_s);
        auto *tree = fixture.driver.find<QTreeView>(u"changesTree"_s);
        tree->setCurrentIndex(tree->model()->index(0, 0, tree->model()->index(0, 0)));
        auto *diff = fixture.driver.find<DiffView>(u"changesDiff"_s);
        QVERIFY(
            diff->toPlainText().contains(u"\u2022\u2022\u2022\u2022\u2022\u2022\u2022\u2022"_s));
        QVERIFY(!diff->toPlainText().contains(u"s3cret"_s));
        auto *showPasswordsBox = fixture.driver.find<QCheckBox>(u"showPasswordsCheck"_s);
        showPasswordsBox->setChecked(true);
        QVERIFY(diff->toPlainText().contains(u"s3cret-of-mysql"_s));
        fixture.driver.click(u"copyDiffButton"_s);
        QVERIFY(!QGuiApplication::clipboard()->text().contains(u"s3cret"_s));
        QVERIFY(fixture.driver.wizard().goToStep(u"nodes"_s));
        QVERIFY(!showPasswordsBox->isChecked());
        QVERIFY(!diff->toPlainText().contains(u"s3cret"_s));
    }

    void next_change_button_continues_in_the_next_file()
    {
        SampleWizardFixture fixture;
        fixture.openFileChangesView();
        auto *diff = fixture.driver.find<DiffView>(u"changesDiff"_s);
        auto *fileLabel = fixture.driver.find<ElidedLabel>(u"changesFileLabel"_s);
        const QString firstShownFilePath = fileLabel->text();
        QCOMPARE(diff->currentHunkIndex(), 0);
        const int changeCount = diff->changeCount();
        for (int i = 1; i < changeCount; ++i)
            fixture.driver.click(u"nextChangeButton"_s);
        QCOMPARE(diff->currentHunkIndex(), changeCount - 1);
        QCOMPARE(fileLabel->text(), firstShownFilePath);
        fixture.driver.wizard().goToAdjacentIssue(true);
        QVERIFY(fileLabel->text() != firstShownFilePath);
        fixture.driver.wizard().goToAdjacentIssue(false);
        QCOMPARE(fileLabel->text(), firstShownFilePath);
        QCOMPARE(diff->currentHunkIndex(), changeCount - 1);
    }

    void preview_is_updated_when_the_plan_changes()
    {
        SampleWizardFixture fixture;
        fixture.openFileChangesView();
        fixture.driver.session().update(
            u"domain"_s, [](ClusterPlan &plan) { plan.cluster.domain = u"brand.new.domain"_s; });
        QTRY_COMPARE_WITH_TIMEOUT(fixture.changes().state(), PlannedChanges::State::Ready,
                                  test::kBackgroundWorkTimeoutMs);
        fixture.driver.fill(u"changesSearchEdit"_s, u"brand.new.domain"_s);
        auto *tree = fixture.driver.find<QTreeView>(u"changesTree"_s);
        QCOMPARE(tree->model()->rowCount(), 7);
        fixture.driver.fill(u"changesSearchEdit"_s, u"is not there"_s);
        QCOMPARE(tree->model()->rowCount(), 0);
    }

    void changes_are_shown_although_passwords_are_missing()
    {
        SampleWizardFixture fixture;
        fixture.openFileChangesView();
        QVERIFY(fixture.driver.find(u"changesDiff"_s)->isVisible());
        QTRY_VERIFY_WITH_TIMEOUT(fixture.driver.reason().startsWith(u"Enter the MySQL"_s),
                                 test::kBackgroundWorkTimeoutMs);
    }

    void missing_pack_is_reported_with_a_button_that_chooses_it()
    {
        SampleWizardFixture fixture;
        fixture.driver.session().update(u"pack"_s,
                                        [](ClusterPlan &plan) { plan.source = u"/no/such.zip"_s; });
        QVERIFY(fixture.driver.wizard().goToStep(u"review"_s));
        QTRY_COMPARE_WITH_TIMEOUT(fixture.changes().state(), PlannedChanges::State::NotPossible,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(fixture.changes().error().text().contains(u"/no/such.zip"_s));
        fixture.driver.saveScreenshot(u"changes-no-pack"_s);
        QVERIFY(fixture.driver.find(u"chooseMissingPackButton"_s)->isVisible());
    }

    void changes_page_can_be_captured_in_screenshots()
    {
        SampleWizardFixture fixture;
        fixture.openFileChangesView();
        auto *tree = fixture.driver.find<QTreeView>(u"changesTree"_s);
        const QModelIndex node = tree->model()->index(0, 0);
        for (int row = 0; row < tree->model()->rowCount(node); ++row) {
            const QModelIndex file = tree->model()->index(row, 0, node);
            if (file.data().toString() == u"carbon.xml"_s) {
                tree->expand(file);
                tree->setCurrentIndex(tree->model()->index(3, 0, file));
            }
        }
        fixture.driver.saveScreenshot(u"changes"_s);
        fixture.driver.find<QComboBox>(u"changesGroupingCombo"_s)->setCurrentIndex(1);
        fixture.driver.wizard().resize(1024, 700);
        fixture.driver.saveScreenshot(u"changes-by-file-1024x700"_s);
    }
};

const test::Registration<TestChangesPage, QApplication> registration;

} // namespace das::tst_changespage

#include "tst_changespage.moc"
