#pragma once

/// \file
/// Gives a run over SSH the steps that bundles have for moved data and moved receivers: the
/// publishers pause first, and the data is copied while all nodes are stopped.

#include "operate/rollout/rollout.h"

namespace das {

/// Adds those steps to `review`, and sets Rollout::awaitedCopies if the run can wait for a copy.
/// That needs a full stop and a user to ask.
void planPauseForMoves(Rollout &run, Review &review);

/// Waits until the user says that the data is copied. If the user goes back instead, or if the
/// script for the copy cannot be written, the deployment fails.
void awaitCopies(Rollout &run);

} // namespace das
