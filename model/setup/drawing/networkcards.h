#pragma once

/// \file
/// Collects the content of the drawing of the network. networklayout.h arranges it.

#include "setup/drawing/groups.h"
#include "setup/topology/connections.h"

namespace das {

/// Returns connectionsOfPlan(), with what the tests in `state` have seen where the settings leave
/// the encryption open.
QList<Connection> testedConnections(const ProductProfile &profile, const ClusterPlan &plan,
                                    const TopologyState &state);

/// An arrow, which stands for the connections of one peer that are equally protected.
struct NetworkLink {
    QString ports;
    Encryption encryption = Encryption::NotKnown;

    /// Returns the encryption in words that can stand alone.
    QString encryptionLabel() const;
};

/// A client or a service, with its connections to the nodes.
struct NetworkPeer {
    Card card;
    QList<NetworkLink> links;
};

struct NetworkContent {
    QList<NetworkPeer> clients;
    QList<CardGroup> networks; ///< Each has a card for each host of a node, or range of hosts.
    QList<Card> portCards;     ///< The ports among the nodes, and those that must stay closed.
    QList<NetworkPeer> services;
};

/// Many equal hosts share a card, unless a node of theirs has its ID in `unfoldedIds`.
NetworkContent networkContent(const ClusterPlan &plan, const ProductProfile &profile,
                              const TopologyState &state, const QSet<QString> &unfoldedIds);

} // namespace das
