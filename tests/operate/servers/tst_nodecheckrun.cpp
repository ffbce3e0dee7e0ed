#include "base/plan/planjson.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/faultserver.h"
#include "support/networksandbox.h"
#include "support/postgresprocess.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/sshcluster.h"
#include "support/testmain.h"

#include <QDir>
#include <QScopeGuard>
#include <QStandardPaths>
#include <QTcpServer>
#include <QTest>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_nodecheckrun {

/// Tests `das-setup deploy --check`, which verifies the host key and lets a script check whether
/// the node is ready, without changing it. The node runs on this computer.
class TestNodeCheckRun : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    test::SshCluster m_cluster;
    QTcpServer m_fakeDatabaseListener;

    test::CliRun runNodeCheck(const QStringList &extraArguments = {}) const
    {
        return test::runCliCommand(
            QStringList{u"deploy"_s, m_cluster.path(u"cluster.dasplan"_s), u"--check"_s} +
            extraArguments);
    }

    /// Writes settings with SSH's default behaviour, which asks before it trusts a new host key.
    void writeSshSettings() const
    {
        m_cluster.createFile(u"ssh_config"_s,
                             "UserKnownHostsFile " + m_cluster.path(u"known"_s).toUtf8() +
                                 "\nGlobalKnownHostsFile none\nHostName 127.0.0.1\nPort " +
                                 QByteArray::number(m_cluster.servers.front().port()) + '\n');
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("sshd");
        if (::geteuid() != 0 && !qEnvironmentVariableIsSet("DAS_REQUIRE_SERVERS"))
            QSKIP("only root can start the SSH hosts");
        if (!m_network.enterNamespaces() || !test::NetworkSandbox::addLoopbackAddress("10.0.0.1"))
            DAS_SKIP_UNPRIVILEGED("no network of its own may be made here");
        m_cluster.start({u"receiver1"_s});
        ClusterPlan &plan = m_cluster.plan;
        plan.nodes.first().roles =
            Role::Receiver | Role::Analyzer | Role::Indexer | Role::Dashboard;
        plan.nodes.first().ip = u"10.0.0.1"_s;
        plan.pattern = Pattern::Custom;
        plan.hosts.clear();
        plan.eventStore.kind = EventStoreKind::Database;
        plan.databases.eventStore.name = u"events"_s;
        plan.deploymentSync.kind = DeploymentSyncKind::None;
        plan.connection().host = u"127.0.0.1"_s;
        plan.connection().port = test::findFreePort();
        m_cluster.createFile(u"cluster.dasplan"_s, planToJson(plan));
        m_cluster.useSshConfiguration();
        writeSshSettings();
    }

    void host_is_trusted_checked_and_refused_with_another_key()
    {
        DAS_RUN_STEP(new_host_key_is_shown_and_trusted_only_on_request());
        DAS_RUN_STEP(node_reports_its_missing_requirements());
        DAS_RUN_STEP(node_signs_in_with_its_own_java());
        DAS_RUN_STEP(changed_key_is_never_trusted());
    }

