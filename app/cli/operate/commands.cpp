#include "cli/operate/commands.h"

#include "base/support/text.h"

namespace das {

QList<Command> allCommands()
{
    QList<Command> commands = setupCommands(allExplanations);
    addSshWays(commands);
    for (Command command : {statusCommand(), startCommand(), stopCommand(), restartCommand(),
                            reindexCommand(), importCommand()}) {
        command.heading = Text::tr("Commands that operate a running cluster:");
        commands.append(command);
    }
    return commands;
}

} // namespace das
