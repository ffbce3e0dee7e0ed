#include "base/profile/startline.h"
#include "support/bundlescriptfixture.h"
#include "support/exhaustive.h"
#include "support/scriptedserver.h"
#include "support/serverprocess.h"
#include "support/standinserver.h"
#include "support/testmain.h"

#include <QTcpServer>
#include <QTest>

#include <sched.h>
#include <sys/mount.h>

using namespace Qt::StringLiterals;

namespace das::tst_bundleserver {

using test::BundleScriptFixture;
using test::ScriptRun;

namespace {

const QString kLog = u"repository/logs/wso2carbon.log"_s;
const QByteArray kStarted = "echo 'WSO2 Carbon started in 1 sec'\n";

} // namespace

/// Tests how the node.sh of a bundle checks its host, and starts, observes and stops its server.
class TestBundleServer : public QObject {
    Q_OBJECT

    std::unique_ptr<BundleScriptFixture> m_fixture;

    ScriptRun run(const QString &command, const QStringList &options = {}) const
    {
        QFETCH_GLOBAL(const QStringList, shell);
        return m_fixture->run(shell, command, options);
    }

    /// Starts the server, although this computer may use its ports for other tests.
    ScriptRun start() const { return run(u"start"_s, {u"--accept"_s, u"failed-check"_s}); }

    ScriptRun installNewBundle() const
    {
        m_fixture->regenerateBundle();
        return run(u"install"_s, {u"--no-host-check"_s});
    }

    void createOwnFile(const QString &path, const QByteArray &bytes) const
    {
        BundleScriptFixture::createFile(m_fixture->home + u'/' + path, bytes);
        m_fixture->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
    }

    QByteArray ownFile(const QString &path) const
    {
        return readFile(m_fixture->home + u'/' + path).value_or(QByteArray());
    }

    void appendToLog(const QByteArray &lines) const
    {
        QFile log(m_fixture->home + u'/' + kLog);
        QVERIFY(log.open(QIODevice::Append));
        log.write(lines);
    }

    /// Makes the server run `commands`, whose output is its log, and then wait for its end. Each
    /// start adds a line with its arguments to the file "starts".
    void setServerBehavior(const QByteArray &commands) const
    {
        createOwnFile(u"server.sh"_s, "echo 'Starting WSO2 Carbon...'\n" + commands +
                                          "while [ -e starts ]; do sleep 1; done\n");
        createOwnFile(u"bin/wso2server.sh"_s,
                      "echo \"$*\" >>starts\n"
                      "mkdir -p repository/logs\n"
                      "sh server.sh \"-Dcarbon.home=$PWD\" org.wso2.carbon.bootstrap.Bootstrap "
                      ">>repository/logs/wso2carbon.log 2>&1 &\n");
    }

    /// Adds a node to the plan that starts before the tested one.
    void addFirstNode(int port) const
    {
        NodePlan first = m_fixture->node;
        first.id = u"first"_s;
        first.port = port;
        m_fixture->plan.nodes = {first, m_fixture->node};
    }

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void initTestCase_data() { test::addShellRows(); }

    void init()
    {
        m_fixture = std::make_unique<BundleScriptFixture>();
        m_fixture->node.ip = u"127.0.0.1"_s;
        m_fixture->plan.ssh.timeoutSeconds = 2;
        m_fixture->addFakeStartScript();
        setServerBehavior(kStarted);
    }

