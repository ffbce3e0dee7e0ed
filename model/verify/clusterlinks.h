#pragma once

#include "plan/clusterplan.h"
#include "support/result.h"
#include "verify/logfacts.h"

#include <QHash>
#include <QList>

#include <set>

namespace das {

/// The observations that a host has sent with its log. A copied log has none.
struct ProcessObservation {
    bool isRunning = false;
    qint64 logAge = 0;    ///< The seconds since the server last wrote to its log.
    QString indexId = {}; ///< The index node ID from the node's files. May be empty.
};

/// Has one entry for each node of the plan, or none if no host was asked.
using ProcessObservations = QList<std::optional<ProcessObservation>>;

/// Combines the logs of all nodes to find out which nodes are in one cluster.
///
/// A node logs only the members that join after it (facts: logs, members). Two nodes that start
/// together never log each other, so they count as joined if a third, live node has logged both.
/// Nodes are given as indexes into the plan. The object refers to its constructor's arguments.
class ClusterLinks {
public:
    ClusterLinks(const ClusterPlan &plan, const QList<Result<LogFacts>> &nodes,
                 const ProcessObservations &processes);

    bool areJoined(qsizetype a, qsizetype b) const;
    /// Returns the line in which `a` has logged that the current run of `b` left, or nullptr.
    const LogMember *leaving(qsizetype a, qsizetype b) const;
    /// Returns the line in which `a` has logged that the current run of `b` joined, or nullptr.
    const LogMember *joining(qsizetype a, qsizetype b) const;
    /// Returns the members in the log of `a` that are not nodes of the plan.
    QList<LogMember> strangers(qsizetype a) const;
    /// Returns true if the node is stopped, or if other nodes have lost it without its noticing.
    bool isDown(qsizetype a) const { return m_clusters[a] < 0; }
    /// Returns true if the node has a log and is not down.
    bool isLive(qsizetype a) const { return m_nodes[a] && !isDown(a); }
    /// Returns the node with this "address:port", or -1.
    qsizetype nodeAt(const QString &address) const;

private:
    /// Two nodes in no particular order.
    struct NodePair {
        NodePair(qsizetype a, qsizetype b) : lower(qMin(a, b)), higher(qMax(a, b)) {}
        auto operator<=>(const NodePair &) const = default;

        qsizetype lower;
        qsizetype higher;
    };

    void nameNodes(const ClusterPlan &plan);
    void readMembers(qsizetype a);
    void pairByMessages();
    void pairByLostMembers();
    void pairByStoppedWitnesses();
    bool hasEnded(qsizetype a) const;
    bool isLostByOthers(qsizetype a) const;
    void joinClusters();
    const LogMember *lastLineAbout(qsizetype a, qsizetype b) const;

    const QList<Result<LogFacts>> &m_nodes;
    const ProcessObservations &m_processes;
    QHash<QString, qsizetype> m_addresses;
    /// For each node, its last line about each other node.
    QList<QHash<qsizetype, const LogMember *>> m_lastLines;
    std::set<NodePair> m_pairs; ///< Nodes that are joined by indirect evidence.
    /// For each node, the index of one node that represents its cluster, or -1 if it is down.
    QList<qsizetype> m_clusters;
};

} // namespace das
