#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/logcluster.h"
#include "support/resultmacros.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_statuslogs {

using test::CliRun;
using test::LogCluster;
using test::runCliCommand;

/// Tests `das-setup status --logs`, which reads copies of the nodes' logs instead of asking them.
class TestStatusLogs : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        savePlan();
        m_cluster.emplace(m_plan);
        m_cluster->startAll();
    }

    void healthy_cluster_prints_the_verdicts_the_nodes_and_a_summary()
    {
        writeLogs();
        const CliRun run = runStatus();
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QCOMPARE(run.out.count('\n'), 5 + 1 + 7 + 1);
        QVERIFY2(run.out.contains("receiver1  sees 6 of 6 peers, started in 42 s, coordinator"),
                 run.out.constData());
        QCOMPARE(run.err, QByteArray());
    }

    void missing_member_exits_with_1_and_is_reported()
    {
        m_cluster->kill(u"dashboard"_s);
        writeLogs();
        const CliRun run = runStatus();
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        QVERIFY2(run.out.contains("receiver1  sees 5 of 6 peers"), run.out.constData());
        QVERIFY2(run.out.contains("[member.down]"), run.out.constData());
        QVERIFY2(run.out.contains(logPath(u"receiver1"_s).toUtf8() + ':'), run.out.constData());
    }

    void known_error_exits_with_1()
    {
        for (int i = 0; i < 3; ++i)
            m_cluster->add(u"indexer1"_s, u"ERROR"_s, u"a.B"_s,
                           u"Error in activating analytics data service: null"_s);
        writeLogs();
        const CliRun run = runStatus();
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        QVERIFY2(run.out.contains("[store.failed] (at least 3 times)"), run.out.constData());
        QCOMPARE(reportedIssues(), QStringList{u"error store.failed indexer1"_s});
    }

    void warnings_alone_exit_with_0()
    {
        m_cluster->add(u"indexer1"_s, u"ERROR"_s, u"a.B"_s, u"unheard of"_s);
        writeLogs();
        QCOMPARE(runStatus().exitCode, int(ExitDone));
        QCOMPARE(reportedIssues(), QStringList{u"warning log.errors indexer1"_s});
    }

    void json_contains_nodes_members_and_issues()
    {
        m_cluster->kill(u"dashboard"_s);
        writeLogs();
        const CliRun run = runStatus({u"--json"_s});
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        QCOMPARE(run.err, QByteArray());
        const QJsonArray nodes = QJsonDocument::fromJson(run.out)[u"nodes"_s].toArray();
        QCOMPARE(nodes.size(), 7);
        const QJsonObject firstNode = nodes.at(0).toObject();
        QCOMPARE(firstNode[u"node"_s].toString(), u"receiver1"_s);
        QCOMPARE(firstNode[u"members"_s].toArray().size(), 5);
        QVERIFY(!firstNode[u"members"_s].toArray().contains(u"dashboard"_s));
        const QJsonObject error = nodes.last()[u"issues"_s].toArray().at(0).toObject();
        QCOMPARE(error[u"rule"_s].toString(), u"member.down"_s);
        QCOMPARE(error[u"file"_s].toString(), logPath(u"receiver1"_s));
        QVERIFY(error[u"line"_s].toInt() > 0);
        QVERIFY(!error[u"message"_s].toString().isEmpty());
        QVERIFY(!error[u"fix"_s].toString().isEmpty());
    }

    void node_without_a_log_is_reported()
    {
        writeLogs();
        QVERIFY(QFile::remove(logPath(u"dashboard"_s)));
        QCOMPARE(reportedIssues(), QStringList{u"warning log.missing dashboard"_s});
    }

    void unreadable_log_exits_with_3()
    {
        writeLogs();
        QVERIFY(QFile::remove(logPath(u"dashboard"_s)));
        QVERIFY(QDir().mkpath(logPath(u"dashboard"_s)));
        const CliRun run = runStatus();
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.out.contains("receiver1  sees 6 of 6 peers"), run.out.constData());
    }

    void logs_option_can_be_repeated_and_accepts_an_equals_sign_in_a_file_name()
    {
        writeLogs();
        const QString dashboardLog = m_folder->filePath(u"a=b.log"_s);
        QVERIFY(QFile::rename(logPath(u"dashboard"_s), dashboardLog));
        QCOMPARE(reportedIssues({u"--logs"_s, u"dashboard="_s + dashboardLog}), QStringList());
    }

    void files_of_one_node_are_read_in_the_order_given()
    {
        const QByteArray log = m_cluster->log(u"receiver1"_s);
        const qsizetype splitPosition = log.indexOf('\n', log.size() / 2) + 1;
        writeLogs();
        const QString secondHalfFile = m_folder->filePath(u"continued"_s);
        createFile(logPath(u"receiver1"_s), log.first(splitPosition));
        createFile(secondHalfFile, log.sliced(splitPosition));
        QCOMPARE(reportedIssues({u"receiver1="_s + secondHalfFile}), QStringList());
    }

    void rotated_log_beside_the_given_file_is_read_too()
    {
        writeLogs();
        const QByteArray log = m_cluster->log(u"receiver1"_s);
        const qsizetype splitPosition = log.indexOf('\n', log.size() / 2) + 1;
        createFile(logPath(u"receiver1"_s) + u".2016-09-20"_s, log.first(splitPosition));
        createFile(logPath(u"receiver1"_s), log.sliced(splitPosition));
        QCOMPARE(reportedIssues(), QStringList());
    }

    /// Each log file contains errors that users have reported. The test appends them to the log of
    /// a successful start.
    void errors_reported_by_users_are_recognised_data()
    {
        QTest::addColumn<QByteArray>("lines");
        const QDir folder(test::testSourcesFolder() + u"/data/logs"_s);
        for (const QString &name : folder.entryList({u"*.log"_s}, QDir::Files)) {
            const Result<QByteArray> lines = readFile(folder.filePath(name));
            QVERIFY_OK(lines);
            QTest::newRow(name.chopped(4).toUtf8().constData()) << *lines;
        }
    }
    void errors_reported_by_users_are_recognised()
    {
        QFETCH(const QByteArray, lines);
        writeLogs();
        createFile(logPath(u"analyzer2"_s), m_cluster->log(u"analyzer2"_s) + lines);
        const QStringList issues = reportedIssues();
        QCOMPARE(issues.size(), 1);
        QCOMPARE(issues.first().section(u' ', 0, 1),
                 u"error "_s + QLatin1StringView(QTest::currentDataTag()));
    }

    /// A server's console output, which `docker logs` prints, has shorter lines than its log file:
    /// they lack the leading "TID: [...]" and the trailing "{class name}". Both forms must be read.
    void console_log_is_accepted()
    {
        static const QRegularExpression logFileLinePattern(
            u"^TID: \\[.*?\\] \\[\\] (.*) \\{[\\w.]+\\}$"_s, QRegularExpression::MultilineOption);
        for (const NodePlan &node : m_plan.nodes)
            createFile(logPath(node.id), QString::fromUtf8(m_cluster->log(node.id))
                                             .replace(logFileLinePattern, u"\\1"_s)
                                             .toUtf8());
        const CliRun run = runStatus();
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QCOMPARE(run.out.count("sees 6 of 6 peers"), 7);
    }

    void console_without_the_packages_of_the_loggers_is_read()
    {
        createFile(logPath(u"receiver1"_s),
                   "[2026-03-02 10:09:00,000]  INFO - CarbonCoreActivator Operating System\n"
                   "[2026-03-02 10:10:00,000] ERROR - DataEndpointConnectionWorker Cannot borrow "
                   "client for ssl://das1:7711\n");
        QVERIFY(reportedIssues().contains(u"error events.no-receiver receiver1"_s));
    }

    void user_is_not_told_to_wait_for_a_log_that_ends_during_the_start()
    {
        m_cluster->replaceInLog(u"dashboard"_s, "WSO2 Carbon started", "-");
        writeLogs();
        const CliRun run = runStatus();
        QVERIFY2(run.out.contains("The log ends before the start is complete") &&
                     !run.out.contains("Wait"),
                 run.out.constData());
    }

    /// These logs come from real Hazelcast members that were started at the same time.
    void nodes_that_started_together_are_one_cluster()
    {
        const QString folder = test::testSourcesFolder() + u"/data/logs/started-together"_s;
        m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        savePlan();
        QStringList logs;
        for (const NodePlan &node : m_plan.nodes)
            logs.append(u"%1=%2/%1.log"_s.arg(node.id, folder));
        QCOMPARE(runStatus(logs).out.count("sees 6 of 6 peers"), 7);
    }

    void usage_error_exits_with_2_data()
    {
        QTest::addColumn<QStringList>("more");
        QTest::addColumn<QByteArray>("message");
        QTest::newRow("no file") << QStringList{u"--logs"_s, u"receiver1="_s}
                                 << QByteArray("the file is missing");
        QTest::newRow("no node") << QStringList{u"--logs"_s, u"/var/log/x"_s}
                                 << QByteArray("is not valid; use NODE=FILE");
        QTest::newRow("unknown node") << QStringList{u"--logs"_s, u"receiver9=/x"_s}
                                      << QByteArray("\"receiver9=/x\" is not valid; use NODE=FILE");
        QTest::newRow("no value") << QStringList{u"--logs"_s} << QByteArray("--logs");
        QTest::newRow("unknown option") << QStringList{u"--follow"_s} << QByteArray("--follow");
    }
    void usage_error_exits_with_2()
    {
        QFETCH(const QStringList, more);
        QFETCH(const QByteArray, message);
        writeLogs();
        const CliRun run = runStatus(more);
        QCOMPARE(run.exitCode, int(ExitUsage));
        QCOMPARE(run.out, QByteArray());
        QVERIFY2(run.err.contains(message), run.err.constData());
    }

    void missing_log_file_exits_with_3()
    {
        writeLogs();
        const CliRun run = runStatus({u"--logs"_s, u"receiver1=/nonexistent/x.log"_s});
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.out.contains("/nonexistent/x.log"), run.out.constData());
    }

    void files_without_any_server_message_exit_with_3()
    {
        createFile(logPath(u"receiver1"_s), {});
        createFile(logPath(u"receiver2"_s), "This is not a log.\n");
        const CliRun run = runStatus();
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.out.contains("The log contains no server messages"), run.out.constData());
    }

    void plan_without_nodes_exits_with_2()
    {
        writeLogs();
        const QStringList logs = writtenLogs();
        m_plan.nodes.clear();
        savePlan();
        const CliRun run = runStatus(logs);
        QCOMPARE(run.exitCode, int(ExitUsage));
        QVERIFY2(run.err.contains("the plan has no nodes"), run.err.constData());
    }

    void log_text_cannot_break_an_output_line()
    {
        m_cluster->add(u"indexer1"_s, u"ERROR"_s, u"a.B"_s, u"a\r\u001b[31m\u0085b"_s);
        writeLogs();
        const CliRun run = runStatus();
        QVERIFY2(run.out.contains("[31m b"), run.out.constData());
        QVERIFY(!run.out.contains('\r') && !run.out.contains('\x1b'));
    }