    void check_names_what_the_host_lacks()
    {
        QTcpServer otherProgram;
        QVERIFY(otherProgram.listen());
        const QString link = m_fixture->folder.filePath(u"link"_s);
        m_fixture->node.ip = u"192.0.2.1"_s;
        m_fixture->node.port = otherProgram.serverPort();
        m_fixture->plan.spark.symbolicLink = link;
        m_fixture->plan.hosts = {{u"localhost."_s, u"192.0.2.2"_s}};
        m_fixture->plan.connection().host = u"127.0.0.1"_s;
        m_fixture->plan.connection().port = 1;
        m_fixture->plan.databases.users.name = u"users"_s;
        QCOMPARE(installNewBundle().exitCode, 0);
        m_fixture->bundle = m_fixture->home;
        qunsetenv("JAVA_HOME");
        const ScriptRun check = run(u"check"_s);
        VERIFY_RUN(check, 1, "No JDK is named");
        VERIFY_RUN(check, 1, u"link to %1. Ask"_s.arg(m_fixture->home));
        for (const QString &id : u"java address name link port jar service"_s.split(u' '))
            QVERIFY2(check.output.contains(QRegularExpression(u"FAILED .*\\[%1\\]"_s.arg(id))),
                     qPrintable(id + u'\n' + check.output));
        VERIFY_RUN(run(u"start"_s), 2, "--accept failed-check");
        QCOMPARE(ownFile(u"starts"_s), QByteArray());

        QVERIFY(QFile::link(m_fixture->home, link));
        m_fixture->bundle = m_fixture->folder.filePath(u"second"_s);
        QVERIFY(QDir().mkpath(m_fixture->bundle));
        m_fixture->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        m_fixture->node.ip = u"127.0.0.1"_s;
        m_fixture->node.port = 1;
        m_fixture->plan.hosts.clear();
        m_fixture->plan.connection().port = otherProgram.serverPort();
        m_fixture->regenerateBundle();
        const QString output =
            run(u"check"_s, {u"--java-home"_s, m_fixture->folder.filePath(u"jdk"_s)}).output;
        for (const QString &id : u"java address service"_s.split(u' '))
            QVERIFY2(output.contains(QRegularExpression(u"ok .*\\[%1\\]"_s.arg(id))),
                     qPrintable(id + u'\n' + output));
        QVERIFY2(!output.contains("[link]"_L1) && !output.contains("[jar]"_L1), qPrintable(output));
    }

    void script_with_the_line_ends_of_windows_prevents_the_first_start()
    {
        QCOMPARE(installNewBundle().exitCode, 0);
        const QString script = u"bin/load-spark-env-vars.sh"_s;
        createOwnFile(script, "# A comment\r\nexport A=1\n");
        const QString output = run(u"check"_s).output;
        QVERIFY2(!output.contains("[line-ends]"_L1), qPrintable(output));
        createOwnFile(script, "export A=1\r\n");
        VERIFY_RUN(run(u"check"_s), 1, script + u" has the line ends of Windows"_s);
        VERIFY_RUN(run(u"start"_s), 2, "[line-ends]");
        QCOMPARE(ownFile(u"starts"_s), QByteArray());
    }

    void status_finds_the_faults_of_a_restart_in_the_logs_of_this_run()
    {
        m_fixture->node.roles = Role::Receiver | Role::Indexer;
        NodePlan second = m_fixture->node;
        second.id = u"second"_s;
        m_fixture->plan.nodes = {m_fixture->node, second};
        QCOMPARE(installNewBundle().exitCode, 0);
        const QByteArray closedShard = "ERROR Error in indexing: this IndexWriter is closed\n";
        createOwnFile(kLog, "Starting WSO2 Carbon...\nBecame CEP HA Active Member\n" + closedShard);
        QCOMPARE(start().exitCode, 0);
        VERIFY_RUN(run(u"status"_s), 0, "unknown  The log does not show whether");
        VERIFY_RUN(run(u"status"_s), 0, "ok       No closed shard");

        appendToLog("Became CEP HA Passive Member\n");
        VERIFY_RUN(run(u"status"_s), 1, "is the standby, but the publishers prefer it");
        appendToLog("Became CEP HA Active Member\n");
        const QString oldLog = m_fixture->home + u'/' + kLog + u".2027-01-01"_s;
        QVERIFY(QFile::rename(m_fixture->home + u'/' + kLog, oldLog));
        createOwnFile(kLog, "A line of the next day\n");
        VERIFY_RUN(run(u"status"_s), 0, "is the active receiver");

        QVERIFY(QFile::remove(oldLog));
        const ScriptRun withoutStart = run(u"status"_s);
        VERIFY_RUN(withoutStart, 0, "unknown  The oldest log of this run is gone");
        QVERIFY2(!withoutStart.output.contains("ok "_L1), qPrintable(withoutStart.output));

        appendToLog(closedShard + "Exception processing: 7 a.RemoteMemberIndexCommunicator$R@1\n");
        const ScriptRun damaged = run(u"status"_s);
        VERIFY_RUN(damaged, 1, "FAILED   A shard of the index is closed");
        VERIFY_RUN(damaged, 1, "FAILED   The sender of index updates has died");
        VERIFY_RUN(damaged, 1, "restart all nodes together");

        appendToLog("Starting WSO2 Carbon...\n");
        VERIFY_RUN(run(u"status"_s), 1, "has not finished its start");
    }

