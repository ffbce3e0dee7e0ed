#include "base/plan/zookeeper.h"
#include "base/support/oneline.h"
#include "setup/services/blocking.h"
#include "setup/services/probecatalog.h"

#include "base/support/text.h"
#include "setup/services/foundvalues.h"
#include "setup/services/hadoop/hadooprpc.h"
#include "setup/services/hadoop/hbaseregistry.h"
#include "setup/services/hadoop/zookeeperhandshake.h"
#include "setup/services/hostaddress.h"
#include "setup/services/nodenames.h"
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
                Text::tr("DAS Setup does not set up or test Kerberos")};
    return {Text::tr("%1 is not ready yet: %2").arg(name, run.redacted(*exception)),
            Text::tr("Check its log. HBase waits while HDFS is in safe mode"),
            ProbeError::Kind::NotServing};
}

/// Reports the versions of the region servers, and warns unless the nodes' client is known to work
/// with all of them (facts: event store, hbase).
void checkHBaseVersion(ProbeRun &run, const HBaseRegistry &registry)
{
    const QString advice = Text::tr("DAS is known to work with HBase 1.1.2 to 2.6");
    if (registry.regionServerVersions.isEmpty())
        return run.report(CheckId::Version,
                          registry.regionServers.isEmpty() ? State::NotChecked : State::Warning,
                          Text::tr("The HBase version is unknown"), advice);
    const auto number = [](const QString &text) { return QVersionNumber::fromString(text); };
    const auto [oldest, newest] = std::ranges::minmax(registry.regionServerVersions, {}, number);
    const bool isTooNew = number(newest) >= QVersionNumber(2, 7);
    const bool isKnownToWork = !isTooNew && number(oldest) >= QVersionNumber(1, 1, 2);
    const QString version = run.redacted(isTooNew ? newest : oldest);
    run.report(CheckId::Version, {isKnownToWork ? State::Passed : State::Warning,
                                  Text::tr("HBase %1").arg(version),
                                  isKnownToWork ? QString() : advice,
                                  {},
                                  {.version = version}});
}

/// Checks that the nodes will find the host name of each HBase server. If this computer cannot find
/// one either, skips the remaining checks and returns false.
bool checkHostNamesResolve(ProbeRun &run, const HBaseRegistry &registry)
{
    const QStringList hostNames = registry.hosts();
    // A slow DNS server must leave time for the later checks.
    const ProbeRun lookUpRun =
        run.withSeparateTimeout(std::chrono::milliseconds(run.remainingMs() / 2));
    const NameLookUps lookUps = lookUpForNodes(hostNames, lookUpRun);
    const QVariantMap details{{u"names"_s, hostNames.join(", "_L1)}};
    if (!lookUps.unresolved.isEmpty()) {
        run.failAndSkipRemaining(
            CheckId::Names,
            {Text::tr("HBase uses host names that this computer cannot resolve: %1")
                 .arg(abbreviateList(lookUps.unresolved)),
             Text::tr("Enter their IP addresses under Host names")},
            Text::tr("The names do not resolve"), details);
        return false;
    }
    CheckResult result = lookUps.warning().value_or(
        CheckResult{.summary = Text::tr("The host names of the HBase servers resolve: %1")
                                   .arg(abbreviateList(hostNames))});
    result.details = details;
    run.report(CheckId::Names, result);
    return true;
}

QStringList addressesOf(const QList<HBaseServer> &servers)
{
    QStringList addresses;
    for (const HBaseServer &server : servers)
        addresses.append(formatHostAndPort(server.host, server.port));
    return addresses;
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

/// Returns the result for the active master, which has responded. The plan's master may have become
/// a backup, but counts only if it can be reached.
CheckResult compareMastersWithPlan(ProbeRun &run, const HBaseRegistry &registry,
                                   const EventStorePlan &store)
{
    const QString planned = store.hbaseMaster.trimmed();
    QList<HBaseServer> masters = QList{registry.master.value()} + registry.backupMasters;
    const QString active = addressesOf(masters).first();
    const auto plannedMaster = std::ranges::find_if(masters, [&](const HBaseServer &server) {
        return !planned.isEmpty() && isMasterNamedInPlan(run, planned, server) &&
               (&server == &masters.first() ||
                ProbeSocket(run, server.host, server.port).connectToHost());
    });
    const bool isPlanRight = plannedMaster != masters.end();
    masters.erase(isPlanRight ? plannedMaster : masters.begin());
    CheckResult result = withFoundServers(
        {.summary = Text::tr("The active master is %1").arg(active),
         .details = {{u"activeMaster"_s, active},
                     {u"waitingMasters"_s, addressesOf(registry.backupMasters).join(", "_L1)}}},
        u"eventStore/backupMasters"_s, addressesOf(masters), store.backupMasters);
    if (isPlanRight)
        return result;
    result.facts.foundValues.insert(u"eventStore/hbaseMaster"_s, active);
    if (!planned.isEmpty()) {
        result.status = State::Warning;
        result.summary =
            Text::tr("The active master is %1, but the plan has %2").arg(active, planned);
        result.hint = Text::tr("The firewall rules come from the plan");
    }
    return result;
}

void checkHBaseMaster(ProbeRun &run, const HBaseRegistry &registry, const EventStorePlan &store)
{
    if (!registry.master)
        return run.report(CheckId::Master, State::Error, Text::tr("HBase has no active master"),
                          Text::tr("Start it: bin/hbase-daemon.sh start master"));
    // Wait for the HBase masters for at most half of the test's remaining time. If one hangs,
    // there is then still time to test the region servers.
    ProbeRun masterRun = run.withSeparateTimeout(std::chrono::milliseconds(run.remainingMs() / 2));
    const ProbeError fault = pingHBaseServer(masterRun, *registry.master, kMasterPingMethod);
    CheckResult result = compareMastersWithPlan(masterRun, registry, store);
    if (!fault.summary.isEmpty())
        result = {State::Error, fault.summary, fault.hint, result.details};
    run.report(CheckId::Master, result);
}

void checkRegionServers(ProbeRun &run, const HBaseRegistry &registry, const EventStorePlan &store)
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
    const QVariantMap details{{u"regionServers"_s, servers.size()}};
    if (!failureSummaries.isEmpty())
        return run.report(CheckId::RegionServers, State::Error, abbreviateList(failureSummaries),
                          hint, details);
    run.report(
        CheckId::RegionServers,
        withFoundServers(
            {.summary = Text::tr("%n region servers are running", nullptr, int(servers.size())),
             .details = details},
            u"eventStore/regionServers"_s, addressesOf(servers), store.regionServers));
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
    checkHBaseMaster(run, *registry, store);
    checkRegionServers(run, *registry, store);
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
