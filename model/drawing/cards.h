#pragma once

#include "drawing/topologydiagram.h"
#include "drawing/topologystate.h"

namespace das {

/// The content of a card, which is the box that represents one node or one service in the cluster
/// diagram.
struct Card {
    QString boxId;
    QString where; ///< The path of the node or service in the plan, such as "nodes/0".
    QString icon;  ///< The icon that is shown while the state has no mark.
    QString name;
    QString address;
    QString roles = {};
    /// True if the card lists the node's roles. A node with several roles needs this, because the
    /// title of its group, such as "Receivers", names only one role.
    bool showsRoles = false;
    DiagramElementState state = {};
};

/// The size of the node boxes in the cluster diagram. Large clusters use Compact, which shows only
/// each node's name and status icon.
enum class CardStyle : quint8 { Full, Compact };

/// Returns one common size that is large enough for each of `cards`. The size ignores status texts,
/// so that the diagram's layout stays the same when a node's status changes.
QSizeF cardSize(const QList<Card> &cards, CardStyle style);

void addCard(TopologyDiagram &diagram, const Card &card, CardStyle style, const QRectF &rect);

/// Returns the name and the state of `card`, such as "receiver1, Running, Active".
QString cardLabel(const Card &card);

} // namespace das
