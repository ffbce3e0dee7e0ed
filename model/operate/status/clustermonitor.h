#pragma once

#include "operate/status/diagnosis.h"
#include "operate/status/hostclient.h"
#include "operate/status/serverconnection.h"

#include <QDeadlineTimer>

namespace das {

/// The pause between two calls of ClusterMonitor::poll().
inline constexpr std::chrono::seconds kClusterPollInterval{3};

/// Returns true if the nodes can be inspected without SSH. This requires that `access` contains no
/// SSH settings, and that each node has its own installation folder on this computer.
bool areNodesOnThisComputer(const ClusterPlan &plan, const SshAccess &access);

/// Observes a cluster repeatedly. The monitor keeps its SSH connections open, and each refresh
/// reads only the new part of each log. Use a monitor from one thread only; its functions block.
class ClusterMonitor {
public:
    ClusterMonitor(DeploymentInput input, NodeAccess options);
    Q_DISABLE_COPY_MOVE(ClusterMonitor)
    ~ClusterMonitor() = default;

    /// Queries the state of all nodes and services, and diagnoses the cluster. If a node cannot be
    /// queried, the reason is reported as an issue of that node. If the input has the
    /// administrator's password, the tables are measured too, unless that password was refused.
    ClusterDiagnosis refresh();
    /// Returns the diagnosis like refresh(), but costs little while nothing changes. Each call
    /// notices an ended server or a new error. Services are asked every few seconds, and files,
    /// disks and tables are examined once a minute.
    ClusterDiagnosis poll();

    /// Returns the distinct plans that were in effect on the nodes when each was last reached.
    /// A node is asked only if its backups have changed since the last call.
    QList<ClusterPlan> storedPlans();

    const DeploymentInput &input() const { return m_input; }
    /// Returns the state that the last refresh has observed.
    const ClusterState &state() const { return m_state; }
    /// Returns the object that runs the helper script node.sh on the nodes. Use it to run further
    /// commands over the monitor's open SSH connections.
    HostClient &nodeClient() { return m_nodeClient; }

private:
    ClusterDiagnosis diagnoseState() const;
    void observeNodes();
    void observeServices();
    void observeTables();
    NodeResult<TableMeasurement> askForTables();

    DeploymentInput m_input;
    CancelCheck m_isCancelled;
    HostClient m_nodeClient;
    ClusterState m_state;
    QMap<QString, NodeHistory> m_historiesWithPlans; ///< The key is the ID of the node.
    QDeadlineTimer m_nextNodeObservation;
    QDeadlineTimer m_nextServiceObservation;
    QDeadlineTimer m_nextTableObservation;
};

/// Returns the last `maxLines` lines that the server of `node` has logged in its last run. Very
/// long lines are shortened. Fails if the node cannot be reached or has no installation folder.
Result<QString> readServerLog(HostClient &nodeClient, const QString &node, int maxLines);

} // namespace das
