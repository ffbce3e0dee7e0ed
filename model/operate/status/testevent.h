#pragma once

/// \file
/// Sends a test event through a running cluster and reads it back. `das-setup status --event` and
/// the Cluster page call sendTestEvent(). A receiver also acknowledges the events that it discards
/// (facts: clients, acknowledgements), so only an event that was read back counts as arrived.

#include "operate/status/clustermonitor.h"
#include "operate/status/testeventstep.h"

#include <chrono>

namespace das {

/// The options for sendTestEvent(). Each callback is optional, and is called on the thread that
/// runs sendTestEvent().
struct TestEventOptions {
    /// Asks for the password of `user` after a receiver has refused the default password, which is
    /// tried if the monitor's input has no administrator's password. Return nothing, or an empty
    /// password, to give up.
    std::function<std::optional<QString>(const QString &user)> askPassword = {};
    /// Asks the user for permission to deploy the temporary event stream that the test needs, and
    /// returns the answer. `question` is the text to show. If this callback is empty, the test only
    /// signs in and sends no event.
    std::function<bool(const QString &question)> confirmDeployment = {};
    /// Receives each step when it begins, as TestEventStepOutcome::Running, and again when it has
    /// ended.
    std::function<void(const TestEventStep &eventStep)> reportStep = {};
    /// Returns true to cancel the test. The temporary event stream is still removed from the nodes.
    CancelCheck isCancelled = {};
    /// The time limit for the receivers to deploy or remove the test stream, including the transfer
    /// through Subversion.
    std::chrono::seconds deploymentTimeout{180};
    /// The time to wait for the test event to appear in the event store. The same limit then
    /// applies to the search index.
    std::chrono::seconds eventArrivalTimeout{45};
};

/// Sends one event to each receiver and follows it into the event store and the index. It starts
/// from the state of the monitor's last refresh, so call ClusterMonitor::refresh() first. The
/// function blocks, and must run on the monitor's thread.
TestEventResult sendTestEvent(ClusterMonitor &monitor, const TestEventOptions &options);

} // namespace das
