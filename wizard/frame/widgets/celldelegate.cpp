#include "frame/widgets/celldelegate.h"

#include "frame/look/grid.h"
#include "frame/look/icons.h"

#include <QAbstractItemView>
#include <QHelpEvent>
#include <QToolTip>

namespace das {

bool CellDelegate::helpEvent(QHelpEvent *event, QAbstractItemView *view,
                             const QStyleOptionViewItem &option, const QModelIndex &index)
{
    const bool isElided = sizeHint(option, index).width() > option.rect.width();
    if (event->type() != QEvent::ToolTip || !isElided || !index.data(Qt::ToolTipRole).isNull())
        return QStyledItemDelegate::helpEvent(event, view, option, index);
    QToolTip::showText(event->globalPos(), displayText(index.data(), option.locale), view);
    return true;
}

void CellDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    QStyledItemDelegate::initStyleOption(option, index);
    if (option->text.contains(u' '))
        option->textElideMode = Qt::ElideRight;
    if (index.data(ChoicesRole).toStringList().isEmpty())
        return;
    const int iconSize = Grid(option->font).lines(2.0 / 3);
    option->features |= QStyleOptionViewItem::HasDecoration;
    option->icon = icon(u"chevrondown"_s);
    option->decorationSize = {iconSize, iconSize};
    option->decorationPosition = QStyleOptionViewItem::Right;
    option->decorationAlignment = Qt::AlignCenter;
}

} // namespace das
