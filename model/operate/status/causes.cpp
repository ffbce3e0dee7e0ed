#include "operate/status/causes.h"

#include "base/support/text.h"
#include "operate/logs/clusterremedy.h"

#include <algorithm>
#include <numeric>

namespace das {

namespace {

using CauseCondition = bool (*)(const ClusterIssue &cause, const ClusterIssue &consequence,
                                const ClusterPlan &plan);

bool isOnAnyNode(const ClusterIssue &, const ClusterIssue &, const ClusterPlan &)
{
    return true;
}

bool isOnSameNode(const ClusterIssue &cause, const ClusterIssue &consequence, const ClusterPlan &)
{
    return cause.node == consequence.node;
}

bool isSameIssue(const ClusterIssue &cause, const ClusterIssue &consequence, const ClusterPlan &)
{
    return cause.id == consequence.id;
}

bool isInSameLogEvent(const ClusterIssue &cause, const ClusterIssue &consequence,
                      const ClusterPlan &)
{
    return cause.node == consequence.node && cause.id == consequence.loggedCauseId;
}

template <ClusterFunction Function>
bool stopsFunction(const ClusterIssue &cause, const ClusterIssue &, const ClusterPlan &)
{
    return cause.failingFunctions.testFlag(Function);
}

bool endangersStoring(const ClusterIssue &cause, const ClusterIssue &, const ClusterPlan &)
{
    return cause.doubtfulFunctions.testFlag(ClusterFunction::Storing);
}

template <Role NodeRole>
bool isOnNodeWithRole(const ClusterIssue &cause, const ClusterIssue &, const ClusterPlan &plan)
{
    return plan.node(cause.node)->roles.testFlag(NodeRole);
}

/// Says that errors explain other issues. Both are patterns for ClusterIssue::matches().
struct Explanation {
    QLatin1StringView causes;
    QLatin1StringView consequences;
    CauseCondition condition;
};

constexpr auto kAbsentServerIssues = "start.stopped start.aborted start.suspended member.down"_L1;
constexpr auto kDatabaseOutageIssues =
    "database.unreachable database.pool store.database-lookup users.store metrics.refused registry.errors"_L1;
constexpr auto kSplitBrainSigns = "member.left member.missing cluster.two-*"_L1;

/// An issue gets the first cause that this table has for it.
constexpr Explanation kExplanations[] = {
    {"*"_L1, "events.not-processed index.not-indexed spark.script"_L1, isInSameLogEvent},
    {"spark.script"_L1, "spark.no-table"_L1, isOnSameNode},

    {"service.database"_L1, kDatabaseOutageIssues, isOnAnyNode},
    {"service.subversion"_L1, "sync.unreachable sync.errors sync.commit sync.directory"_L1,
     isOnAnyNode},
    {"service.hdfs"_L1, "service.hbase-* store.hdfs* store.safe-mode"_L1, isOnAnyNode},
    {"service.hdfs-datanode"_L1, "service.hbase-* store.hdfs* store.hbase-log"_L1,
     endangersStoring},
    {"store.hbase-log"_L1, "events.not-processed *.errors"_L1, isOnAnyNode},
    {"service.zookeeper service.hbase-*"_L1, "store.hbase store.hbase-starting"_L1, isOnAnyNode},
    {"service.*"_L1, "events.not-processed *.errors"_L1, stopsFunction<ClusterFunction::Storing>},
    {"service.*"_L1, "events.denied *.errors"_L1, stopsFunction<ClusterFunction::Receiving>},
    {"service.*"_L1,
     "spark.script spark.query spark.errors spark.no-table spark.executors spark.meta-table"_L1,
     stopsFunction<ClusterFunction::Summaries>},
    {"service.unreachable"_L1, kDatabaseOutageIssues, isOnSameNode},
    {"service.unreachable"_L1, "sync.unreachable store.hbase store.hdfs events.not-processed"_L1,
     isOnSameNode},

    {"server.memory"_L1, "start.stopped member.down port.closed *.errors"_L1, isOnSameNode},
    {"server.spark-worker server.crash"_L1, "start.stopped"_L1, isOnSameNode},
    {"start.stopped"_L1, "port.closed"_L1, isOnSameNode},
    {"server.disk"_L1, "host.disk *.errors"_L1, isOnSameNode},
    {"node.unreachable start.suspended"_L1, "member.down"_L1, isOnSameNode},
    {"server.* database.* datasource.* store.* registry.* users.* port.* tls.* cluster.failed cluster.scheme start.failed start.finalizer"_L1,
     "start.aborted"_L1, isOnSameNode},
    {"start.aborted"_L1, "spark.missing spark.unusable ha.missing store.not-shown *.errors"_L1,
     isOnSameNode},
    {"database.unreachable database.denied database.read-only database.connections"_L1, "*"_L1,
     isSameIssue},
    {"sync.conflict"_L1, "sync.errors"_L1, isOnSameNode},

    {"cluster.off cluster.configuration cluster.not-wka cluster.domain cluster.host cluster.loopback server.memory"_L1,
     "cluster.split"_L1, isOnAnyNode},
    {"cluster.split"_L1,
     "cluster.groups member.rejoined index.outdated spark.two-leaders ha.two-active ha.disconnected ha.connection ha.sync-failed index.dropped index.shards index.unreachable index.not-indexed cluster.member-* spark.no-application spark.no-master spark.stopped spark.unusable spark.heartbeat spark.peer-lost events.not-processed *.errors"_L1,
     isOnAnyNode},
    // The remedies of these consequences are restarts, which hang while the groups are damaged.
    {"cluster.groups"_L1,
     "cluster.groups cluster.member-* member.rejoined index.* spark.two-leaders spark.no-application spark.no-master spark.stopped spark.unusable spark.script spark.query ha.disconnected ha.two-active ha.none-stores events.not-processed start.unfinished start.stuck *.errors"_L1,
     isOnAnyNode},
    {"member.rejoined"_L1,
     "index.dropped index.outdated index.not-indexed spark.* ha.disconnected events.not-processed"_L1,
     isOnSameNode},
    {"member.rejoined"_L1, "cluster.member-* index.shards *.errors"_L1, isOnAnyNode},
    {"index.dropped"_L1, "index.shards index.not-indexed"_L1, isOnAnyNode},
    {kAbsentServerIssues, "index.shards index.not-indexed"_L1, isOnNodeWithRole<Role::Indexer>},
    {kAbsentServerIssues, "spark.no-master spark.unusable"_L1, isOnNodeWithRole<Role::Analyzer>},
    {kAbsentServerIssues, "ha.none-stores"_L1, isOnNodeWithRole<Role::Receiver>},
    {"spark.stopped spark.no-application"_L1, "spark.executors"_L1, isOnAnyNode},
    {"spark.executor"_L1, "spark.unusable spark.errors"_L1, isOnAnyNode},
    {"spark.no-application spark.no-master spark.stopped spark.unusable spark.executors spark.truststore"_L1,
     "spark.stopped spark.unusable spark.script spark.context spark.errors"_L1, isOnAnyNode},
};

/// Replaces the signs of a split brain in `issues` with one error that names the parts.
void mergeSignsOfSplitBrain(QList<ClusterIssue> &issues, const ClusterDiagnosis &diagnosis)
{
    const auto isSign = [](const ClusterIssue &issue) { return issue.matches(kSplitBrainSigns); };
    const auto firstSign = std::ranges::find_if(issues, isSign);
    if (firstSign == issues.end())
        return;
    QStringList parts;
    for (const ClusterIssue &issue : std::as_const(issues)) {
        if (!isSign(issue) && issue.id != "ha.two-active"_L1)
            continue;
        QStringList members = QStringList(issue.node) + diagnosis.find(issue.node)->members;
        members.sort();
        parts.append(members.join(u", "_s));
    }
    parts.removeDuplicates();
    ClusterIssue split({.id = u"cluster.split"_s,
                        .message = Text::tr("Split brain: the nodes form separate clusters (%1)")
                                       .arg(parts.join(u" | "_s)),
                        .detail = firstSign->messageWithNode(),
                        .fix = {remedyText(ClusterRemedy::MergeClusterParts)},
                        .place = firstSign->place},
                       {});
    split.doubtfulFunctions =
        ClusterFunction::Storing | ClusterFunction::Searching | ClusterFunction::Summaries;
    issues.removeIf(isSign);
    issues.append(split);
}

/// Returns, for each of `issues`, the index of its root cause. That may be its own index.
QList<qsizetype> findRootCauses(const QList<ClusterIssue> &issues, const ClusterPlan &plan)
{
    QList<qsizetype> roots(issues.size());
    std::iota(roots.begin(), roots.end(), 0);
    for (const Explanation &row : kExplanations) {
        for (qsizetype cause = 0; cause < issues.size(); ++cause) {
            if (!issues[cause].isError() || !issues[cause].matches(row.causes))
                continue;
            const qsizetype root = roots[cause];
            for (qsizetype i = 0; i < issues.size(); ++i) {
                if (roots[i] == i && !issues[i].isPast && issues[i].matches(row.consequences) &&
                    row.condition(issues[cause], issues[i], plan))
                    std::ranges::replace(roots, i, root);
            }
        }
    }
    return roots;
}

} // namespace

void groupIssuesByCause(ClusterDiagnosis &diagnosis, const ClusterPlan &plan)
{
    QList<ClusterIssue> issues = std::exchange(diagnosis.issues, {});
    for (NodeDiagnosis &node : diagnosis.nodes)
        issues += std::exchange(node.issues, {});
    mergeSignsOfSplitBrain(issues, diagnosis);
    const QList<qsizetype> roots = findRootCauses(issues, plan);
    QList<ClusterIssue> causes;
    for (qsizetype root = 0; root < issues.size(); ++root) {
        if (roots[root] != root)
            continue;
        ClusterIssue &cause = causes.emplaceBack(issues[root]);
        for (qsizetype i = 0; i < issues.size(); ++i) {
            if (roots[i] != root || i == root)
                continue;
            cause.consequences.append(issues[i]);
            cause.failingFunctions |= issues[i].failingFunctions;
            cause.doubtfulFunctions |= issues[i].doubtfulFunctions;
        }
        sortByHarm(cause.consequences);
    }
    sortByHarm(causes);
    for (const ClusterIssue &cause : std::as_const(causes)) {
        const auto node = std::ranges::find(diagnosis.nodes, cause.node, &NodeDiagnosis::node);
        (node == diagnosis.nodes.end() ? diagnosis.issues : node->issues).append(cause);
    }
}

} // namespace das
