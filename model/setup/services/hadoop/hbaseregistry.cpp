#include "setup/services/hadoop/hbaseregistry.h"

#include "base/plan/zookeeper.h"
#include "base/support/text.h"
#include "setup/services/blocking.h"
#include "setup/services/hadoop/zookeeperhandshake.h"
#include "setup/services/hadoop/zookeepersession.h"

#include <QMutex>

#include <algorithm>
#include <atomic>

namespace das {

namespace {

/// The HBase version is read from at most this many region servers.
constexpr qsizetype kMaxRegionServersAskedForVersion = 20;

/// Contacts all ZooKeeper servers in parallel, and returns the address of the first one that opens
/// a session. If none does, fails with the error of the first server in `quorum`.
ProbeResult<HostAndPort> findRespondingZooKeeper(ProbeRun &run, const QList<HostAndPort> &quorum)
{
    std::atomic<bool> hasRespondingServer = false;
    QMutex addressMutex;
    ProbeResult<HostAndPort> address;
    runInParallel(quorum.size(), [&](qsizetype i) {
        ProbeRun handshakeRun(run.task(), run.budget(), {},
                              [&] { return hasRespondingServer || run.isCancelled(); });
        const ProbeResult<QString> handshake =
            performZooKeeperHandshake(handshakeRun, quorum[i].name, quorum[i].port);
        const QMutexLocker lock(&addressMutex);
        if (!hasRespondingServer && (handshake || i == 0)) {
            address = handshake.transform(
                [&](const QString &ip) { return HostAndPort{.name = ip, .port = quorum[i].port}; });
            hasRespondingServer = handshake.has_value();
        }
    });
    return address;
}

/// Converts a ZooKeeper error to a failed check. "Access denied" is reported as "HBase requires
/// Kerberos", because HBase restricts access to its ZooKeeper data when it is secured with
/// Kerberos.
CheckResult zooKeeperErrorResult(const Error &error, const ZooKeeperSession &session)
{
    if (session.wasAccessDenied())
        return {State::Error, Text::tr("HBase requires Kerberos"),
                Text::tr("DAS Setup does not set up or test Kerberos")};
    return {State::Error, error.message, Text::tr("Check the ZooKeeper logs")};
}

/// Returns the error for a missing `parentZnode`. The message suggests znodes with similar names,
/// because HBase may be configured to use a different parent znode.
CheckResult missingParentZnodeResult(ZooKeeperSession &session, const QString &parentZnode,
                                     const ProbeRun &run)
{
    QStringList candidateParentZnodes;
    if (const auto rootChildren = session.children(u"/"_s); rootChildren && *rootChildren) {
        for (const QString &name : **rootChildren) {
            if (name.contains(u"hbase"_s, Qt::CaseInsensitive))
                candidateParentZnodes.append(run.redacted(u'/' + name));
        }
    }
    const QString summary =
        Text::tr("%1 is missing in ZooKeeper: HBase has never started with it").arg(parentZnode);
    if (candidateParentZnodes.isEmpty())
        return {State::Error, summary,
                Text::tr("Start HBase with this quorum, or enter the quorum that it uses")};
    return {State::Error,
            Text::tr("HBase uses %1 in ZooKeeper, but DAS expects %2")
                .arg(candidateParentZnodes.join(", "_L1), parentZnode),
            Text::tr("Enter the ZooKeeper path that HBase uses"),
            {},
            candidateParentZnodes.size() > 1
                ? ProbeFacts()
                : ProbeFacts{.foundValues = {
                                 {u"eventStore/znodeParent"_s, candidateParentZnodes.first()}}}};
}

QList<HBaseServer> parseServerNames(const QStringList &names)
{
    QList<HBaseServer> servers;
    for (const QString &name : names) {
        if (const std::optional<HBaseServer> server = parseHBaseServerName(name))
            servers.append(*server);
    }
    return servers;
}

/// Returns the sorted names of a znode's children, or an empty list if the znode does not exist.
Result<QStringList> sortedChildNames(ZooKeeperSession &session, const QString &path)
{
    const auto names = session.children(path);
    if (!names)
        return std::unexpected(names.error());
    QStringList sortedNames = names->value_or(QStringList());
    sortedNames.sort();
    return sortedNames;
}

Result<> readRegionServers(ZooKeeperSession &session, const QString &parentZnode,
                           HBaseRegistry &registry)
{
    const QString regionServersZnode = parentZnode + u"/rs"_s;
    const Result<QStringList> names = sortedChildNames(session, regionServersZnode);
    if (!names)
        return std::unexpected(names.error());
    registry.regionServers = parseServerNames(*names);
    for (const QString &name :
         names->first(std::min(names->size(), kMaxRegionServersAskedForVersion))) {
        const auto znodeData = session.data(regionServersZnode + u'/' + name);
        if (!znodeData)
            return std::unexpected(znodeData.error());
        const QString version = parseHBaseVersion(znodeData->value_or(QByteArray()));
        if (!version.isEmpty() && !registry.regionServerVersions.contains(version))
            registry.regionServerVersions.append(version);
    }
    return {};
}

/// Returns the HBase server stored in the znode `path`, or std::nullopt if the znode does not
/// exist.
Result<std::optional<HBaseServer>> readServerZnode(ZooKeeperSession &session, const QString &path)
{
    const auto znodeData = session.data(path);
    if (!znodeData)
        return std::unexpected(znodeData.error());
    if (!*znodeData)
        return std::nullopt;
    const Result<HBaseServer> server = parseHBaseServerZnode(**znodeData);
    if (!server)
        return fail(
            Text::tr("%1 in ZooKeeper cannot be read: %2").arg(path, server.error().message));
    return *server;
}

Result<> readMasters(ZooKeeperSession &session, const QString &parentZnode, HBaseRegistry &registry)
{
    const auto master = readServerZnode(session, parentZnode + u"/master"_s);
    if (!master)
        return std::unexpected(master.error());
    registry.master = *master;
    const auto metaTableServer = readServerZnode(session, parentZnode + u"/meta-region-server"_s);
    if (!metaTableServer)
        return std::unexpected(metaTableServer.error());
    registry.metaTableServer = *metaTableServer;
    const Result<QStringList> backupMasterNames =
        sortedChildNames(session, parentZnode + u"/backup-masters"_s);
    if (!backupMasterNames)
        return std::unexpected(backupMasterNames.error());
    registry.backupMasters = parseServerNames(*backupMasterNames);
    return {};
}

Result<> readAccessControl(ZooKeeperSession &session, const QString &parentZnode,
                           HBaseRegistry &registry)
{
    registry.usersWithAccess.emplace();
    for (const QString &scope : {u"hbase:acl"_s, u"@default"_s}) {
        const auto znodeData = session.data(parentZnode + u"/acl/"_s + scope);
        if (!znodeData)
            return std::unexpected(znodeData.error());
        *registry.usersWithAccess += parseHBaseUsersWithAccess(znodeData->value_or(QByteArray()));
    }
    return {};
}

} // namespace

QStringList HBaseRegistry::hosts() const
{
    QStringList names;
    if (master)
        names.append(master->host);
    for (const HBaseServer &server : backupMasters + regionServers) {
        if (!names.contains(server.host, Qt::CaseInsensitive))
            names.append(server.host);
    }
    return names;
}

bool HBaseRegistry::isMetaTableServerRunning() const
{
    return metaTableServer &&
           (regionServers.contains(*metaTableServer) || master == metaTableServer);
}

std::expected<HBaseRegistry, CheckResult> readHBaseRegistry(ProbeRun &run,
                                                            const EventStorePlan &store)
{
    const QList<HostAndPort> quorum = zooKeeperServers(store);
    const ProbeResult<HostAndPort> address = findRespondingZooKeeper(run, quorum);
    if (!address) {
        const QString &connectionFailure = address.error().summary;
        return std::unexpected(CheckResult{
            State::NotChecked,
            quorum.size() > 1 ? Text::tr("No ZooKeeper server of the quorum opens a session: %1")
                                    .arg(connectionFailure)
                              : connectionFailure,
            address.error().hint});
    }
    return readHBaseRegistryAt(run, *address, store);
}

std::expected<HBaseRegistry, CheckResult>
readHBaseRegistryAt(ProbeRun &run, const HostAndPort &address, const EventStorePlan &store)
{
    const QString &parentZnode = store.znodeParent;
    ZooKeeperSession session(run);
    if (const Result<> openResult = session.open(address.name, address.port); !openResult)
        return std::unexpected(zooKeeperErrorResult(openResult.error(), session));
    const auto hbaseChildZnodes = session.children(parentZnode);
    if (!hbaseChildZnodes)
        return std::unexpected(zooKeeperErrorResult(hbaseChildZnodes.error(), session));
    if (!*hbaseChildZnodes)
        return std::unexpected(missingParentZnodeResult(session, parentZnode, run));
    HBaseRegistry registry;
    Result<> readResult = readMasters(session, parentZnode, registry).and_then([&] {
        return readRegionServers(session, parentZnode, registry);
    });
    if (readResult && (*hbaseChildZnodes)->contains("acl"_L1))
        readResult = readAccessControl(session, parentZnode, registry);
    if (!readResult)
        return std::unexpected(zooKeeperErrorResult(readResult.error(), session));
    return registry;
}

} // namespace das
