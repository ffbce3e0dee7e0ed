#pragma once

/// \file
/// Runs programs in parallel, and collects their output. It needs no event loop, so it
/// works in any thread.

#include "base/support/inputstream.h"
#include "base/support/progresscallbacks.h"

#include <QProcessEnvironment>

#include <chrono>

namespace das {

/// A part of a program's standard input.
struct ProcessInput {
    InputStream stream;
    /// The stream is sent only after the program has printed this text to its standard output.
    QByteArray awaitedOutput = {};
};

/// One invocation of a program. It runs in a session of its own, where it has no terminal and does
/// not receive Ctrl-C.
struct ProcessCall {
    QString program;
    QStringList arguments = {};
    QList<ProcessInput> input = {};
    std::chrono::seconds timeout{};
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    /// True if the program would not notice that its input has ended early. It is then stopped if a
    /// part of the input cannot be read.
    bool needsCompleteInput = false;
};

/// Describes how an invocation of a program ended.
struct ProcessCallResult {
    enum class Reason : quint8 {
        Exited,
        NotStarted,
        TimedOut,
        TooMuchOutput,
        InputFailed,
        Cancelled
    };

    Reason reason = Reason::Cancelled;
    int code = 0; ///< The exit code. It is kKilledExitCode if a signal has ended the program.
    QByteArray output = {};
    /// The last few kilobytes of the standard error output, or the reason why the program did not
    /// start.
    QByteArray errors = {};
    QString inputError = {}; ///< The reason why a part of the input could not be read, if any.
};

/// The ProcessCallResult::code of a program that has no exit code, because a signal has ended it.
inline constexpr int kKilledExitCode = 255;
inline constexpr qsizetype kMaxErrorOutputBytes = 8192;

/// Runs up to 20 of `calls` at a time, and returns the results in the order of `calls`.
/// `isCancelled` is polled in the calling thread, and may be empty.
QList<ProcessCallResult> runProcessCalls(const QList<ProcessCall> &calls,
                                         const CancelCheck &isCancelled);

} // namespace das