private:
    QString planFile() const { return m_folder->filePath(u"cluster.dasplan"_s); }

    void savePlan() const { createFile(planFile(), planToJson(m_plan)); }

    QString logPath(const QString &node) const
    {
        return m_folder->filePath(node + u"/wso2carbon.log"_s);
    }

    void writeLogs() const
    {
        for (const NodePlan &node : m_plan.nodes)
            createFile(logPath(node.id), m_cluster->log(node.id));
    }

    static void createFile(const QString &path, const QByteArray &bytes)
    {
        QVERIFY(QDir().mkpath(QFileInfo(path).path()));
        QVERIFY_OK(writeFile(path, bytes, kPublicFileMode));
    }

    /// Returns a NODE=FILE value for each node that has a log at logPath().
    QStringList writtenLogs() const
    {
        QStringList logs;
        for (const NodePlan &node : m_plan.nodes) {
            if (QFile::exists(logPath(node.id)))
                logs.append(node.id + u'=' + logPath(node.id));
        }
        return logs;
    }

    /// Runs `status --logs` with the written logs, followed by `extraArguments`.
    CliRun runStatus(const QStringList &extraArguments = {}) const
    {
        return runCliCommand(QStringList{u"status"_s, planFile(), u"--logs"_s} + writtenLogs() +
                             extraArguments);
    }

    /// Returns the severity, the ID and the node of each issue that runStatus() reports.
    QStringList reportedIssues(const QStringList &extraArguments = {}) const
    {
        const CliRun run = runStatus(extraArguments + QStringList{u"--json"_s});
        const QJsonArray nodes = QJsonDocument::fromJson(run.out)[u"nodes"_s].toArray();
        if (nodes.isEmpty())
            return {QString::fromUtf8(run.err)};
        QStringList issues;
        for (const QJsonValue node : nodes) {
            for (const QJsonValue issue : node[u"issues"_s].toArray())
                issues.append(u"%1 %2 %3"_s.arg(issue[u"severity"_s].toString(),
                                                issue[u"rule"_s].toString(),
                                                node[u"node"_s].toString()));
        }
        return issues;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;
    std::optional<LogCluster> m_cluster;
};

const test::Registration<TestStatusLogs> registration;

} // namespace das::tst_statuslogs

#include "tst_statuslogs.moc"
