#include "operate/logs/clusterlinks.h"

#include <algorithm>

namespace das {

ClusterMembershipGraph::ClusterMembershipGraph(const ClusterPlan &plan,
                                               const QList<Result<LogFacts>> &nodes,
                                               const ProcessObservations &processes)
    : m_nodeLogs(nodes),
      m_processObservations(processes),
      m_lastJoinOrLeaveLines(nodes.size())
{
    mapAddressesToNodes(plan);
    for (qsizetype a = 0; a < m_nodeLogs.size(); ++a)
        collectMembershipLogLines(a);
    inferMembershipFromSyncRequests();
    inferMembershipFromLoggedDepartures();
    inferMembershipFromStoppedNodeLogs();
    for (qsizetype a = 0; a < m_nodeLogs.size(); ++a)
        m_clusterIdByNode.append(hasServerStopped(a) || isPresumedCrashed(a) ? -1 : a);
    groupNodesIntoClusters();
}

bool ClusterMembershipGraph::areInSameCluster(qsizetype a, qsizetype b) const
{
    if (isDown(a) || isDown(b) || findMemberLeftLine(a, b) != nullptr ||
        findMemberLeftLine(b, a) != nullptr)
        return false;
    return m_clusterIdByNode[a] == m_clusterIdByNode[b] || findMemberJoinedLine(a, b) != nullptr ||
           findMemberJoinedLine(b, a) != nullptr ||
           m_inferredClusterPeers.contains(std::minmax(a, b));
}

const LoggedClusterMember *ClusterMembershipGraph::findMemberLeftLine(qsizetype a,
                                                                      qsizetype b) const
{
    const LoggedClusterMember *line = findLastJoinOrLeaveLine(a, b);
    return line != nullptr && !line->isInCluster && !lagsBehindMerge(a) ? line : nullptr;
}

const LoggedClusterMember *ClusterMembershipGraph::findMemberJoinedLine(qsizetype a,
                                                                        qsizetype b) const
{
    const LoggedClusterMember *line = findLastJoinOrLeaveLine(a, b);
    return line != nullptr && line->isInCluster ? line : nullptr;
}

const LoggedClusterMember *ClusterMembershipGraph::findRejoinLine(qsizetype a) const
{
    if (!isLive(a))
        return nullptr;
    for (qsizetype b = 0; b < m_nodeLogs.size(); ++b) {
        // Only after a merge do two servers each log that the other has joined.
        if (hasLoggedNewMemberId(b, a) &&
            (findMemberJoinedLine(a, b) != nullptr || lagsBehindMerge(a)))
            return findMemberJoinedLine(b, a);
    }
    return nullptr;
}

bool ClusterMembershipGraph::lagsBehindMerge(qsizetype a) const
{
    const auto isFailedGroupChange = [](const LoggedError &error) {
        return error.known->id == "cluster.member-retry"_L1;
    };
    if (!m_nodeLogs[a] || std::ranges::none_of(m_nodeLogs[a]->errors, isFailedGroupChange))
        return false;
    for (qsizetype b = 0; b < m_nodeLogs.size(); ++b) {
        if (hasLoggedNewMemberId(b, a))
            return true;
    }
    return false;
}

/// Returns true if node `a` logged that `b` joined with another member ID than `b` started with.
bool ClusterMembershipGraph::hasLoggedNewMemberId(qsizetype a, qsizetype b) const
{
    const LoggedClusterMember *line = findMemberJoinedLine(a, b);
    return line != nullptr && m_nodeLogs[b] && m_nodeLogs[b]->localMemberId.isKnown() &&
           line->id != m_nodeLogs[b]->localMemberId.value;
}

QList<LoggedClusterMember> ClusterMembershipGraph::unplannedMembers(qsizetype a) const
{
    QList<LoggedClusterMember> membersNotInPlan;
    if (!m_nodeLogs[a])
        return membersNotInPlan;
    for (const LoggedClusterMember &member : m_nodeLogs[a]->members) {
        if (member.isInCluster && findNodeByAddress(member.address) < 0 &&
            findNodeByAddress(member.name) < 0)
            membersNotInPlan.append(member);
    }
    return membersNotInPlan;
}

qsizetype ClusterMembershipGraph::findNodeByAddress(const QString &address) const
{
    return m_nodeIndexByAddress.value(address, -1);
}

void ClusterMembershipGraph::mapAddressesToNodes(const ClusterPlan &plan)
{
    // Prefer the address on which a node listens according to its log. Its address in the plan is
    // only a fallback, because the node may be configured differently.
    for (qsizetype i = 0; i < m_nodeLogs.size(); ++i) {
        if (m_nodeLogs[i] && m_nodeLogs[i]->localMemberAddress.isKnown())
            m_nodeIndexByAddress.insert(m_nodeLogs[i]->localMemberAddress.value, i);
    }
    for (qsizetype i = 0; i < m_nodeLogs.size(); ++i) {
        const QString planned = plan.nodes[i].endpoint();
        if (!m_nodeIndexByAddress.contains(planned))
            m_nodeIndexByAddress.insert(planned, i);
    }
}

void ClusterMembershipGraph::collectMembershipLogLines(qsizetype a)
{
    if (!m_nodeLogs[a])
        return;
    for (const LoggedClusterMember &member : m_nodeLogs[a]->members) {
        const qsizetype indexOfNodeAtAddress = findNodeByAddress(member.address);
        const qsizetype b =
            indexOfNodeAtAddress >= 0 ? indexOfNodeAtAddress : findNodeByAddress(member.name);
        if (b < 0 || b == a)
            continue;
        const LoggedClusterMember *&line = m_lastJoinOrLeaveLines[a][b];
        if (line == nullptr || line->fact.time <= member.fact.time)
            line = &member;
    }
}

/// Records that two nodes are in one cluster if one has received an artifact synchronization
/// request that the other sent (facts: logs, synchronizer).
void ClusterMembershipGraph::inferMembershipFromSyncRequests()
{
    QHash<QString, qsizetype> senderByRequestId;
    for (qsizetype a = 0; a < m_nodeLogs.size(); ++a) {
        if (!m_nodeLogs[a])
            continue;
        for (const QString &id : m_nodeLogs[a]->sentSyncRequestIds)
            senderByRequestId.insert(id, a);
    }
    for (qsizetype b = 0; b < m_nodeLogs.size() && !senderByRequestId.isEmpty(); ++b) {
        if (!m_nodeLogs[b])
            continue;
        for (const QString &id : m_nodeLogs[b]->receivedSyncRequestIds) {
            if (const qsizetype a = senderByRequestId.value(id, b); a != b)
                m_inferredClusterPeers.insert(std::minmax(a, b));
        }
    }
}

/// Records that two nodes are in one cluster if both logged the departure of the same Hazelcast
/// member. This matters when neither node has logged the other one joining.
void ClusterMembershipGraph::inferMembershipFromLoggedDepartures()
{
    QHash<QString, qsizetype> witnessByDepartedMemberId;
    for (qsizetype a = 0; a < m_nodeLogs.size(); ++a) {
        if (!m_nodeLogs[a] || hasServerStopped(a))
            continue;
        for (const LoggedClusterMember &member : m_nodeLogs[a]->members) {
            if (member.isInCluster)
                continue;
            if (const qsizetype loggingNode = witnessByDepartedMemberId.value(member.id, a);
                loggingNode != a)
                m_inferredClusterPeers.insert(std::minmax(a, loggingNode));
            else
                witnessByDepartedMemberId.insert(member.id, a);
        }
    }
}

/// Uses the logs of stopped servers as evidence of cluster membership. For example, if a stopped
/// server logged that nodes B and C joined it, then B and C are recorded as being in one cluster.
void ClusterMembershipGraph::inferMembershipFromStoppedNodeLogs()
{
    for (qsizetype loggingNode = 0; loggingNode < m_nodeLogs.size(); ++loggingNode) {
        QList<qsizetype> joinedNodeIndexes = m_lastJoinOrLeaveLines[loggingNode].keys();
        joinedNodeIndexes.removeIf([&](qsizetype b) {
            return !hasServerStopped(loggingNode) || hasServerStopped(b) ||
                   findMemberJoinedLine(loggingNode, b) == nullptr;
        });
        for (qsizetype i = 1; i < joinedNodeIndexes.size(); ++i)
            m_inferredClusterPeers.insert(
                std::minmax(joinedNodeIndexes.first(), joinedNodeIndexes[i]));
    }
}

bool ClusterMembershipGraph::hasServerStopped(qsizetype a) const
{
    const std::optional<ProcessObservation> process = m_processObservations.value(a);
    return (process && !process->isRunning) ||
           (m_nodeLogs[a] && m_nodeLogs[a]->shutdownLogLine.isKnown());
}

bool ClusterMembershipGraph::isPresumedCrashed(qsizetype a) const
{
    // A server can fail to log a departure for minutes (facts: logs, members). A standby that
    // became active when the others lost it is alive nevertheless.
    const auto hasTakenOver = [this, a](const LoggedClusterMember &departure) {
        constexpr qint64 kToleranceSeconds = 20;
        return m_processObservations.value(a) && m_nodeLogs[a] &&
               logTimeToSeconds(m_nodeLogs[a]->receiverTakeover.time) + kToleranceSeconds >=
                   logTimeToSeconds(departure.fact.time);
    };
    for (qsizetype b = 0; b < m_nodeLogs.size(); ++b) {
        // Node `a` has presumably crashed if node `b` logged that `a` left the cluster. If each
        // node logged that the other left, however, both are running and only the network has
        // failed.
        if (b != a && !hasServerStopped(b) && findMemberLeftLine(b, a) != nullptr &&
            findMemberLeftLine(a, b) == nullptr && !hasTakenOver(*findMemberLeftLine(b, a)))
            return true;
    }
    return false;
}

/// Assigns the same cluster to all nodes that are connected, directly or through other nodes.
void ClusterMembershipGraph::groupNodesIntoClusters()
{
    const auto mergeIfInSameCluster = [this](qsizetype a, qsizetype b) {
        const qsizetype first = m_clusterIdByNode[a];
        const qsizetype second = m_clusterIdByNode[b];
        if (first >= 0 && second >= 0 && first != second && areInSameCluster(a, b))
            std::ranges::replace(m_clusterIdByNode, second, first);
    };
    for (qsizetype a = 0; a < m_nodeLogs.size(); ++a) {
        for (const qsizetype b : m_lastJoinOrLeaveLines[a].keys())
            mergeIfInSameCluster(a, b);
    }
    for (const auto &[a, b] : m_inferredClusterPeers)
        mergeIfInSameCluster(a, b);
}

/// Returns the last "Member joined" or "Member left" line that node `a` logged about node `b`.
/// Returns nullptr if there is none, or if `b` has restarted since that line.
///
/// Node `b` counts as restarted if its server started after the line was logged and has a new
/// Hazelcast member ID. A new ID alone is not enough, because IDs also change when two clusters
/// merge.
const LoggedClusterMember *ClusterMembershipGraph::findLastJoinOrLeaveLine(qsizetype a,
                                                                           qsizetype b) const
{
    const LoggedClusterMember *line = m_lastJoinOrLeaveLines[a].value(b, nullptr);
    if (line == nullptr || !m_nodeLogs[b])
        return line;
    const LogFacts &memberLog = *m_nodeLogs[b];
    if (!memberLog.first.isKnown() &&
        m_processObservations.value(b)) // The new run has not logged anything yet.
        return nullptr;
    const bool hasMemberIdChanged = memberLog.localMemberId.value != line->id;
    return hasMemberIdChanged && line->fact.time < memberLog.run.time ? nullptr : line;
}

} // namespace das
