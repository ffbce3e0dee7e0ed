#include "support/logcluster.h"

#include "operate/logs/nodelog.h"

#include <QDateTime>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

const QString kHazelcastLogger =
    QStringLiteral("org.wso2.carbon.core.clustering.hazelcast.HazelcastClusteringAgent");
const QString kMembershipLoggerName =
    QStringLiteral("org.wso2.carbon.core.clustering.hazelcast.wka.WKABasedMembershipScheme");
const QString kClusterManagerLoggerName = QStringLiteral(
    "org.wso2.carbon.analytics.dataservice.core.clustering.AnalyticsClusterManagerImpl");
const QString kIndexCoordinatorLoggerName =
    QStringLiteral("org.wso2.carbon.analytics.dataservice.core.indexing.IndexNodeCoordinator");
const QString kSparkLoggerName =
    QStringLiteral("org.wso2.carbon.analytics.spark.core.internal.SparkAnalyticsExecutor");
const QString kStartupFinalizerLoggerName =
    QStringLiteral("org.wso2.carbon.core.internal.StartupFinalizerServiceComponent");

QString withHostInBrackets(const QString &address)
{
    return u'[' + address.section(u':', 0, 0) + u"]:"_s + address.section(u':', 1);
}

} // namespace

QByteArray logLine(const QString &time, const QString &level, const QString &logger,
                   const QString &message)
{
    return u"TID: [-1234] [] [%1] %2 {%3} -  %4 {%3}\n"_s
        .arg(time, level.rightJustified(5), logger, message)
        .toUtf8();
}

LogCluster::LogCluster(const ClusterPlan &plan) : m_plan(plan) {}

void LogCluster::start(const QString &name)
{
    const NodePlan node = *m_plan.node(name);
    m_memberIdByNodeId[name] = u"id-%1-%2"_s.arg(name).arg(++m_nodeStartCount);
    const QStringList reachableNodes = runningNodesOnSameNetwork(name);
    m_runningNodes.append(name);
    add(name, u"INFO"_s, u"org.wso2.carbon.core.internal.CarbonCoreActivator"_s,
        u"Starting WSO2 Carbon..."_s);
    add(name, u"INFO"_s, u"org.wso2.carbon.registry.core.jdbc.EmbeddedRegistryService"_s,
        u"Configured Registry in 85ms"_s);
    add(name, u"INFO"_s, u"org.wso2.carbon.registry.core.jdbc.EmbeddedRegistryService"_s,
        u"Connected to mount at govregistry in 3ms"_s);
    add(name, u"INFO"_s, u"org.apache.axis2.deployment.ClusterBuilder"_s,
        u"Clustering has been enabled"_s);
    add(name, u"INFO"_s, kHazelcastLogger, u"Cluster domain: "_s + m_plan.cluster.domain);
    add(name, u"INFO"_s, kHazelcastLogger, u"Using wka based membership management scheme"_s);
    add(name, u"INFO"_s, kHazelcastLogger,
        u"Local member: [%1] - Host:%2, Remote Host:null, Port: %3, HTTP:9763, HTTPS:9443, "
        "Domain: %4, Sub-domain:worker, Active:true"_s.arg(
            m_memberIdByNodeId[name], node.ip, QString::number(node.port), m_plan.cluster.domain));
    for (const QString &otherNode : reachableNodes)
        logMembershipChange(otherNode, name, u"joined"_s);
    if (reachableNodes.isEmpty())
        electCoordinator(name);
    add(name, u"INFO"_s, kHazelcastLogger, u"Cluster initialization completed"_s);
    const QString leader = reachableNodes.isEmpty() ? name : reachableNodes.first();
    add(name, u"INFO"_s, kClusterManagerLoggerName,
        u"Checking for leader of the Group : __ANALYTICS_DATASERVICE_GROUP__. This member = Member "
        "%1 this , current leader = Member %2"_s.arg(
            withHostInBrackets(clusterAddressOfNode(name)),
            withHostInBrackets(clusterAddressOfNode(leader))));
    add(name, u"INFO"_s, u"org.wso2.carbon.analytics.dataservice.core.AnalyticsDataServiceImpl"_s,
        u"Current Node Data Purging: Yes"_s);
    logStartupOfNodeRoles(node);
    add(name, u"INFO"_s, kStartupFinalizerLoggerName, u"WSO2 Carbon started in 42 sec"_s);
}