private:
    // The steps of the scenario, in order.

    void new_host_key_is_shown_and_trusted_only_on_request()
    {
        const test::CliRun untrustedKeyRun = runNodeCheck();
        QVERIFY2(untrustedKeyRun.exitCode == ExitIssuesFound, untrustedKeyRun.err.constData());
        QVERIFY2(untrustedKeyRun.err.contains("new key      10.0.0.1  SHA256:"),
                 untrustedKeyRun.err.constData());
        QVERIFY(!QFile::exists(m_cluster.path(u"known"_s)));
        const test::CliRun trustedKeyRun = runNodeCheck({u"--new-keys"_s});
        QVERIFY2(trustedKeyRun.out.contains("receiver1"), trustedKeyRun.err.constData());
        QVERIFY(readFile(m_cluster.path(u"known"_s))->startsWith("[127.0.0.1]:"));
        QVERIFY(!runNodeCheck().err.contains("new key"));
    }

    void node_reports_its_missing_requirements()
    {
        const test::CliRun missingDatabaseRun = runNodeCheck();
        QCOMPARE(missingDatabaseRun.exitCode, int(ExitIssuesFound));
        const QByteArray port = QByteArray::number(m_cluster.plan.connection().port);
        QVERIFY2(missingDatabaseRun.out.contains("failed       receiver1  127.0.0.1:" + port +
                                                 " refuses connections (MySQL)"),
                 (missingDatabaseRun.out + missingDatabaseRun.err).constData());
        QVERIFY(m_fakeDatabaseListener.listen(QHostAddress::LocalHost, quint16(port.toInt())));
        const test::CliRun passingCheckRun = runNodeCheck();
        QVERIFY2(passingCheckRun.exitCode == ExitDone,
                 (passingCheckRun.out + passingCheckRun.err).constData());
        QVERIFY2(passingCheckRun.out.contains("Java 1.8."), passingCheckRun.out.constData());
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
    }

    void node_signs_in_with_its_own_java()
    {
        DAS_NEEDS_PROGRAM("java");
        const QString jar = u"/usr/share/java/postgresql.jar"_s;
        if (!QFile::exists(jar) || !test::PostgresProcess::isInstalled())
            DAS_SKIP_MISSING_DEPENDENCY("PostgreSQL or its JDBC driver is not installed");
        test::PostgresProcess server;
        QVERIFY2(server.start({}), server.output().constData());
        QVERIFY(!server.run({u"CREATE ROLE das LOGIN PASSWORD 'right, one'"_s}).isEmpty());
        ClusterPlan plan = m_cluster.plan;
        server.configurePlan(plan, u"das"_s);
        plan.connection().driverJar = jar;
        plan.cluster.javaHome = m_cluster.path(u"zoned-java"_s);
        m_cluster.createFile(u"cluster.dasplan"_s, planToJson(plan));
        const auto restorePlan = qScopeGuard([this] {
            qunsetenv(kDatabasePasswordVariable);
            m_cluster.createFile(u"cluster.dasplan"_s, planToJson(m_cluster.plan));
        });
        // The installed Java plays Java 8 on a host with the time zone `zone`.
        const auto checkInZone = [this](const QByteArray &zone) {
            m_cluster.createFile(
                u"zoned-java/bin/java"_s,
                "#!/bin/sh\n[ \"$1\" != -version ] || exec echo 'java version \"1.8.0\"'\nexec " +
                    QStandardPaths::findExecutable(u"java"_s).toUtf8() +
                    " -Duser.timezone=" + zone + " \"$@\"\n");
            QFile::setPermissions(m_cluster.path(u"zoned-java/bin/java"_s),
                                  QFile::Permissions(0x7755));
            const test::CliRun run = runNodeCheck();
            return QByteArray(run.err + run.out + "exit code " + QByteArray::number(run.exitCode));
        };

        QByteArray output = checkInZone("UTC");
        QVERIFY2(output.contains("sign-in to the database not tested"), output.constData());
        qputenv(kDatabasePasswordVariable, "right, one");
        output = checkInZone("UTC"); // The databases do not exist yet.
        QVERIFY2(output.contains("signs in to the database") && output.endsWith("exit code 0"),
                 output.constData());
        output = checkInZone("ACT"); // Java knows this name, but PostgreSQL does not.
        QVERIFY2(output.contains("\"TimeZone\": \"ACT\"") && output.contains("tzdata-legacy") &&
                     output.endsWith("exit code 1"),
                 output.constData());
        qputenv(kDatabasePasswordVariable, "wrong-one");
        output = checkInZone("UTC");
        QVERIFY2(output.contains("password authentication failed") && !output.contains("wrong-one"),
                 output.constData());
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());

        // Without a jar in the plan, a node signs in with its own.
        qputenv(kDatabasePasswordVariable, "right, one");
        plan.connection().driverJar.clear();
        m_cluster.createFile(u"cluster.dasplan"_s, planToJson(plan));
        const QString components = plan.nodes.first().home + u"/repository/components"_s;
        QVERIFY(!QFile::exists(components) && QDir().mkpath(components + u"/lib"_s));
        const auto removeDriver = qScopeGuard([&] { QDir(components).removeRecursively(); });
        QVERIFY(QFile::copy(jar, components + u"/lib/postgresql.jar"_s));
        output = checkInZone("UTC");
        QVERIFY2(output.contains("signs in to the database"), output.constData());
    }

    void changed_key_is_never_trusted()
    {
        test::SshServer &serverWithNewKey = *m_cluster.servers.emplace(m_cluster.servers.begin());
        QVERIFY2(serverWithNewKey.start(m_cluster.path(u"key.pub"_s)),
                 serverWithNewKey.output().constData());
        QByteArray knownHosts = readFile(m_cluster.path(u"known"_s)).value();
        knownHosts.replace(0, knownHosts.indexOf(' '),
                           "[127.0.0.1]:" + QByteArray::number(serverWithNewKey.port()));
        m_cluster.createFile(u"known"_s, knownHosts);
        writeSshSettings();
        const test::CliRun refusedRun = runNodeCheck({u"--new-keys"_s});
        QCOMPARE(refusedRun.exitCode, int(ExitIssuesFound));
        QVERIFY2(refusedRun.out.contains("The host key has changed"), refusedRun.out.constData());
        QCOMPARE(readFile(m_cluster.path(u"known"_s)).value(), knownHosts);
    }
};

const test::Registration<TestNodeCheckRun> registration;

} // namespace das::tst_nodecheckrun

#include "tst_nodecheckrun.moc"
