#include "operate/rollout/hostcheck.h"
#include "sandbox/sandboxnodes.h"
#include "support/exhaustive.h"
#include "support/hostscriptfixture.h"
#include "support/serverprocess.h"
#include "support/standinserver.h"
#include "support/testmain.h"

#include <QScopeGuard>
#include <QScopedValueRollback>
#include <QSysInfo>
#include <QTcpServer>
#include <QTest>

#include <sched.h>
#include <sys/mount.h>
#include <sys/resource.h>

using namespace Qt::StringLiterals;

namespace das::tst_checkscript {

using test::BundleScriptFixture;
using test::ScriptRun;

/// Runs the commands "check" and "start" of a deployment's script on this computer, where the
/// plan's services are ports of 127.0.0.1.
class TestCheckScript : public QObject {
    Q_OBJECT

    std::unique_ptr<BundleScriptFixture> m_fixture;
    QTcpServer m_dummyTcpListener;
    const QByteArray m_originalPath = qgetenv("PATH");

    /// Creates the shell script `name`, which the script finds before the installed program.
    void replaceProgram(const QString &name, const QByteArray &script) const
    {
        BundleScriptFixture::createFile(m_fixture->folder.filePath(u"tools/"_s + name),
                                        "#!/bin/sh\n" + script + '\n', 0755);
    }

    ScriptRun runCheck(const QByteArray &javaVersion = "1.8.0_292",
                       const QStringList &options = {}) const
    {
        QFETCH(const QStringList, shell);
        m_fixture->regenerateBundle();
        const QString javaHome = m_fixture->folder.filePath(u"jdk"_s);
        BundleScriptFixture::createFile(
            javaHome + u"/bin/java"_s,
            "#!/bin/sh\necho 'openjdk version \"" + javaVersion + "\"' >&2\n", 0755);
        qputenv("JAVA_HOME", javaHome.toLocal8Bit());
        return m_fixture->run(shell, u"check"_s, options);
    }

    /// Creates an empty hosts file, and returns the options that tell the check that a
    /// deployment will add the plan's host names to that file.
    QStringList hostsFileOptions() const
    {
        const QString file = m_fixture->folder.filePath(u"hosts"_s);
        BundleScriptFixture::createFile(file, {});
        return {u"--hosts-file"_s, file};
    }

    /// Returns a port of this computer on which no program listens.
    static int findFreePort()
    {
        QTcpServer server;
        return server.listen(QHostAddress::LocalHost) ? server.serverPort() : 0;
    }

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void init()
    {
        m_fixture = std::make_unique<BundleScriptFixture>();
        test::useHostScript(*m_fixture);
        qputenv("PATH", m_fixture->folder.filePath(u"tools:"_s).toLocal8Bit() + m_originalPath);
        // The tests must also pass on a computer that has no /etc/hosts, as a minimal Debian does.
        // It can resolve neither its own name nor localhost.
        replaceProgram(u"getent"_s, "case $2 in localhost | '" +
                                        QSysInfo::machineHostName().toLocal8Bit() +
                                        "') echo 127.0.0.1 localhost ;;\n"
                                        "*) exec /usr/bin/getent \"$@\" ;; esac");
        // The listener accepts no connection, so those of earlier functions would fill its backlog.
        m_dummyTcpListener.close();
        QVERIFY(m_dummyTcpListener.listen(QHostAddress::LocalHost));
        m_fixture->node.ip = u"127.0.0.1"_s;
        m_fixture->node.port = findFreePort();
        m_fixture->plan.connection().host = u"127.0.0.1"_s;
        m_fixture->plan.connection().port = m_dummyTcpListener.serverPort();
        m_fixture->plan.hosts = {{u"localhost"_s, u"127.0.0.1"_s}};
        NodePlan otherNode;
        otherNode.id = u"other"_s;
        otherNode.roles = Role::Receiver;
        otherNode.ip = u"127.0.0.1"_s;
        otherNode.port = findFreePort();
        m_fixture->plan.nodes = {m_fixture->node, otherNode};
    }

