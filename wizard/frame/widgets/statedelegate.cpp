#include "frame/widgets/statedelegate.h"

#include "frame/look/appstyle.h"
#include "frame/look/grid.h"
#include "frame/widgets/stateicon.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QPainter>

namespace das {

void StateDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const
{
    QStyleOptionViewItem item = option;
    initStyleOption(&item, index);
    const QString text = std::exchange(item.text, {});
    const auto *view = qobject_cast<const QAbstractItemView *>(item.widget);
    if (view == nullptr)
        return;
    const QStyle *style = view->style();
    style->drawControl(QStyle::CE_ItemViewItem, &item, painter, view);
    const int iconSize = style->pixelMetric(QStyle::PM_SmallIconSize, nullptr, view);
    const int margin = style->pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, view) + 1;
    const QRect cell = item.rect.adjusted(margin, 0, -margin, 0);
    const QRect iconRect(cell.left(), cell.top() + (cell.height() - iconSize) / 2, iconSize,
                         iconSize);
    const QRect textRect = cell.adjusted(iconSize + Grid(item.font).lines(1.0 / 2), 0, 0, 0);
    const QString iconName = index.data(IconNameRole).toString();
    if (!iconName.isEmpty())
        paintStateIcon(*painter, QStyle::visualRect(item.direction, item.rect, iconRect), iconName,
                       item);
    painter->save();
    painter->setFont(item.font);
    painter->setPen(item.palette.color(QPalette::Active, QPalette::Text));
    const Qt::Alignment alignment =
        QStyle::visualAlignment(item.direction, Qt::AlignLeft | Qt::AlignVCenter);
    painter->drawText(
        QStyle::visualRect(item.direction, item.rect, textRect),
        static_cast<int>(alignment) | Qt::TextSingleLine,
        withBidiIsolates(item.fontMetrics.elidedText(text, Qt::ElideRight, textRect.width())));
    painter->restore();
}

QSize StateDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const QSize textSize = QStyledItemDelegate::sizeHint(option, index);
    const int iconSize = QApplication::style()->pixelMetric(QStyle::PM_SmallIconSize);
    return {textSize.width() + iconSize + Grid(option.font).lines(1.0 / 2), textSize.height()};
}

} // namespace das
