#include "cli/operate/commands.h"

#include "base/support/text.h"

namespace das {

QList<Command> allCommands()
{
    QList<Command> commands = setupCommands(allExplanations);
    const auto commandNamed = [&commands](const QString &name) -> Command & {
        return *std::ranges::find(commands, name, &Command::name);
    };
    extendKeysCommand(commandNamed(u"keys"_s));
    extendDiffCommand(commandNamed(u"diff"_s));
    extendDeployCommand(commandNamed(u"deploy"_s));
    extendUndoCommand(commandNamed(u"undo"_s));
    for (Command command : {statusCommand(), startCommand(), stopCommand(), restartCommand(),
                            reindexCommand(), importCommand()}) {
        command.heading = Text::tr("Commands that operate a running cluster:");
        commands.append(command);
    }
    return commands;
}

} // namespace das
