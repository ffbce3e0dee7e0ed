#include "cli/setup/commands.h"

#include "base/support/text.h"
#include "cli/frame/commonoptions.h"

namespace das {

QList<Command> setupCommands(ExplanationSource listExplanations)
{
    QList<Command> commands{sandboxCommand(),  sampleCommand(), productsCommand(),
                            checkCommand(),    keysCommand(),   explainCommand(listExplanations),
                            testCommand(),     diffCommand(),   deployCommand(),
                            undoCommand(),     bundleCommand(), diagramCommand(),
                            databasesCommand()};
    for (Command &command : commands) {
        command.heading = Text::tr("Commands that set up a cluster:");
        command.options.append(verboseOption());
    }
    return commands;
}

} // namespace das
