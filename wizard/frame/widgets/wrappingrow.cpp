#include "frame/widgets/wrappingrow.h"

#include "frame/look/grid.h"

#include <QApplication>

namespace das {

WrappingRow::WrappingRow(qreal spacing, QWidget *parent) : QBoxLayout(LeftToRight, parent)
{
    setContentsMargins(0, 0, 0, 0);
    setSpacing(Grid(QApplication::font()).lines(spacing));
}

void WrappingRow::setGeometry(const QRect &rect)
{
    int neededWidth = spacing() * (count() - 1);
    for (int i = 0; i < count(); ++i)
        neededWidth += itemAt(i)->minimumSize().width();
    const Direction newDirection = neededWidth > rect.width() ? TopToBottom : LeftToRight;
    if (newDirection != direction())
        setDirection(newDirection);
    QBoxLayout::setGeometry(rect);
}

} // namespace das
