#pragma once

/// \file
/// The drawing of a cluster as plain shapes. layoutTopology() computes them, and both the SVG
/// writer and the window paint exactly these shapes. One unit is one pixel at a font size of 13
/// pixels.

#include "drawing/topologycolours.h"

#include <QList>
#include <QPointF>
#include <QRectF>
#include <QStringList>

#include <array>

namespace das {

enum class BoxKind : quint8 {
    Group,  ///< The background of cards that belong together.
    Client, ///< A box for clients of the cluster: event publishers or dashboard users.
    Card,   ///< A node or a service. Only cards can be selected.
    Badge,  ///< A label on the edge of a card, such as "Active".
};

/// A rounded rectangle.
struct DiagramBox {
    /// A unique ID that stays the same when the state changes, such as "node:receiver1".
    QString id;
    BoxKind kind = BoxKind::Card;
    QRectF rect = {};
    qreal radius = 0;
    ColourRole fill = ColourRole::Canvas;
    ColourRole edge = ColourRole::None;
    qreal edgeWidth = 1;
    /// The path in the plan of the node or service that this box shows, such as "nodes/0" or
    /// "eventStore".
    QString where = {};
    /// The name and the state of a card, such as "receiver1, Running, Active".
    QString label = {};
    /// The unabridged details of a node or service: its address, its roles and its most severe
    /// issue.
    QStringList details = {};

    QString toolTip() const { return (QStringList{label} + details).join(u'\n').trimmed(); }
};

enum class TextAnchor : quint8 { Left, Middle, Right };

struct TextStyle {
    qreal pixelSize = 12;
    bool bold = false;
    ColourRole colour = ColourRole::Text;
};

/// One line of text, already elided to the available width.
struct DiagramText {
    QString text;
    QPointF baseline; ///< The point on the text's baseline at which the text is aligned.
    TextAnchor anchor = TextAnchor::Left;
    TextStyle style;
    QString boxId = {}; ///< The box that contains the text, if any.
};

struct DiagramIcon {
    QString name; ///< The name of a file in resources/icons, without the suffix.
    QRectF rect;
    ColourRole colour = ColourRole::Secondary;
    QString boxId;
};

/// A straight arrow. Its shaft ends at the base of its triangular head.
struct DiagramArrow {
    QString id;
    QPointF start;
    std::array<QPointF, 3> head; ///< The corners of the arrowhead, starting with its tip.
    ColourRole colour = ColourRole::Link;
    qreal width = 1.6;

    QPointF shaftEnd() const { return (head[1] + head[2]) / 2; }
};

/// The complete drawing of a cluster. Paint its boxes first, then the arrows, texts and icons.
struct TopologyDiagram {
    QList<DiagramBox> boxes;
    QList<DiagramArrow> arrows;
    QList<DiagramText> texts;
    QList<DiagramIcon> icons;
    QRectF bounds;
    QString description; ///< A text description of the diagram, for screen readers.
};

} // namespace das
