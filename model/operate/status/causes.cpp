#include "operate/status/causes.h"

#include "base/support/text.h"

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
    return cause.node == consequence.loggedCauseNode && cause.id == consequence.loggedCauseId;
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

/// Says that errors explain other issues.
struct Explanation {
    IssueSet causes;
    IssueSet consequences;
    CauseCondition condition;
};

constexpr auto kAbsentServerIssues = "start.stopped start.aborted start.suspended member.down"_L1;
constexpr auto kDatabaseOutageIssues =
    "database.unreachable database.pool store.database-lookup users.store metrics.refused registry.errors"_L1;
constexpr auto kSplitBrainSigns =
    "member.left member.missing cluster.two-coordinators cluster.two-leaders"_L1;
/// The nodes with these issues are in a part of a split cluster too, but they alone prove no split.
constexpr auto kSplitBrainEffects = "ha.two-active"_L1;
constexpr auto kServiceOutages =
    "service.database service.zookeeper service.hbase-master service.hbase-region-server service.hdfs service.hdfs-datanode service.subversion"_L1;
/// Several nodes can have one of these errors for the same reason.
constexpr auto kDatabaseRefusals =
    "database.unreachable database.denied database.read-only database.connections"_L1;
constexpr IssueSet kAnyIssue{{}, ~ErrorSubjects()};

