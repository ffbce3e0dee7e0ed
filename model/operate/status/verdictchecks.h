#pragma once

#include "operate/status/clusterverdict.h"

#include <functional>
#include <span>

namespace das {

struct LogCheckInput;

/// A function that looks for one kind of issue in the logs.
struct LogCheck { // NOLINT(clang-analyzer-optin.performance.Padding): the order suits the tables.
    const char *id;
    Severity severity;
    void (*run)(const LogCheckInput &input);
    bool runsForDownNodes = false; ///< True if the check also runs for a node that is down.
};

/// The input of a log check: the parsed logs and process states of all nodes, and the `index` of
/// the node to check.
struct LogCheckInput {
    const ProductProfile &profile;
    const ClusterPlan &plan;
    const QList<Result<LogFacts>> &nodes;
    const ProcessObservations &processes;
    const ClusterMembershipGraph &membershipGraph;
    qint64 newestLogTime; ///< The time of the newest line of any log; see logTimeToSeconds().
    QList<ClusterIssue> &issues; ///< The list to which the checks add this node's issues.
    qsizetype index = 0;
    const LogCheck *check = nullptr; ///< The running check, whose ID and severity addIssue() uses.

    const NodePlan &node() const { return plan.nodes[index]; }
    std::optional<ProcessObservation> process() const { return processes.value(index); }
    /// Returns the information extracted from the node's log, or an empty LogFacts if the node has
    /// no log.
    const LogFacts &facts() const;
    bool hasLogEntries() const { return facts().first.isKnown(); }
    bool isDown() const { return membershipGraph.isDown(index); }
    bool isLive() const { return membershipGraph.isLive(index); }
    bool hasRejoined() const { return membershipGraph.findRejoinLine(index) != nullptr; }
    bool isStarting() const;
    /// Returns true if the log covers the server's startup from beginning to end. Only then does a
    /// missing log line prove that a component did not start.
    bool logCoversWholeStartup() const
    {
        return facts().run.isKnown() && facts().started.isKnown();
    }
    /// Returns the age of the log line `fact` in seconds. If the logs are copied files, the age is
    /// measured from the newest line in any node's log instead of from the current time.
    qint64 ageInSeconds(const LogFact &fact) const;

    LogCheckInput forNode(qsizetype other) const
    {
        return {profile,       plan,   nodes, processes, membershipGraph,
                newestLogTime, issues, other, check};
    }
    using Predicate = std::function<bool(const LogCheckInput &)>;
    /// Returns the IDs of the other nodes for which `predicate` is true.
    QStringList otherNodeIds(const Predicate &predicate) const;
    /// Returns the index of the first node for which `predicate` is true, or -1.
    qsizetype findFirstNode(const Predicate &predicate) const;
    bool anyNodeMatches(const Predicate &predicate) const { return findFirstNode(predicate) >= 0; }
    /// Adds an issue of the running check, and returns it for further changes.
    ClusterIssue &addIssue(const FileLocation &place, const QString &message,
                           const QString &fix) const;
};

/// Returns the checks that a node's log exists and is complete, and that its server has finished
/// starting and has not stopped (facts: logs, start).
std::span<const LogCheck> startupChecks();
/// Returns the checks that the nodes have formed one Hazelcast cluster, as planned (facts: logs,
/// members).
std::span<const LogCheck> memberChecks();
/// Returns the checks of the indexers and their shards (facts: clustering, analytics groups).
std::span<const LogCheck> indexChecks();
/// Returns the log checks for the components that a node's roles require: Spark, the event
/// processor, the event stores and the deployment synchronizer (facts: logs, roles).
std::span<const LogCheck> roleChecks();

/// Adds an issue for each of the node's `errors`. An error that has ended becomes a warning. With
/// evidence of recovery it is left out, unless it has lost events.
void addLoggedErrors(const LogCheckInput &input, const QList<LoggedError> &errors);

/// Returns the advice about lost events. A part of them may have been stored, and would then count
/// twice.
QString adviceToSendAgain();

/// Adds a warning for each loss of events in the last day that preceded the start of the server.
void addLossesOfEarlierRuns(const LogCheckInput &input);

/// Returns the index of the live analyzer that runs Spark's queries, or -1. A former leader does
/// not log that it was replaced, so the latest one counts (facts: spark, failover).
qsizetype findSparkLeader(const LogCheckInput &input);

/// Returns the issue to report if a server cannot finish starting because too few nodes have
/// registered to run scheduled tasks (facts: clustering, task servers). `facts.awaitedTaskTypes`
/// must not be empty. The issue's ID is left empty.
Issue tooFewTaskExecutorsIssue(const LogFacts &facts);

} // namespace das
