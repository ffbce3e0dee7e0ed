#pragma once

#include <QProcessEnvironment>
#include <QStringList>

namespace das::test {

/// The result of running a program and its child processes under strace. The program runs with
/// umask 0, so new files get exactly the permissions that it requests.
struct TracedRun {
    int exitCode = -1; ///< 128 plus the signal number if the program was killed; -1 on timeout.
    QByteArray out;
    QByteArray err;
    /// The execve() calls that start other programs, with their arguments and environments.
    QList<QByteArray> execCalls;
    /// The system calls that create files which other users can access.
    QList<QByteArray> insecureFileCreations;
    /// The write() system calls, with their target paths and data.
    QList<QByteArray> writeCalls;
};

/// Runs `program` under strace. `faultInjectionSpec` is an optional fault injection in the syntax
/// of strace, such as "rename:signal=KILL:when=3".
TracedRun runTraced(const QString &program, const QStringList &arguments,
                    const QProcessEnvironment &environment, const QString &workingFolder,
                    const QString &faultInjectionSpec = {});

} // namespace das::test
