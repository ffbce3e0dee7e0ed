#include "base/plan/sampleplan.h"
#include "base/profile/ports.h"
#include "base/profile/profilecatalog.h"
#include "operate/status/diagnosis.h"
#include "support/logcluster.h"
#include "support/testmain.h"

#include <QTest>

namespace das::tst_diagnosis {

namespace {

using ChangeNode = void (*)(NodeState &node);

const QDateTime kNow({2026, 5, 11}, {9, 0}, Qt::UTC);
constexpr qint64 kDaySeconds = 86400;

const ProductProfile &profile()
{
    return *profileById(u"wso2das-3.1.0"_s);
}

/// Returns the state of a cluster that has been running well for a day.
ClusterState healthyState(const ClusterPlan &plan)
{
    test::LogCluster cluster(plan);
    cluster.startAll();
    cluster.logShardMapping();
    const QList<Result<LogFacts>> logs = cluster.parsedLogs();
    ClusterState state;
    for (const NodePlan &node : plan.nodes) {
        QList<int> ports;
        for (const EffectivePort &port : effectivePorts(profile(), plan, node))
            ports.append(port.number);
        state.nodes.append(
            {{.node = node.id, .observedAt = kNow, .isInstalled = true, .server = u"12:34"_s},
             {.log = logs[state.nodes.size()],
              .logAgeSeconds = kDaySeconds - 300,
              .serverUptimeSeconds = kDaySeconds,
              .openPorts = ports,
              .freeMegabytes = 50000,
              .certificate = ServerCertificate{kNow.addYears(2)}}});
    }
    return state;
}

/// Returns "NODE SEVERITY ID" for each issue.
QStringList issueSummaries(const ClusterDiagnosis &diagnosis)
{
    QStringList issues;
    for (const NodeDiagnosis &node : diagnosis.nodes) {
        for (const Issue &issue : node.issues)
            issues.append(u"%1 %2 %3"_s.arg(node.node, severityName(issue.severity), issue.id));
    }
    return issues;
}

} // namespace

class TestDiagnosis : public QObject {
    Q_OBJECT

    const ClusterPlan m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);

    static void addRow(const char *name, const char *state, const char *issue, ChangeNode change)
    {
        QTest::newRow(name) << change << QString::fromLatin1(state) << QString::fromLatin1(issue);
    }

private slots:
    void healthy_cluster_is_working_and_names_its_leaders()
    {
        const ClusterDiagnosis diagnosis = diagnose(profile(), m_plan, healthyState(m_plan));
        QCOMPARE(issueSummaries(diagnosis), QStringList());
        QVERIFY(diagnosis.isWorking());
        QCOMPARE(diagnosis.summary(), u"All 7 nodes are running."_s);
        QCOMPARE(diagnosis.find(u"receiver1"_s)->receiverFailoverState, FailoverState::Active);
        QCOMPARE(diagnosis.find(u"receiver2"_s)->receiverFailoverState, FailoverState::Standby);
        // Both analyzers have logged a Spark client, and only the later one leads.
        QCOMPARE(diagnosis.find(u"analyzer1"_s)->sparkFailoverState, FailoverState::Standby);
        QCOMPARE(diagnosis.find(u"analyzer2"_s)->sparkFailoverState, FailoverState::Active);
        QCOMPARE(diagnosis.find(u"dashboard"_s)->members.size(), 6);
        QCOMPARE(diagnosis.find(u"dashboard"_s)->observedAt, kNow);
    }

    void power_cut_leaves_healthy_logs_but_no_working_node()
    {
        ClusterState state = healthyState(m_plan);
        for (NodeState &node : state.nodes)
            node.server.clear();
        const ClusterDiagnosis diagnosis = diagnose(profile(), m_plan, state);
        QVERIFY(diagnosis.summary().startsWith("No node is running."_L1));
        for (const NodeDiagnosis &node : diagnosis.nodes) {
            QCOMPARE(node.state, ServerState::Stopped);
            QCOMPARE(node.issues.size(), 1);
            QVERIFY(node.members.isEmpty() && node.details.isEmpty());
            QCOMPARE(node.receiverFailoverState, FailoverState::Unknown);
        }
    }

    void deployment_of_a_colleague_is_named()
    {
        ClusterState state = healthyState(m_plan);
        state.nodes[0].lock = {u"1"_s, u"bob@laptop"_s};
        const ClusterDiagnosis diagnosis = diagnose(profile(), m_plan, state);
        QVERIFY(diagnosis.nodes[0].details.contains(u"locked by a deployment: bob@laptop"_s));
    }

    void copied_logs_never_show_a_working_cluster()
    {
        ClusterState state;
        for (const NodeState &node : healthyState(m_plan).nodes)
            state.nodes.append({{.node = node.node}, {.log = node.log}});
        const ClusterDiagnosis diagnosis = diagnose(profile(), m_plan, state);
        QCOMPARE(issueSummaries(diagnosis), QStringList());
        QVERIFY(!diagnosis.isWorking());
        QCOMPARE(diagnosis.nodes[0].state, ServerState::Unknown);
        QCOMPARE(diagnosis.nodes[0].observedAt.date(), QDate(2016, 9, 21));
    }

