#pragma once

/// \file
/// Declares the TCP and TLS connection that is used to send a test event to a server. It verifies
/// the server's certificate, so that the administrator's password is never sent to an unknown
/// server.

#include "cluster/clusterstate.h"
#include "support/progresscallbacks.h"

#include <QDeadlineTimer>
#include <QSslSocket>

namespace das {

/// The result of an operation on a node: either a value, or a NodeFailure with the cause and advice
/// for the user.
template <typename T = void>
using NodeResult = tl::expected<T, NodeFailure>;

/// Describes how to reach a node's server, and how to recognize it.
struct ServerIdentity {
    QString address;
    /// The certificate in the node's keystore, in DER encoding. Empty if it is unknown.
    QByteArray certificate = {};
    /// The server's host names and addresses. A certificate is also accepted if this computer
    /// trusts it for one of these names.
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
    NodeFailure unexpectedResponseFailure() const;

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
