#include "setup/services/postgresql/postgresrelay.h"

#include "base/network/directsocket.h"
#include "base/support/bigendian.h"

#include <QSslSocket>
#include <QTimer>
#include <QtEndian>

namespace das {

namespace {

/// The limit for the data relayed in each direction, which stops a server that sends endless data.
constexpr qint64 kMaxRelayedBytes = qint64(256) * 1024 * 1024;
/// The longest message that is accepted during the sign-in, in bytes.
constexpr qsizetype kMaxRelayedPacketLength = qsizetype(16) * 1024;

constexpr int kAuthOkCode = int(PostgresAuthMethod::NoPassword);
constexpr int kAuthScramCode = int(PostgresAuthMethod::Scram);

bool isPasswordRequest(int authCode)
{
    return authCode == int(PostgresAuthMethod::ClearTextPassword) ||
           authCode == int(PostgresAuthMethod::Md5) || authCode == kAuthScramCode;
}

int readInt32(const QByteArray &bytes, qsizetype offset)
{
    return bytes.size() < offset + 4 ? 0 : qFromBigEndian<qint32>(bytes.constData() + offset);
}

QByteArray postgresMessage(char type, const QByteArray &body)
{
    return type + bigEndianBytes(qint32(body.size() + 4)) + body;
}

/// Sends an error to the client and disconnects it, after the pending data has been written.
void refuseClient(QTcpSocket *client, const char *reason)
{
    QTimer::singleShot(0, client, [client, reason] {
        if (client->state() != QAbstractSocket::ConnectedState)
            return;
        client->write(postgresMessage('E', "SFATAL\0C28000\0M"_ba + reason + "\0\0"_ba));
        client->disconnectFromHost();
    });
}

/// Forwards one client connection to the PostgreSQL server, and blocks the server's attempts to
/// downgrade the authentication method.
class PostgresRelayConnection : public QObject {
public:
    PostgresRelayConnection(QTcpSocket *client, PostgresHandshake handshake, int port)
        : QObject(client),
          m_clientSocket(client),
          m_handshake(std::move(handshake))
    {
        configureRelaySocket(m_serverSocket);
        m_serverSocket.setPeerVerifyMode(QSslSocket::VerifyNone);
        connect(&m_serverSocket, &QAbstractSocket::errorOccurred, client,
                [client] { client->disconnectFromHost(); });
        if (m_handshake.tlsVersion.isEmpty()) {
            connect(&m_serverSocket, &QSslSocket::connected, this,
                    &PostgresRelayConnection::waitForStartupPacket);
        } else {
            connect(&m_serverSocket, &QSslSocket::connected, this,
                    [this] { m_serverSocket.write(postgresTlsRequest()); });
            connect(&m_serverSocket, &QSslSocket::readyRead, this,
                    &PostgresRelayConnection::startTls, Qt::SingleShotConnection);
            connect(&m_serverSocket, &QSslSocket::encrypted, this,
                    &PostgresRelayConnection::checkCertificate);
        }
        m_serverSocket.connectToHost(m_handshake.address, quint16(port));
    }

private:
    void startTls()
    {
        if (m_serverSocket.read(1) == "S")
            m_serverSocket.startClientEncryption();
        else
            // The server offered TLS earlier but refuses it now. The client is disconnected, so
            // that the password is not sent unencrypted.
            refuseClient(m_clientSocket, kAuthDowngradeMessage);
    }

    /// Continues only if the server presents the certificate that the handshake has verified.
    void checkCertificate()
    {
        if (!m_handshake.tlsMode.checksCertificate ||
            m_serverSocket.peerCertificate().toDer() == m_handshake.verifiedCertificate)
            waitForStartupPacket();
        else
            refuseClient(m_clientSocket, kChangedCertificateMessage);
    }

    void waitForStartupPacket()
    {
        connect(m_clientSocket, &QTcpSocket::readyRead, this,
                &PostgresRelayConnection::startForwarding);
        startForwarding();
    }

