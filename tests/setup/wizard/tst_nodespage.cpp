#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "frame/widgets/checklist.h"
#include "setup/nodes/nodetable.h"
#include "setup/nodes/nodetablemodel.h"
#include "support/resultmacros.h"
#include "support/simulateduser.h"
#include "support/stock.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QDir>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSet>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_nodespage {

class TestNodesPage : public QObject {
    Q_OBJECT

private slots:
    void init() { showNodesPage(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s)); }
    void cleanup() { m_driver.reset(); }

    void only_an_empty_address_cell_has_a_frame()
    {
        auto *table = m_driver->find<NodeTable>(u"nodesTable"_s);
        m_driver->session().update({}, [](ClusterPlan &plan) { plan.nodes[2].ip.clear(); });
        const auto hasFrame = [table](int row) {
            const QRect cell =
                table->visualRect(table->model()->index(row, int(NodeColumn::Address)));
            const QImage top =
                table->viewport()->grab({cell.center().x(), cell.top(), 1, 5}).toImage();
            QSet<QRgb> colours;
            for (int y = 0; y < top.height(); ++y)
                colours.insert(top.pixel(0, y));
            return colours.size() > 1;
        };
        QVERIFY(hasFrame(2));
        QVERIFY(!hasFrame(3));
    }

    void insert_key_adds_a_node_below_the_current_row();
    void shortcuts_duplicate_remove_and_move_nodes();
    void typing_in_a_selection_changes_one_row();
    void leaving_an_editor_unchanged_changes_nothing();
    void space_toggles_the_role_of_one_row();
    void checkbox_click_toggles_the_role_of_one_row();
    void fill_down_copies_or_increments_the_first_value();
    void enter_moves_to_the_cell_below();
    void out_of_range_port_is_kept_and_disables_the_next_button();
    void paste_goes_to_the_editor_of_the_current_cell();
    void selected_cells_are_copied_with_their_titles();
    void dragging_a_row_number_reorders_the_nodes();
    void range_in_a_cell_fills_the_rows_below();
    void delete_clears_a_cell_and_keeps_its_node();
    void row_selection_is_kept_when_switching_table_tabs();
    void database_column_is_shown_only_when_nodes_have_databases();
    void issue_selects_its_cell_and_can_be_fixed();
    void issue_list_leaves_room_for_the_node_table();
    void empty_state_is_shown_only_without_nodes();
    void range_adds_two_hundred_nodes_with_unique_names();

private:
    void showNodesPage(const ClusterPlan &plan)
    {
        m_driver = std::make_unique<test::WizardDriver>(plan);
        m_driver->session().visitedSteps().add(u"nodes"_s);
        m_driver->wizard().goToStep(u"nodes"_s);
        table().setFocus();
    }
    NodeTable &table() { return *m_driver->find<NodeTable>(u"nodesTable"_s); }
    NodeTableModel &model() { return *static_cast<NodeTableModel *>(table().model()); }
    const ClusterPlan &plan() { return m_driver->session().plan(); }
    QUndoStack &undoStack() { return m_driver->session().undoStack(); }
    QStringList nodeIds()
    {
        QStringList nodeIds;
        for (const NodePlan &node : plan().nodes)
            nodeIds.append(node.id);
        return nodeIds;
    }
    /// Replaces the text of the current cell by typing `text`, and presses Enter.
    void typeIntoCurrentCell(const QString &text)
    {
        QTest::keyClick(&table(), text.front().toLatin1()); // The first key opens the editor.
        auto *edit = m_driver->find<QLineEdit>(u"nodeCellEdit"_s);
        QTest::keyClicks(edit, text.sliced(1));
        QTest::keyClick(edit, Qt::Key_Return);
    }
    QPoint cellCenter(int row, NodeColumn column)
    {
        return table().visualRect(model().cell(row, column)).center();
    }

    std::unique_ptr<test::WizardDriver> m_driver;
};

void TestNodesPage::insert_key_adds_a_node_below_the_current_row()
{
    table().goToCell(model().cell(1, NodeColumn::Address));
    QTest::keyClick(&table(), Qt::Key_Insert);
    QCOMPARE(nodeIds().value(2), u"receiver3"_s);
    QCOMPARE(plan().nodes[2].ip, QString());
    QCOMPARE(undoStack().undoText(), u"add node"_s);
    typeIntoCurrentCell(u"10.0.0.7"_s); // The address cell of the new node has the focus.
    QTRY_COMPARE(plan().nodes[2].ip, u"10.0.0.7"_s);
    undoStack().undo();
    undoStack().undo();
    QCOMPARE(plan().nodes.size(), 7);
}

