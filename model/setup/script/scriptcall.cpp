#include "setup/script/scriptcall.h"

#include "base/support/fileio.h"
#include "base/support/literals.h"
#include "base/support/oneline.h"
#include "base/support/shellquote.h"
#include "base/support/text.h"

#include <QLocale>

namespace das {

namespace {

/// The first output of the shell, which shows that it has read all of its code. The files for the
/// script follow on the same pipe, and the shell would swallow their beginning if they came sooner.
constexpr QByteArrayView kReadyLine = "ready\n";

/// Returns the call of a shell that reads `call.script` from its standard input. The code is
/// enclosed in braces, so the shell runs nothing until all of it has arrived.
ProcessCall localShellCall(const ScriptCall &call)
{
    QByteArray code = "{\n" + scriptAssignment("das_script", call.script) + "\nset --";
    for (const QString &argument : call.arguments)
        code += ' ' + shellQuoted(argument).toUtf8();
    code += "\necho " + kReadyLine.toByteArray();
    // A cancellation kills the shell, but sends its subshell only SIGTERM. The script can thus
    // finish replacing a file.
    code += "(eval \"$das_script\")\nexit\n}\n";

    ProcessCall shell{
        .program = u"sh"_s, .input = {{InputStream::fromBytes(code)}}, .timeout = call.timeout};
    for (const InputStream &file : call.input)
        shell.input.append({file, kReadyLine.toByteArray()});
    return shell;
}

ScriptResult toScriptResult(const ProcessCallResult &exit, const ProcessCall &shell)
{
    if (exit.reason != ProcessCallResult::Reason::Exited)
        return std::unexpected(
            NodeFailure{.cause = describeAbortedCall(exit, shell), .isUnreachable = true});
    const QString errors = QString::fromUtf8(exit.errors);
    if (exit.code == kKilledExitCode || !exit.output.startsWith(kReadyLine))
        return std::unexpected(NodeFailure{
            .cause = Text::tr("node.sh has ended unexpectedly, with exit code %1").arg(exit.code),
            .remedy = lastErrorLine(errors),
            .isUnreachable = true});
    return ScriptOutput{exit.code, exit.output.sliced(kReadyLine.size()), errors, exit.inputError};
}

} // namespace

QList<ScriptResult> runLocalScripts(const QList<ScriptCall> &calls, const CancelCheck &isCancelled)
{
    QList<ProcessCall> shells;
    for (const ScriptCall &call : calls)
        shells.append(localShellCall(call));
    QList<ScriptResult> results;
    for (const ProcessCallResult &exit : runProcessCalls(shells, isCancelled))
        results.append(toScriptResult(exit, shells[results.size()]));
    return results;
}

QByteArray scriptAssignment(QByteArrayView name, QByteArray script)
{
    return name.toByteArray() + "='" + script.replace('\'', R"('\'')") + '\'';
}

QString describeAbortedCall(const ProcessCallResult &exit, const ProcessCall &call)
{
    switch (exit.reason) {
    case ProcessCallResult::Reason::NotStarted:
        return Text::tr("The program %1 failed to start: %2")
            .arg(call.program, QString::fromUtf8(exit.errors));
    case ProcessCallResult::Reason::TimedOut:
        return Text::tr("The host did not finish the command within %1 s")
            .arg(call.timeout.value_or(std::chrono::seconds()).count());
    case ProcessCallResult::Reason::TooMuchOutput:
        return Text::tr("The host sent more than %1, which is the limit for one answer")
            .arg(QLocale().formattedDataSize(kMaxFileSizeBytes, 0));
    case ProcessCallResult::Reason::InputFailed:
        return exit.inputError;
    case ProcessCallResult::Reason::Cancelled:
    case ProcessCallResult::Reason::Exited:
        break;
    }
    return Text::tr("The command was cancelled");
}

QString lastErrorLine(const QString &errorOutput)
{
    constexpr qsizetype kMaxErrorLineLength = 300;
    const QString line = oneLine(errorOutput.trimmed().section(u'\n', -1)).trimmed();
    return line.size() > kMaxErrorLineLength ? line.first(kMaxErrorLineLength) + u"..."_s : line;
}

} // namespace das