    void ready_host_passes_data() { test::addShellRows(); }
    void ready_host_passes()
    {
        const ScriptRun run = runCheck();
        QVERIFY2(run.exitCode == 0, qPrintable(run.output));
        QVERIFY(run.output.contains(u"ok=Java 1.8.0_292 in /"_s));
        QVERIFY(run.output.contains(u"ok=this host has the address 127.0.0.1\n"_s));
        QVERIFY(run.output.contains(
            u"ok=127.0.0.1:%1 responds (MySQL)\n"_s.arg(m_dummyTcpListener.serverPort())));
        // A refused connection counts as "reachable", because the other node's server has not been
        // started yet.
        QVERIFY(run.output.contains(
            u"ok=127.0.0.1:%1 is closed, but its host can be reached (other: "_s.arg(
                m_fixture->plan.nodes[1].port)));
    }

    void new_folder_that_would_belong_to_root_gets_a_warning_data() { test::addShellRows(); }
    void new_folder_that_would_belong_to_root_gets_a_warning()
    {
        const QString warning = u"so the server will run as root"_s;
        QVERIFY(!runCheck().output.contains(warning));
        m_fixture->home = m_fixture->folder.filePath(u"new/das"_s);
        const ScriptRun run = runCheck();
        QVERIFY2(run.output.contains(warning), qPrintable(run.output));
        QVERIFY(!runCheck("1.8.0_292", {u"--owner"_s, u"daemon"_s}).output.contains(warning));
    }

    void existing_folder_of_root_gets_a_warning_data() { test::addShellRows(); }
    void existing_folder_of_root_gets_a_warning()
    {
        QCOMPARE(::chown(qPrintable(m_fixture->home), 0, 0), 0);
        const ScriptRun run = runCheck("1.8.0_292", {u"--no-host-check"_s});
        QVERIFY2(run.output.contains(u"runs_as_root=yes\nwarning="_s), qPrintable(run.output));
    }

    void server_that_has_run_on_its_local_registry_gets_a_warning_data() { test::addShellRows(); }
    void server_that_has_run_on_its_local_registry_gets_a_warning()
    {
        const auto isWarned = [this] {
            return runCheck("1.8.0_292", {u"--no-host-check"_s})
                .output.contains(u"dashboards will not appear"_s);
        };
        const QString registryXml = m_fixture->home + u"/repository/conf/registry.xml"_s;
        m_fixture->plan.databases.registry.name = u"regdb"_s;
        BundleScriptFixture::createFile(registryXml,
                                        "<r><!-- <mount path=\"/_system/config\"/> --></r>");
        QVERIFY(!isWarned());
        BundleScriptFixture::createFile(m_fixture->home + u"/repository/logs/wso2carbon.log"_s, {});
        QVERIFY(isWarned());
        BundleScriptFixture::createFile(registryXml, "<r><mount path=\"/_system/config\"/></r>");
        QVERIFY(!isWarned());
    }

    void database_server_from_a_url_is_checked_data() { test::addShellRows(); }
    void database_server_from_a_url_is_checked()
    {
        const int port = findFreePort();
        m_fixture->plan.databases.metrics.url =
            u"jdbc:postgresql://127.0.0.1:%1/metrics"_s.arg(port);
        const ScriptRun run = runCheck();
        QVERIFY2(run.output.contains(
                     u"failed=127.0.0.1:%1 refuses connections (PostgreSQL)"_s.arg(port)),
                 qPrintable(run.output));
    }

    void closed_port_of_the_planned_hbase_master_is_only_a_warning_data() { test::addShellRows(); }
    void closed_port_of_the_planned_hbase_master_is_only_a_warning()
    {
        EventStorePlan &store = m_fixture->plan.eventStore;
        store.kind = EventStoreKind::HBase;
        store.zookeeperQuorum = {u"127.0.0.1"_s};
        store.zookeeperPort = m_dummyTcpListener.serverPort();
        store.hdfs = u"hdfs://127.0.0.1:%1"_s.arg(m_dummyTcpListener.serverPort());
        store.hbaseMaster = u"127.0.0.2:%1"_s.arg(findFreePort());
        const ScriptRun run = runCheck();
        QVERIFY2(run.exitCode == 0 &&
                     run.output.contains(u"warning=%1 does not respond"_s.arg(store.hbaseMaster)),
                 qPrintable(run.output));
    }

