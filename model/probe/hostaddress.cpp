#include "probe/hostaddress.h"

#include "support/text.h"

#include <QHostAddress>
#include <QHostInfo>

#include <algorithm>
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
    if (run.waitUntil([&future](int ms) {
            return future.wait_for(std::chrono::milliseconds(ms)) == std::future_status::ready;
        }))
        return future.get();
    return fail(Text::tr("the name server did not respond for %1 within %2")
                    .arg(nameOrAddress, secondsText(run.budget())));
}

tl::unexpected<Error> failAsIpv6(const QString &host)
{
    return fail(
        Text::tr("%1 has only an IPv6 address, but the servers support only IPv4").arg(host));
}

} // namespace

Result<QStringList> resolveName(const QString &name, const ProbeRun &run)
{
    const Result<QHostInfo> info = lookUpHost(name, run);
    if (!info)
        return tl::unexpected(info.error());
    QStringList addresses;
    for (const QHostAddress &address : info->addresses()) {
        if (address.protocol() == QAbstractSocket::IPv4Protocol &&
            !addresses.contains(address.toString()))
            addresses.append(address.toString());
    }
    if (!addresses.isEmpty())
        return addresses;
    if (!info->addresses().isEmpty())
        return failAsIpv6(name);
    return fail(Text::tr("this computer cannot resolve %1").arg(name));
}

Result<QString> resolveAddress(const QString &address, const ProbeRun &run)
{
    const Result<QHostInfo> info = lookUpHost(address, run);
    if (!info)
        return tl::unexpected(info.error());
    return info->hostName() == address ? QString() : info->hostName();
}

Result<QString> addressOf(const QString &host, const ProbeRun &run)
{
    const QString plannedHost = run.task().hosts.value(host, host);
    const QHostAddress address(plannedHost);
    if (address.protocol() == QAbstractSocket::IPv6Protocol)
        return failAsIpv6(host);
    if (!address.isNull())
        return plannedHost;
    return resolveName(plannedHost, run).map([](const QStringList &addresses) {
        return addresses.first();
    });
}

QString hostPort(const QString &host, int port)
{
    return (host.contains(u':') ? u'[' + host + u']' : host) + u':' + QString::number(port);
}

} // namespace das
