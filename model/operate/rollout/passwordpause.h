#pragma once

/// \file
/// Lets a service's password change on its server while all nodes are stopped. A running node would
/// accept events and lose them (facts: databases, a changed password).

#include "operate/rollout/rollout.h"

namespace das {

/// Returns the names of the services' passwords that `review` changes, if the run can wait for
/// them. That needs a full stop and a user to ask. A run that must create a database cannot wait,
/// because it needs the new password before the pause.
QStringList findPasswordsForPause(const Rollout &run, const Review &review);

/// The phase that sets Rollout::awaitedPasswords to those of them whose server is not known to take
/// the next value, and does not refuse the present one.
Result<> findAwaitedPasswords(Rollout &run);

/// Waits until the servers take the awaited passwords. If the user goes back instead, a deployment
/// fails, and the passwords stay awaited.
void awaitPasswords(Rollout &run);

} // namespace das