    void event_store_that_was_not_deployed_is_reported_until_it_is()
    {
        m_fixture->node.roles = Role::Receiver;
        QCOMPARE(installNewBundle().exitCode, 0);
        setServerBehavior("echo 'WSO2 Carbon started in 1 sec'\n"
                          "for name in A B; do\n"
                          "    echo \"ERROR {a.AnalyticsEventStoreDeployer} -  Error while "
                          "deploying file: $name.xml for tenant id: -1234\"\n"
                          "done\n");
        VERIFY_RUN(start(), 1, "[event-store]");
        appendToLog("Deployed successfully analytics event store: A.xml\n");
        VERIFY_RUN(run(u"status"_s), 1, "accepted and lost: B.xml.");
        VERIFY_RUN(start(), 1, "restart all nodes together");
        appendToLog("Deployed successfully analytics event store: B.xml\n");
        VERIFY_RUN(run(u"status"_s), 0, "No event store has failed");
    }

    void lost_join_of_the_indexer_group_is_reported_for_any_role()
    {
        m_fixture->node.roles = Role::Dashboard;
        QCOMPARE(installNewBundle().exitCode, 0);
        setServerBehavior("echo 'Local member joining the group - __ANALYTICS_INDEXING_GROUP__'\n"
                          "echo 'Current Node Data Purging: No'\n"
                          "echo 'WSO2 Carbon started in 1 sec'\n");
        VERIFY_RUN(start(), 1, "[index-group]");
        VERIFY_RUN(run(u"status"_s), 1, "failed to join the group of indexers");
        createOwnFile(kLog, "A line of the next day\n");
        VERIFY_RUN(run(u"status"_s), 0, "may have failed to join the group of indexers");
        appendToLog("Indexing Initialized: CLUSTERED {} | Current Node Indexing: No\n");
        VERIFY_RUN(run(u"status"_s), 0, "has joined the group of indexers");
    }

    void undo_keeps_the_steps_for_the_running_server()
    {
        QCOMPARE(installNewBundle().exitCode, 0);
        m_fixture->changes.files.first().after = "later";
        QCOMPARE(installNewBundle().exitCode, 0);
        QCOMPARE(start().exitCode, 0);
        const QByteArray steps = ownFile(u"UPDATE.txt"_s);
        VERIFY_RUN(run(u"undo"_s, {m_fixture->bundleId, u"--accept"_s, u"failed-check"_s}), 0,
                   "das-setup-backup/UNDO.txt has the steps");
        QCOMPARE(ownFile(u"das-setup-backup/UNDO.txt"_s), steps);
        QVERIFY(ownFile(u"UPDATE.txt"_s) != steps);
        QCOMPARE(installNewBundle().exitCode, 0);
        QVERIFY(!QFile::exists(m_fixture->home + u"/das-setup-backup/UNDO.txt"_s));
    }

    void status_asks_the_spark_master_for_its_application()
    {
        QCOMPARE(installNewBundle().exitCode, 0);
        QCOMPARE(start().exitCode, 0);
        VERIFY_RUN(run(u"status"_s), 0, "unknown  The log shows no Spark master");
        const auto statusWithPage = [this](const QByteArray &state, const QByteArray &apps) {
            const QByteArray page = "HTTP/1.1 200 OK\r\n\r\n{\n  \"workers\" : [ {\n    \"state\" "
                                    ": \"ALIVE\"\n  } ],\n  \"activeapps\" : [ " +
                                    apps + " ],\n  \"status\" : \"" + state + "\"\n}";
            const test::ScriptedServer master([&page](test::ScriptedServer &, QTcpSocket &socket) {
                socket.waitForReadyRead();
                socket.write(page);
                socket.waitForBytesWritten();
                socket.disconnectFromHost();
            });
            appendToLog("Started SPARK MASTER in spark://127.0.0.1:7077 with webUI port : " +
                        QByteArray::number(master.port()) + '\n');
            return run(u"status"_s);
        };
        VERIFY_RUN(statusWithPage("ALIVE", R"({ "state" : "RUNNING" })"), 0, "has the application");
        VERIFY_RUN(statusWithPage("ALIVE", ""), 1, "FAILED   Spark's master has no application");
        VERIFY_RUN(statusWithPage("STANDBY", ""), 0, "is the standby");
        VERIFY_RUN(statusWithPage("RECOVERING", R"({ "state" : "UNKNOWN" })"), 0,
                   "unknown  Spark's master is taking over");
        VERIFY_RUN(run(u"status"_s), 0, "unknown  Spark's master has not responded");
    }

