#include "nodes/nodetable.h"

#include "nodes/nodedelegate.h"
#include "nodes/nodetablemodel.h"
#include "widgets/controls.h"
#include "widgets/plantable.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QScrollBar>
#include <QSet>
#include <QSignalBlocker>

#include <utility>

namespace das {

namespace {

bool canHaveIcon(NodeColumn column)
{
    // Names are of any length: there the icon costs a few letters, and the home keeps its room.
    return column == NodeColumn::Address || column == NodeColumn::Port;
}

} // namespace

NodeTable::NodeTable(NodeTableModel &nodes) : m_nodes(nodes), m_cells(new NodeDelegate(this))
{
    setObjectName(u"nodesTable"_s);
    setAccessibleName(tr("Nodes"));
    setModel(&nodes);
    setShowGrid(false);
    setAlternatingRowColors(true);
    setWordWrap(false);
    setSelectionMode(ExtendedSelection);
    setEditTriggers(DoubleClicked | EditKeyPressed | AnyKeyPressed);
    setTabKeyNavigation(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setItemDelegate(m_cells);
    buildHeaders();
    connect(&nodes, &QAbstractItemModel::dataChanged, this, [this] {
        if (m_view == NodeView::NamesAndFolders)
            sizeColumns();
    });
    followItemViewPalette(*this);
    applyPalette();
    applyGrid();
    showColumns();
}

void NodeTable::setView(NodeView view)
{
    if (view == m_view)
        return;
    m_view = view;
    const int row = currentIndex().row();
    const QList<int> rows = selectedRows();
    showColumns();
    // The same rows stay selected; the current cell is one that can be seen.
    if (row >= 0 && isColumnHidden(currentIndex().column())) {
        if (rows.size() > 1)
            selectRows(rows);
        else
            setCurrentIndex(m_nodes.cell(row, NodeColumn::Id));
    }
    emit viewChanged(view);
}

void NodeTable::setUnused(const QList<NodeColumn> &columns)
{
    if (std::exchange(m_unused, columns) != columns)
        showColumns();
}

QList<int> NodeTable::selectedRows() const
{
    QSet<int> rows;
    for (const QItemSelectionRange &range : selectionModel()->selection())
        for (int row = range.top(); row <= range.bottom(); ++row)
            rows.insert(row);
    QList<int> ascending(rows.cbegin(), rows.cend());
    std::ranges::sort(ascending);
    return ascending;
}

void NodeTable::selectRows(const QList<int> &rows)
{
    if (rows.isEmpty())
        return;
    QItemSelection selection;
    for (const int row : rows)
        selection.select(m_nodes.index(row, 0), m_nodes.index(row, kNodeColumnCount - 1));
    scrollTo(m_nodes.cell(rows.last(), NodeColumn::Id));
    selectionModel()->setCurrentIndex(m_nodes.cell(rows.first(), NodeColumn::Id),
                                      QItemSelectionModel::NoUpdate);
    selectionModel()->select(selection, QItemSelectionModel::ClearAndSelect);
}

void NodeTable::goTo(const QModelIndex &cell)
{
    if (!cell.isValid())
        return;
    const NodeColumn column = NodeTableModel::columnAt(cell.column());
    if (!columnsOf(m_view).contains(column))
        setView(m_view == NodeView::RolesAndPorts ? NodeView::NamesAndFolders
                                                  : NodeView::RolesAndPorts);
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
    QList<NodeColumn> columns = usedColumns();
    const auto isSelected = [this](int row, NodeColumn column) {
        return selectionModel()->isSelected(m_nodes.cell(row, column));
    };
    columns.removeIf([&](NodeColumn column) {
        return std::ranges::none_of(rows, [&](int row) { return isSelected(row, column); });
    });
    QStringList lines;
    const auto add = [&](const auto &textOf) {
        QStringList cells;
        std::ranges::transform(columns, std::back_inserter(cells), textOf);
        lines.append(cells.join(u'\t'));
    };
    if (columns.size() > 1)
        add(columnTitle); // which tells where they belong
    for (const int row : rows) {
        add([&](NodeColumn column) {
            const QModelIndex cell = m_nodes.cell(row, column);
            if (!isSelected(row, column))
                return QString();
            const bool isTicked = cell.data(Qt::CheckStateRole).toInt() == Qt::Checked;
            return roleOf(column) ? (isTicked ? u"yes"_s : u"no"_s) : cell.data().toString();
        });
    }
    return lines.join(u'\n');
}

void NodeTable::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && selectionModel()->hasSelection()) {
        clearSelection();
        setCurrentIndex({});
        event->accept();
        return;
    }
    QTableView::keyPressEvent(event);
}

