#pragma once

#include "cli/frame/commandcontext.h"
#include "setup/output/handover.h"

namespace das {

/// Returns the readiness of `input`, with the results that `das-setup test` has remembered.
Readiness rememberedReadiness(const DeploymentInput &input, const PackInspectionResults &packs);

/// Returns the lines that name the change and its steps. Each block begins with an empty line.
QStringList describeHandover(const ClusterPlan &plan, const RemainingWork &work);

/// Prints the rows of `readiness` that are not ok to standard error, with what to do about them.
void printOpenRows(const Readiness &readiness, const CommandContext &context);

} // namespace das
