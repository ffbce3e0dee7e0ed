#include "base/plan/sampleplan.h"
#include "base/profile/ports.h"
#include "base/profile/profilecatalog.h"
#include "operate/rollout/schedule.h"
#include "operate/status/diagnosis.h"
#include "operate/status/verdicts.h"
#include "support/logcluster.h"
#include "support/testmain.h"

#include <QTest>

namespace das::tst_verdicts {

namespace {

using namespace std::chrono_literals;

constexpr const char *kLostBatch = "Error processing event. Communications link failure";
constexpr const char *kRefusedBatch = "Error processing event. SQL String can not be NULL";
constexpr const char *kUnindexedBatch = "Error processing event. at a.IndexNodeCoordinator.put";
constexpr const char *kFailedScript =
    "Error while executing the scheduled task for the script: Totals";
constexpr const char *kFailedStart =
    "Cannot start User Manager Core bundle: Communications link failure";

/// Seven nodes that have worked for an hour, and whose services are up.
struct ObservedCluster {
    ObservedCluster()
    {
        logs.startAll();
        logs.logShardMapping();
        log("dashboard", "TomcatJaggeryWebappsDeployer",
            "Deployed webapp: "
            "StandardEngine[Catalina].StandardHost[localhost].StandardContext[/portal].File[/a]",
            "INFO");
        logs.advanceClock(1h);
        for (const ServiceKind kind :
             {ServiceKind::Database, ServiceKind::ZooKeeper, ServiceKind::ZooKeeper,
              ServiceKind::HBaseMaster, ServiceKind::RegionServer, ServiceKind::Hdfs,
              ServiceKind::Subversion})
            services.append({.kind = kind,
                             .title = serviceKindName(kind),
                             .host = u"host"_s,
                             .port = int(services.size()),
                             .health = ServiceHealth::Up});
        services[0].purposes = {u"users"_s, u"registry"_s, u"processedData"_s};
    }

    void log(const char *node, const char *logger, const char *message, const char *level = "ERROR")
    {
        const QString name = QString::fromLatin1(logger);
        logs.add(QString::fromLatin1(node), QString::fromLatin1(level),
                 name.contains(u'.') ? name : "a."_L1 + name, QString::fromLatin1(message));
    }
    ServiceState &service(ServiceKind kind)
    {
        return *std::ranges::find(services, kind, &ServiceState::kind);
    }
    void stop(ServiceKind kind) { service(kind).health = ServiceHealth::Down; }

    /// Logs the loss of a batch each second, for ten seconds.
    void loseEventsSteadily(const char *message)
    {
        for (int i = 0; i < 10; ++i)
            log("receiver1", "AnalyticsEventQueueWorker", message);
    }

    void holdBackExecutionPlan()
    {
        log("receiver1", "EventProcessorDeployer",
            "Execution plan deployment held back and in inactive state : A.siddhiql, x", "INFO");
    }

    void failStartOfDashboard()
    {
        logs.replaceInLog(u"dashboard"_s, "WSO2 Carbon started", "-");
        log("dashboard", "B", kFailedStart);
    }

    /// Lets `node` rejoin the dashboard node under a new member ID, as after a long pause.
    void rejoin(const QString &node)
    {
        const QString logger = u"a.WKABasedMembershipScheme"_s;
        logs.add(u"dashboard"_s, u"INFO"_s, logger,
                 u"Member joined [new]: /"_s + plan.node(node)->endpoint());
        logs.add(
            node, u"INFO"_s, u"a.IndexNodeCoordinator"_s,
            u"Indexing node left, current shard mapping: {0={index-indexer1=null, index-indexer2=null}}"_s);
    }

    /// Replays what a real standby receiver logged after a long pause.
    void rejoinWithFailedGroupChange()
    {
        log("receiver2", "HazelcastClusteringAgent",
            "Elected this member [old] as the Coordinator node", "INFO");
        log("receiver2", "EventHandler", "CEP sync publisher disconnected from Member 'a:1'",
            "INFO");
        log("receiver2", "B", "Exception while executing the check Group Member Removal flow",
            "WARN");
        rejoin(u"receiver2"_s);
        for (const QString &node : {u"dashboard"_s, u"indexer1"_s, u"indexer2"_s}) {
            logs.add(u"receiver2"_s, u"INFO"_s, u"a.WKABasedMembershipScheme"_s,
                     u"Member left [%1]: /%2"_s.arg(node, plan.node(node)->endpoint()));
        }
    }

