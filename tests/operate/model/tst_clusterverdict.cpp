#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "operate/status/clusterverdict.h"
#include "support/logcluster.h"
#include "support/testmain.h"

#include <QSet>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_clusterverdict {

using namespace std::chrono_literals;
using test::LogCluster;

namespace {

const QString kFirstIsStandby = u"receiver1 receiver.first-is-standby"_s;

const QString kWkaLogger =
    QStringLiteral("org.wso2.carbon.core.clustering.hazelcast.wka.WKABasedMembershipScheme");
const QString kHazelcastLogger =
    QStringLiteral("org.wso2.carbon.core.clustering.hazelcast.HazelcastClusteringAgent");

const QString kDroppedEventsLogMessage = QStringLiteral(
    "This node will not the leader, and hence it will drop the events received by the node.");

/// A function that adds one problem to the simulated logs of a healthy cluster.
using LogMutation = void (*)(LogCluster &cluster);

struct LogFault {
    const char *name;
    /// The issues that must be reported, each as node name and issue ID. Others may appear too.
    QStringList expectedIssues;
    LogMutation mutateLogs;
};

ClusterPlan sevenNodePlan()
{
    return samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
}

QList<NodeLogAssessment> verdictsFromLogs(const ClusterPlan &plan, const LogCluster &cluster)
{
    return evaluateClusterLogs(*profileById(plan.product), plan, cluster.parsedLogs());
}

QList<NodeLogAssessment> verdictsWithFault(LogMutation mutateLogs)
{
    LogCluster cluster(sevenNodePlan());
    cluster.startAll();
    mutateLogs(cluster);
    return verdictsFromLogs(sevenNodePlan(), cluster);
}

NodeLogAssessment verdictForNode(const QList<NodeLogAssessment> &verdicts, const QString &node)
{
    return *std::ranges::find(verdicts, node, &NodeLogAssessment::node);
}

/// Returns the IDs of the nodes that are not in the same cluster as `node`, according to the logs.
QStringList missingMembers(const QList<NodeLogAssessment> &verdicts, const QString &node)
{
    QStringList missing;
    for (const NodeLogAssessment &peer : verdicts) {
        if (peer.node != node && !verdictForNode(verdicts, node).members.contains(peer.node))
            missing.append(peer.node);
    }
    return missing;
}

/// Returns the node name and the issue ID, separated by a space, for every error and warning.
QStringList errorsAndWarnings(const QList<NodeLogAssessment> &verdicts)
{
    QStringList nodeAndIssueIds;
    for (const NodeLogAssessment &verdict : verdicts) {
        for (const Issue &issue : verdict.issues) {
            if (issue.severity != Severity::Hint)
                nodeAndIssueIds.append(verdict.node + u' ' + issue.id);
        }
    }
    return nodeAndIssueIds;
}

} // namespace

