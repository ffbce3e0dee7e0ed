#pragma once

#include "drawing/topologydiagram.h"
#include "drawing/topologystate.h"

#include <QLineF>

namespace das {

/// The position of a line of text, and the width that it may take.
struct TextPlacement {
    QPointF anchorPoint; ///< The text's anchor point, vertically centred on its capital letters.
    qreal width = 0;
    TextAnchor anchor = TextAnchor::Left;
};

/// Adds `text` as one line, elided in the middle if it is too wide. An empty text adds nothing.
void addText(TopologyDiagram &diagram, const QString &boxId, const QString &text,
             const TextPlacement &place, const TextStyle &style);

/// Adds a square icon with sides of length `size`.
void addIcon(TopologyDiagram &diagram, const QString &boxId, const QString &name, QPointF centre,
             qreal size, ColourRole colour);

/// Adds an arrow along `line`. A status `mark`, such as StatusMark::Error, gives the arrow its
/// colour and an icon.
void addArrow(TopologyDiagram &diagram, const QString &id, const QLineF &line,
              StatusMark mark = StatusMark::None);

/// Returns the name of the icon for a status such as StatusMark::Error, or an empty string for
/// StatusMark::None.
QString statusMarkIconName(StatusMark mark);
/// Returns the colour for a status such as StatusMark::Error. StatusMark::None and
/// StatusMark::Unknown are grey.
ColourRole statusMarkColour(StatusMark mark);

} // namespace das
