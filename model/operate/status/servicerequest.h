#pragma once

#include "operate/status/tunnel.h"
#include "setup/services/probe.h"

#include <atomic>
#include <future>
#include <optional>

namespace das {

/// A function like those of services/pings.h.
using Ping = std::function<ProbeError(ProbeRun &run, const QString &host, int port)>;

/// One ping of one server, which runs in a thread of its own. Destroying the object cancels it.
class ServiceRequest {
public:
    /// Starts the ping from the host of `bashCommandLine`, or from this computer if that is empty.
    ServiceRequest(const Ping &ping, const QString &host, int port,
                   const QStringList &bashCommandLine);
    ~ServiceRequest() { m_isCancelled = true; }
    Q_DISABLE_COPY_MOVE(ServiceRequest)

    /// Waits a few seconds for the result of the ping, and may be called again later. A server that
    /// is silent for that long is ProbeError::Kind::Unreachable. Returns std::nullopt if the host
    /// could not try to connect, or if `isCancelled` has returned true.
    std::optional<ProbeError> waitForResult(const CancelCheck &isCancelled) const;
    /// Returns true if the ping still waits for the server.
    bool isWaiting() const;

private:
    std::atomic<bool> m_isCancelled = false;
    std::optional<Tunnel> m_tunnel;
    /// The result of the ping. Destroying this future waits for the thread that runs the ping.
    std::shared_future<ProbeError> m_result;
};

} // namespace das
