#pragma once

#include <QByteArrayList>
#include <QList>

#include <atomic>
#include <thread>

namespace das::test {

/// The ways in which a FaultServer can misbehave.
enum class Fault : quint8 {
    Refused,       ///< Nothing listens on the port.
    Filtered,      ///< Connection attempts get no response, as behind a firewall.
    Silent,        ///< The server accepts connections but sends nothing.
    Slow,          ///< The server sends one byte every 100 ms.
    ClosesAtOnce,  ///< The server closes each connection immediately.
    Garbage,       ///< The server sends 100 MB of random bytes.
    WrongProtocol, ///< The server sends an HTTP response.
    None           ///< No fault: the server responds at once and keeps the connection open.
};

/// A TCP server on a free port of 127.0.0.1 that misbehaves, for testing error handling.
class FaultServer {
public:
    /// Creates a server that simulates `fault`. The server sends `normalResponse` at once for
    /// Fault::None, and byte by byte for Fault::Slow. With `port`, it listens on that port of all
    /// addresses, so use that only in a NetworkSandbox.
    explicit FaultServer(Fault fault, QByteArray normalResponse = "slow ", int port = 0,
                         QByteArrayList replies = {});
    ~FaultServer();
    FaultServer(const FaultServer &) = delete;
    FaultServer &operator=(const FaultServer &) = delete;

    int port() const { return m_port; }
    /// Returns the number of connections that the server has accepted.
    int acceptedConnectionCount() const { return m_acceptedConnectionCount; }

private:
    void fillBacklog();
    void serve();
    void handleConnection(int connection);

    Fault m_fault;
    QByteArray m_normalResponse;
    QByteArrayList m_replies; ///< Sent after the normal response, one for each request.
    int m_listeningSocket = -1;
    int m_port = 0;
    std::atomic<int> m_acceptedConnectionCount = 0;
    std::atomic<bool> m_isStopping = false;
    QList<int> m_backlogFillerSockets;
    std::thread m_thread;
};

/// Returns a port on 127.0.0.1 that is currently unused.
int findFreePort();

} // namespace das::test
