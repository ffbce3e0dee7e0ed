#pragma once

#include <QByteArray>
#include <QStringList>

namespace das::test {

/// The exit code, standard output and standard error of a `das-setup` command.
struct CliRun {
    int exitCode = 0;
    QByteArray out;
    QByteArray err;
};

/// Runs `das-setup` in the current process with `arguments` and an empty standard input.
CliRun runCliCommand(const QStringList &arguments);

} // namespace das::test