    /// Starts forwarding once the client's startup packet has arrived. If the client requests TLS
    /// first, the request is declined, because this proxy handles TLS with the server itself.
    void startForwarding()
    {
        constexpr qsizetype kStartupHeaderSize = 8;
        if (readInt32(m_clientSocket->peek(kStartupHeaderSize), 0) == kStartupHeaderSize) {
            m_clientSocket->skip(kStartupHeaderSize);
            m_clientSocket->write("N");
        }
        const QByteArray packet = m_clientSocket->peek(kMaxRelayedPacketLength);
        if (packet.size() < kStartupHeaderSize || packet.size() < readInt32(packet, 0))
            return;
        disconnect(m_clientSocket, &QTcpSocket::readyRead, this,
                   &PostgresRelayConnection::startForwarding);
        const QList<QByteArray> fields = packet.sliced(kStartupHeaderSize).split('\0');
        const QString user = QString::fromUtf8(fields.value(fields.indexOf("user") + 1));
        forwardSocketData(m_clientSocket, &m_serverSocket, kMaxRelayedBytes);
        forwardSocketData(
            &m_serverSocket, m_clientSocket, kMaxRelayedBytes,
            [this, guard = std::make_shared<PostgresAuthDowngradeGuard>(
                       m_handshake.authMethodByUser.value(user, PostgresAuthMethod::Scram))](
                const QByteArray &bytes) {
                const QByteArray bytesToForward = guard->filter(bytes);
                if (guard->hasBlockedDowngrade())
                    refuseClient(m_clientSocket, kAuthDowngradeMessage);
                return bytesToForward;
            });
    }

    QTcpSocket *m_clientSocket;
    PostgresHandshake m_handshake;
    Direct<QSslSocket> m_serverSocket;
};

} // namespace

QByteArray PostgresAuthDowngradeGuard::filter(const QByteArray &bytes)
{
    m_incompleteMessage += bytes;
    QByteArray bytesToForward;
    while (m_state == State::SigningIn && m_incompleteMessage.size() >= kPostgresHeaderSize) {
        const qsizetype length = 1 + qsizetype(readInt32(m_incompleteMessage, 1));
        if (length < kPostgresHeaderSize || length > kMaxRelayedPacketLength)
            m_state = State::DowngradeBlocked;
        else if (m_incompleteMessage.size() < length)
            return bytesToForward;
        else
            bytesToForward += blockMessageIfDowngrade(m_incompleteMessage.first(length));
        m_incompleteMessage.remove(0, length);
    }
    if (m_state == State::SignedIn)
        bytesToForward += std::exchange(m_incompleteMessage, {});
    return bytesToForward;
}

QByteArray PostgresAuthDowngradeGuard::blockMessageIfDowngrade(const QByteArray &serverMessage)
{
    if (serverMessage.front() != 'R')
        return serverMessage;
    const int authCode = readInt32(serverMessage, kPostgresHeaderSize);
    if (authCode == kAuthOkCode)
        m_state = State::SignedIn;
    // Block the request if its authentication method is weaker than the method that the server
    // requested on the first connection. Weaker methods have lower codes. If the first connection
    // needed no password, allow only SCRAM, the strongest method.
    if (isPasswordRequest(authCode) &&
        authCode < (isPasswordRequest(int(m_initialAuthMethod)) ? int(m_initialAuthMethod)
                                                                : kAuthScramCode)) {
        m_state = State::DowngradeBlocked;
        return {};
    }
    // Offer the client only plain SCRAM-SHA-256. The server may also offer SCRAM with channel
    // binding, but that needs TLS, and the client's connection to this proxy is unencrypted.
    return authCode == kAuthScramCode
               ? postgresMessage('R', serverMessage.sliced(kPostgresHeaderSize, 4) +
                                          "SCRAM-SHA-256\0\0"_ba)
               : serverMessage;
}

std::unique_ptr<Relay> startPostgresRelay(const PostgresHandshake &handshake, int port)
{
    return std::make_unique<Relay>([handshake, port](QTcpSocket *client) {
        new PostgresRelayConnection(client, handshake, port);
    });
}

} // namespace das