    void each_missing_requirement_is_reported_data() { test::addShellRows(); }
    void each_missing_requirement_is_reported()
    {
        m_fixture->plan.hosts = {{u"localhost"_s, u"192.0.2.7"_s}};
        m_fixture->plan.connection().port = findFreePort();
        m_fixture->node.ip = u"192.0.2.1"_s;
        m_fixture->node.port = m_dummyTcpListener.serverPort();
        m_fixture->plan.cluster.javaHome = m_fixture->folder.filePath(u"jdk"_s);
        const ScriptRun run = runCheck("17.0.9");
        QCOMPARE(run.exitCode, 1);
        const QStringList expected{
            u"java is version 17.0.9, but the server needs 1.7 or 1.8"_s,
            u"failed=this host does not have the address 192.0.2.1"_s,
            u"failed=port %1 is in use by another program: "_s.arg(m_dummyTcpListener.serverPort()),
            u"failed=127.0.0.1:%1 refuses connections (MySQL)"_s.arg(
                m_fixture->plan.connection().port)};
        for (const QString &text : expected)
            QVERIFY2(run.output.contains(text), qPrintable(text + u'\n' + run.output));
        QStringList ids;
        for (const HostCheckMessage &message : parseHostCheckMessages(run.output.toUtf8())) {
            QVERIFY2(!message.id.isEmpty() && !message.text.contains(u'['),
                     qPrintable(message.text));
            ids.append(message.id);
        }
        for (const QString &id : {u"address"_s, u"port"_s, u"connection"_s})
            QVERIFY2(ids.contains(id), qPrintable(id));
    }

    void host_that_cannot_be_reached_takes_one_line_data() { test::addShellRows(); }
    void host_that_cannot_be_reached_takes_one_line()
    {
        m_fixture->plan.nodes[1].roles = Role::Analyzer;
        m_fixture->plan.nodes[1].ip = u"127.0.0.9"_s;
        // Each test of a connection to the other node ends as it does after its time limit.
        replaceProgram(u"timeout"_s, "case $* in *127.0.0.9*) exit 124 ;; esac");
        replaceProgram(u"bash"_s, "case $* in *127.0.0.9*) exit 124 ;; esac");
        const QStringList lines = runCheck().output.split(u'\n').filter(u"127.0.0.9"_s);
        QVERIFY2(lines.size() == 1 && lines.first().count(u", "_s) > 2 &&
                     lines.first().contains("does not respond (other): check the firewall"_L1),
                 qPrintable(lines.join(u'\n')));
    }

    void installed_bundle_reports_the_jars_that_the_node_lacks_data() { test::addShellRows(); }
    void installed_bundle_reports_the_jars_that_the_node_lacks()
    {
        m_fixture->isRunByDasSetup = false;
        m_fixture->plan.databases.registry.name = u"regdb"_s;
        m_fixture->plan.deploymentSync.kind = DeploymentSyncKind::Svn;
        const auto missingJars = [this] {
            QFETCH(const QStringList, shell);
            m_fixture->regenerateBundle();
            m_fixture->run(shell, u"install"_s);
            const QScopedValueRollback installed(m_fixture->bundle, m_fixture->home);
            return m_fixture->run(shell, u"check"_s).output.split(u'\n').filter(u"[jar]"_s);
        };
        QCOMPARE(missingJars().size(), 3);
        const QString components = u"repository/components/"_s;
        BundleScriptFixture::createFile(
            m_fixture->home + u'/' + components + u"dropins/mysql_connector_java_5.1.49.jar"_s, {});
        m_fixture->changes.files.append(
            {components + u"lib/trilead-ssh2.jar"_s, {}, "jar", 0644, true, true, {}});
        const QStringList failures = missingJars();
        QVERIFY2(failures.size() == 1 && failures.first().startsWith("FAILED   svnkit"_L1),
                 qPrintable(failures.join(u'\n')));
    }

