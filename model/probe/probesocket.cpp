#include "probe/probesocket.h"

#include "probe/hostaddress.h"
#include "support/text.h"

#include <QEventLoop>
#include <QNetworkProxy>
#include <QSslCipher>
#include <QSslConfiguration>
#include <QSslSocket>
#include <QTimer>

#include <algorithm>

namespace das {

namespace {

/// The size of the socket's read buffer, which limits memory use if a server sends too much.
constexpr qint64 kReadBufferBytes = 65'536;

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

/// Returns true if the last QAbstractSocket::waitFor...() call only timed out.
///
/// UnknownSocketError also counts as a timeout, because Qt does not always set an error code. Qt
/// sets none if only TLS protocol data arrived. Qt 6.8 may also set none on a busy computer.
bool isTimeoutError(const QAbstractSocket &socket)
{
    return socket.error() == QAbstractSocket::SocketTimeoutError ||
           socket.error() == QAbstractSocket::UnknownSocketError;
}

} // namespace

ProbeSocket::ProbeSocket(ProbeRun &run, QString host, int port, bool willUseTls)
    : m_run(run),
      m_host(std::move(host)),
      m_port(port),
      m_socket(willUseTls ? std::make_unique<QSslSocket>() : std::make_unique<QTcpSocket>())
{
    m_socket->setProxy(QNetworkProxy::NoProxy);
    m_socket->setReadBufferSize(kReadBufferBytes);
}

ProbeSocket::~ProbeSocket() = default;

bool ProbeSocket::connectToHost()
{
    const Result<QString> address = plannedOrResolvedAddress(m_host, m_run);
    if (!address) {
        m_errorText = address.error().message;
        fail(SocketFailure::NoAddress);
        return false;
    }
    m_address = *address;
    // An event loop is used because waitForConnected() cannot be resumed after its timeout.
    QEventLoop loop;
    QObject::connect(m_socket.get(), &QAbstractSocket::connected, &loop, &QEventLoop::quit);
    QObject::connect(m_socket.get(), &QAbstractSocket::errorOccurred, &loop, &QEventLoop::quit);
    m_socket->connectToHost(m_address, quint16(m_port));
    m_run.waitUntil([this, &loop](int timeoutMs) {
        if (m_socket->state() != QAbstractSocket::ConnectingState &&
            m_socket->state() != QAbstractSocket::HostLookupState)
            return true;
        QTimer::singleShot(timeoutMs, &loop, &QEventLoop::quit);
        loop.exec();
        return false;
    });
    if (m_socket->state() == QAbstractSocket::ConnectedState)
        return true;
    const bool isTimeUp = m_socket->state() != QAbstractSocket::UnconnectedState;
    m_errorText = m_socket->errorString();
    fail(isTimeUp ? SocketFailure::Filtered : toSocketFailure(m_socket->error()));
    m_socket->abort();
    return false;
}

bool ProbeSocket::startTls(const std::optional<CertificateRequirements> &requirements)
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
        socket.setPeerVerifyName(m_host);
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
    socket.startClientEncryption();
    return waitUntil([&socket] { return socket.isEncrypted(); },
                     [&socket](int timeoutMs) { return socket.waitForEncrypted(timeoutMs); },
                     SocketFailure::Slow);
}

QByteArray ProbeSocket::peerCertificate() const
{
    return static_cast<const QSslSocket &>(*m_socket).peerCertificate().toDer();
}

QString ProbeSocket::tlsVersion() const
{
    const auto *socket = qobject_cast<QSslSocket *>(m_socket.get());
    return socket != nullptr && socket->isEncrypted() ? socket->sessionCipher().protocolString()
                                                      : QString();
}

bool ProbeSocket::write(const QByteArray &bytes)
{
    m_socket->write(bytes);
    return waitUntil([this] { return m_socket->bytesToWrite() == 0; },
                     [this](int timeoutMs) { return m_socket->waitForBytesWritten(timeoutMs); },
                     SocketFailure::Slow);
}

bool ProbeSocket::waitForBytes()
{
    const auto hasBytes = [this] { return m_socket->bytesAvailable() > 0; };
    const auto waitOnce = [&](int timeoutMs) {
        return m_socket->waitForReadyRead(timeoutMs) || hasBytes();
    };
    if (!waitUntil(hasBytes, waitOnce,
                   m_hasReceivedData ? SocketFailure::Slow : SocketFailure::Silent))
        return false;
    m_hasReceivedData = true;
    return true;
}

