#include "base/profile/ports.h"

#include "base/plan/storedplan.h"
#include "base/profile/templatevariables.h"
#include "base/support/text.h"

#include <algorithm>
#include <utility>

namespace das {

namespace {

/// The default Hazelcast port in axis2.xml (facts: clustering, port).
constexpr int kDefaultHazelcastPort = 4000;
constexpr int kMaxPortOffset = 1000;

/// Returns the ports that a node with the original files would open at port offset 0.
QList<EffectivePort> originalPorts(const ProductProfile &profile, const ClusterPlan &plan,
                                   const NodePlan &node)
{
    const TemplateVariables variables = conditionFlagsFor(profile, plan, node);
    QList<EffectivePort> ports;
    ports.append({u"hazelcast"_s, node.port, u"cluster"_s,
                  Text::tr("Cluster membership (Hazelcast)"), false});
    for (const PortTemplate &port : profile.ports) {
        if (variables.satisfies(port.condition))
            ports.append({port.id, port.number, port.peerKind,
                          translateProfileText(port.description),
                          variables.satisfies(port.portOffsetCondition), port.isMovable, port.group,
                          port.isEncrypted});
    }
    return ports;
}

/// Moves each movable port that is taken to the next one that is not avoided. Adds the numbers of
/// the movable ports to both sets.
void placeMovablePorts(QList<EffectivePort> &ports, QSet<int> &takenPorts, QSet<int> &avoidedPorts)
{
    for (EffectivePort &port : ports) {
        if (!port.isMovable)
            continue;
        const bool mustMove = takenPorts.contains(port.number);
        while (mustMove && avoidedPorts.contains(port.number))
            ++port.number;
        takenPorts.insert(port.number);
        avoidedPorts.insert(port.number);
    }
}

} // namespace

bool areOnSameHost(const NodePlan &left, const NodePlan &right)
{
    const QStringView ip = QStringView(left.ip).trimmed();
    return !ip.isEmpty() && ip == QStringView(right.ip).trimmed();
}

QList<EffectivePort> effectivePorts(const ProductProfile &profile, const ClusterPlan &plan,
                                    const NodePlan &node)
{
    return PortAllocator(plan, &profile).portsOpenedBy(node);
}

PortAllocator::PortAllocator(ClusterPlan plan, const ProductProfile *profile)
    : m_plan(std::move(plan)),
      m_profile(profile)
{
}

QList<EffectivePort> PortAllocator::portsOpenedBy(const NodePlan &node) const
{
    QList<EffectivePort> ownPorts = preferredPorts(node);
    if (std::ranges::none_of(ownPorts, &EffectivePort::isMovable))
        return ownPorts;
    QList<NodePlan> nodesOnHost;
    for (const NodePlan &other : m_plan.nodes) {
        if (other.id == node.id || areOnSameHost(other, node))
            nodesOnHost.append(other.id == node.id ? node : other);
    }
    QSet<int> takenPorts;
    QSet<int> avoidedPorts; // A port that moves must not displace another one.
    for (const NodePlan &other : std::as_const(nodesOnHost)) {
        for (const EffectivePort &port : preferredPorts(other)) {
            avoidedPorts.insert(port.number);
            // The user chooses the Hazelcast port, so that port gives way instead.
            if (!port.isMovable && port.id != "hazelcast"_L1)
                takenPorts.insert(port.number);
        }
    }
    for (const NodePlan &other : std::as_const(nodesOnHost)) {
        QList<EffectivePort> ports = preferredPorts(other);
        placeMovablePorts(ports, takenPorts, avoidedPorts);
        if (other.id == node.id)
            return ports;
    }
    return ownPorts;
}

QList<EffectivePort> PortAllocator::preferredPorts(const NodePlan &node) const
{
    if (m_profile == nullptr)
        return {{u"hazelcast"_s, node.port, {}, {}, false}};
    const int cacheKey = int(node.roles.toInt()) * 2 + (isHaWorker(m_plan, node) ? 1 : 0);
    auto cacheEntry = m_portCacheByRoles.constFind(cacheKey);
    if (cacheEntry == m_portCacheByRoles.constEnd())
        cacheEntry = m_portCacheByRoles.insert(cacheKey, originalPorts(*m_profile, m_plan, node));
    QList<EffectivePort> ports = *cacheEntry;
    for (EffectivePort &port : ports) {
        if (const int imported = port.isMovable ? importedValue(node, port.settingId()).toInt() : 0;
            isValidPortNumber(imported))
            port.number = imported;
        port.number += port.isShiftedByPortOffset ? node.portOffset : 0;
    }
    ports.first().number = node.port;
    return ports;
}

QSet<int> PortAllocator::portsOfOtherNodesOnHost(qsizetype nodeIndex) const
{
    QSet<int> occupiedPorts;
    for (qsizetype i = 0; i < m_plan.nodes.size(); ++i) {
        if (i == nodeIndex || !areOnSameHost(m_plan.nodes[i], m_plan.nodes[nodeIndex]))
            continue;
        for (const EffectivePort &port : portsOpenedBy(m_plan.nodes[i]))
            occupiedPorts.insert(port.number);
    }
    return occupiedPorts;
}

std::optional<int> PortAllocator::findFreeClusterPort(qsizetype nodeIndex) const
{
    const NodePlan &node = m_plan.nodes[nodeIndex];
    QSet<int> occupiedPorts = portsOfOtherNodesOnHost(nodeIndex);
    for (const EffectivePort &port : portsOpenedBy(node).sliced(1))
        occupiedPorts.insert(port.number);
    int candidatePort = isValidPortNumber(node.port) ? node.port : kDefaultHazelcastPort;
    while (occupiedPorts.contains(candidatePort))
        ++candidatePort;
    return isValidPortNumber(candidatePort) ? std::optional(candidatePort) : std::nullopt;
}

std::optional<int> PortAllocator::findFreePortOffset(qsizetype nodeIndex) const
{
    const QSet<int> occupiedPorts = portsOfOtherNodesOnHost(nodeIndex);
    NodePlan node = m_plan.nodes[nodeIndex];
    for (node.portOffset = defaultPortOffset(); node.portOffset <= kMaxPortOffset;
         ++node.portOffset) {
        QSet<int> nodePorts;
        const auto isPortFree = [&](const EffectivePort &port) {
            if (port.isMovable)
                return true;
            const bool isDuplicate = nodePorts.contains(port.number);
            nodePorts.insert(port.number);
            // The first port in the list is the Hazelcast port, which ignores the port offset.
            // Accept that port even if another node uses it, because no offset could resolve the
            // collision.
            return !isDuplicate && isValidPortNumber(port.number) &&
                   (nodePorts.size() == 1 || !occupiedPorts.contains(port.number));
        };
        if (std::ranges::all_of(preferredPorts(node), isPortFree))
            return node.portOffset;
    }
    return std::nullopt;
}

void PortAllocator::assignPorts(NodePlan &node)
{
    node.port = kDefaultHazelcastPort;
    node.portOffset = defaultPortOffset();
    m_plan.nodes.append(node);
    const qsizetype nodeIndex = m_plan.nodes.size() - 1;
    NodePlan &addedNode = m_plan.nodes[nodeIndex];
    // Fall back to the default port offset if no offset avoids all port collisions.
    addedNode.portOffset = findFreePortOffset(nodeIndex).value_or(node.portOffset);
    addedNode.port = findFreeClusterPort(nodeIndex).value_or(node.port);
    node = addedNode;
}

int PortAllocator::defaultPortOffset() const
{
    return m_profile == nullptr ? 0 : m_profile->traits.portOffset;
}

QList<QList<EffectivePort>> effectivePortsPerNode(const ClusterPlan &plan,
                                                  const ProductProfile *profile)
{
    QList<QList<EffectivePort>> ports(plan.nodes.size());
    const PortAllocator portAllocator(plan, profile);
    if (profile != nullptr)
        std::ranges::transform(plan.nodes, ports.begin(), [&portAllocator](const NodePlan &node) {
            return portAllocator.portsOpenedBy(node);
        });
    return ports;
}

} // namespace das
