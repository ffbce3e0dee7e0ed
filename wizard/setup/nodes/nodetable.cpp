#include "setup/nodes/nodetable.h"

#include "frame/widgets/controls.h"
#include "setup/nodes/nodedelegate.h"
#include "setup/nodes/nodetablemodel.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QSet>
#include <QSignalBlocker>
#include <QTimer>

#include <utility>

namespace das {

namespace {

bool needsSpaceForIssueIcon(NodeColumn column)
{
    // Only the address and port columns reserve extra width for an error or warning icon. In the
    // other columns, the icon takes its space from the text.
    return column == NodeColumn::Address || column == NodeColumn::Port;
}

} // namespace

NodeTable::NodeTable(PlanSession &session, NodeTableModel &nodes)
    : PlanTable(u"nodesTable"_s),
      m_model(nodes),
      m_delegate(new NodeDelegate(session, this))
{
    setAccessibleName(tr("Nodes"));
    setModel(&nodes);
    setCornerButtonEnabled(true);
    setVisibleRowRange(1);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSelectionBehavior(SelectItems);
    setSelectionMode(ExtendedSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setItemDelegate(m_delegate);
    buildHeaders();
    // One edit can change many rows, so the columns are measured once, afterwards.
    auto *measureTimer = new QTimer(this);
    measureTimer->setSingleShot(true);
    connect(measureTimer, &QTimer::timeout, this, &NodeTable::updateColumnWidths);
    connect(&nodes, &QAbstractItemModel::dataChanged, measureTimer, qOverload<>(&QTimer::start));
    updateHeaderWidths();
    updateColumnVisibility();
}

void NodeTable::setColumnSet(NodeColumnSet columnSet)
{
    if (columnSet == m_columnSet)
        return;
    m_columnSet = columnSet;
    const int row = currentIndex().row();
    const QList<int> rows = selectedRows();
    updateColumnVisibility();
    // The switch may have hidden the column of the current cell. In that case, make the ID cell
    // current and keep the same rows selected.
    if (row >= 0 && isColumnHidden(currentIndex().column())) {
        if (rows.size() > 1)
            selectRows(rows);
        else
            setCurrentIndex(m_model.cell(row, NodeColumn::Id));
    }
    emit columnSetChanged(columnSet);
}

void NodeTable::setInapplicableColumns(const QList<NodeColumn> &columns)
{
    if (std::exchange(m_inapplicableColumns, columns) != columns)
        updateColumnVisibility();
}

QList<int> NodeTable::selectedRows() const
{
    QSet<int> rows;
    for (const QItemSelectionRange &range : selectionModel()->selection())
        for (int row = range.top(); row <= range.bottom(); ++row)
            rows.insert(row);
    QList<int> sortedRows(rows.cbegin(), rows.cend());
    std::ranges::sort(sortedRows);
    return sortedRows;
}

void NodeTable::selectRows(const QList<int> &rows)
{
    if (rows.isEmpty())
        return;
    QItemSelection selection;
    for (const int row : rows)
        selection.select(m_model.index(row, 0), m_model.index(row, kNodeColumnCount - 1));
    scrollTo(m_model.cell(rows.last(), NodeColumn::Id));
    selectionModel()->setCurrentIndex(m_model.cell(rows.first(), NodeColumn::Id),
                                      QItemSelectionModel::NoUpdate);
    selectionModel()->select(selection, QItemSelectionModel::ClearAndSelect);
}

void NodeTable::goToCell(const QModelIndex &cell)
{
    if (!cell.isValid())
        return;
    const NodeColumn column = NodeTableModel::columnAt(cell.column());
    if (!columnsInSet(m_columnSet).contains(column))
        setColumnSet(m_columnSet == NodeColumnSet::RolesAndFolders
                         ? NodeColumnSet::PortsAndNames
                         : NodeColumnSet::RolesAndFolders);
    setCurrentIndex(cell);
    scrollTo(cell);
}

NodeColumn NodeTable::currentColumn() const
{
    return currentIndex().isValid() ? NodeTableModel::columnAt(currentIndex().column())
                                    : NodeColumn::Id;
}

QString NodeTable::selectedText() const
{
    const QList<int> rows = selectedRows();
    QList<NodeColumn> columns = shownColumns();
    const auto isSelected = [this](int row, NodeColumn column) {
        return selectionModel()->isSelected(m_model.cell(row, column));
    };
    columns.removeIf([&](NodeColumn column) {
        return std::ranges::none_of(rows, [&](int row) { return isSelected(row, column); });
    });
    QStringList lines;
    const auto appendTabSeparatedLine = [&](const auto &textForColumn) {
        QStringList cells;
        std::ranges::transform(columns, std::back_inserter(cells), textForColumn);
        lines.append(cells.join(u'\t'));
    };
    if (columns.size() > 1)
        appendTabSeparatedLine(columnTitle);
    for (const int row : rows) {
        appendTabSeparatedLine([&](NodeColumn column) {
            const QModelIndex cell = m_model.cell(row, column);
            if (!isSelected(row, column))
                return QString();
            const bool isChecked = cell.data(Qt::CheckStateRole).toInt() == Qt::Checked;
            return roleForColumn(column) ? (isChecked ? u"yes"_s : u"no"_s)
                                         : cell.data().toString();
        });
    }
    return lines.join(u'\n');
}

QSize NodeTable::sizeHint() const
{
    constexpr int kRowsForEmptyState = 6;
    const int rows = m_model.rowCount() == 0 ? kRowsForEmptyState : m_model.rowCount();
    return {Grid(this).chars(30), (1 + rows) * Grid(this).controlHeight() + 2 * frameWidth()};
}

void NodeTable::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && selectionModel()->hasSelection()) {
        clearSelection();
        setCurrentIndex({});
        event->accept();
        return;
    }
    // Paste opens the editor of the current cell and goes to it, as a typed character does.
    if (event->matches(QKeySequence::Paste) && edit(currentIndex(), AnyKeyPressed, event))
        return event->accept();
    PlanTable::keyPressEvent(event);
}

