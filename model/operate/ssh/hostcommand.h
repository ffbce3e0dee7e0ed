#pragma once

/// \file
/// Declares the commands that SshTransport runs on hosts, and their results.

#include "base/support/literals.h"
#include "setup/script/scriptcall.h"

namespace das {

/// A POSIX shell script to run on a host.
struct HostCommand {
    enum class Privilege : quint8 {
        SshUser,
        Root, ///< Uses sudo, unless the SSH user is root.
        /// Runs the script as the SSH user, and repeats it with sudo if its exit code is
        /// kPermissionDeniedExitCode. Such a command cannot have `input`.
        RootIfDenied,
    };
    static constexpr int kPermissionDeniedExitCode = 4;

    QString host; ///< An address, a host name or an alias of the SSH configuration.
    /// The text of the script. It never appears on a command line or in a file on the host. The
    /// script finds its own text in the shell variable `das_script`.
    QByteArray script;
    QStringList arguments = {};
    Privilege privilege = Privilege::SshUser;
    QString user = {}; ///< The SSH user. If empty, the transport's default user is used.
    std::chrono::seconds timeout{180};
    /// The files for the script, which reads them one after another from its standard input.
    QList<InputStream> input = {};
};

/// Explains why a command could not be run on a host, or why its result is unknown.
struct TransportError {
    enum class Kind : quint8 {
        Unreachable,    ///< No connection could be made.
        ConnectionLost, ///< The connection ended after the command had started.
        UnknownHostKey,
        AccessDenied,
        NeedsSshPassword,
        NeedsSudoPassword,
        NeedsTerminal,    ///< The sudo configuration has the option requiretty.
        NoTemporarySpace, ///< The host cannot store the files that are sent through a terminal.
        Cancelled,
        Other,
    };

    Kind kind = Kind::Other;
    QString cause;       ///< One translated sentence without a final period.
    QString remedy = {}; ///< Advice on how to solve the problem. It may be empty.

    /// Returns the cause and the advice as one line of text.
    QString text() const { return remedy.isEmpty() ? cause : cause + u". "_s + remedy; }
};

using HostResult = std::expected<ScriptOutput, TransportError>;

} // namespace das
