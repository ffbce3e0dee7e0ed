#include "probe/svn/svnrelay.h"

#include "probe/svn/svnurl.h"
#include "support/literals.h"

#include <QTcpSocket>

namespace das {

namespace {

constexpr qsizetype kMaxRelayedHeadLength = 16 * 1024;

/// Takes "CONNECT host:port HTTP/1.1" and its headers away and answers it; anything else is the
/// request itself and stays. False as long as the head is not complete.
bool answerConnect(QTcpSocket &client)
{
    const QByteArray begin = client.peek(kMaxRelayedHeadLength);
    if (!begin.startsWith("CONNECT "))
        return begin.size() >= 8;
    const qsizetype end = begin.indexOf("\r\n\r\n");
    if (end < 0)
        return false;
    client.skip(end + 4);
    client.write("HTTP/1.1 200 Connection established\r\n\r\n");
    return true;
}

void lead(QTcpSocket *client, const QString &address, int port)
{
    auto *server = new QTcpSocket(client);
    prepareForJoin(*server);
    QObject::connect(server, &QAbstractSocket::errorOccurred, client,
                     [client] { client->disconnectFromHost(); });
    QObject::connect(server, &QTcpSocket::connected, client, [client, server] {
        auto *waiting = new QObject(server);
        const auto start = [client, server, waiting] {
            if (!answerConnect(*client))
                return;
            delete waiting;
            joinSockets(client, server, kMaxSvnBytes);
            joinSockets(server, client, kMaxSvnBytes);
        };
        QObject::connect(client, &QTcpSocket::readyRead, waiting, start);
        start();
    });
    server->connectToHost(address, quint16(port));
}

} // namespace

std::unique_ptr<Relay> svnRelay(const QString &address, int port)
{
    return std::make_unique<Relay>(
        [address, port](QTcpSocket *client) { lead(client, address, port); });
}

} // namespace das
