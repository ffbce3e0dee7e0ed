#pragma once

/// \file
/// Finds ports of a node that are already in use on this computer, for the Hosts connection test.

#include "profile/ports.h"

#include <QHostAddress>

namespace das {

/// Returns whether a TCP port is already in use at `address` on this computer. An empty address
/// means all addresses. Only tries to bind the port, and neither listens nor connects.
bool isPortTaken(const QString &address, int port);

/// Returns whether `address` is a loopback address or one of this computer's `localAddresses`.
bool isLocalAddress(const QString &address, const QList<QHostAddress> &localAddresses);

/// Returns the ports of the node that are already in use on this computer. The Hazelcast port is
/// tested only at the node's own address (facts: clustering, port), and the other ports at all
/// addresses.
QList<EffectivePort> takenPorts(const QList<EffectivePort> &ports, const NodePlan &node);

} // namespace das
