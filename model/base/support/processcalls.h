#pragma once

/// \file
/// Runs programs, waits for their end, and collects their output. It needs no event loop, so it
/// works in any thread.

#include "base/support/inputstream.h"
#include "base/support/progresscallbacks.h"

#include <QProcessEnvironment>

#include <chrono>
#include <optional>

class QProcess;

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
    std::optional<std::chrono::seconds> timeout = {};
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    /// True if the program would not notice that its input has ended early. It is then stopped if a
    /// part of the input cannot be read.
    bool needsCompleteInput = false;
    bool keepsInputOpen =
        false; ///< True if the program takes the end of its input as a request to stop.
    bool mergesErrors = false; ///< True to add the standard error output to the standard output.
    /// True if the program may be killed at any moment. It then also ends with DAS Setup.
    bool isDisposable = false;
    QString workingDirectory = {};
    /// Receives each complete line of the standard output as it arrives, without its line break.
    std::function<void(const QByteArray &line)> onOutputLine = {};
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

    bool hasSucceeded() const { return reason == Reason::Exited && code == 0; }
    /// Returns `errors`, or else a translated phrase that says how the program has ended.
    QString failureText() const;
};

/// The ProcessCallResult::code of a program that has no exit code, because a signal has ended it.
inline constexpr int kKilledExitCode = 255;
inline constexpr qsizetype kMaxErrorOutputBytes = 8192;

/// Runs `call` in this thread. `isCancelled` is polled several times a second, and may be empty.
ProcessCallResult runProcessCall(const ProcessCall &call, const CancelCheck &isCancelled = {});

/// Gives the program of `process` a session of its own, and ends it when the calling thread ends.
void tieProcessToCurrentThread(QProcess &process);

/// Runs up to 20 of `calls` at a time, and returns the results in the order of `calls`.
/// `isCancelled` is polled in the calling thread, and may be empty.
QList<ProcessCallResult> runProcessCalls(const QList<ProcessCall> &calls,
                                         const CancelCheck &isCancelled);

} // namespace das
