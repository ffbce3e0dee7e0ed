#pragma once

/// \file
/// Suggests names, addresses and folders for new nodes by continuing the pattern of existing nodes.
/// The node table uses these functions when the user adds, duplicates or fills rows.
#include "base/plan/clusterplan.h"

#include <QString>

namespace das {

/// Returns `text` with its number increased by `increment`. With an increment of 1, "das1" becomes
/// "das2" and "das09.example.org" becomes "das10.example.org". If `text` has no number, one is
/// added: "das.example.org" becomes "das2.example.org".
QString incrementedName(const QString &text, int increment);
/// Adds `increment` to the IPv4 address `address`, skipping addresses that end in .0 or .255.
/// Text that is not an IPv4 address is passed to incrementedName().
QString incrementedAddress(const QString &address, int increment);
/// Returns `folder` with its trailing number increased by `increment`: /opt/das1 becomes /opt/das2.
/// Returns `folder` unchanged if it ends in a dotted version number or in no number.
QString incrementedFolder(const QString &folder, int increment);
/// Returns `id`, incremented as often as needed to differ from all node IDs in the plan.
QString firstUnusedNodeId(const ClusterPlan &plan, const QString &id);

/// Returns `text` with the node ID `fromId` replaced by `toId`: for "node1" and "node2", "dasnode1"
/// becomes "dasnode2". Returns a null string if `text` does not contain `fromId`.
QString withNodeIdReplaced(const QString &text, const QString &fromId, const QString &toId);

/// Returns a new node that continues the numbering of `templateNode` ("das1" gives "das2") and has
/// the same roles. `templateNode` may be nullptr. The address is left empty for the user to enter.
NodePlan suggestedNode(const ClusterPlan &plan, const NodePlan *templateNode);
/// Fills in the empty host names, database name and installation folder of `node` by adapting those
/// of the existing node `templateNode`: "db_node1" becomes "db_node2". A new analyzer reuses the
/// folder of the other analyzers. The ID, roles and address of `node` must already be set.
void deriveNamesFromTemplateNode(const ClusterPlan &plan, const NodePlan &templateNode,
                                 NodePlan &node);

} // namespace das
