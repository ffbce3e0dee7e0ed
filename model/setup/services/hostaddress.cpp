#include "setup/services/hostaddress.h"

#include "base/support/text.h"

#include <QHostAddress>
#include <QHostInfo>

#include <future>
#include <memory>
#include <thread>

namespace das {

namespace {

/// Looks up a host name or address, and fails if the time budget expires. The lookup cannot be
/// cancelled, so it runs in a detached thread that may outlive this call.
Result<QHostInfo> lookUpHost(const QString &nameOrAddress, const ProbeRun &run)
{
    auto promise = std::make_shared<std::promise<QHostInfo>>();
    std::future<QHostInfo> future = promise->get_future();
    std::thread([nameOrAddress, promise] {
        promise->set_value(QHostInfo::fromName(nameOrAddress));
    }).detach();
    if (run.waitUntil([&future](int timeoutMs) {
            return future.wait_for(std::chrono::milliseconds(timeoutMs)) ==
                   std::future_status::ready;
        }))
        return future.get();
    return fail(Text::tr("the name server did not respond for %1 within %2")
                    .arg(nameOrAddress, formatSeconds(run.budget())));
}

std::unexpected<Error> ipv6OnlyError(const QString &host)
{
    return fail(
        Text::tr("%1 has only an IPv6 address, but the servers support only IPv4").arg(host));
}

} // namespace

Result<QStringList> resolveName(const QString &name, const ProbeRun &run)
{
    const Result<QHostInfo> hostInfo = lookUpHost(name, run);
    if (!hostInfo)
        return std::unexpected(hostInfo.error());
    QStringList addresses;
    for (const QHostAddress &address : hostInfo->addresses()) {
        if (address.protocol() == QAbstractSocket::IPv4Protocol &&
            !addresses.contains(address.toString()))
            addresses.append(address.toString());
    }
    if (!addresses.isEmpty())
        return addresses;
    if (!hostInfo->addresses().isEmpty())
        return ipv6OnlyError(name);
    return fail(Text::tr("This computer cannot resolve %1").arg(name));
}

Result<QString> plannedOrResolvedAddress(const QString &host, const ProbeRun &run)
{
    const QString plannedAddressOrName = run.task().hosts.value(host, host);
    const QHostAddress address(plannedAddressOrName);
    if (address.protocol() == QAbstractSocket::IPv6Protocol)
        return ipv6OnlyError(host);
    if (!address.isNull())
        return plannedAddressOrName;
    return resolveName(plannedAddressOrName, run).transform([](const QStringList &addresses) {
        return addresses.first();
    });
}

QString formatHostAndPort(const QString &host, int port)
{
    return HostAndPort{.name = host, .port = port}.text();
}

} // namespace das
