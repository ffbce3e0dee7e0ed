#pragma once

#include "nodes/nodeedits.h"
#include "nodes/nodepaste.h"
#include "session/plansession.h"

#include <QAction>
#include <QObject>

#include <functional>

namespace das {

class NodeTable;
class NodeTableModel;

/// What can be done to the table of nodes: each is one undo step, and leaves the selection on what
/// it changed.
class NodeActions : public QObject {
    Q_OBJECT

public:
    NodeActions(PlanSession &session, NodeTableModel &model, NodeTable &table);

    QAction *add() const { return m_add; }
    QAction *addByRange() const { return m_addByRange; }
    QList<QAction *> ofRows() const { return {m_duplicate, m_remove, m_moveUp, m_moveDown}; }
    QAction *fill() const { return m_fill; }
    QAction *pasteRows() const { return m_paste; }

    void addNodes(const QList<NodePlan> &nodes);
    /// With `copyOnly` nothing counts up.
    void fillDown(bool copyOnly);
    void putNodes(const QList<PastedNode> &nodes);
    void refresh();

signals:
    /// Rows were copied elsewhere; where they go is to be chosen.
    void rowsPasted(const QList<QStringList> &cells);

private:
    QAction *action(const QString &text, const QString &iconName, const QString &name,
                    const QKeySequence &keys, const std::function<void()> &act);
    void addNodeBelow();
    void duplicateSelected();
    void removeSelected();
    void shiftSelected(int step);
    void paste();
    void copy();
    void moveRow(int from, int to);
    void setTyped(int row, NodeColumn column, const QString &text);
    void toggle(int row, NodeColumn column);
    /// The selected rows if `row` is one of them, else only that one.
    QList<int> rowsWith(int row) const;
    QString changeOf(const QList<int> &rows) const;

    PlanSession &m_session;
    NodeTableModel &m_model;
    NodeTable &m_table;
    QAction *m_add;
    QAction *m_addByRange;
    QAction *m_duplicate;
    QAction *m_remove;
    QAction *m_moveUp;
    QAction *m_moveDown;
    QAction *m_fill;
    QAction *m_paste;
};

} // namespace das
