#include "operate/ssh/hostshell.h"

#include "base/support/shellquote.h"
#include "base/support/text.h"

#include <QStandardPaths>
#include <QUuid>

namespace das {

namespace {

/// The shell functions that run a script on a remote host, with or without sudo. The script and the
/// sudo password travel only through shell variables and pipes, so they appear neither in the
/// process list nor in sudo's log.
///
/// Without sudo, the script runs in a subshell, which saves starting and feeding another shell.
///
/// The standard input of sudo consists of the password, a marker line and the script. If sudo needs
/// no password, the password line stays unread. The shell therefore skips everything up to the
/// marker.
///
/// A separate call verifies the password first. After a wrong password, sudo would read the
/// script's lines as further password attempts. If there is no password, the script is run at once.
/// If that run fails, a separate call finds out whether sudo was the cause.
///
/// The files for the script follow it on the same pipe. They are sent on request, because the shell
/// would otherwise read their beginning together with its own code. With a terminal, they are first
/// stored in a deleted temporary file, because sudo may read from the terminal too.
constexpr QByteArrayView kHostShellFunctions = R"sh(
das_inner='while read -r das_line && [ "$das_line" != '$das_marker' ]; do :; done; unset das_line
das_script=$('$das_script_reader') || { echo "install a current version of dd" >&2; exit 3; }
echo '$das_marker'-begin; echo '$das_marker'-begin >&2; eval "$das_script"'
das_feed() {
    printf '%s%s\n%s' "$1" "$das_marker" "$das_text"
    [ "$das_script_reader" = cat ] || cat
}
das_as_user() (
    das_script=$das_text
    unset das_text das_password
    echo "$das_marker-begin"
    echo "$das_marker-begin" >&2
    eval "$das_script"
)
das_test_sudo() {
    if ! command -v sudo >/dev/null; then
        echo 'sudo: not found'
        return 1
    elif [ -n "$das_password" ]; then
        printf '%s\n' "$das_password" | LC_ALL=C sudo -S -p '' sh -c :
    elif ! LC_ALL=C sudo -n sh -c :; then
        das_rules=$(LC_ALL=C sudo -n -l 2>/dev/null) || return 1
        printf '%s\n' "$das_rules" | grep -Eq '^ *\(([^):]*[ ,])?(ALL|root|#0)[ ,):]' ||
            echo 'sudo: may not become root'
        return 1
    fi
}
das_require_sudo() {
    das_refusal=$(das_test_sudo 2>&1 </dev/null) && return
    das_state=refused
    printf '%s-begin\n%s\n' "$das_marker" "$das_refusal" >&2
    return 1
}
das_as_root() {
    if [ "$(id -u)" = 0 ]; then
        das_as_user "$@"
    elif das_state=sudo && [ -n "$das_password" ]; then
        das_require_sudo && das_feed "$das_password
" | sudo -S -p '' sh -c "$das_inner" node.sh "$@"
    else
        das_feed '' | sudo -n sh -c "$das_inner" node.sh "$@" && return
        das_code=$?
        das_require_sudo && return "$das_code"
    fi
}
das_as_root_if_denied() {
    das_as_user "$@"
    das_code=$?
    [ "$das_code" = "$das_exit_denied" ] && [ "$(id -u)" != 0 ] || return "$das_code"
    das_as_root "$@"
}
das_main() {
    das_state=user
    if [ "$das_script_reader" = cat ]; then exec </dev/null; else echo "$das_marker-input"; fi
    "$@"
    das_code=$?
    echo "$das_marker-end $das_state" >&2
    return "$das_code"
}
das_with_stored_input() {
    das_file=$(mktemp /var/tmp/das-setup.XXXXXX) && exec 4<"$das_file" 5>"$das_file" &&
        rm -f "$das_file" && cat >&5 || { echo 'das-setup: /var/tmp is full' >&2; return 1; }
    "$@" <&4 4<&- 5>&-
}
das_main_in_terminal() {
    { das_errors=$(das_main "$@" 2>&1 >&3 3>&-); das_code=$?; } 3>&1
    printf '%s-errors\n%s\n' "$das_marker" "$das_errors"
    return "$das_code"
}
)sh";

QByteArray privilegeWrapperName(HostCommand::Privilege privilege)
{
    switch (privilege) {
    case HostCommand::Privilege::Root:
        return "das_as_root";
    case HostCommand::Privilege::RootIfDenied:
        return "das_as_root_if_denied";
    case HostCommand::Privilege::SshUser:
        break;
    }
    return "das_as_user";
}

/// Returns the shell code to send to the remote shell's standard input. The code is enclosed in
/// braces, so the shell runs nothing until all of it has arrived.
QByteArray hostShellInput(const HostCommand &command, const HostShellOptions &options)
{
    QByteArray input = "{\ndas_marker=" + options.marker;
    input += "\ndas_exit_denied=" + QByteArray::number(HostCommand::kPermissionDeniedExitCode);
    input += "\ndas_password=" + shellQuoted(options.sudoPassword).toUtf8();
    input += '\n' + scriptAssignment("das_text", command.script);
    input += "\ndas_script_reader=";
    input += command.input.isEmpty() ? QByteArray("cat")
                                     : "'dd count=1 iflag=fullblock 2>/dev/null bs=" +
                                           QByteArray::number(command.script.size()) + '\'';
    input.append(kHostShellFunctions);
    input += options.usesTerminal ? "das_main_in_terminal " : "das_main ";
    if (options.usesTerminal && !command.input.isEmpty())
        input += "das_with_stored_input ";
    input += privilegeWrapperName(command.privilege);
    for (const QString &argument : command.arguments)
        input += ' ' + shellQuoted(argument).toUtf8();
    return input + "\nexit\n}\n";
}

/// Removes the beginning of `bytes`, up to and including the last occurrence of `line`. Returns
/// false and changes nothing if `line` does not occur.
bool removeUpToLastOccurrence(QByteArray &bytes, const QByteArray &line)
{
    const qsizetype position = bytes.lastIndexOf(line);
    if (position >= 0)
        bytes.remove(0, position + line.size());
    return position >= 0;
}

/// Cuts `bytes` off before the last occurrence of `label`, and returns the text that followed the
/// label. Returns std::nullopt if `label` does not occur.
std::optional<QByteArray> takeTextAfterLastLabel(QByteArray &bytes, const QByteArray &label)
{
    const qsizetype position = bytes.lastIndexOf(label);
    if (position < 0)
        return std::nullopt;
    QByteArray textAfterLabel = bytes.sliced(position + label.size());
    bytes.truncate(position);
    return textAfterLabel;
}

} // namespace

