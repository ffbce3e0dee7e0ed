#include "base/plan/databases.h"
#include "base/plan/databaseurls.h"
#include "base/plan/hdfs.h"
#include "base/plan/hostnames.h"
#include "base/plan/zookeeper.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <QUrl>

#include <algorithm>
#include <array>

namespace das {

namespace {

/// The host of a service that all nodes share, and the plan key that names it.
struct SharedHost {
    QString planKey;
    QString name;

    bool operator==(const SharedHost &) const = default;
};

/// Returns the hosts that the client of HDFS reads from a URI: the NameNodes and their nameservice.
QList<SharedHost> hdfsHosts(const RuleInput &input)
{
    const EventStorePlan &store = input.plan.eventStore;
    if (store.kind != EventStoreKind::HBase || input.profile == nullptr ||
        !input.profile->traits.hasAnalyticsFileSystem)
        return {};
    QList<SharedHost> hosts{{.planKey = u"eventStore/hdfs"_s,
                             .name = readHost(hdfsFileSystemUrl(store).section(u'/', 2, 2)).name}};
    for (const QString &nameNode : store.nameNodes)
        hosts.append({.planKey = u"eventStore/nameNodes"_s, .name = readHost(nameNode).name});
    return hosts;
}

QList<SharedHost> sharedHosts(const RuleInput &input)
{
    const ClusterPlan &plan = input.plan;
    QList<SharedHost> hosts = hdfsHosts(input);
    for (const WrittenUrl &written : input.urls) {
        if (written.nodeIndex >= 0)
            break; // Each node may have its local registry on its own host.
        const QString planKey =
            written.urlKey.isEmpty()
                ? connectionPlanKey(plan.connectionForDatabase(written.database), "host"_L1)
                : written.urlKey;
        for (const HostAndPort &host :
             hostsInFailoverOrder(connectionForUrl(written.url, DatabaseConnection())))
            hosts.append({.planKey = planKey, .name = host.name});
    }
    for (const HostAndPort &server : zooKeeperServers(plan.eventStore))
        hosts.append({.planKey = u"eventStore/zookeeperQuorum"_s, .name = server.name});
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn)
        hosts.append(
            {.planKey = u"deploymentSync/url"_s, .name = QUrl(plan.deploymentSync.url).host()});
    return hosts;
}

void checkLoopbackServices(const RuleInput &input, Issues &issues)
{
    const QList<NodePlan> &nodes = input.plan.nodes;
    // Different loopback addresses are one host.
    const auto isOnOtherHost = [&nodes](const NodePlan &node) {
        return node.ip.trimmed() != nodes.first().ip.trimmed() &&
               !(isLoopback(node.ip) && isLoopback(nodes.first().ip));
    };
    if (std::ranges::none_of(nodes, isOnOtherHost))
        return;
    QList<SharedHost> reported;
    for (const SharedHost &host : sharedHosts(input)) {
        const bool meansOwnHost = isLoopback(host.name) || host.name == "0.0.0.0"_L1;
        if (!meansOwnHost || reported.contains(host))
            continue;
        reported.append(host);
        issues.add(host.planKey, Text::tr("%1 is a different host on each node").arg(host.name),
                   Text::tr("The nodes run on several hosts and must share this server."),
                   manualFix(Text::tr("Enter the server's address, as seen from the nodes")));
    }
}

void checkUnderscoresInHdfsHosts(const RuleInput &input, Issues &issues)
{
    for (const SharedHost &host : hdfsHosts(input)) {
        if (!host.name.contains(u'_') || !isHostName(host.name))
            continue;
        Fix fix = manualFix(Text::tr("Enter the IP address, or a name without an underscore"));
        if (const QString address = listedAddressOrName(input.plan, host.name); isIpv4(address))
            fix = {.label = Text::tr("Use %1").arg(address),
                   .apply = [name = host.name, address](ClusterPlan &plan) {
                       EventStorePlan &store = plan.eventStore;
                       store.hdfs.replace(u"//"_s + name, u"//"_s + address);
                       for (QString &nameNode : store.nameNodes) {
                           if (const HostAndPort server = readHost(nameNode); server.name == name)
                               nameNode = HostAndPort{.name = address, .port = server.port}.text();
                       }
                   }};
        issues.add(host.planKey,
                   Text::tr("The client of HDFS refuses the underscore in %1").arg(host.name), {},
                   fix);
    }
}

/// Reports a host name of a node to which the table of hosts gives another address.
void checkNodeNamesOfOtherHosts(const RuleInput &input, Issues &issues)
{
    const ClusterPlan &plan = input.plan;
    if (plan.hosts.isEmpty())
        return;
    const QSet<QString> balancerNames = loadBalancerNames(plan);
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NodePlan &node = plan.nodes[i];
        const auto isOfOtherHost = [&](const QString &name) {
            const QString address = listedAddressOrName(plan, name);
            return address != name && isIpv4(address) && isIpv4(node.ip) && address != node.ip &&
                   !balancerNames.contains(name.toLower());
        };
        const bool isOwnName = isOfOtherHost(node.hostName);
        const QString &name = isOwnName ? node.hostName : node.managementHostName;
        if (!isOfOtherHost(name))
            continue;
        const QString otherName = u"das-"_s + name;
        issues.add(
            nodePlanKey(i, isOwnName ? "hostName"_L1 : "managementHostName"_L1),
            Text::tr("%1 has the host name %2, which leads to %3")
                .arg(nodeLabel(plan, i), name, listedAddressOrName(plan, name)),
            Text::tr("That is its address under Host names. A name can have only one address."),
            makeNodeFix(Text::tr("Use %1").arg(otherName), i, [name, otherName](NodePlan &changed) {
                for (QString *text : {&changed.hostName, &changed.managementHostName}) {
                    if (HostName(*text) == name)
                        *text = otherName;
                }
            }));
    }
}

constexpr auto kAddressRules = std::to_array<Rule>({
    {.id = "address.loopback",
     .severity = Severity::Error,
     .check = checkLoopbackServices,
     .documentationSection = "clustering, addresses",
     .blockedUses = kBlocksWriting,
     .flags = IssueFlag::OnlyForStartedServers},
    {.id = "hdfs.underscore",
     .severity = Severity::Error,
     .check = checkUnderscoresInHdfsHosts,
     .documentationSection = "event store, hdfs",
     .blockedUses = kBlocksWriting},
    {.id = "node.host-name.other-host",
     .severity = Severity::Error,
     .check = checkNodeNamesOfOtherHosts,
     .documentationSection = "clustering, host names",
     .blockedUses = kBlocksWriting},
});

} // namespace

std::span<const Rule> addressRules()
{
    return kAddressRules;
}

} // namespace das
