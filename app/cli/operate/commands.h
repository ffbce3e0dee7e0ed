#pragma once

#include "cli/setup/commands.h"

namespace das {

/// Returns all commands of das-setup: setupCommands() with their ways over SSH, and then the
/// commands that operate a running cluster.
QList<Command> allCommands();

Command statusCommand();
Command startCommand();
Command stopCommand();
Command restartCommand();
Command reindexCommand();
Command importCommand();

/// Adds the options for SSH, and the ways to run that use it, to the result of setupCommands().
void addSshWays(QList<Command> &commands);

/// Returns the explanations of the rules, of the known errors of the logs, and of the issues in
/// resources/explanations/issues.md.
QList<Explanation> allExplanations();

} // namespace das
