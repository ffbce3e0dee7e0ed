#pragma once

#include "bundle/readiness.h"
#include "cli/commandcontext.h"

namespace das {

/// Returns the readiness of `input`, with the results that `das-setup test` has remembered.
Readiness rememberedReadiness(const DeploymentInput &input, const PackInspectionResults &packs);

/// Prints the rows of `readiness` that are not ok to standard error, with what to do about them.
void printOpenRows(const Readiness &readiness, const CommandContext &context);

} // namespace das
