#pragma once

#include "topology/cards.h"

namespace das {

/// The nodes that have the same roles, as the drawing and the table show them.
struct TopologyLane {
    QString boxId; ///< "lane:receiver", "lane:receiver+indexer", "lane:" for nodes without a role
    Roles roles;
    QString title;          ///< "Receivers", "Receiver + Indexer", "All roles"
    QStringList lines;      ///< the ranges of its tiles and the ports that they share, each short
    QList<NodeCard> cards;  ///< in the order of the plan
    QList<NodeCard> issues; ///< the tiles that are named below them all, the worst first
    Density density = Density::Full;
    QStringList titleLines; ///< the title as the layout breaks it
    QRectF rect;            ///< where the layout puts it
};

/// The lanes in the order of start: receivers, analyzers, indexers, dashboards, then nodes with
/// several roles. Each node is in one lane.
QList<TopologyLane> topologyLanes(const ClusterPlan &plan, const ProductProfile *profile,
                                  const TopologyState &state);

} // namespace das
