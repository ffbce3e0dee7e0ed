#pragma once

/// \file
/// Evaluates the data collected from the nodes and the services, and reports whether the cluster
/// works and which issues it has. `das-setup status`, the Cluster page and the deployment all call
/// diagnose(), which contacts no host.

#include "base/profile/productprofile.h"
#include "operate/status/clusterissue.h"
#include "operate/status/clusterstate.h"

namespace das {

enum class ServerState : quint8 {
    Unknown,     ///< The node was not asked, or node.sh could not report its state.
    Unreachable, ///< ssh or sudo has failed, so the server may or may not run.
    Stopped,
    Starting, ///< The server process is running, but has not yet logged that its start is complete.
    Failed,   ///< The server process is running, but its start has failed and will not resume.
    Running,
};

/// Returns the untranslated name for JSON and for the command line, such as "running".
QString serverStateName(ServerState state);

/// Returns the state of the server of an observed node.
ServerState serverStateOf(const NodeState &state);
/// Returns true if the server's process runs, but has logged that it shuts down or has done so.
bool isShuttingDown(const NodeState &state);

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
    /// The issues of this node that no other issue explains, the most harmful first.
    QList<ClusterIssue> issues = {};
    ClusterFunctions functions = {}; ///< The jobs that the running server was observed to do.
    /// True if the server is stopped and has neither a log nor an index node ID.
    bool lacksFirstStart = false;

    /// Returns true if it is known whether the server runs.
    bool isObserved() const
    {
        return state != ServerState::Unknown && state != ServerState::Unreachable;
    }
    bool hasError() const;
    /// Returns true if the node has the issue of `set`, also as a consequence of another one.
    bool hasIssue(const IssueSet &set) const;
    /// Returns true if the server was observed running and has no error.
    bool isWorking() const { return state == ServerState::Running && !hasError(); }
};

enum class Verdict : quint8 {
    Unknown,
    Ok, ///< A node that does the job, and all services that it needs, were observed to work.
    Failing,
};

/// Returns "unknown", "ok" or "failing".
QString verdictName(Verdict verdict);

/// Says whether the cluster does one of its jobs.
struct FunctionVerdict {
    ClusterFunction function = ClusterFunction::Receiving;
    Verdict verdict = Verdict::Unknown;
    QString reason = {}; ///< The translated observation on which the verdict rests.

    QString name() const;  ///< Returns the untranslated name for JSON, such as "storing".
    QString title() const; ///< Returns the translated name, such as "Storing".
    /// Returns what a failure means, such as "Events are not being stored."
    QString failureSentence() const;
};

struct ClusterDiagnosis {
    QList<NodeDiagnosis> nodes; ///< The nodes in the order of the plan.
    /// The verdicts along the path of an event. A job is left out if no node has its role.
    QList<FunctionVerdict> verdicts = {};
    QList<ServiceState> services = {};
    QList<ClusterIssue> issues = {}; ///< The issues that belong to no single node.
    TableMeasurement tables = {};
    /// The periods whose events the search index may lack, oldest first. They do not overlap.
    QList<TimeSpan> indexGaps = {};

    /// Returns the issues of the cluster and of all its nodes, the most harmful first.
    QList<ClusterIssue> causes() const;
    /// Returns a translated sentence for each job that fails because of `cause`.
    QStringList failuresCausedBy(const ClusterIssue &cause) const;
    /// Returns the number of causes that have `severity`.
    int count(Severity severity) const;
    /// Returns the diagnosis of `node`, or nullptr if the plan has no such node.
    const NodeDiagnosis *find(const QString &node) const;
    /// Returns true if there are nodes, all of them are running, and there is neither an error nor
    /// a failing verdict.
    bool isWorking() const;
    /// Returns the result in a few translated sentences, such as "6 of 7 nodes are running.
    /// There are 2 errors."
    QString summary() const;
    /// Returns true if the state of at least one server is known.
    bool isObserved() const;
    /// Returns true if no server of the cluster has ever been started.
    bool lacksFirstStart() const;
    /// Returns the worst verdict as a translated title, such as "Events are not being stored".
    QString headline() const;
    /// Returns a translated sentence such as "6 of 7 nodes are running."
    QString runningNodesSentence() const;
};

/// Diagnoses each node of `plan`. A node that `state` does not contain is ServerState::Unknown.
ClusterDiagnosis diagnose(const ProductProfile &profile, const ClusterPlan &plan,
                          const ClusterState &state);

/// Returns `diagnosis` for a user who is still setting the cluster up: a server that was never
/// started is only a hint. Monitoring must use the original, in which it is an error.
ClusterDiagnosis withFirstStartAsHint(ClusterDiagnosis diagnosis);

} // namespace das
