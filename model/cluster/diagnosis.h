#pragma once

/// \file
/// Evaluates the data collected from the nodes, and reports whether the cluster works and which
/// issues it has. `das-setup status`, the Cluster page and the deployment all call diagnose(),
/// which contacts no host.

#include "cluster/clusterstate.h"
#include "plan/issue.h"
#include "profile/productprofile.h"

namespace das {

enum class ServerState : quint8 {
    Unknown,     ///< The node was not asked, or node.sh could not report its state.
    Unreachable, ///< ssh or sudo has failed, so the server may or may not run.
    Stopped,
    Starting, ///< The server process is running, but has not yet logged that its start is complete.
    Running,
};

/// Returns the untranslated name for JSON and for the command line, such as "running".
QString serverStateName(ServerState state);

/// Says whether a redundant server is active or on standby, according to the log of its running
/// process.
enum class FailoverState : quint8 { Unknown, Active, Standby };

/// The state of one node, and its issues. All texts are translated.
struct NodeDiagnosis {
    QString node;
    ServerState state = ServerState::Unknown;
    /// The time at which the node was inspected. If only a log file was read, this is the local
    /// time of its last line. It is invalid if nothing is known about the node.
    QDateTime observedAt = {};
    /// The other nodes that are known to be members of the same cluster as this node.
    QStringList members = {};
    FailoverState receiverFailoverState = FailoverState::Unknown;
    /// Tells whether this node runs the active Spark master or a standby master.
    FailoverState sparkFailoverState = FailoverState::Unknown;
    /// Short facts for display, such as "started in 40 s" or "active since 2026-05-04 11:15".
    QStringList details = {};
    /// The issues of this node. Errors are listed first, and a cause is listed before its
    /// consequences. An issue that affects the whole cluster is listed only on the node where the
    /// user can fix it.
    QList<Issue> issues = {};

    bool hasError() const;
    bool hasIssue(QLatin1StringView id) const;
    /// Returns true if the server was observed running and has no error.
    bool isWorking() const { return state == ServerState::Running && !hasError(); }
};

struct ClusterDiagnosis {
    QList<NodeDiagnosis> nodes; ///< The nodes in the order of the plan.

    /// Returns the diagnosis of `node`, or nullptr if the plan has no such node.
    const NodeDiagnosis *find(const QString &node) const;
    /// Returns true if there are nodes, and all of them are working.
    bool isWorking() const;
    /// Returns the result in one or two translated sentences, such as "6 of 7 nodes are running.
    /// There are 2 errors."
    QString summary() const;
};

/// Diagnoses each node of `plan`. A node that `state` does not contain is ServerState::Unknown.
ClusterDiagnosis diagnose(const ProductProfile &profile, const ClusterPlan &plan,
                          const ClusterState &state);

} // namespace das
