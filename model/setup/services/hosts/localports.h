#pragma once

/// \file
/// Finds ports of a node that are already in use on this computer, for the Hosts connection test.

#include "base/profile/ports.h"

#include <QHostAddress>

namespace das {

/// Returns whether a TCP port is already in use at `address` on this computer. An empty address
/// means all addresses. Only tries to bind the port, and neither listens nor connects.
bool isPortTaken(const QString &address, int port);

/// Returns whether `address` is a loopback address or one of this computer's `localAddresses`.
bool isLocalAddress(const QString &address, const QList<QHostAddress> &localAddresses);

/// Returns the node's ports that are already in use on this computer. The cluster port (Hazelcast)
/// is tested only on the node's own IP address, and the other ports on all network interfaces
/// (facts: clustering, port).
QList<EffectivePort> findPortsInUse(const QList<EffectivePort> &ports, const NodePlan &node);

} // namespace das
