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
Command probeCommand(); ///< The former name of `test`, as a hidden command.
Command diffCommand();
Command deployCommand();
Command undoCommand();
Command applyCommand();   ///< The former name of `deploy --local`, as a hidden command.
Command restoreCommand(); ///< The former name of `undo` for folders, as a hidden command.
Command bundleCommand();
Command diagramCommand();
Command reportCommand();
Command databasesCommand();
Command statusCommand();
Command verifyCommand(); ///< The former name of `status`, as a hidden command.
Command ansibleCommand();
Command rolloutCommand(); ///< The former name of `deploy`, as a hidden command.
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
