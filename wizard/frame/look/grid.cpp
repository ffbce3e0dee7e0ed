#include "frame/look/grid.h"

#include <QFontDatabase>
#include <QFontMetricsF>
#include <QGuiApplication>
#include <QWidget>

namespace das {

Grid::Grid(const QFont &font)
{
    const QFontMetricsF metrics(font);
    m_lineHeight = metrics.height();
    m_charWidth = metrics.horizontalAdvance(u'x');
}

Grid::Grid(const QWidget *widget) : Grid(widget->font()) {}

int Grid::lines(qreal count) const
{
    return qRound(m_lineHeight * count);
}

int Grid::chars(qreal count) const
{
    return qRound(m_charWidth * count);
}

QMargins marginsMirroredForRtl(int start, int top, int end, int bottom)
{
    return QGuiApplication::isLeftToRight() ? QMargins(start, top, end, bottom)
                                            : QMargins(end, top, start, bottom);
}

QFont scaledFont(QFont font, qreal factor, QFont::Weight weight)
{
    if (font.pointSizeF() > 0)
        font.setPointSizeF(font.pointSizeF() * factor);
    else
        font.setPixelSize(qRound(font.pixelSize() * factor));
    font.setWeight(weight);
    return font;
}

QFont monospaceFont()
{
    return scaledFont(QFontDatabase::systemFont(QFontDatabase::FixedFont), 0.95);
}

} // namespace das