    ClusterState state()
    {
        for (const NodePlan &node : std::as_const(plan.nodes)) // All logs end at the present time.
            logs.add(node.id, u"INFO"_s, u"a.B"_s, u"An ordinary line"_s);
        const QList<Result<LogFacts>> parsed = logs.parsedLogs();
        ClusterState cluster{{}, services};
        for (const NodePlan &node : std::as_const(plan.nodes)) {
            QList<int> ports;
            for (const EffectivePort &port : effectivePorts(*profileById(plan.product), plan, node))
                ports.append(port.number);
            cluster.nodes.append({{.node = node.id,
                                   .observedAt = QDateTime::currentDateTimeUtc(),
                                   .isInstalled = true,
                                   .server = stoppedNodes.contains(node.id) ? QString() : u"1:2"_s},
                                  {.hasPortal = true,
                                   .log = parsed[cluster.nodes.size()],
                                   .serverUptimeSeconds = 86400,
                                   .openPorts = ports}});
            if (node.roles.testFlag(Role::Analyzer) && !stoppedNodes.contains(node.id))
                cluster.nodes.last().sparkMaster = SparkMasterState::WithApplication;
        }
        return cluster;
    }
    ClusterDiagnosis diagnose(const ClusterState &observed) const
    {
        return das::diagnose(*profileById(plan.product), plan, observed);
    }
    ClusterDiagnosis diagnose() { return diagnose(state()); }

    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
    test::LogCluster logs{plan};
    QList<ServiceState> services;
    QStringList stoppedNodes;
};

using Incident = void (*)(ObservedCluster &cluster);

QString verdictNames(const ClusterDiagnosis &diagnosis)
{
    QStringList names;
    for (const FunctionVerdict &job : diagnosis.verdicts)
        names.append(verdictName(job.verdict));
    return names.join(u' ');
}

/// Returns "SEVERITY ID" for each cause, followed by "+ID" for each distinct consequence.
QString causeNames(const ClusterDiagnosis &diagnosis)
{
    QStringList causes;
    for (const ClusterIssue &cause : diagnosis.causes()) {
        QStringList words{severityName(cause.severity), cause.id};
        for (const ClusterIssue &consequence : cause.consequences)
            words.append(u'+' + consequence.id);
        words.removeDuplicates();
        causes.append(words.join(u' '));
    }
    return causes.join(u", "_s);
}

void addIncident(const char *name, const char *verdicts, const char *causes, Incident incident)
{
    QTest::newRow(name) << incident << QString::fromLatin1(verdicts) << QString::fromLatin1(causes);
}

void addIncidentsOfServices()
{
    addIncident("region server", "ok failing failing failing ok",
                "error service.hbase-region-server +events.not-processed",
                [](ObservedCluster &cluster) {
                    cluster.stop(ServiceKind::RegionServer);
                    cluster.log("receiver1", "AnalyticsEventQueueWorker",
                                "Error processing event. AnalyticsTableNotAvailableException");
                });
    addIncident("HBase master", "ok unknown unknown unknown ok", "error service.hbase-master",
                [](ObservedCluster &cluster) { cluster.stop(ServiceKind::HBaseMaster); });
    addIncident("another outage revives no error", "ok unknown unknown unknown ok",
                "error service.hdfs, warning events.not-processed, warning log.errors",
                [](ObservedCluster &cluster) {
                    for (const char *message :
                         {"Error processing event.", "Unknown", "Unknown", "Unknown"})
                        cluster.log("receiver1", "B", message);
                    cluster.logs.advanceClock(1min);
                    cluster.stop(ServiceKind::Hdfs);
                });
    addIncident("one ZooKeeper server", "ok ok ok ok ok", "error service.zookeeper",
                [](ObservedCluster &cluster) { cluster.stop(ServiceKind::ZooKeeper); });
    addIncident("all of ZooKeeper", "ok failing failing failing ok", "error service.zookeeper",
                [](ObservedCluster &cluster) {
                    cluster.services[1].health = cluster.services[2].health = ServiceHealth::Down;
                });
    addIncident(
        "the worst comes first", "failing failing failing failing failing",
        "error service.hbase-region-server, error service.database, error service.subversion",
        [](ObservedCluster &cluster) {
            for (const ServiceKind kind :
                 {ServiceKind::Database, ServiceKind::RegionServer, ServiceKind::Subversion})
                cluster.stop(kind);
        });
    addIncident("unknown database", "unknown ok ok unknown unknown", "warning service.unknown",
                [](ObservedCluster &cluster) {
                    cluster.services[0].health = ServiceHealth::Unknown;
                    cluster.services[0].remedy = u"Sign in"_s;
                });
    addIncident("database is back", "ok ok ok ok ok", "warning events.not-processed",
                [](ObservedCluster &cluster) {
                    cluster.log("receiver1", "B", kLostBatch);
                    cluster.logs.advanceClock(30s);
                });
    addIncident("database responds, but writes fail", "unknown failing ok ok ok",
                "error database.unreachable +events.not-processed",
                [](ObservedCluster &cluster) { cluster.log("receiver1", "B", kLostBatch); });
    addIncident("database responds only to others", "unknown unknown unknown unknown unknown",
                "error service.unreachable +database.unreachable, warning events.not-processed",
                [](ObservedCluster &cluster) {
                    cluster.log("receiver1", "B", kLostBatch);
                    cluster.logs.advanceClock(30s);
                    cluster.services[0].disconnectedNodes = {u"receiver1"_s};
                });
    addIncident(
        "a ping does not disprove a wrong password", "unknown unknown ok ok ok",
        "error database.denied, warning events.not-processed", [](ObservedCluster &cluster) {
            cluster.log("receiver1", "B", "Error processing event. Access denied for user 'das'");
            cluster.logs.advanceClock(2min);
        });
}

void addIncidentsOfNodes()
{
    addIncident("none", "ok ok ok ok ok", "", [](ObservedCluster &) {});
    addIncident("failed start", "ok ok ok ok failing", "error start.aborted",
                [](ObservedCluster &cluster) { cluster.failStartOfDashboard(); });
    addIncident(
        "no indexer", "ok ok failing ok ok",
        "error start.stopped +index.shards, error start.stopped",
        [](ObservedCluster &cluster) { cluster.stoppedNodes = {u"indexer1"_s, u"indexer2"_s}; });
    addIncident(
        "lost join", "ok ok failing ok ok", "error index.dropped +index.outdated",
        [](ObservedCluster &cluster) { cluster.logs.loseJoinOfIndexerGroup(u"dashboard"_s); });
    addIncident("killed receiver", "ok ok ok ok ok", "error start.stopped, warning events.failover",
                [](ObservedCluster &cluster) {
                    cluster.logs.kill(u"receiver1"_s);
                    cluster.stoppedNodes = {u"receiver1"_s};
                });
    addIncident("errors of a shutdown", "ok ok ok ok ok", "error start.stopped",
                [](ObservedCluster &cluster) {
                    cluster.logs.stop(u"receiver1"_s);
                    cluster.log("receiver1", "B", "SparkContext has been shutdown");
                    cluster.log("receiver1", "B", "Something unknown");
                });
    addIncident("split brain", "ok unknown unknown unknown ok", "error cluster.split",
                [](ObservedCluster &cluster) {
                    cluster.logs.partitionNetwork({u"dashboard"_s, u"indexer2"_s});
                });
    addIncident("split brain that one side has not logged", "ok unknown unknown unknown ok",
                "error cluster.split +ha.two-active, warning events.failover",
                [](ObservedCluster &cluster) {
                    cluster.log("receiver2", "HAManager", "Became CEP HA Active Member", "INFO");
                    cluster.logs.kill(u"receiver2"_s);
                });
    addIncident("receiver after a pause", "ok ok ok ok ok", "warning member.rejoined",
                [](ObservedCluster &cluster) { cluster.rejoin(u"receiver2"_s); });
    addIncident("analyzer after a pause", "ok ok ok unknown ok",
                "error member.rejoined +spark.two-leaders",
                [](ObservedCluster &cluster) { cluster.rejoin(u"analyzer2"_s); });
    addIncident("loser of a merge logs departures late", "ok failing unknown unknown ok",
                "error cluster.groups +ha.disconnected +member.rejoined +cluster.member-retry",
                [](ObservedCluster &cluster) { cluster.rejoinWithFailedGroupChange(); });
    addIncident("standby drops events", "ok failing ok ok ok", "error ha.disconnected",
                [](ObservedCluster &cluster) {
                    cluster.log("receiver2", "EventHandler",
                                "CEP sync publisher disconnected from Member 'a:1'", "INFO");
                });
    addIncident("dispatcher", "failing failing ok ok ok", "error events.dispatcher",
                [](ObservedCluster &cluster) {
                    cluster.log("receiver1", "B", "Error in dispatching events:null");
                    cluster.logs.advanceClock(2h);
                });
    addIncident("script", "ok ok ok failing ok", "error spark.script",
                [](ObservedCluster &cluster) {
                    cluster.log("analyzer1", "org.wso2.carbon.analytics.spark.core.Service",
                                "Error while executing query : SELECT 1");
                    cluster.log("analyzer1", "AnalyticsTask", kFailedScript);
                });
    addIncident("script during a restart", "ok ok ok ok ok", "", [](ObservedCluster &cluster) {
        cluster.logs.stop(u"analyzer2"_s);
        cluster.log("analyzer1", "AnalyticsTask", kFailedScript);
        cluster.log("analyzer1", "B", "Cannot call methods on a stopped SparkContext");
        cluster.logs.start(u"analyzer2"_s);
    });
    addIncident("portal", "ok ok ok ok unknown", "", [](ObservedCluster &cluster) {
        cluster.log("dashboard", "WebApplication",
                    "Unloaded webapp: StandardEngine[Catalina].StandardContext[/portal]", "INFO");
    });
}

void addIncidentsOfLosses()
{
    static constexpr auto refuseWrites = [](ObservedCluster &cluster) {
        cluster.loseEventsSteadily(kRefusedBatch);
        cluster.log("indexer1", "B", "The MySQL server is running with the --read-only option");
    };
    addIncident("database is read-only", "ok failing unknown ok ok",
                "error spark.meta-table +events.not-processed, error database.read-only",
                refuseWrites);
    addIncident("database is writable again", "ok ok ok ok ok", "warning events.not-processed",
                [](ObservedCluster &cluster) {
                    refuseWrites(cluster);
                    cluster.logs.advanceClock(20s);
                });
    addIncident("two outages", "ok ok ok ok ok",
                "warning events.not-processed, warning events.not-processed",
                [](ObservedCluster &cluster) {
                    for (int i = 0; i < 2; ++i) {
                        cluster.loseEventsSteadily(kLostBatch);
                        cluster.logs.advanceClock(30s);
                    }
                });
    addIncident("a publisher sends a bad event each minute", "failing ok ok ok ok",
                "error events.dropped", [](ObservedCluster &cluster) {
                    for (int i = 0; i < 2; ++i) {
                        cluster.log("receiver1", "B", "Dropping wrongly formatted event");
                        cluster.logs.advanceClock(1min);
                    }
                });
    addIncident("the sender of index updates has died", "ok unknown failing ok ok",
                "error index.sender-dead, warning index.gap", [](ObservedCluster &cluster) {
                    cluster.log("receiver1", "FatalExceptionHandler",
                                "Exception processing: 23 a.RemoteMemberIndexCommunicator$"
                                "RecordsHolder@7f8a50e5");
                    cluster.logs.advanceClock(2h);
                });
    addIncident("stored, but not indexed", "ok ok failing ok ok",
                "error index.not-indexed, warning index.gap",
                [](ObservedCluster &cluster) { cluster.loseEventsSteadily(kUnindexedBatch); });
}

void addIncidentsOfUnknownErrors()
{
    addIncident("a mapper drops events", "failing ok ok ok ok", "error events.dropped",
                [](ObservedCluster &cluster) {
                    for (const char *event : {"No tag in <bolt/>", "Invalid <nut/>"})
                        cluster.log("receiver1",
                                    "org.wso2.carbon.event.receiver.core.internal.type.xml.Mapper",
                                    event);
                });
    addIncident("the portal keeps failing", "ok ok ok ok failing", "error dashboard.errors",
                [](ObservedCluster &cluster) {
                    for (const char *message : {"Item 1 failed", "Item 2 failed", "Item 3 failed"})
                        cluster.log("dashboard", "org.jaggeryjs.WebAppManager", message);
                });
    addIncident("the indexer keeps failing", "ok ok unknown ok ok", "error index.errors",
                [](ObservedCluster &cluster) {
                    for (const char *message : {"Item 1 failed", "Item 2 failed", "Item 3 failed"})
                        cluster.log("indexer1",
                                    "org.wso2.carbon.analytics.dataservice.core.indexing.A",
                                    message);
                });
    addIncident("execution plan was just held back", "ok ok ok ok ok", "",
                [](ObservedCluster &cluster) { cluster.holdBackExecutionPlan(); });
    addIncident("execution plan stays held back", "ok ok ok ok ok", "error processor.plan-held",
                [](ObservedCluster &cluster) {
                    cluster.holdBackExecutionPlan();
                    cluster.logs.advanceClock(3min);
                });
}

} // namespace

class TestVerdicts : public QObject {
    Q_OBJECT

private slots:
    /// The verdicts are those of Receiving, Storing, Searching, Summaries and Dashboards.
    void each_incident_has_its_verdicts_and_causes_data()
    {
        QTest::addColumn<Incident>("incident");
        QTest::addColumn<QString>("verdicts");
        QTest::addColumn<QString>("causes");
        addIncidentsOfNodes();
        addIncidentsOfServices();
        addIncidentsOfLosses();
        addIncidentsOfUnknownErrors();
    }
    void each_incident_has_its_verdicts_and_causes()
    {
        QFETCH(const Incident, incident);
        QFETCH(const QString, causes);
        ObservedCluster cluster;
        incident(cluster);
        const ClusterDiagnosis diagnosis = cluster.diagnose();
        QCOMPARE(causeNames(diagnosis), causes);
        QTEST(verdictNames(diagnosis), "verdicts");
        QCOMPARE(diagnosis.isWorking(), !causes.startsWith("error"_L1));
    }

