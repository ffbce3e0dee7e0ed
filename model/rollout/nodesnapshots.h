#pragma once

#include "work/clusterwork.h"

namespace das {

/// Whether the bundles of a deployment can only be made from what the nodes have now.
bool needsSnapshots(const ClusterWork &work);

/// Lets these nodes start from their snapshots in `folder`, where snapshot.yml has put them; one
/// without, or a new one that is like another, starts from the pack. Fails where that would lose
/// the settings of a node that the plan has a snapshot of, or where there is no pack.
Result<> startFromSnapshots(ClusterWork &work, const QStringList &nodes, const QString &folder);

/// The ids of the nodes whose files new ones take.
QStringList peersOfNewNodes(const ClusterPlan &plan);

/// Puts the snapshots in `folder` in the place of those that the plan names.
Result<> renewSnapshots(const ClusterPlan &plan, const QString &folder);

} // namespace das
