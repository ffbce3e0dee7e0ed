#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "cli/frame/waitreporter.h"
#include "operate/status/clustermonitor.h"
#include "operate/status/hosthealth.h"
#include "support/clirun.h"
#include "support/logcluster.h"
#include "support/programs.h"
#include "support/standinserver.h"
#include "support/standinservices.h"
#include "support/testmain.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>
#include <sstream>

namespace das::tst_statuscommand {

namespace {

/// Simulates a server: the process has a server's command line, and listens on a free port.
const QString kFakeServerScript = u"import socket, sys\n"
                                  "listener = socket.create_server(('127.0.0.1', 0))\n"
                                  "print(listener.getsockname()[1], flush=True)\n"
                                  "sys.stdin.read()"_s;

QByteArray errorLogLine(const QString &message)
{
    return test::logLine(u"2016-09-21 12:00:00,000"_s, u"ERROR"_s, u"a.B"_s, message);
}

} // namespace

/// Runs the real script of a run on a standalone server whose installation folder is on this
/// computer.
class TestStatusCommand : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<QProcess> m_server;
    std::optional<test::StandInServices> m_services;
    ClusterPlan m_plan;
    int m_port = 0;

    QString pathInInstallation(const QString &path) const
    {
        return m_plan.nodes[0].home + u'/' + path;
    }
    QString logFile() const { return pathInInstallation(u"repository/logs/wso2carbon.log"_s); }
    QString planFile() const { return m_folder->filePath(u"cluster.dasplan"_s); }

    static void appendToFile(const QString &path, const QByteArray &bytes)
    {
        QVERIFY(QDir().mkpath(QFileInfo(path).path()));
        QFile file(path);
        QVERIFY(file.open(QIODevice::Append));
        QCOMPARE(file.write(bytes), bytes.size());
    }

    std::unique_ptr<ClusterMonitor> createMonitor() const
    {
        return std::make_unique<ClusterMonitor>(
            DeploymentInput{m_plan, {}, {}, profileById(m_plan.product)},
            NodeAccess{.isLocal = true});
    }

    static LogFacts refreshAndGetLogFacts(ClusterMonitor &monitor)
    {
        monitor.refresh();
        return monitor.state().nodes[0].log.value();
    }

    static QStringList errorRuleIds(const QJsonValue &node)
    {
        QStringList rules;
        for (const QJsonValue issue : node[u"issues"_s].toArray()) {
            if (issue[u"severity"_s] == u"error"_s)
                rules.append(issue[u"rule"_s].toString());
        }
        return rules;
    }

