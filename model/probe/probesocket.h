#pragma once

#include "probe/probe.h"
#include "support/result.h"

#include <memory>

class QTcpSocket;

namespace das {

/// Why a connection came to nothing. Probes of every protocol say it in the same words.
enum class SocketFailure : quint8 {
    None,
    NoAddress,   ///< the name does not resolve
    Refused,     ///< nothing listens on the port
    Filtered,    ///< no answer at all: a firewall drops the packets, or the host is down
    Unreachable, ///< no route
    Silent,      ///< the connection stands, and not one byte came
    Slow,        ///< bytes come, too slowly for the budget
    Closed,      ///< the other side closed the connection
    Cancelled,
    Other,
};

/// A blocking TCP connection that keeps to the budget of its run.
class ProbeSocket {
public:
    /// `mayEncrypt`: startTls() will be asked for.
    ProbeSocket(ProbeRun &run, QString host, int port, bool mayEncrypt = false);
    ~ProbeSocket();
    Q_DISABLE_COPY_MOVE(ProbeSocket)

    /// Connects; afterwards failure() says what went wrong, if anything did.
    bool connectToHost();
    /// Goes on encrypted, whatever certificate the other side has.
    bool startTls();
    /// "TLSv1.3"; empty where it is not encrypted.
    QString tlsVersion() const;
    bool write(const QByteArray &bytes);
    /// Exactly `size` bytes; shorter only if failure() says why.
    QByteArray read(qsizetype size);
    /// What comes up to and with `end`, at most `limit` bytes; shorter only if failure() says why.
    QByteArray readUntil(const QByteArray &end, qsizetype limit);

    /// What is there, at least one byte and at most `limit`; empty only if failure() says why.
    QByteArray readSome(qsizetype limit);
    /// Whether readSome() would return at once.
    bool hasBytes();

    SocketFailure failure() const { return m_failure; }
    /// That failure in words. `protocol`: what was expected there ("ZooKeeper").
    ProbeFault fault(const QString &protocol) const;
    /// The address that the host's name stood for.
    QString address() const { return m_address; }

private:
    bool waitForBytes();
    /// `waitFor` is one of the socket's own; an error of that ends the wait.
    bool waitUntil(const std::function<bool()> &isDone, const std::function<bool(int ms)> &waitFor,
                   SocketFailure whenLate);
    void fail(SocketFailure failure);

    ProbeRun &m_run;
    QString m_host;
    int m_port = 0;
    QString m_address;
    QString m_reason;
    bool m_gotBytes = false;
    SocketFailure m_failure = SocketFailure::None;
    std::unique_ptr<QTcpSocket> m_socket;
};

/// "It said: HTTP/1.1 400 Bad Request", for bytes that are no answer in the expected protocol;
/// names HTTP, TLS, SSH and databases where the bytes are theirs.
QString protocolOf(const QByteArray &bytes, const ProbeRun &run);

} // namespace das
