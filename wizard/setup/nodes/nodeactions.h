#pragma once

#include "frame/session/plansession.h"
#include "setup/nodes/nodeedits.h"

#include <QAction>
#include <QObject>

#include <functional>

namespace das {

class NodeTable;
class NodeTableModel;

/// Provides the editing commands of the node table. Each command is one undo step and leaves the
/// affected rows selected.
class NodeActions : public QObject {
    Q_OBJECT

public:
    NodeActions(PlanSession &session, NodeTableModel &model, NodeTable &table);

    QAction *addNodeAction() const { return m_addNodeAction; }
    /// Returns the actions that work on the selected rows: duplicate and remove.
    QList<QAction *> actionsOnSelectedRows() const { return {m_duplicateAction, m_removeAction}; }
    QAction *fillSeriesAction() const { return m_fillSeriesAction; }

    /// Fills the current column downwards through the selected rows, as a spreadsheet does: "das1"
    /// continues as "das2", "das3". If `shouldRepeatFirstValue` is true, every row gets the first
    /// value.
    void fillDown(bool shouldRepeatFirstValue);
    void updateActionsEnabled();

private:
    QAction *createAction(const QString &text, const QString &iconName, const QString &objectName,
                          const QKeySequence &shortcut, const std::function<void()> &handler);
    void addNodeBelowSelection();
    void duplicateSelectedNodes();
    void removeSelectedNodes();
    /// Handles the Delete key. If whole rows are selected, their nodes are removed. Otherwise, the
    /// selected cells are cleared.
    void deleteSelection();
    /// Moves the selected rows up by one row if `direction` is -1, or down if it is 1.
    void moveSelectedNodes(int direction);
    void copy();
    void moveRow(int from, int to);
    void applyEditedCellText(int row, NodeColumn column, const QString &text);
    void toggleRole(int row, Role role);
    QString undoTextForEdit(const QList<int> &rows) const;

    PlanSession &m_session;
    NodeTableModel &m_model;
    NodeTable &m_table;
    QAction *m_addNodeAction;
    QAction *m_duplicateAction;
    QAction *m_removeAction;
    QAction *m_fillSeriesAction;
};

} // namespace das
