#pragma once

/// \file
/// Provides the TCP and TLS client with which the connection tests and the test event contact
/// servers. It reports failures as codes, because its callers give different advice for them.

#include "base/support/progresscallbacks.h"

#include <QByteArray>
#include <QDeadlineTimer>
#include <QEventLoop>
#include <QList>
#include <QString>

#include <chrono>
#include <memory>
#include <optional>

class QSslCertificate;
class QTcpSocket;

namespace das {

/// The reason why a BlockingSocket operation failed, independent of the protocol.
enum class SocketFailure : quint8 {
    None,
    NoAddress,   ///< The host name does not resolve to an IPv4 address.
    Refused,     ///< Nothing listens on the port.
    Filtered,    ///< Connecting timed out: a firewall drops the packets, or the host is down.
    Unreachable, ///< There is no route to the host.
    Silent,      ///< The server accepted the connection but sent no data in time.
    Slow,        ///< The data transfer did not finish within the time budget.
    Closed,      ///< The server closed the connection.
    Cancelled,
    Other,
};

/// The conditions under which a TLS client accepts the certificate of a server.
struct CertificateRequirements {
    /// The trusted certificates in DER encoding. If the list is empty, the certificate authorities
    /// of this computer are trusted.
    QList<QByteArray> trustedCertificates;
    /// True if the certificate must have been issued for the host name of the server.
    bool checksHostName = true;
    QString hostName = {}; ///< The host name of the server.
};

/// A blocking TCP client with one time limit for all of its calls. After a failed call, failure()
/// returns the reason. The calling thread processes its events while a call waits.
class BlockingSocket {
public:
    /// Creates a socket whose calls fail when `timeLimit` has passed from now, or when
    /// `isCancelled` returns true. `willUseTls` must be true if startTls() will be called.
    BlockingSocket(std::chrono::milliseconds timeLimit, CancelCheck isCancelled, bool willUseTls);
    ~BlockingSocket();
    Q_DISABLE_COPY_MOVE(BlockingSocket)

    /// Connects to the server directly, without a proxy. Returns false on failure.
    bool connectToAddress(const QString &address, int port);
    /// Sends the remaining data and ends the connection, which takes at most a second. Without this
    /// call, the destructor drops the connection.
    void close();
    bool isConnected() const;

    /// Performs a TLS handshake. The server's certificate is verified only if `requirements` are
    /// given. Returns false on failure.
    bool startTls(const std::optional<CertificateRequirements> &requirements);
    /// Returns why startTls() rejected the server's certificate, or an empty string if it did not.
    QString certificateProblem() const { return m_certificateProblem; }
    /// Returns the server's certificate in DER encoding. Call it after startTls() has succeeded.
    QByteArray peerCertificate() const;
    /// Returns the server's certificate, followed by those of its issuers that the server has sent.
    /// Call it after startTls() has succeeded.
    QList<QSslCertificate> peerCertificateChain() const;
    /// Returns the TLS version, such as "TLSv1.3", or an empty string if TLS is not used.
    QString tlsVersion() const;

    /// Sends `bytes` and waits until they are written. Returns false on failure. A connection that
    /// the server has closed is reported only by the next read, so that its last response is kept.
    bool write(const QByteArray &bytes);
    /// Reads exactly `size` bytes. Returns fewer only on failure, which includes that the server
    /// closes the connection.
    QByteArray read(qsizetype size);
    /// Reads up to and including `terminator`, but at most `maxBytes` bytes. Stops earlier on
    /// failure.
    QByteArray readUntil(const QByteArray &terminator, qsizetype maxBytes);
    /// Waits for data and reads at most `maxBytes` bytes. Returns an empty array only on failure.
    QByteArray readSome(qsizetype maxBytes);
    /// Returns whether data can be read without blocking.
    bool hasBytes();

    SocketFailure failure() const { return m_failure; }
    /// Returns the description of the error that ended the connection. It is empty if a call failed
    /// only because of the time limit or a cancellation.
    QString errorText() const { return m_errorText; }

protected:
    void setFailure(SocketFailure failure, const QString &text = {});

private:
    bool mustStop() const { return m_deadline.hasExpired() || m_isCancelled(); }
    bool waitForBytes();
    /// Waits until `isDone` returns true. If the connection ends or the time limit passes first,
    /// records the failure and returns false.
    bool waitUntil(const std::function<bool()> &isDone, SocketFailure timeoutFailure);

    QDeadlineTimer m_deadline;
    CancelCheck m_isCancelled;
    QString m_errorText;
    QString m_certificateProblem;
    bool m_hasReceivedData = false;
    SocketFailure m_failure = SocketFailure::None;
    QEventLoop m_eventLoop;
    std::unique_ptr<QTcpSocket> m_socket;
};

} // namespace das
