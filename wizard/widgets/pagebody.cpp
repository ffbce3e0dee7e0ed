#include "widgets/pagebody.h"

#include "widgets/controls.h"

#include <QEvent>
#include <QVBoxLayout>

namespace das {

PageBody::PageBody()
{
    auto *content = new QWidget;
    m_contentLayout = newLayout<QVBoxLayout>(content);
    makeScrollAreaFrameless(*this);
    setWidget(content);
    content->setAutoFillBackground(false);
    connect(qApp, &QApplication::focusChanged, this,
            [this](QWidget * /*old*/, QWidget *focusedWidget) {
                if (focusedWidget != nullptr && widget()->isAncestorOf(focusedWidget))
                    ensureWidgetVisible(focusedWidget);
            });
}

bool PageBody::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == widget() && event->type() == QEvent::LayoutRequest)
        resizeContent();
    return QScrollArea::eventFilter(watched, event);
}

void PageBody::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    // Invalidate the children's cached heights. Layouts cache them by width only, but the height of
    // an IssueStrip also depends on the height of the page.
    for (QWidget *child : widget()->findChildren<QWidget *>(QString(), Qt::FindDirectChildrenOnly))
        child->updateGeometry();
    resizeContent();
}

/// Resizes the content to fill the viewport, but not below the content's minimum height. With
/// QScrollArea::setWidgetResizable(), a short window would scroll instead of shrinking its table.
void PageBody::resizeContent()
{
    const QSize viewportSize = viewport()->size();
    const int minHeight = m_contentLayout->hasHeightForWidth()
                              ? m_contentLayout->minimumHeightForWidth(viewportSize.width())
                              : m_contentLayout->minimumSize().height();
    widget()->resize(viewportSize.width(), std::max(viewportSize.height(), minHeight));
}

} // namespace das
