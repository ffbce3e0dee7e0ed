#include "support/bundlescriptfixture.h"
#include "support/standinserver.h"

#include <QScopeGuard>
#include <QTcpServer>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

using test::BundleScriptFixture;
using test::ScriptRun;

/// Runs "node.sh check" and "node.sh start" on this computer, where the plan's services are ports
/// of 127.0.0.1.
class TestCheckScript : public QObject {
    Q_OBJECT

    std::unique_ptr<BundleScriptFixture> m;
    QTcpServer m_service;

    ScriptRun check(const QByteArray &javaVersion = "1.8.0_292",
                    const QStringList &options = {}) const
    {
        QFETCH(const QStringList, shell);
        m->regenerateBundle();
        const QString java = m->folder.filePath(u"jdk"_s);
        BundleScriptFixture::createFile(
            java + u"/bin/java"_s,
            "#!/bin/sh\necho 'openjdk version \"" + javaVersion + "\"' >&2\n", 0755);
        qputenv("JAVA_HOME", java.toLocal8Bit());
        return m->run(shell, u"check"_s, options);
    }

    /// Returns the options with which a deployment announces that it will write the hosts file.
    QStringList hostsFileOptions() const
    {
        const QString file = m->folder.filePath(u"hosts"_s);
        BundleScriptFixture::createFile(file, {});
        return {u"--for-deployment"_s, u"--hosts-file"_s, file};
    }

    /// A port of this machine on which nobody listens.
    static int findFreePort()
    {
        QTcpServer server;
        return server.listen(QHostAddress::LocalHost) ? server.serverPort() : 0;
    }

    static void shells()
    {
        QTest::addColumn<QStringList>("shell");
        QTest::newRow("dash") << QStringList{u"/bin/dash"_s};
        QTest::newRow("busybox sh") << QStringList{u"busybox"_s, u"sh"_s};
    }

private slots:
    void init()
    {
        m = std::make_unique<BundleScriptFixture>();
        QVERIFY(m_service.isListening() || m_service.listen(QHostAddress::LocalHost));
        m->node.ip = u"127.0.0.1"_s;
        m->node.port = findFreePort();
        m->plan.connection().host = u"127.0.0.1"_s;
        m->plan.connection().port = m_service.serverPort();
        m->plan.hosts = {{u"localhost"_s, u"127.0.0.1"_s}};
        NodePlan other;
        other.id = u"other"_s;
        other.roles = Role::Receiver;
        other.ip = u"127.0.0.1"_s;
        other.port = findFreePort();
        m->plan.nodes = {m->node, other};
    }

    void ready_host_passes_data() { shells(); }
    void ready_host_passes()
    {
        const ScriptRun run = check();
        QVERIFY2(run.exitCode == 0, qPrintable(run.output));
        QVERIFY(run.output.contains(u"ok       Java 1.8.0_292\n"_s));
        QVERIFY(run.output.contains(u"ok       this host has the address 127.0.0.1\n"_s));
        QVERIFY(run.output.contains(
            u"ok       127.0.0.1:%1 responds (MySQL)\n"_s.arg(m_service.serverPort())));
        // Its server does not run yet.
        QVERIFY(run.output.contains(
            u"ok       127.0.0.1:%1 can be reached (other: "_s.arg(m->plan.nodes[1].port)));
    }

    void new_folder_that_would_belong_to_root_gets_a_warning_data() { shells(); }
    void new_folder_that_would_belong_to_root_gets_a_warning()
    {
        const QString warning = u"so the server will run as root"_s;
        const QStringList options{u"--for-deployment"_s};
        QVERIFY(!check("1.8.0_292", options).output.contains(warning));
        m->home = m->folder.filePath(u"new/das"_s);
        const ScriptRun run = check("1.8.0_292", options);
        QVERIFY2(run.output.contains(warning), qPrintable(run.output));
        QVERIFY(!check("1.8.0_292", options + QStringList{u"--owner"_s, u"daemon"_s})
                     .output.contains(warning));
    }

    void database_server_from_a_url_is_checked_data() { shells(); }
    void database_server_from_a_url_is_checked()
    {
        const int port = findFreePort();
        m->plan.databases.metrics.url = u"jdbc:postgresql://127.0.0.1:%1/metrics"_s.arg(port);
        const ScriptRun run = check();
        QVERIFY2(run.output.contains(
                     u"failed   127.0.0.1:%1 refuses connections (PostgreSQL)"_s.arg(port)),
                 qPrintable(run.output));
    }

    void each_missing_requirement_is_reported_data() { shells(); }
    void each_missing_requirement_is_reported()
    {
        m->plan.hosts = {{u"localhost"_s, u"192.0.2.7"_s}};
        m->plan.connection().port = findFreePort();
        m->node.ip = u"192.0.2.1"_s;
        m->node.port = m_service.serverPort();
        const ScriptRun run = check("17.0.9");
        QCOMPARE(run.exitCode, 1);
        const QStringList expected{
            u"java is version 17.0.9, but the server needs 1.7 or 1.8"_s,
            u"failed   this host does not have the address 192.0.2.1"_s,
            u"failed   port %1 is taken by another program: "_s.arg(m_service.serverPort()),
            u"failed   127.0.0.1:%1 refuses connections (MySQL)"_s.arg(m->plan.connection().port)};
        for (const QString &text : expected)
            QVERIFY2(run.output.contains(text), qPrintable(text + u'\n' + run.output));
    }