    void only_the_hard_limit_of_open_files_counts_data() { test::addShellRows(); }
    void only_the_hard_limit_of_open_files_counts()
    {
        QFETCH(const QStringList, shell);
        QCOMPARE(runCheck().exitCode, 0);
        // The owner runs the script, because root would replace the limits by switching to that
        // user.
        const uid_t owner = QFileInfo(m_fixture->home).ownerId();
        QCOMPARE(QProcess::execute(u"chown"_s,
                                   {u"-R"_s, QString::number(owner), m_fixture->folder.path()}),
                 0);
        const auto setLimits = [owner] {
            const rlimit limits{512, 1000};
            if (::setrlimit(RLIMIT_NOFILE, &limits) != 0 || ::setuid(owner) != 0)
                ::_exit(1);
        };
        const ScriptRun run = m_fixture->run(shell, u"check"_s, {}, {}, setLimits);
        QVERIFY2(run.output.contains("can open only 1000 files"_L1), qPrintable(run.output));
    }

    void suitable_java_in_a_usual_folder_is_used_or_proposed_data() { test::addShellRows(); }
    void suitable_java_in_a_usual_folder_is_used_or_proposed()
    {
        QFETCH(const QStringList, shell);
        if (QProcess::execute(u"unshare"_s, {u"--mount"_s, u"true"_s}) != 0)
            DAS_SKIP_UNPRIVILEGED("no right to mount");
        runCheck("17.0.9");
        const QString opt = m_fixture->folder.filePath(u"opt"_s);
        BundleScriptFixture::createFile(opt + u"/jdk8/bin/java"_s,
                                        "#!/bin/sh\necho 'openjdk version \"1.8.0_292\"' >&2\n",
                                        0755);
        // In its own mount namespace, the script finds only this JDK in the usual folders.
        const auto mountJdk = [source = QFile::encodeName(opt)] {
            if (::unshare(CLONE_NEWNS) != 0 ||
                ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0)
                ::_exit(1);
            ::mount(source.constData(), "/opt", nullptr, MS_BIND, nullptr);
            ::mount("none", "/usr/lib/jvm", "tmpfs", 0, nullptr);
        };
        const ScriptRun deployment = m_fixture->run(shell, u"check"_s, {}, {}, mountJdk);
        QVERIFY2(deployment.exitCode == 1 &&
                     deployment.output.contains("suitable_java=/opt/jdk8"_L1),
                 qPrintable(deployment.output));

        // The sandbox uses that JDK without asking.
        BundleScriptFixture::createFile(m_fixture->home + u"/bin/wso2server.sh"_s,
                                        "echo \"Java in $JAVA_HOME\" >&2; exit 1\n");
        m_fixture->chownInstallationFolder(0);
        VERIFY_RUN(m_fixture->run(shell, u"install"_s), 0, "");
        m_fixture->makeScript = sandboxScript;
        VERIFY_RUN(m_fixture->run(shell, u"start"_s, {}, {}, mountJdk), 3,
                   "error=Java in /opt/jdk8\n");
    }

    void bundle_starts_no_server_after_a_failed_host_check()
    {
        m_fixture->isRunByDasSetup = false;
        m_fixture->addFakeStartScript();
        m_fixture->regenerateBundle();
        VERIFY_RUN(m_fixture->run({u"dash"_s}, u"install"_s), 0, "");
        VERIFY_RUN(m_fixture->run({u"dash"_s}, u"start"_s, {u"--java-home"_s, u"/missing/jdk"_s}),
                   2, "[failed-check]");
        QVERIFY(!QFileInfo::exists(m_fixture->home + u"/started-as"_s));
    }

    void heap_larger_than_the_host_memory_fails_data() { test::addShellRows(); }
    void heap_larger_than_the_host_memory_fails()
    {
        m_fixture->node.heapSize = u"900000g"_s;
        const ScriptRun run = runCheck();
        QCOMPARE(run.exitCode, 1);
        QVERIFY2(run.output.contains(u"failed=the heap size is 921600000 MB, but this host has"_s),
                 qPrintable(run.output));
    }

