#pragma once

#include "base/plan/clusterplan.h"
#include "base/support/result.h"
#include "operate/logs/logfacts.h"

#include <QDateTime>
#include <QHash>
#include <QList>

#include <set>

namespace das {

/// The state of a server's process, such as whether it is running. A node's host reports it
/// together with the log, so it is unavailable if the user only supplies a copied log file.
struct ProcessObservation {
    bool isRunning = false;
    qint64 logAgeSeconds = 0; ///< The number of seconds since the server last wrote to its log.
    QString indexId = {};     ///< The index node ID from the node's files. May be empty.
    QList<Recovery> respondingServices = {}; ///< The services that were observed to work.
    QDateTime time = {};                     ///< The moment from which `logAgeSeconds` counts.
    /// The timestamp of the newest event that was seen in the event store. May be invalid.
    QDateTime newestEventTime = {};
};

/// One observation for each node of the plan. The list is empty if no host was contacted.
using ProcessObservations = QList<std::optional<ProcessObservation>>;

/// Combines the logs of all nodes to find out which nodes are in one cluster.
///
/// A node logs only the members that join after it (facts: logs, members). Two nodes that start
/// together never log each other. They count as members of one cluster if a third running node has
/// logged both.
///
/// All functions identify nodes by their index in the plan. The constructor's arguments must
/// outlive the object.
class ClusterMembershipGraph {
public:
    ClusterMembershipGraph(const ClusterPlan &plan, const QList<Result<LogFacts>> &nodes,
                           const ProcessObservations &processes);

    bool areInSameCluster(qsizetype a, qsizetype b) const;
    /// Returns the "Member left" line about node `b` in the log of node `a`. Returns nullptr if
    /// there is none, if `b` has rejoined or restarted since, or if `a` lags behind a merge.
    const LoggedClusterMember *findMemberLeftLine(qsizetype a, qsizetype b) const;
    /// Returns the "Member joined" line about node `b` in the log of node `a`. Returns nullptr if
    /// there is none, or if `b` has left or restarted since.
    const LoggedClusterMember *findMemberJoinedLine(qsizetype a, qsizetype b) const;
    /// Returns the line with which another node logged that the running server `a` has joined under
    /// a new member ID, or nullptr. This happens to the losing side of a merge after a split brain
    /// (facts: clustering, merges).
    const LoggedClusterMember *findRejoinLine(qsizetype a) const;
    /// Returns true if node `a` lost a merge and failed to change its groups. Such a server keeps
    /// logging the departures from before the merge (facts: clustering, merges).
    bool lagsBehindMerge(qsizetype a) const;
    /// Returns the cluster members in the log of node `a` that are not nodes of the plan.
    QList<LoggedClusterMember> unplannedMembers(qsizetype a) const;
    /// Returns true if the server of node `a` has stopped or has presumably crashed. A crash is
    /// presumed if another node logged that `a` left the cluster, but `a` did not log the same
    /// about the other node.
    bool isDown(qsizetype a) const { return m_clusterIdByNode[a] < 0; }
    /// Returns true if the process of node `a` has ended, or has logged its shutdown.
    bool hasServerStopped(qsizetype a) const;
    /// Returns true if the node has a log and is not down.
    bool isLive(qsizetype a) const { return m_nodeLogs[a] && !isDown(a); }
    /// Returns the index of the node whose cluster address is `address` ("host:port"), or -1.
    qsizetype findNodeByAddress(const QString &address) const;

private:
    void mapAddressesToNodes(const ClusterPlan &plan);
    void collectMembershipLogLines(qsizetype a);
    void inferMembershipFromSyncRequests();
    void inferMembershipFromLoggedDepartures();
    void inferMembershipFromStoppedNodeLogs();
    bool hasLoggedNewMemberId(qsizetype a, qsizetype b) const;
    bool isPresumedCrashed(qsizetype a) const;
    void groupNodesIntoClusters();
    const LoggedClusterMember *findLastJoinOrLeaveLine(qsizetype a, qsizetype b) const;

    const QList<Result<LogFacts>> &m_nodeLogs;
    const ProcessObservations &m_processObservations;
    QHash<QString, qsizetype> m_nodeIndexByAddress;
    /// Element [a][b] is the last "Member joined" or "Member left" line that node `a` logged about
    /// node `b`. Both are indexes into the plan's nodes.
    QList<QHash<qsizetype, const LoggedClusterMember *>> m_lastJoinOrLeaveLines;
    /// Pairs of nodes that are known to be in one cluster from indirect evidence, such as a message
    /// that one node sent and the other received. The lower index comes first.
    std::set<std::pair<qsizetype, qsizetype>> m_inferredClusterPeers;
    /// The cluster that each node belongs to, or -1 if the node is down. Nodes in the same cluster
    /// have the same value, which is the index of one of them.
    QList<qsizetype> m_clusterIdByNode;
};

} // namespace das
