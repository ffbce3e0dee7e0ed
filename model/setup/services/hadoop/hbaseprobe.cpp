#include "base/plan/zookeeper.h"
#include "base/support/oneline.h"
#include "setup/services/blocking.h"
#include "setup/services/probecatalog.h"

#include "base/support/text.h"
#include "setup/services/hadoop/hadooprpc.h"
#include "setup/services/hadoop/hbaseregistry.h"
#include "setup/services/hadoop/zookeeperhandshake.h"
#include "setup/services/hostaddress.h"
#include "setup/services/pings.h"
#include "setup/services/probesocket.h"

#include <QVersionNumber>

#include <algorithm>
#include <atomic>

namespace das {

namespace {

/// The RPC methods with which the test pings HBase masters and region servers. They need no
/// privileges, and succeed only once the server is ready.
constexpr HadoopRpcMethod kMasterPingMethod{"MasterService", "IsMasterRunning"};
constexpr HadoopRpcMethod kRegionServerPingMethod{"AdminService", "GetServerInfo"};

/// Joins up to three items and counts the rest, as in "a, b, c and 5 more".
QString abbreviateList(const QStringList &items)
{
    return joinNamesUpTo(items, 3);
}

/// Pings an HBase server with an RPC call. Returns the error, which is empty on success.
ProbeError pingHBaseServer(ProbeRun &run, const HBaseServer &server, const HadoopRpcMethod &method)
{
    const QString name = formatHostAndPort(server.host, server.port);
    ProbeSocket socket(run, server.host, server.port);
    QByteArray lengthPrefix;
    if (socket.connectToHost() && socket.write(encodeHBaseCall(method)))
        lengthPrefix = socket.read(4);
    const Result<qsizetype> size = hadoopFrameSize(lengthPrefix);
    QByteArray frame;
    if (socket.failure() == SocketFailure::None)
        frame = size ? socket.read(*size) : socket.readUntil("\n", 60);
    if (socket.failure() != SocketFailure::None)
        return socket.fault(u"HBase"_s);
    const Result<QString> exception = parseHBaseExceptionClass(frame);
    if (!exception)
        return {Text::tr("%1 is not an HBase server: %2")
                    .arg(name, describeUnexpectedResponse(lengthPrefix + frame, run)),
                Text::tr("Check the HBase logs")};
    if (exception->isEmpty())
        return {};
    if (exception == "AccessDeniedException"_L1)
        return {Text::tr("%1 requires Kerberos").arg(name),
                Text::tr("DAS does not support Kerberos for HBase")};
    return {Text::tr("%1 is not ready yet: %2").arg(name, run.redacted(*exception)),
            Text::tr("Check its log. HBase waits while HDFS is in safe mode"),
            ProbeError::Kind::NotServing};
}

/// Reports the oldest HBase version among the region servers, and warns if it is older than 1.1.2
/// (facts: event store, hbase).
void checkHBaseVersion(ProbeRun &run, const HBaseRegistry &registry)
{
    if (registry.regionServerVersions.isEmpty())
        return run.report(CheckId::Version, State::NotChecked,
                          Text::tr("The HBase version is unknown"));
    QStringList regionServerVersions = registry.regionServerVersions;
    std::ranges::sort(regionServerVersions, {},
                      [](const QString &text) { return QVersionNumber::fromString(text); });
    const QString oldestVersion = run.redacted(regionServerVersions.first());
    const bool isVersionTooOld =
        QVersionNumber::fromString(oldestVersion) < QVersionNumber(1, 1, 2);
    run.report(CheckId::Version,
               {isVersionTooOld ? State::Warning : State::Passed,
                Text::tr("HBase %1").arg(oldestVersion),
                isVersionTooOld ? Text::tr("DAS needs HBase 1.1.2 or later") : QString(),
                {},
                {.version = oldestVersion}});
}

/// Checks that each HBase server's host name has an IP address, either from a DNS lookup on this
/// computer or from the plan. Warns if the lookup and the plan disagree. If a name has no address
/// at all, skips the remaining checks and returns false.
bool checkHostNamesResolve(ProbeRun &run, const HBaseRegistry &registry)
{
    const QStringList hostNames = registry.hosts();
    // Element i receives the IP addresses that this computer finds for hostNames[i]. It stays empty
    // if the DNS lookup fails.
    QList<QStringList> resolvedAddresses(hostNames.size());
    // The DNS lookups may use only half of the test's remaining time, so that a slow DNS server
    // leaves time for the later checks.
    const std::chrono::milliseconds dnsLookupTimeout(run.remainingMs() / 2);
    runInParallel(hostNames.size(), [&](qsizetype i) {
        resolvedAddresses[i] =
            resolveName(hostNames.at(i), run.withSeparateTimeout(dnsLookupTimeout))
                .value_or(QStringList());
    });
    QStringList unresolvedHostNames;
    QStringList addressMismatchMessages;
    for (qsizetype i = 0; i < hostNames.size(); ++i) {
        // A failed lookup is acceptable if the plan gives an IP address for the host name, because
        // the nodes will then find that address in their hosts files.
        const QString plannedAddress = run.task().hosts.value(hostNames[i]);
        if (plannedAddress.isEmpty() && resolvedAddresses[i].isEmpty())
            unresolvedHostNames.append(hostNames[i]);
        else if (!plannedAddress.isEmpty() && !resolvedAddresses[i].isEmpty() &&
                 !resolvedAddresses[i].contains(plannedAddress))
            addressMismatchMessages.append(
                Text::tr("%1 is %2 on this computer, but %3 in the plan")
                    .arg(hostNames[i], resolvedAddresses[i].join(", "_L1), plannedAddress));
    }
    const QVariantMap details{{u"names"_s, hostNames.join(", "_L1)}};
    if (!unresolvedHostNames.isEmpty()) {
        run.failAndSkipRemaining(
            CheckId::Names,
            {Text::tr("HBase uses host names that this computer cannot resolve: %1")
                 .arg(abbreviateList(unresolvedHostNames)),
             Text::tr("Enter their IP addresses under Host names")},
            Text::tr("The names do not resolve"), details);
        return false;
    }
    if (!addressMismatchMessages.isEmpty())
        run.report(
            CheckId::Names, State::Warning, abbreviateList(addressMismatchMessages),
            Text::tr("Correct the address under Host names, or in /etc/hosts on this computer"),
            details);
    else
        run.report(CheckId::Names, State::Passed,
                   Text::tr("The host names of the HBase servers resolve: %1")
                       .arg(abbreviateList(hostNames)),
                   {}, details);
    return true;
}

/// Returns whether `server` is the HBase master named in the plan. Compares the port, and the host
/// name or IP address.
bool isMasterNamedInPlan(ProbeRun &run, const QString &plannedMaster, const HBaseServer &server)
{
    const HostAndPort planned = readHost(plannedMaster);
    if (planned == HostAndPort{.name = server.host, .port = server.port})
        return true;
    const Result<QString> plannedAddress = plannedOrResolvedAddress(planned.name, run);
    const Result<QString> address = plannedOrResolvedAddress(server.host, run);
    return planned.port == server.port && plannedAddress && address && *plannedAddress == *address;
}

QVariantMap masterDetails(const HBaseRegistry &registry)
{
    QStringList backupMasterNames;
    for (const HBaseServer &server : registry.backupMasters)
        backupMasterNames.append(formatHostAndPort(server.host, server.port));
    return {{u"activeMaster"_s,
             formatHostAndPort(registry.master.value().host, registry.master.value().port)},
            {u"waitingMasters"_s, backupMasterNames.join(", "_L1)}};
}

/// Checks that the active HBase master responds, and that `plannedMaster` is that master or a
/// standby. `plannedMaster` is "host:port", or empty if the plan names none.
void checkHBaseMaster(ProbeRun &run, const HBaseRegistry &registry, const QString &plannedMaster)
{
    if (!registry.master)
        return run.report(CheckId::Master, State::Error, Text::tr("HBase has no active master"),
                          Text::tr("Start it: bin/hbase-daemon.sh start master"));
    const HBaseServer &master = *registry.master;
    const QString name = formatHostAndPort(master.host, master.port);
    // Wait for the HBase master for at most half of the test's remaining time. If the master hangs,
    // there is then still time to test the region servers.
    ProbeRun masterPingRun =
        run.withSeparateTimeout(std::chrono::milliseconds(run.remainingMs() / 2));
    if (const ProbeError fault = pingHBaseServer(masterPingRun, master, kMasterPingMethod);
        !fault.summary.isEmpty())
        return run.report(CheckId::Master, State::Error, fault.summary, fault.hint,
                          masterDetails(registry));
    const auto isPlanned = [&](const HBaseServer &server) {
        return isMasterNamedInPlan(run, plannedMaster, server);
    };
    if (plannedMaster.isEmpty() || isPlanned(master) ||
        std::ranges::any_of(registry.backupMasters, isPlanned))
        return run.report(CheckId::Master, State::Passed,
                          Text::tr("The active master is %1").arg(name), {},
                          masterDetails(registry));
    run.report(
        CheckId::Master,
        {.status = State::Warning,
         .summary =
             Text::tr("The active master is %1, but the plan has %2").arg(name, plannedMaster),
         .hint =
             Text::tr("Enter the active master, so that the firewall rules let the nodes reach it"),
         .details = masterDetails(registry),
         .facts = {.foundValue = name, .fix = SuggestedFix::UseHBaseMaster}});
}

void checkRegionServers(ProbeRun &run, const HBaseRegistry &registry)
{
    const QList<HBaseServer> &servers = registry.regionServers;
    const QString safeModeHint =
        Text::tr("Check the master's log. It waits while HDFS is in safe mode");
    if (servers.isEmpty())
        return run.report(CheckId::RegionServers, State::Error,
                          Text::tr("HBase has no region server"),
                          Text::tr("Start them. If they run: ") + safeModeHint);
    if (!registry.isMetaTableServerRunning())
        return run.report(CheckId::RegionServers, State::Error,
                          Text::tr("HBase is still starting: its catalog is not available yet"),
                          safeModeHint);
    QList<ProbeError> regionServerPingErrors(servers.size());
    std::atomic<bool> ranOutOfTime = false;
    runInParallel(servers.size(), [&](qsizetype i) {
        if (run.remainingMs() == 0)
            ranOutOfTime = true; // Pinging the earlier region servers used up the time limit.
        else
            regionServerPingErrors[i] =
                pingHBaseServer(run, servers.at(i), kRegionServerPingMethod);
    });
    QStringList failureSummaries;
    QString hint;
    for (const ProbeError &fault : std::as_const(regionServerPingErrors)) {
        if (fault.summary.isEmpty())
            continue;
        failureSummaries.append(fault.summary);
        hint = fault.hint;
    }
    if (failureSummaries.isEmpty() && ranOutOfTime)
        return run.report(CheckId::RegionServers, State::Warning,
                          Text::tr("Not all region servers were tested, because the time was up"),
                          Text::tr("Allow more time for the test"));
    run.report(CheckId::RegionServers, failureSummaries.isEmpty() ? State::Passed : State::Error,
               failureSummaries.isEmpty()
                   ? Text::tr("%n region servers are running", nullptr, int(servers.size()))
                   : abbreviateList(failureSummaries),
               hint, {{u"regionServers"_s, servers.size()}});
}

/// Checks that `user`, who runs the servers, may use the tables. A missing grant is only a warning,
/// because the user may be a superuser of HBase, or have the privileges through a group.
void checkHBasePrivileges(ProbeRun &run, const HBaseRegistry &registry, const QString &user)
{
    constexpr CheckId checkId = CheckId::HBasePrivileges;
    if (!registry.usersWithAccess)
        return run.report(checkId, State::Passed, Text::tr("HBase has no access control"));
    if (!user.isEmpty() && registry.usersWithAccess->contains(user))
        return run.report(checkId, State::Passed,
                          Text::tr("%1 may read, write and create tables").arg(user));
    run.report(
        checkId, State::Warning,
        user.isEmpty()
            ? Text::tr("HBase has access control, and the plan does not name the user who runs the "
                       "servers")
            : Text::tr("HBase has access control, and no grant to %1 was found").arg(user),
        Text::tr("A server cannot start without these privileges. In the HBase shell, run: %1")
            .arg(u"grant '%1', 'RWC', '@default'"_s.arg(user.isEmpty() ? u"USER"_s : user)));
}

void testHBase(ProbeRun &run, const EventStorePlan &store, const QString &user)
{
    const auto registry = readHBaseRegistry(run, store);
    if (!registry) {
        run.report(CheckId::Znodes, registry.error());
        return run.skipRemainingChecks(Text::tr("ZooKeeper does not know the HBase servers"));
    }
    if (registry->master && registry->master->hasLegacyZnodeFormat)
        return run.failAndSkipRemaining(
            CheckId::Znodes,
            {Text::tr("HBase is older than 0.96, which DAS does not support"),
             Text::tr("DAS needs HBase 1.1.2 or later")},
            Text::tr("HBase is too old"));
    run.report(CheckId::Znodes, State::Passed,
               Text::tr("HBase is registered in ZooKeeper at %1").arg(store.znodeParent), {},
               {{u"znodeParent"_s, store.znodeParent}});
    checkHBaseVersion(run, *registry);
    checkHBasePrivileges(run, *registry, user);
    if (!checkHostNamesResolve(run, *registry))
        return;
    checkHBaseMaster(run, *registry, store.hbaseMaster.trimmed());
    checkRegionServers(run, *registry);
}

} // namespace

QList<ProbeTask> hbaseTestTasks(const ProbeInput &input)
{
    const EventStorePlan &store = input.plan.eventStore;
    const QList<HostAndPort> quorum = zooKeeperServers(store);
    if (quorum.isEmpty())
        return {};
    const bool isMasterInPlan = !store.hbaseMaster.trimmed().isEmpty();
    return {{ServiceId::HBase,
             isMasterInPlan ? store.hbaseMaster.trimmed() : quorum.first().text(),
             isMasterInPlan ? u"eventStore/hbaseMaster"_s : u"eventStore/zookeeperQuorum"_s,
             {CheckId::Znodes, CheckId::Version, CheckId::HBasePrivileges, CheckId::Names,
              CheckId::Master, CheckId::RegionServers},
             plannedHostAddresses(input.plan),
             {},
             [store, user = input.plan.ssh.owner](ProbeRun &run) { testHBase(run, store, user); }}};
}

ProbeError pingHBaseMaster(ProbeRun &run, const QString &host, int port)
{
    return pingHBaseServer(run, {host, port}, kMasterPingMethod);
}

ProbeError pingRegionServer(ProbeRun &run, const QString &host, int port)
{
    return pingHBaseServer(run, {host, port}, kRegionServerPingMethod);
}

} // namespace das
