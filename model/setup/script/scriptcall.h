#pragma once

/// \file
/// Runs shell scripts on this computer, as the current user. NodeClient runs every command for a
/// node's folder in this way.

#include "base/support/processcalls.h"
#include "setup/script/nodeinstallation.h"

namespace das {

/// One invocation of a POSIX shell script.
struct ScriptCall {
    QString node = {}; ///< The name of the node that the script works on.
    /// The text of the script. It never appears on a command line or in a file. The script finds
    /// its own text in the shell variable `das_script`.
    QByteArray script;
    QStringList arguments = {};
    std::chrono::seconds timeout{180};
    /// The files for the script, which reads them one after another from its standard input.
    QList<InputStream> input = {};
};

/// The result of a script that ran to its end.
struct ScriptOutput {
    int exitCode = 0;
    QByteArray output; ///< The standard output of the script, and of nothing else.
    QString errors;    ///< The last few kilobytes of the standard error output.
    /// The reason why the script got only a part of its input, or an empty string.
    QString inputError = {};
};

/// The result of a script, or the reason why it did not run to its end.
using ScriptResult = std::expected<ScriptOutput, NodeFailure>;

/// Runs the scripts in parallel, and returns their results in the same order. `isCancelled` is
/// polled meanwhile, and may be empty.
QList<ScriptResult> runLocalScripts(const QList<ScriptCall> &calls, const CancelCheck &isCancelled);

/// Returns the shell command that stores `script` in the variable `name`.
QByteArray scriptAssignment(QByteArrayView name, QByteArray script);

/// Returns the translated reason why `call` did not exit by itself, for example a timeout.
QString describeAbortedCall(const ProcessCallResult &exit, const ProcessCall &call);

/// Returns the last line of `errorOutput`, shortened and without control characters.
QString lastErrorLine(const QString &errorOutput);

} // namespace das
