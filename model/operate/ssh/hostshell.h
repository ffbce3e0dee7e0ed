#pragma once

/// \file
/// Wraps a HostCommand in the shell code that runs it on the host, and parses the reply.

#include "base/support/processcalls.h"
#include "operate/ssh/hostcommand.h"

namespace das {

struct HostShellOptions {
    /// A random word that separates the script's output from that of the login shell and of sudo.
    QByteArray marker;
    QString sudoPassword = {};
    bool usesTerminal = false; ///< True to request a terminal, which sudo may require.
};

/// Returns a new random word for HostShellOptions::marker.
QByteArray newOutputMarker();

/// Returns the call of the shell that runs `command`. The program of the call is a command line
/// that any login shell understands. Without a terminal, it is just "sh".
ProcessCall hostShellCall(const HostCommand &command, const HostShellOptions &options);

struct HostShellReply {
    enum class State : quint8 {
        NotStarted,  ///< The script did not start, or the host did not report its start.
        Interrupted, ///< The script started, but the host did not report its end.
        SudoRefused,
        RanAsSshUser,
        RanWithSudo,
    };

    State state = State::NotStarted;
    ScriptOutput result;
};

/// Extracts the remote script's own output from the output of ssh, which can also contain login
/// banners and messages of sudo. `marker` is the random word that delimits the script's output.
HostShellReply parseHostShellReply(ProcessCallResult exit, const QByteArray &marker);

/// Explains why `call` did not exit by itself, for example because it timed out.
TransportError explainAbortedCall(const ProcessCallResult &exit, const ProcessCall &call);

} // namespace das
