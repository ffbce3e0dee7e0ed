#pragma once

/// \file
/// Starts ssh processes in parallel and collects their output. It needs no event loop, so it works
/// in any thread.

#include "support/progresscallbacks.h"

#include <QByteArray>
#include <QStringList>

#include <chrono>
#include <sys/types.h>

namespace das {

/// One invocation of ssh.
struct ProcessCall {
    QStringList arguments;
    QStringList environment; ///< The complete environment, as NAME=VALUE entries.
    QByteArray input;
    /// If not empty, `input` is sent to ssh only after ssh has printed this text to standard
    /// output.
    QByteArray readyForInputMarker;
    std::chrono::seconds timeout{};
};

/// Describes how an invocation of ssh ended.
struct ProcessCallResult {
    enum class Reason : quint8 { Exited, NotStarted, TimedOut, TooMuchOutput, Cancelled };

    Reason reason = Reason::Cancelled;
    int code = 0; ///< The exit code, or the value of errno if ssh did not start.
    QByteArray output = {};
    QByteArray errors = {}; ///< The last few kilobytes of the standard error output.
};

/// The exit code with which ssh reports its own errors, such as a failed connection. DAS Setup also
/// uses this code if ssh was killed by a signal.
inline constexpr int kSshFailureCode = 255;
inline constexpr qsizetype kMaxErrorOutputBytes = 8192;

/// Runs one ssh process for each of `calls`, up to 20 in parallel. Returns the results in the order
/// of `calls`.
QList<ProcessCallResult> runProcessCalls(const QList<ProcessCall> &calls,
                                         const CancelCheck &isCancelled);

/// Tells the ssh process that shares its connection through `controlPath` to exit, if there is one.
/// This equals `ssh -O exit`, but starts no process.
void closeSharedConnection(const QString &controlPath);

/// The file descriptors that become the standard streams of a child. -1 stands for /dev/null.
struct ChildStreams {
    int input = -1;
    int output = -1;
    int errors = -1;
};

/// Starts `command` in a new session, where it has no terminal and does not receive the terminal's
/// signals. Returns the process ID, or -1 with errno set. The caller must wait for the process.
pid_t spawnInNewSession(const QStringList &command, const QStringList &environment,
                        const ChildStreams &streams);

} // namespace das
