#include "setup/services/svn/svntunnel.h"

#include "base/network/directsocket.h"
#include "base/support/literals.h"
#include "setup/services/svn/svnurl.h"

#include <QTcpSocket>

#include <svn_io.h>

#include <algorithm>
#include <cstring>

namespace das {

struct SvnTunnel::Connection {
    ProbeSocket socket;
    qint64 remainingByteQuota = kMaxSvnConnectionBytes;

    static svn_error_t *readSome(void *baton, char *buffer, apr_size_t *size);
    static svn_error_t *writeAll(void *baton, const char *data, apr_size_t *size);
    static svn_error_t *checkDataAvailable(void *baton, svn_boolean_t *isDataAvailable);
};

namespace {

constexpr auto kTunnelSchemeSuffix = "das";

svn_error_t *toSvnError(const ProbeSocket &socket)
{
    return svn_error_create(SVN_ERR_RA_SVN_IO_ERROR, nullptr,
                            socket.fault(u"Subversion"_s).summary.toUtf8().constData());
}

svn_boolean_t matchesTunnelName(void *, const char *name)
{
    return std::strcmp(name, kTunnelSchemeSuffix) == 0 ? TRUE : FALSE;
}

constexpr qsizetype kMaxConnectRequestBytes = qsizetype(16) * 1024;

/// Consumes and accepts an HTTP CONNECT request, as a proxy does. Leaves any other request unread.
/// Returns false if the request is still incomplete.
bool tryConsumeConnectRequest(QTcpSocket &client)
{
    const QByteArray firstRequestBytes = client.peek(kMaxConnectRequestBytes);
    if (!firstRequestBytes.startsWith("CONNECT "))
        return firstRequestBytes.size() >= 8;
    const qsizetype headerEnd = firstRequestBytes.indexOf("\r\n\r\n");
    if (headerEnd < 0)
        return false;
    client.skip(headerEnd + 4);
    client.write("HTTP/1.1 200 Connection established\r\n\r\n");
    return true;
}

void connectToSvnServer(QTcpSocket *client, const QString &address, int port)
{
    auto *server = new Direct<QTcpSocket>(client);
    configureRelaySocket(*server);
    QObject::connect(server, &QAbstractSocket::errorOccurred, client,
                     [client] { client->disconnectFromHost(); });
    QObject::connect(server, &QTcpSocket::connected, client, [client, server] {
        auto *readyReadSignalContext = new QObject(server);
        const auto startForwarding = [client, server, readyReadSignalContext] {
            if (!tryConsumeConnectRequest(*client))
                return;
            delete readyReadSignalContext;
            // NOLINTNEXTLINE(readability-suspicious-call-argument): data flows both ways
            forwardSocketData(client, server, kMaxSvnConnectionBytes);
            forwardSocketData(server, client, kMaxSvnConnectionBytes);
        };
        QObject::connect(client, &QTcpSocket::readyRead, readyReadSignalContext, startForwarding);
        startForwarding();
    });
    server->connectToHost(address, quint16(port));
}

} // namespace

/// Implements the read callback of libsvn. A resulting `size` of 0 signals the end of the stream.
svn_error_t *SvnTunnel::Connection::readSome(void *baton, char *buffer, apr_size_t *size)
{
    auto &tunnelConnection = *static_cast<Connection *>(baton);
    const QByteArray bytes = tunnelConnection.socket.readSome(
        std::min<qint64>(qint64(*size), std::max<qint64>(1, tunnelConnection.remainingByteQuota)));
    *size = apr_size_t(bytes.size());
    tunnelConnection.remainingByteQuota -= bytes.size();
    if (tunnelConnection.remainingByteQuota < 0)
        return svn_error_create(SVN_ERR_RA_SVN_MALFORMED_DATA, nullptr, nullptr);
    if (bytes.isEmpty() && tunnelConnection.socket.failure() != SocketFailure::Closed)
        return toSvnError(tunnelConnection.socket);
    std::memcpy(buffer, bytes.constData(), *size);
    return SVN_NO_ERROR;
}

/// Implements the write callback of libsvn. Refuses to send a sign-in with the SASL mechanism PLAIN
/// or LOGIN, because both expose the password and libsvn itself would allow them.
// NOLINTNEXTLINE(readability-non-const-parameter): libsvn's signature
svn_error_t *SvnTunnel::Connection::writeAll(void *baton, const char *data, apr_size_t *size)
{
    auto &socket = static_cast<Connection *>(baton)->socket;
    const QByteArray bytes(data, qsizetype(*size));
    if (bytes.startsWith("( PLAIN ") || bytes.startsWith("( LOGIN "))
        return svn_error_create(SVN_ERR_RA_SVN_NO_MECHANISMS, nullptr, nullptr);
    return socket.write(bytes) ? SVN_NO_ERROR : toSvnError(socket);
}

svn_error_t *SvnTunnel::Connection::checkDataAvailable(void *baton, svn_boolean_t *isDataAvailable)
{
    *isDataAvailable = static_cast<Connection *>(baton)->socket.hasBytes() ? TRUE : FALSE;
    return SVN_NO_ERROR;
}

SvnTunnel::SvnTunnel(ProbeRun &run, SvnTarget target) : m_run(run), m_target(std::move(target)) {}

SvnTunnel::~SvnTunnel() = default;

QString SvnTunnel::url() const
{
    return u"svn+"_s + QLatin1StringView(kTunnelSchemeSuffix) + m_target.url.sliced(3);
}

void SvnTunnel::registerCallbacks(svn_ra_callbacks2_t &callbacks)
{
    callbacks.check_tunnel_func = matchesTunnelName;
    callbacks.open_tunnel_func = &SvnTunnel::open;
    callbacks.tunnel_baton = this;
}

svn_error_t *SvnTunnel::open(svn_stream_t **request, svn_stream_t **response,
                             svn_ra_close_tunnel_func_t *close, void **closeBaton, void *tunnel,
                             const char * /*name*/, const char * /*user*/, const char * /*host*/,
                             int /*port*/, svn_cancel_func_t /*cancel*/, void * /*cancelBaton*/,
                             apr_pool_t *pool)
{
    auto &svnTunnel = *static_cast<SvnTunnel *>(tunnel);
    // std::make_unique() cannot be used here, because ProbeSocket can be neither moved nor copied.
    std::unique_ptr<Connection> connection(
        new Connection{{svnTunnel.m_run, svnTunnel.m_target.host, svnTunnel.m_target.port}});
    if (!connection->socket.connectToHost())
        return toSvnError(connection->socket);
    *response = svn_stream_create(connection.get(), pool);
    svn_stream_set_read2(*response, &Connection::readSome, nullptr);
    svn_stream_set_data_available(*response, &Connection::checkDataAvailable);
    *request = svn_stream_create(connection.get(), pool);
    svn_stream_set_write(*request, &Connection::writeAll);
    *close = nullptr;
    *closeBaton = nullptr;
    svnTunnel.m_connections.push_back(std::move(connection));
    return SVN_NO_ERROR;
}

std::unique_ptr<Relay> startSvnRelay(const QString &address, int port)
{
    return std::make_unique<Relay>(
        [address, port](QTcpSocket *client) { connectToSvnServer(client, address, port); });
}

} // namespace das
