#pragma once

/// \file
/// Declares the only way to reach a node. LocalTransport runs commands on this computer, and
/// another transport can run them on the node's host.

#include "base/support/inputstream.h"
#include "base/support/literals.h"
#include "base/support/progresscallbacks.h"

#include <QStringList>

#include <chrono>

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

/// The result of a script that ran to its end.
struct HostOutput {
    int exitCode = 0;
    QByteArray output; ///< The standard output, without banners and messages of the login shell.
    QString errors;    ///< The last few kilobytes of the standard error output.
    /// The reason why the script got only a part of HostCommand::input, or an empty string.
    QString inputError = {};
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

using HostResult = tl::expected<HostOutput, TransportError>;

/// Runs shell scripts on hosts. Use an object from one thread only; run() blocks.
class Transport {
public:
    Transport() = default;
    virtual ~Transport() = default;
    Q_DISABLE_COPY_MOVE(Transport)

    /// Runs the commands in parallel, and returns their results in the same order. `isCancelled`
    /// is polled meanwhile, and may be empty.
    virtual QList<HostResult> run(const QList<HostCommand> &commands,
                                  const CancelCheck &isCancelled) = 0;

    /// Returns the program and the arguments that start Bash on `host`, over the connection that
    /// run() has opened. Bash reads its commands from the standard input. The program never signs
    /// in by itself, and any thread may start it. Returns an empty list without such a connection.
    virtual QStringList bashCommandLine(const QString & /*host*/) { return {}; }
};

} // namespace das