void LogCluster::startAll()
{
    for (const NodePlan &node : m_plan.nodes)
        start(node.id);
    const QString svnCommitterNodeId = m_plan.deploymentSync.autoCommitNodeId;
    if (m_plan.deploymentSync.kind == DeploymentSyncKind::Svn)
        add(svnCommitterNodeId, u"INFO"_s,
            u"org.wso2.carbon.core.deployment.CarbonDeploymentSchedulerTask"_s,
            u"Sent [SynchronizeRepositoryRequest{tenantId=-1234, tenantDomain='carbon.super', "
            "messageId=message-1}]"_s);
}

void LogCluster::stop(const QString &node)
{
    add(node, u"INFO"_s, u"org.wso2.carbon.core.init.CarbonServerManager"_s,
        u"Shutdown hook triggered...."_s);
    kill(node);
}

void LogCluster::kill(const QString &node)
{
    m_runningNodes.removeOne(node);
    const QStringList reachableNodes = runningNodesOnSameNetwork(node);
    for (const QString &otherNode : reachableNodes)
        logMembershipChange(otherNode, node, u"left"_s);
    if (m_coordinatorNodeIds.removeOne(node) && !reachableNodes.isEmpty())
        electCoordinator(reachableNodes.first());
    if (m_activeReceiver != node)
        return;
    m_activeReceiver.clear();
    for (const QString &otherNode : reachableNodes) {
        if (m_plan.node(otherNode)->roles.testFlag(Role::Receiver))
            logActiveOrStandbyReceiver(otherNode);
    }
}

void LogCluster::partitionNetwork(const QStringList &isolatedNodes)
{
    QStringList nonIsolatedNodes;
    for (const QString &node : std::as_const(m_runningNodes)) {
        if (!isolatedNodes.contains(node))
            nonIsolatedNodes.append(node);
    }
    for (const QString &node : isolatedNodes) {
        for (const QString &otherNode : nonIsolatedNodes) {
            logMembershipChange(node, otherNode, u"left"_s);
            logMembershipChange(otherNode, node, u"left"_s);
        }
        m_networkIdByNode[node] = 1;
    }
    if (!m_coordinatorNodeIds.contains(isolatedNodes.first()))
        electCoordinator(isolatedNodes.first());
}

void LogCluster::add(const QString &node, const QString &level, const QString &logger,
                     const QString &message)
{
    m_logByNodeId[node] += logLine(nextTimestamp(), level, logger, message);
}

void LogCluster::logShardMapping(const QStringList &droppedIndexers)
{
    QStringList owners;
    for (const NodePlan &indexer : m_plan.nodesWith(Role::Indexer)) {
        const bool isClusterMember =
            m_runningNodes.contains(indexer.id) && !droppedIndexers.contains(indexer.id);
        owners.append(u"index-%1=%2"_s.arg(
            indexer.id, isClusterMember
                            ? u"Member "_s + withHostInBrackets(clusterAddressOfNode(indexer.id))
                            : u"null"_s));
    }
    const QString time = nextTimestamp();
    for (const QString &node : std::as_const(m_runningNodes))
        m_logByNodeId[node] +=
            logLine(time, u"INFO"_s, kIndexCoordinatorLoggerName,
                    u"Indexing node left, current shard mapping: {0={%1}, 1={%1}}"_s.arg(
                        owners.join(u", "_s)));
}

void LogCluster::replaceInLog(const QString &node, const QByteArray &oldText,
                              const QByteArray &newText)
{
    if (!m_logByNodeId[node].contains(oldText))
        qFatal("the log of %s holds no %s", qPrintable(node), oldText.constData());
    m_logByNodeId[node].replace(oldText, newText);
}

