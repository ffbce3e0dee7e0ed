#include "verify/clusterlinks.h"

#include <algorithm>

namespace das {

namespace {

QString endpoint(const QString &host, int port)
{
    return host + u':' + QString::number(port);
}

} // namespace

ClusterLinks::ClusterLinks(const ClusterPlan &plan, const QList<Result<LogFacts>> &nodes,
                           const ProcessObservations &processes)
    : m_nodes(nodes),
      m_processes(processes),
      m_lastLines(nodes.size())
{
    mapAddressesToNodes(plan);
    for (qsizetype a = 0; a < m_nodes.size(); ++a)
        readMembers(a);
    pairByMessages();
    pairByLostMembers();
    pairByStoppedWitnesses();
    for (qsizetype a = 0; a < m_nodes.size(); ++a)
        m_clusters.append(hasEnded(a) || isLostByOthers(a) ? -1 : a);
    mergeClusters();
}

bool ClusterLinks::areJoined(qsizetype a, qsizetype b) const
{
    if (isDown(a) || isDown(b) || findLeaveLine(a, b) != nullptr || findLeaveLine(b, a) != nullptr)
        return false;
    return m_clusters[a] == m_clusters[b] || findJoinLine(a, b) != nullptr ||
           findJoinLine(b, a) != nullptr || m_pairs.contains(NodePair(a, b));
}

const LogMember *ClusterLinks::findLeaveLine(qsizetype a, qsizetype b) const
{
    const LogMember *line = lastLineAbout(a, b);
    return line != nullptr && !line->isInCluster ? line : nullptr;
}

const LogMember *ClusterLinks::findJoinLine(qsizetype a, qsizetype b) const
{
    const LogMember *line = lastLineAbout(a, b);
    return line != nullptr && line->isInCluster ? line : nullptr;
}

QList<LogMember> ClusterLinks::unplannedMembers(qsizetype a) const
{
    QList<LogMember> unplanned;
    if (!m_nodes[a])
        return unplanned;
    for (const LogMember &member : m_nodes[a]->members) {
        if (member.isInCluster && nodeAt(member.address) < 0 && nodeAt(member.name) < 0)
            unplanned.append(member);
    }
    return unplanned;
}

qsizetype ClusterLinks::nodeAt(const QString &address) const
{
    return m_addresses.value(address, -1);
}

void ClusterLinks::mapAddressesToNodes(const ClusterPlan &plan)
{
    // The address that a node has really bound takes precedence over a planned one.
    for (qsizetype i = 0; i < m_nodes.size(); ++i) {
        if (m_nodes[i] && m_nodes[i]->localMember.isKnown())
            m_addresses.insert(m_nodes[i]->localMember.value, i);
    }
    for (qsizetype i = 0; i < m_nodes.size(); ++i) {
        const QString planned = endpoint(plan.nodes[i].ip, plan.nodes[i].port);
        if (!m_addresses.contains(planned))
            m_addresses.insert(planned, i);
    }
}

void ClusterLinks::readMembers(qsizetype a)
{
    if (!m_nodes[a])
        return;
    for (const LogMember &member : m_nodes[a]->members) {
        const qsizetype byAddress = nodeAt(member.address);
        const qsizetype b = byAddress >= 0 ? byAddress : nodeAt(member.name);
        if (b < 0 || b == a)
            continue;
        const LogMember *&line = m_lastLines[a][b];
        if (line == nullptr || line->fact.time <= member.fact.time)
            line = &member;
    }
}

/// Pairs the sender of a request to synchronize with its receivers (facts: logs, synchronizer).
void ClusterLinks::pairByMessages()
{
    QHash<QString, qsizetype> senders;
    for (qsizetype a = 0; a < m_nodes.size(); ++a) {
        if (!m_nodes[a])
            continue;
        for (const QString &id : m_nodes[a]->sentRequestIds)
            senders.insert(id, a);
    }
    for (qsizetype b = 0; b < m_nodes.size() && !senders.isEmpty(); ++b) {
        if (!m_nodes[b])
            continue;
        for (const QString &id : m_nodes[b]->receivedRequestIds) {
            if (const qsizetype a = senders.value(id, b); a != b)
                m_pairs.insert(NodePair(a, b));
        }
    }
}

/// Pairs the nodes that have seen the same run of a member leave. That member may have been the
/// only one that had logged both of them.
void ClusterLinks::pairByLostMembers()
{
    QHash<QString, qsizetype> firstWitnesses;
    for (qsizetype a = 0; a < m_nodes.size(); ++a) {
        if (!m_nodes[a] || hasEnded(a))
            continue;
        for (const LogMember &member : m_nodes[a]->members) {
            if (member.isInCluster)
                continue;
            if (const qsizetype witness = firstWitnesses.value(member.id, a); witness != a)
                m_pairs.insert(NodePair(a, witness));
            else
                firstWitnesses.insert(member.id, a);
        }
    }
}

/// Pairs the nodes that a stopped node had seen join. They may not have logged its loss yet.
void ClusterLinks::pairByStoppedWitnesses()
{
    for (qsizetype witness = 0; witness < m_nodes.size(); ++witness) {
        QList<qsizetype> joined = m_lastLines[witness].keys();
        joined.removeIf([&](qsizetype b) {
            return !hasEnded(witness) || hasEnded(b) || findJoinLine(witness, b) == nullptr;
        });
        for (qsizetype i = 1; i < joined.size(); ++i)
            m_pairs.insert(NodePair(joined.first(), joined[i]));
    }
}

bool ClusterLinks::hasEnded(qsizetype a) const
{
    const std::optional<ProcessObservation> process = m_processes.value(a);
    return (process && !process->isRunning) || (m_nodes[a] && m_nodes[a]->stopped.isKnown());
}

bool ClusterLinks::isLostByOthers(qsizetype a) const
{
    for (qsizetype b = 0; b < m_nodes.size(); ++b) {
        // In a split brain, each side logs that the other has left. A dead node logs nothing.
        if (b != a && !hasEnded(b) && findLeaveLine(b, a) != nullptr &&
            findLeaveLine(a, b) == nullptr)
            return true;
    }
    return false;
}

/// Merges the clusters of all nodes that are joined directly.
void ClusterLinks::mergeClusters()
{
    const auto mergeIfJoined = [this](qsizetype a, qsizetype b) {
        const qsizetype first = m_clusters[a];
        const qsizetype second = m_clusters[b];
        if (first >= 0 && second >= 0 && first != second && areJoined(a, b))
            std::ranges::replace(m_clusters, second, first);
    };
    for (qsizetype a = 0; a < m_nodes.size(); ++a) {
        for (const qsizetype b : m_lastLines[a].keys())
            mergeIfJoined(a, b);
    }
    for (const auto &[a, b] : m_pairs)
        mergeIfJoined(a, b);
}

/// Returns the last line in which `a` has logged the current run of `b`, or nullptr. A line about
/// an earlier run has another member ID and precedes the current run. After two clusters have
/// merged, the ID is new too, but the line is later.
const LogMember *ClusterLinks::lastLineAbout(qsizetype a, qsizetype b) const
{
    const LogMember *line = m_lastLines[a].value(b, nullptr);
    if (line == nullptr || !m_nodes[b])
        return line;
    const LogFacts &other = *m_nodes[b];
    if (!other.first.isKnown() && m_processes.value(b)) // The new run has not logged anything yet.
        return nullptr;
    const bool isOtherRun = other.localId.value != line->id;
    return isOtherRun && line->fact.time < other.run.time ? nullptr : line;
}

} // namespace das
