#pragma once

#include "bundle/readiness.h"
#include "cli/commandcontext.h"

namespace das {

/// Returns the readiness of `input`, with the results that `das-setup test` has remembered.
Readiness rememberedReadiness(const DeploymentInput &input, const PackInspectionResults &packs);

/// Returns the readiness of nodes that are installed from bundles. `packs` are the results for the
/// baselines of the bundles.
Readiness readinessOfBundles(const DeploymentInput &input, PackInspectionResults packs);

/// Prints the rows of `readiness` that are not ok to standard error, with what to do about them.
void printOpenRows(const Readiness &readiness, const CommandContext &context);

} // namespace das
