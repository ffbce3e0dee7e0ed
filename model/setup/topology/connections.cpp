#include "setup/topology/connections.h"

#include <algorithm>

namespace das {

namespace {

/// Returns who connects to `port`, or std::nullopt if it is closed or listens only on loopback.
std::optional<Connection::Source> sourceOfPort(const EffectivePort &port)
{
    using enum Connection::Source;
    static const QMap<QString, Connection::Source> sources{{u"cluster"_s, Nodes},
                                                           {u"clients"_s, Publishers},
                                                           {u"people"_s, Users},
                                                           {u"closed"_s, Nobody},
                                                           {u"unprotected"_s, Nobody}};
    return sources.contains(port.peerKind) ? std::optional(sources[port.peerKind]) : std::nullopt;
}

QList<EffectivePort> listeningPorts(const PortAllocator &allocator, const NodePlan &node)
{
    QList<EffectivePort> ports;
    for (EffectivePort port : allocator.portsOpenedBy(node)) {
        ports.append(port);
        // Spark's block manager needs two consecutive ports, because one node runs both the Spark
        // driver and an executor. The driver can run on any analyzer node. Spark jobs hang if the
        // second port is closed.
        if (port.id == "spark.blockManager"_L1) {
            ++port.number;
            ports.append(port);
        }
    }
    return ports;
}

QList<Connection> connectionsToNodes(const ProductProfile &profile, const ClusterPlan &plan)
{
    const PortAllocator allocator(plan, &profile);
    QList<Connection> connections;
    // The key is the port's ID, because its number depends on each node's port offset.
    QHash<QString, QList<qsizetype>> nodesByPortId;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        for (const EffectivePort &port : listeningPorts(allocator, plan.nodes[i])) {
            const std::optional<Connection::Source> source = sourceOfPort(port);
            if (!source)
                continue;
            const auto known = std::ranges::find(connections, port, &Connection::nodePort);
            if (known != connections.end())
                known->toNodes.append(i);
            else
                connections.append({.source = *source,
                                    .toNodes = {i},
                                    .nodePort = port,
                                    .encryption = port.isEncrypted ? Encryption::Encrypted
                                                                   : Encryption::NotEncrypted});
            if (QList<qsizetype> &nodes = nodesByPortId[port.id]; !nodes.endsWith(i))
                nodes.append(i);
        }
    }
    for (Connection &connection : connections) {
        if (connection.source == Connection::Source::Nodes)
            connection.fromNodes = nodesByPortId[connection.nodePort.id];
    }
    return connections;
}

/// A dashboard node signs its users in through the load balancer (facts: clients, public name).
QList<qsizetype> nodesThatUse(const ExternalServer &server, const ClusterPlan &plan)
{
    QList<qsizetype> indexes;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const Role role =
            server.kind == ExternalServer::Kind::Spark ? Role::Analyzer : Role::Dashboard;
        if (server.isUsedByAllNodes() || plan.nodes[i].roles.testFlag(role))
            indexes.append(i);
    }
    return indexes;
}

QList<EffectivePort> portsOfNode(const QList<Connection> &connections, qsizetype nodeIndex,
                                 bool isClosed)
{
    QList<EffectivePort> ports;
    for (const Connection &connection : connections) {
        if ((connection.source == Connection::Source::Nobody) == isClosed &&
            connection.toNodes.contains(nodeIndex))
            ports.append(connection.nodePort);
    }
    return ports;
}

} // namespace

QList<Connection> connectionsOfPlan(const ProductProfile &profile, const ClusterPlan &plan)
{
    QList<Connection> connections = connectionsToNodes(profile, plan);
    for (const ExternalServer &server : externalServers(profile, plan)) {
        connections.append({.fromNodes = nodesThatUse(server, plan),
                            .server = server,
                            .encryption = server.encryption});
        if (server.kind == ExternalServer::Kind::LoadBalancer)
            connections.append({.source = Connection::Source::Users,
                                .server = server,
                                .encryption = server.encryption});
    }
    return connections;
}

QList<EffectivePort> portsToOpen(const QList<Connection> &connections, qsizetype nodeIndex)
{
    return portsOfNode(connections, nodeIndex, false);
}

QList<EffectivePort> portsToKeepClosed(const QList<Connection> &connections, qsizetype nodeIndex)
{
    return portsOfNode(connections, nodeIndex, true);
}

} // namespace das
