#pragma once

/// \file
/// The options and questions with which the commands `deploy`, `undo` and `status` sign in to
/// hosts.

#include "cli/command.h"
#include "cli/commandcontext.h"
#include "remote/sshsession.h"

namespace das {

QList<CommandOption> signInOptions();

/// Returns the plan's SSH settings with the overrides of signInOptions(). Fails if the secrets file
/// cannot be used.
Result<SshAccess> plannedSshAccess(const ClusterPlan &plan, const CommandContext &context);

/// Returns the questions for the terminal. They refer to `context`, which must outlive them.
SignInQuestions terminalSignInQuestions(const CommandContext &context);

} // namespace das
