#include "cli/cli.h"
#include "plan/planjson.h"
#include "plan/sampleplan.h"
#include "support/clirun.h"
#include "support/fileio.h"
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

namespace das::tst_verifycommand {

using test::CliRun;
using test::LogCluster;
using test::runCliCommand;

class TestVerifyCommand : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        for (NodePlan &node : m_plan.nodes)
            node.home = m_folder->filePath(u"homes/"_s + node.id);
        savePlan();
        m_cluster.emplace(m_plan);
        m_cluster->startAll();
    }

    void healthy_cluster_prints_one_line_per_node()
    {
        writeLogs();
        const CliRun run = runVerify();
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QCOMPARE(run.out.count('\n'), 7);
        QVERIFY2(run.out.startsWith("ok  receiver1  6 of 6 others  started in 42 s, coordinator"),
                 run.out.constData());
        QCOMPARE(run.err, QByteArray());
    }

    void missing_member_exits_with_1_and_is_reported()
    {
        m_cluster->kill(u"dashboard"_s);
        writeLogs();
        const CliRun run = runVerify();
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        QCOMPARE(run.out.count('\n'), 7);
        QVERIFY2(run.out.contains("ok  receiver1  5 of 6 others, not seen: dashboard  "),
                 run.out.constData());
        QVERIFY2(run.err.contains("error  member.down  dashboard  " +
                                  logPath(u"receiver1"_s).toUtf8() + ":"),
                 run.err.constData());
    }

    void known_error_exits_with_1()
    {
        for (int i = 0; i < 3; ++i)
            m_cluster->add(u"indexer1"_s, u"ERROR"_s, u"a.B"_s,
                           u"Error in activating analytics data service: null"_s);
        writeLogs();
        const CliRun run = runVerify();
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        QVERIFY2(run.err.startsWith("error  store.datasource  indexer1  "), run.err.constData());
        QVERIFY2(run.err.contains("(3 time"), run.err.constData());
    }

    void warnings_alone_exit_with_0()
    {
        m_cluster->add(u"indexer1"_s, u"ERROR"_s, u"a.B"_s, u"unheard of"_s);
        writeLogs();
        const CliRun run = runVerify();
        QCOMPARE(run.exitCode, int(ExitDone));
        QVERIFY2(run.err.startsWith("warning  log.errors  indexer1  "), run.err.constData());
    }

    void json_contains_nodes_members_missing_members_and_errors()
    {
        m_cluster->kill(u"dashboard"_s);
        writeLogs();
        const CliRun run = runVerify({u"--json"_s});
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        QCOMPARE(run.err, QByteArray());
        const QJsonArray nodes = QJsonDocument::fromJson(run.out).array();
        QCOMPARE(nodes.size(), 7);
        const QJsonObject firstNode = nodes.at(0).toObject();
        QCOMPARE(firstNode[u"node"_s].toString(), u"receiver1"_s);
        QCOMPARE(firstNode[u"members"_s].toArray().size(), 5);
        QCOMPARE(firstNode[u"missing"_s].toArray(), QJsonArray{u"dashboard"_s});
        const QJsonObject error = nodes.last()[u"errors"_s].toArray().at(0).toObject();
        QCOMPARE(error[u"id"_s].toString(), u"member.down"_s);
        QCOMPARE(error[u"file"_s].toString(), logPath(u"receiver1"_s));
        QVERIFY(error[u"line"_s].toInt() > 0);
        QVERIFY(!error[u"message"_s].toString().isEmpty());
        QVERIFY(!error[u"fix"_s].toString().isEmpty());
    }

    void node_without_a_log_exits_with_1()
    {
        writeLogs();
        QVERIFY(QFile::remove(logPath(u"dashboard"_s)));
        const CliRun run = runVerify();
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        QVERIFY2(run.out.contains("failed  dashboard  6 of 6 others"), run.out.constData());
        QVERIFY2(run.err.contains("log.missing  dashboard"), run.err.constData());
    }

    void no_log_at_all_exits_with_3()
    {
        const CliRun run = runVerify();
        QCOMPARE(run.exitCode, int(ExitFailure));
        QCOMPARE(run.err.count("log.missing"), 7);
    }

    void unreadable_log_exits_with_3()
    {
        writeLogs();
        QVERIFY(QFile::remove(logPath(u"dashboard"_s)));
        QVERIFY(QDir().mkpath(logPath(u"dashboard"_s)));
        const CliRun run = runVerify();
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY(run.out.contains("ok  receiver1  "));
    }

    void logs_option_overrides_the_default_log_files()
    {
        writeLogs();
        const QString dashboardLog = m_folder->filePath(u"a=b.log"_s);
        QVERIFY(QFile::rename(logPath(u"dashboard"_s), dashboardLog));
        const QString indexerLog = m_folder->filePath(u"indexer.log"_s);
        QVERIFY(QFile::copy(logPath(u"indexer1"_s), indexerLog));
        createFile(logPath(u"indexer1"_s), "not this one\n");
        const CliRun runWithOneLogsOption =
            runVerify({u"--logs"_s, u"dashboard="_s + dashboardLog, u"indexer1="_s + indexerLog});
        QVERIFY2(runWithOneLogsOption.exitCode == ExitDone, runWithOneLogsOption.err.constData());
        const CliRun runWithTwoLogsOptions =
            runCliCommand({u"verify"_s, u"--logs"_s, u"dashboard="_s + dashboardLog, u"--logs"_s,
                           u"indexer1="_s + indexerLog, planFile()});
        QVERIFY2(runWithTwoLogsOptions.exitCode == ExitDone, runWithTwoLogsOptions.err.constData());
    }

    void files_of_one_node_are_read_in_the_order_given()
    {
        const QByteArray log = m_cluster->log(u"receiver1"_s);
        const qsizetype splitPosition = log.indexOf('\n', log.size() / 2) + 1;
        writeLogs();
        const QString firstHalfFile = m_folder->filePath(u"first"_s);
        const QString secondHalfFile = m_folder->filePath(u"second"_s);
        createFile(firstHalfFile, log.first(splitPosition));
        createFile(secondHalfFile, log.sliced(splitPosition));
        const CliRun run = runVerify(
            {u"--logs"_s, u"receiver1="_s + firstHalfFile, u"receiver1="_s + secondHalfFile});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
    }

    void rotated_log_in_a_home_is_read_too()
    {
        writeLogs();
        const QByteArray log = m_cluster->log(u"receiver1"_s);
        const qsizetype splitPosition = log.indexOf('\n', log.size() / 2) + 1;
        createFile(logPath(u"receiver1"_s) + u".2016-09-20"_s, log.first(splitPosition));
        createFile(logPath(u"receiver1"_s), log.sliced(splitPosition));
        const CliRun run = runVerify();
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
    }

    void integrator_analytics_log_is_read_from_its_subfolder()
    {
        m_plan = samplePlan(Pattern::MinimumHa, u"wso2ei-6.1.1"_s);
        m_cluster.emplace(m_plan);
        m_cluster->startAll();
        for (NodePlan &node : m_plan.nodes) {
            node.home = m_folder->filePath(u"homes/"_s + node.id);
            createFile(node.home + u"/repository/logs/wso2carbon.log"_s, "of the integrator\n");
            createFile(node.home + u"/wso2/analytics/repository/logs/wso2carbon.log"_s,
                       m_cluster->log(node.id));
        }
        savePlan();
        const CliRun run = runVerify();
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QCOMPARE(run.out.count("  1 of 1 others  "), 2);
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
        const CliRun run = runVerify();
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        QVERIFY2(run.err.count('\n') == 1, run.err.constData());
        QVERIFY2(run.err.contains("error  "_ba + QTest::currentDataTag() + "  "),
                 run.err.constData());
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
        const CliRun run = runVerify();
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QCOMPARE(run.out.count("  6 of 6 others  "), 7);
    }

    /// These logs come from real Hazelcast members that were started at the same time.
    void nodes_that_started_together_are_one_cluster()
    {
        const QString folder = test::testSourcesFolder() + u"/data/logs/started-together"_s;
        m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        savePlan();
        QStringList logs{u"--logs"_s};
        for (const NodePlan &node : m_plan.nodes)
            logs.append(u"%1=%2/%1.log"_s.arg(node.id, folder));
        QCOMPARE(runVerify(logs).out.count("  6 of 6 others  "), 7);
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
        const CliRun run = runVerify(more);
        QCOMPARE(run.exitCode, int(ExitUsage));
        QCOMPARE(run.out, QByteArray());
        QVERIFY2(run.err.contains(message), run.err.constData());
    }

    void missing_log_file_exits_with_3()
    {
        writeLogs();
        const CliRun run = runVerify({u"--logs"_s, u"receiver1=/nonexistent/x.log"_s});
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY(run.err.contains("/nonexistent/x.log"));
    }

    void plan_without_nodes_exits_with_2()
    {
        m_plan.nodes.clear();
        savePlan();
        QCOMPARE(runVerify().exitCode, int(ExitUsage));
    }

    void log_text_cannot_break_an_output_line()
    {
        m_cluster->add(u"indexer1"_s, u"ERROR"_s, u"a.B"_s, u"a\r\u001b[31m\u0085b"_s);
        writeLogs();
        const CliRun run = runVerify();
        QCOMPARE(run.err.count('\n'), 1);
        QVERIFY(!run.err.contains('\r') && !run.err.contains('\x1b'));
    }

private:
    QString planFile() const { return m_folder->filePath(u"cluster.dasplan"_s); }

    void savePlan() const { createFile(planFile(), planToJson(m_plan)); }

    QString logPath(const QString &node) const
    {
        return m_folder->filePath(u"homes/%1/repository/logs/wso2carbon.log"_s.arg(node));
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

    CliRun runVerify(const QStringList &extraArguments = {}) const
    {
        return runCliCommand(QStringList{u"verify"_s, planFile()} + extraArguments);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;
    std::optional<LogCluster> m_cluster;
};

const test::Registration<TestVerifyCommand> registration;

} // namespace das::tst_verifycommand

#include "tst_verifycommand.moc"