    void open_restart_is_reported_until_an_undo_or_a_restart()
    {
        m_fixture->changes.settings.prepend(
            {.name = u"start"_s, .after = u"off"_s, .label = u"Start"_s});
        QCOMPARE(installNewBundle().exitCode, 0);
        VERIFY_RUN(start(), 0, "is running with these files");
        const QString startLine =
            startCommandLine(BundleScriptFixture::profile(), m_fixture->node, false);
        QCOMPARE(ownFile(u"starts"_s).trimmed(),
                 startLine.section(u"wso2server.sh "_s, 1).toUtf8());
        VERIFY_RUN(installNewBundle(), 0, "is running with these files");

        m_fixture->changes.files.first().after = "later";
        VERIFY_RUN(installNewBundle(), 0, "A restart is pending");
        VERIFY_RUN(run(u"status"_s), 1, "A restart is pending");
        VERIFY_RUN(start(), 1, "A restart is pending");
        VERIFY_RUN(run(u"undo"_s, {m_fixture->bundleId, u"--no-host-check"_s}), 0,
                   "No restart is needed");
        VERIFY_RUN(run(u"status"_s), 0, "is running with these files");
        QCOMPARE(ownFile(u"starts"_s).count('\n'), 1);

        const auto changeSetting = [this](const QString &name, RestartNeed need) {
            m_fixture->changes.files.first().after += '+';
            m_fixture->changes.settings.append(
                {.name = name, .after = u"on"_s, .label = name, .restartNeed = need});
        };
        changeSetting(u"harmless"_s, RestartNeed::None);
        VERIFY_RUN(installNewBundle(), 0, "No restart is needed");
        VERIFY_RUN(run(u"status"_s), 0, "is running with these files");
        // The start command is such a setting, which changes no file of the product.
        m_fixture->changes.settings.first().after = u"on"_s;
        VERIFY_RUN(installNewBundle(), 0, "must restart");
        VERIFY_RUN(run(u"status"_s), 1, "A restart is pending");
        VERIFY_RUN(run(u"undo"_s, {m_fixture->bundleId}), 0, "No restart is needed");
        changeSetting(u"splitting"_s, RestartNeed::AllServersTogether);
        m_fixture->regenerateBundle();
        VERIFY_RUN(run(u"install"_s, {u"--check"_s}), 1, "All nodes must restart together");
        VERIFY_RUN(installNewBundle(), 0, "All nodes must restart together");
        VERIFY_RUN(installNewBundle(), 0, "Stop all nodes before you start any");
        VERIFY_RUN(run(u"stop"_s), 0, "is stopped");
        VERIFY_RUN(run(u"status"_s), 1, "is stopped");
        VERIFY_RUN(start(), 0, "is running with these files");
    }

    void server_of_another_user_is_found_and_is_not_reported_as_stopped_data()
    {
        QTest::addColumn<unsigned>("pidFileMode");
        QTest::newRow("readable process ID") << 0644U;
        QTest::newRow("private process ID") << 0600U;
    }
    void server_of_another_user_is_found_and_is_not_reported_as_stopped()
    {
        QFETCH(const unsigned, pidFileMode);
        QCOMPARE(installNewBundle().exitCode, 0);
        const test::StandInServer serverOfRoot(m_fixture->home);
        QCOMPARE(::chmod(qPrintable(m_fixture->home + u"/wso2carbon.pid"_s), pidFileMode), 0);
        VERIFY_RUN(run(u"status"_s), 0, u"as process %1."_s.arg(serverOfRoot.process()));
        VERIFY_RUN(run(u"stop"_s), 3, u"kill %1 [other-user]"_s.arg(serverOfRoot.process()));
        m_fixture->changes.files.first().after = "later";
        VERIFY_RUN(installNewBundle(), 0, "A restart is pending");
        m_fixture->isRunByDasSetup = true;
        VERIFY_RUN(run(u"inspect"_s), 0, u"server=%1:"_s.arg(serverOfRoot.process()));
    }

