#pragma once

#include "setup/drawing/groups.h"
#include "setup/topology/servers.h"

namespace das {

/// Returns a group for each network, with a card for each of its `hosts` that has a node. A plan
/// has no network masks, so a network is the first three numbers of an address, or the first two if
/// the addresses are scattered. networkContent() explains `unfoldedIds`.
QList<CardGroup> hostsByNetwork(const ClusterPlan &plan, QList<PlanHost> hosts,
                                const TopologyState &state, const QSet<QString> &unfoldedIds);

} // namespace das
