#pragma once

/// \file
/// Keeps the publishers away from the receivers while servers stop and start, so that they queue
/// their events (facts: event processing, full stop) (facts: event processing, rolling restart).

#include "operate/rollout/rulerenewal.h"
#include "operate/rollout/schedule.h"
#include "operate/status/serverconnection.h"
#include "setup/run/stepcommands.h"

#include <QDeadlineTimer>

#include <chrono>
#include <map>

namespace das {

struct Rollout;

/// If this environment variable is set, a run does not wait by the clock. It is meant for tests.
inline constexpr char kSkipWaitsVariable[] = "DAS_SETUP_SKIP_WAITS";

/// Closes and opens the event ports of the receivers of one run. If the run is killed or cannot
/// reach a host for five minutes, that host opens its ports by itself.
class EventPorts {
public:
    explicit EventPorts(Rollout &run) : m_run(run) {}

    /// Finds the receivers whose hosts can close their ports. All others are left alone.
    void checkFirewalls();
    bool canClose(const QString &node) const { return m_closable.contains(node); }
    bool isClosed(const QString &node) const { return m_closedByNode.contains(node); }

    /// Returns true if `step` stops a server that works, and that the flow of events depends on.
    bool disturbsEvents(const NodeStep &step) const;

    /// Waits until `batch` may begin. In a full stop, the last ports close a few seconds after a
    /// full minute. The active receiver stops only when a restarted standby has run for two
    /// minutes. Returns false if the user has stopped the run meanwhile.
    bool waitForTimeOf(const StepBatch &batch);

    /// Closes the ports of the receivers that `batch` starts, and those of all receivers if it
    /// disturbs the events. Fails if it must not stop a server, because some ports are still open.
    NodeResult<> closeFor(const StepBatch &batch);

    /// Sends `commands`, which are those of `batch`, and returns their outputs. Unless all servers
    /// stop, one receiver opens its ports again as soon as the stopped servers have left.
    QList<NodeOutput> sendAndReopen(const StepBatch &batch, QList<StepCommand> commands);

    /// Opens the ports of the first receiver, and a minute later those of the others. The ports of
    /// a first receiver that waits to become active again stay closed.
    void open();
    /// Like open(), but leaves no ports closed.
    void openAll();

private:
    struct ClosedReceiver {
        ClosedReceiver(HostClient &hosts, const QString &node) : renewal(hosts, node) {}

        QString logSize; ///< The size in bytes that its log had when the ports were last closed.
        RuleRenewal renewal;
    };

    QStringList runningReceivers() const;
    QStringList receiversToClose(const StepBatch &batch, bool closesAll) const;
    /// Returns how much earlier than the first of `receivers` the others close their ports.
    std::chrono::seconds closingLeadOf(const QStringList &receivers) const;
    /// Returns true if `batch` stops the other receiver of the pair to which `node` belongs.
    bool stopsPartnerOf(const QString &node, const StepBatch &batch) const;
    QString chooseReceiverToReopen(const StepBatch &batch) const;
    void recordClosing(const QString &node, const NodeOutput &output);
    void warnIfRuleHasLapsed(const QString &node);
    void openNow(const QStringList &nodes);
    /// Shows `activity` for `nodes` until `deadline`, or until the user makes the request
    /// `endedBy`.
    void waitUntil(QDeadlineTimer deadline, const QStringList &nodes, const QString &activity,
                   StopRequest endedBy = StopRequest::AfterStep);

    Rollout &m_run;
    QStringList m_closable;
    std::map<QString, ClosedReceiver> m_closedByNode;
    QString m_standby; ///< The first receiver, from its restart until the second one stops.
    QDeadlineTimer m_standbyWarmUp;
    /// Ends when the publishers have connected to the receiver that has opened its ports first.
    QDeadlineTimer m_headStart;
};

} // namespace das
