#include "cli/operate/commands.h"
#include "support/clirun.h"

QList<das::Command> das::test::commandsOfProgram()
{
    return allCommands();
}