bool ProbeSocket::waitUntil(const std::function<bool()> &isDone,
                            const std::function<bool(int timeoutMs)> &waitOnce,
                            SocketFailure timeoutFailure)
{
    bool hasSocketError = false;
    const bool waitEndedBeforeTimeout = isDone() || m_run.waitUntil([&](int timeoutMs) {
        hasSocketError = !waitOnce(timeoutMs) && !isTimeoutError(*m_socket);
        return hasSocketError || isDone();
    });
    if (waitEndedBeforeTimeout && !hasSocketError)
        return true;
    if (hasSocketError)
        m_errorText = m_socket->errorString();
    fail(hasSocketError ? toSocketFailure(m_socket->error()) : timeoutFailure);
    return false;
}

QByteArray ProbeSocket::read(qsizetype size)
{
    QByteArray bytes;
    while (bytes.size() < size) {
        if (m_run.remainingMs() == 0) {
            fail(m_hasReceivedData ? SocketFailure::Slow : SocketFailure::Silent);
            break;
        }
        if (!waitForBytes())
            break;
        bytes.append(m_socket->read(size - bytes.size()));
    }
    return bytes;
}

QByteArray ProbeSocket::readUntil(const QByteArray &terminator, qsizetype maxBytes)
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

QByteArray ProbeSocket::readSome(qsizetype maxBytes)
{
    return waitForBytes() ? m_socket->read(maxBytes) : QByteArray();
}

bool ProbeSocket::hasBytes()
{
    return m_socket->bytesAvailable() > 0 || m_socket->waitForReadyRead(0);
}

void ProbeSocket::fail(SocketFailure failure)
{
    m_failure = m_run.isCancelled() ? SocketFailure::Cancelled : failure;
}

ProbeError ProbeSocket::fault(const QString &expectedProtocol) const
{
    const QString target = formatHostAndPort(m_host, m_port);
    const QString timeoutText = formatSeconds(m_run.budget());
    const QString unreachableHostHint =
        Text::tr("Check the address %1, the firewall, and whether the host is running")
            .arg(m_address);
    const QString slowServerHint =
        Text::tr("Check the port and the load of the server, or allow more time for the test");
    switch (m_failure) {
    case SocketFailure::None:
        return {};
    case SocketFailure::NoAddress:
        return {m_errorText, Text::tr("Check the spelling, or enter its IP address under Host "
                                      "names (plan key \"hosts\")")};
    case SocketFailure::Refused:
        return {
            Text::tr("%1 refuses the connection").arg(target),
            Text::tr(
                "Check the port, and whether the server is running and listens on that address")};
    case SocketFailure::Filtered:
        return {Text::tr("%1 did not respond within %2").arg(target, timeoutText),
                unreachableHostHint};
    case SocketFailure::Unreachable:
        return {Text::tr("%1 cannot be reached: %2").arg(target, m_errorText), unreachableHostHint};
    case SocketFailure::Silent:
        return {Text::tr("%1 accepts the connection, but does not respond within %2")
                    .arg(target, timeoutText),
                slowServerHint};
    case SocketFailure::Slow:
        return {Text::tr("%1 is too slow: not finished within %2").arg(target, timeoutText),
                slowServerHint};
    case SocketFailure::Closed:
        return {
            Text::tr("%1 closes the connection before the %2 handshake")
                .arg(target, expectedProtocol),
            Text::tr(
                "Check the port, and whether the server allows connections from this computer")};
    case SocketFailure::Cancelled:
        return {Text::tr("Stopped")};
    case SocketFailure::Other:
        break;
    }
    return {Text::tr("%1: %2").arg(target, m_errorText), Text::tr("Check host and port")};
}

QString describeUnexpectedResponse(const QByteArray &bytes, const ProbeRun &run)
{
    static const QMap<QByteArray, QString> protocolByPrefix{{"HTTP/", u"HTTP"_s},
                                                            {"SSH-", u"SSH"_s},
                                                            {"\x15\x03", u"TLS"_s},
                                                            {"\x16\x03", u"TLS"_s},
                                                            {"( success (", u"Subversion"_s}};
    for (auto it = protocolByPrefix.cbegin(); it != protocolByPrefix.cend(); ++it) {
        if (bytes.startsWith(it.key()))
            return Text::tr("it responds with %1").arg(*it);
    }
    const QString responseText =
        run.redacted(QString::fromUtf8(bytes.first(std::min<qsizetype>(60, bytes.size()))));
    const bool isPrintable = std::ranges::all_of(
        responseText, [](QChar c) { return c.isPrint() && c != QChar::ReplacementCharacter; });
    return isPrintable && !responseText.isEmpty() ? Text::tr("response: “%1”").arg(responseText)
                                                  : Text::tr("it uses another protocol");
}

} // namespace das
