#pragma once

#include "verify/clusterverdict.h"

#include <functional>
#include <span>

namespace das {

struct VerdictInput;

/// A function that looks for one kind of issue in the logs.
struct Check { // NOLINT(clang-analyzer-optin.performance.Padding): the order suits the tables.
    const char *id;
    Severity severity;
    void (*run)(const VerdictInput &input);
    bool includesDownNodes = false; ///< True if the check also runs for a node that is down.
};

/// The input of a check: the logs and observations of all nodes, and the `index` of the checked
/// node.
struct VerdictInput {
    const ProductProfile &profile;
    const ClusterPlan &plan;
    const QList<Result<LogFacts>> &nodes;
    const ProcessObservations &processes;
    const ClusterMembershipGraph &links;
    qint64 newestLogTime; ///< The time of the newest line of any log; see secondsOfLogTime().
    QList<Issue> &issues; ///< The list to which the checks add this node's issues.
    qsizetype index = 0;
    const Check *check = nullptr; ///< The running check, whose ID and severity addIssue() uses.

    const NodePlan &node() const { return plan.nodes[index]; }
    std::optional<ProcessObservation> process() const { return processes.value(index); }
    /// Returns the facts of the node's log. Without a log, none of them is known.
    const LogFacts &facts() const;
    bool hasFacts() const { return facts().first.isKnown(); }
    bool isDown() const { return links.isDown(index); }
    bool isLive() const { return links.isLive(index); }
    bool isStarting() const;
    /// Returns true if the log covers the server's startup from beginning to end. Only then does a
    /// missing log line prove that a component did not start.
    bool isComplete() const { return facts().run.isKnown() && facts().started.isKnown(); }
    /// Returns the age of the log line `fact` in seconds. If the logs are copied files, the age is
    /// measured from the newest line in any node's log instead of from the current time.
    qint64 ageOf(const LogFact &fact) const;

    VerdictInput forNode(qsizetype other) const
    {
        return {profile, plan, nodes, processes, links, newestLogTime, issues, other, check};
    }
    using Predicate = std::function<bool(const VerdictInput &)>;
    /// Returns the IDs of the other nodes for which `predicate` is true.
    QStringList otherNodeIds(const Predicate &predicate) const;
    /// Returns the index of the first node for which `predicate` is true, or -1.
    qsizetype firstNode(const Predicate &predicate) const;
    bool anyNode(const Predicate &predicate) const { return firstNode(predicate) >= 0; }
    void addIssue(const FileLocation &place, const QString &message, const QString &fix) const;
};

/// Returns the checks that a node's log exists and is complete, and that its server has finished
/// starting and has not stopped (facts: logs, start).
std::span<const Check> startChecks();
/// Returns the checks that the nodes have formed one Hazelcast cluster, as planned (facts: logs,
/// members).
std::span<const Check> memberChecks();
/// Returns the checks of the indexers and their shards (facts: clustering, analytics groups).
std::span<const Check> indexChecks();
/// Returns the checks of Spark, event processing, stores and synchronizer (facts: logs, roles).
std::span<const Check> roleChecks();

/// Returns the issue for a starting server that waits for other nodes to run scheduled tasks
/// (facts: clustering, task servers). `facts.awaitedTaskTypes` must not be empty. The issue's ID is
/// left empty.
Issue taskServerWaitIssue(const LogFacts &facts);

/// Returns the advice to show when a node's configuration may differ from the plan.
QString compareWithPlanHint();

} // namespace das
