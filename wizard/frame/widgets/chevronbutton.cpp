#include "frame/widgets/chevronbutton.h"

#include "frame/look/colours.h"
#include "frame/look/grid.h"
#include "frame/look/icons.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/elidedlabel.h"

#include <QApplication>
#include <QPainter>
#include <QStyle>

namespace das {

namespace {
constexpr int kChevronSize = 16;
} // namespace

ChevronButton::ChevronButton()
{
    setAutoRaise(true);
    setFocusPolicy(Qt::TabFocus);
}

QSize ChevronButton::sizeHint() const
{
    const Grid grid(QApplication::font());
    const QFontMetrics metrics(font());
    // Add one pixel because the text width is rounded, and rounding down would elide the text.
    return {metrics.horizontalAdvance(text()) + 1 + 2 * grid.lines(1.0 / 3) + grid.lines(1.0 / 3) +
                kChevronSize,
            std::max(metrics.height(), kChevronSize) + grid.lines(1.0 / 3)};
}

QSize ChevronButton::minimumSizeHint() const
{
    return {Grid(QApplication::font()).lines(4), sizeHint().height()};
}

void ChevronButton::setMaximumLineCount(int count)
{
    m_maximumLineCount = count;
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

int ChevronButton::heightForWidth(int width) const
{
    return sizeHint().height() + int(linesForWidth(width).size() - 1) * fontMetrics().lineSpacing();
}

QStringList ChevronButton::linesForWidth(int width) const
{
    const int textWidth = width - 3 * Grid(QApplication::font()).lines(1.0 / 3) - kChevronSize;
    return text().isEmpty() ? QStringList(text())
                            : wrappedLines(text(), font(), textWidth, m_maximumLineCount);
}

void ChevronButton::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Grid grid(QApplication::font());
    const qreal radius = grid.lines(1.0 / 6);
    if (isEnabled() && (underMouse() || isDown())) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(isDown() ? selectionBackgroundColour(palette())
                                  : colourUnderPointer(panelColour(palette()), palette()));
        painter.drawRoundedRect(rect(), radius, radius);
    }
    if (showsKeyboardFocus(*this)) {
        painter.setPen(QPen(palette().color(QPalette::Active, QPalette::Highlight), 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), radius, radius);
    }
    const int gap = grid.lines(1.0 / 3);
    const QString lines = linesForWidth(width()).join(u'\n');
    const QRect textRect(isCheckable() ? 2 * gap + kChevronSize : gap, 0,
                         fontMetrics().size(0, lines).width(), height());
    const QRect chevronRect(isCheckable() ? gap : textRect.right() + 1 + gap,
                            (height() - kChevronSize) / 2, kChevronSize, kChevronSize);
    painter.setPen(
        palette().color(isEnabled() ? QPalette::Active : QPalette::Disabled, QPalette::Text));
    painter.drawText(QStyle::visualRect(layoutDirection(), rect(), textRect), Qt::AlignVCenter,
                     lines);
    das::icon(!isCheckable() || isChecked() ? u"chevrondown"_s : u"chevronright"_s)
        .paint(&painter, QStyle::visualRect(layoutDirection(), rect(), chevronRect),
               Qt::AlignCenter, isEnabled() ? QIcon::Normal : QIcon::Disabled);
}

} // namespace das
