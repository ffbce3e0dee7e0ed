#include "base/plan/sampleplan.h"
#include "frame/look/colours.h"
#include "frame/look/desktoplook.h"
#include "frame/look/grid.h"
#include "frame/page/dialogs.h"
#include "frame/widgets/celldelegate.h"
#include "frame/widgets/chiprow.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/emptystate.h"
#include "frame/widgets/planissuelist.h"
#include "frame/widgets/popover.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/stateicon.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QDir>
#include <QDrag>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QMimeData>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableWidget>
#include <QTest>
#include <QToolTip>
#include <QTreeView>
#include <QVBoxLayout>
#include <QWindow>

#include <array>

using namespace Qt::StringLiterals;

namespace das::tst_widgets {

namespace {

/// Returns the tool tip that appears when the pointer rests at `position` in `widget`.
QString toolTipAt(QWidget &widget, QPoint position)
{
    QHelpEvent event(QEvent::ToolTip, position, widget.mapToGlobal(position));
    QApplication::sendEvent(&widget, &event);
    return QToolTip::text();
}

/// A test window with a placeholder for the node table and, below it, the list of validation issues
/// (PlanIssueList). To cause issues, the constructor clears the addresses of a given number of
/// nodes.
struct IssueListWindow {
    explicit IssueListWindow(int nodesWithoutAddress)
    {
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        for (int i = 0; i < nodesWithoutAddress; ++i)
            plan.nodes[i].ip.clear();
        session.start(plan);
        session.issues().revealMissingValues();
        auto *layout = new QVBoxLayout(&window);
        layout->addWidget(new QTreeView, 1);
        list = new PlanIssueList(session, {u"nodes"_s}, u"issues"_s, &window);
        layout->addWidget(list);
        window.resize(900, 500);
        window.show();
        isActive = QTest::qWaitForWindowActive(&window);
    }

    void saveScreenshot(const QString &name)
    {
        QDir().mkpath(u"screenshots"_s);
        window.grab().save(u"screenshots/"_s + name + u".png"_s);
    }

    PlanSession session;
    QWidget window;
    PlanIssueList *list = nullptr;
    bool isActive = false;
};

} // namespace

class TestWidgets : public QObject {
    Q_OBJECT

private slots:
    void chip_shows_its_file_and_can_be_dragged()
    {
        ChipRow row;
        row.setChips({{.text = u"node1.zip"_s, .path = u"/bundles/node1.zip"_s}});
        row.resize(600, row.heightForWidth(600));
        row.show();
        QVERIFY(QTest::qWaitForWindowExposed(&row));
        const QPoint onChip(5, row.height() / 2);
        const QPoint besideChip(500, row.height() / 2);
        QCOMPARE(toolTipAt(row, onChip), u"/bundles/node1.zip"_s);

        const auto drag = [&row](QPoint from, QPoint to) {
            QTest::mousePress(&row, Qt::LeftButton, {}, from);
            QMouseEvent move(QEvent::MouseMove, to, row.mapToGlobal(to), Qt::NoButton,
                             Qt::LeftButton, {});
            QApplication::sendEvent(&row, &move);
            const QDrag *started = row.findChild<QDrag *>();
            const QList<QUrl> urls =
                started == nullptr ? QList<QUrl>() : started->mimeData()->urls();
            QTest::mouseRelease(&row, Qt::LeftButton, {}, to);
            return urls;
        };
        QCOMPARE(drag(besideChip, onChip), QList<QUrl>());
        QCOMPARE(drag(onChip, besideChip), QList{QUrl(u"file:///bundles/node1.zip"_s)});
    }

    void elided_cell_shows_its_whole_text_as_a_tool_tip()
    {
        const QString path = u"/opt"_s.repeated(40);
        QTableWidget table(1, 1);
        table.setWordWrap(false); // As in PlanTable.
        table.setItemDelegate(new CellDelegate(&table));
        table.setItem(0, 0, new QTableWidgetItem(path));
        table.show();
        QVERIFY(QTest::qWaitForWindowExposed(&table));
        QCOMPARE(toolTipAt(*table.viewport(), {5, 5}), path);
    }

    void fix_button_shortens_jar_paths_to_file_names()
    {
        QPushButton button;
        setFixButtonText(button, u"Use /home/a b/x.jar and /srv/y.jar"_s);
        QCOMPARE(button.text(), u"Use x.jar and y.jar"_s);
        QVERIFY(button.toolTip().contains("/srv/y.jar"_L1));
        setFixButtonText(button, u"Use /opt/das"_s);
        QCOMPARE(button.text(), u"Use /opt/das"_s);
    }

