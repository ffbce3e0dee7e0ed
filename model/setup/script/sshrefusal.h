#pragma once

#include <QString>

namespace das {

/// Explains why a command could not be run on a host, or why its result is unknown.
struct SshRefusal {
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

    /// Returns the cause of the SSH failure and the advice for fixing it as one line of text.
    QString text() const;
};

/// Returns the last line of `errorOutput`, shortened and without control characters.
QString lastErrorLine(const QString &errorOutput);

} // namespace das