    void needs_follow_from_the_roles_data() { test::addShellRows(); }
    void needs_follow_from_the_roles()
    {
        replaceProgram(u"df"_s, "echo heading; echo disk 9999999 9999999 3072000 99% /");
        BundleScriptFixture::createFile(
            m_fixture->home + u"/repository/conf/analytics/spark/spark-defaults.conf"_s,
            "# spark.worker.memory 1g\nspark.worker.memory 4000g\n");
        m_fixture->node.roles = Role::Receiver;
        QString output = runCheck().output;
        QVERIFY2(!output.contains("executors"_L1) && !output.contains("roles of this node"_L1),
                 qPrintable(output));
        m_fixture->node.roles = Role::Analyzer | Role::Indexer;
        output = runCheck().output;
        QVERIFY2(
            output.contains("Spark's executors 4096000 MB"_L1) &&
                output.contains("has 3000 MB free, but the roles of this node need 5348 MB"_L1),
            qPrintable(output));
    }

    void subversion_warns_of_a_missing_user_home_directory_data() { test::addShellRows(); }
    void subversion_warns_of_a_missing_user_home_directory()
    {
        replaceProgram(u"getent"_s, "echo wso2:x:999:999::/nonexistent:/bin/sh");
        const QString warning = u"warning=the SVN client needs /nonexistent/.subversion"_s;
        m_fixture->plan.deploymentSync.kind = DeploymentSyncKind::None;
        QVERIFY(!runCheck().output.contains(warning));
        m_fixture->plan.deploymentSync.kind = DeploymentSyncKind::Svn;
        m_fixture->plan.deploymentSync.url = u"svn://127.0.0.1/das"_s;
        QVERIFY(runCheck().output.contains(warning));
    }

    /// The product's start script restricts Java to IPv4, so the server cannot use an IPv6 address.
    void ipv6_only_address_fails_data() { test::addShellRows(); }
    void ipv6_only_address_fails()
    {
        QTcpServer service;
        if (!service.listen(QHostAddress::LocalHostIPv6))
            QSKIP("this machine has no IPv6");
        m_fixture->plan.connection().host = u"::1"_s;
        m_fixture->plan.connection().port = service.serverPort();
        const ScriptRun run = runCheck();
        QCOMPARE(run.exitCode, 1);
        QVERIFY2(run.output.contains(u"(MySQL): its name does not resolve to an IPv4 address"_s),
                 qPrintable(run.output));
    }

    /// The host check runs before the deployment has added the plan's host names to the hosts file,
    /// so it must take the addresses of those names from the plan.
    void planned_host_names_resolve_to_their_planned_addresses_data() { test::addShellRows(); }
    void planned_host_names_resolve_to_their_planned_addresses()
    {
        m_fixture->plan.hosts = {{u"database.invalid"_s, u"127.0.0.1"_s}};
        m_fixture->plan.connection().host = u"database.invalid"_s;
        const ScriptRun runWithoutOptions = runCheck();
        QCOMPARE(runWithoutOptions.exitCode, 1);
        QVERIFY2(runWithoutOptions.output.contains(u"failed=database.invalid does not resolve"_s),
                 qPrintable(runWithoutOptions.output));
        const ScriptRun run = runCheck("1.8.0_292", hostsFileOptions());
        QVERIFY2(run.exitCode == 0, qPrintable(run.output));
        QVERIFY(run.output.contains(
            u"ok=database.invalid:%1 responds (MySQL)\n"_s.arg(m_dummyTcpListener.serverPort())));
    }

    void host_that_cannot_resolve_its_own_name_is_reported_data()
    {
        QTest::addColumn<QStringList>("shell");
        // Only dash is tested, because busybox would use its built-in uname instead of the fake
        // uname that the test puts in PATH.
        QTest::newRow("dash") << QStringList{u"/bin/dash"_s};
    }
    void host_that_cannot_resolve_its_own_name_is_reported()
    {
        replaceProgram(u"uname"_s, "echo own.invalid");
        const QString unresolvedHostNameMessage =
            u"this host cannot resolve its own name: add the line \"127.0.0.1 own.invalid\""_s;
        const ScriptRun analyzer = runCheck();
        QCOMPARE(analyzer.exitCode, 1);
        QVERIFY2(analyzer.output.contains(u"failed="_s + unresolvedHostNameMessage),
                 qPrintable(analyzer.output));
        QCOMPARE(runCheck("1.8.0_292", hostsFileOptions()).exitCode, 0);

        m_fixture->node.roles = Role::Receiver;
        const ScriptRun receiver = runCheck();
        QCOMPARE(receiver.exitCode, 0);
        QVERIFY2(receiver.output.contains(u"warning="_s + unresolvedHostNameMessage),
                 qPrintable(receiver.output));
    }

