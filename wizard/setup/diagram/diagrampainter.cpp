#include "setup/diagram/diagrampainter.h"

#include "frame/look/appstyle.h"
#include "frame/look/icons.h"
#include "setup/drawing/primitives.h"

#include <QFontMetricsF>
#include <QHash>
#include <QPainter>
#include <QPalette>
#include <QSvgRenderer>

#include <algorithm>
#include <memory>

namespace das {

namespace {

constexpr QRgb kRgbMask = 0xffffff;

Rgb paletteRgb(const QPalette &palette, QPalette::ColorRole role)
{
    return palette.color(QPalette::Active, role).rgb() & kRgbMask;
}

QFont diagramFont(QFont font, qreal pixelSize, bool bold)
{
    // Set the font size in pixels and turn off hinting, so that text has the same proportions on
    // every device and at every zoom level.
    font.setPixelSize(qRound(pixelSize));
    font.setWeight(bold ? QFont::DemiBold : QFont::Normal);
    font.setHintingPreference(QFont::PreferNoHinting);
    return font;
}

} // namespace

DiagramPalette diagramPalette(const QPalette &palette)
{
    return {paletteRgb(palette, QPalette::Window), paletteRgb(palette, QPalette::Base),
            paletteRgb(palette, QPalette::Text)};
}

TextMeasure diagramTextMeasure(const QFont &font)
{
    return [normalMetrics = QFontMetricsF(diagramFont(font, kDiagramFontSize, false)),
            boldMetrics = QFontMetricsF(diagramFont(font, kDiagramFontSize, true)),
            widths = std::make_shared<QHash<std::pair<QString, bool>, qreal>>()](
               const QString &text, bool bold) {
        // The layout measures each text several times, and shaping it is the layout's main cost.
        auto width = widths->find({text, bold});
        if (width == widths->end())
            width = widths->insert({text, bold},
                                   (bold ? boldMetrics : normalMetrics).horizontalAdvance(text));
        return *width;
    };
}

DiagramPainter::DiagramPainter(QPainter &painter, DiagramAppearance appearance)
    : m_painter(painter),
      m_appearance(std::move(appearance))
{
    painter.setRenderHints(QPainter::Antialiasing | QPainter::TextAntialiasing |
                           QPainter::SmoothPixmapTransform);
}

void DiagramPainter::paintDiagram(const TopologyDiagram &diagram, const QString &selectedId,
                                  const QColor &selectionColour)
{
    for (const DiagramBox &shape : diagram.boxes) {
        paintBox(shape);
        if (shape.kind != BoxKind::Card || shape.id != selectedId)
            continue;
        constexpr qreal kSelectionRingWidth = 2.4;
        m_painter.setPen(QPen(selectionColour, kSelectionRingWidth));
        m_painter.setBrush(Qt::NoBrush);
        m_painter.drawRoundedRect(shape.rect.adjusted(-kSelectionRingWidth, -kSelectionRingWidth,
                                                      kSelectionRingWidth, kSelectionRingWidth),
                                  shape.radius + kSelectionRingWidth,
                                  shape.radius + kSelectionRingWidth);
    }
    for (const DiagramArrow &shape : diagram.arrows)
        paintArrow(shape);
    for (const DiagramText &shape : diagram.texts)
        paintText(shape);
    for (const DiagramIcon &shape : diagram.icons)
        paintIcon(shape);
}

QColor DiagramPainter::colour(ColourRole role) const
{
    return QColor::fromRgb(diagramColour(role, m_appearance.palette));
}

void DiagramPainter::paintBox(const DiagramBox &box)
{
    const QPen edge =
        box.edge == ColourRole::None ? QPen(Qt::NoPen) : QPen(colour(box.edge), box.edgeWidth);
    m_painter.setBrush(colour(box.fill));
    m_painter.setPen(edge);
    m_painter.drawRoundedRect(box.rect, box.radius, box.radius);
}

void DiagramPainter::paintArrow(const DiagramArrow &arrow)
{
    m_painter.setPen(QPen(colour(arrow.colour), arrow.width));
    m_painter.drawLine(arrow.start, arrow.shaftEnd());
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(colour(arrow.colour));
    m_painter.drawConvexPolygon(arrow.head.data(), static_cast<int>(arrow.head.size()));
}

void DiagramPainter::paintText(const DiagramText &text)
{
    for (const TextRun &run : text.runs) {
        m_painter.setFont(diagramFont(m_appearance.font, text.pixelSize, run.bold));
        m_painter.setPen(colour(run.colour));
        // In a right-to-left language, a space at one end of the text would move to the other.
        const qreal indent =
            run.text.startsWith(u' ') ? QFontMetricsF(m_painter.font()).horizontalAdvance(u' ') : 0;
        m_painter.drawText(QPointF(text.rect.left() + run.offset + indent, text.baseline()),
                           withBidiIsolates(run.text.trimmed()));
    }
}

void DiagramPainter::paintIcon(const DiagramIcon &icon)
{
    const QColor symbolColour = colour(ColourRole::Canvas);
    if (!m_appearance.usesPixmapCache) {
        QSvgRenderer(iconSvg(icon.name, colour(icon.colour), symbolColour))
            .render(&m_painter, icon.rect);
        return;
    }
    // The icon is placed on whole pixels, because a scaled pixmap would be blurred.
    const QRectF deviceRect = m_painter.worldTransform().mapRect(icon.rect);
    const int sideLength = std::max(1, qRound(deviceRect.width()));
    const QPointF halfSize(sideLength / 2.0, sideLength / 2.0);
    m_painter.save();
    m_painter.setWorldTransform({});
    m_painter.translate((deviceRect.center() - halfSize).toPoint() + halfSize);
    if (icon.name == statusMarkIconName(StatusMark::Busy))
        m_painter.rotate(m_appearance.spinnerAngle);
    m_painter.drawPixmap(-halfSize, iconPixmap(icon.name, colour(icon.colour), symbolColour,
                                               {sideLength, sideLength},
                                               m_painter.device()->devicePixelRatioF()));
    m_painter.restore();
}

} // namespace das
