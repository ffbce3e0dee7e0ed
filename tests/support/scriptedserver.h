#pragma once

#include <QTcpServer>
#include <QTcpSocket>

#include <atomic>
#include <functional>
#include <future>
#include <thread>

namespace das::test {

/// A fake TCP server on 127.0.0.1. It accepts one connection at a time, and passes each to a
/// callback (the script) in which the test reads requests and writes replies.
class ScriptedServer {
public:
    using Script = std::function<void(ScriptedServer &, QTcpSocket &)>;

    explicit ScriptedServer(Script script) : m_script(std::move(script))
    {
        std::promise<int> port;
        std::future<int> boundPort = port.get_future();
        m_thread = std::thread([this, &port] {
            QTcpServer server;
            server.listen(QHostAddress::LocalHost);
            port.set_value(server.serverPort());
            while (!m_isStopping) {
                if (!server.waitForNewConnection(20))
                    continue;
                const std::unique_ptr<QTcpSocket> socket(server.nextPendingConnection());
                m_script(*this, *socket);
                receive(*socket, 0);
                socket->disconnectFromHost();
            }
        });
        m_port = boundPort.get();
    }
    ~ScriptedServer()
    {
        m_isStopping = true;
        m_thread.join();
    }
    ScriptedServer(const ScriptedServer &) = delete;
    ScriptedServer &operator=(const ScriptedServer &) = delete;

    int port() const { return m_port; }
    bool isStopping() const { return m_isStopping; }
    /// Stops the server and returns all bytes that clients sent. Call it after the clients are
    /// done.
    QByteArray receivedBytes()
    {
        m_isStopping = true;
        m_thread.join();
        m_thread = std::thread([] {});
        return m_receivedBytes;
    }

    void send(QTcpSocket &socket, const QByteArray &bytes)
    {
        socket.write(bytes);
        while (socket.bytesToWrite() > 0 && socket.waitForBytesWritten(1000)) {
        }
    }
    /// Waits for data from the client and records it. Returns false on timeout or disconnection.
    bool receive(QTcpSocket &socket, int timeoutMs = 3000)
    {
        const bool hasData = socket.bytesAvailable() > 0 || socket.waitForReadyRead(timeoutMs);
        m_receivedBytes += socket.readAll();
        return hasData;
    }

private:
    Script m_script;
    int m_port = 0;
    std::atomic<bool> m_isStopping = false;
    QByteArray m_receivedBytes;
    std::thread m_thread;
};

} // namespace das::test
