#pragma once

#include "nodes/nodecolumns.h"

#include <QTableView>

namespace das {

class NodeDelegate;
class NodeTableModel;

/// The table of nodes: two views of the same rows and the same selection. What the user does to
/// cells and rows is told by signals; the plan is changed elsewhere.
class NodeTable : public QTableView {
    Q_OBJECT

public:
    explicit NodeTable(NodeTableModel &nodes);

    /// Tells what the user does to cells.
    NodeDelegate *cells() const { return m_cells; }
    NodeView view() const { return m_view; }
    void setView(NodeView view);
    /// Hides the columns about which the plan has nothing to say.
    void setUnused(const QList<NodeColumn> &columns);

    /// The rows in which anything is selected, ascending.
    QList<int> selectedRows() const;
    /// Selects whole rows, with the first cell of the first one as the current one.
    void selectRows(const QList<int> &rows);
    /// Makes one cell the selection, in the view that has it.
    void goTo(const QModelIndex &cell);
    /// The column of the current cell; Node if there is none.
    NodeColumn currentColumn() const;
    /// The selected cells that are shown, separated by tabs, below the titles of their columns.
    QString selectedText() const;

signals:
    /// The user dragged a row by its number.
    void rowDragged(int from, int to);
    void viewChanged(NodeView view);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    /// Enter goes on with the cell below, as in a spreadsheet.
    void closeEditor(QWidget *editor, QAbstractItemDelegate::EndEditHint hint) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    QItemSelectionModel::SelectionFlags
    selectionCommand(const QModelIndex &index, const QEvent *event = nullptr) const override;

private:
    void buildHeaders();
    void applyGrid();
    void applyPalette();
    /// Those of the view that this plan has a use for.
    QList<NodeColumn> usedColumns() const;
    void showColumns();
    void sizeColumns();
    int widthOf(NodeColumn column) const;
    void putBack(int logical, int from, int to);

    NodeTableModel &m_nodes;
    NodeDelegate *m_cells;
    NodeView m_view = NodeView::RolesAndPorts;
    QList<NodeColumn> m_unused;
};

} // namespace das