    void server_in_a_container_is_not_found_even_if_it_has_the_last_process_id()
    {
        if (QProcess::execute(u"unshare"_s, {u"--mount"_s, u"true"_s}) != 0)
            DAS_SKIP_UNPRIVILEGED("no right to mount a folder");
        m_fixture->chownInstallationFolder(0);
        QCOMPARE(installNewBundle().exitCode, 0);
        const QTemporaryDir otherFolder;
        QProcess server;
        server.start(u"unshare"_s,
                     {u"--mount"_s, u"sh"_s, u"-c"_s,
                      uR"(echo $$ >"$1/wso2carbon.pid"; mount --bind "$0" "$1"; echo; read line)"_s,
                      otherFolder.path(), m_fixture->home, u"-Dcarbon.home="_s + m_fixture->home,
                      QString::fromLatin1(test::StandInServer::kServerClass)});
        QVERIFY(server.waitForReadyRead());
        VERIFY_RUN(run(u"status"_s), 1, "is stopped");
        server.closeWriteChannel();
        QVERIFY(server.waitForFinished());
    }

    void server_of_another_group_is_found_and_stopped()
    {
        QCOMPARE(installNewBundle().exitCode, 0);
        m_fixture->addFakeStartScript();
        m_fixture->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        QCOMPARE(QProcess::execute(u"setpriv"_s,
                                   {u"--reuid=%1"_s.arg(BundleScriptFixture::kInstallationOwnerUid),
                                    u"--regid=4321"_s, u"--clear-groups"_s, u"sh"_s, u"-c"_s,
                                    u"cd \"$0\" && sh bin/wso2server.sh"_s, m_fixture->home}),
                 0);
        const QString arguments = u"/proc/%1/cmdline"_s.arg(ownFile(u"wso2carbon.pid"_s).toInt());
        QTRY_VERIFY(readFile(arguments).value_or("").contains("-Dcarbon.home"));
        VERIFY_RUN(run(u"status"_s), 0, "is running");
        VERIFY_RUN(run(u"stop"_s), 0, "is stopped");
        QCOMPARE(readFile(arguments).value_or(""), "");
    }

    void unit_is_found_if_it_names_a_link_to_the_folder()
    {
        QFETCH_GLOBAL(const QStringList, shell);
        if (QProcess::execute(u"unshare"_s,
                              {u"--mount"_s, u"test"_s, u"-d"_s, u"/etc/systemd"_s}) != 0)
            DAS_SKIP_UNPRIVILEGED("no right to mount on /etc/systemd");
        m_fixture->node.home = m_fixture->folder.filePath(u"a \"link\" 100% $x"_s);
        QVERIFY(QFile::link(m_fixture->home, m_fixture->node.home));
        QCOMPARE(installNewBundle().exitCode, 0);
        // The script sees a host on which systemd runs the unit of the bundle.
        const QString host = m_fixture->folder.filePath(u"host"_s);
        BundleScriptFixture::createFile(host + u"/etc/systemd/system/any.service"_s,
                                        ownFile(u"das-setup/das-receiver_s_1.service"_s));
        QVERIFY(QDir().mkpath(host + u"/run/systemd/system"_s));
        BundleScriptFixture::createFile(m_fixture->folder.filePath(u"shell/systemctl"_s),
                                        "#!/bin/sh\ncase $* in\n"
                                        "cat*) cat \"/etc/systemd/system/$3\" ;;\n"
                                        "*LoadState*) echo LoadState=loaded ;;\n"
                                        "*ActiveState*) echo ActiveState=active ;;\n"
                                        "esac\n",
                                        0755);
        const auto runOnHost = [&](const QString &command) {
            return m_fixture->run(
                shell, command, {}, {},
                [etc = QFile::encodeName(host + u"/etc/systemd"_s),
                 run = QFile::encodeName(host + u"/run"_s)] {
                    if (::unshare(CLONE_NEWNS) != 0 ||
                        ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
                        ::mount(run.constData(), "/run", nullptr, MS_BIND, nullptr) != 0 ||
                        ::mount(etc.constData(), "/etc/systemd", nullptr, MS_BIND, nullptr) != 0)
                        ::_exit(1);
                });
        };
        VERIFY_RUN(runOnHost(u"start"_s), 2, "systemctl start any.service [service]");
        m_fixture->node.roles = Role::Receiver;
        m_fixture->regenerateBundle();
        VERIFY_RUN(runOnHost(u"install"_s), 0, "of the service any.service");
        const test::StandInServer server(m_fixture->node.home);
        VERIFY_RUN(runOnHost(u"stop"_s), 2, "systemctl stop any.service [service]");
    }

