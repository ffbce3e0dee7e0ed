#pragma once

/// \file
/// The drawing of a cluster as plain shapes. layoutTopology() computes them, and both the SVG
/// writer and the window paint exactly these shapes. One unit is one pixel at kDiagramFontSize.

#include "setup/drawing/topologycolours.h"

#include <QList>
#include <QPointF>
#include <QRectF>
#include <QStringList>

#include <array>

namespace das {

/// The size in pixels of all text in the drawing.
inline constexpr qreal kDiagramFontSize = 13;

enum class BoxKind : quint8 {
    Group,  ///< The background of cards that belong together.
    Client, ///< A box for clients of the cluster: event publishers or dashboard users.
    Card,   ///< A node, a range of nodes or a service. Only cards can be selected.
    Stack,  ///< The edge of a second card behind that of a range.
    Mark,   ///< The highlight behind a value that differs from the other nodes' values.
};

/// A rounded rectangle.
struct DiagramBox {
    /// The ID of a group, a client or a card, such as "node:receiver1". It is unique, and stays the
    /// same when the state changes.
    QString id;
    BoxKind kind = BoxKind::Card;
    QRectF rect = {};
    qreal radius = 0;
    ColourRole fill = ColourRole::Canvas;
    ColourRole edge = ColourRole::None;
    qreal edgeWidth = 1;
    /// The path in the plan of what a card or a mark shows, such as "nodes/0" or "nodes/0/ip".
    QString where = {};
    /// The name and the state of a card, such as "receiver1, Running, Active".
    QString label = {};
    /// All other facts of a card: its lines of text, its deviations and its most severe issue.
    QStringList details = {};
    /// The IDs of the nodes' own cards, if this card shows a range of nodes.
    QStringList foldedIds = {};

    QString toolTip() const { return (QStringList{label} + details).join(u'\n').trimmed(); }
};

/// A part of a line of text that has one style.
struct TextRun {
    QString text;
    ColourRole colour = ColourRole::Text;
    bool bold = false;
    /// The path in the plan of the setting that the text shows, if that is marked as a deviation.
    QString markedSetting = {};
    qreal offset = 0; ///< The distance from the start of the line, which the layout sets.
};

enum class TextAnchor : quint8 { Left, Middle, Right };

/// One line of text.
struct DiagramText {
    QList<TextRun> runs;
    QRectF rect; ///< The area that the line takes, as far as the layout could measure it.
    /// The side of `rect` at which the line stays if the font has another width than was measured.
    /// A line of several runs is always anchored at the left.
    TextAnchor anchor = TextAnchor::Left;
    QString boxId = {}; ///< The box that contains the text, if any.
    qreal pixelSize = kDiagramFontSize;

    QString text() const
    {
        QString joined;
        for (const TextRun &run : runs)
            joined += run.text;
        return joined;
    }
    /// Returns the y coordinate of the baseline, which centres the capital letters in `rect`.
    qreal baseline() const { return rect.center().y() + 0.36 * pixelSize; }
};

struct DiagramIcon {
    QString name; ///< The name of a file in resources/icons, without the suffix.
    QRectF rect;
    ColourRole colour = ColourRole::Secondary;
    QString boxId;
};

/// The lengths of a dash and of a gap, as multiples of the width of their line.
inline constexpr std::array<qreal, 2> kDiagramDashPattern{3, 2};

/// A straight arrow. Its shaft ends at the base of its triangular head.
struct DiagramArrow {
    QString id;
    QPointF start;
    std::array<QPointF, 3> head; ///< The corners of the arrowhead, starting with its tip.
    ColourRole colour = ColourRole::Link;
    qreal width = 1.6;
    bool isDashed = false;

    QPointF shaftEnd() const { return (head[1] + head[2]) / 2; }
};

/// The drawing of a cluster, or a part of it. Paint the boxes first, then arrows, texts and icons.
struct TopologyDiagram {
    QList<DiagramBox> boxes;
    QList<DiagramArrow> arrows;
    QList<DiagramText> texts;
    QList<DiagramIcon> icons;
    QRectF bounds;
    QString description; ///< All facts of the drawing as sentences, for screen readers.
    /// The issues of the cards, and the questions about the marked values. The window has them in
    /// its panel, and an exported page below the drawing.
    QStringList notes;
};

} // namespace das
