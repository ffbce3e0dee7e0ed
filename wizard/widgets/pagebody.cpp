#include "widgets/pagebody.h"

#include "widgets/controls.h"

#include <QEvent>
#include <QVBoxLayout>

namespace das {

PageBody::PageBody()
{
    auto *content = new QWidget;
    m_rows = newLayout<QVBoxLayout>(content);
    makeBare(*this);
    setWidget(content);
    content->setAutoFillBackground(false);
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget * /*old*/, QWidget *now) {
        if (now != nullptr && widget()->isAncestorOf(now))
            ensureWidgetVisible(now);
    });
}

bool PageBody::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == widget() && event->type() == QEvent::LayoutRequest)
        fit();
    return QScrollArea::eventFilter(watched, event);
}

void PageBody::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    // Issues take one line on a low page; layouts remember heights by the width alone.
    for (QWidget *part : widget()->findChildren<QWidget *>(QString(), Qt::FindDirectChildrenOnly))
        part->updateGeometry();
    fit();
}

/// setWidgetResizable() would scroll as soon as a table is lower than it would like to be.
void PageBody::fit()
{
    const QSize room = viewport()->size();
    const int needed = m_rows->hasHeightForWidth() ? m_rows->minimumHeightForWidth(room.width())
                                                   : m_rows->minimumSize().height();
    widget()->resize(room.width(), std::max(room.height(), needed));
}

} // namespace das
