#pragma once

#include "base/plan/clusterplan.h"
#include "operate/logs/clusterlinks.h"

#include <QByteArray>
#include <QHash>
#include <QString>
#include <QStringList>

#include <chrono>

namespace das::test {

/// Formats one line of wso2carbon.log, including the final line break.
QByteArray logLine(const QString &time, const QString &level, const QString &logger,
                   const QString &message);

/// Simulates the log files of a cluster whose nodes start, stop and crash. The messages have the
/// same format as those of real WSO2 servers (facts: logs, lines).
class LogCluster {
public:
    explicit LogCluster(const ClusterPlan &plan);

    /// Writes the startup messages to the log of `node`, and a "joined" message to the log of each
    /// running node on the same network.
    void start(const QString &node);
    void startAll();
    void stop(const QString &node); ///< Logs an orderly shutdown of the node.
    void kill(const QString &node); ///< Simulates a crash: the other nodes log that `node` left.
    /// Simulates a network partition between `isolatedNodes` and the other nodes. Each side logs
    /// that the other side left. The isolated side elects a cluster coordinator if needed.
    void partitionNetwork(const QStringList &isolatedNodes);

    /// Appends a line to the log of `node`.
    void add(const QString &node, const QString &level, const QString &logger,
             const QString &message);
    /// Simulates the log message that lists which indexer nodes hold the shards of the search
    /// index. The message goes to the log of every running node. Stopped indexers and
    /// `droppedIndexers` are listed as "null", as a real server lists nodes that have left the
    /// cluster.
    void logShardMapping(const QStringList &droppedIndexers = {});
    /// Gives `node` the log of a start in which another node has overwritten its entry in the
    /// group.
    void loseJoinOfIndexerGroup(const QString &node);
    /// Advances the simulated time that appears in the log timestamps. Writing a log line also
    /// advances it by one second.
    void advanceClock(std::chrono::seconds duration) { m_elapsedSeconds += int(duration.count()); }
    void replaceInLog(const QString &node, const QByteArray &oldText, const QByteArray &newText);
    void removeLog(const QString &node) { m_logByNodeId.remove(node); }
    void addToNetwork(const QString &node, int networkId) { m_networkIdByNode[node] = networkId; }

    QByteArray log(const QString &node) const { return m_logByNodeId.value(node); }
    /// Returns the parsed log of each node in plan order, or an error for a node without a log.
    QList<Result<LogFacts>> parsedLogs() const;

private:
    QString nextTimestamp();
    void logMembershipChange(const QString &loggingNode, const QString &node, const QString &event);
    void electCoordinator(const QString &node);
    void logStartupOfNodeRoles(const NodePlan &node);
    void logActiveOrStandbyReceiver(const QString &node);
    QStringList runningNodesOnSameNetwork(const QString &node) const;
    QString clusterAddressOfNode(const QString &node) const;

    ClusterPlan m_plan;
    QHash<QString, QByteArray> m_logByNodeId;
    QHash<QString, QString> m_memberIdByNodeId;
    QHash<QString, int> m_networkIdByNode;
    QStringList m_runningNodes;
    QStringList m_coordinatorNodeIds;
    QString m_activeReceiver;
    int m_elapsedSeconds = 0;
    int m_nodeStartCount = 0;
};

} // namespace das::test
