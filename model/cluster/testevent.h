#pragma once

/// \file
/// Sends a test event through a running cluster and reads it back. `das-setup status --event` and
/// the Cluster page call sendTestEvent(). A receiver also acknowledges the events that it discards
/// (facts: clients, acknowledgements), so only an event that was read back counts as arrived.

#include "cluster/clustermonitor.h"
#include "cluster/testeventstep.h"

#include <chrono>

namespace das {

/// All callbacks are called on the thread of sendTestEvent(), and may be empty.
struct TestEventOptions {
    /// The secret kAdminPasswordName. If it is empty, the product's default password is tried.
    QString password = {};
    /// Asks for the password of `user` after a receiver has refused the default password. Return
    /// nothing to give up.
    std::function<std::optional<QString>(const QString &user)> askPassword = {};
    /// Asks the user whether the test stream may be deployed, and returns the answer. `question`
    /// names the nodes and the data that remains afterwards. Without this callback, the test ends
    /// after signing in.
    std::function<bool(const QString &question)> confirmDeployment = {};
    /// Receives each step when it begins, as TestEventStepOutcome::Running, and again when it has
    /// ended.
    std::function<void(const TestEventStep &eventStep)> reportStep = {};
    /// Cancels the test. The test stream is removed even then.
    CancelCheck isCancelled = {};
    /// The time limit for the receivers to deploy or remove the test stream, including the transfer
    /// through Subversion.
    std::chrono::seconds deploymentTimeout{180};
    /// The time limit for an event to reach the event store, and again to reach the index.
    std::chrono::seconds arrivalTimeout{45};
};

/// Sends one event to each receiver and follows it into the event store and the index. It starts
/// from the state of the monitor's last refresh, so call ClusterMonitor::refresh() first. The
/// function blocks, and must run on the monitor's thread.
TestEventResult sendTestEvent(ClusterMonitor &monitor, const TestEventOptions &options);

} // namespace das
