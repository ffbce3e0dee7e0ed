#pragma once

#include "topology/topologydiagram.h"

#include <QColor>
#include <QFont>

class QPainter;
class QPalette;

namespace das {

/// Colours and font in which a drawing is painted; those of paper unless said otherwise.
struct DiagramLook {
    DiagramPalette palette = kLightPalette;
    QColor highlight = {}; ///< edge of the selected box
    QFont font;            ///< its family; sizes are the drawing's
    /// Icons are cached pictures in the size of the screen, for the GUI thread only; else they are
    /// vectors, which stay sharp on paper.
    bool isOnScreen = false;
};

/// The colours of a desktop palette.
DiagramPalette diagramPalette(const QPalette &palette);

/// Paints the primitives of a drawing, in the drawing's units.
class DiagramPainter {
public:
    DiagramPainter(QPainter &painter, DiagramLook look);

    void box(const DiagramBox &box);
    void line(const DiagramLine &line);
    void text(const DiagramText &text);
    void icon(const DiagramIcon &icon);
    /// Everything, in the order in which it is to be painted.
    void diagram(const TopologyDiagram &diagram);

private:
    QColor colour(ColourRole role) const;
    void stripe(const DiagramBox &box);

    QPainter &m_painter;
    DiagramLook m_look;
};

} // namespace das
