#pragma once

/// \file
/// Decides from the observed state whether a cluster does its work, and explains why it does not.
/// `das-setup status`, the Cluster page and the deployment all use diagnose(), which contacts no
/// host.

#include "cluster/clusterstate.h"
#include "plan/issue.h"
#include "profile/productprofile.h"

namespace das {

enum class ServerState : quint8 {
    Unknown,     ///< The node was not asked, or node.sh could not report its state.
    Unreachable, ///< ssh or sudo has failed, so the server may or may not run.
    Stopped,
    Starting, ///< The process runs, and its log does not show the end of the start yet.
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
    /// The time at which the node was asked. For a copied log it is the time of the last line,
    /// taken as local time. It is invalid if nothing was observed.
    QDateTime observedAt = {};
    QStringList members = {}; ///< The other nodes that are known to be in one cluster with it.
    FailoverState receiverFailoverState = FailoverState::Unknown;
    FailoverState sparkFailoverState =
        FailoverState::Unknown; ///< Active for the analyzer that leads Spark.
    /// Short facts for display, such as "started in 40 s" or "active since 2026-05-04 11:15".
    QStringList details = {};
    /// Errors come first, and a cause comes before its consequences. An issue of the whole cluster
    /// appears once, on the node where the user has to act.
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
