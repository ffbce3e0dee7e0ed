#include "probe/blocking.h"
#include "probe/probecatalog.h"
#include "support/oneline.h"

#include "probe/hadoop/hadooprpc.h"
#include "probe/hadoop/hbaseregistry.h"
#include "probe/hadoop/zookeeperhandshake.h"
#include "probe/hostaddress.h"
#include "probe/probesocket.h"
#include "support/text.h"

#include <QVersionNumber>

#include <algorithm>
#include <atomic>

namespace das {

namespace {

/// Questions that HBase answers without any right, and only once it serves.
constexpr HadoopMethod kAskMaster{"MasterService", "IsMasterRunning"};
constexpr HadoopMethod kAskRegionServer{"AdminService", "GetServerInfo"};

/// "a, b, c and 5 more".
QString listText(const QStringList &items)
{
    return firstNames(items, 3);
}

/// What is wrong with one of HBase's servers; an empty summary where nothing is.
ProbeFault troubleOf(ProbeRun &run, const HBaseServer &server, const HadoopMethod &question)
{
    const QString name = hostPort(server.host, server.port);
    ProbeSocket socket(run, server.host, server.port);
    QByteArray head;
    if (socket.connectToHost() && socket.write(hbaseCall(question)))
        head = socket.read(4);
    const Result<qsizetype> size = hadoopFrameSize(head);
    QByteArray frame;
    if (socket.failure() == SocketFailure::None)
        frame = size ? socket.read(*size) : socket.readUntil("\n", 60);
    if (socket.failure() != SocketFailure::None)
        return socket.fault(u"HBase"_s);
    const Result<QString> exception = parseHBaseAnswer(frame);
    if (!exception)
        return {Text::tr("%1 is not an HBase server: %2").arg(name, protocolOf(head + frame, run)),
                Text::tr("Check the HBase logs")};
    if (exception->isEmpty())
        return {};
    if (exception == "AccessDeniedException"_L1)
        return {Text::tr("%1 requires Kerberos").arg(name),
                Text::tr("DAS does not support Kerberos for HBase")};
    return {Text::tr("%1 is not ready yet: %2").arg(name, run.quoted(*exception)),
            Text::tr("Check its log. HBase waits while HDFS is in safe mode")};
}

/// HBase 1.1.2 or later (facts: event store, hbase).
void checkVersion(ProbeRun &run, const HBaseRegistry &registry)
{
    if (registry.versions.isEmpty())
        return run.report(u"version"_s, ProbeStatus::Skipped,
                          Text::tr("The HBase version is unknown"));
    QStringList versions = registry.versions;
    std::ranges::sort(versions, {},
                      [](const QString &text) { return QVersionNumber::fromString(text); });
    const QString oldest = run.quoted(versions.first());
    const bool isOld = QVersionNumber::fromString(oldest) < QVersionNumber(1, 1, 2);
    run.report(u"version"_s, isOld ? ProbeStatus::Warned : ProbeStatus::Passed,
               Text::tr("HBase %1").arg(oldest),
               isOld ? Text::tr("DAS needs HBase 1.1.2 or later") : QString(),
               {{u"version"_s, oldest}});
}

/// The names that HBase gives its clients: each node must find them, and find the same.
bool checkNames(ProbeRun &run, const HBaseRegistry &registry)
{
    const QStringList names = registry.hosts();
    QList<QStringList> here(names.size()); // the addresses of each on this computer
    // A resolver that hangs leaves time for the checks that follow.
    const std::chrono::milliseconds share(run.remainingMs() / 2);
    sideBySide(names.size(), [&](qsizetype i) {
        here[i] = resolveName(names.at(i), run.part(share)).value_or(QStringList());
    });
    QStringList unknown;
    QStringList differing;
    for (qsizetype i = 0; i < names.size(); ++i) {
        // Each node gets the plan's line in its hosts file.
        const QString planned = run.task().hosts.value(names[i]);
        if (planned.isEmpty() && here[i].isEmpty())
            unknown.append(names[i]);
        else if (!planned.isEmpty() && !here[i].isEmpty() && !here[i].contains(planned))
            differing.append(Text::tr("%1 is %2 on this computer, but %3 in the plan")
                                 .arg(names[i], here[i].join(", "_L1), planned));
    }
    const QJsonObject facts{{u"names"_s, names.join(", "_L1)}};
    if (!unknown.isEmpty()) {
        run.giveUp(u"names"_s,
                   {Text::tr("HBase uses host names that this computer cannot resolve: %1")
                        .arg(listText(unknown)),
                    Text::tr("Add their addresses to the hosts table of the plan")},
                   Text::tr("The names do not resolve"), facts);
        return false;
    }
    if (!differing.isEmpty())
        run.report(
            u"names"_s, ProbeStatus::Warned, listText(differing),
            Text::tr("Correct the hosts table of the plan, or the hosts file of this computer"),
            facts);
    else
        run.report(u"names"_s, ProbeStatus::Passed,
                   Text::tr("The host names of the HBase servers resolve: %1").arg(listText(names)),
                   {}, facts);
    return true;
}

/// Whether the plan means that server, by name or by address.
bool isPlanned(ProbeRun &run, const QString &planned, const HBaseServer &server)
{
    const QString host = planned.section(u':', 0, -2);
    if (planned == hostPort(server.host, server.port))
        return true;
    const Result<QString> plannedAddress = addressOf(host, run);
    const Result<QString> address = addressOf(server.host, run);
    return planned.section(u':', -1).toInt() == server.port && plannedAddress && address &&
           *plannedAddress == *address;
}

QJsonObject masterFacts(const HBaseRegistry &registry)
{
    QStringList waiting;
    for (const HBaseServer &server : registry.waitingMasters)
        waiting.append(hostPort(server.host, server.port));
    return {{u"activeMaster"_s, hostPort(registry.master->host, registry.master->port)},
            {u"waitingMasters"_s, waiting.join(", "_L1)}};
}

/// `planned`: "host:port" of the plan; may be empty.
void checkMaster(ProbeRun &run, const HBaseRegistry &registry, const QString &planned)
{
    if (!registry.master)
        return run.report(u"master"_s, ProbeStatus::Failed, Text::tr("HBase has no active master"),
                          Text::tr("Start it: bin/hbase-daemon.sh start master"));
    const HBaseServer &master = *registry.master;
    const QString name = hostPort(master.host, master.port);
    // One that says nothing leaves time for the region servers.
    ProbeRun part = run.part(std::chrono::milliseconds(run.remainingMs() / 2));
    if (const ProbeFault trouble = troubleOf(part, master, kAskMaster); !trouble.summary.isEmpty())
        return run.report(u"master"_s, ProbeStatus::Failed, trouble.summary, trouble.hint,
                          masterFacts(registry));
    const bool isOther = !planned.isEmpty() && !isPlanned(run, planned, master);
    run.report(u"master"_s, ProbeStatus::Passed, Text::tr("The active master is %1").arg(name),
               isOther ? Text::tr("The plan has %1. DAS finds the master through ZooKeeper, so "
                                  "this is only a difference in the documents")
                             .arg(planned)
                       : QString(),
               masterFacts(registry));
}

void checkRegionServers(ProbeRun &run, const HBaseRegistry &registry)
{
    const QList<HBaseServer> &servers = registry.regionServers;
    const QString waits = Text::tr("Check the master's log. It waits while HDFS is in safe mode");
    if (servers.isEmpty())
        return run.report(u"region-servers"_s, ProbeStatus::Failed,
                          Text::tr("HBase has no region server"),
                          Text::tr("Start them. If they run: ") + waits);
    if (!registry.isServed())
        return run.report(u"region-servers"_s, ProbeStatus::Failed,
                          Text::tr("HBase is still starting: its catalog is not available yet"),
                          waits);
    QList<ProbeFault> troubles(servers.size());
    std::atomic<bool> isTimeUp = false;
    sideBySide(servers.size(), [&](qsizetype i) {
        if (run.remainingMs() == 0)
            isTimeUp = true; // the others used it up
        else
            troubles[i] = troubleOf(run, servers.at(i), kAskRegionServer);
    });
    QStringList problems;
    QString hint;
    for (const ProbeFault &trouble : std::as_const(troubles)) {
        if (trouble.summary.isEmpty())
            continue;
        problems.append(trouble.summary);
        hint = trouble.hint;
    }
    if (problems.isEmpty() && isTimeUp)
        return run.skipRest(Text::tr("The time was up"));
    run.report(u"region-servers"_s, problems.isEmpty() ? ProbeStatus::Passed : ProbeStatus::Failed,
               !problems.isEmpty() ? listText(problems)
               : servers.size() == 1
                   ? Text::tr("1 region server is running")
                   : Text::tr("%1 region servers are running").arg(servers.size()),
               hint, {{u"regionServers"_s, servers.size()}});
}

void testHBase(ProbeRun &run, const EventStorePlan &store)
{
    const auto registry = readHBaseRegistry(run, quorumOf(store), store.zookeeperPort);
    if (!registry) {
        const CheckResult &why = registry.error();
        run.report(u"znodes"_s, why.status, why.summary, why.hint);
        return run.skipRest(Text::tr("ZooKeeper does not know the HBase servers"));
    }
    if (registry->master && registry->master->isText)
        return run.giveUp(u"znodes"_s,
                          {Text::tr("HBase is older than 0.96, which DAS does not support"),
                           Text::tr("DAS needs HBase 1.1.2 or later")},
                          Text::tr("HBase is too old"));
    run.report(u"znodes"_s, ProbeStatus::Passed,
               Text::tr("HBase is registered in ZooKeeper at %1").arg(kHBaseParent), {},
               {{u"znodeParent"_s, QString(kHBaseParent)}});
    checkVersion(run, *registry);
    if (!checkNames(run, *registry))
        return;
    checkMaster(run, *registry, store.hbaseMaster.trimmed());
    checkRegionServers(run, *registry);
}

QList<ProbeTask> hbaseTasks(const ProbeInput &input)
{
    const EventStorePlan &store = input.plan.eventStore;
    const QStringList quorum = quorumOf(store);
    if (quorum.isEmpty())
        return {};
    const bool hasMaster = !store.hbaseMaster.trimmed().isEmpty();
    return {
        {u"hbase"_s,
         hasMaster ? store.hbaseMaster.trimmed() : hostPort(quorum.first(), store.zookeeperPort),
         hasMaster ? u"eventStore/hbaseMaster"_s : u"eventStore/zookeeperQuorum"_s,
         {{u"znodes"_s, Text::tr("Znodes")},
          {u"version"_s, Text::tr("Version")},
          {u"names"_s, Text::tr("Names")},
          {u"master"_s, Text::tr("Master")},
          {u"region-servers"_s, Text::tr("Region servers")}},
         hostsOfPlan(input.plan),
         {},
         [store](ProbeRun &run) { testHBase(run, store); }}};
}

} // namespace

Probe hbaseProbe()
{
    return {u"hbase"_s, Text::tr("HBase"), hbaseTasks};
}

} // namespace das
