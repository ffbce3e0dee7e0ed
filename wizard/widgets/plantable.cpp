#include "widgets/plantable.h"

#include "widgets/celldelegate.h"
#include "widgets/controls.h"
#include "widgets/statedelegate.h"

#include <QHeaderView>
#include <QKeyEvent>

#include <algorithm>

namespace das {

void shareColumns(QTableView &table, const std::function<int(int)> &wantedWidth)
{
    QHeaderView *header = table.horizontalHeader();
    header->setSectionResizeMode(QHeaderView::Fixed);
    QList<std::pair<int, int>> columns; // width and column
    int spare = table.viewport()->width();
    for (int column = 0; column < header->count(); ++column) {
        if (header->isSectionHidden(column))
            continue;
        const int wanted = std::max(wantedWidth(column), header->sectionSizeHint(column));
        columns.append({wanted, column});
        spare -= wanted;
    }
    const auto count = static_cast<int>(columns.size());
    for (; spare < 0 && count > 0; ++spare)
        --std::ranges::max_element(columns)->first;
    for (int left = count; const auto &[width, column] : std::as_const(columns)) {
        const int share = spare / left--; // the last one takes what is left of a pixel
        header->resizeSection(column, width + share);
        spare -= share;
    }
}

PlanTable::PlanTable(const QString &objectName, QWidget *parent) : QTableView(parent)
{
    setObjectName(objectName);
    setAlternatingRowColors(true);
    setShowGrid(false);
    setWordWrap(false);
    setTextElideMode(Qt::ElideMiddle);
    setItemDelegate(new CellDelegate(this));
    setCornerButtonEnabled(false);
    setTabKeyNavigation(false);
    setSelectionBehavior(QAbstractItemView::SelectRows);
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    setEditTriggers(QAbstractItemView::DoubleClicked | QAbstractItemView::EditKeyPressed |
                    QAbstractItemView::AnyKeyPressed);
    verticalHeader()->hide();
    horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    horizontalHeader()->setStretchLastSection(true);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setSectionsClickable(false);
    applyGrid();
    followItemViewPalette(*this);
    connect(this, &QTableView::clicked, this, [this](const QModelIndex &index) {
        if (!index.data(CellDelegate::ChoicesRole).toStringList().isEmpty())
            edit(index);
    });
}

void PlanTable::setModel(QAbstractItemModel *model)
{
    QTableView::setModel(model);
    for (int column = 0; column < model->columnCount(); ++column) {
        if (model->headerData(column, Qt::Horizontal, StateDelegate::IconRole).toBool())
            setItemDelegateForColumn(column, new StateDelegate(this));
    }
}

void PlanTable::shareWidth()
{
    m_sharesWidth = true;
    shareColumns(*this, [this](int column) { return sizeHintForColumn(column); });
}

void PlanTable::setHeightByRows(int minimum, int maximum)
{
    m_minimumRows = minimum;
    m_maximumRows = maximum;
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    updateGeometry();
}

QSize PlanTable::sizeHint() const
{
    const int rows = model() == nullptr ? 0 : model()->rowCount();
    const int shown = std::clamp(rows, m_minimumRows, std::max(m_minimumRows, m_maximumRows));
    return {QTableView::sizeHint().width(), heightOf(shown)};
}

QSize PlanTable::minimumSizeHint() const
{
    return {Grid(this).x(30), heightOf(m_minimumRows)};
}

int PlanTable::sizeHintForColumn(int column) const
{
    const Grid grid(this);
    return std::max(QTableView::sizeHintForColumn(column) + grid.g(1),
                    grid.x(m_leastWidths.value(column, 0)));
}

void PlanTable::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Down && event->modifiers() == Qt::AltModifier) {
        edit(currentIndex());
        return;
    }
    if (state() != EditingState && event->key() == Qt::Key_Delete) {
        emit removeRequested();
        return;
    }
    if (state() != EditingState && event->key() == Qt::Key_Space &&
        !currentIndex().flags().testFlag(Qt::ItemIsEditable)) {
        emit chooseRequested();
        return;
    }
    QTableView::keyPressEvent(event);
}

void PlanTable::closeEditor(QWidget *editor, QAbstractItemDelegate::EndEditHint hint)
{
    QTableView::closeEditor(editor, hint);
    if (hint == QAbstractItemDelegate::SubmitModelCache)
        setCurrentIndex(moveCursor(MoveDown, Qt::NoModifier));
}

void PlanTable::changeEvent(QEvent *event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        applyGrid();
}

void PlanTable::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    if (m_sharesWidth)
        shareWidth();
}

int PlanTable::heightOf(int rows) const
{
    const int row = verticalHeader()->defaultSectionSize();
    return horizontalHeader()->height() + rows * row + 2 * frameWidth();
}

void PlanTable::applyGrid()
{
    const int row = Grid(this).g(5.0 / 3);
    verticalHeader()->setMinimumSectionSize(row);
    verticalHeader()->setDefaultSectionSize(row);
    horizontalHeader()->setFixedHeight(row);
}

PlanTable *newList(QAbstractItemModel *model, const QString &objectName,
                   const QString &accessibleName, const QList<qreal> &leastWidths, int wideColumn)
{
    auto *table = new PlanTable(objectName);
    table->setAccessibleName(accessibleName);
    table->setModel(model);
    table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table->setLeastWidths(leastWidths);
    table->horizontalHeader()->setStretchLastSection(false);
    table->horizontalHeader()->setSectionResizeMode(wideColumn, QHeaderView::Stretch);
    return table;
}

} // namespace das
