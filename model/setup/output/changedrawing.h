#pragma once

#include "setup/drawing/topologystate.h"
#include "setup/output/clusterchange.h"

namespace das {

/// Returns `state` with what `change` adds, alters and removes. Without ClusterChange::earlierPlan,
/// nothing is known to stay, so the result is `state` itself.
TopologyState withChange(TopologyState state, const ClusterChange &change);

} // namespace das
