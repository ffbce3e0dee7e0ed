#pragma once

/// \file
/// Declares the TCP and TLS connection to a running server. It verifies the server's
/// certificate, so that the administrator's password is never sent to an unknown server.

#include "base/network/blockingsocket.h"
#include "operate/status/clusterstate.h"

#include <QStringList>

namespace das {

/// The result of an operation on a node: either a value, or a NodeFailure with the cause and advice
/// for the user.
template <typename T = void>
using NodeResult = std::expected<T, NodeFailure>;

/// Describes how to reach a node's server, and how to recognize it.
struct ServerIdentity {
    QString address;
    /// The certificate in the node's keystore, in DER encoding. Empty if it is unknown.
    QByteArray certificate = {};
    /// The server's host names and addresses. A certificate is also accepted if this computer
    /// trusts it for one of these names.
    QStringList names = {};
};

/// A connection for one short exchange, whose failures have advice about the node. Its functions
/// fail when `timeLimit` has passed since its creation, or when the constructor's `isCancelled`
/// callback returns true.
class ServerConnection {
public:
    static constexpr std::chrono::seconds kDefaultTimeLimit{30};

    ServerConnection(ServerIdentity server, int port, CancelCheck isCancelled,
                     std::chrono::seconds timeLimit = kDefaultTimeLimit);
    ~ServerConnection();
    Q_DISABLE_COPY_MOVE(ServerConnection)

    /// Connects without encryption. Fails if the server refuses the connection or cannot be
    /// reached.
    NodeResult<> open();
    /// Connects with TLS. Fails if the connection or the handshake fails. Also fails, before any
    /// data is sent, if the server's certificate does not match the ServerIdentity.
    NodeResult<> openEncrypted();

    /// Sends `bytes`. If that fails, the next read reports the failure.
    void write(const QByteArray &bytes);
    /// Reads exactly `size` bytes. Fails if they do not arrive, or if `size` is negative or more
    /// than a megabyte.
    NodeResult<QByteArray> read(qint64 size);
    /// Reads until the server closes the connection. Fails if the server sends nothing, sends a
    /// megabyte or more, or keeps the connection open.
    NodeResult<QByteArray> readToEnd();

    /// Returns "ADDRESS:PORT".
    QString endpoint() const;
    /// Returns the failure for a response that does not follow the protocol.
    NodeFailure unexpectedResponseFailure() const;

private:
    NodeResult<> checkCertificate() const;
    NodeFailure noResponseFailure() const;

    ServerIdentity m_server;
    int m_port;
    std::chrono::seconds m_timeLimit;
    BlockingSocket m_socket;
};

} // namespace das