    void nothing_is_ok_unless_the_services_were_asked()
    {
        ObservedCluster cluster;
        QCOMPARE(verdictNames(cluster.diagnose({{cluster.state().nodes}})),
                 u"unknown unknown unknown unknown unknown"_s);
    }

    void database_that_has_just_returned_is_said_to_respond()
    {
        ObservedCluster cluster;
        cluster.log("receiver1", "B", kLostBatch);
        const auto isSaidToRespond = [&cluster] {
            return cluster.diagnose().causes().first().fix.label.contains("responds now"_L1);
        };
        QVERIFY(isSaidToRespond());
        cluster.services[0].health = ServiceHealth::Unknown;
        QVERIFY(!isSaidToRespond());
    }

    void shutdown_explains_its_closed_ports()
    {
        ObservedCluster cluster;
        cluster.logs.stop(u"receiver1"_s);
        ClusterState state = cluster.state();
        state.nodes[0].openPorts = QList<int>();
        QCOMPARE(causeNames(cluster.diagnose(state)), u"error start.stopped +port.closed"_s);
    }

    void started_server_never_counts_as_a_failed_start()
    {
        ObservedCluster cluster;
        cluster.log("dashboard", "B", kFailedStart);
        QCOMPARE(serverStateOf(cluster.state().nodes.last()), ServerState::Running);
    }