    void typing_in_the_save_dialog_replaces_the_suggested_file_name()
    {
        const test::TemporarySettings settings;
        QWidget window;
        Dialogs(&window).saveFile({}, {}, u"plans"_s, u"cluster.dasplan"_s, [](const QString &) {});
        auto *fileNameEdit = window.findChild<QLineEdit *>(u"fileNameEdit"_s);
        QVERIFY(QTest::qWaitForWindowActive(fileNameEdit->window()));
        QTest::keyClicks(fileNameEdit, u"orders"_s);
        QCOMPARE(fileNameEdit->text(), u"orders.dasplan"_s);
    }

    void initTestCase() { applyStyleAndPalette(); }

    void labels_dialogs_and_tool_tips_show_markup_literally()
    {
        const QString markup = u"<h1>a</h1><img src=\"file:///etc/hostname\"> &amp; b"_s;
        QWidget window;
        auto *label = new QLabel(markup, &window);
        window.setToolTip(markup);
        window.show();
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        QCOMPARE(label->textFormat(), Qt::PlainText);

        Dialogs dialogs(&window);
        dialogs.showText(markup, markup);
        auto *box = window.findChild<QMessageBox *>();
        QVERIFY(box != nullptr);
        int labelsShowingMarkupCount = 0;
        for (const QLabel *text : box->findChildren<QLabel *>()) {
            labelsShowingMarkupCount += text->text() == markup ? 1 : 0;
            QCOMPARE(text->textFormat(), Qt::PlainText);
        }
        QCOMPARE(labelsShowingMarkupCount, 2);
        box->close();

        QToolTip::showText(QPoint(5, 5), markup, &window);
        const QList<QWidget *> topLevelWidgets = QApplication::topLevelWidgets();
        const auto toolTip = std::ranges::find_if(topLevelWidgets, [&markup](QWidget *widget) {
            const auto *text = qobject_cast<QLabel *>(widget);
            return text != nullptr && text->text() == markup;
        });
        QVERIFY(toolTip != topLevelWidgets.end());
        QCOMPARE(qobject_cast<QLabel *>(*toolTip)->textFormat(), Qt::PlainText);
        QToolTip::hideText();
    }

