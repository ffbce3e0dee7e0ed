#pragma once

#include "profile/ports.h"
#include "topology/topologydiagram.h"
#include "topology/topologystate.h"

#include <QSizeF>

namespace das {

/// How much of a node is drawn; decided by the plan alone, never by the zoom.
enum class Density : quint8 { Full, Compact, Tile };
Density densityFor(qsizetype nodes);

struct CardSize {
    QSizeF size;
    qreal gap = 0;

    qreal across(qsizetype count) const { return extent(count, size.width()); }
    qreal down(qsizetype count) const { return extent(count, size.height()); }

private:
    qreal extent(qsizetype count, qreal one) const
    {
        return static_cast<qreal>(count) * (one + gap) - gap;
    }
};
CardSize cardSize(Density density);

/// A node with what is known about it.
struct NodeCard {
    NodePlan node;
    QString where; ///< key of the plan file
    QString boxId;
    ElementState state;
    QList<EffectivePort> ports;
    bool commits = false;
    bool hasPortsOfAll = false; ///< the frame shows them once

    /// The number of the port of that id; 0: not known.
    int port(QLatin1StringView id) const;
};

/// Draws the node with its top left corner at `at`.
void addCard(TopologyDiagram &diagram, const NodeCard &card, Density density, QPointF at);

/// Names and colours of the nodes of a role.
struct RoleLook {
    Role role;
    const char *singular; ///< translated in context "das"
    const char *plural;
    ColourRole stripe;
    ColourRole tile;
    ColourRole lane;
};

/// For several roles or none: the colours of mixed tiles and lanes, and nothing else.
RoleLook lookOf(Roles roles);

/// "192.0.2.205:4000", IPv6 in brackets.
QString clusterAddress(const NodePlan &node);

} // namespace das
