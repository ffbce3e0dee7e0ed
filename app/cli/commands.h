#pragma once

#include "cli/command.h"
#include "cli/commandcontext.h"

namespace das {

/// Returns all verbs of das-setup, in the order in which the help lists them.
QList<Command> commands();

/// A new verb needs a file <verb>command.cpp, a line here and a row in cli.cpp. The build generates
/// its part of the man page and its shell completions.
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
/// Returns the --json option. `keys` lists the keys of the printed objects, such as "id, title".
CommandOption jsonOption(const QString &keys);
CommandOption newKeysOption();
CommandOption settingsOption();

/// Returns the IDs of the supported products, for the completion of --product.
QStringList productIds();

} // namespace das
