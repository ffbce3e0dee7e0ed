#pragma once

#include "setup/services/relay.h"

#include <QMutex>
#include <QStringList>

namespace das {

/// A port on 127.0.0.1 that leads to one server, as seen from the host of a node.
///
/// Bash opens each connection on that host, as it does in the host check. A port forwarding of ssh
/// would not tell why a connection has failed.
class Tunnel {
public:
    /// The result of the first connection through the tunnel.
    struct Status {
        enum State : quint8 {
            Pending,
            Unavailable, ///< Bash could not be started, so nothing is known about the server.
            Failed,      ///< The host got no connection to the server.
            Open,
        };

        State state = Pending;
        QString reason = {}; ///< The host's reason for State::Failed, such as "Connection refused".
    };

    /// `bashCommandLine` is a result of SshTransport::bashCommandLine(), and must not be empty.
    Tunnel(const QStringList &bashCommandLine, const QString &host, int port);

    int port() const { return m_relay.port(); }
    /// Returns the present status. Any thread may call this function.
    Status status() const;

private:
    class Connection;

    void recordFirstStatus(const Status &status);

    mutable QMutex m_mutex;
    Status m_status;
    /// The relay is declared last, so that its thread ends before the status is destroyed.
    Relay m_relay;
};

} // namespace das
