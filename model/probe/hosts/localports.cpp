#include "probe/hosts/localports.h"

#include <QTcpSocket>

#include <algorithm>
#include <iterator>

namespace das {

bool isPortTaken(const QString &address, int port)
{
    if (port < 1 || port > 65535)
        return false;
    // Java sets SO_REUSEADDR too: connections that have just ended are no obstacle to it.
    QTcpSocket socket;
    const QHostAddress at =
        address.isEmpty() ? QHostAddress(QHostAddress::Any) : QHostAddress(address);
    return !socket.bind(at, quint16(port), QAbstractSocket::ReuseAddressHint) &&
           socket.error() == QAbstractSocket::AddressInUseError;
}

bool isLocalAddress(const QString &address, const QList<QHostAddress> &own)
{
    const QHostAddress wanted(address.trimmed());
    return !wanted.isNull() && (wanted.isLoopback() || own.contains(wanted));
}

QList<EffectivePort> takenPorts(const QList<EffectivePort> &ports, const NodePlan &node)
{
    QList<EffectivePort> taken;
    std::ranges::copy_if(ports, std::back_inserter(taken), [&node](const EffectivePort &port) {
        return isPortTaken(port.id == "hazelcast"_L1 ? node.ip.trimmed() : QString(), port.number);
    });
    return taken;
}

} // namespace das