    void restart_erases_neither_lost_events_nor_a_faulty_script()
    {
        ObservedCluster cluster;
        for (int i = 0; i < 3; ++i)
            cluster.log("analyzer1", "AnalyticsTask", kFailedScript);
        cluster.log("analyzer2", "B", kLostBatch);
        cluster.logs.stop(u"analyzer2"_s);
        cluster.logs.start(u"analyzer2"_s);
        QCOMPARE(causeNames(cluster.diagnose()),
                 u"error spark.script, warning events.not-processed"_s);
    }

    void hourly_script_fails_between_its_runs_but_one_dropped_event_is_past()
    {
        ObservedCluster cluster;
        for (const std::chrono::minutes pause : {60min, 45min}) {
            cluster.log("analyzer1", "AnalyticsTask", kFailedScript);
            cluster.logs.advanceClock(pause);
        }
        cluster.log("receiver1", "QueueWorker", "Dropping wrongly formatted event");
        cluster.logs.advanceClock(3min);
        QCOMPARE(causeNames(cluster.diagnose()), u"error spark.script, warning events.dropped"_s);
    }

    void two_elected_spark_masters_need_a_stop_of_all_nodes()
    {
        ObservedCluster cluster;
        cluster.log("analyzer2", "SparkAnalyticsExecutor", "Elected as the Spark Leader", "INFO");
        cluster.rejoin(u"analyzer2"_s);
        QCOMPARE(cluster.diagnose().causes().first().fix.label, u"Restart this server"_s);
        cluster.log("analyzer1", "SparkAnalyticsExecutor", "Elected as the Spark Leader", "INFO");
        QVERIFY(cluster.diagnose().causes().first().fix.label.startsWith("Stop all nodes"_L1));
    }

