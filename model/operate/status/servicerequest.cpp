#include "operate/status/servicerequest.h"

#include "base/support/text.h"

namespace das {

namespace {

using namespace std::chrono_literals;

/// The time in which a busy host must start Bash and try to connect.
constexpr std::chrono::seconds kTunnelTimeLimit = 15s;
constexpr std::chrono::seconds kResponseTimeLimit = 4s;
/// A request that its owner keeps ends after this time, because its server may have vanished.
constexpr std::chrono::seconds kRequestLifetime = 5min;

} // namespace

ServiceRequest::ServiceRequest(const Ping &ping, const QString &host, int port,
                               const QStringList &bashCommandLine)
{
    ProbeTask task;
    if (!bashCommandLine.isEmpty())
        task.tunnelPort = m_tunnel.emplace(bashCommandLine, host, port).port();
    m_result = std::async(std::launch::async, [this, task, ping, host, port] {
        ProbeRun run(task, kRequestLifetime, {}, [this] { return m_isCancelled.load(); });
        ProbeError error = ping(run, host, port);
        if (run.remainingMs() == 0)
            error.kind = ProbeError::Kind::Unreachable;
        return error;
    });
}

std::optional<ProbeError> ServiceRequest::waitForResult(const CancelCheck &isCancelled) const
{
    if (m_tunnel) {
        ProbeRun({}, kTunnelTimeLimit, {}, isCancelled).waitUntil([this](int timeoutMs) {
            QThread::msleep(ulong(timeoutMs));
            return m_tunnel->status().state != Tunnel::Status::Pending;
        });
        const Tunnel::Status status = m_tunnel->status();
        if (status.state == Tunnel::Status::Failed)
            return ProbeError{status.reason, {}, ProbeError::Kind::Unreachable};
        if (status.state != Tunnel::Status::Open)
            return std::nullopt;
    }
    const ProbeRun wait({}, kResponseTimeLimit, {}, isCancelled);
    if (wait.waitUntil([this](int timeoutMs) {
            return m_result.wait_for(std::chrono::milliseconds(timeoutMs)) ==
                   std::future_status::ready;
        }))
        return m_result.get();
    if (wait.isCancelled())
        return std::nullopt;
    return ProbeError{Text::tr("No response within %1").arg(formatSeconds(kResponseTimeLimit)),
                      {},
                      ProbeError::Kind::Unreachable};
}

bool ServiceRequest::isWaiting() const
{
    return (!m_tunnel || m_tunnel->status().state == Tunnel::Status::Open) &&
           m_result.wait_for(0s) != std::future_status::ready;
}

} // namespace das