/// An issue gets the first cause that this table has for it.
constexpr Explanation kExplanations[] = {
    {kAnyIssue, "events.not-processed index.not-indexed spark.script"_L1, isInSameLogEvent},
    {"spark.script"_L1, "spark.no-table"_L1, isOnSameNode},

    {"service.database"_L1, kDatabaseOutageIssues, isOnAnyNode},
    {"service.subversion"_L1, "sync.unreachable sync.errors sync.commit sync.directory"_L1,
     isOnAnyNode},
    {"service.hdfs"_L1,
     "service.hbase-master service.hbase-region-server store.hdfs store.hdfs-account store.hdfs-data store.hdfs-definition store.hdfs-standby store.safe-mode"_L1,
     isOnAnyNode},
    {"service.hdfs-datanode"_L1,
     "service.hbase-master service.hbase-region-server store.hdfs store.hdfs-account store.hdfs-data store.hdfs-definition store.hdfs-standby store.hbase-log"_L1,
     endangersStoring},
    {"store.hbase-log"_L1, IssueSet("events.not-processed"_L1, ErrorSubject::UnknownError),
     isOnAnyNode},
    {"service.zookeeper service.hbase-master service.hbase-region-server"_L1,
     "store.hbase store.hbase-starting"_L1, isOnAnyNode},
    {kServiceOutages, IssueSet("events.not-processed"_L1, ErrorSubject::UnknownError),
     stopsFunction<ClusterFunction::Storing>},
    {kServiceOutages, IssueSet("events.denied"_L1, ErrorSubject::UnknownError),
     stopsFunction<ClusterFunction::Receiving>},
    {kServiceOutages,
     "spark.script spark.query spark.errors spark.no-table spark.executors spark.meta-table"_L1,
     stopsFunction<ClusterFunction::Summaries>},
    {"service.unreachable"_L1, kDatabaseOutageIssues, isOnSameNode},
    {"service.unreachable"_L1, "sync.unreachable store.hbase store.hdfs events.not-processed"_L1,
     isOnSameNode},

    {"server.memory"_L1,
     IssueSet("start.stopped member.down port.closed"_L1, ErrorSubject::UnknownError),
     isOnSameNode},
    {"server.spark-worker server.crash"_L1, "start.stopped"_L1, isOnSameNode},
    {"start.stopped"_L1, "port.closed"_L1, isOnSameNode},
    {"server.disk"_L1, IssueSet("host.disk"_L1, ErrorSubject::UnknownError), isOnSameNode},
    {"node.unreachable start.suspended"_L1, "member.down"_L1, isOnSameNode},
    {IssueSet("cluster.failed cluster.scheme start.failed start.finalizer"_L1,
              ErrorSubject::Process | ErrorSubject::Database | ErrorSubject::Datasource |
                  ErrorSubject::EventStore | ErrorSubject::Registry | ErrorSubject::UserStore |
                  ErrorSubject::Port | ErrorSubject::Tls),
     "start.aborted"_L1, isOnSameNode},
    {"start.aborted"_L1,
     IssueSet("spark.missing spark.unusable ha.missing store.not-shown"_L1,
              ErrorSubject::UnknownError),
     isOnSameNode},
    {kDatabaseRefusals, kDatabaseRefusals, isSameIssue},
    {"sync.conflict"_L1, "sync.errors"_L1, isOnSameNode},

    {"cluster.off cluster.configuration cluster.not-wka cluster.domain cluster.host cluster.loopback server.memory"_L1,
     "cluster.split"_L1, isOnAnyNode},
    {"cluster.split"_L1,
     IssueSet(
         "cluster.groups member.rejoined index.outdated spark.two-leaders ha.two-active ha.disconnected ha.connection ha.sync-failed receiver.first-is-standby index.dropped index.shards index.unreachable index.not-indexed cluster.member-gone cluster.member-retry spark.no-application spark.no-master spark.stopped spark.unusable spark.heartbeat spark.peer-lost events.not-processed"_L1,
         ErrorSubject::UnknownError),
     isOnAnyNode},
    // The remedies of these consequences are restarts, which hang while the groups are damaged.
    {"cluster.groups"_L1,
     IssueSet(
         "cluster.groups cluster.member-gone cluster.member-retry member.rejoined spark.two-leaders spark.no-application spark.no-master spark.stopped spark.unusable spark.script spark.query ha.disconnected ha.two-active ha.none-stores events.not-processed start.unfinished start.stuck"_L1,
         ErrorSubject::Index | ErrorSubject::UnknownError),
     isOnAnyNode},
    {"member.rejoined"_L1,
     IssueSet(
         "index.dropped index.outdated index.not-indexed ha.disconnected events.not-processed"_L1,
         ErrorSubject::Spark),
     isOnSameNode},
    {"member.rejoined"_L1,
     IssueSet("cluster.member-gone cluster.member-retry index.shards"_L1,
              ErrorSubject::UnknownError),
     isOnAnyNode},
    {"index.dropped"_L1, "index.shards index.not-indexed"_L1, isOnAnyNode},
    {"index.dropped"_L1, "index.outdated"_L1, isOnSameNode},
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
    const auto isSign = [](const ClusterIssue &issue) { return issue.isIn(kSplitBrainSigns); };
    const auto firstSign = std::ranges::find_if(issues, isSign);
    if (firstSign == issues.end())
        return;
    QStringList parts;
    for (const ClusterIssue &issue : std::as_const(issues)) {
        if (!isSign(issue) && !issue.isIn(kSplitBrainEffects))
            continue;
        QStringList members = QStringList(issue.node) + diagnosis.find(issue.node)->members;
        members.sort();
        parts.append(members.join(u", "_s));
    }
    parts.removeDuplicates();
    ClusterIssue split(
        {.id = u"cluster.split"_s,
         .message = Text::tr("Split brain: the nodes form separate clusters (%1)")
                        .arg(parts.join(u" | "_s)),
         .detail = firstSign->messageWithNode(),
         .fix = {Text::tr("Open the cluster port in both directions, and compare the members (on "
                          "the Review page, or with `das-setup diff`). If the parts do not merge, "
                          "restart the smaller one")},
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
            if (!issues[cause].isError() || !issues[cause].isIn(row.causes))
                continue;
            const qsizetype root = roots[cause];
            for (qsizetype i = 0; i < issues.size(); ++i) {
                if (roots[i] == i && !issues[i].isPast && issues[i].isIn(row.consequences) &&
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
