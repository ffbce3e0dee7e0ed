#pragma once

#include <atomic>
#include <thread>

namespace das::test {

/// A TCP proxy for a server on 127.0.0.1 that cuts off the server's responses.
///
/// The proxy forwards only a limited number of bytes from the server, counted over all connections.
/// At the limit, it either closes the connections or stops responding. The constructor's arguments
/// set the limit and choose between these two behaviours.
class TruncatingProxy {
public:
    TruncatingProxy(int serverPort, int byteLimit, bool closesAtLimit);
    ~TruncatingProxy();
    TruncatingProxy(const TruncatingProxy &) = delete;
    TruncatingProxy &operator=(const TruncatingProxy &) = delete;

    int port() const { return m_port; }

private:
    void serve(int serverPort);
    void forward(int client, int server);

    std::atomic<int> m_bytesLeftToForward;
    bool m_shouldCloseAtByteLimit;
    int m_listeningSocket = -1;
    int m_port = 0;
    std::atomic<bool> m_isStopping = false;
    std::thread m_thread;
};

} // namespace das::test
