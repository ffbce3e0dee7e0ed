#include "widgets/toolrow.h"

#include <QLayout>
#include <QToolButton>

namespace das {

void ToolRow::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    for (QToolButton *button : std::as_const(m_collapsibleButtons))
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    for (QToolButton *button : std::as_const(m_collapsibleButtons)) {
        layout()->invalidate();
        if (layout()->sizeHint().width() > width())
            button->setToolButtonStyle(Qt::ToolButtonIconOnly);
    }
}

} // namespace das
