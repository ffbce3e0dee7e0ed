#pragma once

#include "setup/change/deploymentinput.h"
#include "setup/change/nodefiles.h"
#include "setup/change/planapplier.h"

namespace das {

/// Returns the changes that bring a node's own `files` in line with the plan. They take back the
/// settings that have left the plan, apply the others, and leave everything else as it is.
/// FileOrigin::keepsKey and FileOrigin::unknownPaths are decided here.
///
/// Fails in the same cases as withdrawSettings() and PlanApplier::apply(), or if the
/// plan turns off a Secure Vault that is already encrypted.
Result<ChangeSet> withdrawAndApplyPlan(const DeploymentInput &input, const NodePlan &node,
                                       const NodeFiles &files, FileOrigin origin);

} // namespace das
