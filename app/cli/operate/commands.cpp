#include "cli/operate/commands.h"

#include "base/support/text.h"
#include "cli/frame/commonoptions.h"

namespace das {

QList<Command> allCommands()
{
    QList<Command> commands = setupCommands(allExplanations);
    addSshWays(commands);
    for (Command command : {statusCommand(), startCommand(), stopCommand(), restartCommand(),
                            reindexCommand(), importCommand()}) {
        command.heading = Text::tr("Commands that operate a running cluster:");
        if (std::ranges::count(command.options, verboseOption().name, &CommandOption::name) == 0)
            command.options.append(verboseOption());
        commands.append(command);
    }
    return commands;
}

} // namespace das
