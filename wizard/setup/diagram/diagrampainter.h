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

    QColor colour(ColourRole role) const { return QColor::fromRgb(diagramColour(role, palette)); }
};

DiagramPalette diagramPalette(const QPalette &palette);

/// Returns a function that measures text as paintDiagram() paints it in the family of `font`.
TextMeasure diagramTextMeasure(const QFont &font);

/// Paints the boxes, arrows, texts and icons of `diagram`, in diagram coordinates. The card
/// `selectedId` gets a ring in the colour `selectionColour`.
void paintDiagram(QPainter &painter, const TopologyDiagram &diagram,
                  const DiagramAppearance &appearance, const QString &selectedId = {},
                  const QColor &selectionColour = {});

} // namespace das