void TestNodesPage::shortcuts_duplicate_remove_and_move_nodes()
{
    table().selectRows({0, 1});
    QTest::keyClick(&table(), Qt::Key_D, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(nodeIds().mid(0, 5), (QStringList{u"receiver1"_s, u"receiver2"_s, u"receiver3"_s,
                                               u"receiver4"_s, u"analyzer1"_s}));
    QCOMPARE(plan().nodes[2].ip, plan().nodes[0].ip);
    QCOMPARE(plan().nodes[2].port, 4001);
    QCOMPARE(table().selectedRows(), (QList<int>{2, 3}));
    QTest::keyClick(&table(), Qt::Key_Up, Qt::AltModifier);
    QCOMPARE(nodeIds().mid(0, 4),
             (QStringList{u"receiver1"_s, u"receiver3"_s, u"receiver4"_s, u"receiver2"_s}));
    QCOMPARE(table().selectedRows(), (QList<int>{1, 2}));
    QTest::keyClick(&table(), Qt::Key_Down, Qt::AltModifier);
    QTest::keyClick(&table(), Qt::Key_Delete);
    QCOMPARE(plan().nodes.size(), 7);
    QCOMPARE(nodeIds().first(), u"receiver1"_s);
    QCOMPARE(undoStack().count(), 4);
}

void TestNodesPage::typing_in_a_selection_changes_one_row()
{
    table().selectRows({2, 3, 4});
    table().selectionModel()->setCurrentIndex(model().cell(2, NodeColumn::Id),
                                              QItemSelectionModel::NoUpdate);
    QTest::keyClick(&table(), Qt::Key_F2);
    auto *edit = m_driver->find<QLineEdit>(u"nodeCellEdit"_s);
    QTest::keyClicks(edit, u"work1"_s);
    QTest::keyClick(edit, Qt::Key_Return);
    QTRY_COMPARE(nodeIds().mid(2, 3), (QStringList{u"work1"_s, u"analyzer2"_s, u"indexer1"_s}));
    QCOMPARE(undoStack().count(), 1);
    QCOMPARE(m_driver->step(), u"nodes"_s); // Enter did not press the Next button.
}

void TestNodesPage::leaving_an_editor_unchanged_changes_nothing()
{
    table().selectRows({0, 1, 2});
    QTest::keyClick(&table(), Qt::Key_F2);
    auto *edit = m_driver->find<QLineEdit>(u"nodeCellEdit"_s);
    QTest::keyClick(edit, Qt::Key_Tab);
    QCOMPARE(undoStack().count(), 0);
}

void TestNodesPage::space_toggles_the_role_of_one_row()
{
    table().selectRows({0, 1, 2});
    table().selectionModel()->setCurrentIndex(model().cell(0, NodeColumn::Indexer),
                                              QItemSelectionModel::NoUpdate);
    QTest::keyClick(&table(), Qt::Key_Space);
    for (int row = 0; row < 3; ++row)
        QCOMPARE(plan().nodes[row].roles.testFlag(Role::Indexer), row == 0);
    QCOMPARE(undoStack().count(), 1);
    QTest::keyClick(&table(), Qt::Key_Space);
    QVERIFY(!plan().nodes[0].roles.testFlag(Role::Indexer));
}

void TestNodesPage::checkbox_click_toggles_the_role_of_one_row()
{
    table().selectRows({3, 4});
    QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, cellCenter(4, NodeColumn::Dashboard));
    QVERIFY(!plan().nodes[3].roles.testFlag(Role::Dashboard));
    QVERIFY(plan().nodes[4].roles.testFlag(Role::Dashboard));
    QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, cellCenter(0, NodeColumn::Analyzer));
    QVERIFY(plan().nodes[0].roles.testFlag(Role::Analyzer));
    QVERIFY(!plan().nodes[0].roles.testFlag(Role::Dashboard));
    QCOMPARE(undoStack().count(), 2);
}

void TestNodesPage::fill_down_copies_or_increments_the_first_value()
{
    table().goToCell(model().cell(2, NodeColumn::Address));
    table().selectionModel()->select(
        QItemSelection(model().cell(2, NodeColumn::Address), model().cell(4, NodeColumn::Address)),
        QItemSelectionModel::Select);
    QTest::keyClick(&table(), Qt::Key_D, Qt::ControlModifier);
    QCOMPARE(plan().nodes[4].ip, u"192.0.2.24"_s);
    m_driver->wizard().findChild<QAction *>(u"repeatFirstValue"_s)->trigger();
    QCOMPARE(plan().nodes[4].ip, u"192.0.2.22"_s);
}

