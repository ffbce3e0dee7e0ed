#pragma once

#include "cli/frame/command.h"

#include <QByteArray>
#include <QStringList>

namespace das::test {

/// The exit code, standard output and standard error of a `das-setup` command.
struct CliRun {
    int exitCode = 0;
    QByteArray out;
    QByteArray err;
};

/// Returns the commands that runCliCommand() can run. A test program that links operate/ gets
/// allcommands.cpp, which defines this function. Any other program gets setupcommands.cpp.
QList<Command> commandsOfProgram();

/// Runs `das-setup` in the current process with `arguments` and an empty standard input.
CliRun runCliCommand(const QStringList &arguments);

} // namespace das::test