void NodeTable::closeEditor(QWidget *editor, QAbstractItemDelegate::EndEditHint hint)
{
    QTableView::closeEditor(editor, hint);
    // What was typed into several rows can be typed into them again.
    if (hint == QAbstractItemDelegate::SubmitModelCache && selectedRows().size() < 2)
        setCurrentIndex(moveCursor(MoveDown, Qt::NoModifier));
}

void NodeTable::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    sizeColumns();
}

void NodeTable::changeEvent(QEvent *event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        applyGrid();
    if (event->type() == QEvent::PaletteChange)
        applyPalette();
}

void NodeTable::focusInEvent(QFocusEvent *event)
{
    QTableView::focusInEvent(event);
    // Tab into the table shows where one is.
    if (!currentIndex().isValid() && event->reason() != Qt::MouseFocusReason)
        setCurrentIndex(m_nodes.index(0, 0));
}

QItemSelectionModel::SelectionFlags NodeTable::selectionCommand(const QModelIndex &index,
                                                                const QEvent *event) const
{
    // A click on a box in one of several selected rows is meant for all of them.
    const bool isMouse = event != nullptr && (event->type() == QEvent::MouseButtonPress ||
                                              event->type() == QEvent::MouseButtonRelease);
    if (isMouse && index.isValid() && roleOf(NodeTableModel::columnAt(index.column()))) {
        const auto *mouse = static_cast<const QMouseEvent *>(event);
        const QList<int> rows = selectedRows();
        if (mouse->modifiers() == Qt::NoModifier && rows.size() > 1 && rows.contains(index.row()))
            return QItemSelectionModel::NoUpdate;
    }
    return QTableView::selectionCommand(index, event);
}

void NodeTable::buildHeaders()
{
    QHeaderView *columns = horizontalHeader();
    columns->setHighlightSections(false);
    columns->setSectionsMovable(false);
    columns->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    QHeaderView *rows = verticalHeader();
    rows->setHighlightSections(false);
    rows->setSectionsClickable(true);
    rows->setSectionsMovable(true);
    rows->setSectionResizeMode(QHeaderView::Fixed);
    rows->setToolTip(tr("Drag a number to move its row"));
    connect(rows, &QHeaderView::sectionMoved, this, &NodeTable::putBack);
}

void NodeTable::putBack(int /*logical*/, int from, int to)
{
    // The plan's order changes, not the header's.
    {
        const QSignalBlocker blocker(verticalHeader());
        verticalHeader()->moveSection(to, from);
    }
    emit rowDragged(from, to);
}

void NodeTable::applyGrid()
{
    const int height = Grid(this).g(5.0 / 3);
    verticalHeader()->setMinimumSectionSize(height);
    verticalHeader()->setDefaultSectionSize(height);
    verticalHeader()->setFixedWidth(Grid(this).g(2));
    horizontalHeader()->setFixedHeight(height);
    horizontalHeader()->setTextElideMode(Qt::ElideRight);
    horizontalHeader()->setMinimumSectionSize(Grid(this).g(2));
    sizeColumns();
}

void NodeTable::applyPalette()
{
    // The empty end of a row header is painted in its Window role.
    QPalette rows = QApplication::palette();
    rows.setColor(QPalette::Window, rows.color(QPalette::Active, QPalette::Base));
    verticalHeader()->setPalette(rows);
    horizontalHeader()->setPalette(QApplication::palette());
}

QList<NodeColumn> NodeTable::usedColumns() const
{
    QList<NodeColumn> columns = columnsOf(m_view);
    columns.removeIf([this](NodeColumn column) { return m_unused.contains(column); });
    return columns;
}

void NodeTable::showColumns()
{
    const QList<NodeColumn> shown = usedColumns();
    for (int column = 0; column < kNodeColumnCount; ++column)
        setColumnHidden(column, !shown.contains(NodeTableModel::columnAt(column)));
    sizeColumns();
}

void NodeTable::sizeColumns()
{
    if (m_view == NodeView::RolesAndPorts) {
        int needed = 0;
        for (const NodeColumn column : columnsOf(m_view))
            needed += widthOf(column);
        setColumnHidden(static_cast<int>(NodeColumn::Https), needed > viewport()->width());
    }
    shareColumns(*this, [this](int column) { return widthOf(NodeTableModel::columnAt(column)); });
}

int NodeTable::widthOf(NodeColumn column) const
{
    const QFontMetrics metrics(font());
    const int text = std::max(metrics.horizontalAdvance(columnTitle(column)),
                              metrics.horizontalAdvance(columnSample(column)) +
                                  (canHaveIcon(column) ? NodeDelegate::issueWidth(font()) : 0));
    const int wanted = text + Grid(font()).g(2.0 / 3) + 4;
    // Names and folders are as long as they are.
    return m_view == NodeView::RolesAndPorts
               ? wanted
               : std::max(wanted, sizeHintForColumn(static_cast<int>(column)));
}

} // namespace das
