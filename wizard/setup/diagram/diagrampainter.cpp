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

void paintDiagramBox(QPainter &painter, const DiagramBox &box, const DiagramAppearance &appearance)
{
    const QPen edge = box.edge == ColourRole::None
                          ? QPen(Qt::NoPen)
                          : QPen(appearance.colour(box.edge), box.edgeWidth);
    painter.setBrush(appearance.colour(box.fill));
    painter.setPen(edge);
    painter.drawRoundedRect(box.rect, box.radius, box.radius);
}

void paintDiagramArrow(QPainter &painter, const DiagramArrow &arrow,
                       const DiagramAppearance &appearance)
{
    QPen pen(appearance.colour(arrow.colour), arrow.width);
    if (arrow.isDashed) {
        pen.setCapStyle(Qt::FlatCap);
        pen.setDashPattern({kDiagramDashPattern.begin(), kDiagramDashPattern.end()});
    }
    painter.setPen(pen);
    painter.drawLine(arrow.start, arrow.shaftEnd());
    painter.setPen(Qt::NoPen);
    painter.setBrush(appearance.colour(arrow.colour));
    painter.drawConvexPolygon(arrow.head.data(), static_cast<int>(arrow.head.size()));
}

void paintDiagramText(QPainter &painter, const DiagramText &text,
                      const DiagramAppearance &appearance)
{
    for (const TextRun &run : text.runs) {
        painter.setFont(diagramFont(appearance.font, text.pixelSize, run.bold));
        painter.setPen(appearance.colour(run.colour));
        // In a right-to-left language, a space at one end of the text would move to the other.
        const qreal indent =
            run.text.startsWith(u' ') ? QFontMetricsF(painter.font()).horizontalAdvance(u' ') : 0;
        painter.drawText(QPointF(text.rect.left() + run.offset + indent, text.baseline()),
                         withBidiIsolates(run.text.trimmed()));
    }
}

void paintDiagramIcon(QPainter &painter, const DiagramIcon &icon,
                      const DiagramAppearance &appearance)
{
    const QColor symbolColour = appearance.colour(ColourRole::Canvas);
    if (!appearance.usesPixmapCache) {
        QSvgRenderer(iconSvg(icon.name, appearance.colour(icon.colour), symbolColour))
            .render(&painter, icon.rect);
        return;
    }
    // The icon is placed on whole pixels, because a scaled pixmap would be blurred.
    const QRectF deviceRect = painter.worldTransform().mapRect(icon.rect);
    const int sideLength = std::max(1, qRound(deviceRect.width()));
    const QPointF halfSize(sideLength / 2.0, sideLength / 2.0);
    painter.save();
    painter.setWorldTransform({});
    painter.translate((deviceRect.center() - halfSize).toPoint() + halfSize);
    if (icon.name == stateIconName(State::Running))
        painter.rotate(appearance.spinnerAngle);
    painter.drawPixmap(-halfSize,
                       iconPixmap(icon.name, appearance.colour(icon.colour), symbolColour,
                                  {sideLength, sideLength}, painter.device()->devicePixelRatioF()));
    painter.restore();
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

void paintDiagram(QPainter &painter, const TopologyDiagram &diagram,
                  const DiagramAppearance &appearance, const QString &selectedId,
                  const QColor &selectionColour)
{
    painter.setRenderHints(QPainter::Antialiasing | QPainter::TextAntialiasing |
                           QPainter::SmoothPixmapTransform);
    for (const DiagramBox &shape : diagram.boxes) {
        paintDiagramBox(painter, shape, appearance);
        if (shape.kind != BoxKind::Card || shape.id != selectedId)
            continue;
        constexpr qreal kSelectionRingWidth = 2.4;
        painter.setPen(QPen(selectionColour, kSelectionRingWidth));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(shape.rect.adjusted(-kSelectionRingWidth, -kSelectionRingWidth,
                                                    kSelectionRingWidth, kSelectionRingWidth),
                                shape.radius + kSelectionRingWidth,
                                shape.radius + kSelectionRingWidth);
    }
    for (const DiagramArrow &shape : diagram.arrows)
        paintDiagramArrow(painter, shape, appearance);
    for (const DiagramText &shape : diagram.texts)
        paintDiagramText(painter, shape, appearance);
    for (const DiagramIcon &shape : diagram.icons)
        paintDiagramIcon(painter, shape, appearance);
}

} // namespace das
