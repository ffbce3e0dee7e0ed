#pragma once

#include "cli/frame/commonoptions.h"
#include "cli/setup/explaincommand.h"

namespace das {

/// Returns the commands that set up a cluster, in the order in which the help lists them. The
/// command `explain` knows the IDs of `listExplanations`.
QList<Command> setupCommands(ExplanationSource listExplanations = ruleExplanations);

// Each of the following functions describes one command. To add a command, create
// <name>command.cpp, declare its function here, and add it to setupCommands().
Command sandboxCommand();
Command sampleCommand();
Command productsCommand();
Command checkCommand();
Command keysCommand();
Command testCommand();
Command diffCommand();
Command deployCommand();
Command undoCommand();
Command bundleCommand();
Command diagramCommand();
Command databasesCommand();

/// Returns the IDs of the supported products, for the completion of --product.
QStringList productIds();

} // namespace das
