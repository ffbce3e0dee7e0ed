#include "base/plan/hdfs.h"
#include "base/plan/zookeeper.h"
#include "base/profile/mysqlstores.h"
#include "base/profile/purging.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <QDir>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace das {

namespace {

bool usesHBase(const RuleInput &input)
{
    return input.plan.eventStore.kind == EventStoreKind::HBase;
}

/// Returns true if the plan stores index data in HDFS, which only DAS 3.0.0 does
/// (facts: event store, hdfs).
bool usesHdfs(const RuleInput &input)
{
    return usesHBase(input) && input.profile != nullptr &&
           input.profile->traits.hasAnalyticsFileSystem;
}

void checkEmptyZooKeeperQuorum(const RuleInput &input, Issues &issues)
{
    if (usesHBase(input) && input.plan.eventStore.zookeeperQuorum.isEmpty())
        issues.add(u"eventStore/zookeeperQuorum"_s, Text::tr("The ZooKeeper quorum is empty"),
                   Text::tr("The nodes find HBase through ZooKeeper."),
                   manualFix(Text::tr("Enter the ZooKeeper hosts")));
}

/// Offers to move a znode from the end of the quorum to its own setting, if the rest is valid.
Fix fixForQuorum(EventStorePlan store)
{
    separateZnodeFromQuorum(store);
    if (!std::ranges::all_of(zooKeeperServers(store), isHostName, &HostAndPort::name))
        return manualFix(Text::tr("Enter each server as host or host:port"));
    return {.label = Text::tr("Use %1 as the ZooKeeper path").arg(store.znodeParent),
            .apply = [](ClusterPlan &plan) { separateZnodeFromQuorum(plan.eventStore); }};
}

void checkInvalidQuorumHosts(const RuleInput &input, Issues &issues)
{
    if (!usesHBase(input))
        return;
    for (const QString &entry : input.plan.eventStore.zookeeperQuorum) {
        if (!isHostName(readHost(entry).name))
            issues.add(u"eventStore/zookeeperQuorum"_s,
                       Text::tr("\"%1\" is not a valid host name").arg(entry), {},
                       fixForQuorum(input.plan.eventStore));
    }
}

/// Returns the entries of the quorum without those that repeat a server.
QStringList distinctQuorumEntries(const EventStorePlan &store)
{
    QList<HostAndPort> servers = zooKeeperServers(store);
    QStringList entries;
    for (const QString &entry : store.zookeeperQuorum) {
        if (servers.removeOne(readHost(entry, store.zookeeperPort)) || entry.trimmed().isEmpty())
            entries.append(entry);
    }
    return entries;
}

void checkDuplicateQuorumHosts(const RuleInput &input, Issues &issues)
{
    const EventStorePlan &store = input.plan.eventStore;
    if (usesHBase(input) && distinctQuorumEntries(store) != store.zookeeperQuorum)
        issues.add(u"eventStore/zookeeperQuorum"_s, Text::tr("The quorum contains a host twice"),
                   {}, {Text::tr("Remove the duplicate"), [](ClusterPlan &plan) {
                            plan.eventStore.zookeeperQuorum =
                                distinctQuorumEntries(plan.eventStore);
                        }});
}

void checkZooKeeperCountIsOdd(const RuleInput &input, Issues &issues)
{
    const qsizetype zooKeeperServerCount = input.plan.eventStore.zookeeperQuorum.size();
    if (usesHBase(input) && zooKeeperServerCount > 0 && zooKeeperServerCount % 2 == 0)
        issues.add(u"eventStore/zookeeperQuorum"_s,
                   Text::tr("The quorum has an even number of hosts: %1").arg(zooKeeperServerCount),
                   Text::tr("It survives no more failures than a quorum of %1.")
                       .arg(zooKeeperServerCount - 1),
                   manualFix(Text::tr("Check whether a host is missing")));
}

void checkZooKeeperPortRange(const RuleInput &input, Issues &issues)
{
    if (usesHBase(input))
        checkForms(input, issues);
}

/// ZooKeeper refuses an empty or a relative part in a path, and HBase appends a slash to this one.
void checkZnodePath(const RuleInput &input, Issues &issues)
{
    const QString znode = input.plan.eventStore.znodeParent.trimmed();
    const auto enter = [](ClusterPlan &plan, const QString &path) {
        plan.eventStore.znodeParent = path;
    };
    if (!usesHBase(input))
        return;
    if (!znode.startsWith(u'/'))
        return issues.add(u"eventStore/znodeParent"_s,
                          Text::tr("\"%1\" is not a full path").arg(znode), {},
                          absolutePathFix(znode, enter));
    QString path = QDir::cleanPath(znode);
    if (path == u"/"_s || path.startsWith("/.."_L1))
        path = kDefaultZnodeParent;
    if (path != znode)
        issues.add(u"eventStore/znodeParent"_s,
                   Text::tr("ZooKeeper refuses the path %1").arg(znode), {},
                   {Text::tr("Use %1").arg(path),
                    [enter, path](ClusterPlan &plan) { enter(plan, path); }});
}

void checkHBaseMasterFormat(const RuleInput &input, Issues &issues)
{
    const QString master = input.plan.eventStore.hbaseMaster.trimmed();
    if (!usesHBase(input) || master.isEmpty() || isEndpoint(master))
        return;
    issues.add(u"eventStore/hbaseMaster"_s,
               Text::tr("\"%1\" does not have the form host:port").arg(master), {},
               {Text::tr("Remove the value"),
                [](ClusterPlan &plan) { plan.eventStore.hbaseMaster.clear(); }});
}

/// Returns true if every node has or may have a customized analytics-config.xml. That file defines
/// where the search index is stored, so the plan then needs no HDFS address for the index.
bool allNodesHaveEditedAnalyticsConfig(const RuleInput &input)
{
    const auto hasEditedAnalyticsConfig = [&input](const NodePlan &node) {
        const NodePlan *peer = input.plan.node(node.templateNodeId);
        const NodePlan &origin = peer == nullptr || node.templateNodeId.isEmpty() ? node : *peer;
        const QString &folder = origin.currentConfigurationPath();
        return (origin.wasImportedFromElsewhere() && !input.packs.homes.contains(folder)) ||
               std::ranges::any_of(
                   input.packs.homes.value(folder).editedFiles,
                   [](const QString &path) { return path.endsWith("/analytics-config.xml"_L1); });
    };
    return !input.plan.nodes.isEmpty() &&
           std::ranges::all_of(input.plan.nodes, hasEditedAnalyticsConfig);
}

void checkMissingHdfsUrl(const RuleInput &input, Issues &issues)
{
    if (!usesHdfs(input) || !hdfsFileSystemUrl(input.plan.eventStore).isEmpty() ||
        allNodesHaveEditedAnalyticsConfig(input))
        return;
    issues.add(u"eventStore/hdfs"_s, Text::tr("The HDFS address is missing"),
               Text::tr("%1 stores its index files there.").arg(input.profile->title),
               manualFix(Text::tr("Enter hdfs://host:port of the NameNode")));
}

void checkHdfsUrlFormat(const RuleInput &input, Issues &issues)
{
    const QString hdfsUrl = input.plan.eventStore.hdfs.trimmed();
    static const QRegularExpression pattern(uR"(\Ahdfs://([^/\s]+)/?\z)"_s);
    if (!usesHBase(input) || hdfsUrl.isEmpty() ||
        isHostName(readHost(pattern.match(hdfsUrl).captured(1)).name))
        return;
    Fix fix = manualFix(Text::tr("Enter hdfs://host:port"));
    if (isEndpoint(hdfsUrl))
        fix = {Text::tr("Use hdfs://%1").arg(hdfsUrl),
               [hdfsUrl](ClusterPlan &plan) { plan.eventStore.hdfs = u"hdfs://"_s + hdfsUrl; }};
    issues.add(u"eventStore/hdfs"_s,
               Text::tr("\"%1\" does not have the form hdfs://host:port").arg(hdfsUrl), {}, fix);
}

void checkFormatOfServers(const RuleInput &input, const QString &key, const QStringList &servers,
                          Issues &issues)
{
    for (const QString &server : servers) {
        if (usesHBase(input) && !isEndpoint(server.trimmed()))
            issues.add(u"eventStore/"_s + key,
                       Text::tr("\"%1\" does not have the form host:port").arg(server), {},
                       manualFix(Text::tr("Enter host:port")));
    }
}

void checkNameNodeFormat(const RuleInput &input, Issues &issues)
{
    checkFormatOfServers(input, u"nameNodes"_s, input.plan.eventStore.nameNodes, issues);
}

void checkFoundServerFormat(const RuleInput &input, Issues &issues)
{
    const EventStorePlan &store = input.plan.eventStore;
    checkFormatOfServers(input, u"backupMasters"_s, store.backupMasters, issues);
    checkFormatOfServers(input, u"regionServers"_s, store.regionServers, issues);
    checkFormatOfServers(input, u"dataNodes"_s, store.dataNodes, issues);
}

void checkSingleNameNode(const RuleInput &input, Issues &issues)
{
    QStringList nameNodes = input.plan.eventStore.nameNodes;
    nameNodes.removeDuplicates();
    if (usesHBase(input) && nameNodes.size() == 1)
        issues.add(u"eventStore/nameNodes"_s, Text::tr("A failover needs two different NameNodes"),
                   {}, manualFix(Text::tr("Enter the active and the standby NameNode")));
}

void checkNameservice(const RuleInput &input, Issues &issues)
{
    const EventStorePlan &store = input.plan.eventStore;
    if (const QString url = hdfsFileSystemUrl(store);
        usesHBase(input) && !store.hdfs.isEmpty() && url != store.hdfs)
        issues.add(u"eventStore/hdfs"_s,
                   Text::tr("The NameNodes for failover replace %1").arg(store.hdfs), {},
                   {Text::tr("Use %1").arg(url),
                    [url](ClusterPlan &plan) { plan.eventStore.hdfs = url; }});
}

void checkUnusedHdfsSettings(const RuleInput &input, Issues &issues)
{
    const EventStorePlan &store = input.plan.eventStore;
    // With HBase, the status asks the NameNode even if the product itself does not connect to it.
    const bool isUrlUnused = !hdfsFileSystemUrl(store).isEmpty() && !usesHBase(input);
    if (input.profile == nullptr || usesHdfs(input) || (!isUrlUnused && store.dfsDataDir.isEmpty()))
        return;
    issues.add(
        isUrlUnused ? u"eventStore/hdfs"_s : u"eventStore/dfsDataDir"_s,
        Text::tr("HDFS is not used"),
        usesHBase(input)
            ? Text::tr("%1 stores its index files on the nodes.").arg(input.profile->title)
            : Text::tr("The events are stored in %1.").arg(input.plan.connection().type->title),
        {Text::tr("Remove the value"), [isUrlUnused](ClusterPlan &plan) {
             if (isUrlUnused) {
                 plan.eventStore.hdfs.clear();
                 plan.eventStore.nameNodes.clear();
             }
             plan.eventStore.dfsDataDir.clear();
         }});
}

void checkDfsDataDirIsAbsolute(const RuleInput &input, Issues &issues)
{
    if (usesHdfs(input))
        checkForms(input, issues);
}

/// Reports short Hadoop host names, such as "hadoop1", for which the plan has no /etc/hosts entry.
/// Fully qualified names are not reported, because DNS usually resolves them
/// (facts: clustering, host names).
void checkUnlistedHadoopHostNames(const RuleInput &input, Issues &issues)
{
    if (!usesHBase(input))
        return;
    const EventStorePlan &store = input.plan.eventStore;
    HostAddresses listedOrReportedHosts;
    for (const HostEntry &host : input.plan.hosts)
        listedOrReportedHosts.insert(host.name, host.address);
    const auto reportMissingHostsEntry = [&](const QString &name, const QString &instruction) {
        if (name.isEmpty() || name.contains(u'.') || !isHostName(name) || isLoopback(name) ||
            listedOrReportedHosts.contains(name))
            return;
        listedOrReportedHosts.insert(name, {}); // Report each host name only once.
        issues.add(
            u"hosts/"_s + name, Text::tr("The plan has no IP address for %1").arg(name),
            Text::tr("Every node must resolve every Hadoop host, through DNS or its hosts file."),
            manualFix(instruction));
    };
    const QString missingHostAdvice = Text::tr("Add it under Host names, or to DNS");
    for (const QString &server :
         QStringList{store.hbaseMaster} + store.backupMasters + store.regionServers)
        reportMissingHostsEntry(readHost(server).name, missingHostAdvice);
    for (const HostAndPort &server : zooKeeperServers(store))
        reportMissingHostsEntry(server.name, missingHostAdvice);
    for (const QUrl &nameNode : usesHdfs(input) ? nameNodeUrls(store) : QList<QUrl>())
        reportMissingHostsEntry(nameNode.host(),
                                nameNode.port() > 0
                                    ? missingHostAdvice
                                    : Text::tr("Add it under Host names. If it is a nameservice, "
                                               "enter its NameNodes for failover"));
}

void checkInvalidHostEntryNames(const RuleInput &input, Issues &issues)
{
    for (const HostEntry &entry : input.plan.hosts) {
        const QString name = entry.name;
        if (isHostName(name) && !isIpv4(name))
            continue;
        issues.add(u"hosts/"_s + name,
                   name.isEmpty() ? Text::tr("A line under Host names has no name")
                                  : Text::tr("\"%1\" is not a valid host name").arg(name),
                   Text::tr("It would make the hosts file invalid."),
                   {Text::tr("Remove the line"), [name](ClusterPlan &plan) {
                        plan.hosts.removeIf(
                            [&name](const HostEntry &host) { return host.name == name; });
                    }});
    }
}

/// A second spelling of a name is no issue if it has the same address.
void checkHostsTableDuplicates(const RuleInput &input, Issues &issues)
{
    HostAddresses listedHosts;
    for (qsizetype j = 0; j < input.plan.hosts.size(); ++j) {
        const auto &[name, address] = input.plan.hosts[j];
        const auto first = listedHosts.constFind(name);
        if (first == listedHosts.cend()) {
            listedHosts.insert(name, address);
            continue;
        }
        if (first.key().text() != name && *first == address)
            continue;
        issues.add(u"hosts/"_s + name, Text::tr("%1 is listed twice under Host names").arg(name),
                   Text::tr("Only the first line would be used."),
                   {Text::tr("Remove the second line"), [j, name](ClusterPlan &plan) {
                        if (j < plan.hosts.size() && plan.hosts[j].name == name)
                            plan.hosts.removeAt(j);
                    }});
    }
}

void checkInvalidHostEntryAddresses(const RuleInput &input, Issues &issues)
{
    for (const HostEntry &host : input.plan.hosts) {
        const QString address = host.address.trimmed();
        // Skip completely empty entries, because checkInvalidHostEntryNames() already reports them.
        const bool isEmptyHostEntry = address.isEmpty() && host.name.isEmpty();
        if (isIpv4(address) || isLoopback(address) || isEmptyHostEntry)
            continue;
        issues.add(u"hosts/"_s + host.name,
                   address.isEmpty() ? Text::tr("The address of %1 is missing").arg(host.name)
                                     : Text::tr("\"%1\" is not a valid IPv4 address").arg(address),
                   address.isEmpty() ? QString()
                                     : Text::tr("It is the address of %1.").arg(host.name),
                   manualFix(Text::tr("Enter the host's address")));
    }
}

void checkLoopbackHostEntries(const RuleInput &input, Issues &issues)
{
    for (const HostEntry &host : input.plan.hosts)
        if (isLoopback(host.address.trimmed()))
            issues.add(u"hosts/"_s + host.name,
                       Text::tr("%1 has the loopback address %2").arg(host.name, host.address),
                       Text::tr("On each node, this address is the node itself."),
                       manualFix(Text::tr("Enter the address, as seen from the nodes")));
}

void checkEventRetentionTooShort(const RuleInput &input, Issues &issues)
{
    if (input.plan.eventStore.eventRetentionDays == 1)
        issues.add(u"eventStore/keepDays"_s,
                   Text::tr("Events may be deleted before they are summarized"),
                   Text::tr("With one day, the purge at midnight deletes all events of the day "
                            "that has just ended."),
                   {Text::tr("Keep events for two days"),
                    [](ClusterPlan &plan) { plan.eventStore.eventRetentionDays = 2; }});
}

void checkPurgingDeletesSparkResults(const RuleInput &input, Issues &issues)
{
    if (input.plan.eventStore.eventRetentionDays > 1 && input.profile != nullptr &&
        plannedPurgedTables(*input.profile) == kPurgeAllTablesPatterns)
        issues.add(u"eventStore/keepDays"_s,
                   Text::tr("Purging also deletes the old results of your Spark scripts"),
                   Text::tr("It applies to all tables, unless analytics-config.xml lists others."),
                   manualFix(Text::tr("To keep the results, list only the tables of events under "
                                      "purge-include-tables in analytics-config.xml")));
}

/// Reports the purging of DAS 3.0.x on MyISAM tables. The later versions, which have the
/// write-optimized store, purge with other code.
void checkPurgingOnMyIsam(const RuleInput &input, Issues &issues)
{
    const EventStorePlan &store = input.plan.eventStore;
    if (store.eventRetentionDays > 0 && !store.innoDb && input.profile != nullptr &&
        !input.profile->traits.hasWriteOptimizedStore &&
        hasMyIsamStoreByDefault(*input.profile, input.plan))
        issues.add(
            u"eventStore/innoDb"_s,
            Text::tr("Purging can hang on the MyISAM tables of this version"),
            Text::tr("New records then wait too. InnoDB applies to new tables, and the "
                     "connection test lists those that you must convert."),
            {Text::tr("Use InnoDB"), [](ClusterPlan &plan) { plan.eventStore.innoDb = true; }});
}

constexpr Rule kEventStoreRules[] = {
    {"purging.days.range", Severity::Error, checkForms, "event store, purging", kBlocksAll},
    {"purging.days.few", Severity::Warning, checkEventRetentionTooShort, "event store, purging"},
    {"purging.myisam", Severity::Warning, checkPurgingOnMyIsam, "databases, kinds of table"},
    {"purging.all-tables", Severity::Hint, checkPurgingDeletesSparkResults,
     "event store, purged tables", kBlocksNothing, IssueFlag::FollowsFromChoice},
    {"hbase.quorum.empty", Severity::Error, checkEmptyZooKeeperQuorum, "event store, hbase",
     kBlocksAll},
    {"hbase.quorum.invalid", Severity::Error, checkInvalidQuorumHosts, "event store, hbase",
     kBlocksAll},
    {"hbase.quorum.duplicate", Severity::Warning, checkDuplicateQuorumHosts, "event store, hbase"},
    {"hbase.quorum.even", Severity::Hint, checkZooKeeperCountIsOdd, "event store, hbase"},
    {"hbase.zookeeper-port.range", Severity::Error, checkZooKeeperPortRange, "event store, hbase",
     kBlocksAll},
    {"hbase.znode.not-absolute", Severity::Error, checkZnodePath, "event store, hbase",
     kBlocksWriting},
    {"hbase.master.format", Severity::Error, checkHBaseMasterFormat, "event store, hbase",
     kBlocksAll},
    {"hbase.servers.format", Severity::Error, checkFoundServerFormat, "event store, hbase",
     kBlocksWriting},
    {"hdfs.missing", Severity::Error, checkMissingHdfsUrl, "event store, hdfs", kBlocksAll},
    {"hdfs.format", Severity::Error, checkHdfsUrlFormat, "event store, hdfs", kBlocksAll},
    {"hdfs.name-nodes.format", Severity::Error, checkNameNodeFormat, "event store, hdfs",
     kBlocksAll},
    {"hdfs.name-nodes.single", Severity::Warning, checkSingleNameNode, "event store, hdfs"},
    {"hdfs.nameservice", Severity::Hint, checkNameservice, "event store, hdfs"},
    {"hdfs.unused", Severity::Hint, checkUnusedHdfsSettings, "event store, hdfs"},
    {"hdfs.data-dir.not-absolute", Severity::Error, checkDfsDataDirIsAbsolute, "event store, hdfs",
     kBlocksAll},
    {"hosts.unlisted", Severity::Warning, checkUnlistedHadoopHostNames, "clustering, host names",
     kBlocksNothing, IssueFlag::UnlistedHost},
    {"hosts.name.invalid", Severity::Error, checkInvalidHostEntryNames, "clustering, host names",
     kBlocksAll},
    {"hosts.name.duplicate", Severity::Error, checkHostsTableDuplicates, "clustering, host names",
     kBlocksAll},
    {"hosts.address.invalid", Severity::Error, checkInvalidHostEntryAddresses,
     "clustering, host names", kBlocksAll},
    {"hosts.address.loopback", Severity::Error, checkLoopbackHostEntries, "clustering, host names",
     kBlocksAll, IssueFlag::OnlyForStartedServers},
};

} // namespace

std::span<const Rule> eventStoreRules()
{
    return kEventStoreRules;
}

} // namespace das