void TestNodesPage::enter_moves_to_the_cell_below()
{
    table().goToCell(model().cell(0, NodeColumn::Address));
    for (const char *address : {"10.0.0.1", "10.0.0.2"}) {
        const int row = table().currentIndex().row();
        typeIntoCurrentCell(QLatin1StringView(address));
        QTRY_COMPARE(table().currentIndex(), model().cell(row + 1, NodeColumn::Address));
    }
    QCOMPARE(plan().nodes[0].ip, u"10.0.0.1"_s);
    QCOMPARE(plan().nodes[1].ip, u"10.0.0.2"_s);
}

void TestNodesPage::out_of_range_port_is_kept_and_disables_the_next_button()
{
    table().goToCell(model().cell(0, NodeColumn::Port));
    typeIntoCurrentCell(u"99999"_s);
    QTRY_COMPARE(plan().nodes[0].port, 99999);
    QVERIFY(!m_driver->isNextEnabled());
}

void TestNodesPage::paste_goes_to_the_editor_of_the_current_cell()
{
    table().goToCell(model().cell(5, NodeColumn::Port));
    QApplication::clipboard()->setText(u"40"_s);
    QTest::keySequence(&table(), QKeySequence::Paste);
    auto *edit = m_driver->find<QLineEdit>(u"nodeCellEdit"_s);
    QCOMPARE(edit->text(), u"40"_s);
    QTest::keySequence(edit, QKeySequence::Paste);
    QTest::keyClick(edit, Qt::Key_Return);
    QTRY_COMPARE(plan().nodes[5].port, 4040);
    QCOMPARE(undoStack().count(), 1);
}

