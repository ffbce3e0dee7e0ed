#include "setup/nodes/nodeactions.h"

#include "frame/look/icons.h"
#include "frame/widgets/controls.h"
#include "setup/nodes/nodedelegate.h"
#include "setup/nodes/nodetable.h"
#include "setup/nodes/nodetablemodel.h"

#include <QApplication>
#include <QClipboard>

namespace das {

NodeActions::NodeActions(PlanSession &session, NodeTableModel &model, NodeTable &table)
    : QObject(&table),
      m_session(session),
      m_model(model),
      m_table(table),
      m_addNodeAction(createAction(tr("&Add node"), u"add"_s, u"addNode"_s, Qt::Key_Insert,
                                   [this] { addNodeBelowSelection(); })),
      m_duplicateAction(
          createAction(tr("Duplicate the selected nodes"), u"duplicate"_s, u"duplicateNodes"_s,
                       QKeyCombination(Qt::ControlModifier | Qt::ShiftModifier, Qt::Key_D),
                       [this] { duplicateSelectedNodes(); })),
      m_removeAction(createAction(tr("Remove the selected nodes"), u"remove"_s, u"removeNodes"_s,
                                  QKeyCombination(Qt::ControlModifier, Qt::Key_Minus),
                                  [this] { removeSelectedNodes(); })),
      m_fillSeriesAction(createAction(tr("Fill series"), u"fill"_s, u"fillDown"_s,
                                      QKeyCombination(Qt::ControlModifier, Qt::Key_D),
                                      [this] { fillDown(false); }))
{
    createAction(tr("Move up"), u"up"_s, u"moveNodesUp"_s,
                 QKeyCombination(Qt::AltModifier, Qt::Key_Up), [this] { moveSelectedNodes(-1); });
    createAction(tr("Move down"), u"down"_s, u"moveNodesDown"_s,
                 QKeyCombination(Qt::AltModifier, Qt::Key_Down), [this] { moveSelectedNodes(1); });
    createAction(tr("Remove the selected nodes, or clear the selected cells"), u"remove"_s,
                 u"deleteSelection"_s, Qt::Key_Delete, [this] { deleteSelection(); });
    createAction(tr("Copy the selected cells"), u"copy"_s, u"copyCells"_s, QKeySequence::Copy,
                 [this] { copy(); });
    connect(table.nodeDelegate(), &NodeDelegate::textEdited, this,
            &NodeActions::applyEditedCellText);
    connect(table.nodeDelegate(), &NodeDelegate::roleToggled, this, &NodeActions::toggleRole);
    connect(&table, &NodeTable::rowDragged, this, &NodeActions::moveRow);
    connect(table.selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &NodeActions::updateActionsEnabled);
    updateActionsEnabled();
}

QAction *NodeActions::createAction(const QString &text, const QString &iconName,
                                   const QString &objectName, const QKeySequence &shortcut,
                                   const std::function<void()> &handler)
{
    auto *action = new QAction(icon(iconName), text, this);
    action->setObjectName(objectName);
    action->setShortcut(shortcut);
    // Limit the shortcut to the table, so that keys such as Delete still edit text in line edits.
    action->setShortcutContext(Qt::WidgetShortcut);
    const QString textWithoutMnemonic = withoutMnemonic(text);
    action->setToolTip(
        u"%1 (%2)"_s.arg(textWithoutMnemonic, shortcut.toString(QKeySequence::NativeText)));
    m_table.addAction(action);
    connect(action, &QAction::triggered, this, handler);
    return action;
}

void NodeActions::updateActionsEnabled()
{
    const QList<int> rows = m_table.selectedRows();
    const auto count = static_cast<int>(rows.size());
    m_duplicateAction->setEnabled(count > 0);
    m_removeAction->setEnabled(count > 0);
    m_fillSeriesAction->setEnabled(count > 1);
}

void NodeActions::addNodeBelowSelection()
{
    const QList<int> rows = m_table.selectedRows();
    const int lastSelectedRow = rows.isEmpty() ? -1 : rows.last();
    int addedRow = -1;
    m_session.update(tr("add node"), [&](ClusterPlan &plan) {
        addedRow = addNode(plan, m_session.profile(), lastSelectedRow);
    });
    m_table.setFocus(Qt::OtherFocusReason);
    m_table.goToCell(m_model.cell(addedRow, NodeColumn::Address));
}

void NodeActions::duplicateSelectedNodes()
{
    const QList<int> rows = m_table.selectedRows();
    const auto count = static_cast<int>(rows.size());
    QList<int> addedRows;
    m_session.update(tr("duplicate %n nodes", nullptr, count), [&](ClusterPlan &plan) {
        addedRows = duplicateRows(plan, m_session.profile(), rows);
    });
    m_table.selectRows(addedRows);
}

void NodeActions::removeSelectedNodes()
{
    const QList<int> rows = m_table.selectedRows();
    if (rows.isEmpty())
        return;
    const auto count = static_cast<int>(rows.size());
    m_session.update(count == 1 ? tr("remove %1").arg(m_session.plan().nodes[rows.first()].id)
                                : tr("remove %n nodes", nullptr, count),
                     [&rows](ClusterPlan &plan) { removeRows(plan, rows); });
    if (m_model.rowCount() > 0)
        m_table.selectRows({std::min(rows.first(), m_model.rowCount() - 1)});
    updateActionsEnabled();
}

void NodeActions::deleteSelection()
{
    const QList<int> rows = m_table.selectedRows();
    const QItemSelectionModel *selection = m_table.selectionModel();
    if (std::ranges::all_of(rows, [selection](int row) { return selection->isRowSelected(row); }))
        return removeSelectedNodes();
    m_session.update(undoTextForEdit(rows), [selection](ClusterPlan &plan) {
        for (const QModelIndex &cell : selection->selectedIndexes())
            setCell(plan, cell.row(), NodeTableModel::columnAt(cell.column()), {});
    });
}

void NodeActions::moveSelectedNodes(int direction)
{
    const QList<int> rows = m_table.selectedRows();
    if (rows.isEmpty())
        return;
    const auto count = static_cast<int>(rows.size());
    m_session.update(count == 1 ? tr("move %1").arg(m_session.plan().nodes[rows.first()].id)
                                : tr("move %n nodes", nullptr, count),
                     [&](ClusterPlan &plan) { moveRowsOneStep(plan, rows, direction); });
    // The selection has moved with the rows, so scroll to keep it visible.
    m_table.scrollTo(m_table.currentIndex());
    updateActionsEnabled();
}

void NodeActions::moveRow(int from, int to)
{
    m_session.update(tr("move %1").arg(m_session.plan().nodes[from].id),
                     [from, to](ClusterPlan &plan) { plan.nodes.move(from, to); });
    m_table.selectRows({to});
}

void NodeActions::fillDown(bool shouldRepeatFirstValue)
{
    const QList<int> rows = m_table.selectedRows();
    const NodeColumn column = m_table.currentColumn();
    if (rows.size() > 1)
        m_session.update(tr("fill series"), [&](ClusterPlan &plan) {
            das::fillDown(plan, rows, column, shouldRepeatFirstValue);
        });
}

void NodeActions::copy()
{
    if (const QString text = m_table.selectedText(); !text.isEmpty())
        QApplication::clipboard()->setText(text);
}

void NodeActions::applyEditedCellText(int row, NodeColumn column, const QString &text)
{
    if (const QStringList values = expandCellRange(column, text); values.size() > 1)
        return m_session.update(tr("fill series"), [&](ClusterPlan &plan) {
            writeValuesDownColumn(plan, m_session.profile(), row, column, values);
        });
    m_session.update(undoTextForEdit({row}),
                     [&](ClusterPlan &plan) { setCell(plan, row, column, text); });
}

void NodeActions::toggleRole(int row, Role role)
{
    m_session.update(undoTextForEdit({row}),
                     [&](ClusterPlan &plan) { plan.nodes[row].roles ^= role; });
}

QString NodeActions::undoTextForEdit(const QList<int> &rows) const
{
    return rows.size() == 1 ? tr("change of %1").arg(m_session.plan().nodes[rows.first()].id)
                            : tr("change of %n nodes", nullptr, static_cast<int>(rows.size()));
}

} // namespace das
