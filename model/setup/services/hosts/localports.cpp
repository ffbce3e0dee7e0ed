#include "setup/services/hosts/localports.h"

#include "base/network/directsocket.h"

#include <QTcpSocket>

#include <algorithm>
#include <iterator>

namespace das {

bool isPortTaken(const QString &address, int port)
{
    if (!isValidPortNumber(port))
        return false;
    // The port is bound with SO_REUSEADDR, as the Java server will bind it. A recently closed
    // connection then does not make the port appear to be in use.
    Direct<QTcpSocket> socket;
    const QHostAddress bindAddress =
        address.isEmpty() ? QHostAddress(QHostAddress::Any) : QHostAddress(address);
    return !socket.bind(bindAddress, quint16(port), QAbstractSocket::ReuseAddressHint) &&
           socket.error() == QAbstractSocket::AddressInUseError;
}

bool isLocalAddress(const QString &address, const QList<QHostAddress> &localAddresses)
{
    const QHostAddress hostAddress(address.trimmed());
    return !hostAddress.isNull() &&
           (hostAddress.isLoopback() || localAddresses.contains(hostAddress));
}

QList<EffectivePort> findPortsInUse(const QList<EffectivePort> &ports, const NodePlan &node)
{
    QList<EffectivePort> portsInUse;
    std::ranges::copy_if(ports, std::back_inserter(portsInUse), [&node](const EffectivePort &port) {
        return isPortTaken(port.id == "hazelcast"_L1 ? node.ip.trimmed() : QString(), port.number);
    });
    return portsInUse;
}

} // namespace das
