#pragma once

#include "cluster/clusterinspector.h"
#include "cluster/diagnosis.h"

namespace das {

struct MonitorOptions {
    SshAccess access = {};
    /// The settings for the nodes' hosts. The caller sets `areOnThisComputer` to the result of
    /// areNodesOnThisComputer().
    HostSettings settings = {};
    SignInQuestions signIn = {};
    CancelCheck isCancelled = [] { return false; };
};

/// Returns true if the nodes are inspected directly rather than over SSH: `access` has no settings,
/// and each node has an installation folder of its own on this computer.
bool areNodesOnThisComputer(const ClusterPlan &plan, const SshAccess &access);

/// Observes a cluster repeatedly. The monitor keeps its SSH connections open, and each refresh
/// reads only the new part of each log. Use a monitor from one thread only; its functions block.
class ClusterMonitor {
public:
    ClusterMonitor(DeploymentInput work, MonitorOptions options);
    Q_DISABLE_COPY_MOVE(ClusterMonitor)
    ~ClusterMonitor() = default;

    /// Asks all nodes for their state. A node that cannot be asked has an issue that says why.
    ClusterDiagnosis refresh();

    const DeploymentInput &work() const { return m_work; }
    /// Returns the state that the last refresh has observed.
    const ClusterState &state() const { return m_state; }
    /// Returns the inspector, which runs other commands of node.sh over the same connections.
    ClusterInspector &inspector() { return m_inspector; }

private:
    DeploymentInput m_work;
    MonitorOptions m_options;
    SshSession m_ssh;
    ClusterInspector m_inspector;
    ClusterState m_state;
};

} // namespace das