    void missing_link_passes_unless_its_path_is_taken_data() { test::addShellRows(); }
    void missing_link_passes_unless_its_path_is_taken()
    {
        const QString link = m_fixture->folder.filePath(u"analyzer2/das"_s);
        m_fixture->plan.nodes[1].roles = Role::Analyzer;
        // Give the analyzer an address that differs from that of the checked node, so that the
        // script treats it as a node on another host.
        m_fixture->plan.nodes[1].ip = u"localhost"_s;
        m_fixture->plan.nodes[1].home = link;
        const ScriptRun runWithoutLink = runCheck();
        QVERIFY2(runWithoutLink.exitCode == 0, qPrintable(runWithoutLink.output));

        QVERIFY(QDir().mkpath(link));
        const ScriptRun runWithFolderAtLinkPath = runCheck();
        QVERIFY2(runWithFolderAtLinkPath.output.contains(u"failed=%1 exists, but"_s.arg(link)),
                 qPrintable(runWithFolderAtLinkPath.output));
        QVERIFY(QDir().rmdir(link) && QFile::link(m_fixture->home, link));
        QCOMPARE(runCheck().exitCode, 0);
    }

    void running_server_may_use_its_own_ports_data() { test::addShellRows(); }
    void running_server_may_use_its_own_ports()
    {
        m_fixture->node.port = m_dummyTcpListener.serverPort();
        // The check runs as the owner of the installation folder. Make root the owner, so
        // that the check can list the sockets of the fake server, which runs as root.
        m_fixture->chownInstallationFolder(0);
        {
            // The node's server is running, but another process (this test) listens on its port.
            const test::StandInServer nonListeningServer(m_fixture->home);
            const ScriptRun run = runCheck();
            QCOMPARE(run.exitCode, 1);
            QVERIFY2(run.output.contains(u"failed=port %1 is in use by another program: "_s.arg(
                         m_dummyTcpListener.serverPort())),
                     qPrintable(run.output));
        }
        auto server = std::make_unique<test::StandInServer>(m_fixture->home,
                                                            m_dummyTcpListener.socketDescriptor());
        const ScriptRun run = runCheck();
        QVERIFY2(run.exitCode == 0, qPrintable(run.output));
        QVERIFY(run.output.contains(
            u"the server is running, as process %1\n"_s.arg(server->process())));
        // A PID file can outlive its server, and another process may reuse the PID.
        server.reset();
        const QByteArray testPid = QByteArray::number(QCoreApplication::applicationPid());
        BundleScriptFixture::createFile(m_fixture->home + u"/wso2carbon.pid"_s, testPid + '\n');
        QCOMPARE(runCheck().exitCode, 1);
    }

    void executor_of_the_running_server_may_use_its_ports_data() { test::addShellRows(); }
    void executor_of_the_running_server_may_use_its_ports()
    {
        m_fixture->node.port = findFreePort();
        m_fixture->chownInstallationFolder(0);
        const QString child = u"import socket, sys; s = socket.create_server(('127.0.0.1', %1)); "
                              "print(flush=True); sys.stdin.read()"_s.arg(m_fixture->node.port);
        QProcess server;
        server.start(u"sh"_s, {u"-c"_s, u"python3 -c \"$0\"; exit"_s, child,
                               u"-Dcarbon.home="_s + m_fixture->home,
                               QString::fromLatin1(test::StandInServer::kServerClass)});
        QVERIFY(server.waitForReadyRead());
        const ScriptRun run = runCheck();
        server.closeWriteChannel();
        QVERIFY(server.waitForFinished());
        QVERIFY2(run.exitCode == 0, qPrintable(run.output));
    }