QByteArray newOutputMarker()
{
    return "das-" + QUuid::createUuid().toByteArray(QUuid::Id128);
}

ProcessCall hostShellCall(const HostCommand &command, const HostShellOptions &options)
{
    ProcessCall call{.program = u"sh"_s,
                     .input = {{InputStream::fromBytes(hostShellInput(command, options))}},
                     .timeout = command.timeout};
    qint64 fileBytes = 0;
    for (const InputStream &file : command.input) {
        call.input.append({file, options.marker + "-input"});
        fileBytes += file.size;
    }
    if (options.usesTerminal) {
        // A terminal on the host would echo and alter the script that is sent. The command
        // therefore switches the terminal to raw mode first, and then prints a marker to request
        // the script. A raw terminal cannot signal the end of input, so `head` reads exact byte
        // counts. The login shell may be tcsh or fish, so only their common syntax is used.
        call.needsCompleteInput = true;
        ProcessInput &code = call.input.first();
        code.awaitedOutput = options.marker + "-ready";
        call.program =
            uR"(sh -c "stty raw -echo && echo %1 && (head -c %2; head -c %3) | sh")"_s.arg(
                QString::fromLatin1(code.awaitedOutput), QString::number(code.stream.size),
                QString::number(fileBytes));
    }
    return call;
}

HostShellReply parseHostShellReply(ProcessCallResult exit, const QByteArray &marker)
{
    using enum HostShellReply::State;
    // If ssh allocated a terminal, standard output and standard error arrive as one stream. The
    // error text then comes last, after a marker line, so split it off.
    if (const auto errors = takeTextAfterLastLabel(exit.output, marker + "-errors\n"))
        exit.errors = errors->right(kMaxErrorOutputBytes);
    HostShellReply reply;
    if (removeUpToLastOccurrence(exit.output, marker + "-begin\n"))
        reply.state = Interrupted;
    removeUpToLastOccurrence(exit.errors, marker + "-begin\n");
    if (const auto state = takeTextAfterLastLabel(exit.errors, marker + "-end ")) {
        if (reply.state == NotStarted || state->startsWith("refused"))
            reply.state = SudoRefused;
        else
            reply.state = state->startsWith("sudo") ? RanWithSudo : RanAsSshUser;
    }
    reply.result = {exit.code, std::move(exit.output), QString::fromUtf8(exit.errors),
                    exit.inputError};
    return reply;
}

TransportError explainAbortedCall(const ProcessCallResult &exit, const ProcessCall &call)
{
    using enum TransportError::Kind;
    using Reason = ProcessCallResult::Reason;
    if (exit.reason == Reason::NotStarted && call.program == "ssh"_L1 &&
        QStandardPaths::findExecutable(call.program).isEmpty())
        return {Other, Text::tr("The program ssh is not installed on this computer"),
                Text::tr("Install the OpenSSH client")};
    return {exit.reason == Reason::Cancelled ? Cancelled : Other, describeAbortedCall(exit, call)};
}

} // namespace das
