#include "support/clirun.h"

#include "base/plan/secrets.h"
#include "cli/frame/cli.h"

#include <sstream>

namespace das::test {

CliRun runCliCommand(const QStringList &arguments)
{
    std::istringstream in;
    std::ostringstream out;
    std::ostringstream err;
    const int code =
        runCli(commandsOfProgram(), QStringList{QStringLiteral("das-setup")} + arguments,
               {in, out, err, secretsFromEnvironment()});
    return {code, QByteArray::fromStdString(out.str()), QByteArray::fromStdString(err.str())};
}

} // namespace das::test
