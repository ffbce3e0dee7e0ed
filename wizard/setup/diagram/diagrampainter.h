#pragma once

#include "setup/drawing/textmeasure.h"
#include "setup/drawing/topologydiagram.h"

#include <QColor>
#include <QFont>

class QPainter;
class QPalette;

namespace das {

/// The colours and the font of the cluster diagram. The defaults are meant for exported files.
struct DiagramAppearance {
    DiagramPalette palette = kLightPalette;
    QFont font; ///< Only the font family is used; the diagram sets its own font sizes.
    /// True to paint icons from the pixmap cache, which only the GUI thread may use.
    bool usesPixmapCache = false;
    int spinnerAngle = 0; ///< The rotation of the icon "running", in degrees.
};

DiagramPalette diagramPalette(const QPalette &palette);

/// Returns a function that measures text as DiagramPainter paints it in the family of `font`.
TextMeasure diagramTextMeasure(const QFont &font);

/// Paints the boxes, arrows, texts and icons of the cluster diagram, in diagram coordinates.
class DiagramPainter {
public:
    DiagramPainter(QPainter &painter, DiagramAppearance appearance);

    /// Paints all shapes, and a ring in the colour `selectionColour` around the card `selectedId`.
    void paintDiagram(const TopologyDiagram &diagram, const QString &selectedId = {},
                      const QColor &selectionColour = {});

private:
    QColor colour(ColourRole role) const;
    void paintBox(const DiagramBox &box);
    void paintArrow(const DiagramArrow &arrow);
    void paintText(const DiagramText &text);
    void paintIcon(const DiagramIcon &icon);

    QPainter &m_painter;
    DiagramAppearance m_appearance;
};

} // namespace das
