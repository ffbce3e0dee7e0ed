#include "support/faultserver.h"

#include <QRandomGenerator>

#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <vector>

namespace das::test {

namespace {

sockaddr_in loopbackAddress(int port)
{
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(quint16(port));
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    return address;
}

int listenOn(sockaddr_in &address, int backlog)
{
    const int listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    socklen_t size = sizeof address;
    if (::bind(listener, reinterpret_cast<sockaddr *>(&address), size) != 0 ||
        ::listen(listener, backlog) != 0 ||
        ::getsockname(listener, reinterpret_cast<sockaddr *>(&address), &size) != 0)
        qFatal("cannot listen on 127.0.0.1");
    return listener;
}

/// Waits up to `timeoutMs` for data and discards it. Returns false if the peer has disconnected.
bool discardInputWhileConnected(int connection, int timeoutMs)
{
    pollfd pollRequest{connection, POLLIN, 0};
    if (::poll(&pollRequest, 1, timeoutMs) <= 0)
        return true;
    char bytes[4096];
    return ::recv(connection, bytes, sizeof bytes, MSG_DONTWAIT) > 0;
}

bool sendAll(int connection, const QByteArray &bytes)
{
    return ::send(connection, bytes.constData(), size_t(bytes.size()), MSG_NOSIGNAL) ==
           ssize_t(bytes.size());
}

} // namespace

FaultServer::FaultServer(Fault fault, QByteArray normalResponse, int port, QByteArrayList replies)
    : m_fault(fault),
      m_normalResponse(std::move(normalResponse)),
      m_replies(std::move(replies))
{
    sockaddr_in address = loopbackAddress(port);
    if (port != 0)
        address.sin_addr.s_addr = htonl(INADDR_ANY);
    m_listeningSocket = listenOn(address, fault == Fault::Filtered ? 0 : 64);
    m_port = ntohs(address.sin_port);
    switch (fault) {
    case Fault::Refused:
        ::close(m_listeningSocket);
        m_listeningSocket = -1;
        break;
    case Fault::Filtered:
        fillBacklog();
        break;
    case Fault::Silent:
    case Fault::Slow:
    case Fault::ClosesAtOnce:
    case Fault::Garbage:
    case Fault::WrongProtocol:
    case Fault::None:
        m_thread = std::thread([this] { serve(); });
        break;
    }
}

FaultServer::~FaultServer()
{
    m_isStopping = true;
    if (m_thread.joinable())
        m_thread.join();
    for (const int connection : std::as_const(m_backlogFillerSockets))
        ::close(connection);
    if (m_listeningSocket >= 0)
        ::close(m_listeningSocket);
}

void FaultServer::fillBacklog()
{
    // Fill the listen backlog, so that the kernel drops later connection attempts like a firewall.
    for (int i = 0; i < 4; ++i) {
        const int connection = ::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
        sockaddr_in address = loopbackAddress(m_port);
        ::connect(connection, reinterpret_cast<sockaddr *>(&address), sizeof address);
        m_backlogFillerSockets.append(connection);
    }
}

void FaultServer::serve()
{
    std::vector<std::thread> connectionThreads;
    while (!m_isStopping) {
        pollfd pollRequest{m_listeningSocket, POLLIN, 0};
        if (::poll(&pollRequest, 1, 20) <= 0)
            continue;
        const int connection = ::accept4(m_listeningSocket, nullptr, nullptr, SOCK_CLOEXEC);
        if (connection < 0)
            continue;
        ++m_acceptedConnectionCount;
        connectionThreads.emplace_back([this, connection] {
            handleConnection(connection);
            ::close(connection);
        });
    }
    for (std::thread &connectionThread : connectionThreads)
        connectionThread.join();
}

void FaultServer::handleConnection(int connection)
{
    if (m_fault == Fault::ClosesAtOnce)
        return;
    if (m_fault == Fault::WrongProtocol) {
        sendAll(connection, "HTTP/1.1 400 Bad Request\r\nServer: somebody else\r\n"
                            "Content-Length: 0\r\nConnection: close\r\n\r\n");
        discardInputWhileConnected(connection, 200);
        return;
    }
    if (m_fault == Fault::None && !sendAll(connection, m_normalResponse))
        return;
    for (const QByteArray &reply : std::as_const(m_replies)) {
        if (!discardInputWhileConnected(connection, -1) || !sendAll(connection, reply))
            return;
    }
    qint64 remainingBytes = 100 * 1024 * 1024;
    for (qsizetype i = 0; !m_isStopping && remainingBytes > 0; ++i) {
        if (m_fault == Fault::Garbage) {
            QByteArray bytes(64 * 1024, Qt::Uninitialized);
            QRandomGenerator generator(quint32(i + 1));
            std::ranges::generate(bytes, [&] { return char(generator.generate()); });
            remainingBytes -= bytes.size();
            pollfd pollRequest{connection, POLLOUT, 0};
            while (!m_isStopping && ::poll(&pollRequest, 1, 50) == 0) {
            }
            if (!sendAll(connection, bytes))
                return;
            continue;
        }
        if (m_fault == Fault::Slow &&
            !sendAll(connection, m_normalResponse.mid(i % m_normalResponse.size(), 1)))
            return;
        if (!discardInputWhileConnected(connection, 100))
            return;
    }
}

int findFreePort()
{
    sockaddr_in address = loopbackAddress(0);
    ::close(listenOn(address, 1));
    return ntohs(address.sin_port);
}

} // namespace das::test
