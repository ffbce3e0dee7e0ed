#pragma once

#include "cli/command.h"
#include "cli/commandcontext.h"

namespace das {

/// Returns all verbs of das-setup, in the order in which the help lists them.
QList<Command> commands();

// Each of the following functions describes one verb (subcommand). To add a verb, create
// <verb>command.cpp, declare its function here, and add it to commands() in cli.cpp. The build
// then generates its man page section and its shell completions.
Command sampleCommand();
Command productsCommand();
Command checkCommand();
Command explainCommand();
Command probeCommand();
Command diffCommand();
Command applyCommand();
Command restoreCommand();
Command bundleCommand();
Command diagramCommand();
Command reportCommand();
Command databasesCommand();
Command verifyCommand();
Command ansibleCommand();
Command rolloutCommand();
Command importCommand();
Command snapshotCommand();

// The following functions return the options that several verbs share.
CommandOption planOption();
CommandOption secretsOption();
/// Returns the --json option. `jsonKeys` lists the keys of the printed objects, such as "id,
/// title".
CommandOption jsonOption(const QString &jsonKeys);
CommandOption newKeysOption();
CommandOption settingsOption();

/// Returns the IDs of the supported products, for the completion of --product.
QStringList productIds();

} // namespace das
