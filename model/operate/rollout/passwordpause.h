#pragma once

/// \file
/// Lets a service's password change on its server while all nodes are stopped. A running node would
/// accept events and lose them (facts: databases, a changed password).

#include "operate/rollout/rollout.h"

namespace das {

/// Returns true if all servers stop, and the user can be asked then. A run that must create a
/// database cannot wait, because it needs the new password before the pause.
bool canAwaitPasswords(const Rollout &run);

/// The phase that sets Rollout::awaitedPasswords to the changed passwords whose server still takes
/// only the present one.
Result<> findAwaitedPasswords(Rollout &run);

/// Waits until the servers take the awaited passwords. If the user goes back instead, a deployment
/// fails, and the passwords stay awaited.
void awaitPasswords(Rollout &run);

} // namespace das
