#include "frame/widgets/stateicon.h"

#include "frame/look/grid.h"
#include "frame/look/icons.h"

#include <QAbstractItemView>
#include <QPainter>
#include <QPointer>
#include <QStyle>
#include <QStyleOptionViewItem>
#include <QTimer>

using namespace std::chrono_literals;

namespace das {

namespace {

/// Rotates all busy indicators (spinners) in sync. The timer runs only while a spinner is being
/// painted, so that an idle window uses no CPU time.
class SpinnerTimer : public QObject {
public:
    SpinnerTimer()
    {
        m_timer.setInterval(100ms);
        connect(&m_timer, &QTimer::timeout, this, &SpinnerTimer::advanceRotation);
    }

    /// Returns the spinner's current rotation in degrees. Also schedules a repaint of `widget` for
    /// the next frame, unless animations are disabled.
    int scheduleRepaintAndGetAngle(QWidget *widget)
    {
        if (widget->style()->styleHint(QStyle::SH_Widget_Animation_Duration, nullptr, widget) > 0) {
            if (!m_widgetsToRepaint.contains(widget))
                m_widgetsToRepaint.append(widget);
            if (!m_timer.isActive())
                m_timer.start();
        }
        return m_angleDegrees;
    }

private:
    void advanceRotation()
    {
        if (m_widgetsToRepaint.isEmpty()) {
            m_timer.stop();
            return;
        }
        m_angleDegrees = (m_angleDegrees + 30) % 360;
        const QList<QPointer<QWidget>> widgetsToRepaint = std::exchange(m_widgetsToRepaint, {});
        for (const QPointer<QWidget> &widget : widgetsToRepaint) {
            if (widget != nullptr)
                widget->update();
        }
    }

    QTimer m_timer;
    QList<QPointer<QWidget>> m_widgetsToRepaint;
    int m_angleDegrees = 0;
};

/// Paints the icon `name`. The "running" icon is painted as a spinner at its current angle, and a
/// repaint of `widget` is scheduled for the next frame.
void paintIconOrSpinner(QPainter &painter, QRect rect, const QString &name, QWidget *widget,
                        QIcon::Mode mode)
{
    painter.save();
    if (name == "running"_L1) {
        painter.setRenderHint(QPainter::SmoothPixmapTransform);
        painter.translate(QRectF(rect).center());
        painter.rotate(spinnerAngle(widget));
        rect.moveTopLeft({-rect.width() / 2, -rect.height() / 2});
    }
    icon(name).paint(&painter, rect, Qt::AlignCenter, mode);
    painter.restore();
}

} // namespace

int spinnerAngle(QWidget *widget)
{
    static SpinnerTimer sharedSpinnerTimer;
    return sharedSpinnerTimer.scheduleRepaintAndGetAngle(widget);
}

void paintStateIcon(QPainter &painter, const QRect &rect, const QString &iconName,
                    const QStyleOptionViewItem &option)
{
    if (const auto *view = qobject_cast<const QAbstractItemView *>(option.widget))
        paintIconOrSpinner(painter, rect, iconName, view->viewport(), QIcon::Normal);
}

StateIcon::StateIcon(QString name, QWidget *parent) : QWidget(parent), m_iconName(std::move(name))
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

void StateIcon::setIcon(const QString &name)
{
    if (name == m_iconName)
        return;
    m_iconName = name;
    update();
}

void StateIcon::setIconSize(int size)
{
    m_iconSize = size;
    updateGeometry();
    update();
}

QSize StateIcon::sizeHint() const
{
    if (m_iconSize > 0)
        return {m_iconSize, m_iconSize};
    const int size = style()->pixelMetric(QStyle::PM_SmallIconSize);
    const int topMargin = std::max(0, (Grid(this).lines() - size + 1) / 2);
    return {size, size + topMargin};
}

void StateIcon::paintEvent(QPaintEvent * /*event*/)
{
    if (m_iconName.isEmpty())
        return;
    QPainter painter(this);
    const QSize size = sizeHint();
    const int iconSize = size.width();
    paintIconOrSpinner(painter, {0, size.height() - iconSize, iconSize, iconSize}, m_iconName, this,
                       isEnabled() ? QIcon::Normal : QIcon::Disabled);
}

} // namespace das