    void heap_larger_than_the_host_memory_fails_data() { shells(); }
    void heap_larger_than_the_host_memory_fails()
    {
        m->node.heapSize = u"900000g"_s;
        const ScriptRun run = check();
        QCOMPARE(run.exitCode, 1);
        QVERIFY2(
            run.output.contains(u"failed   the heap size is 921600000 MB, but this host has"_s),
            qPrintable(run.output));
    }

    void subversion_warns_of_a_missing_user_home_directory_data() { shells(); }
    void subversion_warns_of_a_missing_user_home_directory()
    {
        const QByteArray path = qgetenv("PATH");
        const auto restore = qScopeGuard([&path] { qputenv("PATH", path); });
        BundleScriptFixture::createFile(m->folder.filePath(u"tools/getent"_s),
                                        "#!/bin/sh\necho wso2:x:999:999::/nonexistent:/bin/sh\n",
                                        0755);
        qputenv("PATH", m->folder.filePath(u"tools:"_s).toLocal8Bit() + path);
        const QString warning = u"warning  the SVN client needs /nonexistent/.subversion"_s;
        m->plan.deploymentSync.kind = SyncKind::None;
        QVERIFY(!check().output.contains(warning));
        m->plan.deploymentSync.kind = SyncKind::Svn;
        QVERIFY(check().output.contains(warning));
    }

    /// The launcher starts Java with IPv4 only.
    void ipv6_only_address_fails_data() { shells(); }
    void ipv6_only_address_fails()
    {
        QTcpServer service;
        if (!service.listen(QHostAddress::LocalHostIPv6))
            QSKIP("this machine has no IPv6");
        m->plan.connection().host = u"::1"_s;
        m->plan.connection().port = service.serverPort();
        const ScriptRun run = check();
        QCOMPARE(run.exitCode, 1);
        QVERIFY2(run.output.contains(u"(MySQL): its name does not resolve to an IPv4 address"_s),
                 qPrintable(run.output));
    }

    /// A deployment writes them later.
    void planned_host_names_resolve_to_their_planned_addresses_data() { shells(); }
    void planned_host_names_resolve_to_their_planned_addresses()
    {
        m->plan.hosts = {{u"database.invalid"_s, u"127.0.0.1"_s}};
        m->plan.connection().host = u"database.invalid"_s;
        const ScriptRun before = check();
        QCOMPARE(before.exitCode, 1);
        QVERIFY2(before.output.contains(u"failed   database.invalid does not resolve"_s),
                 qPrintable(before.output));
        const ScriptRun run = check("1.8.0_292", hostsFileOptions());
        QVERIFY2(run.exitCode == 0, qPrintable(run.output));
        QVERIFY(run.output.contains(
            u"ok       database.invalid:%1 responds (MySQL)\n"_s.arg(m_service.serverPort())));
    }

    void host_that_cannot_resolve_its_own_name_is_reported_data()
    {
        QTest::addColumn<QStringList>("shell");
        QTest::newRow("dash") << QStringList{u"/bin/dash"_s}; // busybox runs its own uname
    }
    void host_that_cannot_resolve_its_own_name_is_reported()
    {
        const QByteArray path = qgetenv("PATH");
        const auto restore = qScopeGuard([&path] { qputenv("PATH", path); });
        BundleScriptFixture::createFile(m->folder.filePath(u"tools/uname"_s),
                                        "#!/bin/sh\necho own.invalid\n", 0755);
        qputenv("PATH", m->folder.filePath(u"tools:"_s).toLocal8Bit() + path);
        const QString advice =
            u"this host cannot resolve its own name: add the line \"127.0.0.1 own.invalid\""_s;
        const ScriptRun analyzer = check();
        QCOMPARE(analyzer.exitCode, 1);
        QVERIFY2(analyzer.output.contains(u"failed   "_s + advice), qPrintable(analyzer.output));
        QCOMPARE(check("1.8.0_292", hostsFileOptions()).exitCode, 0);

        m->node.roles = Role::Receiver;
        const ScriptRun receiver = check();
        QCOMPARE(receiver.exitCode, 0);
        QVERIFY2(receiver.output.contains(u"warning  "_s + advice), qPrintable(receiver.output));
    }

    void missing_link_fails_unless_the_deployment_creates_it_data() { shells(); }
    void missing_link_fails_unless_the_deployment_creates_it()
    {
        const QString link = m->folder.filePath(u"analyzer2/das"_s);
        m->plan.nodes[1].roles = Role::Analyzer;
        m->plan.nodes[1].ip = u"localhost"_s; // It differs from the address of this node.
        m->plan.nodes[1].home = link;
        const ScriptRun missing = check();
        QCOMPARE(missing.exitCode, 1);
        QVERIFY2(missing.output.contains(u"failed   Spark needs the symbolic link "_s + link),
                 qPrintable(missing.output));
        const ScriptRun planned = check("1.8.0_292", {u"--for-deployment"_s});
        QVERIFY2(planned.exitCode == 0, qPrintable(planned.output));

        QVERIFY(QDir().mkpath(link));
        const ScriptRun blocked = check("1.8.0_292", {u"--for-deployment"_s});
        QVERIFY2(blocked.output.contains(u"failed   %1 exists, but"_s.arg(link)),
                 qPrintable(blocked.output));
        QVERIFY(QDir().rmdir(link) && QFile::link(m->home, link));
        QCOMPARE(check().exitCode, 0);
    }

