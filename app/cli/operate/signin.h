#pragma once

/// \file
/// Declares the command line options and terminal prompts for signing in to hosts over SSH. The
/// commands `deploy`, `undo` and `status` share them.

#include "cli/frame/commandcontext.h"
#include "operate/ssh/sshtransport.h"

namespace das {

CommandOption trustNewHostKeysOption();
/// Returns the options that say how to sign in to the hosts.
QList<CommandOption> sshOptions();
QStringList sshOptionNames();
/// Reports a usage error and returns true if one of `options` was given, because the command does
/// not use SSH with these arguments.
bool rejectOptionsForSsh(const QStringList &options, CommandContext &context);

/// Returns the plan's SSH settings, overridden by the command line options. Fails if the secrets
/// file cannot be used.
Result<SshAccess> sshAccessFromPlan(const ClusterPlan &plan, const CommandContext &context);

/// Returns the callbacks that ask on the terminal for passwords and whether to trust SSH host keys.
/// The callbacks keep a reference to `context`, which must outlive them.
SignInCallbacks terminalSignInCallbacks(const CommandContext &context);

} // namespace das
