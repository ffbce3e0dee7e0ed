#pragma once

/// \file
/// The connection over which the test event reaches a server. It is the only place that decides
/// whether a server may receive the administrator's password.

#include "cluster/clusterstate.h"
#include "support/progresscallbacks.h"

#include <QDeadlineTimer>
#include <QSslSocket>

namespace das {

/// Holds a value, or the cause of a failure with its remedy.
template <typename T = void>
using NodeResult = tl::expected<T, NodeFailure>;

/// Describes how to reach a node's server, and how to recognize it.
struct ServerIdentity {
    QString address;
    /// The certificate in the node's keystore, in DER encoding. Empty if it is unknown.
    QByteArray certificate = {};
    /// The server may also present a certificate that this computer trusts for one of these names.
    QStringList names = {};
};

/// A blocking TCP connection for one short exchange. Its functions fail once the connection is half
/// a minute old, or when `isCancelled` returns true.
class ServerConnection {
public:
    ServerConnection(ServerIdentity server, int port, CancelCheck isCancelled);
    ~ServerConnection();
    Q_DISABLE_COPY_MOVE(ServerConnection)

    /// Connects without encryption.
    NodeResult<> open();
    /// Connects with TLS. Fails, without sending any data, if the server's certificate is not one
    /// that the ServerIdentity allows.
    NodeResult<> openEncrypted();

    /// Queues `bytes` for sending. They are sent during the next read.
    void write(const QByteArray &bytes);
    /// Reads exactly `size` bytes.
    NodeResult<QByteArray> read(qint64 size);
    /// Reads until the server closes the connection. Fails if it sends more than a megabyte.
    NodeResult<QByteArray> readToEnd();

    /// Returns "ADDRESS:PORT".
    QString endpoint() const;
    /// Returns the failure for a response that does not follow the protocol.
    NodeFailure unexpectedResponse() const;

private:
    /// Waits until `isDone` returns true. Returns false if the connection ends, the time limit
    /// passes or the user cancels first.
    bool waitUntil(const std::function<bool()> &isDone);
    NodeResult<> checkCertificate() const;
    NodeFailure noResponseFailure() const;

    ServerIdentity m_server;
    int m_port;
    CancelCheck m_isCancelled;
    QDeadlineTimer m_deadline;
    QSslSocket m_socket;
};

} // namespace das
