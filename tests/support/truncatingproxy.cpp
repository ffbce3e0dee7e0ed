#include "support/truncatingproxy.h"

#include <QtGlobal>

#include <arpa/inet.h>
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

} // namespace

TruncatingProxy::TruncatingProxy(int serverPort, int byteLimit, bool closesAtLimit)
    : m_bytesLeftToForward(byteLimit),
      m_shouldCloseAtByteLimit(closesAtLimit)
{
    sockaddr_in address = loopbackAddress(0);
    socklen_t size = sizeof address;
    m_listeningSocket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (::bind(m_listeningSocket, reinterpret_cast<sockaddr *>(&address), size) != 0 ||
        ::listen(m_listeningSocket, 16) != 0 ||
        ::getsockname(m_listeningSocket, reinterpret_cast<sockaddr *>(&address), &size) != 0)
        qFatal("cannot listen on 127.0.0.1");
    m_port = ntohs(address.sin_port);
    m_thread = std::thread([this, serverPort] { serve(serverPort); });
}

TruncatingProxy::~TruncatingProxy()
{
    m_isStopping = true;
    m_thread.join();
    ::close(m_listeningSocket);
}

void TruncatingProxy::serve(int serverPort)
{
    std::vector<std::thread> connectionThreads;
    while (!m_isStopping) {
        pollfd pollRequest{m_listeningSocket, POLLIN, 0};
        if (::poll(&pollRequest, 1, 20) <= 0)
            continue;
        const int client = ::accept4(m_listeningSocket, nullptr, nullptr, SOCK_CLOEXEC);
        const int server = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        const sockaddr_in address = loopbackAddress(serverPort);
        if (::connect(server, reinterpret_cast<const sockaddr *>(&address), sizeof address) != 0)
            qWarning("the server behind the proxy does not answer");
        connectionThreads.emplace_back([this, client, server] {
            forward(client, server);
            ::close(client);
            ::close(server);
        });
    }
    for (std::thread &connection : connectionThreads)
        connection.join();
}

void TruncatingProxy::forward(int client, int server)
{
    char buffer[4096];
    while (!m_isStopping) {
        pollfd pollRequest[2] = {{client, POLLIN, 0},
                                 {server, short(m_bytesLeftToForward > 0 ? POLLIN : 0), 0}};
        if (::poll(pollRequest, 2, 20) <= 0)
            continue;
        if (pollRequest[0].revents != 0) {
            const ssize_t count = ::recv(client, buffer, sizeof buffer, 0);
            if (count <= 0)
                return;
            ::send(server, buffer, size_t(count), MSG_NOSIGNAL);
        }
        if ((pollRequest[1].revents & POLLIN) != 0) {
            const int maxBytes =
                std::min<int>(sizeof buffer, std::max<int>(1, m_bytesLeftToForward));
            const ssize_t count = ::recv(server, buffer, size_t(maxBytes), 0);
            if (count <= 0)
                return;
            ::send(client, buffer, size_t(count), MSG_NOSIGNAL);
            m_bytesLeftToForward -= int(count);
        }
        if (m_shouldCloseAtByteLimit && m_bytesLeftToForward <= 0)
            return;
    }
}

} // namespace das::test
