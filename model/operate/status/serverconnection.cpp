#include "operate/status/serverconnection.h"

#include "base/support/text.h"

#include <QCryptographicHash>
#include <QSslCertificate>
#include <QSslError>

#include <algorithm>

namespace das {

namespace {

constexpr qint64 kMaxResponseBytes = 1 << 20;

} // namespace

ServerConnection::ServerConnection(ServerIdentity server, int port, CancelCheck isCancelled,
                                   std::chrono::seconds timeLimit)
    : m_server(std::move(server)),
      m_port(port),
      m_timeLimit(timeLimit),
      m_socket(timeLimit, std::move(isCancelled), /*willUseTls=*/true)
{
}

/// Shuts the connection down cleanly, because the WSO2 server logs an error if it is just dropped.
ServerConnection::~ServerConnection()
{
    m_socket.close();
}

NodeResult<> ServerConnection::open()
{
    if (m_socket.connectToAddress(m_server.address, m_port))
        return {};
    if (m_socket.failure() == SocketFailure::Refused)
        return std::unexpected(NodeFailure{
            Text::tr("%1 refuses the connection").arg(endpoint()),
            Text::tr("Check that the server has finished starting, that its port offset is the one "
                     "in the plan, and that no firewall rejects the port")});
    const QString errorText = m_socket.errorText();
    return std::unexpected(NodeFailure{
        Text::tr("This computer cannot connect to %1: %2")
            .arg(endpoint(), errorText.isEmpty() ? Text::tr("no response") : errorText),
        Text::tr("Open port %1 for this computer in the firewall, or use a computer in the "
                 "network of the nodes. This connection does not use the SSH jump host")
            .arg(m_port)});
}

NodeResult<> ServerConnection::openEncrypted()
{
    if (const NodeResult<> opened = open(); !opened)
        return opened;
    if (m_socket.startTls(std::nullopt)) // checkCertificate() verifies the server.
        return checkCertificate();
    if (m_socket.isConnected())
        return std::unexpected(noResponseFailure());
    return std::unexpected(NodeFailure{
        Text::tr("The TLS handshake with %1 has failed: %2").arg(endpoint(), m_socket.errorText()),
        Text::tr("Check that the server listens on this port, and that it offers TLS 1.2")});
}

NodeResult<> ServerConnection::checkCertificate() const
{
    const QSslCertificate serverCertificate(m_socket.peerCertificate(), QSsl::Der);
    const auto isTrustedForHostName = [this](const QString &name) {
        return !name.isEmpty() &&
               QSslCertificate::verify(m_socket.peerCertificateChain(), name).isEmpty();
    };
    if (!serverCertificate.isNull() && (serverCertificate.toDer() == m_server.certificate ||
                                        std::ranges::any_of(m_server.names, isTrustedForHostName)))
        return {};
    const QString fingerprint = QString::fromLatin1(
        serverCertificate.digest(QCryptographicHash::Sha256).toHex(':').toUpper());
    if (m_server.certificate.isEmpty())
        return std::unexpected(NodeFailure{
            Text::tr("The password was not sent to %1, because this computer does not trust its "
                     "certificate (SHA-256 %2), and the node's keystore could not be read")
                .arg(endpoint(), fingerprint),
            Text::tr("Use a keystore in the JKS format, or a certificate that this computer trusts "
                     "for the node's address or host name")});
    return std::unexpected(NodeFailure{
        Text::tr("The password was not sent to %1, because its certificate (SHA-256 %2) is not the "
                 "one in the node's keystore, and this computer does not trust it")
            .arg(endpoint(), fingerprint),
        Text::tr("If the keystore was replaced, restart the server. Otherwise check which program "
                 "responds on this port")});
}

void ServerConnection::write(const QByteArray &bytes)
{
    m_socket.write(bytes);
}

NodeResult<QByteArray> ServerConnection::read(qint64 size)
{
    if (size < 0 || size > kMaxResponseBytes)
        return std::unexpected(unexpectedResponseFailure());
    QByteArray bytes = m_socket.read(size);
    if (bytes.size() < size)
        return std::unexpected(noResponseFailure());
    return bytes;
}

NodeResult<QByteArray> ServerConnection::readToEnd()
{
    QByteArray bytes = m_socket.read(kMaxResponseBytes);
    if (bytes.size() == kMaxResponseBytes)
        return std::unexpected(unexpectedResponseFailure());
    const bool hasConnectionEnded = !m_socket.errorText().isEmpty();
    if (bytes.isEmpty() || !hasConnectionEnded)
        return std::unexpected(noResponseFailure());
    return bytes;
}

QString ServerConnection::endpoint() const
{
    return u"%1:%2"_s.arg(m_server.address, QString::number(m_port));
}

NodeFailure ServerConnection::unexpectedResponseFailure() const
{
    return {Text::tr("%1 does not respond in the expected protocol").arg(endpoint()),
            Text::tr("Check the node's port offset, and which program listens on this port")};
}

NodeFailure ServerConnection::noResponseFailure() const
{
    return {!m_socket.isConnected()
                ? Text::tr("%1 has closed the connection without a response").arg(endpoint())
                : Text::tr("%1 has not responded within %2 s")
                      .arg(endpoint(), QString::number(m_timeLimit.count())),
            Text::tr("Read the server's log, and check the load of its host")};
}

} // namespace das
