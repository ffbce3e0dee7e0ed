#pragma once

#include <QByteArray>
#include <QThread>

#include <chrono>
#include <functional>
#include <memory>

class QTcpServer;
class QTcpSocket;

namespace das {

/// A port of this machine that leads to a server, for clients of libraries: so the address is the
/// one that the plan gives the name, and their connections can be ended.
class Relay {
public:
    /// Makes the way from a client to the server, which ends with the client.
    using Lead = std::function<void(QTcpSocket *client)>;

    /// `lead` is called in another thread.
    explicit Relay(Lead lead);
    ~Relay();
    Q_DISABLE_COPY_MOVE(Relay)

    /// The port of 127.0.0.1 on which it listens.
    int port() const { return m_port; }
    /// Ends all connections; any thread may call it, once.
    void close(std::chrono::milliseconds after);

private:
    QTcpServer *m_server = nullptr; ///< lives in the thread
    int m_port = 0;
    std::unique_ptr<QThread> m_thread;
};

/// Sets a socket up for joinSockets().
void prepareForJoin(QTcpSocket &socket);
/// Passes on what `from` says until it ends, as fast as `to` takes it, and no more than `most`
/// bytes; `change` may give others in their place.
void joinSockets(QTcpSocket *from, QTcpSocket *to, qint64 most,
                 const std::function<QByteArray(const QByteArray &bytes)> &change = {});

} // namespace das
