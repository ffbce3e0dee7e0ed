#pragma once

#include "plan/clusterplan.h"
#include "support/result.h"
#include "verify/logfacts.h"

#include <QHash>
#include <QList>

#include <set>

namespace das {

/// The state of a server's process, such as whether it is running. A node's host reports it
/// together with the log, so it is unavailable if the user only supplies a copied log file.
struct ProcessObservation {
    bool isRunning = false;
    qint64 logAge = 0;    ///< The number of seconds since the server last wrote to its log.
    QString indexId = {}; ///< The index node ID from the node's files. May be empty.
};

/// One observation for each node of the plan. The list is empty if no host was contacted.
using ProcessObservations = QList<std::optional<ProcessObservation>>;

/// Combines the logs of all nodes to find out which nodes are in one cluster.
///
/// A node logs only the members that join after it (facts: logs, members). Two nodes that start
/// together never log each other, so they count as joined if a third, live node has logged both.
/// Nodes are given as indexes into the plan. The object refers to its constructor's arguments.
class ClusterMembershipGraph {
public:
    ClusterMembershipGraph(const ClusterPlan &plan, const QList<Result<LogFacts>> &nodes,
                           const ProcessObservations &processes);

    bool areJoined(qsizetype a, qsizetype b) const;
    /// Returns the line in which node `a` logged that the current run of node `b` left, or nullptr.
    const LogMember *findLeaveLine(qsizetype a, qsizetype b) const;
    /// Returns the line in which node `a` logged that the current run of node `b` joined, or
    /// nullptr.
    const LogMember *findJoinLine(qsizetype a, qsizetype b) const;
    /// Returns the cluster members in the log of node `a` that are not nodes of the plan.
    QList<LogMember> unplannedMembers(qsizetype a) const;
    /// Returns true if the server of node `a` has stopped or seems to be dead. It seems dead if
    /// another node has logged its departure, while its own log shows no loss of that node.
    bool isDown(qsizetype a) const { return m_clusterIdByNode[a] < 0; }
    /// Returns true if the node has a log and is not down.
    bool isLive(qsizetype a) const { return m_nodeLogs[a] && !isDown(a); }
    /// Returns the index of the node whose cluster address is `address` ("host:port"), or -1.
    qsizetype nodeAt(const QString &address) const;

private:
    /// An unordered pair of node indexes.
    struct NodePair {
        NodePair(qsizetype a, qsizetype b) : lowerIndex(qMin(a, b)), higherIndex(qMax(a, b)) {}
        auto operator<=>(const NodePair &) const = default;

        qsizetype lowerIndex;
        qsizetype higherIndex;
    };

    void mapAddressesToNodes(const ClusterPlan &plan);
    void collectMembershipLogLines(qsizetype a);
    void inferMembershipFromSyncRequests();
    void inferMembershipFromLoggedDepartures();
    void inferMembershipFromStoppedNodeLogs();
    bool hasServerStopped(qsizetype a) const;
    bool isReportedGoneByOtherNode(qsizetype a) const;
    void mergeClusters();
    const LogMember *findLastMembershipLine(qsizetype a, qsizetype b) const;

    const QList<Result<LogFacts>> &m_nodeLogs;
    const ProcessObservations &m_processObservations;
    QHash<QString, qsizetype> m_nodeIndexByAddress;
    /// Element [a][b] is the last "Member joined" or "Member left" line that node `a` logged about
    /// node `b`. Both are indexes into the plan's nodes.
    QList<QHash<qsizetype, const LogMember *>> m_lastMemberLogLines;
    /// Pairs of nodes that are known to be in one cluster from indirect evidence, such as a message
    /// that one node sent and the other received.
    std::set<NodePair> m_nodePairsInferredInSameCluster;
    /// The cluster that each node belongs to, or -1 if the node is down. Nodes in the same cluster
    /// have the same value, which is the index of one of them.
    QList<qsizetype> m_clusterIdByNode;
};

} // namespace das
