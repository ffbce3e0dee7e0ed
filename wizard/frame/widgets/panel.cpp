#include "frame/widgets/panel.h"

#include "frame/look/colours.h"
#include "frame/widgets/controls.h"

#include <QEvent>
#include <QPainter>

namespace das {

Panel::Panel(QWidget *parent) : QFrame(parent)
{
    updateMetrics();
}

void Panel::setHighlighted(bool highlighted)
{
    m_isHighlighted = highlighted;
    update();
}

void Panel::setFailed(bool hasFailed)
{
    m_hasFailed = hasFailed;
    update();
}

void Panel::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    paintCard(painter, *this, rect(),
              m_hasFailed ? severityBackgroundColour(Severity::Error, palette())
                          : palette().color(QPalette::Base),
              m_isHighlighted);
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