    void host_is_checked_before_the_stop_and_before_each_start()
    {
        const QString link = m_fixture->folder.filePath(u"link"_s);
        m_fixture->plan.spark.symbolicLink = link;
        QCOMPARE(installNewBundle().exitCode, 0);
        QCOMPARE(start().exitCode, 0);

        QTcpServer programOfRoot;
        QVERIFY(programOfRoot.listen());
        m_fixture->node.port = programOfRoot.serverPort();
        m_fixture->plan.hosts = {{u"localhost."_s, u"192.0.2.2"_s}};
        m_fixture->changes.files.first().after = "later";
        m_fixture->regenerateBundle();
        const QByteArray jdk = qgetenv("JAVA_HOME");
        qunsetenv("JAVA_HOME");
        const ScriptRun installation = run(u"install"_s);
        VERIFY_RUN(installation, 1, "Root must");
        VERIFY_RUN(installation, 1, u"uses the port %1"_s.arg(programOfRoot.serverPort()));
        VERIFY_RUN(installation, 1, "before you stop the server");
        QVERIFY2(!installation.mentions("[java]"), qPrintable(installation.output));
        QCOMPARE(ownFile(m_fixture->carbonXmlPath), "later");

        QCOMPARE(run(u"stop"_s).exitCode, 0);
        const QStringList java{u"--java-home"_s, QString::fromUtf8(jdk)};
        VERIFY_RUN(run(u"start"_s, java), 2, "--accept failed-check");
        VERIFY_RUN(run(u"start"_s, java + QStringList{u"--accept"_s, u"failed-check"_s}), 0,
                   "is running");
        QCOMPARE(ownFile(u"starts"_s).count('\n'), 2);
        VERIFY_RUN(run(u"undo"_s, {m_fixture->bundleId}), 1, "[link]");
    }

    void ports_of_the_running_server_are_not_reported_as_taken()
    {
        QTcpServer portOfServer;
        QVERIFY(portOfServer.listen());
        m_fixture->node.port = portOfServer.serverPort();
        const test::StandInServer server(m_fixture->home);
        m_fixture->regenerateBundle();
        const ScriptRun installation = run(u"install"_s);
        QVERIFY2(installation.mentions("[address]") &&
                     !installation.mentions(u"port %1"_s.arg(portOfServer.serverPort())),
                 qPrintable(installation.output));
    }

    void undo_that_deletes_the_script_says_how_to_stop_the_server()
    {
        QCOMPARE(installNewBundle().exitCode, 0);
        m_fixture->bundle = m_fixture->home;
        const test::StandInServer server(m_fixture->home);
        VERIFY_RUN(run(u"undo"_s, {u"all"_s}), 2,
                   u"sh %1 stop [removal]"_s.arg(m_fixture->script()));
        VERIFY_RUN(run(u"undo"_s, {u"all"_s, u"--accept"_s, u"removal"_s}), 0,
                   u"To stop it, run: kill %1\n"_s.arg(server.process()));
    }

