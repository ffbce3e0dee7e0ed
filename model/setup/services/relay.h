#pragma once

#include <QByteArray>
#include <QThread>

#include <chrono>
#include <functional>
#include <memory>

class QTcpServer;
class QTcpSocket;

namespace das {

/// A local TCP proxy that forwards connections to one server. Third-party client libraries connect
/// through it, which lets DAS Setup choose the server's IP address and interrupt a blocked
/// connection.
class Relay {
public:
    /// A callback that connects a newly accepted client to the real server. It must close the
    /// server connection when the client socket is destroyed.
    using ConnectionHandler = std::function<void(QTcpSocket *client)>;

    /// Starts listening. `handler` is called in the relay's own thread for each client.
    explicit Relay(ConnectionHandler handler);
    ~Relay();
    Q_DISABLE_COPY_MOVE(Relay)

    /// Returns the port on 127.0.0.1 on which the relay listens.
    int port() const { return m_port; }
    /// Closes all connections after `gracePeriod`. May be called from any thread, but only once.
    void close(std::chrono::milliseconds gracePeriod);

private:
    /// The listening socket, which lives in m_thread.
    QTcpServer *m_server = nullptr;
    int m_port = 0;
    std::unique_ptr<QThread> m_thread;
};

/// Limits the read buffer of a socket. Call this before forwardSocketData().
void configureRelaySocket(QTcpSocket &socket);
/// Forwards data from `sender` to `receiver` until the sender disconnects. Aborts the receiver if
/// more than `maxBytes` arrive. The optional `rewriteBytes` callback can modify the forwarded data.
void forwardSocketData(QTcpSocket *sender, QTcpSocket *receiver, qint64 maxBytes,
                       const std::function<QByteArray(const QByteArray &bytes)> &rewriteBytes = {});

} // namespace das
