#include "probe/svn/svntunnel.h"

#include "probe/svn/svnurl.h"
#include "support/literals.h"

#include <QTcpSocket>

#include <svn_io.h>

#include <algorithm>
#include <cstring>

namespace das {

struct SvnTunnel::Connection {
    ProbeSocket socket;
    qint64 bytesLeft = kMaxSvnConnectionBytes;

    static svn_error_t *readSome(void *baton, char *buffer, apr_size_t *size);
    static svn_error_t *writeAll(void *baton, const char *data, apr_size_t *size);
    static svn_error_t *hasBytes(void *baton, svn_boolean_t *isAvailable);
};

namespace {

constexpr auto kTunnelName = "das";

svn_error_t *toSvnError(const ProbeSocket &socket)
{
    return svn_error_create(SVN_ERR_RA_SVN_IO_ERROR, nullptr,
                            socket.fault(u"Subversion"_s).summary.toUtf8().constData());
}

svn_boolean_t matchesTunnelName(void *, const char *name)
{
    return std::strcmp(name, kTunnelName) == 0 ? TRUE : FALSE;
}

constexpr qsizetype kMaxConnectRequestBytes = qsizetype(16) * 1024;

/// Consumes and accepts an HTTP CONNECT request, as a proxy does. Leaves any other request unread.
/// Returns false if the request is still incomplete.
bool handleConnectRequest(QTcpSocket &client)
{
    const QByteArray requestStart = client.peek(kMaxConnectRequestBytes);
    if (!requestStart.startsWith("CONNECT "))
        return requestStart.size() >= 8;
    const qsizetype headerEnd = requestStart.indexOf("\r\n\r\n");
    if (headerEnd < 0)
        return false;
    client.skip(headerEnd + 4);
    client.write("HTTP/1.1 200 Connection established\r\n\r\n");
    return true;
}

void connectToSvnServer(QTcpSocket *client, const QString &address, int port)
{
    auto *server = new QTcpSocket(client);
    configureRelaySocket(*server);
    QObject::connect(server, &QAbstractSocket::errorOccurred, client,
                     [client] { client->disconnectFromHost(); });
    QObject::connect(server, &QTcpSocket::connected, client, [client, server] {
        auto *readyReadContext = new QObject(server);
        const auto startForwarding = [client, server, readyReadContext] {
            if (!handleConnectRequest(*client))
                return;
            delete readyReadContext;
            forwardSocketData(client, server, kMaxSvnConnectionBytes);
            forwardSocketData(server, client, kMaxSvnConnectionBytes);
        };
        QObject::connect(client, &QTcpSocket::readyRead, readyReadContext, startForwarding);
        startForwarding();
    });
    server->connectToHost(address, quint16(port));
}

} // namespace

/// Implements the read callback of libsvn. A resulting `size` of 0 signals the end of the stream.
svn_error_t *SvnTunnel::Connection::readSome(void *baton, char *buffer, apr_size_t *size)
{
    auto &self = *static_cast<Connection *>(baton);
    const QByteArray bytes =
        self.socket.readSome(std::min<qint64>(qint64(*size), std::max<qint64>(1, self.bytesLeft)));
    *size = apr_size_t(bytes.size());
    self.bytesLeft -= bytes.size();
    if (self.bytesLeft < 0)
        return svn_error_create(SVN_ERR_RA_SVN_MALFORMED_DATA, nullptr, nullptr);
    if (bytes.isEmpty() && self.socket.failure() != SocketFailure::Closed)
        return toSvnError(self.socket);
    std::memcpy(buffer, bytes.constData(), *size);
    return SVN_NO_ERROR;
}

/// Implements the write callback of libsvn. Blocks the SASL mechanisms PLAIN and LOGIN, which
/// libsvn would accept although they expose the password.
// NOLINTNEXTLINE(readability-non-const-parameter): libsvn's signature
svn_error_t *SvnTunnel::Connection::writeAll(void *baton, const char *data, apr_size_t *size)
{
    auto &socket = static_cast<Connection *>(baton)->socket;
    const QByteArray bytes(data, qsizetype(*size));
    if (bytes.startsWith("( PLAIN ") || bytes.startsWith("( LOGIN "))
        return svn_error_create(SVN_ERR_RA_SVN_NO_MECHANISMS, nullptr, nullptr);
    return socket.write(bytes) ? SVN_NO_ERROR : toSvnError(socket);
}

svn_error_t *SvnTunnel::Connection::hasBytes(void *baton, svn_boolean_t *isAvailable)
{
    *isAvailable = static_cast<Connection *>(baton)->socket.hasBytes() ? TRUE : FALSE;
    return SVN_NO_ERROR;
}

SvnTunnel::SvnTunnel(ProbeRun &run, SvnTarget target) : m_run(run), m_target(std::move(target)) {}

SvnTunnel::~SvnTunnel() = default;

QString SvnTunnel::url() const
{
    return u"svn+"_s + QLatin1StringView(kTunnelName) + m_target.url.sliced(3);
}

void SvnTunnel::install(svn_ra_callbacks2_t &callbacks)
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
    auto &self = *static_cast<SvnTunnel *>(tunnel);
    // std::make_unique() cannot be used here, because ProbeSocket can be neither moved nor copied.
    std::unique_ptr<Connection> connection(
        new Connection{{self.m_run, self.m_target.host, self.m_target.port}});
    if (!connection->socket.connectToHost())
        return toSvnError(connection->socket);
    *response = svn_stream_create(connection.get(), pool);
    svn_stream_set_read2(*response, &Connection::readSome, nullptr);
    svn_stream_set_data_available(*response, &Connection::hasBytes);
    *request = svn_stream_create(connection.get(), pool);
    svn_stream_set_write(*request, &Connection::writeAll);
    *close = nullptr;
    *closeBaton = nullptr;
    self.m_connections.push_back(std::move(connection));
    return SVN_NO_ERROR;
}

std::unique_ptr<Relay> startSvnRelay(const QString &address, int port)
{
    return std::make_unique<Relay>(
        [address, port](QTcpSocket *client) { connectToSvnServer(client, address, port); });
}

} // namespace das
