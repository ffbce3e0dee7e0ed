#pragma once

#include "frame/widgets/plantable.h"
#include "setup/nodes/nodecolumns.h"

namespace das {

class NodeDelegate;
class NodeTableModel;
class PlanSession;

/// The table view of the Nodes page. It shows one of two sets of columns (NodeColumnSet) over the
/// same rows and selection. It reports edits through signals, and NodeActions changes the plan.
class NodeTable : public PlanTable {
    Q_OBJECT

public:
    NodeTable(PlanSession &session, NodeTableModel &nodes);

    /// Returns the delegate, whose signals report the user's cell edits.
    NodeDelegate *nodeDelegate() const { return m_delegate; }
    NodeColumnSet columnSet() const { return m_columnSet; }
    void setColumnSet(NodeColumnSet columnSet);
    /// Hides the table columns in `columns` and shows all others again. Use it for columns whose
    /// settings do not apply to the current plan.
    void setInapplicableColumns(const QList<NodeColumn> &columns);

    /// Returns the rows that contain a selected cell, in ascending order.
    QList<int> selectedRows() const;
    /// Selects entire rows and makes the first cell of the first row current. Does nothing if
    /// `rows` is empty.
    void selectRows(const QList<int> &rows);
    /// Selects `cell` and scrolls to it, switching to the column set that contains its column.
    void goToCell(const QModelIndex &cell);
    /// Returns the column of the current cell, or NodeColumn::Id if there is no current cell.
    NodeColumn currentColumn() const;
    /// Returns the selected cells of the current column set as tab-separated text. If several
    /// columns are selected, the first line holds the column titles.
    QString selectedText() const;

    /// Returns a size in which all rows fit, or else the text of the empty table.
    QSize sizeHint() const override;

signals:
    /// Emitted when the user drags a row header to a new position.
    void rowDragged(int from, int to);
    void columnSetChanged(NodeColumnSet columnSet);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void buildHeaders();
    void updateHeaderWidths();
    /// Returns the columns of the current column set, except those hidden by
    /// setInapplicableColumns().
    QList<NodeColumn> shownColumns() const;
    void updateColumnVisibility();
    void updateColumnWidths();
    int preferredWidth(NodeColumn column) const;
    void onRowHeaderDragged(int logicalIndex, int from, int to);

    NodeTableModel &m_model;
    NodeDelegate *m_delegate;
    NodeColumnSet m_columnSet = NodeColumnSet::RolesAndFolders;
    QList<NodeColumn> m_inapplicableColumns;
};

} // namespace das
