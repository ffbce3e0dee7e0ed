#include "setup/rules/derivedvalues.h"

#include "base/plan/databases.h"
#include "base/plan/hdfs.h"
#include "base/profile/mysqlstores.h"
#include "base/profile/profilecatalog.h"
#include "setup/rules/ruletools.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the URL of a nameservice for NameNodes with failover (facts: event store, hdfs).
QString deriveHdfsUrl(const ClusterPlan &plan)
{
    return plan.eventStore.nameNodes.isEmpty() ? QString() : QString(kDefaultNameserviceUrl);
}

QString deriveSvnCommitNode(const ClusterPlan &plan)
{
    if (plan.deploymentSync.kind != DeploymentSyncKind::Svn)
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

/// Returns the default path of a symbolic link to the installation folder, or an empty string if no
/// link is needed. Spark requires the same path on all analyzer nodes, so they need the link if
/// their installation folders differ (facts: spark, symbolic link).
QString deriveSparkSymbolicLink(const ClusterPlan &plan)
{
    return needsSparkLink(plan) ? QString(kDefaultSparkLinkPath) : QString();
}

/// Calls `visit` for each cluster-wide setting that has a computed default, such as Spark's link.
/// `visit` receives an accessor for the setting and a function that computes its default.
void forEachDerivedClusterSetting(const auto &visit)
{
    visit([](auto &plan) -> auto & { return plan.eventStore.hdfs; }, deriveHdfsUrl);
    visit([](auto &plan) -> auto & { return plan.eventStore.innoDb; }, hasRecordStoreOnMySql);
    visit([](auto &plan) -> auto & { return plan.deploymentSync.autoCommitNodeId; },
          deriveSvnCommitNode);
    visit([](auto &plan) -> auto & { return plan.spark.masterCount; }, deriveSparkMasterCount);
    visit([](auto &plan) -> auto & { return plan.spark.symbolicLink; }, deriveSparkSymbolicLink);
}

/// Calls `visit` for each node setting that has a computed default, such as the host name. `visit`
/// receives a pointer to the NodePlan member and a function that computes the default.
void forEachDerivedNodeSetting(const auto &visit)
{
    visit(&NodePlan::hostName, [](const ClusterPlan & /*plan*/, const NodePlan &node) {
        const bool isAddressHostName = isHostName(node.ip) && !isIpv4(node.ip);
        return isAddressHostName ? node.ip : QString(node.id).replace(u'_', u'-');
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
    forEachDerivedClusterSetting([&plan](auto settingAccessor, auto computeDefault) {
        if (settingAccessor(plan) == std::remove_cvref_t<decltype(settingAccessor(plan))>())
            settingAccessor(plan) = computeDefault(plan);
    });
}

void fillDerivedValues(const ClusterPlan &plan, NodePlan &node)
{
    forEachDerivedNodeSetting([&](auto member, auto computeDefault) {
        if ((node.*member).isEmpty())
            node.*member = computeDefault(plan, node);
    });
}

void updateDerivedValues(const ClusterPlan &before, ClusterPlan &after,
                         bool mayChangeInstallationFolders)
{
    const bool hasTooManyNodesForMinimumHa = before.pattern == Pattern::MinimumHa &&
                                             after.pattern == before.pattern &&
                                             before.nodes.size() <= 2 && after.nodes.size() > 2;
    if (const ProductProfile *profile =
            hasTooManyNodesForMinimumHa ? profileById(after.product) : nullptr;
        profile != nullptr && profile->patterns.contains(Pattern::Custom))
        after.pattern = Pattern::Custom;
    forEachDerivedClusterSetting([&](auto settingAccessor, auto computeDefault) {
        const auto &oldValue = settingAccessor(before);
        if (settingAccessor(std::as_const(after)) == oldValue &&
            computeDefault(before) == oldValue && computeDefault(after) != oldValue)
            settingAccessor(after) = computeDefault(after);
    });
    const bool isNodeCountUnchanged = before.nodes.size() == after.nodes.size();
    for (qsizetype i = 0; i < std::min(before.nodes.size(), after.nodes.size()); ++i) {
        const NodePlan &oldNode = before.nodes[i];
        NodePlan node = std::as_const(after).nodes[i];
        // Skip the node if its ID differs and the number of nodes has changed. The node was then
        // not renamed: an insertion or removal has shifted another node to this index.
        if (node.id != oldNode.id && !isNodeCountUnchanged)
            continue;
        forEachDerivedNodeSetting([&](auto member, auto computeDefault) {
            const bool mayUpdateNodeSetting =
                mayChangeInstallationFolders || member != &NodePlan::home;
            if (mayUpdateNodeSetting && node.*member == oldNode.*member &&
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