    void running_server_may_use_its_own_ports_data() { shells(); }
    void running_server_may_use_its_own_ports()
    {
        m->node.port = m_service.serverPort();
        m->chownInstallationFolder(0); // Only the server's user can see its sockets.
        {
            const test::StandInServer other(m->home); // started without it
            const ScriptRun run = check();
            QCOMPARE(run.exitCode, 1);
            QVERIFY2(run.output.contains(u"failed   port %1 is taken by another program: "_s.arg(
                         m_service.serverPort())),
                     qPrintable(run.output));
        }
        const test::StandInServer server(m->home, m_service.socketDescriptor());
        const ScriptRun run = check();
        QVERIFY2(run.exitCode == 0, qPrintable(run.output));
        QVERIFY(run.output.contains(u"the server runs, as process %1\n"_s.arg(server.process())));
        // The file outlives it, and another process may get its number.
        const QByteArray own = QByteArray::number(QCoreApplication::applicationPid());
        BundleScriptFixture::createFile(m->home + u"/wso2carbon.pid"_s, own + '\n');
        QCOMPARE(check().exitCode, 1);
    }

    void start_ignores_a_stale_pid_file_but_not_a_running_server_data() { shells(); }
    void start_ignores_a_stale_pid_file_but_not_a_running_server()
    {
        QFETCH(const QStringList, shell);
        m->plan.nodes[1].port = m_service.serverPort();
        m->regenerateBundle();
        m->addServerLauncher();
        const QByteArray own = QByteArray::number(QCoreApplication::applicationPid());
        BundleScriptFixture::createFile(m->home + u"/wso2carbon.pid"_s, own + '\n');
        m->chownInstallationFolder(0);
        const ScriptRun start = m->run(shell, u"start"_s);
        QVERIFY2(start.exitCode == 0, qPrintable(start.output));
        QVERIFY(QFile::remove(m->home + u"/started-as"_s));

        const test::StandInServer server(m->home);
        const ScriptRun again = m->run(shell, u"start"_s);
        QCOMPARE(again.exitCode, 0);
        QCOMPARE(again.output, u"receiver's 1 is running.\n"_s);
        QVERIFY(!QFileInfo::exists(m->home + u"/started-as"_s));
    }

    /// Two that fill an empty user database at the same time get in each other's way.
    void very_first_start_waits_for_the_first_node()
    {
        QTcpServer first;
        QVERIFY(first.listen(QHostAddress::LocalHost));
        m->plan.nodes[1].port = first.serverPort();
        first.close();
        m->regenerateBundle();
        m->addServerLauncher();
        m->chownInstallationFolder(0);
        QProcess start;
        start.start(u"sh"_s, m->arguments(u"start"_s));
        QVERIFY(start.waitForReadyRead());
        QVERIFY2(start.readAll().contains("for the first node"), "it did not wait");
        QVERIFY(first.listen(QHostAddress::LocalHost, quint16(m->plan.nodes[1].port)));
        QVERIFY(start.waitForFinished());
        QCOMPARE(start.readAll(), QByteArray("receiver's 1 is running.\n"));
    }

    /// Their installation folder is made by the deployment.
    void home_that_the_deployment_creates_may_be_missing_data() { shells(); }
    void home_that_the_deployment_creates_may_be_missing()
    {
        m->home = m->folder.filePath(u"none"_s);
        const ScriptRun before = check();
        QVERIFY2(before.output.contains(u"does not contain the product"_s),
                 qPrintable(before.output));
        const ScriptRun run = check("1.8.0_292", {u"--for-deployment"_s});
        QVERIFY2(run.exitCode == 0, qPrintable(run.output));
    }

    /// A bash that SSH has started reads it, whatever it is started for.
    void bashrc_of_the_user_is_ignored_data() { shells(); }
    void bashrc_of_the_user_is_ignored()
    {
        BundleScriptFixture::createFile(m->folder.filePath(u".bashrc"_s), "exit 1\n");
        const QByteArray home = qgetenv("HOME");
        const auto restore = qScopeGuard([&home] {
            qputenv("HOME", home);
            qunsetenv("SSH_CLIENT");
            qunsetenv("SHLVL");
        });
        qputenv("HOME", m->folder.path().toLocal8Bit());
        qputenv("SSH_CLIENT", "192.0.2.1 1 22");
        qputenv("SHLVL", "0");
        const ScriptRun run = check();
        QVERIFY2(run.exitCode == 0, qPrintable(run.output));
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestCheckScript)
#include "tst_checkscript.moc"
