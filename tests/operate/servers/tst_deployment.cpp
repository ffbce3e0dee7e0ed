#include "base/pack/packsource.h"
#include "base/pack/unpack.h"
#include "base/plan/planjson.h"
#include "base/plan/secrets.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "operate/rollout/deployonhosts.h"
#include "operate/status/hostclient.h"
#include "setup/change/planapplier.h"
#include "support/clirun.h"
#include "support/mariadbserver.h"
#include "support/networksandbox.h"
#include "support/packzip.h"
#include "support/programs.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/scenario.h"
#include "support/sshcluster.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDir>
#include <QProcess>
#include <QTest>

#include <algorithm>
#include <csignal>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_deployment {

/// Deploys the sample cluster with das-setup. Each node has its own SSH server on this computer.
class TestDeployment : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    test::SshCluster m_cluster;
    test::MariaDbServer m_mysql;
    QTemporaryDir m_temporaryFolder;

    test::CliRun runCommand(const QStringList &extraArguments = {},
                            const QString &command = u"deploy"_s) const
    {
        const auto restoreTmpdir = qScopeGuard(
            [previousTmpdir = qgetenv("TMPDIR")] { qputenv("TMPDIR", previousTmpdir); });
        qputenv("TMPDIR", m_temporaryFolder.path().toUtf8());
        return test::runCliCommand(QStringList{command, m_cluster.path(u"cluster.dasplan"_s)} +
                                   extraArguments);
    }

    /// Verifies that the output of `run` contains no password, and that no temporary file remains.
    void verifyNoLeakedPasswordOrTempFile(const test::CliRun &run) const
    {
        QVERIFY2(!(run.out + run.err).contains("-Passw0rd"), run.err.constData());
        QCOMPARE(QDir(m_temporaryFolder.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 QStringList());
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("sshd");
        DAS_NEEDS_PROGRAM("mariadbd");
        if (::geteuid() != 0 && !qEnvironmentVariableIsSet("DAS_REQUIRE_SERVERS"))
            QSKIP("only root can start the SSH hosts");
        if (!m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("no network of its own may be made here");
        m_network.writeHostsFile("127.0.0.1 localhost database svn.example.com\n");
        m_cluster.start(
            {u"receiver1"_s, u"receiver2"_s, u"analyzer1"_s, u"indexer1"_s, u"dashboard"_s});
        test::giveNodesDistinctPorts(m_cluster.plan);
        QVERIFY(test::makePackZip(m_cluster.path(m_cluster.plan.source), {u"--scripts"_s}));
        // The other tests over SSH use a zip, so this one uses an unpacked product pack.
        QVERIFY_OK(unpackPack(m_cluster.path(m_cluster.plan.source), m_cluster.path(u"pack"_s)));
        m_cluster.plan.source = u"pack"_s;
        QVERIFY2(m_mysql.start(), m_mysql.output().constData());
        m_mysql.configurePlan(m_cluster.plan, u"das"_s);
        // All nodes reach the database server under this host name.
        m_cluster.plan.connection().host = u"database"_s;
        // Make the deployment unpack the product for all nodes except receiver2, by deleting their
        // installation folders. For the last node, it must create the parent folder too.
        for (const NodePlan &node : std::as_const(m_cluster.plan.nodes))
            QVERIFY(node.id == u"receiver2"_s || QDir(node.home).removeRecursively());
        m_cluster.plan.nodes.last().home = m_cluster.path(u"homes/new/dashboard"_s);
        m_cluster.createFile(u"cluster.dasplan"_s, planToJson(m_cluster.plan));
        m_cluster.snapshotHomes();
        m_cluster.enablePreDeploymentChecks();
        m_cluster.useSshConfiguration();
        qputenv(kDatabasePasswordVariable, "mysql-{{ &<\"'\\ -Passw0rd");
        qputenv(kSvnPasswordVariable, "svn-$x €{% -Passw0rd");
    }

    void deployment_is_resumed_after_each_failure_and_undone()
    {
        DAS_RUN_STEP(unreachable_host_leaves_every_host_unchanged());
        DAS_RUN_STEP(failed_database_creation_prevents_every_server_start());
        DAS_RUN_STEP(killing_the_program_ends_the_run_and_removes_its_passwords());
        DAS_RUN_STEP(stop_takes_effect_after_the_current_server_start());
        DAS_RUN_STEP(server_in_its_own_cluster_does_not_count_as_joined());
        DAS_RUN_STEP(failed_start_reports_the_reason());
        DAS_RUN_STEP(next_run_resumes_after_the_failure());
        DAS_RUN_STEP(undo_restores_every_byte());
    }

private:
    // The steps of the scenario, in order.

    void unreachable_host_leaves_every_host_unchanged()
    {
        const auto unreachableServer = std::next(m_cluster.servers.begin());
        m_cluster.servers.erase(unreachableServer);
        m_cluster.servers.emplace(std::next(m_cluster.servers.begin()));
        const test::CliRun refusedRun = runCommand();
        QCOMPARE(refusedRun.exitCode, int(ExitIssuesFound));
        QVERIFY2(refusedRun.out.contains("failed       receiver2  "), refusedRun.out.constData());
        QVERIFY2(refusedRun.out.contains("refused"), refusedRun.out.constData());
        QVERIFY2(refusedRun.out.contains("checked      receiver1"), refusedRun.out.constData());
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
        verifyNoLeakedPasswordOrTempFile(refusedRun);
        m_cluster.startServer(*std::next(m_cluster.servers.begin()), u"receiver2"_s);
        m_cluster.writeSshConfiguration();
    }

    /// The plan's database user does not exist yet, so the sign-in fails.
    void failed_database_creation_prevents_every_server_start()
    {
        const test::CliRun refusedRun = runCommand();
        QCOMPARE(refusedRun.exitCode, int(ExitIssuesFound));
        QVERIFY2(refusedRun.out.contains("failed       receiver1  "), refusedRun.out.constData());
        QVERIFY2(refusedRun.out.contains("Access denied for das"), refusedRun.out.constData());
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
        QCOMPARE(m_cluster.java.startedServerFolders(), QStringList());
        verifyNoLeakedPasswordOrTempFile(refusedRun);
        QVERIFY(m_mysql.execute({u"CREATE USER 'das'@'127.0.0.1' IDENTIFIED BY "
                                 "'mysql-{{ &<\"\\'\\\\ -Passw0rd'"_s,
                                 u"GRANT ALL PRIVILEGES ON *.* TO 'das'@'127.0.0.1'"_s}));
    }

    void killing_the_program_ends_the_run_and_removes_its_passwords()
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"TMPDIR"_s, m_temporaryFolder.path());
        QProcess program;
        program.setProcessEnvironment(environment);
        program.setProcessChannelMode(QProcess::MergedChannels);
        program.start(test::cliProgram(), {u"deploy"_s, m_cluster.path(u"cluster.dasplan"_s)});
        QByteArray out;
        while (!out.contains("configured") && program.waitForReadyRead(60'000))
            out += program.readAll();
        // The temporary folder of the deployment can contain the SSH password.
        const QDir temporaryFolder(m_temporaryFolder.path());
        QVERIFY2(!temporaryFolder.isEmpty(), out.constData());
        program.kill();
        QVERIFY(program.waitForFinished());
        QTRY_VERIFY_WITH_TIMEOUT(temporaryFolder.isEmpty(), 120'000);
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
    }

    void stop_takes_effect_after_the_current_server_start()
    {
        const DeploymentInput input{m_cluster.plan, secretsFromEnvironment(),
                                    m_cluster.path(u"sample/wso2das-3.0.0-sample.zip"_s),
                                    profileById(m_cluster.plan.product)};
        bool hasServerStartBegun = false;
        const Result<RolloutResult> result = deployOnHosts(
            input, {}, {.access = sshAccessFromPlan(m_cluster.plan), .createsDatabases = false},
            {.reportProgress =
                 [&hasServerStartBegun](const QList<NodeProgress> &nodes) {
                     hasServerStartBegun |= nodes.first().activity.startsWith("starts"_L1);
                 },
             .stopRequest =
                 [&hasServerStartBegun] {
                     return hasServerStartBegun ? StopRequest::AfterStep : StopRequest::None;
                 }});
        QVERIFY_OK(result);
        QCOMPARE(result->status, DeploymentResult::Status::Stopped);
        QVERIFY(std::ranges::none_of(result->nodes, &NodeProgress::isBusy));
        QCOMPARE(result->nodes.first().step, DeploymentStep::Starting);
        QCOMPARE(result->nodes.last().step, DeploymentStep::Configured);
        QCOMPARE(m_cluster.java.runningServerCount(), 1);
    }

    void server_in_its_own_cluster_does_not_count_as_joined()
    {
        const QString home = m_cluster.plan.node(u"receiver2"_s)->home;
        m_cluster.java.injectServerFailure(u"alone"_s, home);
        // The server of receiver2 does not join the cluster. The first deployment starts that
        // server, and the second finds it running. Both deployments must report the problem.
        for (int i = 0; i < 2; ++i) {
            const test::CliRun splitBrainRun = runCommand();
            QCOMPARE(splitBrainRun.exitCode, int(ExitIssuesFound));
            QVERIFY2(splitBrainRun.out.contains(
                         "failed       receiver2  It runs, but is not in one cluster"),
                     splitBrainRun.out.constData());
            QCOMPARE(m_cluster.java.runningServerCount(), 2);
        }
        m_cluster.java.injectServerFailure(u"alone"_s, {});
        QCOMPARE(::kill(test::StandInJava::serverProcessId(home), SIGTERM), 0);
        QTRY_COMPARE(m_cluster.java.runningServerCount(), 1);
    }

    void failed_start_reports_the_reason()
    {
        const NodePlan &analyzer = *m_cluster.plan.node(u"analyzer1"_s);
        m_cluster.java.injectServerFailure(u"port-taken"_s, analyzer.home);
        const test::CliRun failedRun = runCommand();
        QCOMPARE(failedRun.exitCode, int(ExitIssuesFound));
        QVERIFY2(failedRun.out.contains("joined       receiver2  started in 1 s"),
                 failedRun.out.constData());
        QVERIFY2(failedRun.out.contains(
                     "failed       analyzer1  the server has ended. According to the log: A port"),
                 failedRun.out.constData());
        QVERIFY2(failedRun.out.contains("configured   dashboard"), failedRun.out.constData());
        QCOMPARE(m_cluster.java.runningServerCount(), 2);
        verifyNoLeakedPasswordOrTempFile(failedRun);
        m_cluster.java.injectServerFailure(u"port-taken"_s, {});
    }

    void next_run_resumes_after_the_failure()
    {
        const test::CliRun deployRun = runCommand();
        QVERIFY2(deployRun.exitCode == ExitDone, (deployRun.out + deployRun.err).constData());
        QCOMPARE(deployRun.out.count("joined  "), m_cluster.plan.nodes.size());
        QCOMPARE(m_cluster.java.runningServerCount(), m_cluster.plan.nodes.size());
        const NodePlan &firstNode = m_cluster.plan.nodes.first();
        const auto changes = applyPlan(*profileById(m_cluster.plan.product), m_cluster.plan,
                                       firstNode, secretsFromEnvironment(), *samplePack());
        QVERIFY_OK(changes);
        for (const FileChange &file : changes->files)
            QCOMPARE(readFile(firstNode.home + u'/' + file.path).value(), file.after);
        const QString tableCountQuery =
            u"SELECT COUNT(*) FROM information_schema.TABLES WHERE TABLE_NAME = "_s;
        QCOMPARE(m_mysql.rows(tableCountQuery + u"'REG_PATH'"_s).value(0).value(0).toInt(),
                 // The table REG_PATH exists in each node's own database and in two shared ones.
                 m_cluster.plan.nodes.size() + 2);
        QCOMPARE(m_mysql.rows(tableCountQuery + u"'METRIC_GAUGE'"_s).value(0).value(0).toInt(), 1);
        // Expect one start per node, plus two for the nodes whose first start failed in earlier
        // steps.
        QCOMPARE(m_cluster.java.startedServerFolders().size(), m_cluster.plan.nodes.size() + 2);
        QCOMPARE(m_cluster.java.startedServerFolders().last(),
                 m_cluster.plan.node(u"dashboard"_s)->home);
        verifyNoLeakedPasswordOrTempFile(deployRun);
    }

    void undo_restores_every_byte()
    {
        const test::CliRun unconfirmedRun = runCommand({}, u"undo"_s);
        QCOMPARE(unconfirmedRun.exitCode, int(ExitUsage));
        QCOMPARE(m_cluster.java.runningServerCount(), m_cluster.plan.nodes.size());
        const test::CliRun undoRun =
            runCommand({u"--yes"_s, u"--accept"_s, u"remove-cluster"_s}, u"undo"_s);
        QVERIFY2(undoRun.exitCode == ExitDone, (undoRun.out + undoRun.err).constData());
        QCOMPARE(undoRun.out.count("restored  "), m_cluster.plan.nodes.size());
        // Undo renames an installation folder instead of deleting it, because it contains files,
        // such as logs, that do not come from the product pack.
        const QFileInfo home(m_cluster.plan.node(u"dashboard"_s)->home);
        QVERIFY(!home.exists());
        const QStringList renamedFolders = home.dir().entryList({home.fileName() + u".*"_s});
        QCOMPARE(renamedFolders.size(), 1);
        QVERIFY2(undoRun.out.contains("restored     dashboard  its folder is now " +
                                      home.dir().filePath(renamedFolders.first()).toUtf8()),
                 undoRun.out.constData());
        QVERIFY(home.dir().exists(renamedFolders.first() + u"/repository/logs/wso2carbon.log"_s));
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
        verifyNoLeakedPasswordOrTempFile(undoRun);
    }
};

const test::Registration<TestDeployment> registration;

} // namespace das::tst_deployment

#include "tst_deployment.moc"