    void job_without_a_node_has_no_verdict()
    {
        ObservedCluster cluster;
        cluster.plan.nodes.removeLast();
        QCOMPARE(cluster.diagnose().verdicts.last().name(), u"summaries"_s);
    }

    void headline_names_the_failure_and_not_the_running_nodes()
    {
        ObservedCluster cluster;
        cluster.stop(ServiceKind::RegionServer);
        QCOMPARE(cluster.diagnose().summary(), u"Events are not being stored. There is 1 error."_s);
    }

    void lost_events_are_counted_and_end_with_their_stream()
    {
        ObservedCluster cluster;
        for (int i = 0; i < 2; ++i)
            cluster.log("receiver1", "QueueWorker",
                        "Dropping wrongly formatted event: event bundle with events 40: No "
                        "StreamDefinition for streamId orders:1.0.0 present");
        cluster.log("receiver1", "EventStreamDeployer",
                    "Stream definition is deployed successfully  : orders:2.0.0", "INFO");
        QCOMPARE(causeNames(cluster.diagnose()), u"error events.no-stream"_s);
        cluster.log("receiver1", "EventStreamDeployer",
                    "Stream definition is deployed successfully  : orders:1.0.0", "INFO");
        QCOMPARE(causeNames(cluster.diagnose()), u"warning events.no-stream"_s);
        const ClusterIssue loss = cluster.diagnose().causes().first();
        QVERIFY2(loss.detail.startsWith("At least 80 events from 2016-"_L1),
                 qPrintable(loss.detail));
        QVERIFY(loss.fix.label.startsWith("Nothing is left to do"_L1));
    }