void TestNodesPage::selected_cells_are_copied_with_their_titles()
{
    table().selectionModel()->select(
        QItemSelection(model().cell(1, NodeColumn::Id), model().cell(1, NodeColumn::Receiver)),
        QItemSelectionModel::ClearAndSelect);
    QTest::keyClick(&table(), Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(QApplication::clipboard()->text(),
             u"Node\tAddress\tReceiver\nreceiver2\t192.0.2.21\tyes"_s);
}

void TestNodesPage::dragging_a_row_number_reorders_the_nodes()
{
    QHeaderView *rowHeader = table().verticalHeader();
    const auto rowCenter = [rowHeader](int row) {
        return QPoint(rowHeader->width() / 2,
                      rowHeader->sectionViewportPosition(row) + rowHeader->sectionSize(row) / 2);
    };
    QTest::mousePress(rowHeader->viewport(), Qt::LeftButton, {}, rowCenter(0));
    QTest::mouseMove(rowHeader->viewport(), rowCenter(1));
    QTest::mouseMove(rowHeader->viewport(), rowCenter(3) + QPoint(0, 4));
    QTest::mouseRelease(rowHeader->viewport(), Qt::LeftButton, {}, rowCenter(3) + QPoint(0, 4));
    QCOMPARE(nodeIds().mid(0, 4),
             (QStringList{u"receiver2"_s, u"analyzer1"_s, u"analyzer2"_s, u"receiver1"_s}));
    QCOMPARE(rowHeader->visualIndex(3), 3);
    QCOMPARE(table().selectedRows(), QList<int>{3});
    QCOMPARE(undoStack().count(), 1);
}

void TestNodesPage::range_in_a_cell_fills_the_rows_below()
{
    table().goToCell(model().cell(5, NodeColumn::Address));
    typeIntoCurrentCell(u"10.0.0.[25-27]"_s);
    QTRY_COMPARE(plan().nodes.size(), 8);
    QCOMPARE(plan().nodes[4].ip, u"192.0.2.24"_s);
    for (int i = 0; i < 3; ++i)
        QCOMPARE(plan().nodes[5 + i].ip, u"10.0.0.%1"_s.arg(25 + i));
    QCOMPARE(nodeIds().last(), u"dashboard2"_s);
    QCOMPARE(undoStack().count(), 1);
    QTRY_COMPARE(table().currentIndex(), model().cell(6, NodeColumn::Address));

    table().goToCell(model().cell(0, NodeColumn::Address));
    typeIntoCurrentCell(u"10.0.0.[1-"_s);
    QTRY_VERIFY(!m_driver->isNextEnabled());
    QCOMPARE(plan().nodes[1].ip, u"192.0.2.21"_s);
}

void TestNodesPage::delete_clears_a_cell_and_keeps_its_node()
{
    table().goToCell(model().cell(1, NodeColumn::Address));
    QTest::keyClick(&table(), Qt::Key_Delete);
    QCOMPARE(plan().nodes.size(), 7);
    QCOMPARE(plan().nodes[1].ip, QString());
}

void TestNodesPage::row_selection_is_kept_when_switching_table_tabs()
{
    table().selectRows({2, 3});
    m_driver->click(u"nodeColumnsButton"_s);
    QVERIFY(table().isColumnHidden(int(NodeColumn::Receiver)));
    QVERIFY(!table().isColumnHidden(int(NodeColumn::Port)));
    QCOMPARE(table().selectedRows(), (QList<int>{2, 3}));
    m_driver->click(u"nodeColumnsButton"_s);
    QVERIFY(table().isColumnHidden(int(NodeColumn::Port)));
    QVERIFY(!table().isColumnHidden(int(NodeColumn::Home)));
    QCOMPARE(table().selectedRows(), (QList<int>{2, 3}));
}

void TestNodesPage::database_column_is_shown_only_when_nodes_have_databases()
{
    table().setColumnSet(NodeColumnSet::PortsAndNames);
    const auto isHidden = [this] { return table().isColumnHidden(int(NodeColumn::Database)); };
    QVERIFY(!isHidden());
    m_driver->session().update(u"x"_s, [](ClusterPlan &plan) {
        plan.databases.local.isEmbedded = true;
        for (NodePlan &node : plan.nodes)
            node.database.clear();
    });
    QVERIFY(isHidden());
    QVERIFY(!table().isColumnHidden(int(NodeColumn::HostName)));
    undoStack().undo();
    QVERIFY(!isHidden());
}

void TestNodesPage::issue_selects_its_cell_and_can_be_fixed()
{
    model().setData(model().cell(1, NodeColumn::Database), plan().nodes[0].database);
    m_driver->click(u"goToFieldButton"_s);
    QVERIFY(table().hasFocus());
    QCOMPARE(table().columnSet(), NodeColumnSet::PortsAndNames);
    QCOMPARE(m_driver->find<QPushButton>(u"nodeColumnsButton"_s)->text(),
             u"Show roles and folders"_s);
    QCOMPARE(table().currentIndex(), model().cell(1, NodeColumn::Database));
    QVERIFY(!m_driver->isNextEnabled());
    QPushButton *fixButton = nullptr;
    for (QPushButton *button : m_driver->wizard().findChildren<QPushButton *>())
        if (button->text().startsWith("Use dasreceiver2"_L1) && button->isVisible())
            fixButton = button;
    QVERIFY(fixButton != nullptr);
    fixButton->click();
    QTRY_COMPARE(plan().nodes[1].database, u"dasreceiver2"_s);
    QVERIFY(table().hasFocus());
}

void TestNodesPage::issue_list_leaves_room_for_the_node_table()
{
    const auto *issueList = m_driver->find(u"nodesFindings"_s);
    m_driver->session().update(u"x"_s, [](ClusterPlan &plan) {
        for (NodePlan &node : plan.nodes)
            node.database = u"one"_s;
    });
    m_driver->wizard().resize(m_driver->wizard().minimumSize());
    QCoreApplication::processEvents();
    m_driver->saveScreenshot(u"nodes-findings"_s);
    const int rowHeight = table().verticalHeader()->defaultSectionSize();
    QVERIFY(issueList->isVisible());
    QVERIFY2(table().viewport()->height() >= 6 * rowHeight,
             qPrintable(QString::number(table().viewport()->height() / rowHeight)));
    QCOMPARE(table().verticalScrollBar()->maximum(), 0);
}

void TestNodesPage::empty_state_is_shown_only_without_nodes()
{
    ClusterPlan emptyPlan = samplePlan(Pattern::Custom, u"wso2das-3.0.0"_s);
    emptyPlan.nodes.clear();
    showNodesPage(emptyPlan);
    QCOMPARE(m_driver->wizard().page(u"nodes"_s)->status().summary, u"No nodes"_s);
    auto *addButton = m_driver->find<QPushButton>(u"emptyAddNodeButton"_s);
    QVERIFY(addButton->isVisible());
    QTest::mouseClick(addButton, Qt::LeftButton);
    QCOMPARE(nodeIds(), QStringList{u"node1"_s});
    QVERIFY(!addButton->isVisible());
    QVERIFY(table().hasFocus());
    table().selectRow(0);
    QTest::keyClick(&table(), Qt::Key_Delete);
    QVERIFY(addButton->isVisible());
}

void TestNodesPage::range_adds_two_hundred_nodes_with_unique_names()
{
    table().goToCell(model().cell(6, NodeColumn::Address));
    typeIntoCurrentCell(u"10.0.0.[1-201]"_s);
    QTRY_COMPARE(plan().nodes.size(), 207);
    const QStringList names = nodeIds();
    QCOMPARE(QSet<QString>(names.cbegin(), names.cend()).size(), 207);
}

const test::Registration<TestNodesPage, QApplication> registration;

} // namespace das::tst_nodespage

#include "tst_nodespage.moc"