    void command_refuses_an_option_that_it_does_not_use()
    {
        QCOMPARE(installNewBundle().exitCode, 0);
        const auto verifyRefusals = [this](const QString &commands, const QString &options) {
            for (const QString &command : commands.split(u' '))
                VERIFY_RUN(run(command, options.split(u' ')), 2, "[usage]");
        };
        verifyRefusals(u"start"_s, u"--check --accept failed-check"_s);
        QCOMPARE(ownFile(u"starts"_s), QByteArray());
        QCOMPARE(start().exitCode, 0);
        verifyRefusals(u"check stop status help"_s, u"--check"_s);
        verifyRefusals(u"check stop status help"_s, u"--accept removal"_s);
        verifyRefusals(u"check start stop status help"_s, u"--no-host-check"_s);
        verifyRefusals(u"install stop status help"_s, u"--java-home /opt"_s);
        verifyRefusals(u"undo"_s, u"all --accept removal --java-home /opt"_s);
        verifyRefusals(u"undo"_s, u"other all --accept removal"_s);
        verifyRefusals(u"check install start stop status"_s, u"--home /opt"_s);
        VERIFY_RUN(run(u"status"_s), 0, "is running");
    }

    void start_is_waited_for_while_its_log_advances()
    {
        setServerBehavior("for step in 1 2 3 4 5; do sleep 1; echo $step; done\n" + kStarted);
        QCOMPARE(installNewBundle().exitCode, 0);
        VERIFY_RUN(start(), 0, "is running with these files");
        QVERIFY(ownFile(u"repository/logs/wso2carbon.log"_s).contains("started in"));
        QCOMPARE(ownFile(u"starts"_s).count('\n'), 1);
    }

    void start_ends_only_after_a_slow_application()
    {
        m_fixture->plan.ssh.timeoutSeconds = 60;
        QCOMPARE(installNewBundle().exitCode, 0);
        setServerBehavior(kStarted +
                          "echo 'INFO -  Deploying Carbon Application : orders.car...'; sleep 14\n"
                          "echo 'INFO -  Successfully Deployed Carbon Application : orders'\n");
        VERIFY_RUN(start(), 0, "is running");
        QVERIFY(ownFile(u"repository/logs/wso2carbon.log"_s).contains("Successfully Deployed"));
    }

    void stalled_start_is_left_running_and_is_not_repeated()
    {
        setServerBehavior("while [ -e blocked ]; do sleep 1; done\n" + kStarted);
        createOwnFile(u"blocked"_s, {});
        createOwnFile(u"repository/logs/wso2carbon.log"_s, "WSO2 Carbon started in 9 sec\n");
        QCOMPARE(installNewBundle().exitCode, 0);
        VERIFY_RUN(start(), 3, "[stalled]");
        QVERIFY(QDir(m_fixture->home).remove(u"blocked"_s));
        VERIFY_RUN(start(), 0, "is running with these files");
        QCOMPARE(ownFile(u"starts"_s).count('\n'), 1);
    }

    void failed_start_shows_its_cause()
    {
        QCOMPARE(installNewBundle().exitCode, 0);
        setServerBehavior("echo 'ERROR no heap'; exit 1\n");
        VERIFY_RUN(start(), 3, "ERROR no heap");
        setServerBehavior("echo 'Cannot start User Manager Core bundle'\n" + kStarted);
        VERIFY_RUN(start(), 3, "User Manager Core bundle [start-error]");
    }

    void first_start_needs_an_earlier_node()
    {
        QTcpServer firstNode;
        QVERIFY(firstNode.listen());
        addFirstNode(1);
        QCOMPARE(installNewBundle().exitCode, 0);
        VERIFY_RUN(start(), 2, "[start-order]");
        QCOMPARE(ownFile(u"starts"_s), QByteArray());
        addFirstNode(firstNode.serverPort());
        QCOMPARE(installNewBundle().exitCode, 0);
        VERIFY_RUN(start(), 0, "is running");
    }

