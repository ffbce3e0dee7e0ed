#pragma once

#include "cli/frame/command.h"
#include "cli/frame/commandcontext.h"

namespace das {

/// Returns all subcommands of das-setup, in the order in which the help lists them.
QList<Command> commands();

// Each of the following functions describes one subcommand. To add a subcommand, create
// <name>command.cpp, declare its function here, and add it to commands() in cli.cpp.
Command sandboxCommand();
Command sampleCommand();
Command productsCommand();
Command checkCommand();
Command keysCommand();
Command explainCommand();
Command testCommand();
Command diffCommand();
Command deployCommand();
Command undoCommand();
Command startCommand();
Command stopCommand();
Command restartCommand();
Command reindexCommand();
Command bundleCommand();
Command diagramCommand();
Command databasesCommand();
Command statusCommand();
Command importCommand();

// The following functions return the options that several subcommands share.
CommandOption planOption();
CommandOption secretsOption();
/// Returns the --json option. `commaSeparatedKeys` lists the keys of the printed objects, such as
/// "id, title".
CommandOption jsonOption(const QString &commaSeparatedKeys);
CommandOption trustNewHostKeysOption();

/// Returns the IDs of the supported products, for the completion of --product.
QStringList productIds();

} // namespace das
