#pragma once

#include "cli/command.h"
#include "cli/commandcontext.h"

namespace das {

/// Returns all subcommands of das-setup, in the order in which the help lists them. The
/// list includes the hidden commands.
QList<Command> commands();
/// Returns the subcommands that the help, the man pages and the shell completions list.
QList<Command> visibleCommands();

// Each of the following functions describes one subcommand. To add a subcommand, create
// <name>command.cpp, declare its function here, and add it to commands() in cli.cpp.
Command sandboxCommand();
Command sampleCommand();
Command productsCommand();
Command checkCommand();
Command keysCommand();
Command explainCommand();
Command testCommand();
/// Returns the hidden command `probe`, the former name of `test`.
Command probeCommand();
Command diffCommand();
Command deployCommand();
Command undoCommand();
/// Returns the hidden command `apply`, the former name of `deploy --local`.
Command applyCommand();
/// Returns the hidden command `restore`, the former name of `undo` for local installation folders.
Command restoreCommand();
Command bundleCommand();
Command diagramCommand();
Command reportCommand();
Command databasesCommand();
Command statusCommand();
/// Returns the hidden command `verify`, the former name of `status`.
Command verifyCommand();
Command ansibleCommand();
/// Returns the hidden command `rollout`, the former name of `deploy`.
Command rolloutCommand();
Command importCommand();
Command snapshotCommand();

// The following functions return the options that several subcommands share.
CommandOption planOption();
CommandOption secretsOption();
/// Returns the --json option. `commaSeparatedKeys` lists the keys of the printed objects, such as
/// "id, title".
CommandOption jsonOption(const QString &commaSeparatedKeys);
CommandOption trustNewHostKeysOption();
CommandOption settingsOption();

/// Returns the IDs of the supported products, for the completion of --product.
QStringList productIds();

} // namespace das