    void heap_dump_explains_a_server_that_the_others_have_lost()
    {
        ObservedCluster cluster;
        cluster.logs.kill(u"indexer2"_s);
        ClusterState state = cluster.state();
        std::ranges::find(state.nodes, u"indexer2"_s, &NodeState::node)->heapDump = u"/a.hprof"_s;
        QCOMPARE(causeNames(cluster.diagnose(state)), u"error server.memory +member.down"_s);
    }

    void start_and_deployment_restart_a_process_that_does_no_work_data()
    {
        QTest::addColumn<bool>("hasStartFailed");
        QTest::newRow("failed start") << true;
        QTest::newRow("finished shutdown") << false;
    }

    void start_and_deployment_restart_a_process_that_does_no_work()
    {
        QFETCH(const bool, hasStartFailed);
        ObservedCluster cluster;
        if (hasStartFailed)
            cluster.failStartOfDashboard();
        else
            cluster.log("dashboard", "CarbonServerManager", "Halting JVM", "INFO");
        const ClusterState state = cluster.state();
        QCOMPARE(serverStateOf(state.nodes.last()) == ServerState::Failed, hasStartFailed);
        for (const Schedule &steps :
             {scheduleStart(cluster.plan, state, {u"receiver1"_s, u"dashboard"_s}),
              schedule(cluster.plan, state, {})}) {
            QStringList actions;
            for (const StepBatch &batch : steps.batches) {
                for (const NodeStep &step : batch) {
                    if (std::holds_alternative<StopServer>(step.action))
                        actions.append(u"stop "_s + step.node);
                    if (std::holds_alternative<StartServer>(step.action))
                        actions.append(u"start "_s + step.node);
                }
            }
            QCOMPARE(actions, (QStringList{u"stop dashboard"_s, u"start dashboard"_s}));
        }
    }

