#pragma once

/// \file
/// Provides the TCP socket with which the connection tests contact servers, and the error messages
/// for network failures that all of them share.

#include "probe/probe.h"
#include "support/result.h"

#include <memory>
#include <optional>

class QTcpSocket;

namespace das {

/// The reason why a ProbeSocket operation failed, independent of the protocol.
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
};

/// A blocking TCP client. All calls give up when the connection test times out. After a failed
/// call, failure() returns the error code and fault() returns the error message.
class ProbeSocket {
public:
    /// `willUseTls` must be true if startTls() will be called.
    ProbeSocket(ProbeRun &run, QString host, int port, bool willUseTls = false);
    ~ProbeSocket();
    Q_DISABLE_COPY_MOVE(ProbeSocket)

    /// Resolves the host and connects to it. Returns false on failure.
    bool connectToHost();
    /// Performs a TLS handshake. The server's certificate is verified only if `requirements` are
    /// given. Returns false on failure.
    bool startTls(const std::optional<CertificateRequirements> &requirements);
    /// Returns why startTls() rejected the server's certificate, or an empty string if it did not.
    QString certificateProblem() const { return m_certificateProblem; }
    /// Returns the server's certificate in DER encoding. Call it after startTls() has succeeded.
    QByteArray peerCertificate() const;
    /// Returns the TLS version, such as "TLSv1.3", or an empty string if TLS is not used.
    QString tlsVersion() const;
    /// Sends `bytes` and waits until they are written. Returns false on failure.
    bool write(const QByteArray &bytes);
    /// Reads exactly `size` bytes. Returns fewer only on failure.
    QByteArray read(qsizetype size);
    /// Reads up to and including `terminator`, but at most `maxBytes` bytes. Stops earlier on
    /// failure.
    QByteArray readUntil(const QByteArray &terminator, qsizetype maxBytes);

    /// Waits for data and reads at most `maxBytes` bytes. Returns an empty array only on failure.
    QByteArray readSome(qsizetype maxBytes);
    /// Returns whether data can be read without blocking.
    bool hasBytes();

    SocketFailure failure() const { return m_failure; }
    /// Returns the error message and hint for the last failed call. `expectedProtocol` is the name
    /// of the expected protocol, such as "ZooKeeper".
    ProbeError fault(const QString &expectedProtocol) const;
    /// Returns the IP address that the host name resolved to in connectToHost().
    QString address() const { return m_address; }

private:
    bool waitForBytes();
    /// Calls `waitOnce` repeatedly until `isDone` returns true. On a socket error or a timeout,
    /// records the failure and returns false.
    bool waitUntil(const std::function<bool()> &isDone,
                   const std::function<bool(int timeoutMs)> &waitOnce,
                   SocketFailure timeoutFailure);
    void fail(SocketFailure failure);

    ProbeRun &m_run;
    QString m_host;
    int m_port = 0;
    QString m_address;
    QString m_errorText;
    QString m_certificateProblem;
    bool m_hasReceivedData = false;
    SocketFailure m_failure = SocketFailure::None;
    std::unique_ptr<QTcpSocket> m_socket;
};

/// Describes an unexpected server response for an error message. Recognises HTTP, TLS, SSH and
/// Subversion. For other printable responses, quotes the first bytes.
QString describeUnexpectedResponse(const QByteArray &bytes, const ProbeRun &run);

} // namespace das
