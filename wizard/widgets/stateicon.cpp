#include "widgets/stateicon.h"

#include "look/grid.h"
#include "look/icons.h"

#include <QAbstractItemView>
#include <QEvent>
#include <QPainter>
#include <QStyle>
#include <QTimer>

using namespace std::chrono_literals;

namespace das {

namespace {

/// "running" turns around its middle, of which `widget` is updated.
void paintTurned(QPainter &painter, QRect rect, const QString &name, QWidget *widget,
                 QIcon::Mode mode)
{
    painter.save();
    if (name == "running"_L1) {
        painter.setRenderHint(QPainter::SmoothPixmapTransform);
        painter.translate(QRectF(rect).center());
        painter.rotate(turningAngle(widget));
        rect.moveTopLeft({-rect.width() / 2, -rect.height() / 2});
    }
    icon(name).paint(&painter, rect, Qt::AlignCenter, mode);
    painter.restore();
}

} // namespace

int turningAngle(QWidget *widget)
{
    constexpr std::chrono::milliseconds kTick = 100ms;
    if (widget->style()->styleHint(QStyle::SH_Widget_Animation_Duration, nullptr, widget) <= 0)
        return 0;
    if (!widget->property("isTurning").toBool()) {
        widget->setProperty("isTurning", true);
        QTimer::singleShot(kTick, widget, [widget] {
            widget->setProperty("isTurning", false);
            widget->update();
        });
    }
    return static_cast<int>(std::chrono::steady_clock::now().time_since_epoch() / kTick % 12) * 30;
}

void paintStateIcon(QPainter &painter, const QRect &rect, const QString &iconName,
                    const QAbstractItemView &view)
{
    paintTurned(painter, rect, iconName, view.viewport(), QIcon::Normal);
}

StateIcon::StateIcon(QString name, QWidget *parent) : QWidget(parent), m_name(std::move(name))
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

void StateIcon::setIcon(const QString &name)
{
    if (name == m_name)
        return;
    m_name = name;
    update();
}

void StateIcon::setIconSize(int size)
{
    m_size = size;
    updateGeometry();
    update();
}

void StateIcon::setBesideText(bool on)
{
    m_isBesideText = on;
    updateGeometry();
}

QSize StateIcon::sizeHint() const
{
    const int size = m_size > 0 ? m_size : style()->pixelMetric(QStyle::PM_SmallIconSize);
    const int topGap = m_isBesideText ? std::max(0, (Grid(this).g() - size + 1) / 2) : 0;
    return {size, size + topGap};
}

void StateIcon::paintEvent(QPaintEvent * /*event*/)
{
    if (m_name.isEmpty())
        return;
    QPainter painter(this);
    const QSize size = sizeHint();
    const int side = size.width();
    paintTurned(painter, {0, size.height() - side, side, side}, m_name, this,
                isEnabled() ? QIcon::Normal : QIcon::Disabled);
}

} // namespace das
