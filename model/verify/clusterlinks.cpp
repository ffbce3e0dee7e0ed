#include "verify/clusterlinks.h"

#include <algorithm>

namespace das {

namespace {

QString endpoint(const QString &host, int port)
{
    return host + u':' + QString::number(port);
}

} // namespace

ClusterMembershipGraph::ClusterMembershipGraph(const ClusterPlan &plan,
                                               const QList<Result<LogFacts>> &nodes,
                                               const ProcessObservations &processes)
    : m_nodeLogs(nodes),
      m_processObservations(processes),
      m_lastMemberLogLines(nodes.size())
{
    mapAddressesToNodes(plan);
    for (qsizetype a = 0; a < m_nodeLogs.size(); ++a)
        collectMembershipLogLines(a);
    inferMembershipFromSyncRequests();
    inferMembershipFromLoggedDepartures();
    inferMembershipFromStoppedNodeLogs();
    for (qsizetype a = 0; a < m_nodeLogs.size(); ++a)
        m_clusterIdByNode.append(hasServerStopped(a) || isReportedGoneByOtherNode(a) ? -1 : a);
    mergeClusters();
}

bool ClusterMembershipGraph::areJoined(qsizetype a, qsizetype b) const
{
    if (isDown(a) || isDown(b) || findLeaveLine(a, b) != nullptr || findLeaveLine(b, a) != nullptr)
        return false;
    return m_clusterIdByNode[a] == m_clusterIdByNode[b] || findJoinLine(a, b) != nullptr ||
           findJoinLine(b, a) != nullptr ||
           m_nodePairsInferredInSameCluster.contains(NodePair(a, b));
}

const LogMember *ClusterMembershipGraph::findLeaveLine(qsizetype a, qsizetype b) const
{
    const LogMember *line = findLastMembershipLine(a, b);
    return line != nullptr && !line->isInCluster ? line : nullptr;
}

const LogMember *ClusterMembershipGraph::findJoinLine(qsizetype a, qsizetype b) const
{
    const LogMember *line = findLastMembershipLine(a, b);
    return line != nullptr && line->isInCluster ? line : nullptr;
}

QList<LogMember> ClusterMembershipGraph::unplannedMembers(qsizetype a) const
{
    QList<LogMember> membersNotInPlan;
    if (!m_nodeLogs[a])
        return membersNotInPlan;
    for (const LogMember &member : m_nodeLogs[a]->members) {
        if (member.isInCluster && nodeAt(member.address) < 0 && nodeAt(member.name) < 0)
            membersNotInPlan.append(member);
    }
    return membersNotInPlan;
}

qsizetype ClusterMembershipGraph::nodeAt(const QString &address) const
{
    return m_nodeIndexByAddress.value(address, -1);
}

void ClusterMembershipGraph::mapAddressesToNodes(const ClusterPlan &plan)
{
    // Prefer the address on which a node listens according to its log. Its address in the plan is
    // only a fallback, because the node may be configured differently.
    for (qsizetype i = 0; i < m_nodeLogs.size(); ++i) {
        if (m_nodeLogs[i] && m_nodeLogs[i]->localMember.isKnown())
            m_nodeIndexByAddress.insert(m_nodeLogs[i]->localMember.value, i);
    }
    for (qsizetype i = 0; i < m_nodeLogs.size(); ++i) {
        const QString planned = endpoint(plan.nodes[i].ip, plan.nodes[i].port);
        if (!m_nodeIndexByAddress.contains(planned))
            m_nodeIndexByAddress.insert(planned, i);
    }
}

void ClusterMembershipGraph::collectMembershipLogLines(qsizetype a)
{
    if (!m_nodeLogs[a])
        return;
    for (const LogMember &member : m_nodeLogs[a]->members) {
        const qsizetype indexOfNodeAtAddress = nodeAt(member.address);
        const qsizetype b = indexOfNodeAtAddress >= 0 ? indexOfNodeAtAddress : nodeAt(member.name);
        if (b < 0 || b == a)
            continue;
        const LogMember *&line = m_lastMemberLogLines[a][b];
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
        for (const QString &id : m_nodeLogs[a]->sentRequestIds)
            senderByRequestId.insert(id, a);
    }
    for (qsizetype b = 0; b < m_nodeLogs.size() && !senderByRequestId.isEmpty(); ++b) {
        if (!m_nodeLogs[b])
            continue;
        for (const QString &id : m_nodeLogs[b]->receivedRequestIds) {
            if (const qsizetype a = senderByRequestId.value(id, b); a != b)
                m_nodePairsInferredInSameCluster.insert(NodePair(a, b));
        }
    }
}

/// Records that two nodes are in one cluster if both logged the departure of the same Hazelcast
/// member. This matters when neither node has logged the other one joining.
void ClusterMembershipGraph::inferMembershipFromLoggedDepartures()
{
    QHash<QString, qsizetype> firstReporterByDepartedMemberId;
    for (qsizetype a = 0; a < m_nodeLogs.size(); ++a) {
        if (!m_nodeLogs[a] || hasServerStopped(a))
            continue;
        for (const LogMember &member : m_nodeLogs[a]->members) {
            if (member.isInCluster)
                continue;
            if (const qsizetype witness = firstReporterByDepartedMemberId.value(member.id, a);
                witness != a)
                m_nodePairsInferredInSameCluster.insert(NodePair(a, witness));
            else
                firstReporterByDepartedMemberId.insert(member.id, a);
        }
    }
}

/// Uses the logs of stopped servers as evidence. If such a log shows that several nodes joined the
/// cluster, and those nodes still run, they are recorded as being in one cluster.
void ClusterMembershipGraph::inferMembershipFromStoppedNodeLogs()
{
    for (qsizetype witness = 0; witness < m_nodeLogs.size(); ++witness) {
        QList<qsizetype> joinedNodeIndexes = m_lastMemberLogLines[witness].keys();
        joinedNodeIndexes.removeIf([&](qsizetype b) {
            return !hasServerStopped(witness) || hasServerStopped(b) ||
                   findJoinLine(witness, b) == nullptr;
        });
        for (qsizetype i = 1; i < joinedNodeIndexes.size(); ++i)
            m_nodePairsInferredInSameCluster.insert(
                NodePair(joinedNodeIndexes.first(), joinedNodeIndexes[i]));
    }
}

bool ClusterMembershipGraph::hasServerStopped(qsizetype a) const
{
    const std::optional<ProcessObservation> process = m_processObservations.value(a);
    return (process && !process->isRunning) || (m_nodeLogs[a] && m_nodeLogs[a]->stopped.isKnown());
}

bool ClusterMembershipGraph::isReportedGoneByOtherNode(qsizetype a) const
{
    for (qsizetype b = 0; b < m_nodeLogs.size(); ++b) {
        // Node `a` is down only if it has not also logged that `b` left. If each node has logged
        // the other's departure, both are running and the network between them has failed.
        if (b != a && !hasServerStopped(b) && findLeaveLine(b, a) != nullptr &&
            findLeaveLine(a, b) == nullptr)
            return true;
    }
    return false;
}

/// Assigns the same cluster to all nodes that are connected, directly or through other nodes.
void ClusterMembershipGraph::mergeClusters()
{
    const auto mergeIfJoined = [this](qsizetype a, qsizetype b) {
        const qsizetype first = m_clusterIdByNode[a];
        const qsizetype second = m_clusterIdByNode[b];
        if (first >= 0 && second >= 0 && first != second && areJoined(a, b))
            std::ranges::replace(m_clusterIdByNode, second, first);
    };
    for (qsizetype a = 0; a < m_nodeLogs.size(); ++a) {
        for (const qsizetype b : m_lastMemberLogLines[a].keys())
            mergeIfJoined(a, b);
    }
    for (const auto &[a, b] : m_nodePairsInferredInSameCluster)
        mergeIfJoined(a, b);
}

/// Returns the last "Member joined" or "Member left" line that node `a` logged about node `b`, or
/// nullptr if there is none or `b` has restarted since.
///
/// A restart is assumed only if `b` started after the line and has a new Hazelcast member ID. A new
/// ID alone is not enough, because IDs also change when two clusters merge.
const LogMember *ClusterMembershipGraph::findLastMembershipLine(qsizetype a, qsizetype b) const
{
    const LogMember *line = m_lastMemberLogLines[a].value(b, nullptr);
    if (line == nullptr || !m_nodeLogs[b])
        return line;
    const LogFacts &other = *m_nodeLogs[b];
    if (!other.first.isKnown() &&
        m_processObservations.value(b)) // The new run has not logged anything yet.
        return nullptr;
    const bool hasMemberIdChanged = other.localMemberId.value != line->id;
    return hasMemberIdChanged && line->fact.time < other.run.time ? nullptr : line;
}

} // namespace das
