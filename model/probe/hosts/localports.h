#pragma once

#include "profile/ports.h"

#include <QHostAddress>

namespace das {

/// Whether something on this machine holds the TCP port already: a server could not open it at
/// `address` (empty: at all addresses). Opens nothing and connects to nothing.
bool isPortTaken(const QString &address, int port);

/// Whether the address is a loopback address or among `own`, those of this computer.
bool isLocalAddress(const QString &address, const QList<QHostAddress> &own);

/// The ports of the node that are taken. The cluster port is opened at the node's own address
/// (facts: clustering, port), the others at all addresses.
QList<EffectivePort> takenPorts(const QList<EffectivePort> &ports, const NodePlan &node);

} // namespace das
