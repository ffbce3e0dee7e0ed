#include "probe/postgresql/postgresrelay.h"

#include <QSslSocket>
#include <QTimer>
#include <QtEndian>

namespace das {

namespace {

/// More than this is no answer to any of our questions.
constexpr qint64 kMaxBytes = qint64(256) * 1024 * 1024;
/// No message before the end of a sign-in is anywhere near this long.
constexpr qsizetype kMaxRelayedPacketLength = 16 * 1024;

constexpr int kFree = int(PostgresSignIn::Free);
constexpr int kScram = int(PostgresSignIn::Scram);

bool asksForPassword(int code)
{
    return code == int(PostgresSignIn::ClearText) || code == int(PostgresSignIn::Md5) ||
           code == kScram;
}

int numberAt(const QByteArray &bytes, qsizetype at)
{
    return bytes.size() < at + 4 ? 0 : qFromBigEndian<qint32>(bytes.constData() + at);
}

QByteArray message(char type, const QByteArray &body)
{
    QByteArray length(4, '\0');
    qToBigEndian(qint32(body.size() + 4), length.data());
    return type + length + body;
}

/// Once all that is on its way to the client has been written.
void refuse(QTcpSocket *client)
{
    QTimer::singleShot(0, client, [client] {
        if (client->state() != QAbstractSocket::ConnectedState)
            return;
        client->write(message('E', "SFATAL\0C28000\0M"_ba + kWeakerSignIn + "\0\0"_ba));
        client->disconnectFromHost();
    });
}

/// The way of one client.
class GuardedConnection : public QObject {
public:
    GuardedConnection(QTcpSocket *client, PostgresHandshake handshake, int port)
        : QObject(client),
          m_client(client),
          m_handshake(std::move(handshake))
    {
        prepareForJoin(m_server);
        m_server.setPeerVerifyMode(QSslSocket::VerifyNone);
        connect(&m_server, &QAbstractSocket::errorOccurred, client,
                [client] { client->disconnectFromHost(); });
        if (m_handshake.tlsVersion.isEmpty()) {
            connect(&m_server, &QSslSocket::connected, this, &GuardedConnection::listen);
        } else {
            connect(&m_server, &QSslSocket::connected, this,
                    [this] { m_server.write(tlsRequest()); });
            connect(&m_server, &QSslSocket::readyRead, this, &GuardedConnection::encrypt,
                    Qt::SingleShotConnection);
            connect(&m_server, &QSslSocket::encrypted, this, &GuardedConnection::listen);
        }
        m_server.connectToHost(m_handshake.address, quint16(port));
    }

private:
    void encrypt()
    {
        if (m_server.read(1) == "S")
            m_server.startClientEncryption();
        else
            refuse(m_client); // at first it did encrypt
    }

    void listen()
    {
        connect(m_client, &QTcpSocket::readyRead, this, &GuardedConnection::begin);
        begin();
    }

    /// Waits for the first packet, which holds names and values, each with a NUL behind it; a
    /// question for encryption before it has none.
    void begin()
    {
        constexpr qsizetype kHead = 8;
        if (numberAt(m_client->peek(kHead), 0) == kHead) {
            m_client->skip(kHead);
            m_client->write("N");
        }
        const QByteArray packet = m_client->peek(kMaxRelayedPacketLength);
        if (packet.size() < kHead || packet.size() < numberAt(packet, 0))
            return;
        disconnect(m_client, &QTcpSocket::readyRead, this, &GuardedConnection::begin);
        const QList<QByteArray> fields = packet.sliced(kHead).split('\0');
        const QString user = QString::fromUtf8(fields.value(fields.indexOf("user") + 1));
        joinSockets(m_client, &m_server, kMaxBytes);
        joinSockets(&m_server, m_client, kMaxBytes,
                    [this, guard = std::make_shared<PostgresGuard>(m_handshake.signIns.value(
                               user, PostgresSignIn::Scram))](const QByteArray &bytes) {
                        const QByteArray passed = guard->pass(bytes);
                        if (guard->hasRefused())
                            refuse(m_client);
                        return passed;
                    });
    }

    QTcpSocket *m_client;
    PostgresHandshake m_handshake;
    QSslSocket m_server;
};

} // namespace

QByteArray PostgresGuard::pass(const QByteArray &bytes)
{
    m_waiting += bytes;
    QByteArray passed;
    while (m_state == State::SigningIn && m_waiting.size() >= kPostgresHeader) {
        const qsizetype length = 1 + qsizetype(numberAt(m_waiting, 1));
        if (length < kPostgresHeader || length > kMaxRelayedPacketLength)
            m_state = State::Refused;
        else if (m_waiting.size() < length)
            return passed;
        else
            passed += passRequest(m_waiting.first(length));
        m_waiting.remove(0, length);
    }
    if (m_state == State::SignedIn)
        passed += std::exchange(m_waiting, {});
    return passed;
}

QByteArray PostgresGuard::passRequest(const QByteArray &answer)
{
    if (answer.front() != 'R')
        return answer;
    const int code = numberAt(answer, kPostgresHeader);
    if (code == kFree)
        m_state = State::SignedIn;
    // The codes grow with the strength. Who asked for no password at first gets none readable.
    if (asksForPassword(code) && code < (asksForPassword(int(m_first)) ? int(m_first) : kScram)) {
        m_state = State::Refused;
        return {};
    }
    // The form that is bound to the encryption is left out: the client knows of none.
    return code == kScram ? message('R', answer.sliced(kPostgresHeader, 4) + "SCRAM-SHA-256\0\0"_ba)
                          : answer;
}

std::unique_ptr<Relay> postgresRelay(const PostgresHandshake &handshake, int port)
{
    return std::make_unique<Relay>(
        [handshake, port](QTcpSocket *client) { new GuardedConnection(client, handshake, port); });
}

} // namespace das
