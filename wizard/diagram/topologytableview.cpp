#include "diagram/topologytableview.h"

#include "look/icons.h"
#include "topology/primitives.h"
#include "widgets/controls.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QStandardItemModel>

#include <algorithm>

namespace das {

namespace {

constexpr int kBoxRole = Qt::UserRole;

/// Empty for a group.
QString boxIdAt(const QModelIndex &index)
{
    return index.siblingAtColumn(TopologyTableView::Name).data(kBoxRole).toString();
}

QIcon iconOf(const TopologyRow &row)
{
    if (row.state.isEmpty())
        return {};
    return icon(markIcon(row.mark == Mark::None ? Mark::Passed : row.mark));
}

} // namespace

TopologyTableView::TopologyTableView(QWidget *parent)
    : QTreeView(parent),
      m_model(new QStandardItemModel(this))
{
    m_model->setHorizontalHeaderLabels(
        {tr("Name"), tr("Address"), tr("Ports"), tr("Connects to"), tr("State"), tr("Issue")});
    setModel(m_model);
    setAccessibleName(tr("Nodes and services of the cluster"));
    setUniformRowHeights(true);
    setAlternatingRowColors(true);
    setAllColumnsShowFocus(true);
    setExpandsOnDoubleClick(true);
    header()->setHighlightSections(false);
    header()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this] { emit selectedBoxChanged(selectedBox()); });
    connect(this, &QTreeView::doubleClicked, this, [this](const QModelIndex &index) {
        if (const QString id = boxIdAt(index); !id.isEmpty())
            emit boxActivated(id);
    });
    usePaleSelectionColour(*this);
}

void TopologyTableView::setRows(const QList<TopologyRow> &rows)
{
    const QString selected = selectedBox();
    const bool areOthers =
        !std::ranges::equal(rows, m_rows, [](const TopologyRow &a, const TopologyRow &b) {
            return a.group == b.group && a.boxId == b.boxId;
        });
    m_rows = rows;
    {
        const QSignalBlocker blocker(this); // a reset must not look as if the user had deselected
        if (areOthers)
            addRows();
        fillRows();
        selectBox(selected);
    }
    if (!m_hasColumnWidths && !rows.isEmpty())
        fitColumns();
    if (selectedBox() != selected)
        emit selectedBoxChanged(selectedBox());
}

QString TopologyTableView::selectedBox() const
{
    const QModelIndexList rows = selectionModel()->selectedRows();
    return rows.isEmpty() ? QString() : boxIdAt(rows.first());
}

void TopologyTableView::selectBox(const QString &id)
{
    if (id == selectedBox())
        return;
    const auto found = std::ranges::find(m_rows, id, &TopologyRow::boxId);
    if (found != m_rows.end())
        setCurrentIndex(m_items[std::distance(m_rows.begin(), found)]->index());
    else
        selectionModel()->clear();
}

void TopologyTableView::keyPressEvent(QKeyEvent *event)
{
    const QString selected = selectedBox();
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        // activated() is also sent for a single click on some desktops.
        if (!selected.isEmpty())
            emit boxActivated(selected);
        event->accept();
        return;
    case Qt::Key_Escape:
        selectBox({});
        event->setAccepted(!selected.isEmpty());
        return;
    default:
        QTreeView::keyPressEvent(event);
    }
}

void TopologyTableView::addRows()
{
    m_model->removeRows(0, m_model->rowCount());
    m_items.clear();
    for (const TopologyRow &row : std::as_const(m_rows)) {
        QStandardItem *group =
            m_model->rowCount() == 0 ? nullptr : m_model->item(m_model->rowCount() - 1);
        if (group == nullptr || group->text() != row.group) {
            group = new QStandardItem(row.group);
            group->setFlags(Qt::ItemIsEnabled);
            group->setSizeHint(
                {0, Grid(this).lines(5.0 / 3)}); // and so all rows, as in other tables
            group->setFont(scaledFont(QApplication::font(), 1, QFont::DemiBold));
            m_model->appendRow(group);
        }
        QList<QStandardItem *> cells;
        for (int column = 0; column < m_model->columnCount(); ++column) {
            cells.append(new QStandardItem);
            cells.last()->setEditable(false);
        }
        cells.first()->setData(row.boxId, kBoxRole);
        group->appendRow(cells);
        m_items.append(cells.first());
    }
    for (int i = 0; i < m_model->rowCount(); ++i)
        setFirstColumnSpanned(i, {}, true);
    expandAll();
}

void TopologyTableView::fillRows()
{
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        const TopologyRow &row = m_rows.at(i);
        const QStringList texts{row.name,       row.address, row.ports,
                                row.connectsTo, row.state,   row.issue};
        for (int column = 0; column < m_model->columnCount(); ++column) {
            QStandardItem *cell = m_items[i]->parent()->child(m_items[i]->row(), column);
            cell->setText(texts[column]);
            cell->setToolTip(texts[column]);
            cell->setAccessibleDescription(row.issue);
            if (column == State)
                cell->setIcon(iconOf(row));
        }
    }
}

/// Set once, then the user's.
void TopologyTableView::fitColumns()
{
    m_hasColumnWidths = true;
    const Grid grid(this);
    for (int column = 0; column < IssueText; ++column) {
        resizeColumnToContents(column);
        const int width = header()->sectionSize(column) + grid.lines(2.0 / 3);
        // Versions and "cannot be reached" come with the first test.
        const int toCome = column == Name    ? width + grid.chars(5)
                           : column == State ? std::max(width, grid.chars(23))
                                             : width;
        header()->resizeSection(column, std::min(toCome, grid.chars(28)));
    }
}

} // namespace das
