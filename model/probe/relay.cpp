#include "probe/relay.h"

#include <QEventLoop>
#include <QNetworkProxy>
#include <QSemaphore>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTimer>

namespace das {

namespace {

/// No more than this waits for a side that does not take it.
constexpr qint64 kMaxWaiting = 64 * 1024;

} // namespace

Relay::Relay(Lead lead)
{
    QSemaphore listening;
    m_thread.reset(QThread::create([this, &listening, lead = std::move(lead)] {
        QTcpServer server;
        server.setProxy(QNetworkProxy::NoProxy);
        server.listen(QHostAddress::LocalHost);
        QObject::connect(&server, &QTcpServer::newConnection, &server, [&lead, &server] {
            while (QTcpSocket *client = server.nextPendingConnection()) {
                prepareForJoin(*client);
                lead(client);
            }
        });
        m_server = &server;
        m_port = server.serverPort();
        listening.release();
        QEventLoop().exec();
    }));
    m_thread->start();
    listening.acquire();
}

Relay::~Relay()
{
    m_thread->quit();
    m_thread->wait();
}

void Relay::close(std::chrono::milliseconds after)
{
    QMetaObject::invokeMethod(m_server, [this, after] {
        QTimer::singleShot(after, m_server, [this] { m_thread->quit(); });
    });
}

void prepareForJoin(QTcpSocket &socket)
{
    socket.setProxy(QNetworkProxy::NoProxy);
    socket.setReadBufferSize(kMaxWaiting);
}

void joinSockets(QTcpSocket *from, QTcpSocket *to, qint64 most,
                 const std::function<QByteArray(const QByteArray &bytes)> &change)
{
    const auto pass = [from, to, change, bytesLeft = std::make_shared<qint64>(most)] {
        if (!from->isOpen() || to->state() != QAbstractSocket::ConnectedState ||
            to->bytesToWrite() >= kMaxWaiting)
            return;
        const QByteArray bytes = from->read(kMaxWaiting);
        *bytesLeft -= bytes.size();
        if (*bytesLeft < 0)
            to->abort();
        else
            to->write(change ? change(bytes) : bytes);
    };
    QObject::connect(from, &QTcpSocket::readyRead, to, pass);
    QObject::connect(to, &QTcpSocket::bytesWritten, from, pass);
    QObject::connect(from, &QTcpSocket::disconnected, to, [from, to, change] {
        if (from->isOpen() && to->isOpen()) {
            const QByteArray rest = from->readAll();
            to->write(change ? change(rest) : rest);
        }
        to->disconnectFromHost();
    });
    pass();
}

} // namespace das
