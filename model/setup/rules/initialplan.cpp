#include "setup/rules/initialplan.h"

#include "base/plan/clustername.h"
#include "base/plan/databases.h"
#include "base/plan/planvalues.h"
#include "base/plan/sampleplan.h"
#include "setup/rules/derivedvalues.h"

#include <QRegularExpression>

namespace das {

namespace {

/// Returns a plan with those values of `sample` that suit every cluster, and without nodes.
ClusterPlan planWithDefaultsOf(const ClusterPlan &sample)
{
    ClusterPlan plan;
    useDefaultSettings(plan);
    plan.product = sample.product;
    plan.pattern = sample.pattern;
    plan.connection().user = u"wso2"_s;
    plan.databases = sample.databases;
    plan.databases.local = {.isEmbedded = true};
    plan.registry = sample.registry;
    plan.cluster.domain = clusteringDomainForName({});
    plan.eventStore.kind = sample.eventStore.kind;
    plan.eventStore.dfsDataDir = sample.eventStore.dfsDataDir;
    plan.deploymentSync.kind = sample.pattern == Pattern::MinimumHa ? DeploymentSyncKind::None
                                                                    : sample.deploymentSync.kind;
    return plan;
}

/// Adds nodes with the IDs, roles and ports of those of `sample`, and derives the other values.
void addNodesOf(const ClusterPlan &sample, ClusterPlan &plan)
{
    for (const NodePlan &node : sample.nodes) {
        NodePlan &newNode = plan.nodes.emplaceBack();
        newNode.id = node.id;
        newNode.roles = node.roles;
        newNode.port = node.port;
        newNode.portOffset = node.portOffset;
    }
    plan.spark.masterCount = 0;
    fillDerivedValues(plan);
}

} // namespace

ClusterPlan createInitialPlan(Pattern pattern, const QString &productId)
{
    const ClusterPlan sample = samplePlan(pattern, productId);
    ClusterPlan plan = planWithDefaultsOf(sample);
    if (pattern != Pattern::Custom)
        addNodesOf(sample, plan);
    return plan;
}

ClusterPlan createExamplePlan(Pattern pattern, const QString &productId)
{
    const ClusterPlan sample = samplePlan(pattern, productId);
    ClusterPlan plan = planWithDefaultsOf(sample);
    plan.source = sample.source;
    plan.connection().host = sample.connection().host;
    plan.hosts = sample.hosts;
    plan.eventStore.zookeeperQuorum = sample.eventStore.zookeeperQuorum;
    plan.eventStore.hdfs = sample.eventStore.hdfs;
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn) {
        plan.deploymentSync.url = sample.deploymentSync.url;
        plan.deploymentSync.user = sample.deploymentSync.user;
    }
    addNodesOf(sample, plan);
    for (qsizetype i = 0; i < plan.nodes.size(); ++i)
        plan.nodes[i].ip = sample.nodes[i].ip;
    return plan;
}

QString clusteringDomainForName(const QString &clusterName)
{
    static const QRegularExpression invalidCharacters(u"[^a-z0-9.]+"_s);
    static const QRegularExpression leadingOrTrailingPunctuation(u"\\A[-.]+|[-.]+\\z"_s);
    const QString name = distinctClusterName(clusterName)
                             .replace(invalidCharacters, u"-"_s)
                             .remove(leadingOrTrailingPunctuation);
    return (name.isEmpty() ? u"wso2"_s : name) + u".das.domain"_s;
}

void nameNewCluster(ClusterPlan &plan, const QString &clusterName)
{
    const ClusterPlan before = plan;
    renameDefaultDatabases(plan, clusterName);
    plan.name = clusterName;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const QString &database = before.nodes[i].database;
        if (!database.isEmpty() && database == suggestLocalDatabaseName(before, i))
            plan.nodes[i].database = suggestLocalDatabaseName(plan, i);
    }
    plan.cluster.domain = clusteringDomainForName(clusterName);
}

} // namespace das
