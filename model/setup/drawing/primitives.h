#pragma once

#include "setup/drawing/textmeasure.h"
#include "setup/drawing/topologydiagram.h"
#include "setup/drawing/topologystate.h"

#include <QLineF>

namespace das {

inline constexpr qreal kDiagramLineHeight = 16;

/// A text that begins on a line of its own, and continues on further lines if it is too wide.
struct Paragraph {
    QList<TextRun> runs = {};
    State icon = State::None; ///< The icon in front of the text.

    QString text() const;
};

/// Returns a paragraph of one run.
Paragraph paragraph(const QString &text, ColourRole colour = ColourRole::Text, bool bold = false);

/// Returns the width of `text` on one line.
qreal unwrappedWidth(const Paragraph &text, const TextMeasure &measure);

/// The room for a text, which grows downwards.
struct TextFrame {
    qreal width = 0;
    QString boxId = {};
    TextAnchor anchor = TextAnchor::Left; ///< Must be Left for a paragraph of several runs.
    qreal pixelSize = kDiagramFontSize;
};

/// Returns `paragraphs` as shapes whose bounds begin at (0, 0). Nothing is cut off: a line is
/// broken between words, or else within one. A paragraph without text takes no room.
TopologyDiagram layOutText(const QList<Paragraph> &paragraphs, const TextFrame &frame,
                           const TextMeasure &measure);

/// Adds the shapes of `part` to `diagram`, with the top left corner of their bounds at `position`,
/// and returns the area that they take there.
QRectF place(TopologyDiagram &diagram, TopologyDiagram part, QPointF position);

void addBox(TopologyDiagram &diagram, const DiagramBox &box);

/// Adds an arrow along `line`. A status `mark`, such as State::Error, gives the arrow its
/// colour and an icon.
void addArrow(TopologyDiagram &diagram, const QString &id, const QLineF &line,
              State mark = State::None);

ColourRole stateColour(State state);

} // namespace das