    void verdict_says_how_recent_the_records_are()
    {
        ObservedCluster cluster;
        ClusterState state = cluster.state();
        QCOMPARE(cluster.diagnose(state).verdicts[1].reason, u"The event store responds"_s);
        const QDateTime now = QDateTime::currentDateTimeUtc();
        state.tables = {.time = now,
                        .tables = {{u"A"_s, TableKind::Events, now.addSecs(-5)},
                                   {u"B"_s, TableKind::Summaries}}};
        const ClusterDiagnosis diagnosis = cluster.diagnose(state);
        QCOMPARE(diagnosis.verdicts[1].reason, u"The newest event is less than a minute old"_s);
        QCOMPARE(
            diagnosis.verdicts[3].reason,
            u"Spark's master has the application. There is no summary from the last 24 hours"_s);
        QVERIFY(diagnosis.isWorking());

        const ClusterDiagnosis tested = withTestEvent(
            diagnosis,
            {{.kind = TestEventStepKind::Store, .outcome = TestEventStepOutcome::Failed}});
        QCOMPARE(tested.verdicts[1].verdict, Verdict::Failing);
        QVERIFY(!tested.isWorking());
    }

    void gap_in_the_index_is_a_warning_until_it_is_indexed_again()
    {
        ObservedCluster cluster;
        cluster.loseEventsSteadily(kUnindexedBatch);
        cluster.logs.advanceClock(10min);
        ClusterState state = cluster.state();
        const QDateTime now = QDateTime::currentDateTimeUtc();
        state.nodes[0].history.unindexedPeriods = {{now.addSecs(-7200)},
                                                   {now.addSecs(-7200), now.addSecs(-7000)}};
        ClusterDiagnosis diagnosis = cluster.diagnose(state);
        QCOMPARE(diagnosis.causes().size(), 1);
        QCOMPARE(diagnosis.causes().first().id, u"index.gap"_s);
        QCOMPARE(diagnosis.verdicts[2].verdict, Verdict::Unknown);
        QVERIFY(diagnosis.isWorking());
        QCOMPARE(diagnosis.indexGaps.size(), 2);
        QVERIFY(diagnosis.indexGaps[0] == state.nodes[0].history.unindexedPeriods[1]);
        QVERIFY((TimeSpan{now.addSecs(-700), now.addSecs(-500)}).covers(diagnosis.indexGaps[1]));

        // Another node has the record of the repair, which does not cover the logged errors.
        state.nodes[1].history.reindexedPeriods = {{now.addSecs(-7300), now.addSecs(-6000)}};
        QVERIFY(cluster.diagnose(state).indexGaps == diagnosis.indexGaps.mid(1));
        state.nodes[1].history.reindexedPeriods.append({now.addSecs(-700), now});
        diagnosis = cluster.diagnose(state);
        QVERIFY(diagnosis.indexGaps.isEmpty() && diagnosis.causes().isEmpty());
        QCOMPARE(diagnosis.verdicts[2].verdict, Verdict::Ok);
    }

    void loss_of_a_scheduled_publisher_does_not_end_between_its_batches()
    {
        ObservedCluster cluster;
        for (int i = 0; i < 5; ++i) {
            cluster.loseEventsSteadily(kRefusedBatch);
            cluster.logs.advanceClock(50s);
        }
        QCOMPARE(cluster.diagnose().verdicts[1].verdict, Verdict::Failing);
        cluster.logs.advanceClock(2min);
        QCOMPARE(cluster.diagnose().verdicts[1].verdict, Verdict::Ok);
    }

    void different_errors_of_one_logger_do_not_add_up()
    {
        ObservedCluster cluster;
        for (const char *message :
             {"The gadget is missing", "A layout has no name", "Nobody owns this page"}) {
            cluster.logs.advanceClock(1min);
            cluster.log("dashboard", "org.jaggeryjs.jaggery.core.manager.WebAppManager", message);
        }
        QCOMPARE(cluster.diagnose().verdicts[4].verdict, Verdict::Ok);
        QCOMPARE(cluster.diagnose().count(Severity::Warning), 3);
    }

