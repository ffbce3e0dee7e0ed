#include "widgets/panel.h"

#include "look/colours.h"
#include "widgets/controls.h"

#include <QEvent>
#include <QPainter>

namespace das {

Panel::Panel(QWidget *parent, Surface surface) : QFrame(parent), m_surface(surface)
{
    updateMetrics();
}

void Panel::setHighlighted(bool on)
{
    m_isHighlighted = on;
    update();
}

void Panel::paintEvent(QPaintEvent * /*event*/)
{
    const bool hasWindowBackground =
        m_surface == Surface::Window || (m_surface == Surface::Choice && isDark(palette()));
    const QColor fillColour =
        palette().color(QPalette::Active, hasWindowBackground ? QPalette::Window : QPalette::Base);
    QPainter painter(this);
    paintCard(painter, *this, rect(), fillColour, m_isHighlighted);
}

void Panel::changeEvent(QEvent *event)
{
    QFrame::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        updateMetrics();
}

void Panel::updateMetrics()
{
    const Grid grid(this);
    const int horizontalMargin = grid.lines(2.0 / 3);
    const int verticalMargin = grid.lines(1.0 / 2);
    setContentsMargins(horizontalMargin, verticalMargin, horizontalMargin, verticalMargin);
}

} // namespace das
