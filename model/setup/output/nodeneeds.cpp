#include "setup/output/nodeneeds.h"

#include "base/pack/jardownloads.h"
#include "base/plan/sparklinks.h"
#include "base/profile/startline.h"
#include "setup/output/nodebundles.h"

namespace das {

namespace {

const NodePlan *nodeBefore(const NodePlan &node, const QList<NodePlan> &nodes)
{
    const auto found = std::ranges::find(nodes, node.id, &NodePlan::id);
    return found == nodes.begin() || found == nodes.end() ? nullptr : &*std::prev(found);
}

} // namespace

NodeNeeds::NodeNeeds(const ProductProfile &profile, const ClusterPlan &plan)
    : m_profile(profile),
      m_plan(plan),
      m_ports(plan, &profile),
      m_connections(connectionsOfPlan(profile, plan)),
      m_hostsLines(QString::fromUtf8(hostsFileLines(plan)).trimmed()),
      m_preferredReceiverId(preferredReceiverId(plan))
{
    for (const Connection &connection : std::as_const(m_connections)) {
        const std::optional<ExternalServer> &server = connection.server;
        if (server && server->isUsedByAllNodes() && !server->host.isEmpty() &&
            !server->host.contains(u' ') && !server->port.isEmpty())
            m_services.append(*server);
    }
    for (const QStringList &group : firstStartOrder(plan)) {
        for (const QString &id : group)
            m_nodesInStartOrder.append(*plan.node(id));
    }
}

qsizetype NodeNeeds::indexOf(const NodePlan &node) const
{
    const auto found = std::ranges::find(m_plan.nodes, node.id, &NodePlan::id);
    return found == m_plan.nodes.end() ? -1 : found - m_plan.nodes.begin();
}

QStringList eventPortsOf(const PortAllocator &ports, const NodePlan &node)
{
    QStringList numbers;
    for (const EffectivePort &port : ports.portsOpenedBy(node)) {
        if (port.peerKind == "clients"_L1)
            numbers.append(QString::number(port.number));
    }
    return numbers;
}

QList<NodePlan> NodeNeeds::earlierNodes(const NodePlan &node) const
{
    constexpr qsizetype kMaxCount = 3;
    if (m_nodesInStartOrder.isEmpty() || m_nodesInStartOrder.first().id == node.id)
        return {};
    // The receiver that starts first becomes the active one, even if a node of another role, which
    // commits to Subversion, has started before both.
    if (node.roles.testFlag(Role::Receiver) && node.id != m_preferredReceiverId &&
        m_nodesInStartOrder.first().id != m_preferredReceiverId)
        return {*m_plan.node(m_preferredReceiverId)};
    // Two analyzers must never start at the same moment (facts: spark, simultaneous starts).
    QList<NodePlan> analyzers = m_nodesInStartOrder;
    analyzers.removeIf([](const NodePlan &other) { return !other.roles.testFlag(Role::Analyzer); });
    if (const NodePlan *analyzer = nodeBefore(node, analyzers);
        analyzer != nullptr && analyzer->id != m_nodesInStartOrder.first().id)
        return {*analyzer};
    QList<NodePlan> nodes = m_nodesInStartOrder.mid(0, kMaxCount + 1);
    nodes.removeIf([&node](const NodePlan &other) { return other.id == node.id; });
    return nodes.mid(0, kMaxCount);
}

const NodePlan *NodeNeeds::previousNode(const NodePlan &node) const
{
    return nodeBefore(node, m_nodesInStartOrder);
}

QList<SparkLink> NodeNeeds::sparkLinks(const NodePlan &node) const
{
    QList<SparkLink> links;
    // Spark needs the server's folder at the same path on all analyzer nodes, which a symbolic link
    // can provide. Other nodes do not need the link (facts: spark, settings).
    if (node.roles.testFlag(Role::Analyzer) && !sparkLinkPath(m_plan).isEmpty())
        links.append({m_plan.spark.symbolicLink, true});
    for (const QString &home : symlinkPathsForSpark(m_plan, node))
        links.append({home});
    return links;
}

QString NodeNeeds::javaHome(const NodePlan &node) const
{
    return node.javaHome.isEmpty() ? m_plan.cluster.javaHome : node.javaHome;
}

bool NodeNeeds::hasPortGuard(const NodePlan &node) const
{
    return m_plan.cluster.closesEventPorts && !eventPorts(node).isEmpty();
}

QString NodeNeeds::umask() const
{
    return m_plan.security.hasPrivateFiles ? u"027"_s : QString();
}

QString NodeNeeds::javaVersions() const
{
    const auto hasDriverForJava8 = [](const DatabaseConnection &connection) {
        const QString jar = connection.driverJar.isEmpty()
                                ? QString(driverToDownload(connection).name)
                                : connection.driverJar;
        return identifyJarByFileName(jar).isConnectorJ8OrLater();
    };
    return m_profile.traits.needsJava8 || std::ranges::any_of(m_plan.connections, hasDriverForJava8)
               ? u"1.8"_s
               : u"1.7 1.8"_s;
}

} // namespace das
