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

// Each of the following functions adds options or a way to run to one of setupCommands().
void extendKeysCommand(Command &command);
void extendDiffCommand(Command &command);
void extendDeployCommand(Command &command);
void extendUndoCommand(Command &command);

/// Returns the explanations of the rules, of the known errors of the logs, and of the issues in
/// resources/explanations/issues.md.
QList<Explanation> allExplanations();

} // namespace das