    void start_ignores_a_stale_pid_file_but_not_a_running_server_data() { test::addShellRows(); }
    void start_ignores_a_stale_pid_file_but_not_a_running_server()
    {
        QFETCH(const QStringList, shell);
        m_fixture->plan.nodes[1].port = m_dummyTcpListener.serverPort();
        m_fixture->regenerateBundle();
        m_fixture->addFakeStartScript();
        const QByteArray testPid = QByteArray::number(QCoreApplication::applicationPid());
        BundleScriptFixture::createFile(m_fixture->home + u"/wso2carbon.pid"_s, testPid + '\n');
        m_fixture->chownInstallationFolder(0);
        const ScriptRun start = m_fixture->run(shell, u"start"_s);
        QVERIFY2(start.exitCode == 0, qPrintable(start.output));
        QVERIFY(QFile::remove(m_fixture->home + u"/started-as"_s));

        const test::StandInServer server(m_fixture->home);
        const ScriptRun secondStart = m_fixture->run(shell, u"start"_s);
        QCOMPARE(secondStart.exitCode, 0);
        QCOMPARE(secondStart.output, QString());
        QVERIFY(!QFileInfo::exists(m_fixture->home + u"/started-as"_s));
    }

    void stop_ends_every_server_of_the_folder_data() { test::addShellRows(); }
    void stop_ends_every_server_of_the_folder()
    {
        QFETCH(const QStringList, shell);
        m_fixture->chownInstallationFolder(0);
        const test::StandInServer first(m_fixture->home);
        const test::StandInServer second(m_fixture->home);
        QCOMPARE(m_fixture->run(shell, u"stop"_s).exitCode, 0);
        for (const qint64 process : {first.process(), second.process()})
            QCOMPARE(readFile(u"/proc/%1/cmdline"_s.arg(process)).value_or(QByteArray()),
                     QByteArray());
    }

    void process_of_another_user_cannot_pose_as_the_server()
    {
        const test::StandInServer impostor(m_fixture->home);
        QVERIFY(QFile::remove(m_fixture->home + u"/wso2carbon.pid"_s));
        const ScriptRun status = m_fixture->run({u"dash"_s}, u"inspect"_s);
        QVERIFY2(status.output.split(u'\n').contains("server="_L1), qPrintable(status.output));
    }

    /// Two servers that fill the empty user database at the same time break each other's start.
    void bundle_refuses_a_first_start_before_that_of_the_first_node()
    {
        m_fixture->isRunByDasSetup = false;
        m_fixture->addFakeStartScript();
        m_fixture->regenerateBundle();
        VERIFY_RUN(m_fixture->run({u"dash"_s}, u"install"_s), 0, "");
        VERIFY_RUN(m_fixture->run({u"dash"_s}, u"start"_s), 2, "[start-order]");
        QVERIFY(!QFileInfo::exists(m_fixture->home + u"/started-as"_s));
    }

    /// The host check must accept a missing installation folder if the deployment that follows will
    /// create it.
    void home_that_the_deployment_creates_may_be_missing_data() { test::addShellRows(); }
    void home_that_the_deployment_creates_may_be_missing()
    {
        m_fixture->home = m_fixture->folder.filePath(u"none"_s);
        const ScriptRun run = runCheck();
        QVERIFY2(run.exitCode == 0, qPrintable(run.output));
    }

    /// When SSH starts bash, bash reads .bashrc even if it only runs a command.
    void bashrc_of_the_user_is_ignored_data() { test::addShellRows(); }
    void bashrc_of_the_user_is_ignored()
    {
        BundleScriptFixture::createFile(m_fixture->folder.filePath(u".bashrc"_s), "exit 1\n");
        const QByteArray home = qgetenv("HOME");
        const auto restoreEnvironment = qScopeGuard([&home] {
            qputenv("HOME", home);
            qunsetenv("SSH_CLIENT");
            qunsetenv("SHLVL");
        });
        qputenv("HOME", m_fixture->folder.path().toLocal8Bit());
        qputenv("SSH_CLIENT", "192.0.2.1 1 22");
        qputenv("SHLVL", "0");
        const ScriptRun run = runCheck();
        QVERIFY2(run.exitCode == 0, qPrintable(run.output));
    }
};

const test::Registration<TestCheckScript> registration;

} // namespace das::tst_checkscript

#include "tst_checkscript.moc"
