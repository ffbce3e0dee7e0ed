#include "widgets/contentarea.h"

#include "widgets/controls.h"

#include <QResizeEvent>

#include <algorithm>

namespace das {

ContentArea::ContentArea(QWidget *content, QWidget *parent) : QScrollArea(parent)
{
    makeScrollAreaFrameless(*this);
    setWidgetResizable(true);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    setContent(content);
}

void ContentArea::setContent(QWidget *content)
{
    setWidget(content);
    content->setAutoFillBackground(false);
    updateGeometry();
}

QSize ContentArea::sizeHint() const
{
    const int height = widget()->hasHeightForWidth() ? widget()->heightForWidth(viewport()->width())
                                                     : widget()->sizeHint().height();
    return {widget()->sizeHint().width(), height + 2 * frameWidth()};
}

QSize ContentArea::minimumSizeHint() const
{
    return {0, std::min(sizeHint().height(), Grid(this).lines(4))};
}

void ContentArea::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        updateGeometry();
}

} // namespace das
