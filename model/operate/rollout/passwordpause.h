#pragma once

/// \file
/// Lets a service's password change on its server while all nodes are stopped. A running node would
/// accept events and lose them (facts: databases, a changed password).

#include "operate/rollout/rollout.h"

namespace das {

/// The phase that sets Rollout::awaitedPasswords. It has those that a full stop replaces, if their
/// server still takes only the present one, and if the user can be asked.
Result<> findAwaitedPasswords(Rollout &run);

/// Waits until the servers take the awaited passwords. If the user goes back instead, a deployment
/// fails, and the passwords stay awaited.
void awaitPasswords(Rollout &run);

} // namespace das
