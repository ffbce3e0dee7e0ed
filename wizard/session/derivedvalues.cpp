#include "session/derivedvalues.h"

#include "plan/databases.h"
#include "profile/profilecatalog.h"
#include "validate/ruletools.h"

#include <algorithm>

namespace das {

namespace {

/// The first name of each address.
QStringList quorumOf(const ClusterPlan &plan)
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

QString hbaseMasterOf(const ClusterPlan &plan)
{
    const QString host = plan.eventStore.zookeeperQuorum.value(0);
    return host.isEmpty() ? QString() : host + u":60000"_s;
}

/// Only DAS 3.0.0 keeps its index there (facts: event store, hdfs).
QString hdfsOf(const ClusterPlan &plan)
{
    const QString host = hostOf(plan.eventStore.hbaseMaster);
    const ProductProfile *profile = host.isEmpty() ? nullptr : profileById(plan.product);
    return profile != nullptr && profile->traits.analyticsFileSystem ? u"hdfs://%1:9000"_s.arg(host)
                                                                     : QString();
}

QString committerOf(const ClusterPlan &plan)
{
    if (plan.deploymentSync.kind != SyncKind::Svn)
        return {};
    const auto receiver = std::ranges::find_if(
        plan.nodes, [](const NodePlan &node) { return node.roles.testFlag(Role::Receiver); });
    return receiver == plan.nodes.end() ? QString() : receiver->id;
}

int mastersOf(const ClusterPlan &plan)
{
    const auto isAnalyzer = [](const NodePlan &node) {
        return node.roles.testFlag(Role::Analyzer);
    };
    return std::clamp(static_cast<int>(std::ranges::count_if(plan.nodes, isAnalyzer)), 1, 2);
}

/// Spark needs one path for all analyzers (facts: spark, symbolic link).
QString linkOf(const ClusterPlan &plan)
{
    return haveDifferentHomes(plan.nodesWith(Role::Analyzer)) ? QString(kDefaultSparkLink)
                                                              : QString();
}

/// Calls `use` with where each value of the cluster stands and what it is derived by; each may be
/// derived from those before it.
void visitClusterValues(const auto &use)
{
    use(
        [](auto &plan) -> auto & { return plan.eventStore.zookeeperQuorum; }, quorumOf);
    use(
        [](auto &plan) -> auto & { return plan.eventStore.hbaseMaster; }, hbaseMasterOf);
    use(
        [](auto &plan) -> auto & { return plan.eventStore.hdfs; }, hdfsOf);
    use(
        [](auto &plan) -> auto & { return plan.deploymentSync.autoCommitNode; }, committerOf);
    use(
        [](auto &plan) -> auto & { return plan.spark.masterCount; }, mastersOf);
    use(
        [](auto &plan) -> auto & { return plan.spark.symbolicLink; }, linkOf);
}

/// The same for the values of a node.
void visitNodeValues(const auto &use)
{
    use(&NodePlan::hostName, [](const ClusterPlan & /*plan*/, const NodePlan &node) {
        const bool isName = isHostName(node.ip) && !isIpv4(node.ip);
        return isName ? node.ip : QString(node.id).replace(u'_', u'-');
    });
    use(&NodePlan::managementHostName,
        [](const ClusterPlan & /*plan*/, const NodePlan &node) { return node.hostName; });
    use(&NodePlan::home, [](const ClusterPlan &plan, const NodePlan & /*node*/) {
        return u"/opt/"_s + plan.product;
    });
}

} // namespace

void deriveEmpty(ClusterPlan &plan)
{
    for (NodePlan &node : plan.nodes)
        deriveEmpty(plan, node);
    visitClusterValues([&plan](auto at, auto derive) {
        if (at(plan) == std::remove_cvref_t<decltype(at(plan))>())
            at(plan) = derive(plan);
    });
}

void deriveEmpty(const ClusterPlan &plan, NodePlan &node)
{
    visitNodeValues([&](auto member, auto derive) {
        if ((node.*member).isEmpty())
            node.*member = derive(plan, node);
    });
}

void followChange(const ClusterPlan &before, ClusterPlan &after, bool movesHomes)
{
    const bool outgrowsPair = before.pattern == Pattern::MinimumHa &&
                              after.pattern == before.pattern && before.nodes.size() <= 2 &&
                              after.nodes.size() > 2;
    if (const ProductProfile *profile = outgrowsPair ? profileById(after.product) : nullptr;
        profile != nullptr && profile->patterns.contains(Pattern::Custom))
        after.pattern = Pattern::Custom;
    visitClusterValues([&](auto at, auto derive) {
        const auto &was = at(before);
        if (at(std::as_const(after)) == was && derive(before) == was && derive(after) != was)
            at(after) = derive(after);
    });
    const bool isRenamed = before.nodes.size() == after.nodes.size();
    for (qsizetype i = 0; i < std::min(before.nodes.size(), after.nodes.size()); ++i) {
        const NodePlan &old = before.nodes[i];
        NodePlan node = std::as_const(after).nodes[i];
        if (node.id != old.id && !isRenamed)
            continue; // another node, which came with its values
        visitNodeValues([&](auto member, auto derive) {
            const bool isFree = movesHomes || member != &NodePlan::home;
            if (isFree && node.*member == old.*member && old.*member == derive(before, old))
                node.*member = derive(after, node);
        });
        if (node != std::as_const(after).nodes[i])
            after.nodes[i] = node;
    }
}

QStringList unnamedJars(const ClusterPlan &plan)
{
    QStringList keys;
    for (const DatabaseConnection &connection : plan.connections) {
        if (connection.driverJar.isEmpty())
            keys.append(connectionKey(connection, "driverJar"_L1));
    }
    if (plan.deploymentSync.clientJars.isEmpty())
        keys.append(u"deploymentSync/clientJars"_s);
    return keys;
}

} // namespace das
