#include "widgets/popover.h"

#include "look/colours.h"
#include "widgets/controls.h"

#include <QKeyEvent>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

namespace das {

namespace {

constexpr int kShadowRings = 9;

QList<QWidget *> tabStops(const QWidget *inside)
{
    QList<QWidget *> stops = tabStopsIn(*inside);
    stops.removeIf([inside](const QWidget *stop) {
        return !stop->isVisibleTo(inside) || !stop->isEnabled() || stop->focusProxy() != nullptr;
    });
    return stops;
}

} // namespace

Popover::Popover(QWidget *host) : QFrame(host), m_content(new QWidget)
{
    setBackgroundRole(QPalette::Window);
    hide();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(kShadowRings, kShadowRings, kShadowRings, kShadowRings);
    layout->addWidget(m_content);
    const Grid grid(this);
    m_content->setContentsMargins(grid.g(), grid.g(3.0 / 4), grid.g(), grid.g(3.0 / 4));
}

QVBoxLayout *Popover::addColumn(const QString &title)
{
    setAccessibleName(title);
    auto *column = newLayout<QVBoxLayout>(m_content);
    column->addWidget(newHeading(title));
    return column;
}

void Popover::openAt(QWidget *anchor, int width)
{
    m_previousFocus = QApplication::focusWidget();
    const QWidget *host = parentWidget();
    const int wide = std::min(width + 2 * kShadowRings, host->width());
    setFixedWidth(wide);
    const int wanted =
        layout()->hasHeightForWidth() ? layout()->totalHeightForWidth(wide) : sizeHint().height();
    const int tall = std::min(wanted, host->height());
    resize(wide, tall);
    const QPoint below = anchor->mapTo(host, QPoint(0, anchor->height()));
    const int top =
        below.y() + tall <= host->height() ? below.y() : below.y() - anchor->height() - tall;
    move(std::clamp(below.x() - kShadowRings, 0, host->width() - wide), std::max(0, top));
    show();
    raise();
    const QList<QWidget *> stops = tabStops(this);
    if (!stops.isEmpty())
        stops.first()->setFocus(Qt::PopupFocusReason);
}

void Popover::grow()
{
    if (isHidden())
        return;
    m_content->layout()->invalidate();
    layout()->invalidate();
    const int room = parentWidget()->height();
    const int tall = std::min(std::max(height(), layout()->totalHeightForWidth(width())), room);
    setGeometry(x(), std::min(y(), room - tall), width(), tall);
}

void Popover::closeAndReturnFocus()
{
    if (isHidden())
        return;
    hide();
    if (m_previousFocus != nullptr)
        m_previousFocus->setFocus(Qt::PopupFocusReason);
    emit closed();
}

bool Popover::focusNextPrevChild(bool next)
{
    const QList<QWidget *> stops = tabStops(this);
    if (stops.isEmpty())
        return false;
    const qsizetype at = stops.indexOf(QApplication::focusWidget());
    const qsizetype count = stops.size();
    const qsizetype to = (at + (next ? 1 : count - 1)) % count;
    stops[to]->setFocus(next ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    return true;
}

void Popover::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        return closeAndReturnFocus();
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QFrame::keyPressEvent(event);
    // It is not the window's Next.
    if (auto *button = qobject_cast<QPushButton *>(QApplication::focusWidget()))
        button->click();
    else
        accept();
}

void Popover::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(QColor(0, 0, 0, isDark(palette()) ? 13 : 5));
    const qreal radius = Grid(this).g(1.0 / 5);
    for (int ring = 0; ring < kShadowRings; ++ring)
        painter.drawRoundedRect(rect().adjusted(ring, ring, -ring, -ring),
                                radius + kShadowRings - ring, radius + kShadowRings - ring);
    paintCard(painter, *this, m_content->geometry(),
              palette().color(QPalette::Active, QPalette::Window));
}

} // namespace das
