#include "operate/status/tunnel.h"

#include "base/support/oneline.h"
#include "base/support/shellquote.h"
#include "base/support/text.h"
#include "operate/status/logging.h"

#include <QProcess>
#include <QTcpSocket>

namespace das {

namespace {

/// Connects to %1 within %2 seconds, and copies the data in both directions until either side
/// closes. The markers separate the data from the messages of a login shell.
constexpr QLatin1StringView kTunnelScript{R"sh({
LC_ALL=C
exec 2>&1 4<&0
echo das-setup-connecting
{ sleep %2 && kill $$; } >/dev/null 2>&1 4<&- &
exec 3<>%1 || { kill $!; exit; }
exec 2>/dev/null
kill $!
echo das-setup-connected
{ cat <&4 >&3 && kill $$; } >/dev/null &
exec cat <&3
}
)sh"};
constexpr QByteArrayView kConnectingMarker = "das-setup-connecting\n";
constexpr QByteArrayView kConnectedMarker = "das-setup-connected\n";
constexpr qsizetype kMaxTunnelBytes = qsizetype(4) * 1024 * 1024;

QByteArray tunnelScript(const QString &host, int port)
{
    // TCP tries again after one and three seconds. A resolver asks its next name server after five.
    const int seconds = QHostAddress(host).isNull() ? 7 : 4;
    const QString device = u"/dev/tcp/%1/%2"_s.arg(host, QString::number(port));
    return kTunnelScript.arg(shellQuoted(device), QString::number(seconds)).toUtf8();
}

} // namespace

/// The process of ssh that carries the data of one client. It ends together with that client.
class Tunnel::Connection : public QProcess {
public:
    Connection(Tunnel &tunnel, QTcpSocket *client)
        : QProcess(client),
          m_tunnel(tunnel),
          m_client(client)
    {
        setStandardErrorFile(nullDevice());
        connect(client, &QTcpSocket::readyRead, this, [this] { forwardToServer(); });
        connect(this, &QProcess::readyRead, this, [this] { forwardToClient(); });
        connect(this, &QProcess::finished, this, [this] { end(); });
        connect(this, &QProcess::errorOccurred, this, [this](ProcessError error) {
            if (error == FailedToStart)
                end();
        });
    }
    ~Connection() override
    {
        disconnect(this);
        kill();
        waitForFinished();
    }
    Q_DISABLE_COPY_MOVE(Connection)

private:
    void forwardToServer()
    {
        if (m_isConnected && state() == Running && m_client->isOpen())
            write(m_client->readAll());
    }

    void forwardToClient()
    {
        m_receivedByteCount += bytesAvailable();
        if (m_receivedByteCount > kMaxTunnelBytes)
            return kill();
        m_output += readAll();
        if (!m_isConnected) {
            const qsizetype marker = m_output.indexOf(kConnectedMarker);
            if (marker < 0)
                return;
            m_isConnected = true;
            m_output.remove(0, marker + kConnectedMarker.size());
            m_tunnel.recordFirstStatus({Status::Open});
            forwardToServer();
        }
        if (m_client->state() == QAbstractSocket::ConnectedState)
            m_client->write(std::exchange(m_output, {}));
    }

    /// Returns why the process has ended without a connection.
    Status failure() const
    {
        constexpr qsizetype kMaxMessageLength = 100;
        const qsizetype marker = m_output.indexOf(kConnectingMarker);
        // A Bash that was built without network support looks for a file of that name.
        if (marker < 0 || m_output.indexOf("No such file", marker) >= 0)
            return {Status::Unavailable};
        const QString message = QString::fromUtf8(m_output.sliced(marker)).section(u'\n', 1, 1);
        if (message.isEmpty())
            return {Status::Failed, Text::tr("The connection has timed out")};
        return {Status::Failed, oneLine(message.section(u": "_s, -1).left(kMaxMessageLength))};
    }

    void end()
    {
        if (!m_isConnected)
            m_tunnel.recordFirstStatus(failure());
        m_client->disconnectFromHost();
    }

    Tunnel &m_tunnel;
    QTcpSocket *m_client;
    QByteArray m_output;
    qint64 m_receivedByteCount = 0;
    bool m_isConnected = false;
};

Tunnel::Tunnel(const QStringList &bashCommandLine, const QString &host, int port)
    : m_relay([this, bashCommandLine, host, port](QTcpSocket *client) {
          if (const Status::State state = status().state;
              state == Status::Failed || state == Status::Unavailable)
              return client->abort();
          auto *connection = new Connection(*this, client);
          startLoggedProcess(lcStatus(), *connection, bashCommandLine.first(),
                             bashCommandLine.sliced(1));
          connection->write(tunnelScript(host, port));
      })
{
}

Tunnel::Status Tunnel::status() const
{
    const QMutexLocker lock(&m_mutex);
    return m_status;
}

void Tunnel::recordFirstStatus(const Status &status)
{
    const QMutexLocker lock(&m_mutex);
    if (m_status.state == Status::Pending)
        m_status = status;
}

} // namespace das