    void crash_of_an_indexer_is_named_and_leaves_a_gap()
    {
        ObservedCluster cluster;
        ClusterState state = cluster.state();
        NodeState &indexer = *std::ranges::find(state.nodes, u"indexer1"_s, &NodeState::node);
        indexer.lastCrash = {u"/opt/das/hs_err_pid7.log"_s, 600};
        QVERIFY(cluster.diagnose(state).isWorking() &&
                cluster.diagnose(state).indexGaps.size() == 1);
        indexer.server.clear();
        indexer.logAgeSeconds = 610;
        const ClusterIssue cause = cluster.diagnose(state).causes().first();
        QCOMPARE(cause.id, u"server.crash"_s);
        QCOMPARE(cause.consequences.first().id, u"start.stopped"_s);
    }

    void dead_data_node_explains_hbase_only_if_it_was_the_last()
    {
        ObservedCluster cluster;
        cluster.stop(ServiceKind::RegionServer);
        cluster.services.append(
            {.kind = ServiceKind::DataNode, .title = u"DataNode"_s, .health = ServiceHealth::Down});
        QCOMPARE(cluster.diagnose().causes().size(), 1);
        QCOMPARE(cluster.diagnose().causes().first().id, u"service.hdfs-datanode"_s);
        cluster.services.append(
            {.kind = ServiceKind::DataNode, .title = u"DataNode"_s, .health = ServiceHealth::Up});
        QCOMPARE(cluster.diagnose().causes().first().id, u"service.hbase-region-server"_s);
    }

    void stopped_spark_keeps_its_remedy_beside_failing_executors()
    {
        ObservedCluster cluster;
        cluster.log("analyzer1", "SparkDeploySchedulerBackend",
                    "Master removed our application: FAILED");
        ClusterState state = cluster.state();
        std::ranges::find(state.nodes, u"analyzer2"_s, &NodeState::node)->exitedSparkExecutors = {
            {u"a"_s, {}}, {u"b"_s, {}}};
        QCOMPARE(cluster.diagnose(state).count(Severity::Error), 1);
        QCOMPARE(cluster.diagnose(state).causes().first().fix.label, fullStopAdvice());
    }

    void error_of_an_executor_is_blamed_on_its_node()
    {
        ObservedCluster cluster;
        const QByteArray lostTask = "Lost task 0.3 in stage 1.0 (TID 3, 192.0.2.23): "
                                    "java.lang.ClassNotFoundException: com.mysql.jdbc.Driver";
        cluster.log("analyzer1", "TaskSetManager", lostTask.constData(), "WARN");
        cluster.log("analyzer1", "AnalyticsTask",
                    QByteArray(kFailedScript + (' ' + lostTask)).constData());
        const ClusterDiagnosis diagnosis = cluster.diagnose();
        QCOMPARE(diagnosis.causes().size(), 1);
        const ClusterIssue cause = diagnosis.causes().first();
        QCOMPARE(cause.id, u"spark.executor-driver"_s);
        QCOMPARE(cause.node, u"analyzer2"_s);
        QCOMPARE(cause.consequences.value(0).node, u"analyzer1"_s);
        QCOMPARE(verdictNames(diagnosis), u"ok ok ok failing ok"_s);
    }

    void standby_that_the_publishers_prefer_is_a_warning()
    {
        ObservedCluster cluster;
        cluster.log("receiver1", "HAManager", "Became CEP HA Passive Member", "INFO");
        cluster.log("receiver2", "HAManager", "Became CEP HA Active Member", "INFO");
        const QList<ClusterIssue> causes = cluster.diagnose().causes();
        const auto warning =
            std::ranges::find(causes, "receiver.first-is-standby"_L1, &ClusterIssue::id);
        QVERIFY(warning != causes.end());
        QCOMPARE(warning->node, u"receiver1"_s);
        QCOMPARE(warning->fix.label, fullStopAdvice());

        // The receiver that commits starts first, so the publishers' URL begins with it.
        cluster.plan.deploymentSync.autoCommitNodeId = u"receiver2"_s;
        QVERIFY(!causeNames(cluster.diagnose()).contains("receiver.first-is-standby"_L1));
    }
};

const test::Registration<TestVerdicts> registration;

} // namespace das::tst_verdicts

#include "tst_verdicts.moc"
