#pragma once

#include "deploy/deploytarget.h"

namespace das {

class NodeCheck;

/// Returns the message that shows the state of `check`. Its button stands for
/// NodeCheck::applyRemedy() and a new check.
DeployMessage messageForNodeCheck(const NodeCheck &check);

} // namespace das