class TestClusterVerdict : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        addLogAndStartupFaultRows();
        addClusteringFaultRows();
        addNodeRoleFaultRows();
        addAftermathFaultRows();
    }

    void cluster_started_node_by_node_has_no_issues_data()
    {
        QTest::addColumn<ClusterPlan>("plan");
        QTest::newRow("seven nodes") << sevenNodePlan();
        QTest::newRow("3.0.0") << samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        QTest::newRow("two nodes, HA") << samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
    }
    void cluster_started_node_by_node_has_no_issues()
    {
        QFETCH(const ClusterPlan, plan);
        LogCluster cluster(plan);
        cluster.startAll();
        const QList<NodeLogAssessment> verdicts = verdictsFromLogs(plan, cluster);
        QCOMPARE(errorsAndWarnings(verdicts), QStringList());
        for (const NodeLogAssessment &verdict : verdicts) {
            QCOMPARE(verdict.members.size(), plan.nodes.size() - 1);
        }
    }

    void outdated_leader_in_one_cluster_is_not_a_split_brain()
    {
        const ClusterPlan plan = sevenNodePlan();
        LogCluster cluster(plan);
        cluster.startAll();
        QList<Result<LogFacts>> logs = cluster.parsedLogs();
        logs.last()->groupLeader.value = plan.nodes[1].ip + u":4000"_s;
        QCOMPARE(errorsAndWarnings(evaluateClusterLogs(*profileById(plan.product), plan, logs)),
                 QStringList());
    }

    /// A node logs only the members that join after it, so the membership follows from all logs
    /// together.
    void cluster_started_in_any_order_has_no_issues()
    {
        ClusterPlan plan = sevenNodePlan();
        for (int rotation = 0; rotation < 7; ++rotation) {
            LogCluster cluster(plan);
            for (int i = 0; i < 7; ++i)
                cluster.start(plan.nodes[(i * 3 + rotation) % 7].id);
            QStringList issues = errorsAndWarnings(verdictsFromLogs(plan, cluster));
            issues.removeAll(kFirstIsStandby); // That depends on the order, as it should.
            QCOMPARE(issues, QStringList());
        }
    }

    void restart_of_a_node_changes_only_the_roles_data()
    {
        QTest::addColumn<QString>("node");
        QTest::addColumn<QStringList>("issues");
        QTest::newRow("the coordinator") << u"receiver1"_s << QStringList(kFirstIsStandby);
        QTest::newRow("the last node") << u"dashboard"_s << QStringList();
        QTest::newRow("a node in the middle") << u"analyzer1"_s << QStringList();
    }
    void restart_of_a_node_changes_only_the_roles()
    {
        QFETCH(const QString, node);
        for (const bool isCleanShutdown : {true, false}) {
            LogCluster cluster(sevenNodePlan());
            cluster.startAll();
            isCleanShutdown ? cluster.stop(node) : cluster.kill(node);
            cluster.start(node);
            QTEST(errorsAndWarnings(verdictsFromLogs(sevenNodePlan(), cluster)), "issues");
        }
    }

    /// The dashboard node joined the cluster, was restarted, and did not join again. The old
    /// "joined" messages in the logs of the other nodes must not make it count as a member.
    void join_from_an_earlier_run_is_ignored()
    {
        LogCluster cluster(sevenNodePlan());
        cluster.startAll();
        cluster.addToNetwork(u"dashboard"_s, 1);
        cluster.start(u"dashboard"_s);
        const QList<NodeLogAssessment> verdicts = verdictsFromLogs(sevenNodePlan(), cluster);
        QCOMPARE(verdictForNode(verdicts, u"dashboard"_s).members, QStringList());
        QCOMPARE(missingMembers(verdicts, u"receiver1"_s), QStringList{u"dashboard"_s});
    }

    void missing_spark_master_is_reported_until_a_running_node_is_elected()
    {
        const QString logger = u"a.SparkAnalyticsExecutor"_s;
        LogCluster cluster(sevenNodePlan());
        const auto isReported = [&cluster] {
            return errorsAndWarnings(verdictsFromLogs(sevenNodePlan(), cluster))
                .contains(u"analyzer2 spark.no-master"_s);
        };
        cluster.startAll();
        cluster.add(u"analyzer1"_s, u"INFO"_s, logger, u"Elected as the Spark Leader"_s);
        cluster.stop(u"analyzer1"_s);
        cluster.add(u"analyzer2"_s, u"ERROR"_s, logger,
                    u"No Spark master is available in the cluster to be elected as the leader"_s);
        QVERIFY(isReported());
        cluster.start(u"analyzer1"_s);
        QVERIFY(isReported());
        cluster.add(u"analyzer1"_s, u"INFO"_s, logger, u"Elected as the Spark Leader"_s);
        QVERIFY(!isReported());
    }

    void message_sent_by_one_node_and_received_by_another_proves_membership()
    {
        const ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        const QString &first = plan.nodes[0].id;
        const QString &second = plan.nodes[1].id;
        const QString request = u"[SynchronizeRepositoryRequest{tenantId=-1234, "
                                "tenantDomain='carbon.super', messageId=message-1}] "_s;
        LogCluster cluster(plan);
        cluster.start(first);
        cluster.start(second);
        cluster.replaceInLog(first, "Member joined", "Nobody joined");
        cluster.add(first, u"INFO"_s, u"a.CarbonDeploymentSchedulerTask"_s, u"Sent "_s + request);
        QCOMPARE(missingMembers(verdictsFromLogs(plan, cluster), second), QStringList{first});
        cluster.add(second, u"INFO"_s, u"a.SynchronizeRepositoryRequest"_s,
                    u"Received "_s + request);
        QCOMPARE(missingMembers(verdictsFromLogs(plan, cluster), second), QStringList());
    }

    /// If two nodes join at the same time, neither logs that the other has joined. They must still
    /// count as members of one cluster, because a third node has logged both.
    void nodes_started_together_are_members_through_a_third_node()
    {
        const ClusterPlan plan = sevenNodePlan();
        LogCluster cluster(plan);
        cluster.startAll();
        cluster.replaceInLog(u"analyzer1"_s, "Member joined [id-analyzer2", "x");
        cluster.replaceInLog(u"indexer1"_s, "Member joined [id-indexer2", "x");
        QCOMPARE(errorsAndWarnings(verdictsFromLogs(plan, cluster)), QStringList());

        LogCluster clusterWithDeadReceiver = cluster;
        clusterWithDeadReceiver.kill(u"receiver1"_s);
        const QStringList missing =
            missingMembers(verdictsFromLogs(plan, clusterWithDeadReceiver), u"analyzer1"_s);
        // Only the killed receiver1 is missing from analyzer1's cluster. analyzer2 is still a
        // member, because the log of receiver2 shows that both analyzers have joined.
        QCOMPARE(missing, QStringList{u"receiver1"_s});

        cluster.partitionNetwork({u"analyzer2"_s, u"indexer2"_s, u"dashboard"_s});
        const QList<NodeLogAssessment> verdicts = verdictsFromLogs(plan, cluster);
        QCOMPARE(verdictForNode(verdicts, u"analyzer2"_s).members,
                 (QStringList{u"indexer2"_s, u"dashboard"_s}));
        QCOMPARE(missingMembers(verdicts, u"analyzer1"_s).size(), 3);
    }

    void joins_logged_by_a_dead_node_are_ignored()
    {
        const ClusterPlan plan = sevenNodePlan();
        LogCluster cluster(plan);
        cluster.start(u"receiver1"_s);
        cluster.start(u"receiver2"_s);
        cluster.kill(u"receiver1"_s);
        cluster.addToNetwork(u"indexer1"_s, 1);
        cluster.start(u"indexer1"_s);
        // The message that indexer1 joined appears only in the log of the killed receiver1, so it
        // must not count as proof of membership.
        cluster.add(u"receiver1"_s, u"INFO"_s, kWkaLogger,
                    u"Member joined [id-indexer1-3]: /%1:%2"_s.arg(plan.node(u"indexer1"_s)->ip)
                        .arg(plan.node(u"indexer1"_s)->port));
        QVERIFY(missingMembers(verdictsFromLogs(plan, cluster), u"receiver2"_s)
                    .contains(u"indexer1"_s));
    }

    /// If localMemberHost is a loopback address, the log also shows a wrong host (127.0.0.1) and a
    /// wrong port (0). These consequences must not be reported as separate issues.
    void loopback_address_is_reported_as_the_only_cause()
    {
        LogCluster cluster(sevenNodePlan());
        cluster.startAll();
        const QByteArray ip = sevenNodePlan().node(u"indexer1"_s)->ip.toUtf8();
        cluster.replaceInLog(u"indexer1"_s, "Host:" + ip + ", Remote Host:null, Port: 4000",
                             "Host:127.0.0.1, Remote Host:null, Port: 0");
        cluster.add(u"indexer1"_s, u"WARN"_s, kHazelcastLogger,
                    u"localMemberHost is configured to use the loopback address. Hazelcast "
                    "Clustering needs ip addresses for localMemberHost"_s);
        QCOMPARE(errorsAndWarnings(verdictsFromLogs(sevenNodePlan(), cluster)),
                 QStringList{u"indexer1 cluster.loopback"_s});
    }

    void member_is_matched_when_logged_with_a_host_name()
    {
        ClusterPlan plan = sevenNodePlan();
        LogCluster cluster(plan);
        cluster.startAll();
        const QByteArray address = "/" + plan.nodes[6].ip.toUtf8() + ":";
        for (int i = 0; i < 6; ++i)
            cluster.replaceInLog(plan.nodes[i].id, address, "das-dashboard" + address);
        QCOMPARE(errorsAndWarnings(verdictsFromLogs(plan, cluster)), QStringList());
    }

    void two_merged_clusters_count_as_one()
    {
        const ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        LogCluster cluster(plan);
        cluster.start(plan.nodes[0].id);
        cluster.addToNetwork(plan.nodes[1].id, 1);
        cluster.start(plan.nodes[1].id);
        QVERIFY(errorsAndWarnings(verdictsFromLogs(plan, cluster))
                    .contains(plan.nodes[0].id + u" cluster.two-coordinators"_s));
        for (int i = 0; i < 2; ++i)
            cluster.add(plan.nodes[i].id, u"INFO"_s, kWkaLogger,
                        u"Member joined [after-the-merge]: /%1:%2"_s.arg(plan.nodes[1 - i].ip)
                            .arg(plan.nodes[1 - i].port));
        const QList<NodeLogAssessment> verdicts = verdictsFromLogs(plan, cluster);
        QVERIFY(!errorsAndWarnings(verdicts).contains(plan.nodes[0].id +
                                                      u" cluster.two-coordinators"_s));
        QCOMPARE(verdicts[0].members.size(), 1);
    }

    void each_problem_is_reported_on_the_affected_node_data()
    {
        QTest::addColumn<LogMutation>("mutateLogs");
        QTest::addColumn<QStringList>("expectedIssues");
        for (const LogFault &fault : std::as_const(m_faults))
            QTest::newRow(fault.name) << fault.mutateLogs << fault.expectedIssues;
    }
    void each_problem_is_reported_on_the_affected_node()
    {
        QFETCH(const LogMutation, mutateLogs);
        QFETCH(const QStringList, expectedIssues);
        QStringList reportedIssues;
        for (const NodeLogAssessment &verdict : verdictsWithFault(mutateLogs)) {
            for (const Issue &issue : verdict.issues) {
                reportedIssues.append(verdict.node + u' ' + issue.id);
                QVERIFY2(!issue.message.isEmpty() && !issue.message.contains("%1"_L1) &&
                             !issue.fix.label.isEmpty(),
                         qPrintable(reportedIssues.last()));
            }
        }
        for (const QString &issueKey : expectedIssues)
            QVERIFY2(reportedIssues.contains(issueKey),
                     qPrintable(issueKey + u" not in "_s + reportedIssues.join(u", "_s)));

        for (const QString &issueKey : reportedIssues)
            QVERIFY2(reportedIssues.count(issueKey) == 1, qPrintable(issueKey));
    }

    void every_issue_id_has_a_test_row()
    {
        QStringList untestedIds = logCheckIds();
        for (const LogFault &fault : std::as_const(m_faults)) {
            for (const NodeLogAssessment &verdict : verdictsWithFault(fault.mutateLogs)) {
                for (const Issue &issue : verdict.issues)
                    untestedIds.removeAll(issue.id);
            }
        }
        QCOMPARE(untestedIds.join(u' '), QString());
    }

    void issues_that_are_named_after_a_part_have_its_subject()
    {
        using enum ErrorSubject;
        const QHash<QString, ErrorSubject> subjectByPart{{u"server"_s, Process},
                                                         {u"port"_s, Port},
                                                         {u"tls"_s, Tls},
                                                         {u"database"_s, Database},
                                                         {u"datasource"_s, Datasource},
                                                         {u"registry"_s, Registry},
                                                         {u"users"_s, UserStore},
                                                         {u"store"_s, EventStore},
                                                         {u"events"_s, Events},
                                                         {u"processor"_s, EventProcessor},
                                                         {u"spark"_s, Spark},
                                                         {u"index"_s, Index},
                                                         {u"statistics"_s, Statistics},
                                                         {u"dashboard"_s, Dashboard}};
        QStringList ids = logCheckIds();
        for (const KnownError &error : knownErrors())
            ids.append(error.id);
        for (const QString &id : std::as_const(ids)) {
            ClusterIssue issue;
            issue.id = id;
            const ErrorSubject subject = subjectByPart.value(id.section(u'.', 0, 0), Other);
            QVERIFY2(issue.isIn(IssueSet({}, subject)), qPrintable(id));
            QCOMPARE(issue.isUnknownError(), id.endsWith(".errors"_L1));
        }
    }

    void issue_points_to_its_log_line()
    {
        LogCluster cluster(sevenNodePlan());
        cluster.startAll();
        cluster.replaceInLog(u"indexer1"_s, "Cluster domain: wso2", "Cluster domain: other");
        const NodeLogAssessment verdict =
            verdictForNode(verdictsFromLogs(sevenNodePlan(), cluster), u"indexer1"_s);
        QCOMPARE(verdict.issues.size(), 1);
        QCOMPARE(verdict.issues[0].place.file, u"indexer1.log"_s);
        const QByteArray line =
            cluster.log(u"indexer1"_s).split('\n').value(verdict.issues[0].place.line - 1);
        QVERIFY2(line.contains("Cluster domain: other"), line.constData());
    }

    void dead_node_is_reported_once_data()
    {
        QTest::addColumn<QString>("node");
        for (const NodePlan &node : sevenNodePlan().nodes)
            QTest::newRow(qPrintable(node.id)) << node.id;
    }
    void dead_node_is_reported_once()
    {
        QFETCH(const QString, node);
        LogCluster cluster(sevenNodePlan());
        cluster.startAll();
        cluster.kill(node);
        cluster.logShardMapping();
        cluster.add(node == "receiver1"_L1 ? u"receiver2"_s : u"receiver1"_s, u"ERROR"_s,
                    u"a.TCPEventPublisher"_s, u"Error on sending to 192.0.2.11:11224"_s);
        const QList<NodeLogAssessment> verdicts = verdictsFromLogs(sevenNodePlan(), cluster);
        QStringList expected{node + u" member.down"_s};
        if (node == "receiver1"_L1)
            expected.append(u"receiver2 events.failover"_s);
        QCOMPARE(errorsAndWarnings(verdicts), expected);
        for (const NodeLogAssessment &verdict : verdicts)
            QCOMPARE(verdict.members.size(), verdict.node == node ? 0 : 5);
    }

    void cluster_is_not_split_when_the_only_node_that_logged_the_joins_dies()
    {
        ClusterPlan plan = sevenNodePlan();
        plan.nodes.removeIf([](const NodePlan &node) {
            return !node.roles.testFlag(Role::Indexer) && !node.roles.testFlag(Role::Dashboard);
        });
        plan.deploymentSync = {};
        LogCluster cluster(plan);
        for (const QString &node : {u"dashboard"_s, u"indexer1"_s, u"indexer2"_s})
            cluster.start(node);
        cluster.replaceInLog(u"indexer1"_s, "Member joined", "x");
        cluster.kill(u"dashboard"_s);
        QCOMPARE(errorsAndWarnings(verdictsFromLogs(plan, cluster)),
                 QStringList{u"dashboard member.down"_s});
    }

    void stopped_node_is_reported_once_before_its_peers_have_noticed()
    {
        LogCluster cluster(sevenNodePlan());
        cluster.start(u"dashboard"_s);
        for (const NodePlan &node : sevenNodePlan().nodes.first(6))
            cluster.start(node.id);
        // These nodes start at the same time, so none of them logs that the others have joined.
        for (const NodePlan &node : sevenNodePlan().nodes.first(5))
            cluster.replaceInLog(node.id, "Member joined", "x");
        cluster.add(u"dashboard"_s, u"INFO"_s, u"a.CarbonServerManager"_s, u"Halting JVM"_s);
        QCOMPARE(errorsAndWarnings(verdictsFromLogs(sevenNodePlan(), cluster)),
                 QStringList{u"dashboard start.stopped"_s});
    }

    void missing_log_is_reported_only_on_its_own_node()
    {
        const ClusterPlan plan = sevenNodePlan();
        for (const NodePlan &node : plan.nodes) {
            LogCluster cluster(plan);
            cluster.startAll();
            cluster.removeLog(node.id);
            QCOMPARE(errorsAndWarnings(verdictsFromLogs(plan, cluster)),
                     QStringList{node.id + u" log.missing"_s});
        }
    }

    void outdated_shard_mapping_of_one_node_concerns_only_that_node()
    {
        LogCluster cluster(sevenNodePlan());
        cluster.startAll();
        cluster.add(u"dashboard"_s, u"INFO"_s, u"a.IndexNodeCoordinator"_s,
                    u"Indexing node left, current shard mapping: {0={index-indexer1=null}}"_s);
        const QByteArray staleLog = cluster.log(u"dashboard"_s);
        cluster.advanceClock(1min);
        cluster.logShardMapping();
        cluster.replaceInLog(u"dashboard"_s, cluster.log(u"dashboard"_s), staleLog);
        QCOMPARE(errorsAndWarnings(verdictsFromLogs(sevenNodePlan(), cluster)),
                 QStringList{u"dashboard index.outdated"_s});
    }

    void node_of_any_role_that_has_missed_the_indexer_group_is_reported()
    {
        const ClusterPlan plan = sevenNodePlan();
        for (const NodePlan &node : plan.nodes) {
            LogCluster cluster(plan);
            cluster.startAll();
            cluster.loseJoinOfIndexerGroup(node.id);
            QCOMPARE(errorsAndWarnings(verdictsFromLogs(plan, cluster)),
                     (QStringList{node.id + u" index.dropped"_s, node.id + u" index.outdated"_s}));
            cluster.stop(node.id);
            cluster.start(node.id);
            QCOMPARE(errorsAndWarnings(verdictsFromLogs(plan, cluster)).filter(u"index."_s),
                     QStringList());
        }
    }

    void dropped_indexer_is_found_in_logs_that_begin_after_the_start()
    {
        const ClusterPlan plan = sevenNodePlan();
        LogCluster cluster(plan);
        cluster.startAll();
        for (const NodePlan &node : plan.nodes)
            cluster.replaceInLog(node.id, cluster.log(node.id), {});
        cluster.logShardMapping({u"indexer2"_s});
        QStringList issues = errorsAndWarnings(verdictsFromLogs(plan, cluster));
        issues.removeIf([](const QString &issue) { return issue.endsWith("log.cut"_L1); });
        QCOMPARE(issues, QStringList{u"indexer2 index.dropped"_s});
    }

    void node_waiting_for_the_leader_is_reported_as_slow_and_later_as_stuck()
    {
        LogCluster cluster(sevenNodePlan());
        cluster.startAll();
        const QByteArray log = cluster.log(u"dashboard"_s);
        const qsizetype end = log.indexOf('\n', log.indexOf("Checking for leader")) + 1;
        cluster.replaceInLog(u"dashboard"_s, log.sliced(end), {});
        QCOMPARE(errorsAndWarnings(verdictsFromLogs(sevenNodePlan(), cluster)),
                 QStringList{u"dashboard start.unfinished"_s});
        cluster.advanceClock(2min);
        cluster.add(u"receiver1"_s, u"INFO"_s, u"a.DataBridge"_s, u"user admin connected"_s);
        const QList<NodeLogAssessment> verdicts = verdictsFromLogs(sevenNodePlan(), cluster);
        QCOMPARE(errorsAndWarnings(verdicts), QStringList{u"dashboard start.stuck"_s});
        QVERIFY(verdicts.last().issues.first().fix.label.startsWith("Stop all nodes"_L1));
    }

    void standalone_server_is_healthy()
    {
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        plan.nodes.resize(1);
        plan.nodes[0].ip = u"127.0.0.1"_s;
        const QString node = plan.nodes[0].id;
        LogCluster cluster(plan);
        cluster.start(node);
        cluster.replaceInLog(node, "Clustering has been enabled", "Clustering has been disabled");
        cluster.replaceInLog(node, "Connected to mount", "x");
        cluster.replaceInLog(node, "Started SPARK MASTER", "Starting SPARK in the LOCAL mode");
        QCOMPARE(errorsAndWarnings(verdictsFromLogs(plan, cluster)), QStringList());
    }

    void cluster_with_its_own_membership_scheme_is_healthy()
    {
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        LogCluster cluster(plan);
        cluster.startAll();
        plan.cluster.membership = Membership::KeepExisting;
        for (NodePlan &node : plan.nodes) {
            cluster.replaceInLog(node.id, "Using wka", "Using aws");
            node.ip.clear();
        }
        const QList<NodeLogAssessment> verdicts = verdictsFromLogs(plan, cluster);
        QCOMPARE(errorsAndWarnings(verdicts), QStringList());
        QCOMPARE(verdicts[0].members.size(), 1);
    }

    void logged_error_becomes_a_warning_once_it_stops_recurring_data()
    {
        QTest::addColumn<QString>("text");
        // The test logs the error once per list item. The item is the number of minutes that pass
        // after that error.
        QTest::addColumn<QList<int>>("pauses");
        QTest::addColumn<Severity>("severity");
        const QString databaseOutageMessage = u"Communications link failure"_s;
        QTest::newRow("just now") << databaseOutageMessage << QList<int>{1} << Severity::Error;
        QTest::newRow("yesterday")
            << databaseOutageMessage << QList<int>{1440} << Severity::Warning;
        QTest::newRow("every hour")
            << databaseOutageMessage << QList<int>{60, 60, 59} << Severity::Error;
        QTest::newRow("every minute, until an hour ago")
            << databaseOutageMessage << QList<int>{1, 1, 60} << Severity::Warning;
        QTest::newRow("twice, months apart")
            << databaseOutageMessage << QList<int>{90000, 4000} << Severity::Warning;
        QTest::newRow("twice, hours apart")
            << databaseOutageMessage << QList<int>{480, 600} << Severity::Warning;
        QTest::newRow("error that lasts until a restart")
            << u"SparkContext has been shutdown"_s << QList<int>{90000} << Severity::Error;
        QTest::newRow("during a restart of a peer")
            << u"TargetNotMemberException"_s << QList<int>{5} << Severity::Warning;
        QTest::newRow("unknown, once") << u"odd"_s << QList<int>{0} << Severity::Warning;
        QTest::newRow("unknown, continuing") << u"odd"_s << QList<int>{5, 4} << Severity::Error;
        QTest::newRow("unknown, ended") << u"odd"_s << QList<int>{5, 5, 600} << Severity::Warning;
    }
    void logged_error_becomes_a_warning_once_it_stops_recurring()
    {
        QFETCH(const QString, text);
        QFETCH(const QList<int>, pauses);
        QFETCH(const Severity, severity);
        LogCluster cluster(sevenNodePlan());
        cluster.startAll();
        for (const int pause : pauses) {
            cluster.add(u"dashboard"_s, u"ERROR"_s, u"a.B"_s, text);
            cluster.advanceClock(std::chrono::minutes(pause));
        }
        cluster.add(u"dashboard"_s, u"INFO"_s, u"a.DataBridge"_s, u"user admin connected"_s);
        const QList<ClusterIssue> issues = verdictsFromLogs(sevenNodePlan(), cluster).last().issues;
        QCOMPARE(issues.size(), 1);
        QCOMPARE(issues[0].severity, severity);
        QVERIFY2(issues[0].detail.contains(" 2016-09-21 11:"_L1), qPrintable(issues[0].detail));
    }

    void lost_connection_at_startup_stays_an_error_only_if_the_stores_are_down()
    {
        LogCluster cluster(sevenNodePlan());
        cluster.startAll();
        cluster.replaceInLog(u"dashboard"_s, "WSO2 Carbon started", "x");
        cluster.add(u"dashboard"_s, u"ERROR"_s, u"a.B"_s, u"Communications link failure"_s);
        cluster.add(u"dashboard"_s, u"INFO"_s, u"a.StartupFinalizerServiceComponent"_s,
                    u"WSO2 Carbon started in 42 sec"_s);
        cluster.advanceClock(1000h);
        cluster.add(u"receiver1"_s, u"INFO"_s, u"a.DataBridge"_s, u"user admin connected"_s);
        QCOMPARE(verdictsFromLogs(sevenNodePlan(), cluster).last().issues.at(0).severity,
                 Severity::Warning);
        cluster.replaceInLog(u"dashboard"_s, "Current Node Data Purging", "x");
        QCOMPARE(verdictsFromLogs(sevenNodePlan(), cluster).last().issues.at(0).severity,
                 Severity::Error);
    }

    void startup_error_stays_an_error_unless_it_only_dropped_events()
    {
        LogCluster cluster(sevenNodePlan());
        cluster.startAll();
        cluster.replaceInLog(u"receiver2"_s, "WSO2 Carbon started", "x");
        cluster.add(u"receiver2"_s, u"ERROR"_s, u"a.B"_s,
                    u"Cannot start Thrift server on port 7611"_s);
        cluster.add(u"receiver2"_s, u"ERROR"_s, u"a.B"_s, u"Dropping wrongly formatted event"_s);
        cluster.add(u"receiver2"_s, u"INFO"_s, u"a.StartupFinalizerServiceComponent"_s,
                    u"WSO2 Carbon started in 42 sec"_s);
        for (int i = 0; i < 2; ++i) {
            const QList<ClusterIssue> issues = verdictsFromLogs(sevenNodePlan(), cluster)[1].issues;
            QCOMPARE(issues.size(), 2);
            QVERIFY(issues[0].id == "port.thrift"_L1 && issues[0].severity == Severity::Error);
            QVERIFY(issues[1].id == "events.dropped"_L1 && issues[1].severity == Severity::Warning);
            cluster.advanceClock(1000h);
            cluster.add(u"receiver2"_s, u"INFO"_s, u"a.DataBridge"_s, u"user admin connected"_s);
        }
    }

    void truncated_log_is_reported_only_as_truncated()
    {
        const ClusterPlan plan = sevenNodePlan();
        LogCluster cluster(plan);
        cluster.startAll();
        for (const NodePlan &node : plan.nodes) {
            cluster.replaceInLog(node.id, "Starting WSO2 Carbon...", "Stopping");
            cluster.replaceInLog(node.id, "WSO2 Carbon started", "x");
        }
        for (const QString &issue : errorsAndWarnings(verdictsFromLogs(plan, cluster)))
            QVERIFY2(issue.endsWith(" log.cut"_L1), qPrintable(issue));
    }

