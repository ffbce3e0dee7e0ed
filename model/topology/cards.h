#pragma once

#include "topology/topologydiagram.h"
#include "topology/topologystate.h"

namespace das {

/// The content of the card of a node or a service.
struct Card {
    QString boxId;
    QString where; ///< The path of the node or service in the plan, such as "nodes/0".
    QString icon;  ///< The icon that is shown while the state has no mark.
    QString name;
    QString address;
    QString roles = {};
    /// True if the roles are drawn, because the title of the card's group does not name them all.
    bool showsRoles = false;
    ElementState state = {};
};

/// Large clusters have compact cards, which show only the name and the icon of the state.
enum class CardStyle : quint8 { Full, Compact };

/// Returns the size that suits all of `cards`. It does not depend on their state, so that the
/// drawing does not move when a state changes.
QSizeF cardSize(const QList<Card> &cards, CardStyle style);

void addCard(TopologyDiagram &diagram, const Card &card, CardStyle style, const QRectF &rect);

/// Returns the name and the state of `card`, such as "receiver1, Running, Active".
QString cardLabel(const Card &card);

} // namespace das
