#include "setup/drawing/topologystate.h"
#include "base/plan/databaseservers.h"
#include "base/plan/zookeeper.h"

#include <QSet>

#include <algorithm>

namespace das {

namespace {

QString findBoxIdForPlanSetting(const QString &where, const ClusterPlan &plan,
                                const QStringList &nodeIds)
{
    const QStringList keys = where.split(u'/');
    const QString key = keys.value(1);
    if (keys.first() == "nodes"_L1) {
        bool isNumber = false;
        const int index = key.toInt(&isNumber);
        return isNumber ? nodeIds.value(index) : QString();
    }
    if (keys.first() == "connections"_L1)
        return databaseCardId(plan, key);
    if (keys.first() == "databases"_L1 || where == "eventStore/innoDb"_L1)
        return kDatabaseCardId;
    if (keys.first() == "deploymentSync"_L1)
        return kSubversionCardId;
    if (where == "cluster/publicName"_L1)
        return kLoadBalancerCardId;
    if (keys.first() != "eventStore"_L1)
        return {};
    if (plan.eventStore.kind == EventStoreKind::Database)
        return eventStoreBoxId(plan);
    if (key.startsWith("zookeeper"_L1))
        return kZooKeeperCardId;
    return key == "hdfs"_L1 || key == "dfsDataDir"_L1 ? kHdfsCardId : kHBaseCardId;
}

QString cardIdOfHadoopHost(const ClusterPlan &plan, const HostName &name)
{
    const auto hasName = [&name](const HostAndPort &server) { return name == server.name; };
    return std::ranges::any_of(zooKeeperServers(plan.eventStore), hasName) ? kZooKeeperCardId
                                                                           : kHBaseCardId;
}

} // namespace

QString databaseCardId(const ClusterPlan &plan, const QString &connection)
{
    const QList<DatabaseConnection> allConnections =
        withConnectionsAddedFromJdbcUrls(plan).connections;
    const auto found = std::ranges::find(allConnections, connection, &DatabaseConnection::name);
    const bool isSecondaryConnection =
        found != allConnections.begin() && found != allConnections.end();
    return isSecondaryConnection ? u"service:database-"_s + connection : QString(kDatabaseCardId);
}

QString eventStoreBoxId(const ClusterPlan &plan)
{
    if (plan.eventStore.kind == EventStoreKind::HBase)
        return kHBaseCardId;
    return databaseCardId(plan,
                          withConnectionsAddedFromJdbcUrls(plan).databases.eventStore.connection);
}

QString boxIdForPlanKey(const QString &where, const ClusterPlan &plan)
{
    return findBoxIdForPlanSetting(
        where, plan, where.startsWith("nodes/"_L1) ? nodeBoxIds(plan) : QStringList());
}

QString zooKeeperServerKey(const QString &hostAndPort)
{
    return "quorum:"_L1 + hostAndPort;
}

QStringList nodeBoxIds(const ClusterPlan &plan)
{
    QStringList ids;
    QSet<QString> usedBoxIds;
    for (const NodePlan &node : plan.nodes) {
        QString id = "node:"_L1 + node.id;
        if (node.id.isEmpty() || usedBoxIds.contains(id))
            id += u'#' + QString::number(ids.size() + 1);
        while (usedBoxIds.contains(id))
            id += u'#';
        usedBoxIds.insert(id);
        ids.append(id);
    }
    return ids;
}

TopologyState topologyState(const ClusterPlan &plan, const QList<Issue> &issues)
{
    TopologyState state;
    const ClusterPlan allConnections = withConnectionsAddedFromJdbcUrls(plan);
    for (const DatabaseConnection &connection : allConnections.connections)
        state.elements[databaseCardId(plan, connection.name)].mark = State::NotChecked;
    for (const QLatin1StringView service :
         {kZooKeeperCardId, kHBaseCardId, kHdfsCardId, kSubversionCardId})
        state.elements[service].mark = State::NotChecked;
    for (const HostAndPort &server : zooKeeperServers(plan.eventStore))
        state.elements[zooKeeperServerKey(server.text())].mark = State::NotChecked;

    state.errorCount = int(std::ranges::count(issues, Severity::Error, &Issue::severity));
    state.warningCount = int(std::ranges::count(issues, Severity::Warning, &Issue::severity));
    state.hintCount = int(std::ranges::count(issues, Severity::Hint, &Issue::severity));
    const QStringList nodeIds = nodeBoxIds(plan);
    for (const Issue &issue : issues) {
        const QString box = issue.has(IssueFlag::AboutHadoopHost)
                                ? cardIdOfHadoopHost(plan, issue.where.section(u'/', 1))
                                : findBoxIdForPlanSetting(issue.where, plan, nodeIds);
        if (box.isEmpty())
            continue;
        DiagramElementState &element = state.elements[box];
        const State mark =
            issue.severity == Severity::Hint ? State::None : stateForSeverity(issue.severity);
        if (element.issue.isEmpty() || mark > element.mark)
            element.issue = issue.message;
        element.mark = std::max(element.mark, mark);
    }
    return state;
}

} // namespace das
