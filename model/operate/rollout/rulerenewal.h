#pragma once

#include "operate/status/hostclient.h"

#include <thread>

namespace das {

/// Starts a thread that keeps the firewall rule for the closed event ports of `node` from expiring,
/// however long the run waits for other nodes or for the user. Destroying the result ends it.
/// `hosts` must outlive the result.
[[nodiscard]] std::jthread startRuleRenewal(HostClient &hosts, const QString &node);

} // namespace das