    void later_start_waits_for_the_first_node_and_then_for_the_previous_one()
    {
        QFETCH_GLOBAL(const QStringList, shell);
        QTcpServer firstNode;
        QVERIFY(firstNode.listen());
        const quint16 port = firstNode.serverPort();
        m_fixture->node.roles = Role::Indexer; // An analyzer would wait only for the previous one.
        QTcpServer previousNode;
        QVERIFY(previousNode.listen());
        NodePlan previous = m_fixture->node;
        previous.id = u"previous"_s;
        previous.port = previousNode.serverPort();
        firstNode.close();
        previousNode.close();
        addFirstNode(port);
        m_fixture->plan.nodes.insert(1, previous);
        m_fixture->plan.ssh.timeoutSeconds = 600;
        createOwnFile(u"repository/logs/wso2carbon.log"_s, {});
        setServerBehavior("exit 1\n"); // The command ends as soon as it has launched this server.
        QCOMPARE(installNewBundle().exitCode, 0);
        QProcess command;
        command.setChildProcessModifier(
            [] { BundleScriptFixture::becomeUser(BundleScriptFixture::kInstallationOwnerUid); });
        command.start(shell.first(), shell.mid(1) + m_fixture->arguments(u"start"_s));
        QByteArray output;
        const auto readUntil = [&](const QByteArray &text) {
            while (!output.contains(text) && command.waitForReadyRead(-1))
                output += command.readAll();
            return output.contains(text);
        };
        QVERIFY2(readUntil("Waiting up to 600 s for first"), output.constData());
        QVERIFY(firstNode.listen(QHostAddress::Any, port));
        QVERIFY2(readUntil("Waiting for previous"), output.constData());
        QCOMPARE(ownFile(u"starts"_s), QByteArray());
        QVERIFY(previousNode.listen(QHostAddress::Any, quint16(previous.port)));
        QVERIFY(command.waitForFinished(-1));
        QVERIFY(!command.readAll().contains("has not responded"));
        QCOMPARE(ownFile(u"starts"_s).count('\n'), 1);
    }

    void node_whose_partner_is_gone_is_started()
    {
        addFirstNode(1);
        createOwnFile(u"repository/logs/wso2carbon.log"_s, {});
        QCOMPARE(installNewBundle().exitCode, 0);
        VERIFY_RUN(run(u"start"_s), 0, "first (127.0.0.1:1) has not responded");
        QCOMPARE(run(u"stop"_s).exitCode, 0);
        const ScriptRun startAtOnce = run(u"start"_s, {u"--accept"_s, u"start-order"_s});
        VERIFY_RUN(startAtOnce, 0, "is running");
        QVERIFY2(!startAtOnce.mentions("to go first"), qPrintable(startAtOnce.output));
    }

    void applications_are_held_back_until_the_first_checkout()
    {
        addFirstNode(1);
        m_fixture->plan.deploymentSync.kind = DeploymentSyncKind::Svn;
        m_fixture->plan.deploymentSync.autoCommitNodeId = u"first"_s;
        const QString application = u"repository/deployment/server/carbonapps/a.car"_s;
        createOwnFile(application, "application");
        createOwnFile(u"repository/logs/wso2carbon.log"_s, {});
        setServerBehavior(kStarted + "(cd repository/deployment/server && sleep 1 && ls carbonapps "
                                     "&& mkdir .svn && echo 'normalfile$sha1$' >.svn/wc.db)\n");
        QCOMPARE(installNewBundle().exitCode, 0);
        VERIFY_RUN(start(), 0, "first checkout");
        QVERIFY(ownFile(u"repository/logs/wso2carbon.log"_s).contains("a.car.das-setup-held"));
        QCOMPARE(ownFile(application), "application");
    }

    void process_is_killed_only_after_the_server_has_ended_its_work_data()
    {
        QTest::addColumn<QByteArray>("tooEarly");
        QTest::addColumn<QByteArray>("end");
        const QByteArray lastPhase = "Shutting down OSGi framework...\n";
        const QByteArray deadlock =
            "Error sending message [message = StopExecutors] in 1 attempts\n";
        QTest::newRow("shutdown is complete") << lastPhase << "Halting JVM\n"_ba;
        QTest::newRow("deadlock of Spark") << deadlock << lastPhase + deadlock;
    }

    void process_is_killed_only_after_the_server_has_ended_its_work()
    {
        QFETCH(const QByteArray, tooEarly);
        QFETCH(const QByteArray, end);
        setServerBehavior("trap '' TERM\n" + kStarted);
        QCOMPARE(installNewBundle().exitCode, 0);
        QCOMPARE(start().exitCode, 0);
        createOwnFile(u"repository/logs/wso2carbon.log"_s, tooEarly);
        VERIFY_RUN(run(u"stop"_s), 3, "[stalled]");
        createOwnFile(u"repository/logs/wso2carbon.log"_s, end);
        VERIFY_RUN(run(u"stop"_s), 0, "so it was killed");
    }
};

const test::Registration<TestBundleServer> registration;

} // namespace das::tst_bundleserver

#include "tst_bundleserver.moc"
