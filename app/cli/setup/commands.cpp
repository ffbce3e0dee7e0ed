#include "cli/setup/commands.h"

namespace das {

QList<Command> setupCommands(ExplanationSource listExplanations)
{
    return {sandboxCommand(),  sampleCommand(), productsCommand(),
            checkCommand(),    keysCommand(),   explainCommand(listExplanations),
            testCommand(),     diffCommand(),   deployCommand(),
            undoCommand(),     bundleCommand(), diagramCommand(),
            databasesCommand()};
}

} // namespace das
