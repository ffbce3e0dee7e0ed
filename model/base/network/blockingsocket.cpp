#include "base/network/blockingsocket.h"

#include "base/network/directsocket.h"
#include "base/support/log.h"

#include <QSslCipher>
#include <QSslConfiguration>
#include <QSslSocket>
#include <QTimer>

#include <algorithm>

namespace das {

DAS_LOGGING_CATEGORY(lcNetwork, "network")

namespace {

/// The size of the socket's read buffer, which limits memory use if a server sends too much.
constexpr qint64 kReadBufferBytes = 65'536;
constexpr std::chrono::milliseconds kCancelCheckInterval{50};
constexpr int kCloseTimeoutMs = 1000;

SocketFailure toSocketFailure(QAbstractSocket::SocketError error)
{
    switch (error) {
    case QAbstractSocket::ConnectionRefusedError:
        return SocketFailure::Refused;
    case QAbstractSocket::RemoteHostClosedError:
        return SocketFailure::Closed;
    case QAbstractSocket::SocketTimeoutError:
        return SocketFailure::Filtered;
    case QAbstractSocket::NetworkError:
        return SocketFailure::Unreachable;
    default:
        return SocketFailure::Other;
    }
}

} // namespace

BlockingSocket::BlockingSocket(std::chrono::milliseconds timeLimit, CancelCheck isCancelled,
                               bool willUseTls)
    : m_deadline(timeLimit, Qt::PreciseTimer),
      m_isCancelled(std::move(isCancelled)),
      m_socket(willUseTls ? std::unique_ptr<QTcpSocket>(std::make_unique<Direct<QSslSocket>>())
                          : std::make_unique<Direct<QTcpSocket>>())
{
    m_socket->setReadBufferSize(kReadBufferBytes);
    QObject::connect(m_socket.get(), &QTcpSocket::stateChanged, &m_eventLoop, &QEventLoop::quit);
    QObject::connect(m_socket.get(), &QTcpSocket::readyRead, &m_eventLoop, &QEventLoop::quit);
    QObject::connect(m_socket.get(), &QTcpSocket::bytesWritten, &m_eventLoop, &QEventLoop::quit);
}

BlockingSocket::~BlockingSocket() = default;

bool BlockingSocket::connectToAddress(const QString &address, int port)
{
    const LoggedTask task(lcNetwork(), u"connect to %1, port %2"_s.arg(address).arg(port));
    m_socket->connectToHost(address, quint16(port));
    if (waitUntil([this] { return isConnected(); }, SocketFailure::Filtered)) {
        task.logResult(u"connected"_s);
        return true;
    }
    task.logResult(m_errorText.isEmpty() ? u"no response"_s : m_errorText);
    m_socket->abort();
    return false;
}

void BlockingSocket::close()
{
    if (!isConnected())
        return;
    m_socket->disconnectFromHost();
    if (m_socket->state() != QAbstractSocket::UnconnectedState)
        m_socket->waitForDisconnected(kCloseTimeoutMs);
}

bool BlockingSocket::isConnected() const
{
    return m_socket->state() == QAbstractSocket::ConnectedState;
}

bool BlockingSocket::startTls(const std::optional<CertificateRequirements> &requirements)
{
    auto &socket = static_cast<QSslSocket &>(*m_socket);
    if (requirements && !requirements->trustedCertificates.isEmpty()) {
        QList<QSslCertificate> certificates;
        for (const QByteArray &der : requirements->trustedCertificates)
            certificates.append(QSslCertificate(der, QSsl::Der));
        QSslConfiguration configuration = socket.sslConfiguration();
        configuration.setCaCertificates(certificates);
        socket.setSslConfiguration(configuration);
    }
    socket.setPeerVerifyMode(requirements ? QSslSocket::VerifyPeer : QSslSocket::VerifyNone);
    if (requirements) {
        socket.setPeerVerifyName(requirements->hostName);
        const auto handleErrors = [this, &socket, checksHostName = requirements->checksHostName](
                                      const QList<QSslError> &errors) {
            const auto problem = std::ranges::find_if(errors, [&](const QSslError &error) {
                return checksHostName || error.error() != QSslError::HostNameMismatch;
            });
            if (problem == errors.end())
                socket.ignoreSslErrors();
            else
                m_certificateProblem = problem->errorString();
        };
        QObject::connect(&socket, &QSslSocket::sslErrors, &socket, handleErrors);
    }
    QObject::connect(&socket, &QSslSocket::encrypted, &m_eventLoop, &QEventLoop::quit);
    socket.startClientEncryption();
    return waitUntil([&socket] { return socket.isEncrypted(); }, SocketFailure::Slow);
}

QByteArray BlockingSocket::peerCertificate() const
{
    return static_cast<const QSslSocket &>(*m_socket).peerCertificate().toDer();
}

QList<QSslCertificate> BlockingSocket::peerCertificateChain() const
{
    return static_cast<const QSslSocket &>(*m_socket).peerCertificateChain();
}

QString BlockingSocket::tlsVersion() const
{
    const auto *socket = qobject_cast<QSslSocket *>(m_socket.get());
    return socket != nullptr && socket->isEncrypted() ? socket->sessionCipher().protocolString()
                                                      : QString();
}

bool BlockingSocket::write(const QByteArray &bytes)
{
    // Writing to a closed socket would overwrite the error that has closed it.
    if (isConnected())
        m_socket->write(bytes);
    return waitUntil([this] { return m_socket->bytesToWrite() == 0; }, SocketFailure::Slow);
}

QByteArray BlockingSocket::read(qsizetype size)
{
    QByteArray bytes;
    while (bytes.size() < size) {
        if (mustStop()) {
            setFailure(m_hasReceivedData ? SocketFailure::Slow : SocketFailure::Silent);
            break;
        }
        if (!waitForBytes())
            break;
        bytes.append(m_socket->read(size - bytes.size()));
    }
    return bytes;
}

QByteArray BlockingSocket::readUntil(const QByteArray &terminator, qsizetype maxBytes)
{
    QByteArray bytes;
    while (bytes.size() < maxBytes && !bytes.endsWith(terminator)) {
        const QByteArray nextByte = read(1);
        if (nextByte.isEmpty())
            break;
        bytes.append(nextByte);
    }
    return bytes;
}

QByteArray BlockingSocket::readSome(qsizetype maxBytes)
{
    return waitForBytes() ? m_socket->read(maxBytes) : QByteArray();
}

bool BlockingSocket::hasBytes()
{
    return m_socket->bytesAvailable() > 0 || m_socket->waitForReadyRead(0);
}

void BlockingSocket::setFailure(SocketFailure failure, const QString &text)
{
    m_failure = m_isCancelled() ? SocketFailure::Cancelled : failure;
    m_errorText = text;
}

bool BlockingSocket::waitForBytes()
{
    if (!waitUntil([this] { return m_socket->bytesAvailable() > 0; },
                   m_hasReceivedData ? SocketFailure::Slow : SocketFailure::Silent))
        return false;
    m_hasReceivedData = true;
    return true;
}

bool BlockingSocket::waitUntil(const std::function<bool()> &isDone, SocketFailure timeoutFailure)
{
    // An event loop is used because waitForConnected() cannot be resumed after its timeout, and
    // because the other waitFor...() functions do not reliably tell a timeout from an error.
    QTimer timer;
    QObject::connect(&timer, &QTimer::timeout, &m_eventLoop, &QEventLoop::quit);
    timer.start(kCancelCheckInterval);
    while (!isDone()) {
        if (m_socket->state() == QAbstractSocket::UnconnectedState) {
            setFailure(toSocketFailure(m_socket->error()), m_socket->errorString());
            return false;
        }
        if (mustStop()) {
            setFailure(timeoutFailure);
            return false;
        }
        m_eventLoop.exec();
    }
    return true;
}

} // namespace das
