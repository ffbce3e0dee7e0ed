#pragma once

/// \file
/// Provides the socket with which the connection tests contact servers, and the error messages for
/// network failures that all of them share.

#include "base/network/blockingsocket.h"
#include "base/support/result.h"
#include "setup/services/probe.h"

namespace das {

/// A BlockingSocket for a connection test. It resolves the host as the nodes will, and its calls
/// give up when the test times out. After a failed call, fault() returns the error message.
class ProbeSocket : public BlockingSocket {
public:
    /// `willUseTls` must be true if startTls() will be called.
    ProbeSocket(ProbeRun &run, QString hostName, int port, bool willUseTls = false);

    /// Resolves the host and connects to it. Returns false on failure.
    bool connectToHost();
    /// Returns the error message and hint for the last failed call. `expectedProtocol` is the name
    /// of the expected protocol, such as "ZooKeeper".
    ProbeError fault(const QString &expectedProtocol) const;
    QString host() const { return m_host; }
    /// Returns the IP address that the host name resolved to in connectToHost().
    QString address() const { return m_address; }

private:
    ProbeRun &m_run;
    QString m_host;
    int m_port = 0;
    QString m_address;
};

/// Describes an unexpected server response for an error message. Recognises HTTP, TLS, SSH and
/// Subversion. For other printable responses, quotes the first bytes.
QString describeUnexpectedResponse(const QByteArray &bytes, const ProbeRun &run);

} // namespace das
