#pragma once

/// \file
/// Answers who connects to whom, on which port, why, and whether that is encrypted. ports.csv, the
/// instructions of a node, the check of its host and the drawing of the network all read this list.

#include "base/profile/ports.h"
#include "setup/topology/servers.h"

namespace das {

struct Connection {
    enum class Source : quint8 {
        Publishers,
        Users,
        Nodes,
        /// No other host needs the port, and it has no sign-in or no encryption (facts: ports,
        /// closed servers).
        Nobody,
    };

    Source source = Source::Nodes;
    QList<qsizetype> fromNodes = {}; ///< Indexes into the plan's nodes, for Source::Nodes.
    /// The destination is either the port `nodePort` of `toNodes`, or else `server`.
    QList<qsizetype> toNodes = {};
    EffectivePort nodePort = {};
    std::optional<ExternalServer> server = {};
    Encryption encryption = Encryption::NotEncrypted;

    /// Returns the number of the port, or an empty string if the plan does not know it.
    QString port() const { return server ? server->port : QString::number(nodePort.number); }
    QString purpose() const { return server ? server->purpose : nodePort.description; }
};

/// Returns the connections to the nodes, and then those to externalServers(). Only the nodes that
/// listen on a port of the cluster connect to it, such as the analyzers to those of Spark (facts:
/// ports, port list).
QList<Connection> connectionsOfPlan(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns the ports of the node at `nodeIndex` that a firewall must allow.
QList<EffectivePort> portsToOpen(const QList<Connection> &connections, qsizetype nodeIndex);
/// Returns the ports of that node that have Connection::Source::Nobody.
QList<EffectivePort> portsToKeepClosed(const QList<Connection> &connections, qsizetype nodeIndex);

} // namespace das
