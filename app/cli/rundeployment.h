#pragma once

#include "cli/command.h"
#include "cli/commandcontext.h"
#include "deploy/deployment.h"

namespace das {

/// Returns the options with which the user answers the questions of a run in advance.
CommandOption takeOverOption();
CommandOption closeEventPortsOption();

/// Returns the options that `deploy` and `undo` have in common.
QList<CommandOption> deploymentOptions();
/// Returns the names of those of deploymentOptions() that do not apply to local folders.
QStringList optionsThatNeedHosts();
/// Returns the step that creates the databases, or an empty function with --no-databases.
DatabasePreparation databasePreparationUnlessDeclined(const CommandContext &context);

/// Calls deploy() with `options`, asks its questions on the terminal, prints its progress and its
/// result, and sets the exit code. The SSH settings come from the plan and the command line.
void runDeployment(const DeploymentInput &work, DeploymentOptions options, CommandContext &context);

/// Reports a usage error and returns true if one of `options` was given, because they cannot be
/// combined with `conflictingOption`.
bool rejectOptions(const QStringList &options, const QString &conflictingOption,
                   CommandContext &context);

} // namespace das
