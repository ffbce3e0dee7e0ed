#include "frame/widgets/popover.h"

#include "frame/look/colours.h"
#include "frame/widgets/controls.h"

#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

/// The width of the drop shadow in pixels. It is painted as one translucent layer per pixel.
constexpr int kShadowWidth = 9;

QList<QWidget *> reachableTabStops(const QWidget *container)
{
    QList<QWidget *> tabStops = tabStopsIn(*container);
    tabStops.removeIf([container](const QWidget *tabStop) {
        return !tabStop->isVisibleTo(container) || !tabStop->isEnabled() ||
               tabStop->focusProxy() != nullptr;
    });
    return tabStops;
}

} // namespace

Popover::Popover(QWidget *coveredWidget) : QFrame(coveredWidget), m_content(new QWidget)
{
    setBackgroundRole(QPalette::Window);
    hide();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(kShadowWidth, kShadowWidth, kShadowWidth, kShadowWidth);
    layout->addWidget(m_content);
    const Grid grid(this);
    m_content->setContentsMargins(grid.lines(), grid.lines(3.0 / 4), grid.lines(),
                                  grid.lines(3.0 / 4));
}

QVBoxLayout *Popover::createTitledLayout(const QString &title)
{
    setAccessibleName(title);
    auto *column = newLayout<QVBoxLayout>(m_content);
    column->addWidget(newHeading(title));
    return column;
}

void Popover::openAt(QWidget *anchor, int width)
{
    m_previouslyFocusedWidget = QApplication::focusWidget();
    const QWidget *coveredWidget = parentWidget();
    const int widthWithShadow = std::min(width + 2 * kShadowWidth, coveredWidget->width());
    setFixedWidth(widthWithShadow);
    const int preferredHeight = layout()->hasHeightForWidth()
                                    ? layout()->totalHeightForWidth(widthWithShadow)
                                    : sizeHint().height();
    const int heightWithShadow = std::min(preferredHeight, coveredWidget->height());
    resize(widthWithShadow, heightWithShadow);
    const QPoint anchorBottomLeft = anchor->mapTo(coveredWidget, QPoint(0, anchor->height()));
    const int lowestTop = coveredWidget->height() - heightWithShadow;
    // The anchor can be below the window, if its page scrolls.
    const int topIfAbove =
        std::min(anchorBottomLeft.y() - anchor->height() - heightWithShadow, lowestTop);
    // If neither side has room, the popover covers its anchor rather than the title of the page.
    const int top = anchorBottomLeft.y() > lowestTop && topIfAbove >= 0
                        ? topIfAbove
                        : std::min(anchorBottomLeft.y(), lowestTop);
    move(std::clamp(anchorBottomLeft.x() - kShadowWidth, 0,
                    coveredWidget->width() - widthWithShadow),
         std::max(0, top));
    show();
    raise();
    const QList<QWidget *> tabStops = reachableTabStops(this);
    const auto emptyField = std::ranges::find_if(tabStops, [](const QWidget *tabStop) {
        const auto *field = qobject_cast<const QLineEdit *>(tabStop);
        return field != nullptr && field->text().isEmpty();
    });
    (emptyField == tabStops.end() ? this : *emptyField)->setFocus(Qt::PopupFocusReason);
}

void Popover::growToFitContent()
{
    if (isHidden())
        return;
    m_content->layout()->invalidate();
    layout()->invalidate();
    const int parentHeight = parentWidget()->height();
    const int heightWithShadow =
        std::min(std::max(height(), layout()->totalHeightForWidth(width())), parentHeight);
    setGeometry(x(), std::min(y(), parentHeight - heightWithShadow), width(), heightWithShadow);
}

void Popover::closeAndReturnFocus()
{
    if (isHidden())
        return;
    hide();
    if (m_previouslyFocusedWidget != nullptr)
        m_previouslyFocusedWidget->setFocus(Qt::PopupFocusReason);
    emit closed();
}

bool Popover::focusNextPrevChild(bool next)
{
    const QList<QWidget *> tabStops = reachableTabStops(this);
    if (tabStops.isEmpty())
        return false;
    const qsizetype focusedTabStopIndex = tabStops.indexOf(QApplication::focusWidget());
    const qsizetype count = tabStops.size();
    const qsizetype nextTabStopIndex =
        (next ? focusedTabStopIndex + 1 : std::max<qsizetype>(focusedTabStopIndex, 0) + count - 1) %
        count;
    tabStops[nextTabStopIndex]->setFocus(next ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    return true;
}

void Popover::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        return closeAndReturnFocus();
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QFrame::keyPressEvent(event);
    // Consume the Enter key here, so that it does not trigger the wizard's Next button.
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
    const qreal radius = Grid(this).boxRadius();
    for (int shadowLayer = 0; shadowLayer < kShadowWidth; ++shadowLayer)
        painter.drawRoundedRect(
            rect().adjusted(shadowLayer, shadowLayer, -shadowLayer, -shadowLayer),
            radius + kShadowWidth - shadowLayer, radius + kShadowWidth - shadowLayer);
    paintCard(painter, *this, m_content->geometry(),
              palette().color(QPalette::Active, QPalette::Window));
}

} // namespace das