QList<Result<LogFacts>> LogCluster::parsedLogs() const
{
    QList<Result<LogFacts>> nodes;
    for (const NodePlan &node : m_plan.nodes) {
        if (!m_logByNodeId.contains(node.id)) {
            nodes.append(fail(u"none"_s));
            continue;
        }
        NodeLog log;
        log.beginFile(node.id + u".log"_s);
        log.feed(m_logByNodeId[node.id]);
        nodes.append(log.facts());
    }
    return nodes;
}

QString LogCluster::nextTimestamp()
{
    static const QDateTime begin({2016, 9, 21}, {11, 0}, Qt::UTC);
    return begin.addSecs(++m_elapsedSeconds).toString(u"yyyy-MM-dd HH:mm:ss"_s) + u",007"_s;
}

void LogCluster::logMembershipChange(const QString &loggingNode, const QString &node,
                                     const QString &event)
{
    add(loggingNode, u"INFO"_s, kMembershipLoggerName,
        u"Member %1 [%2]: /%3"_s.arg(event, m_memberIdByNodeId[node], clusterAddressOfNode(node)));
}

void LogCluster::electCoordinator(const QString &node)
{
    m_coordinatorNodeIds.append(node);
    add(node, u"INFO"_s, kHazelcastLogger,
        u"Elected this member [%1] as the Coordinator node"_s.arg(m_memberIdByNodeId[node]));
}

void LogCluster::logStartupOfNodeRoles(const NodePlan &node)
{
    const bool isIndexer = node.roles.testFlag(Role::Indexer);
    add(node.id, u"INFO"_s, kIndexCoordinatorLoggerName,
        u"My Analytics Node ID: index-"_s + node.id);
    add(node.id, u"INFO"_s, kIndexCoordinatorLoggerName,
        u"Indexing Initialized: CLUSTERED {} | Current Node Indexing: "_s +
            (isIndexer ? u"Yes"_s : u"No"_s));
    if (node.roles.testFlag(Role::Analyzer)) {
        add(node.id, u"INFO"_s, kSparkLoggerName,
            u"Started SPARK MASTER in spark://%1:7077 with webUI port : 8081"_s.arg(node.ip));
        add(node.id, u"INFO"_s, kSparkLoggerName,
            u"Started Spark CLIENT in the cluster pointing to MASTERS spark://%1:7077 with the "
            "application name : CarbonAnalytics and UI port : 4040"_s.arg(node.ip));
    }
    if (node.roles.testFlag(Role::Receiver))
        logActiveOrStandbyReceiver(node.id);
}

void LogCluster::loseJoinOfIndexerGroup(const QString &node)
{
    QByteArrayList lines = log(node).split('\n');
    lines.removeIf([](const QByteArray &line) {
        return line.contains("Indexing Initialized") || line.contains("shard mapping");
    });
    replaceInLog(node, log(node), lines.join('\n'));
    add(node, u"INFO"_s, u"a.AnalyticsClusterManagerImpl"_s,
        u"Local member joining the group - __ANALYTICS_INDEXING_GROUP__"_s);
    add(node, u"INFO"_s, u"a.AnalyticsDataServiceImpl"_s, u"Current Node Data Purging: No"_s);
}

void LogCluster::logActiveOrStandbyReceiver(const QString &node)
{
    if (m_activeReceiver.isEmpty())
        m_activeReceiver = node;
    add(node, u"INFO"_s, u"org.wso2.carbon.event.processor.manager.core.internal.HAManager"_s,
        m_activeReceiver == node ? u"Became CEP HA Active Member"_s
                                 : u"Became CEP HA Passive Member"_s);
}

QStringList LogCluster::runningNodesOnSameNetwork(const QString &node) const
{
    QStringList reachableNodes;
    for (const QString &otherNode : m_runningNodes) {
        if (otherNode != node &&
            m_networkIdByNode.value(otherNode) == m_networkIdByNode.value(node))
            reachableNodes.append(otherNode);
    }
    return reachableNodes;
}

QString LogCluster::clusterAddressOfNode(const QString &node) const
{
    const NodePlan *plan = m_plan.node(node);
    return plan->ip + u':' + QString::number(plan->port);
}

} // namespace das::test
