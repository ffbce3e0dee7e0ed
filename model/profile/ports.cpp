#include "profile/ports.h"

#include "profile/facts.h"
#include "support/text.h"

#include <algorithm>
#include <utility>

namespace das {

namespace {

/// The default Hazelcast port in axis2.xml (facts: clustering, port).
constexpr int kDefaultHazelcastPort = 4000;
constexpr int kMaxPortOffset = 1000;

} // namespace

QList<EffectivePort> effectivePorts(const ProductProfile &profile, const ClusterPlan &plan,
                                    const NodePlan &node)
{
    const Facts facts = flagFactsFor(profile, plan, node);
    QList<EffectivePort> ports;
    ports.append({u"hazelcast"_s, node.port, u"cluster"_s,
                  Text::tr("Cluster membership (Hazelcast)"), false});
    for (const PortTemplate &port : profile.ports) {
        if (!facts.satisfies(port.condition))
            continue;
        const bool followsOffset = facts.satisfies(port.offsetCondition);
        ports.append({port.id, port.number + (followsOffset ? node.portOffset : 0), port.usedBy,
                      profileText(port.description), followsOffset});
    }
    return ports;
}

FreePorts::FreePorts(ClusterPlan plan, const ProductProfile *profile)
    : m_plan(std::move(plan)),
      m_profile(profile)
{
}

QList<EffectivePort> FreePorts::portsOf(const NodePlan &node) const
{
    if (m_profile == nullptr)
        return {{u"hazelcast"_s, node.port, {}, {}, false}};
    const int cacheKey = int(node.roles.toInt()) * 2 + (isHaWorker(m_plan, node) ? 1 : 0);
    auto cached = m_portCache.constFind(cacheKey);
    if (cached == m_portCache.constEnd()) {
        NodePlan nodeWithoutOffset = node;
        nodeWithoutOffset.portOffset = 0;
        cached =
            m_portCache.insert(cacheKey, effectivePorts(*m_profile, m_plan, nodeWithoutOffset));
    }
    QList<EffectivePort> ports = *cached;
    for (EffectivePort &port : ports)
        port.number += port.followsOffset ? node.portOffset : 0;
    ports.first().number = node.port;
    return ports;
}

QSet<int> FreePorts::portsOfOtherNodesOnHost(qsizetype index) const
{
    QSet<int> usedPorts;
    const QString host = m_plan.nodes[index].ip.trimmed();
    for (qsizetype i = 0; i < m_plan.nodes.size(); ++i) {
        if (i == index || host.isEmpty() || m_plan.nodes[i].ip.trimmed() != host)
            continue;
        for (const EffectivePort &port : portsOf(m_plan.nodes[i]))
            usedPorts.insert(port.number);
    }
    return usedPorts;
}

std::optional<int> FreePorts::findFreeClusterPort(qsizetype index) const
{
    const NodePlan &node = m_plan.nodes[index];
    QSet<int> usedPorts = portsOfOtherNodesOnHost(index);
    for (const EffectivePort &port : portsOf(node).sliced(1))
        usedPorts.insert(port.number);
    int number = isPort(node.port) ? node.port : kDefaultHazelcastPort;
    while (usedPorts.contains(number))
        ++number;
    return isPort(number) ? std::optional(number) : std::nullopt;
}

std::optional<int> FreePorts::findFreeOffset(qsizetype index) const
{
    const QSet<int> usedPorts = portsOfOtherNodesOnHost(index);
    NodePlan node = m_plan.nodes[index];
    for (node.portOffset = stockOffset(); node.portOffset <= kMaxPortOffset; ++node.portOffset) {
        QSet<int> nodePorts;
        const auto isFree = [&](const EffectivePort &port) {
            const bool isDuplicate = nodePorts.contains(port.number);
            nodePorts.insert(port.number);
            // The first port is the Hazelcast port. Allow it to collide with another node's port,
            // because no port offset can change it.
            return !isDuplicate && isPort(port.number) &&
                   (nodePorts.size() == 1 || !usedPorts.contains(port.number));
        };
        if (std::ranges::all_of(portsOf(node), isFree))
            return node.portOffset;
    }
    return std::nullopt;
}

void FreePorts::assignPorts(NodePlan &node)
{
    node.port = kDefaultHazelcastPort;
    node.portOffset = stockOffset();
    m_plan.nodes.append(node);
    const qsizetype index = m_plan.nodes.size() - 1;
    NodePlan &addedNode = m_plan.nodes[index];
    // Keep the default offset if no offset is free, which happens when the colliding ports are
    // not affected by the port offset.
    addedNode.portOffset = findFreeOffset(index).value_or(node.portOffset);
    addedNode.port = findFreeClusterPort(index).value_or(node.port);
    node = addedNode;
}

int FreePorts::stockOffset() const
{
    return m_profile == nullptr ? 0 : m_profile->traits.portOffset;
}

QList<QList<EffectivePort>> portsOfNodes(const ClusterPlan &plan, const ProductProfile *profile)
{
    QList<QList<EffectivePort>> ports(plan.nodes.size());
    const FreePorts freePorts(plan, profile);
    if (profile != nullptr)
        std::ranges::transform(plan.nodes, ports.begin(), [&freePorts](const NodePlan &node) {
            return freePorts.portsOf(node);
        });
    return ports;
}

} // namespace das
