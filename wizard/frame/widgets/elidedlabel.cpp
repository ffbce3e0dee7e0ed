#include "frame/widgets/elidedlabel.h"

#include "frame/look/appstyle.h"
#include "frame/look/colours.h"
#include "frame/look/grid.h"

#include <QApplication>
#include <QPainter>
#include <QTextLayout>

#include <algorithm>

namespace das {

QStringList wrappedLines(const QString &text, const QFont &font, int width, int maxLines)
{
    QTextLayout layout(text, font);
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    QStringList lines;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        if (lines.size() + 1 == maxLines) {
            lines.append(QFontMetrics(font).elidedText(text.sliced(line.textStart()),
                                                       Qt::ElideRight, width));
            break;
        }
        lines.append(text.sliced(line.textStart(), line.textLength()).trimmed());
    }
    layout.endLayout();
    return lines;
}

ElidedLabel::ElidedLabel(int maxLines, TextColour textColour, QFont::Weight weight)
    : m_maxLines(maxLines),
      m_textColour(textColour)
{
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    setFont(scaledFont(QApplication::font(), 1, weight));
}

void ElidedLabel::setText(const QString &text)
{
    m_text = text;
    setAccessibleName(text);
    updateToolTip();
    updateGeometry();
    update();
}

QSize ElidedLabel::sizeHint() const
{
    const QFontMetrics metrics(font());
    return {metrics.horizontalAdvance(m_text) + 1, m_maxLines * lineHeight()};
}

QSize ElidedLabel::minimumSizeHint() const
{
    const QSize preferredSize = sizeHint();
    return {std::min(preferredSize.width(), Grid(this).chars(4)), preferredSize.height()};
}

void ElidedLabel::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setPen(m_textColour == TextColour::Secondary
                       ? secondaryTextColour(palette())
                       : palette().color(QPalette::Active, QPalette::WindowText));
    const int height = lineHeight();
    int top = 0;
    for (const QString &line : visibleLines()) {
        painter.drawText(QRect(0, top, width(), height),
                         Qt::AlignLeading | Qt::AlignVCenter | Qt::TextSingleLine,
                         withBidiIsolates(line));
        top += height;
    }
}

void ElidedLabel::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    updateToolTip();
}

/// Returns the line height in pixels. It depends on the text, because characters of other scripts
/// may come from a taller fallback font.
int ElidedLabel::lineHeight() const
{
    const QFontMetrics metrics(font());
    return std::max(metrics.lineSpacing(), metrics.size(Qt::TextSingleLine, m_text).height());
}

QStringList ElidedLabel::visibleLines() const
{
    return wrappedLines(m_text, font(), width(), m_maxLines);
}

void ElidedLabel::updateToolTip()
{
    const QStringList lines = visibleLines();
    const bool isElided = !lines.isEmpty() && lines.last().endsWith(u'…');
    setToolTip(isElided ? m_text : QString());
}

} // namespace das
