#include "setup/services/relay.h"

#include "base/network/directsocket.h"

#include <QEventLoop>
#include <QSemaphore>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTimer>

namespace das {

namespace {

/// The maximum amount of data that is buffered for a slow receiver.
constexpr qint64 kMaxBufferedBytes = qint64(64) * 1024;

} // namespace

Relay::Relay(ConnectionHandler handler)
{
    QSemaphore serverStartedSemaphore;
    m_thread.reset(QThread::create([this, &serverStartedSemaphore, handler = std::move(handler)] {
        Direct<QTcpServer> server;
        server.listen(QHostAddress::LocalHost);
        QObject::connect(&server, &QTcpServer::newConnection, &server, [&handler, &server] {
            while (QTcpSocket *client = server.nextPendingConnection()) {
                configureRelaySocket(*client);
                handler(client);
            }
        });
        m_server = &server;
        m_port = server.serverPort();
        serverStartedSemaphore.release();
        QEventLoop().exec();
    }));
    m_thread->start();
    serverStartedSemaphore.acquire();
}

Relay::~Relay()
{
    m_thread->quit();
    m_thread->wait();
}

void Relay::close(std::chrono::milliseconds gracePeriod)
{
    QMetaObject::invokeMethod(m_server, [this, gracePeriod] {
        QTimer::singleShot(gracePeriod, m_server, [this] { m_thread->quit(); });
    });
}

void configureRelaySocket(QTcpSocket &socket)
{
    socket.setReadBufferSize(kMaxBufferedBytes);
}

void forwardSocketData(QTcpSocket *sender, QTcpSocket *receiver, qint64 maxBytes,
                       const std::function<QByteArray(const QByteArray &bytes)> &rewriteBytes)
{
    const auto forwardAvailableBytes = [sender, receiver, rewriteBytes,
                                        bytesLeft = std::make_shared<qint64>(maxBytes)] {
        if (!sender->isOpen() || receiver->state() != QAbstractSocket::ConnectedState ||
            receiver->bytesToWrite() >= kMaxBufferedBytes)
            return;
        const QByteArray bytes = sender->read(kMaxBufferedBytes);
        *bytesLeft -= bytes.size();
        if (*bytesLeft < 0)
            receiver->abort();
        else
            receiver->write(rewriteBytes ? rewriteBytes(bytes) : bytes);
    };
    QObject::connect(sender, &QTcpSocket::readyRead, receiver, forwardAvailableBytes);
    // NOLINTNEXTLINE(readability-suspicious-call-argument): receiver emits this signal
    QObject::connect(receiver, &QTcpSocket::bytesWritten, sender, forwardAvailableBytes);
    QObject::connect(sender, &QTcpSocket::disconnected, receiver, [sender, receiver, rewriteBytes] {
        if (sender->isOpen() && receiver->isOpen()) {
            const QByteArray unreadBytes = sender->readAll();
            receiver->write(rewriteBytes ? rewriteBytes(unreadBytes) : unreadBytes);
        }
        receiver->disconnectFromHost();
    });
    forwardAvailableBytes();
}

} // namespace das
