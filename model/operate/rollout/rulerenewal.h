#pragma once

#include "operate/status/hostclient.h"

#include <atomic>
#include <chrono>
#include <thread>

namespace das {

/// While this object exists, its thread keeps the firewall rule for the closed event ports of one
/// node from expiring, however long the run waits for other nodes or for the user.
class RuleRenewal {
public:
    /// `hosts` must outlive the object.
    RuleRenewal(HostClient &hosts, const QString &node);

    /// Returns true if the rule has been missing, or was not renewed in time.
    bool hasLapsed() const;

private:
    /// Unlike the steady clock, this one also advances while the computer sleeps.
    using Clock = std::chrono::system_clock;

    void renewUntil(const std::stop_token &stop);

    const QString m_node;
    const HostClient::PreparedCommand m_renew;
    std::atomic<Clock::time_point> m_renewedAt = Clock::now();
    std::atomic<bool> m_hasLapsed = false;
    std::jthread m_thread;
};

} // namespace das
