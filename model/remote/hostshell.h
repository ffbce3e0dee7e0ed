#pragma once

/// \file
/// Wraps a HostCommand in the shell code that runs it on the host, and parses the reply.

#include "remote/processcalls.h"
#include "remote/sshtransport.h"

namespace das {

struct HostShellOptions {
    /// A random word that separates the script's output from that of the login shell and of sudo.
    QByteArray marker;
    QString sudoPassword = {};
    bool usesTerminal = false; ///< True to request a terminal, which sudo may require.
};

/// Returns the arguments and the standard input with which ssh runs `command` on the host of
/// `connection`. The caller must still set ProcessCall::environment.
ProcessCall makeRemoteShellCall(const HostCommand &command, const SshConnection &connection,
                                const HostShellOptions &options);

struct HostShellReply {
    enum class State : quint8 {
        NotStarted,  ///< The script did not start, or the host did not report its start.
        Interrupted, ///< The script started, but the host did not report its end.
        SudoRefused,
        RanAsSshUser,
        RanWithSudo,
    };

    State state = State::NotStarted;
    HostOutput result;
};

/// Extracts the remote script's own output from the output of ssh, which can also contain login
/// banners and messages of sudo. `marker` is the random word that delimits the script's output.
HostShellReply parseHostShellReply(ProcessCallResult exit, const QByteArray &marker);

} // namespace das
