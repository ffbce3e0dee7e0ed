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
    // Discard the heights that the layout has cached for the child widgets. Qt assumes that a
    // height depends only on the width, but the height of the issue list (IssueStrip) also depends
    // on the height of the page.
    for (QWidget *child : widget()->findChildren<QWidget *>(QString(), Qt::FindDirectChildrenOnly))
        child->updateGeometry();
    resizeContent();
}

/// Resizes the content to the viewport's size, or to its own minimum height if that is larger.
///
/// This replaces QScrollArea::setWidgetResizable(), which would show a scroll bar too early, when a
/// table on the page could still shrink to fit.
void PageBody::resizeContent()
{
    const QSize viewportSize = viewport()->size();
    const int minHeight = m_contentLayout->hasHeightForWidth()
                              ? m_contentLayout->minimumHeightForWidth(viewportSize.width())
                              : m_contentLayout->minimumSize().height();
    widget()->resize(viewportSize.width(), std::max(viewportSize.height(), minHeight));
}

} // namespace das
