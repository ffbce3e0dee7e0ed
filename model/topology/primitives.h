#pragma once

#include "topology/topologydiagram.h"
#include "topology/topologystate.h"

#include <QLineF>

namespace das {

/// The position of a line of text, and the width that it may take.
struct TextPlace {
    QPointF middle; ///< The text's anchor point, vertically centred on its capital letters.
    qreal width = 0;
    TextAnchor anchor = TextAnchor::Left;
};

/// Adds `text` as one line, elided in the middle if it is too wide. An empty text adds nothing.
void addText(TopologyDiagram &diagram, const QString &boxId, const QString &text,
             const TextPlace &place, const TextStyle &style);

/// Adds a square icon with sides of length `size`.
void addIcon(TopologyDiagram &diagram, const QString &boxId, const QString &name, QPointF centre,
             qreal size, ColourRole colour);

/// Adds an arrow along `line`. A status `mark`, such as Mark::Error, gives the arrow its colour and
/// an icon.
void addArrow(TopologyDiagram &diagram, const QString &id, const QLineF &line,
              Mark mark = Mark::None);

/// Returns the name of the icon for a status such as Mark::Error, or an empty string for
/// Mark::None.
QString statusMarkIconName(Mark mark);
/// Returns the colour for a status such as Mark::Error. Mark::None and Mark::Unknown are grey.
ColourRole statusMarkColour(Mark mark);

} // namespace das