    void killServer()
    {
        m_server->kill();
        QVERIFY(m_server->waitForFinished());
    }

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        m_plan.nodes.resize(1);
        m_services.emplace().configurePlan(m_plan);
        NodePlan &node = m_plan.nodes[0];
        node.ip = u"127.0.0.1"_s;
        node.roles = Role::Dashboard;
        node.home = m_folder->filePath(u"it's home"_s);
        appendToFile(planFile(), planToJson(m_plan));
        appendToFile(pathInInstallation(u"bin/version.txt"_s),
                     "WSO2 Data Analytics Server v3.1.0\n");
        m_server = std::make_unique<QProcess>();
        m_server->start(u"python3"_s,
                        {u"-c"_s, kFakeServerScript, u"-Dcarbon.home="_s + node.home});
        while (!m_server->canReadLine())
            QVERIFY(m_server->waitForReadyRead(-1));
        m_port = m_server->readLine().trimmed().toInt();
        appendToFile(pathInInstallation(u"wso2carbon.pid"_s),
                     QByteArray::number(m_server->processId()));
        test::LogCluster cluster(m_plan);
        cluster.start(node.id);
        cluster.add(node.id, u"INFO"_s, u"a.HttpsTransportListener"_s,
                    u"HTTPS port       : %1"_s.arg(m_port));
        appendToFile(logFile(), cluster.log(node.id));
    }

    void cleanup()
    {
        m_server->kill();
        m_server->waitForFinished();
    }

    void running_server_exits_with_0()
    {
        const test::CliRun run = test::runCliCommand({u"status"_s, planFile()});
        QVERIFY2(
            run.exitCode == ExitDone &&
                run.out.startsWith("unknown      Dashboards  This product pack has no portal\n") &&
                run.out.contains("\nrunning      "),
            (run.out + run.err).constData());
    }

    void dead_database_exits_with_1()
    {
        QVERIFY(QDir().mkpath(
            pathInInstallation(u"repository/deployment/server/jaggeryapps/portal"_s)));
        m_services->database.reset();
        const test::CliRun run = test::runCliCommand({u"status"_s, planFile(), u"--json"_s});
        QCOMPARE(run.exitCode, ExitIssuesFound);
        const QJsonDocument status = QJsonDocument::fromJson(run.out);
        QCOMPARE(status[u"verdicts"_s].toObject(), (QJsonObject{{u"dashboards"_s, u"failing"_s}}));
        QCOMPARE(status[u"services"_s][0][u"service"_s], u"database"_s);
        QCOMPARE(status[u"services"_s][0][u"state"_s], u"down"_s);
        QCOMPARE(errorRuleIds(status.object()), QStringList{u"service.database"_s});
    }

    void quick_check_notices_errors_and_ended_servers()
    {
        const auto monitor = createMonitor();
        const auto isUnchanged = [&] {
            return monitor->nodeClient().areServersUnchanged(monitor->state());
        };
        QVERIFY(monitor->poll().isWorking());
        appendToFile(logFile(),
                     test::logLine(u"2016-09-21 12:00:00,000"_s, u"INFO"_s, u"a.B"_s, u"Hello"_s));
        QVERIFY(isUnchanged());
        appendToFile(logFile(), errorLogLine(u"Too many open files"_s));
        QVERIFY(monitor->poll().nodes[0].hasIssue("server.files"_L1));
        QVERIFY(isUnchanged());
        killServer();
        QVERIFY(!isUnchanged());
        QCOMPARE(monitor->poll().nodes[0].state, ServerState::Stopped);
    }

    void only_a_heap_dump_of_this_run_counts()
    {
        QFile dump(pathInInstallation(u"repository/logs/heap-dump.hprof"_s));
        QVERIFY(dump.open(QIODevice::WriteOnly));
        for (const int seconds : {-3600, 2}) {
            QVERIFY(dump.setFileTime(QDateTime::currentDateTime().addSecs(seconds),
                                     QFile::FileModificationTime));
            QCOMPARE(createMonitor()->refresh().nodes[0].hasIssue("server.memory"_L1), seconds > 0);
        }
    }

    void lost_events_are_counted_behind_a_flood_of_errors()
    {
        appendToFile(logFile(), errorLogLine(u"Error processing event."_s).repeated(3) +
                                    errorLogLine(QString(1000, u'x')).repeated(5000));
        QCOMPARE(refreshAndGetLogFacts(*createMonitor()).errors.value(0).lostEventCount, 3);
    }

    void failed_script_keeps_its_cause_behind_a_flood_of_errors()
    {
        appendToFile(
            logFile(),
            test::logLine(u"2016-09-21 11:40:00,000"_s, u"ERROR"_s, u"a.AnalyticsTask"_s,
                          u"Error while executing the scheduled task for the script: A"_s) +
                "\tat a.B.run(B.java:1)\n"_ba.repeated(14) +
                "Caused by: a.CommunicationsException: Communications link failure\n" +
                errorLogLine(QString(1000, u'x')).repeated(5000));
        const QList<LoggedError> errors = refreshAndGetLogFacts(*createMonitor()).errors;
        const auto script = std::ranges::find(errors, u"A"_s, &LoggedError::signature);
        QVERIFY(script != errors.end() && script->cause != nullptr);
        QCOMPARE(script->cause->id, u"database.unreachable"_s);
    }

    void killed_server_is_stopped_although_its_log_is_healthy()
    {
        killServer();
        const test::CliRun run = test::runCliCommand({u"status"_s, planFile(), u"--json"_s});
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        const QJsonValue node = QJsonDocument::fromJson(run.out)[u"nodes"_s].toArray().at(0);
        QCOMPARE(node[u"state"_s].toString(), u"stopped"_s);
        QCOMPARE(errorRuleIds(node), QStringList{u"start.stopped"_s});
        QVERIFY(QDateTime::fromString(node[u"observedAt"_s].toString(), Qt::ISODate).isValid());
    }

    void stopped_server_of_a_locked_node_is_left_to_the_deployment()
    {
        killServer();
        const auto printStatus = [this] {
            return test::runCliCommand({u"status"_s, planFile()}).out;
        };
        QVERIFY(!printStatus().contains("Wait for"));
        appendToFile(pathInInstallation(u"das-setup-state/deployment-lock/1"_s), "bob@laptop\n");
        const QByteArray output = printStatus();
        QVERIFY2(output.contains("Wait for the deployment that has locked the node (bob@laptop)") &&
                     output.contains("If the issue remains: Check whether"),
                 output.constData());
    }

    void spark_executor_with_the_old_process_id_is_not_the_server()
    {
        killServer();
        const test::StandInServer executor(m_plan.nodes[0].home, -1, {},
                                           test::StandInServer::kExecutorClass);
        const test::CliRun run = test::runCliCommand({u"status"_s, planFile()});
        QVERIFY2(run.out.contains("\nstopped "), (run.out + run.err).constData());
    }

    void copied_log_gives_an_unknown_state_and_exits_with_0()
    {
        killServer();
        const QStringList arguments{u"status"_s, planFile(), u"--logs"_s,
                                    m_plan.nodes[0].id + u'=' + logFile()};
        const test::CliRun run = test::runCliCommand(arguments);
        QVERIFY2(run.exitCode == ExitDone && run.out.startsWith("unknown      "),
                 run.out.constData());
        QVERIFY2(run.out.contains("the log ends at 2016-09-21 11:00:"), run.out.constData());
        appendToFile(logFile(), errorLogLine(u"Communications link failure"_s));
        QCOMPARE(test::runCliCommand(arguments).exitCode, int(ExitIssuesFound));
    }

    void watch_reports_a_server_that_is_killed()
    {
        QProcess watch;
        watch.start(test::cliProgram(), {u"status"_s, planFile(), u"--watch"_s});
        QByteArray output;
        const auto waitForOutput = [&](const char *text) {
            while (!output.contains(text) && watch.waitForReadyRead(120'000))
                output += watch.readAll();
            return output.contains(text);
        };
        QVERIFY2(waitForOutput("\nrunning  "), output.constData());
        killServer();
        QVERIFY2(waitForOutput("No node is running."), output.constData());
        QCOMPARE(::kill(pid_t(watch.processId()), SIGINT), 0);
        QVERIFY(watch.waitForFinished());
        QCOMPARE(watch.exitCode(), int(ExitIssuesFound));
    }

    void suspended_server_is_an_error()
    {
        QCOMPARE(::kill(pid_t(m_server->processId()), SIGSTOP), 0);
        QTRY_VERIFY_WITH_TIMEOUT(createMonitor()->refresh().nodes[0].hasIssue("start.suspended"_L1),
                                 120'000);
    }

    void server_is_found_without_its_pid_file()
    {
        killServer();
        const test::StandInServer server(m_plan.nodes[0].home);
        QVERIFY(QFile::remove(pathInInstallation(u"wso2carbon.pid"_s)));
        const auto monitor = createMonitor();
        QVERIFY(!monitor->refresh().nodes[0].hasIssue("start.several"_L1));
        QCOMPARE(monitor->state().nodes[0].server.section(u':', 0, 0),
                 QString::number(server.process()));
    }

    void tool_and_server_of_another_folder_are_not_the_server()
    {
        killServer();
        const test::StandInServer tool(m_plan.nodes[0].home, -1, {},
                                       "org.wso2.ciphertool.CipherTool");
        QVERIFY(QFile::remove(pathInInstallation(u"wso2carbon.pid"_s)));
        const test::StandInServer other(m_folder->path());
        const auto monitor = createMonitor();
        monitor->refresh();
        QVERIFY(monitor->state().nodes[0].isInstalled);
        QVERIFY(!monitor->state().nodes[0].isRunning());
    }

    void two_servers_in_one_folder_are_an_error()
    {
        killServer();
        const test::StandInServer first(m_plan.nodes[0].home);
        const test::StandInServer second(m_plan.nodes[0].home);
        QVERIFY(createMonitor()->refresh().nodes[0].hasIssue("start.several"_L1));
    }

    void server_outside_its_unit_gets_a_warning()
    {
        const auto issuesFor = [this](const QByteArray &lines) {
            const QList<KeyValueLine> output =
                parseKeyValueOutput("unit=das.service\ninstalled=yes\n" + lines);
            const NodeState state{readInstallation(m_plan.nodes[0].id, output, {}),
                                  readObservation(output)};
            return findHostIssues(*profileById(m_plan.product), m_plan, state, ServerState::Running,
                                  {});
        };
        QVERIFY(issuesFor({}).isEmpty());
        QVERIFY(issuesFor("outside_unit=yes\n")
                    .value(0)
                    .message.contains("outside its systemd unit das.service"_L1));
    }

    void host_reports_open_ports_and_free_disk_space()
    {
        const auto monitor = createMonitor();
        monitor->refresh();
        const NodeState &state = monitor->state().nodes[0];
        QCOMPARE(state.openPorts, std::optional(QList<int>{m_port}));
        QVERIFY(state.freeMegabytes > 0);
    }

    void reported_certificate_matches_the_key_alias_in_carbon_xml()
    {
        appendToFile(
            pathInInstallation(u"repository/conf/carbon.xml"_s),
            "<Server><!-- <KeyStore><Location>old.jks</Location></KeyStore> --><Security>\n"
            "<KeyStore>\n<Location>${carbon.home}/own key.jks</Location>\n"
            "<KeyAlias> wso2carbon </KeyAlias></KeyStore></Security></Server>");
        const QString file = pathInInstallation(u"own key.jks"_s);
        for (const QString &alias : {u"other"_s, u"wso2carbon"_s})
            QCOMPARE(
                QProcess::execute(
                    u"keytool"_s,
                    QProcess::splitCommand(
                        u"-genkeypair -keyalg EC -dname CN=%1 -alias %1 -storetype JKS -storepass secret -keypass secret -keystore"_s
                            .arg(alias))
                        << file),
                0);
        const QByteArray keystore = readFile(file).value();
        const auto monitor = createMonitor();
        monitor->refresh();
        const std::optional<ServerCertificate> expected =
            serverCertificate(keystore, u"wso2carbon"_s);
        QVERIFY(expected);
        QCOMPARE(monitor->state().nodes[0].certificate, expected);
    }

    void only_spark_executors_that_have_exited_count_as_failed()
    {
        QCOMPARE(QProcess::execute(u"touch"_s, {u"-d"_s, u"1 minute ago"_s,
                                                pathInInstallation(u"wso2carbon.pid"_s)}),
                 0);
        for (const char *folder : {"app-20160920-0000/0", "app-20160921-0000/0",
                                   "app-20160921-0000/1", "app-20160921-0000/2"})
            appendToFile(
                pathInInstallation(u"work/%1/stderr"_s.arg(QLatin1StringView(folder))),
                "Caused by: java.io.IOException: Keystore was tampered with, or password was "
                "incorrect\n");
        QProcess fakeSparkExecutor;
        fakeSparkExecutor.setWorkingDirectory(pathInInstallation(u"work/app-20160921-0000/2"_s));
        fakeSparkExecutor.start(u"sh"_s,
                                {u"-c"_s, u"read line"_s, u"CoarseGrainedExecutorBackend"_s});
        QVERIFY(fakeSparkExecutor.waitForStarted());
        const ClusterDiagnosis diagnosis = createMonitor()->refresh();
        fakeSparkExecutor.closeWriteChannel();
        QVERIFY(fakeSparkExecutor.waitForFinished());
        const Issue issue = diagnosis.nodes[0].issues.value(0);
        QCOMPARE(issue.id, u"spark.truststore"_s);
        QCOMPARE(issue.count, 2);
        QVERIFY(issue.detail.contains("Keystore was tampered with"_L1));
    }

    void each_refresh_reads_only_new_log_lines()
    {
        const auto monitor = createMonitor();
        QVERIFY(refreshAndGetLogFacts(*monitor).started.isKnown());
        // Overwrite the "Carbon started" line that was already read. If the monitor read the whole
        // log again, it would no longer report the server as started.
        QFile log(logFile());
        QVERIFY(log.open(QIODevice::ReadWrite));
        QByteArray content = log.readAll();
        QVERIFY(log.seek(0) && log.write(content.replace("Carbon started", "Carbon xxxxxxx")) > 0);
        log.close();
        const QByteArray line = errorLogLine(u"odd"_s);
        appendToFile(logFile(), line + line.first(20));
        QCOMPARE(refreshAndGetLogFacts(*monitor).unknownErrors.value(0).count, 1);
        appendToFile(logFile(), line.sliced(20));
        const LogFacts facts = refreshAndGetLogFacts(*monitor);
        QVERIFY(facts.started.isKnown());
        QCOMPARE(facts.unknownErrors.size(), 1);
        QCOMPARE(facts.unknownErrors[0].count, 2);
        QCOMPARE(facts.last.place.line, content.count('\n') + 2);
    }

    void log_rotation_neither_loses_nor_repeats_lines()
    {
        const auto monitor = createMonitor();
        monitor->refresh();
        appendToFile(logFile(), errorLogLine(u"odd"_s));
        QVERIFY(QFile::rename(logFile(), logFile() + u".2016-09-21"_s));
        appendToFile(logFile(), errorLogLine(u"odd"_s));
        for (const LogFacts &facts :
             {refreshAndGetLogFacts(*monitor), refreshAndGetLogFacts(*monitor),
              refreshAndGetLogFacts(*createMonitor())}) {
            QVERIFY(facts.started.isKnown());
            QCOMPARE(facts.unknownErrors.value(0).count, 2);
            QCOMPARE(facts.last.place, (FileLocation{logFile(), 1}));
        }
    }

    void rotated_log_is_read_if_the_current_one_is_missing()
    {
        const auto monitor = createMonitor();
        monitor->refresh();
        appendToFile(logFile(), errorLogLine(u"odd"_s));
        QVERIFY(QFile::rename(logFile(), logFile() + u".2016-09-21"_s));
        for (const LogFacts &facts :
             {refreshAndGetLogFacts(*monitor), refreshAndGetLogFacts(*monitor),
              refreshAndGetLogFacts(*createMonitor())}) {
            QVERIFY(facts.started.isKnown());
            QCOMPARE(facts.unknownErrors.value(0).count, 1);
        }
    }

    void emptied_log_is_read_from_its_beginning()
    {
        const auto monitor = createMonitor();
        monitor->refresh();
        QVERIFY(QFile::resize(logFile(), 0));
        appendToFile(logFile(), errorLogLine(u"odd"_s));
        const LogFacts facts = refreshAndGetLogFacts(*monitor);
        QVERIFY(!facts.run.isKnown());
        QCOMPARE(facts.unknownErrors.size(), 1);
    }

    void large_log_is_parsed_with_correct_line_numbers()
    {
        const auto monitor = createMonitor();
        LogFacts expected = refreshAndGetLogFacts(*monitor);
        const QByteArray irrelevantLogLine =
            test::logLine(u"2016-09-21 11:30:00,000"_s, u"INFO"_s, u"a.DataBridge"_s,
                          u"user admin connected"_s)
                .repeated(50'000);
        appendToFile(logFile(),
                     irrelevantLogLine +
                         test::logLine(u"2016-09-21 11:40:00,000"_s, u"INFO"_s, u"a.HAManager"_s,
                                       u"Became CEP HA Active Member"_s) +
                         irrelevantLogLine + errorLogLine(u"odd"_s));
        const qint64 lineCount = expected.last.place.line + 100'002;
        for (const LogFacts &facts :
             {refreshAndGetLogFacts(*monitor), refreshAndGetLogFacts(*createMonitor())}) {
            QCOMPARE(facts.haRole.place.line, lineCount - 50'001);
            QCOMPARE(facts.unknownErrors.value(0).place.line, lineCount);
            expected.haRole = facts.haRole;
            expected.unknownErrors = facts.unknownErrors;
            expected.last = facts.last;
            QVERIFY(facts == expected);
        }
    }

    void persistent_error_is_found_in_the_older_part_of_a_large_log()
    {
        const QByteArray irrelevantLogLine =
            test::logLine(u"2016-09-21 12:30:00,000"_s, u"INFO"_s, u"a.B"_s, QString(1000, u'x'));
        appendToFile(logFile(),
                     errorLogLine(u"Error in executing task"_s) +
                         "java.lang.IllegalStateException: SparkContext has been shutdown\n" +
                         irrelevantLogLine.repeated(5000));
        QVERIFY(createMonitor()->refresh().nodes[0].hasIssue("spark.stopped"_L1));
    }

    void node_with_a_local_folder_but_a_remote_address_is_not_local()
    {
        NodePlan &node = m_plan.nodes[0];
        node.localFolder = std::exchange(node.home, u"/opt/das"_s);
        QVERIFY(areNodesOnThisComputer(m_plan, {}));
        node.ip = u"203.0.113.9"_s;
        QVERIFY(!areNodesOnThisComputer(m_plan, {}));
    }

    void nodes_with_the_same_installation_path_are_treated_as_remote()
    {
        QVERIFY(areNodesOnThisComputer(m_plan, {}));
        QVERIFY(!areNodesOnThisComputer(m_plan, {.user = u"admin"_s}));
        m_plan.nodes.append(m_plan.nodes[0]);
        QVERIFY(!areNodesOnThisComputer(m_plan, {}));
    }

    void crash_and_largest_folder_are_named()
    {
        appendToFile(pathInInstallation(u"hs_err_pid42.log"_s), "A fatal error");
        appendToFile(pathInInstallation(u"repository/data/index_staging_queues/0/page-0.dat"_s),
                     QByteArray(3'000'000, 'x'));
        const QString df = m_folder->filePath(u"bin/df"_s);
        appendToFile(df, "#!/bin/sh\necho heading\necho disk 9999999 9999999 51200 99% /\n");
        QVERIFY(QFile::setPermissions(df, QFile::ReadOwner | QFile::ExeOwner));
        const QByteArray path = qgetenv("PATH");
        qputenv("PATH", m_folder->filePath(u"bin"_s).toUtf8() + ':' + path);
        const test::CliRun run = test::runCliCommand({u"status"_s, planFile()});
        qputenv("PATH", path);
        QVERIFY2(run.out.contains("only 50 MB free. The server's largest data folder is "
                                  "repository/data/index_staging_queues, with 3 MB") &&
                     run.out.contains("Java has crashed around ") &&
                     run.out.contains("home/hs_err_pid42.log"),
                 run.out.constData());
    }

    void deleted_log_is_read_through_the_open_file()
    {
        appendToFile(logFile(), errorLogLine(u"Too many open files"_s));
        QFile log(logFile());
        QVERIFY(log.open(QIODevice::ReadOnly));
        killServer();
        const test::StandInServer server(m_plan.nodes[0].home, log.handle());
        QVERIFY(QFile::remove(logFile()));
        const NodeDiagnosis node = createMonitor()->refresh().nodes.first();
        QVERIFY(node.hasIssue("log.deleted"_L1) && !node.hasIssue("log.missing"_L1));
    }

    void short_report_has_only_the_message_and_the_remedy_of_each_further_cause()
    {
        for (const QString &error : {u"Too many open files"_s, u"No space left on device"_s,
                                     u"Event dropped at Output Adapter: No clients registered"_s})
            appendToFile(logFile(), errorLogLine(error));
        const QByteArray report = test::runCliCommand({u"status"_s, planFile()}).out;
        const QByteArray verbose =
            test::runCliCommand({u"status"_s, planFile(), u"--verbose"_s}).out;
        QVERIFY2(report.count("\n    ") == 4 && !report.contains("\nhint") &&
                     report.contains(")\n             Free disk space, then restart the server\n"),
                 report.constData());
        QVERIFY2(verbose.count("\n    ") == 8 && verbose.contains("\nhint"), verbose.constData());
    }

    void long_wait_is_reported()
    {
        std::istringstream in;
        std::ostringstream out;
        const CommandContext context{.streams = {in, out, out}};
        WaitReporter reporter(context, std::chrono::milliseconds(500));
        reporter.setActivity(u"node1: starts"_s);
        QTRY_VERIFY((reporter.poll(), !out.str().empty()));
        QVERIFY2(QByteArray::fromStdString(out.str()).endsWith(" s): node1: starts\n"),
                 out.str().c_str());
    }
};

const test::Registration<TestStatusCommand> registration;

} // namespace das::tst_statuscommand

#include "tst_statuscommand.moc"
