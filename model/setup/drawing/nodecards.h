#pragma once

#include "setup/drawing/cards.h"
#include "setup/drawing/deviations.h"

#include <QSet>

namespace das {

/// Returns the cards of the nodes by their mainRole(), in plan order.
///
/// In a plan of more than seven nodes, those that differ only in their numbers share the card of a
/// range, unless their box IDs are among `unfoldedIds`. A node with a deviation, or with a fault or
/// progress of its own, always has its own card.
QMap<std::optional<Role>, QList<Card>> nodeCardsByRole(const ClusterPlan &plan,
                                                       const TopologyState &state,
                                                       const QList<Deviation> &deviations,
                                                       const QSet<QString> &unfoldedIds);

/// Returns the values that the cards leave out because most nodes have them, such as
/// "/opt/wso2das-3.1.0" and "Cluster port 4000".
QStringList sharedNodeValues(const ClusterPlan &plan);

/// Returns true if the nodes that receive events have all other roles too.
bool haveReceiversAllRoles(const ClusterPlan &plan);

/// Returns the deviation of the node at `nodeIndex` in `property`, or nullptr.
const Deviation *findDeviation(const QList<Deviation> &deviations, qsizetype nodeIndex,
                               NodeProperty property);

} // namespace das
