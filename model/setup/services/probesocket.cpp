#include "setup/services/probesocket.h"

#include "base/support/text.h"
#include "setup/services/hostaddress.h"

#include <algorithm>

namespace das {

ProbeSocket::ProbeSocket(ProbeRun &run, QString hostName, int port, bool willUseTls)
    : BlockingSocket(
          std::chrono::milliseconds(run.remainingMs()), [&run] { return run.isCancelled(); },
          willUseTls),
      m_run(run),
      m_host(std::move(hostName)),
      m_port(port)
{
}

bool ProbeSocket::connectToHost()
{
    if (const int tunnelPort = m_run.task().tunnelPort; tunnelPort != 0)
        return connectToAddress(u"127.0.0.1"_s, tunnelPort);
    const Result<QString> resolvedAddress = plannedOrResolvedAddress(m_host, m_run);
    if (!resolvedAddress) {
        setFailure(SocketFailure::NoAddress, resolvedAddress.error().message);
        return false;
    }
    m_address = *resolvedAddress;
    return connectToAddress(m_address, m_port);
}

ProbeError ProbeSocket::fault(const QString &expectedProtocol) const
{
    const QString target = formatHostAndPort(m_host, m_port);
    const QString timeoutText = formatSeconds(m_run.budget());
    const QString unreachableHostHint =
        Text::tr("Check the address %1, the firewall, and whether the host is running")
            .arg(m_address);
    const QString slowServerHint =
        Text::tr("Check the port and the load of the server, or allow more time for the test");
    switch (failure()) {
    case SocketFailure::None:
        return {};
    case SocketFailure::NoAddress:
        return {errorText(),
                Text::tr("Check the spelling, or enter its IP address under Host names"),
                ProbeError::Kind::Unreachable};
    case SocketFailure::Refused:
        return {
            Text::tr("%1 refuses the connection").arg(target),
            Text::tr(
                "Check the port, and whether the server is running and listens on that address"),
            ProbeError::Kind::Unreachable};
    case SocketFailure::Filtered:
        return {Text::tr("%1 did not respond within %2").arg(target, timeoutText),
                unreachableHostHint, ProbeError::Kind::Unreachable};
    case SocketFailure::Unreachable:
        return {Text::tr("%1 cannot be reached: %2").arg(target, errorText()), unreachableHostHint,
                ProbeError::Kind::Unreachable};
    case SocketFailure::Silent:
        return {Text::tr("%1 accepts the connection, but does not respond within %2")
                    .arg(target, timeoutText),
                slowServerHint};
    case SocketFailure::Slow:
        return {Text::tr("%1 is too slow: not finished within %2").arg(target, timeoutText),
                slowServerHint};
    case SocketFailure::Closed:
        return {Text::tr("%1 closes the connection before the %2 handshake")
                    .arg(target, expectedProtocol),
                m_run.task().tunnelPort != 0 ? Text::tr("Read the server's log")
                                             : Text::tr("Check the port, and whether the server "
                                                        "allows connections from this computer")};
    case SocketFailure::Cancelled:
        return {Text::tr("Stopped")};
    case SocketFailure::Other:
        break;
    }
    return {Text::tr("%1: %2").arg(target, errorText()), Text::tr("Check host and port")};
}

QString describeUnexpectedResponse(const QByteArray &bytes, const ProbeRun &run)
{
    static const QMap<QByteArray, QString> protocolByPrefix{{"HTTP/", u"HTTP"_s},
                                                            {"SSH-", u"SSH"_s},
                                                            {"\x15\x03", u"TLS"_s},
                                                            {"\x16\x03", u"TLS"_s},
                                                            {"( success (", u"Subversion"_s}};
    for (auto it = protocolByPrefix.cbegin(); it != protocolByPrefix.cend(); ++it) {
        if (bytes.startsWith(it.key()))
            return Text::tr("it responds with %1").arg(*it);
    }
    const QString responseText =
        run.redacted(QString::fromUtf8(bytes.first(std::min<qsizetype>(60, bytes.size()))));
    const bool isPrintable = std::ranges::all_of(
        responseText, [](QChar c) { return c.isPrint() && c != QChar::ReplacementCharacter; });
    return isPrintable && !responseText.isEmpty() ? Text::tr("response: “%1”").arg(responseText)
                                                  : Text::tr("it uses another protocol");
}

} // namespace das