    void each_node_problem_causes_one_issue_on_that_node_data()
    {
        QTest::addColumn<ChangeNode>("change");
        QTest::addColumn<QString>("state");
        QTest::addColumn<QString>("issue");
        addRow("killed", "stopped", "error start.stopped",
               [](NodeState &node) { node.server.clear(); });
        addRow("unreachable", "unreachable", "error node.unreachable", [](NodeState &node) {
            node = {{.node = node.node,
                     .observedAt = kNow,
                     .failure = NodeFailure{u"timed out"_s, {}, true}},
                    {}};
        });
        addRow("not installed", "stopped", "error node.not-installed",
               [](NodeState &node) { node = {{.node = node.node, .observedAt = kNow}, {}}; });
        addRow("new process, old log", "starting", "warning start.unfinished", [](NodeState &node) {
            node.serverUptimeSeconds = 20;
            node.openPorts->clear();
        });
        addRow("new process with a first line", "starting", "warning start.unfinished",
               [](NodeState &node) {
                   node.serverUptimeSeconds = 2;
                   node.logAgeSeconds = 1;
                   node.openPorts->clear();
               });
        addRow("logs elsewhere", "running", "warning log.missing",
               [](NodeState &node) { node.log = LogFacts(); });
        addRow("rotated log", "running", "warning log.cut", [](NodeState &node) {
            const LogFact last = node.log->last;
            node.log = LogFacts();
            node.log->first = node.log->last = last;
        });
        addRow("closed port", "running", "error port.closed",
               [](NodeState &node) { node.openPorts->removeOne(9611); });
        addRow("custom HTTPS port", "running", "", [](NodeState &node) {
            node.openPorts->replace(node.openPorts->indexOf(9443), 443);
            node.log->ports.insert(u"https"_s, 443);
        });
        addRow("ports not visible", "running", "", [](NodeState &node) { node.openPorts.reset(); });
        addRow("low disk", "running", "warning host.disk",
               [](NodeState &node) { node.freeMegabytes = 900; });
        addRow("full disk", "running", "error host.disk",
               [](NodeState &node) { node.freeMegabytes = 3; });
        addRow("certificate expires soon", "running", "warning host.certificate",
               [](NodeState &node) { node.certificate->expiryTime = kNow.addDays(30); });
        addRow("one executor ended", "running", "",
               [](NodeState &node) { node.exitedSparkExecutors.resize(1); });
        addRow("executors keep ending", "running", "error spark.executors",
               [](NodeState &node) { node.exitedSparkExecutors.resize(3); });
        addRow("file of the last deployment", "running", "", [](NodeState &node) {
            node.history.bundles.emplaceBack().files = {{.path = u"f"_s, .installed = u"b"_s}};
            node.history.bundles.emplaceBack().files = {{.path = u"f"_s, .installed = u"c"_s}};
            node.fileHashes.insert(u"f"_s, u"c"_s);
        });
        addRow("edited file", "running", "warning files.edited", [](NodeState &node) {
            node.history.bundles.emplaceBack().files = {{.path = u"f"_s, .installed = u"b"_s}};
            node.fileHashes.insert(u"f"_s, u"x"_s);
        });
    }
    void each_node_problem_causes_one_issue_on_that_node()
    {
        QFETCH(const ChangeNode, change);
        QFETCH(const QString, state);
        QFETCH(const QString, issue);
        ClusterState observed = healthyState(m_plan);
        change(observed.nodes[1]);
        const ClusterDiagnosis diagnosis = diagnose(profile(), m_plan, observed);
        QCOMPARE(serverStateName(diagnosis.nodes[1].state), state);
        QCOMPARE(issueSummaries(diagnosis),
                 issue.isEmpty() ? QStringList() : QStringList{u"receiver2 "_s + issue});
        QCOMPARE(diagnosis.isWorking(), state == "running"_L1 && !issue.startsWith("error"_L1));
    }

    void error_in_the_last_log_line_becomes_a_warning_as_the_log_ages()
    {
        ClusterState state = healthyState(m_plan);
        NodeState &node = state.nodes.last();
        updateFactsFromLogEvent(*node.log, {{u"log"_s, 99},
                                            LogLevel::Error,
                                            u"2016-09-21 12:00:00,000"_s,
                                            u"a.B"_s,
                                            u"Communications link failure"_s,
                                            {}});
        node.logAgeSeconds = 10;
        QCOMPARE(issueSummaries(diagnose(profile(), m_plan, state)),
                 QStringList{u"dashboard error database.unreachable"_s});
        node.logAgeSeconds = kDaySeconds / 2;
        QCOMPARE(issueSummaries(diagnose(profile(), m_plan, state)),
                 QStringList{u"dashboard warning database.unreachable"_s});
    }
};

const test::Registration<TestDiagnosis> registration;

} // namespace das::tst_diagnosis

#include "tst_diagnosis.moc"
