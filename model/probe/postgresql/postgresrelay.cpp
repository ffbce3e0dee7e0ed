#include "probe/postgresql/postgresrelay.h"

#include <QSslSocket>
#include <QTimer>
#include <QtEndian>

namespace das {

namespace {

/// The limit for the data relayed in each direction. No valid session of DAS Setup needs more.
constexpr qint64 kMaxRelayedBytes = qint64(256) * 1024 * 1024;
/// The longest message that is accepted during the sign-in, in bytes.
constexpr qsizetype kMaxRelayedPacketLength = 16 * 1024;

constexpr int kAuthOkCode = int(PostgresAuthMethod::NoPassword);
constexpr int kAuthScramCode = int(PostgresAuthMethod::Scram);

bool isPasswordRequest(int code)
{
    return code == int(PostgresAuthMethod::ClearText) || code == int(PostgresAuthMethod::Md5) ||
           code == kAuthScramCode;
}

int readInt32(const QByteArray &bytes, qsizetype offset)
{
    return bytes.size() < offset + 4 ? 0 : qFromBigEndian<qint32>(bytes.constData() + offset);
}

QByteArray postgresMessage(char type, const QByteArray &body)
{
    QByteArray length(4, '\0');
    qToBigEndian(qint32(body.size() + 4), length.data());
    return type + length + body;
}

/// Sends an error to the client and disconnects it, after the pending data has been written.
void refuseClient(QTcpSocket *client)
{
    QTimer::singleShot(0, client, [client] {
        if (client->state() != QAbstractSocket::ConnectedState)
            return;
        client->write(
            postgresMessage('E', "SFATAL\0C28000\0M"_ba + kAuthDowngradeMessage + "\0\0"_ba));
        client->disconnectFromHost();
    });
}

/// Connects one relay client to the PostgreSQL server, and filters the server's messages with a
/// PostgresGuard.
class GuardedConnection : public QObject {
public:
    GuardedConnection(QTcpSocket *client, PostgresHandshake handshake, int port)
        : QObject(client),
          m_client(client),
          m_handshake(std::move(handshake))
    {
        prepareForForwarding(m_server);
        m_server.setPeerVerifyMode(QSslSocket::VerifyNone);
        connect(&m_server, &QAbstractSocket::errorOccurred, client,
                [client] { client->disconnectFromHost(); });
        if (m_handshake.tlsVersion.isEmpty()) {
            connect(&m_server, &QSslSocket::connected, this,
                    &GuardedConnection::waitForStartupPacket);
        } else {
            connect(&m_server, &QSslSocket::connected, this,
                    [this] { m_server.write(tlsRequest()); });
            connect(&m_server, &QSslSocket::readyRead, this, &GuardedConnection::startTls,
                    Qt::SingleShotConnection);
            connect(&m_server, &QSslSocket::encrypted, this,
                    &GuardedConnection::waitForStartupPacket);
        }
        m_server.connectToHost(m_handshake.address, quint16(port));
    }

private:
    void startTls()
    {
        if (m_server.read(1) == "S")
            m_server.startClientEncryption();
        else
            // The client is refused to protect the password, because the server offered TLS on the
            // first connection but does not offer it now.
            refuseClient(m_client);
    }

    void waitForStartupPacket()
    {
        connect(m_client, &QTcpSocket::readyRead, this, &GuardedConnection::startForwarding);
        startForwarding();
    }

    /// Waits for the client's startup packet, reads the user name from it and starts forwarding. A
    /// preceding request for encryption is declined, because the relay handles TLS itself.
    void startForwarding()
    {
        constexpr qsizetype kStartupHeaderSize = 8;
        if (readInt32(m_client->peek(kStartupHeaderSize), 0) == kStartupHeaderSize) {
            m_client->skip(kStartupHeaderSize);
            m_client->write("N");
        }
        const QByteArray packet = m_client->peek(kMaxRelayedPacketLength);
        if (packet.size() < kStartupHeaderSize || packet.size() < readInt32(packet, 0))
            return;
        disconnect(m_client, &QTcpSocket::readyRead, this, &GuardedConnection::startForwarding);
        const QList<QByteArray> fields = packet.sliced(kStartupHeaderSize).split('\0');
        const QString user = QString::fromUtf8(fields.value(fields.indexOf("user") + 1));
        forwardSocketData(m_client, &m_server, kMaxRelayedBytes);
        forwardSocketData(
            &m_server, m_client, kMaxRelayedBytes,
            [this, guard = std::make_shared<PostgresGuard>(m_handshake.authMethods.value(
                       user, PostgresAuthMethod::Scram))](const QByteArray &bytes) {
                const QByteArray forwarded = guard->filter(bytes);
                if (guard->hasRefused())
                    refuseClient(m_client);
                return forwarded;
            });
    }

    QTcpSocket *m_client;
    PostgresHandshake m_handshake;
    QSslSocket m_server;
};

} // namespace

QByteArray PostgresGuard::filter(const QByteArray &bytes)
{
    m_buffer += bytes;
    QByteArray forwarded;
    while (m_state == State::SigningIn && m_buffer.size() >= kPostgresHeaderSize) {
        const qsizetype length = 1 + qsizetype(readInt32(m_buffer, 1));
        if (length < kPostgresHeaderSize || length > kMaxRelayedPacketLength)
            m_state = State::Refused;
        else if (m_buffer.size() < length)
            return forwarded;
        else
            forwarded += filterMessage(m_buffer.first(length));
        m_buffer.remove(0, length);
    }
    if (m_state == State::SignedIn)
        forwarded += std::exchange(m_buffer, {});
    return forwarded;
}

QByteArray PostgresGuard::filterMessage(const QByteArray &serverMessage)
{
    if (serverMessage.front() != 'R')
        return serverMessage;
    const int code = readInt32(serverMessage, kPostgresHeaderSize);
    if (code == kAuthOkCode)
        m_state = State::SignedIn;
    // Refuses an authentication method that is weaker (has a lower code) than the one that the
    // server requested on the first connection. If it requested no password then, only SCRAM is
    // allowed.
    if (isPasswordRequest(code) &&
        code < (isPasswordRequest(int(m_initialMethod)) ? int(m_initialMethod) : kAuthScramCode)) {
        m_state = State::Refused;
        return {};
    }
    // The client is offered only plain SCRAM-SHA-256. The variant with channel binding cannot work,
    // because the connection between the client and the relay does not use TLS.
    return code == kAuthScramCode
               ? postgresMessage('R', serverMessage.sliced(kPostgresHeaderSize, 4) +
                                          "SCRAM-SHA-256\0\0"_ba)
               : serverMessage;
}

std::unique_ptr<Relay> postgresRelay(const PostgresHandshake &handshake, int port)
{
    return std::make_unique<Relay>(
        [handshake, port](QTcpSocket *client) { new GuardedConnection(client, handshake, port); });
}

} // namespace das
