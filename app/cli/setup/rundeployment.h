#pragma once

#include "cli/frame/commandcontext.h"
#include "operate/rollout/anyrun.h"

namespace das {

/// Returns the options with which the user answers the questions of a run in advance.
CommandOption takeOverOption();
CommandOption closeEventPortsOption();

/// Returns the options that `deploy` and `undo` have in common.
QList<CommandOption> deploymentOptions();
/// Returns the names of those of deploymentOptions() that do not apply to local folders.
QStringList optionsThatNeedHosts();

/// Calls deploy() with `request`, asks its questions on the terminal, and prints its progress. The
/// review is printed too, unless `showReview` does that. The SSH settings come from
/// the plan and the command line. After an error on this computer, the function reports it and
/// returns std::nullopt.
std::optional<RolloutResult> askNodes(DeploymentInput input, AnyRequest request,
                                      CommandContext &context,
                                      const std::function<void(const Review &)> &showReview = {});

/// Calls askNodes(), prints the result, and sets the exit code.
void runDeployment(const DeploymentInput &input, const AnyRequest &request,
                   CommandContext &context);

/// For a run that only reads: prints the nodes that have failed. If the run has not reached its
/// end, sets the exit code to ExitFailure and returns true.
bool reportFailedNodes(const RolloutResult &result, CommandContext &context);

} // namespace das
