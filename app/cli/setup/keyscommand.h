#pragma once

#include "cli/frame/commandcontext.h"

namespace das {

/// Creates the key pair of a plan that has never had one, for `bundle` and `deploy`. Enters the
/// keystore in the plan file and in `input`, which also gets its password. Fails with --node,
/// because the other nodes may get their key on another computer, and if a file cannot be written.
Result<> createFirstKeyPair(DeploymentInput &input, const CommandContext &context);

} // namespace das
