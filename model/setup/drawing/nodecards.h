#pragma once

#include "setup/drawing/cards.h"
#include "setup/drawing/deviations.h"

#include <QSet>

namespace das {

/// Returns the cards of the nodes by their mainRole(), in plan order.
///
/// In a plan of more than seven nodes, and in a change, those that differ only in their numbers
/// share the card of a range, unless their box IDs are among `unfoldedIds`. A node with a
/// deviation, with an address outside the run of the others, or with a fault, progress or change of
/// its own, always has its own card.
QMap<std::optional<Role>, QList<Card>> nodeCardsByRole(const ClusterPlan &plan,
                                                       const TopologyState &state,
                                                       const PlanComparison &comparison,
                                                       const QSet<QString> &unfoldedIds);

/// Returns the translated names of `roles`, or "All roles".
QString describeRoles(Roles roles);

/// Returns true if the nodes that receive events have all other roles too.
bool haveReceiversAllRoles(const ClusterPlan &plan);

} // namespace das