    void enter_and_escape_decline_a_confirmation()
    {
        for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Escape}) {
            QWidget window;
            std::optional<bool> answer;
            Dialogs(&window).confirm(u"Restore?"_s, {}, u"Restore"_s, u"Cancel"_s,
                                     [&answer](bool isConfirmed) { answer = isConfirmed; });
            QTest::keyClick(window.findChild<QMessageBox *>(), key);
            QTRY_VERIFY(answer.has_value());
            QVERIFY(!*answer);
        }
    }

    void issue_list_is_hidden_without_issues()
    {
        IssueListWindow fixture(0);
        fixture.session.update(u"x"_s, [](ClusterPlan &plan) { plan.nodes.clear(); });
        QVERIFY(fixture.list->isVisible());
        fixture.session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        QVERIFY(fixture.list->isHidden());
    }

    void issue_list_shows_more_than_three_rows_on_request()
    {
        IssueListWindow fixture(6);
        QVERIFY(fixture.isActive);
        auto *moreIssuesButton = fixture.list->findChild<QPushButton *>(u"moreFindingsButton"_s);
        QCOMPARE(moreIssuesButton->text(), u"3 more"_s);
        QCOMPARE(fixture.list->rows().size(), 3);
        const int height = fixture.list->height();
        fixture.saveScreenshot(u"issue-list"_s);
        QTest::mouseClick(moreIssuesButton, Qt::LeftButton);
        QVERIFY(!moreIssuesButton->isVisible());
        QCOMPARE(fixture.list->rows().size(), 6);
        QTRY_VERIFY(fixture.list->height() > height);
        fixture.saveScreenshot(u"issue-list-all"_s);
    }

    void keyboard_leads_from_a_listed_issue_to_its_field()
    {
        IssueListWindow fixture(1);
        QSignalSpy requestSpy(fixture.list, &PlanIssueList::fieldRequested);
        const QList<Issue> issues = fixture.session.issues().ofSettings({u"nodes"_s});
        QVERIFY(!issues.isEmpty());
        QVERIFY(fixture.isActive);
        QVERIFY(fixture.list->accessibleDescription().contains(issues.first().message));
        fixture.list->setFocus();
        QTest::keyClick(fixture.window.windowHandle(), Qt::Key_Tab);
        QTest::keyClick(fixture.window.windowHandle(), Qt::Key_Space);
        QCOMPARE(requestSpy.count(), 1);
        QCOMPARE(requestSpy.first().first().toString(), issues.first().where);
    }

    void fixing_an_issue_from_the_issue_list_is_one_undo_step()
    {
        IssueListWindow fixture(0);
        fixture.session.update(u"x"_s,
                               [](ClusterPlan &plan) { plan.nodes[1].ip = plan.nodes[0].ip; });
        QSignalSpy fixAppliedSpy(fixture.list, &PlanIssueList::fixApplied);
        const QList<QPushButton *> fixButtons =
            fixture.list->findChildren<QPushButton *>(u"fixIssueButton"_s);
        QVERIFY(!fixButtons.isEmpty());
        const ClusterPlan planBefore = fixture.session.plan();
        QTest::mouseClick(fixButtons.first(), Qt::LeftButton);
        QTRY_COMPARE(fixAppliedSpy.count(), 1);
        QVERIFY(fixture.session.plan() != planBefore);
        fixture.session.undoStack().undo();
        QCOMPARE(fixture.session.plan(), planBefore);
    }

    void focus_moves_to_the_next_fix_after_applying_one()
    {
        IssueListWindow fixture(0);
        QVERIFY(fixture.isActive);
        fixture.session.update(u"x"_s, [](ClusterPlan &plan) {
            plan.nodes[1].database = plan.nodes[0].database;
            plan.nodes[3].database = plan.nodes[2].database;
        });
        const auto fixButtons = [&] {
            return fixture.list->findChildren<QPushButton *>(u"fixIssueButton"_s);
        };
        QCOMPARE(fixButtons().size(), 2);
        QSignalSpy fixAppliedSpy(fixture.list, &PlanIssueList::fixApplied);
        fixButtons().first()->setFocus();
        QTest::keyClick(fixture.window.windowHandle(), Qt::Key_Space);
        QTRY_COMPARE(fixButtons().size(), 1);
        QCOMPARE(QApplication::focusWidget(), fixButtons().first());
        QCOMPARE(fixAppliedSpy.count(), 0);
        QTest::keyClick(fixture.window.windowHandle(), Qt::Key_Space);
        QTRY_COMPARE(fixAppliedSpy.count(), 1);
        QVERIFY(fixButtons().isEmpty());
    }

    void popover_traps_tab_and_restores_the_focus()
    {
        QWidget window;
        auto *anchor = new QPushButton(u"Add by range"_s, &window);
        anchor->move(30, 20);
        new QLineEdit(&window);
        auto *popover = new Popover(&window);
        auto *row = new QHBoxLayout(popover->content());
        auto *firstEdit = new QLineEdit;
        auto *secondEdit = new QLineEdit;
        row->addWidget(firstEdit);
        row->addWidget(secondEdit);
        window.resize(700, 300);
        window.show();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        anchor->setFocus();
        popover->openAt(anchor, 400);
        QVERIFY(firstEdit->hasFocus());
        QCOMPARE(popover->y(), anchor->geometry().bottom() + 1);
        QTest::keyClick(firstEdit, Qt::Key_Tab);
        QVERIFY(secondEdit->hasFocus());
        QTest::keyClick(secondEdit, Qt::Key_Tab);
        QVERIFY(firstEdit->hasFocus());
        window.grab().save(u"screenshots/popover.png"_s);
        QTest::keyClick(firstEdit, Qt::Key_Escape);
        QVERIFY(popover->isHidden());
        QVERIFY(anchor->hasFocus());
    }

    void placeholder_of_an_empty_table_covers_its_viewport()
    {
        QTreeView table;
        table.setHeaderHidden(true);
        auto *emptyState =
            new EmptyState(u"server"_s, u"No nodes"_s,
                           u"Add a node for each server of the cluster."_s, table.viewport());
        emptyState->buttons()->addWidget(new QPushButton(u"Add node"_s));
        table.resize(600, 300);
        table.show();
        QVERIFY(QTest::qWaitForWindowExposed(&table));
        QCOMPARE(emptyState->geometry(), table.viewport()->rect());
        table.grab().save(u"screenshots/empty.png"_s);
    }

    void cached_label_height_follows_text_font_and_margins()
    {
        SecondaryLabel label(
            u"One line of text that is broken where there is little room for it"_s);
        QLabel plainLabel(label.text());
        plainLabel.setWordWrap(true);
        constexpr std::array kLabelWidths{90, 300, 90};
        const auto compareHeights = [&] {
            for (const int width : kLabelWidths)
                QCOMPARE(label.heightForWidth(width), plainLabel.heightForWidth(width));
        };
        compareHeights();
        for (QLabel *currentLabel : {static_cast<QLabel *>(&label), &plainLabel})
            currentLabel->setText(currentLabel->text().repeated(3));
        compareHeights();
        for (QLabel *currentLabel : {static_cast<QLabel *>(&label), &plainLabel})
            currentLabel->setFont(scaledFont(currentLabel->font(), 1.5));
        compareHeights();
        for (QLabel *currentLabel : {static_cast<QLabel *>(&label), &plainLabel})
            currentLabel->setContentsMargins(20, 7, 20, 7);
        compareHeights();
    }

    void spinner_icon_rotates()
    {
        StateIcon icon(u"running"_s);
        icon.show();
        QVERIFY(QTest::qWaitForWindowExposed(&icon));
        const int initialAngle = spinnerAngle(&icon);
        QTRY_VERIFY(spinnerAngle(&icon) != initialAngle);
    }
};

const test::Registration<TestWidgets, QApplication> registration;

} // namespace das::tst_widgets

#include "tst_widgets.moc"
