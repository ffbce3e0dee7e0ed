#include "base/support/fileio.h"
#include "operate/logs/nodelog.h"
#include "support/logcluster.h"
#include "support/resultmacros.h"
#include "support/sanitizers.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDir>
#include <QDirIterator>
#include <QTemporaryDir>
#include <QTest>

#include <sys/resource.h>

using namespace Qt::StringLiterals;

namespace das::tst_nodelog {

namespace {

const QString kHazelcastLogger =
    QStringLiteral("org.wso2.carbon.core.clustering.hazelcast.HazelcastClusteringAgent");
const QString kWkaLogger =
    QStringLiteral("org.wso2.carbon.core.clustering.hazelcast.wka.WKABasedMembershipScheme");
const QString kClusterManagerLogger = QStringLiteral(
    "org.wso2.carbon.analytics.dataservice.core.clustering.AnalyticsClusterManagerImpl");
const QString kSparkLogger =
    QStringLiteral("org.wso2.carbon.analytics.spark.core.internal.SparkAnalyticsExecutor");
const QString kTaskLogger =
    QStringLiteral("org.wso2.carbon.ntask.core.impl.clustered.ClusterGroupCommunicator");

QByteArray infoLogLine(const QString &logger, const QString &message)
{
    return test::logLine(u"2016-09-21 11:15:25,984"_s, u"INFO"_s, logger, message);
}

QByteArray serverStartingLogLine()
{
    return infoLogLine(u"org.wso2.carbon.core.internal.CarbonCoreActivator"_s,
                       u"Starting WSO2 Carbon..."_s);
}

QByteArray serverStartedLogLine(int seconds)
{
    return infoLogLine(u"org.wso2.carbon.core.internal.StartupFinalizerServiceComponent"_s,
                       u"WSO2 Carbon started in %1 sec"_s.arg(seconds));
}

QByteArray errorLogLine(const QString &message)
{
    return test::logLine(u"2016-09-21 11:15:25,984"_s, u"ERROR"_s, u"a.B"_s, message);
}

LogFacts parseLogFacts(const QByteArray &log)
{
    NodeLog node;
    node.beginFile(u"a.log"_s);
    node.feed(log);
    return node.facts();
}

} // namespace

class TestNodeLog : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        QVERIFY(m_folder->isValid());
    }

    void node_state_is_extracted_from_log_lines_data()
    {
        using Member = LogFact LogFacts::*;
        QTest::addColumn<QByteArray>("log");
        QTest::addColumn<Member>("fact");
        QTest::addColumn<QString>("value");
        QTest::newRow("started") << serverStartedLogLine(45) << &LogFacts::started << u"45"_s;
        QTest::newRow("OSGi services")
            << infoLogLine(u"a.AppDeployerServiceComponent"_s,
                           u"Waiting for required OSGi services: a.B,c.D,"_s)
            << &LogFacts::awaitedOsgiServices << u"a.B,c.D"_s;
        QTest::newRow("delayed") << infoLogLine(u"a.CarbonServerManager"_s,
                                                u"Waiting for required Listener: https"_s)
                                 << &LogFacts::awaitedOsgiServices << u"Listener: https"_s;
        QTest::newRow("stopped") << infoLogLine(u"a.CarbonServerManager"_s, u"Halting JVM"_s)
                                 << &LogFacts::shutdownLogLine << QString();
        QTest::newRow("no clustering")
            << infoLogLine(u"a.ClusterBuilder"_s, u"Clustering has been disabled"_s)
            << &LogFacts::clusteringDisabledLine << QString();
        QTest::newRow("other configuration")
            << infoLogLine(kHazelcastLogger,
                           u"Loading hazelcast configuration from default path: /x"_s)
            << &LogFacts::configuration << u"default path: /x"_s;
        QTest::newRow("scheme") << infoLogLine(
                                       kHazelcastLogger,
                                       u"Using multicast based membership management scheme"_s)
                                << &LogFacts::scheme << u"multicast"_s;
        QTest::newRow("domain") << infoLogLine(kHazelcastLogger, u"Cluster domain: a.b"_s)
                                << &LogFacts::domain << u"a.b"_s;
        const QByteArray local =
            infoLogLine(kHazelcastLogger,
                        u"Local member: [id-1] - Host:10.0.0.5, Remote Host:null, Port: 4001, "
                        "HTTP:9763, HTTPS:9443, Domain: d, Sub-domain:worker, Active:true"_s);
        QTest::newRow("bound port") << local << &LogFacts::localMemberAddress << u"10.0.0.5:4001"_s;
        QTest::newRow("own id") << local << &LogFacts::localMemberId << u"id-1"_s;
        QTest::newRow("coordinator")
            << infoLogLine(kHazelcastLogger,
                           u"Elected this member [id-1] as the Coordinator node"_s)
            << &LogFacts::electedAsCoordinatorLine << u"id-1"_s;
        const QString leader = u"Checking for leader of the Group : %1. This member = Member "
                               "[10.0.0.6]:4000 this , current leader = Member [10.0.0.5]:4000"_s;
        QTest::newRow("leader") << infoLogLine(kClusterManagerLogger,
                                               leader.arg(u"__ANALYTICS_DATASERVICE_GROUP__"_s))
                                << &LogFacts::groupLeader << u"10.0.0.5:4000"_s;
        QTest::newRow("leader of another group")
            << infoLogLine(kClusterManagerLogger, leader.arg(u"__ANALYTICS_INDEXING_GROUP__"_s))
            << &LogFacts::groupLeader << QString();
        QTest::newRow("master") << infoLogLine(kSparkLogger,
                                               u"Started SPARK MASTER in spark://a:7077 with webUI "
                                               "port : 8081"_s)
                                << &LogFacts::sparkMasterStartedLine << u"spark://a:7077"_s;
        QTest::newRow("master of 1.3.25")
            << infoLogLine(kSparkLogger,
                           u"[Spark init - master] Started SPARK MASTER in spark://a:7077 with "
                           "webUI port : 8081"_s)
            << &LogFacts::sparkMasterStartedLine << u"spark://a:7077"_s;
        QTest::newRow("worker")
            << infoLogLine(kSparkLogger,
                           u"Started SPARK WORKER in a:1 with webUI port 2 with Masters [x]"_s)
            << &LogFacts::sparkWorkerStartedLine << u"a:1"_s;
        QTest::newRow("passive") << infoLogLine(u"a.HAManager"_s, u"Became CEP HA Passive Member"_s)
                                 << &LogFacts::haRole << u"Passive"_s;
        QTest::newRow("stores events")
            << infoLogLine(
                   u"a.CarbonEventSinkManagementService"_s,
                   u"This has become the leader, hence this will be storing the incoming events."_s)
            << &LogFacts::storesEventsLogLine << u"has become"_s;
        QTest::newRow("indexing, 3.0.0")
            << infoLogLine(u"a.AnalyticsDataIndexer"_s, u"Analytics Indexing Mode: CLUSTERED"_s)
            << &LogFacts::indexingMode << u"CLUSTERED"_s;
        QTest::newRow("indexing off")
            << infoLogLine(u"a.IndexNodeCoordinator"_s,
                           u"Indexing Initialized: CLUSTERED [0] | Current Node Indexing: No"_s)
            << &LogFacts::indexingMode << u"No"_s;
        QTest::newRow("mount") << infoLogLine(u"a.EmbeddedRegistryService"_s,
                                              u"Connected to mount at govregistry in 12ms"_s)
                               << &LogFacts::mount << u"govregistry"_s;
        QTest::newRow("commit") << infoLogLine(
                                       u"a.CarbonDeploymentSchedulerTask"_s,
                                       u"Sent [SynchronizeRepositoryRequest{tenantId=-1234, "
                                       "tenantDomain='carbon.super', messageId=0a-1b}]"_s)
                                << &LogFacts::lastSentSyncRequestLine << u"0a-1b"_s;
        QTest::newRow("same message from another logger")
            << infoLogLine(u"a.Other"_s, u"Cluster domain: a.b"_s) << &LogFacts::domain
            << QString();
    }
    void node_state_is_extracted_from_log_lines()
    {
        using Member = LogFact LogFacts::*;
        QFETCH(const QByteArray, log);
        QFETCH(const Member, fact);
        QFETCH(const QString, value);
        QCOMPARE((parseLogFacts(log).*fact).value, value);
    }

    void store_startup_is_recognised_in_each_version()
    {
        for (const QString &text :
             {u"Data purging is enabled in this node"_s, u"Data purging is disabled in this node"_s,
              u"Current Node Data Purging: No"_s})
            QVERIFY(parseLogFacts(infoLogLine(u"a.AnalyticsDataServiceImpl"_s, text))
                        .eventStoresStartedLine.isKnown());
    }

    void members_are_recorded_with_address_and_name()
    {
        const LogFacts facts = parseLogFacts(
            infoLogLine(kWkaLogger, u"Member joined [id-1]: /10.0.0.5:4000"_s) +
            infoLogLine(kWkaLogger, u"Member joined [id-2]: das-2/10.0.0.6:4001"_s) +
            infoLogLine(kWkaLogger, u"Member left [id-1]: /10.0.0.5:4000"_s) +
            infoLogLine(kWkaLogger, u"WKA member Host:10.0.0.5, Port: 4000 left cluster."_s));
        QCOMPARE(facts.members.keys(), (QStringList{u"10.0.0.5:4000"_s, u"10.0.0.6:4001"_s}));
        QVERIFY(!facts.members[u"10.0.0.5:4000"_s].isInCluster);
        QCOMPARE(facts.members[u"10.0.0.5:4000"_s].fact.place.line, 3);
        QVERIFY(facts.members[u"10.0.0.6:4001"_s].isInCluster);
        QCOMPARE(facts.members[u"10.0.0.6:4001"_s].name, u"das-2:4001"_s);
        QCOMPARE(facts.members[u"10.0.0.6:4001"_s].id, u"id-2"_s);
    }

    void leader_is_cleared_when_it_leaves()
    {
        const QByteArray leader =
            infoLogLine(kClusterManagerLogger,
                        u"Checking for leader of the Group : __ANALYTICS_DATASERVICE_GROUP__. This "
                        "member = Member [10.0.0.6]:4000 this , current leader = Member "
                        "[10.0.0.5]:4000"_s);
        QVERIFY(
            !parseLogFacts(leader + infoLogLine(kWkaLogger, u"Member left [x]: /10.0.0.5:4000"_s))
                 .groupLeader.isKnown());
        QVERIFY(
            !parseLogFacts(leader + infoLogLine(kClusterManagerLogger,
                                                u"Member Removed Event : Member [10.0.0.5]:4000"_s))
                 .groupLeader.isKnown());
        QVERIFY(
            parseLogFacts(leader + infoLogLine(kWkaLogger, u"Member left [x]: /10.0.0.7:4000"_s))
                .groupLeader.isKnown());
    }

    void task_waits_until_all_its_servers_are_activated()
    {
        const QByteArray waiting =
            infoLogLine(kTaskLogger, u"Waiting for 2 [ANALYTICS_SPARK] task executor nodes..."_s) +
            infoLogLine(kTaskLogger, u"Waiting for 2 [JMX_SERVICE_TASK] task executor nodes..."_s);
        QCOMPARE(parseLogFacts(waiting).awaitedTaskTypes.size(), 2);
        const LogFacts facts = parseLogFacts(
            waiting +
            infoLogLine(kTaskLogger, u"All task servers activated for [JMX_SERVICE_TASK]."_s));
        QCOMPARE(facts.awaitedTaskTypes.keys(), QStringList{u"ANALYTICS_SPARK"_s});
        QCOMPARE(facts.awaitedTaskTypes.first().value, u"2"_s);
    }

    void only_the_log_since_the_last_server_start_counts()
    {
        const LogFacts facts = parseLogFacts(
            errorLogLine(u"before"_s) + serverStartingLogLine() + errorLogLine(u"old"_s) +
            infoLogLine(kHazelcastLogger, u"Cluster domain: old"_s) + serverStartedLogLine(1) +
            serverStartingLogLine() + serverStartedLogLine(2));
        QCOMPARE(facts.run.place.line, 6);
        QCOMPARE(facts.started.value, u"2"_s);
        QCOMPARE(facts.unknownErrors.size(), 0);
        QVERIFY(!facts.domain.isKnown());
    }

    void parsed_state_is_updated_as_the_log_grows()
    {
        NodeLog log;
        log.beginFile(u"a.log"_s);
        log.feed(serverStartingLogLine());
        QVERIFY(log.facts().run.isKnown());
        const QByteArray line = serverStartedLogLine(7);
        log.feed(line.first(80));
        QVERIFY(!log.facts().started.isKnown());
        log.feed(line.sliced(80));
        QVERIFY(log.facts().started.isKnown());
        log.feed(errorLogLine(u"x"_s));
        QCOMPARE(log.facts().unknownErrors.size(), 1);
        log.feed("Caused by: Too many connections\n");
        // With its "Caused by" line, the log event matches a known error and is no longer counted
        // as unknown.
        QCOMPARE(log.facts().unknownErrors.size(), 0);
        QCOMPARE(log.facts().errors.size(), 1);
    }

    /// For speed, NodeLog skips most log entries without decoding them. The information that it
    /// extracts must be the same as when every entry is decoded.
    void skipping_irrelevant_log_entries_does_not_change_the_result()
    {
        QDirIterator logs(test::testSourcesFolder() + u"/data/logs"_s, {u"*.log"_s}, QDir::Files,
                          QDirIterator::Subdirectories);
        QVERIFY(logs.hasNext());
        while (logs.hasNext()) {
            const Result<QByteArray> log = readFile(logs.next());
            QVERIFY_OK(log);
            LogFacts facts;
            const auto collectEvent = [&facts](const LogEvent &event) {
                updateFactsFromLogEvent(facts, event);
            };
            LogReader unfilteredReader;
            unfilteredReader.beginFile(u"a.log"_s, collectEvent);
            unfilteredReader.feed(*log, collectEvent);
            for (const LogEvent &event : unfilteredReader.pending())
                collectEvent(event);
            QVERIFY2(parseLogFacts(*log) == facts, qPrintable(logs.filePath()));
        }
    }

    void truncated_member_address_is_ignored()
    {
        const QByteArray memberJoinedLogLine =
            infoLogLine(kWkaLogger, u"Member joined [id-1]: /10.0.0.5:4000"_s);
        for (qsizetype size = 1; size < memberJoinedLogLine.size() - 1; ++size)
            QVERIFY2(parseLogFacts(memberJoinedLogLine.first(size)).members.isEmpty(),
                     qPrintable(QString::number(size)));
        QCOMPARE(parseLogFacts(memberJoinedLogLine.chopped(1)).members.size(), 1);
    }

    void rotated_files_come_before_the_current_one()
    {
        const QString current = pathInFolder(u"wso2carbon.log"_s);
        for (const QString &name :
             {u"wso2carbon.log"_s, u"wso2carbon.log.2016-09-21"_s, u"wso2carbon.log.2016-09-20"_s,
              u"wso2carbon.log.bak"_s, u"wso2carbon.log.2016-09-20.gz"_s, u"wso2carbon-x.log"_s,
              u"xwso2carbon.log.2016-09-20"_s})
            writeLogFile(name, "x\n");
        QCOMPARE(findLogFiles(current),
                 (QStringList{pathInFolder(u"wso2carbon.log.2016-09-20"_s),
                              pathInFolder(u"wso2carbon.log.2016-09-21"_s), current}));
        QFile::remove(current);
        QCOMPARE(findLogFiles(current).size(), 2);
        QCOMPARE(findLogFiles(pathInFolder(u"none/wso2carbon.log"_s)), QStringList());
    }

    void run_spanning_rotated_files_is_read_completely()
    {
        writeLogFile(u"wso2carbon.log.2016-09-19"_s,
                     serverStartingLogLine() + errorLogLine(u"old"_s));
        writeLogFile(u"wso2carbon.log.2016-09-20"_s,
                     serverStartingLogLine() + serverStartedLogLine(3));
        writeLogFile(u"wso2carbon.log.2016-09-21"_s,
                     infoLogLine(kHazelcastLogger, u"Cluster domain: d"_s));
        writeLogFile(u"wso2carbon.log"_s,
                     infoLogLine(kWkaLogger, u"Member joined [id-1]: /10.0.0.5:4000"_s));
        const Result<LogFacts> facts = readLog(findLogFiles(pathInFolder(u"wso2carbon.log"_s)));
        QVERIFY_OK(facts);
        QCOMPARE(facts->started.value, u"3"_s);
        QCOMPARE(facts->run.place, (FileLocation{pathInFolder(u"wso2carbon.log.2016-09-20"_s), 1}));
        QCOMPARE(facts->domain.value, u"d"_s);
        QCOMPARE(facts->members.size(), 1);
        QCOMPARE(facts->unknownErrors.size(), 0);
    }

    void files_before_the_last_run_are_not_opened()
    {
        QVERIFY(QDir(m_folder->path()).mkdir(u"folder"_s));
        writeLogFile(u"wso2carbon.log"_s, serverStartingLogLine() + serverStartedLogLine(3));
        QVERIFY_OK(readLog({pathInFolder(u"folder"_s), pathInFolder(u"wso2carbon.log"_s)}));
        writeLogFile(u"wso2carbon.log"_s, serverStartedLogLine(3));
        QVERIFY_ERROR(readLog({pathInFolder(u"folder"_s), pathInFolder(u"wso2carbon.log"_s)}),
                      pathInFolder(u"folder"_s));
    }

    void error_names_the_missing_file()
    {
        QVERIFY_ERROR(readLog({pathInFolder(u"none.log"_s)}), pathInFolder(u"none.log"_s));
    }

    /// `docker compose logs` mixes the logs of all containers, which would be mistaken for one
    /// node.
    void log_of_several_containers_is_refused()
    {
        writeLogFile(u"all.log"_s, "das1-1  | " + serverStartedLogLine(3) + "das2-1  | " +
                                       serverStartedLogLine(4));
        QVERIFY_ERROR(readLog({pathInFolder(u"all.log"_s)}), u"das2-1"_s);
        writeLogFile(u"one.log"_s,
                     "das1-1  | " + serverStartedLogLine(3) + "das1-1  | what | it prints\n");
        QVERIFY_OK(readLog({pathInFolder(u"one.log"_s)}));
    }

    void data_kept_from_a_hostile_log_is_limited_in_size()
    {
        QByteArray log;
        for (int i = 0; i < 20'000; ++i) {
            const QString number = QString::number(i);
            log += infoLogLine(kWkaLogger, u"Member joined [%1]: /10.0.0.5:%1"_s.arg(number));
            log += infoLogLine(kTaskLogger,
                               u"Waiting for 2 [%1] task executor nodes..."_s.arg(number));
            log += infoLogLine(
                u"a.SynchronizeRepositoryRequest"_s,
                u"Received [SynchronizeRepositoryRequest{messageId=%1}] "_s.arg(number));
        }
        const LogFacts facts = parseLogFacts(log);
        QVERIFY(facts.members.size() < 5'000);
        QVERIFY(facts.awaitedTaskTypes.size() < 5'000);
        QVERIFY(facts.receivedSyncRequestIds.size() < 500);
        QCOMPARE(facts.receivedSyncRequestIds.last(), u"19999"_s);
    }

    /// The log has 200 MB of routine messages and stack traces, like that of a busy node.
    void big_log_is_read_in_little_memory()
    {
        constexpr qint64 kLogSizeBytes = DAS_HAS_SANITIZER ? 20'000'000 : 200'000'000;
        QByteArray chunk =
            infoLogLine(u"org.wso2.carbon.databridge.core.DataBridge"_s, u"user admin connected"_s)
                .repeated(4'000);
        chunk +=
            errorLogLine(u"unheard of"_s) + QByteArray("\tat a.B.c(B.java:1)\n").repeated(4'000);
        QFile log(pathInFolder(u"wso2carbon.log"_s));
        QVERIFY(log.open(QIODevice::WriteOnly));
        log.write(serverStartingLogLine());
        int chunkCount = 0;
        for (; log.size() < kLogSizeBytes; ++chunkCount)
            log.write(chunk);
        log.write(serverStartedLogLine(4));
        log.close();

        [[maybe_unused]] const long before = peakMemoryKiB();
        const Result<LogFacts> facts = readLog(findLogFiles(log.fileName()));
        QVERIFY_OK(facts);
        QCOMPARE(facts->started.value, u"4"_s);
        QCOMPARE(facts->unknownErrors.value(0).count, chunkCount);
#if !DAS_HAS_SANITIZER
        QCOMPARE_LT(peakMemoryKiB() - before, 16 * 1024);
#endif
    }

private:
    QString pathInFolder(const QString &name) const { return m_folder->filePath(name); }

    void writeLogFile(const QString &name, const QByteArray &bytes) const
    {
        QVERIFY_OK(writeFile(pathInFolder(name), bytes, kPublicFileMode));
    }

    /// Returns the peak resident memory of this process in KiB.
    [[maybe_unused]] static long peakMemoryKiB()
    {
        rusage usage{};
        getrusage(RUSAGE_SELF, &usage);
        return usage.ru_maxrss;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

const test::Registration<TestNodeLog> registration;

} // namespace das::tst_nodelog

#include "tst_nodelog.moc"
