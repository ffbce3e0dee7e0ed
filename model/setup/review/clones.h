#pragma once

#include "setup/script/nodeinstallation.h"

namespace das {

/// The node of the plan from which another one was copied, such as by cloning a virtual machine.
struct CloneOrigin {
    QString node;
    /// The index node ID that both have, or an empty string. The indexers would treat them as one
    /// node (facts: event store, node id).
    QString sharedIndexId = {};
};

/// Returns the node of `plan` whose installation ID or index node ID `node` must give up. The
/// records of `node` itself must show that it is the copy, so that no other node can take its IDs
/// away by claiming them.
std::optional<CloneOrigin> findCloneOrigin(const NodePlan &node, const ClusterPlan &plan,
                                           const Installations &state);

} // namespace das