void NodeTable::resizeEvent(QResizeEvent *event)
{
    PlanTable::resizeEvent(event);
    updateColumnWidths();
}

void NodeTable::changeEvent(QEvent *event)
{
    PlanTable::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        updateHeaderWidths();
}

void NodeTable::buildHeaders()
{
    QHeaderView *columnHeader = horizontalHeader();
    columnHeader->setSectionsClickable(true);
    columnHeader->setStretchLastSection(false);
    QHeaderView *rowHeader = verticalHeader();
    rowHeader->show();
    rowHeader->setHighlightSections(false);
    rowHeader->setSectionsClickable(true);
    rowHeader->setSectionsMovable(true);
    rowHeader->setSectionResizeMode(QHeaderView::Fixed);
    rowHeader->setToolTip(tr("Drag here to move the row"));
    connect(rowHeader, &QHeaderView::sectionMoved, this, &NodeTable::onRowHeaderDragged);
}

void NodeTable::onRowHeaderDragged(int /*logicalIndex*/, int from, int to)
{
    // Revert the move that QHeaderView has just made. The receiver of rowDragged() reorders the
    // nodes in the plan, so the row would otherwise move twice.
    {
        const QSignalBlocker blocker(verticalHeader());
        verticalHeader()->moveSection(to, from);
    }
    emit rowDragged(from, to);
}

void NodeTable::updateHeaderWidths()
{
    verticalHeader()->setFixedWidth(Grid(this).lines(2));
    horizontalHeader()->setTextElideMode(Qt::ElideRight);
    horizontalHeader()->setMinimumSectionSize(Grid(this).lines(2));
    updateColumnWidths();
}

QList<NodeColumn> NodeTable::shownColumns() const
{
    QList<NodeColumn> columns = columnsInSet(m_columnSet);
    columns.removeIf([this](NodeColumn column) { return m_inapplicableColumns.contains(column); });
    return columns;
}

void NodeTable::updateColumnVisibility()
{
    const QList<NodeColumn> visibleColumns = shownColumns();
    for (int column = 0; column < kNodeColumnCount; ++column)
        setColumnHidden(column, !visibleColumns.contains(NodeTableModel::columnAt(column)));
    updateColumnWidths();
}

void NodeTable::updateColumnWidths()
{
    if (m_columnSet == NodeColumnSet::PortsAndNames) {
        int neededWidth = 0;
        for (const NodeColumn column : shownColumns())
            neededWidth += preferredWidth(column);
        setColumnHidden(static_cast<int>(NodeColumn::HttpsPort), neededWidth > viewport()->width());
    }
    distributeColumnWidths(
        *this, [this](int column) { return preferredWidth(NodeTableModel::columnAt(column)); });
}

int NodeTable::preferredWidth(NodeColumn column) const
{
    const QFontMetrics metrics(font());
    const int textWidth =
        std::max(metrics.horizontalAdvance(columnTitle(column)),
                 metrics.horizontalAdvance(sampleTextForColumnWidth(column)) +
                     (needsSpaceForIssueIcon(column) ? NodeDelegate::issueIconWidth(font()) : 0));
    const int padding = Grid(font()).lines(2.0 / 3) + 4;
    // The host check has a fixed width, so that no column moves when its results arrive.
    if (column == NodeColumn::HostCheck)
        return Grid(font()).lines(10.5);
    // Columns of names and paths grow to fit their content.
    int contentWidth = 0;
    if (isNameOrPathColumn(column)) {
        for (int row = 0; row < m_model.rowCount(); ++row)
            contentWidth =
                std::max(contentWidth,
                         metrics.horizontalAdvance(m_model.cell(row, column).data().toString()));
    }
    return std::max(textWidth, contentWidth) + padding;
}

} // namespace das
