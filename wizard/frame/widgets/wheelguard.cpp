#include "frame/widgets/wheelguard.h"

#include <QAbstractSpinBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QTabBar>

namespace das {

WheelGuard::WheelGuard(QObject *parent) : QObject(parent)
{
    QCoreApplication::instance()->installEventFilter(this);
}

bool WheelGuard::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Polish) {
        // Qt moves the focus before any filter sees the wheel event.
        auto *widget = qobject_cast<QWidget *>(watched);
        if (widget != nullptr && widget->focusPolicy() == Qt::WheelFocus)
            widget->setFocusPolicy(Qt::StrongFocus);
    }
    const bool wouldChangeValue =
        event->type() == QEvent::Wheel && (qobject_cast<QAbstractSpinBox *>(watched) != nullptr ||
                                           qobject_cast<QComboBox *>(watched) != nullptr ||
                                           qobject_cast<QTabBar *>(watched) != nullptr);
    if (wouldChangeValue)
        event->ignore(); // Qt then passes the event to the parent widget.
    return wouldChangeValue;
}

} // namespace das
