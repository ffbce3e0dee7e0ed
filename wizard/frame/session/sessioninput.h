#pragma once

#include "setup/change/deploymentinput.h"

namespace das {

class PlanSession;

/// Collects the input for a deployment from `session`: the plan, with its file paths made absolute,
/// the passwords that the user has entered, and the names of those that are to change.
DeploymentInput deploymentInputFromSession(const PlanSession &session);

} // namespace das
