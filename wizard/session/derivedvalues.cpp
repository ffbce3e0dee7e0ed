#include "session/derivedvalues.h"

#include "plan/databases.h"
#include "profile/profilecatalog.h"
#include "validate/ruletools.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the ZooKeeper quorum: the first host name of each address in the hosts table.
QStringList deriveZooKeeperQuorum(const ClusterPlan &plan)
{
    QStringList addresses;
    QStringList quorum;
    for (const HostEntry &host : plan.hosts) {
        if (host.name.isEmpty() || addresses.contains(host.address))
            continue;
        if (!host.address.isEmpty())
            addresses.append(host.address);
        quorum.append(host.name);
    }
    return quorum;
}

QString deriveHbaseMaster(const ClusterPlan &plan)
{
    const QString host = plan.eventStore.zookeeperQuorum.value(0);
    return host.isEmpty() ? QString() : host + u":60000"_s;
}

/// Returns the HDFS URL on the HBase master's host, or an empty string if none is needed. Only
/// DAS 3.0.0 keeps its index in HDFS (facts: event store, hdfs).
QString deriveHdfsUrl(const ClusterPlan &plan)
{
    const QString host = hostOf(plan.eventStore.hbaseMaster);
    const ProductProfile *profile = host.isEmpty() ? nullptr : profileById(plan.product);
    return profile != nullptr && profile->traits.hasAnalyticsFileSystem
               ? u"hdfs://%1:9000"_s.arg(host)
               : QString();
}

QString deriveSvnCommitNode(const ClusterPlan &plan)
{
    if (plan.deploymentSync.kind != SyncKind::Svn)
        return {};
    const auto receiver = std::ranges::find_if(
        plan.nodes, [](const NodePlan &node) { return node.roles.testFlag(Role::Receiver); });
    return receiver == plan.nodes.end() ? QString() : receiver->id;
}

int deriveSparkMasterCount(const ClusterPlan &plan)
{
    const auto isAnalyzer = [](const NodePlan &node) {
        return node.roles.testFlag(Role::Analyzer);
    };
    return std::clamp(static_cast<int>(std::ranges::count_if(plan.nodes, isAnalyzer)), 1, 2);
}

/// Returns the default path of Spark's symbolic link if the analyzer nodes have different
/// installation folders. Spark needs the same path on all analyzer nodes, and the link provides it
/// (facts: spark, symbolic link).
QString deriveSparkSymbolicLink(const ClusterPlan &plan)
{
    return haveDifferentHomePaths(plan.nodesWith(Role::Analyzer)) ? QString(kDefaultSparkLink)
                                                                  : QString();
}

/// Calls `visit(accessor, derive)` for each cluster-wide setting that can be computed from other
/// settings, such as the ZooKeeper quorum. A setting may depend on those visited before it.
void forEachDerivedClusterSetting(const auto &visit)
{
    visit(
        [](auto &plan) -> auto & { return plan.eventStore.zookeeperQuorum; },
        deriveZooKeeperQuorum);
    visit(
        [](auto &plan) -> auto & { return plan.eventStore.hbaseMaster; }, deriveHbaseMaster);
    visit(
        [](auto &plan) -> auto & { return plan.eventStore.hdfs; }, deriveHdfsUrl);
    visit(
        [](auto &plan) -> auto & { return plan.deploymentSync.autoCommitNode; },
        deriveSvnCommitNode);
    visit(
        [](auto &plan) -> auto & { return plan.spark.masterCount; }, deriveSparkMasterCount);
    visit(
        [](auto &plan) -> auto & { return plan.spark.symbolicLink; }, deriveSparkSymbolicLink);
}

/// Calls `visit(member, derive)` for each node setting that can be computed from other settings,
/// such as the host name.
void forEachDerivedNodeSetting(const auto &visit)
{
    visit(&NodePlan::hostName, [](const ClusterPlan & /*plan*/, const NodePlan &node) {
        const bool ipFieldHoldsHostName = isHostName(node.ip) && !isIpv4(node.ip);
        return ipFieldHoldsHostName ? node.ip : QString(node.id).replace(u'_', u'-');
    });
    visit(&NodePlan::managementHostName,
          [](const ClusterPlan & /*plan*/, const NodePlan &node) { return node.hostName; });
    visit(&NodePlan::home, [](const ClusterPlan &plan, const NodePlan & /*node*/) {
        return u"/opt/"_s + plan.product;
    });
}

} // namespace

void fillDerivedValues(ClusterPlan &plan)
{
    for (NodePlan &node : plan.nodes)
        fillDerivedValues(plan, node);
    forEachDerivedClusterSetting([&plan](auto accessSetting, auto computeDefault) {
        if (accessSetting(plan) == std::remove_cvref_t<decltype(accessSetting(plan))>())
            accessSetting(plan) = computeDefault(plan);
    });
}

void fillDerivedValues(const ClusterPlan &plan, NodePlan &node)
{
    forEachDerivedNodeSetting([&](auto member, auto computeDefault) {
        if ((node.*member).isEmpty())
            node.*member = computeDefault(plan, node);
    });
}

void updateDerivedValues(const ClusterPlan &before, ClusterPlan &after, bool mayChangeHomePaths)
{
    const bool hasOutgrownTwoNodePattern = before.pattern == Pattern::MinimumHa &&
                                           after.pattern == before.pattern &&
                                           before.nodes.size() <= 2 && after.nodes.size() > 2;
    if (const ProductProfile *profile =
            hasOutgrownTwoNodePattern ? profileById(after.product) : nullptr;
        profile != nullptr && profile->patterns.contains(Pattern::Custom))
        after.pattern = Pattern::Custom;
    forEachDerivedClusterSetting([&](auto accessSetting, auto computeDefault) {
        const auto &oldValue = accessSetting(before);
        if (accessSetting(std::as_const(after)) == oldValue && computeDefault(before) == oldValue &&
            computeDefault(after) != oldValue)
            accessSetting(after) = computeDefault(after);
    });
    const bool isNodeCountUnchanged = before.nodes.size() == after.nodes.size();
    for (qsizetype i = 0; i < std::min(before.nodes.size(), after.nodes.size()); ++i) {
        const NodePlan &oldNode = before.nodes[i];
        NodePlan node = std::as_const(after).nodes[i];
        if (node.id != oldNode.id && !isNodeCountUnchanged)
            continue; // Nodes were added or removed, so this is not the same node as before.
        forEachDerivedNodeSetting([&](auto member, auto computeDefault) {
            const bool mayUpdateSetting = mayChangeHomePaths || member != &NodePlan::home;
            if (mayUpdateSetting && node.*member == oldNode.*member &&
                oldNode.*member == computeDefault(before, oldNode))
                node.*member = computeDefault(after, node);
        });
        if (node != std::as_const(after).nodes[i])
            after.nodes[i] = node;
    }
}

QStringList emptyJarSettingKeys(const ClusterPlan &plan)
{
    QStringList keys;
    for (const DatabaseConnection &connection : plan.connections) {
        if (connection.driverJar.isEmpty())
            keys.append(connectionPlanKey(connection, "driverJar"_L1));
    }
    if (plan.deploymentSync.clientJars.isEmpty())
        keys.append(u"deploymentSync/clientJars"_s);
    return keys;
}

} // namespace das