private:
    void addFaultRow(const char *name, const QStringList &expectedIssues, LogMutation mutateLogs)
    {
        m_faults.append({name, expectedIssues, mutateLogs});
    }

    void addLogAndStartupFaultRows()
    {
        addFaultRow("empty log", {u"indexer1 log.empty"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"indexer1"_s, cluster.log(u"indexer1"_s), "not a log\n");
        });
        addFaultRow("no log at all", {u"indexer1 log.missing"_s},
                    [](LogCluster &cluster) { cluster.removeLog(u"indexer1"_s); });
        addFaultRow("begins after the start", {u"indexer1 log.cut"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"indexer1"_s, "Starting WSO2 Carbon", "x");
        });
        addFaultRow("not started", {u"indexer1 start.unfinished"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"indexer1"_s, "WSO2 Carbon started in 42 sec", "x");
        });
        addFaultRow("waits for task servers", {u"analyzer1 start.unfinished"_s},
                    [](LogCluster &cluster) {
                        cluster.replaceInLog(u"analyzer1"_s, "WSO2 Carbon started in 42 sec", "x");
                        cluster.add(u"analyzer1"_s, u"INFO"_s, u"a.ClusterGroupCommunicator"_s,
                                    u"Waiting for 2 [ANALYTICS_SPARK] task executor nodes..."_s);
                    });
        addFaultRow(
            "waits for a service", {u"analyzer1 start.unfinished"_s}, [](LogCluster &cluster) {
                cluster.replaceInLog(u"analyzer1"_s, "WSO2 Carbon started in 42 sec", "x");
                cluster.add(u"analyzer1"_s, u"WARN"_s, u"a.StartupFinalizerServiceComponent"_s,
                            u"Waiting for required OSGi services: a.B,"_s);
            });
        addFaultRow("start does not finish", {u"indexer1 start.stuck"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"indexer1"_s, "WSO2 Carbon started in 42 sec", "x");
            cluster.advanceClock(1h);
            cluster.add(u"indexer1"_s, u"INFO"_s, u"a.B"_s, u"x"_s);
        });
        addFaultRow("Java is too new", {u"indexer1 java.too-new"_s, u"indexer1 start.stopped"_s},
                    [](LogCluster &cluster) {
                        const QByteArray log = cluster.log(u"indexer1"_s);
                        cluster.replaceInLog(
                            u"indexer1"_s, log,
                            log + "-Djava.endorsed.dirs=/srv/lib/endorsed is not supported.\n");
                    });
        addFaultRow("stopped", {u"indexer1 start.stopped"_s},
                    [](LogCluster &cluster) { cluster.stop(u"indexer1"_s); });
        addFaultRow("unknown errors", {u"indexer1 log.errors"_s}, [](LogCluster &cluster) {
            cluster.add(u"indexer1"_s, u"ERROR"_s, u"a.B"_s, u"unheard of"_s);
        });
        addFaultRow("known error", {u"indexer1 store.failed"_s}, [](LogCluster &cluster) {
            cluster.add(u"indexer1"_s, u"ERROR"_s, u"a.B"_s,
                        u"Error in activating analytics data service: x"_s);
        });
    }

    void addClusteringFaultRows()
    {
        addFaultRow("clustering off", {u"indexer1 cluster.off"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"indexer1"_s, "Clustering has been enabled",
                                 "Clustering has been disabled");
        });
        addFaultRow(
            "hazelcast.xml", {u"indexer1 cluster.configuration"_s}, [](LogCluster &cluster) {
                cluster.add(
                    u"indexer1"_s, u"INFO"_s, kHazelcastLogger,
                    u"Loading hazelcast configuration from default path: /a/hazelcast.xml"_s);
            });
        addFaultRow("multicast", {u"indexer1 cluster.not-wka"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"indexer1"_s, "Using wka", "Using multicast");
        });
        addFaultRow("domain", {u"indexer1 cluster.domain"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"indexer1"_s, "Cluster domain: ", "Cluster domain: x");
        });
        addFaultRow("wrong port", {u"indexer1 cluster.port"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"indexer1"_s, "Remote Host:null, Port: 4",
                                 "Remote Host:null, Port: 5");
        });
        addFaultRow("wrong host", {u"indexer1 cluster.host"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"indexer1"_s, "- Host:", "- Host:1");
        });
        addFaultRow("nodes started without seeing each other",
                    {u"dashboard cluster.two-coordinators"_s,
                     u"receiver1 cluster.two-coordinators"_s, u"dashboard cluster.two-leaders"_s,
                     u"receiver1 cluster.two-leaders"_s, u"dashboard member.missing"_s,
                     u"indexer1 member.missing"_s},
                    [](LogCluster &cluster) {
                        cluster.kill(u"dashboard"_s);
                        cluster.addToNetwork(u"dashboard"_s, 1);
                        cluster.start(u"dashboard"_s);
                    });
        addFaultRow(
            "network partition",
            {u"receiver2 cluster.two-coordinators"_s, u"receiver2 member.left"_s,
             u"dashboard member.left"_s},
            [](LogCluster &cluster) { cluster.partitionNetwork({u"receiver2"_s, u"indexer1"_s}); });
        addFaultRow("node was killed", {u"indexer1 member.down"_s},
                    [](LogCluster &cluster) { cluster.kill(u"indexer1"_s); });
        addFaultRow("member that is not in the plan", {u"indexer1 member.stranger"_s},
                    [](LogCluster &cluster) {
                        cluster.add(u"indexer1"_s, u"INFO"_s, kWkaLogger,
                                    u"Member joined [x]: /10.9.9.9:4000"_s);
                    });
    }

    void addAftermathFaultRows()
    {
        addFaultRow("failed start", {u"indexer1 start.aborted"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"indexer1"_s, "WSO2 Carbon started", "-");
            cluster.add(u"indexer1"_s, u"ERROR"_s, u"a.B"_s,
                        u"Cannot start User Manager Core bundle"_s);
        });
        addFaultRow("failover", {u"receiver2 events.failover"_s},
                    [](LogCluster &cluster) { cluster.kill(u"receiver1"_s); });
        addFaultRow("standby has reconnected", {u"receiver2 events.standby"_s},
                    [](LogCluster &cluster) {
                        for (const QString &change : {u"disconnected from"_s, u"initiated to"_s}) {
                            cluster.advanceClock(1min);
                            cluster.add(u"receiver2"_s, u"INFO"_s, u"a.EventHandler"_s,
                                        u"CEP sync publisher %1 Member 'a:1'"_s.arg(change));
                        }
                    });
        addFaultRow("merge",
                    {u"analyzer1 member.rejoined"_s, u"analyzer1 spark.two-leaders"_s,
                     u"analyzer1 cluster.groups"_s},
                    [](LogCluster &cluster) {
                        cluster.add(
                            u"analyzer1"_s, u"WARN"_s, u"a.B"_s,
                            u"Exception while executing the check Group Member Removal flow"_s);
                        cluster.add(u"dashboard"_s, u"INFO"_s, kWkaLogger,
                                    u"Member joined [new]: /"_s +
                                        sevenNodePlan().node(u"analyzer1"_s)->endpoint());
                    });
        addFaultRow("outdated shard owners", {u"dashboard index.outdated"_s},
                    [](LogCluster &cluster) {
                        const QString logger = u"a.IndexNodeCoordinator"_s;
                        cluster.add(u"dashboard"_s, u"INFO"_s, logger,
                                    u"Indexing Initialized: CLUSTERED {0={a=null}}"_s);
                        cluster.advanceClock(1min);
                        cluster.add(u"indexer1"_s, u"INFO"_s, logger,
                                    u"Indexing Initialized: CLUSTERED {0={a=Member [b]:1}}"_s);
                    });
    }

    void addNodeRoleFaultRows()
    {
        addFaultRow("Spark in local mode", {u"analyzer1 spark.alone"_s}, [](LogCluster &cluster) {
            cluster.add(u"analyzer1"_s, u"INFO"_s, u"a.SparkAnalyticsExecutor"_s,
                        u"Starting SPARK in the LOCAL mode..."_s);
        });
        addFaultRow("no Spark", {u"analyzer2 spark.missing"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"analyzer2"_s, "Started SPARK MASTER", "x");
            cluster.replaceInLog(u"analyzer2"_s, "Started Spark CLIENT", "x");
        });
        addFaultRow("masters, but no client", {u"analyzer1 spark.unusable"_s},
                    [](LogCluster &cluster) {
                        cluster.replaceInLog(u"analyzer1"_s, "Started Spark CLIENT", "x");
                        cluster.replaceInLog(u"analyzer2"_s, "Started Spark CLIENT", "x");
                    });
        addFaultRow("Spark at docker0", {u"analyzer1 spark.address"_s}, [](LogCluster &cluster) {
            cluster.add(u"analyzer1"_s, u"INFO"_s, u"a.SparkAnalyticsExecutor"_s,
                        u"Started SPARK MASTER in spark://172.17.0.1:7077 with webUI port : 1"_s);
        });
        addFaultRow("Spark on an indexer", {u"indexer1 spark.elsewhere"_s},
                    [](LogCluster &cluster) {
                        cluster.add(u"indexer1"_s, u"INFO"_s, u"a.SparkAnalyticsExecutor"_s,
                                    u"Started SPARK MASTER in spark://a:1 with webUI port : 2"_s);
                    });
        addFaultRow("indexer with indexing off", {u"indexer1 index.role"_s},
                    [](LogCluster &cluster) {
                        cluster.replaceInLog(u"indexer1"_s, "Current Node Indexing: Yes",
                                             "Current Node Indexing: No");
                    });
        addFaultRow("receiver that indexes", {u"receiver1 index.role"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"receiver1"_s, "Current Node Indexing: No",
                                 "Current Node Indexing: Yes");
        });
        addFaultRow("single mode", {u"receiver1 ha.single"_s}, [](LogCluster &cluster) {
            cluster.add(u"receiver1"_s, u"WARN"_s, u"a.ManagementModeConfigurationLoader"_s,
                        u"CEP started with clustering enabled, but SingleNode configuration "
                        "given."_s);
        });
        addFaultRow("no HA role", {u"receiver1 ha.missing"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"receiver1"_s, "Became CEP HA Active Member", "x");
        });
        addFaultRow("two active", {u"receiver1 ha.two-active"_s, u"receiver2 ha.two-active"_s},
                    [](LogCluster &cluster) {
                        cluster.replaceInLog(u"receiver2"_s, "HA Passive", "HA Active");
                    });
        addFaultRow("the first receiver is the standby", {kFirstIsStandby},
                    [](LogCluster &cluster) {
                        cluster.replaceInLog(u"receiver1"_s, "HA Active", "HA Passive");
                        cluster.replaceInLog(u"receiver2"_s, "HA Passive", "HA Active");
                    });
        addFaultRow("both receivers drop events", {u"receiver1 ha.none-stores"_s},
                    [](LogCluster &cluster) {
                        for (const QString &node : {u"receiver1"_s, u"receiver2"_s})
                            cluster.add(node, u"INFO"_s, u"a.CarbonEventSinkManagementService"_s,
                                        kDroppedEventsLogMessage);
                    });
        addFaultRow("only the standby receiver drops events", {}, [](LogCluster &cluster) {
            cluster.add(u"receiver2"_s, u"INFO"_s, u"a.CarbonEventSinkManagementService"_s,
                        kDroppedEventsLogMessage);
        });
        addFaultRow("event sync lost", {u"receiver1 ha.disconnected"_s}, [](LogCluster &cluster) {
            cluster.add(u"receiver1"_s, u"INFO"_s, u"a.EventHandler"_s,
                        u"CEP sync publisher disconnected from Member '10.0.0.1:11224'"_s);
        });
        addFaultRow("no log message about the started stores", {u"indexer1 store.not-shown"_s},
                    [](LogCluster &cluster) {
                        cluster.replaceInLog(u"indexer1"_s, "Current Node Data Purging", "x");
                    });
        addFaultRow("no mount", {u"indexer1 registry.not-mounted"_s}, [](LogCluster &cluster) {
            cluster.replaceInLog(u"indexer1"_s, "Connected to mount", "x");
        });
        addFaultRow("second committer", {u"indexer1 sync.other-committer"_s},
                    [](LogCluster &cluster) {
                        cluster.add(u"indexer1"_s, u"INFO"_s, u"a.CarbonDeploymentSchedulerTask"_s,
                                    u"Sent [SynchronizeRepositoryRequest{messageId=y}]"_s);
                    });
        addFaultRow("one indexer dropped out", {u"indexer2 index.dropped"_s},
                    [](LogCluster &cluster) { cluster.logShardMapping({u"indexer2"_s}); });
        addFaultRow(
            "both indexers dropped out",
            {u"indexer1 index.dropped"_s, u"indexer2 index.dropped"_s, u"indexer1 index.shards"_s},
            [](LogCluster &cluster) { cluster.logShardMapping({u"indexer1"_s, u"indexer2"_s}); });
        addFaultRow("both indexers stopped", {u"indexer1 index.shards"_s}, [](LogCluster &cluster) {
            cluster.stop(u"indexer1"_s);
            cluster.stop(u"indexer2"_s);
        });
        addFaultRow("indexer replaced with a new ID", {u"indexer1 index.former-owner"_s},
                    [](LogCluster &cluster) {
                        cluster.logShardMapping({u"indexer2"_s});
                        cluster.replaceInLog(u"indexer2"_s, "ID: index-indexer2", "ID: new");
                    });
        addFaultRow("both receivers on standby", {u"receiver1 ha.none-stores"_s},
                    [](LogCluster &cluster) {
                        cluster.replaceInLog(u"receiver1"_s, "HA Active", "HA Passive");
                    });
    }

    QList<LogFault> m_faults;
};

const test::Registration<TestClusterVerdict> registration;

} // namespace das::tst_clusterverdict

#include "tst_clusterverdict.moc"
