#include "probe/hadoop/hbaseregistry.h"

#include "probe/blocking.h"
#include "probe/hadoop/zookeeperhandshake.h"
#include "probe/hadoop/zookeepersession.h"
#include "support/text.h"

#include <QMutex>

#include <algorithm>
#include <atomic>

namespace das {

namespace {

/// The versions of this many region servers are enough.
constexpr qsizetype kMaxVersions = 20;

/// Knocks at all members at the same time; the first that opens ends it. Otherwise the knock at the
/// first member, which says why.
ProbeResult<QString> openMember(ProbeRun &run, const QStringList &quorum, int port)
{
    std::atomic<bool> isFound = false;
    QMutex mutex;
    ProbeResult<QString> address;
    sideBySide(quorum.size(), [&](qsizetype i) {
        ProbeRun part(run.task(), run.budget(), {}, [&] { return isFound || run.isCancelled(); });
        const ProbeResult<QString> knock = readZooKeeperGreeting(part, quorum.at(i), port);
        const QMutexLocker lock(&mutex);
        if (!isFound && (knock || i == 0)) {
            address = knock;
            isFound = knock.has_value();
        }
    });
    return address;
}

/// What keeps us from reading. HBase closes some of its znodes where it demands Kerberos.
CheckResult problemOf(const Error &error, const ZooKeeperSession &session)
{
    if (session.isForbidden())
        return {ProbeStatus::Failed, Text::tr("HBase requires Kerberos"),
                Text::tr("DAS does not support it. Use an HBase whose "
                         "hbase.security.authentication is simple")};
    return {ProbeStatus::Failed, error.message, Text::tr("Check the ZooKeeper logs")};
}

/// There is no /hbase; another name that looks like it may be the one.
CheckResult noParent(ZooKeeperSession &session, const ProbeRun &run)
{
    QStringList others;
    if (const auto top = session.children(u"/"_s); top && *top) {
        for (const QString &name : **top) {
            if (name.contains(u"hbase"_s, Qt::CaseInsensitive))
                others.append(run.quoted(u'/' + name));
        }
    }
    const QString summary =
        Text::tr("%1 is missing in ZooKeeper: HBase has never started with it").arg(kHBaseParent);
    if (others.isEmpty())
        return {ProbeStatus::Failed, summary,
                Text::tr("Start HBase with this quorum, or enter the quorum that it uses")};
    return {ProbeStatus::Failed,
            Text::tr("HBase uses %1 in ZooKeeper, but DAS expects %2")
                .arg(others.join(", "_L1), kHBaseParent),
            Text::tr("Add the property zookeeper.znode.parent to the datasource "
                     "WSO2_ANALYTICS_RS_DB_HBASE of the product pack")};
}

QList<HBaseServer> serversBelow(const QStringList &names)
{
    QList<HBaseServer> servers;
    for (const QString &name : names) {
        if (const std::optional<HBaseServer> server = parseHBaseServerName(name))
            servers.append(*server);
    }
    return servers;
}

/// The names below a znode; none where it is missing.
Result<QStringList> namesBelow(ZooKeeperSession &session, const QString &path)
{
    const auto names = session.children(path);
    if (!names)
        return tl::unexpected(names.error());
    QStringList sorted = names->value_or(QStringList());
    sorted.sort();
    return sorted;
}

Result<> readRegionServers(ZooKeeperSession &session, HBaseRegistry &registry)
{
    const QString folder = kHBaseParent + u"/rs"_s;
    const Result<QStringList> names = namesBelow(session, folder);
    if (!names)
        return tl::unexpected(names.error());
    registry.regionServers = serversBelow(*names);
    for (const QString &name : names->first(std::min(names->size(), kMaxVersions))) {
        const auto data = session.data(folder + u'/' + name);
        if (!data)
            return tl::unexpected(data.error());
        const QString version = parseHBaseVersion(data->value_or(QByteArray()));
        if (!version.isEmpty() && !registry.versions.contains(version))
            registry.versions.append(version);
    }
    return {};
}

/// The server that a znode names; nothing where it is missing.
Result<std::optional<HBaseServer>> serverAt(ZooKeeperSession &session, const QString &path)
{
    const auto data = session.data(path);
    if (!data)
        return tl::unexpected(data.error());
    if (!*data)
        return std::nullopt;
    const Result<HBaseServer> server = parseHBaseMaster(**data);
    if (!server)
        return fail(
            Text::tr("%1 in ZooKeeper cannot be read: %2").arg(path, server.error().message));
    return *server;
}

Result<> readMasters(ZooKeeperSession &session, HBaseRegistry &registry)
{
    const auto master = serverAt(session, kHBaseParent + u"/master"_s);
    if (!master)
        return tl::unexpected(master.error());
    registry.master = *master;
    const auto catalogue = serverAt(session, kHBaseParent + u"/meta-region-server"_s);
    if (!catalogue)
        return tl::unexpected(catalogue.error());
    registry.catalogue = *catalogue;
    const Result<QStringList> waiting = namesBelow(session, kHBaseParent + u"/backup-masters"_s);
    if (!waiting)
        return tl::unexpected(waiting.error());
    registry.waitingMasters = serversBelow(*waiting);
    return {};
}

} // namespace

QStringList HBaseRegistry::hosts() const
{
    QStringList names;
    if (master)
        names.append(master->host);
    for (const HBaseServer &server : waitingMasters + regionServers)
        names.append(server.host);
    names.removeDuplicates();
    return names;
}

bool HBaseRegistry::isServed() const
{
    return catalogue && (regionServers.contains(*catalogue) || master == catalogue);
}

tl::expected<HBaseRegistry, CheckResult> readHBaseRegistry(ProbeRun &run, const QStringList &quorum,
                                                           int port)
{
    const ProbeResult<QString> address = openMember(run, quorum, port);
    if (!address) {
        const QString &why = address.error().summary;
        return tl::unexpected(CheckResult{
            ProbeStatus::Skipped,
            quorum.size() > 1
                ? Text::tr("No ZooKeeper server of the quorum opens a session: %1").arg(why)
                : why,
            address.error().hint});
    }
    ZooKeeperSession session(run);
    if (const Result<> opened = session.open(*address, port); !opened)
        return tl::unexpected(problemOf(opened.error(), session));
    const auto parent = session.children(kHBaseParent);
    if (!parent)
        return tl::unexpected(problemOf(parent.error(), session));
    if (!*parent)
        return tl::unexpected(noParent(session, run));
    HBaseRegistry registry;
    const Result<> read = readMasters(session, registry).and_then([&] {
        return readRegionServers(session, registry);
    });
    if (!read)
        return tl::unexpected(problemOf(read.error(), session));
    return registry;
}

} // namespace das
