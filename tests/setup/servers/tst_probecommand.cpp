#include "base/pack/packsource.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "setup/output/samplepackzip.h"
#include "setup/services/preparedatabases.h"
#include "support/clirun.h"
#include "support/fakenamenode.h"
#include "support/faultserver.h"
#include "support/hbasedata.h"
#include "support/mariadbserver.h"
#include "support/resultmacros.h"
#include "support/svnservers.h"
#include "support/testmain.h"
#include "support/zookeeperserver.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_probecommand {

using test::CliRun;
using test::runCliCommand;

namespace {

const QString kMySqlPassword = u"db-s3cret"_s;
const QString kSvnPassword = u"svn-s3cret"_s;

/// Returns "PROBE/CHECK" for each report in the JSON output that has the status `status`.
QStringList checksWithStatus(const QByteArray &json, const QString &status)
{
    QStringList checks;
    for (const QJsonValue &report : QJsonDocument::fromJson(json).array()) {
        if (report[u"status"_s].toString() == status)
            checks.append(report[u"probe"_s].toString() + u'/' + report[u"check"_s].toString());
    }
    return checks;
}

} // namespace

/// Runs `das-setup test` against a real or simulated server for every service that a cluster needs.
class TestProbeCommand : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("mariadbd");
        DAS_NEEDS_ZOOKEEPER();
        DAS_NEEDS_PROGRAM("svnserve");
        DAS_NEEDS_PROGRAM("apache2");
        QVERIFY2(m_mariaDb.start({u"--max-connections=4000"_s}), m_mariaDb.output().constData());
        QVERIFY(m_mariaDb.execute(
            {u"CREATE USER das@'127.0.0.1' IDENTIFIED BY '%1'"_s.arg(kMySqlPassword),
             u"GRANT ALL PRIVILEGES ON *.* TO das@'127.0.0.1'"_s}));
        m_zooKeeperPort = test::findFreePort();
        QVERIFY2(m_zooKeeper.start({1, m_zooKeeperPort, {}, 0}), m_zooKeeper.output().constData());
        QVERIFY(test::writeZnode(m_zooKeeperPort,
                                 u"/hbase/rs/hbase,%1,1450000000000"_s.arg(m_regionServer.port()),
                                 test::regionServerZnodeData("1.2.6")));
        QVERIFY(test::writeZnode(m_zooKeeperPort, u"/hbase/meta-region-server"_s,
                                 test::masterZnodeData("hbase", m_regionServer.port())));
        m_svn.emplace(kSvnPassword);
        QVERIFY2(m_svn->start(), m_svn->output().constData());
        qputenv("HOME", QFile::encodeName(m_svn->home()));
        qputenv("DAS_SETUP_MYSQL_PASSWORD", kMySqlPassword.toUtf8());
        qputenv("DAS_SETUP_SVN_PASSWORD", kSvnPassword.toUtf8());
    }

    void cleanupTestCase()
    {
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        qunsetenv("DAS_SETUP_SVN_PASSWORD");
    }

    void init()
    {
        QVERIFY(test::writeZnode(m_zooKeeperPort, u"/hbase/master"_s,
                                 test::masterZnodeData("hbase", m_fakeHBaseMaster.port())));
        m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        m_mariaDb.configurePlan(m_plan, u"das"_s);
        m_plan.connection().urlOptions = u"useSSL=false"_s;
        m_plan.eventStore.zookeeperQuorum = {u"hbase"_s};
        m_plan.eventStore.zookeeperPort = m_zooKeeperPort;
        m_plan.eventStore.hbaseMaster = u"hbase:%1"_s.arg(m_fakeHBaseMaster.port());
        m_plan.eventStore.hdfs = u"hdfs://hbase:%1"_s.arg(m_nameNode.port());
        m_plan.hosts = {{u"hbase"_s, u"127.0.0.1"_s}, {u"svn.test"_s, u"127.0.0.1"_s}};
        m_plan.deploymentSync.url = m_svn->svnUrl(u"repo/das"_s);
        m_plan.deploymentSync.user = u"writer"_s;
        for (int i = 0; i < m_plan.nodes.size(); ++i) {
            NodePlan &node = m_plan.nodes[i];
            node.ip = u"127.0.0.1"_s;
            node.home = u"/opt/"_s + node.id;
            node.hostName = u"localhost"_s;
            node.managementHostName = u"localhost"_s;
            node.port = 4000 + i;
            node.portOffset = 100 * i;
        }
        QCOMPARE(runDatabasesCommand({u"--create"_s}).exitCode, int(ExitDone));
    }

    void running_servers_pass()
    {
        const CliRun run = runTestCommand({u"--json"_s});
        if (run.exitCode != ExitDone)
            qWarning("%s", run.out.constData()); // Log the output of the failed command.
        QCOMPARE(checksWithStatus(run.out, u"failed"_s).join(u' '), QString());
        QCOMPARE(run.exitCode, int(ExitDone));
        for (const QString &name :
             {u"databases/"_s, u"zookeeper/"_s, u"hbase/"_s, u"hdfs/"_s, u"svn/"_s, u"hosts/"_s})
            QVERIFY2(!checksWithStatus(run.out, u"passed"_s).filter(name).isEmpty(),
                     qPrintable(name));
        QVERIFY(!run.out.contains("s3cret"));
        const QJsonObject firstReport = QJsonDocument::fromJson(run.out)[0].toObject();
        for (const QString &key : {u"probe"_s, u"target"_s, u"status"_s, u"summary"_s, u"hint"_s,
                                   u"facts"_s, u"tookMs"_s})
            QVERIFY2(firstReport.contains(key), qPrintable(key));
    }

    void broken_service_fails_only_its_own_connection_test_data()
    {
        QTest::addColumn<QString>("broken");
        QTest::addColumn<QString>("failure");
        QTest::newRow("mysql port") << u"mysql-port"_s << u"databases/server"_s;
        QTest::newRow("mysql user") << u"mysql-user"_s << u"databases/sign-in"_s;
        QTest::newRow("mysql database") << u"mysql-database"_s << u"databases/databases"_s;
        QTest::newRow("hbase master gone") << u"hbase-master"_s << u"hbase/master"_s;
        QTest::newRow("hdfs port") << u"hdfs-port"_s << u"hdfs/server"_s;
        QTest::newRow("hdfs standby") << u"hdfs-standby"_s << u"hdfs/state"_s;
        QTest::newRow("svn path") << u"svn-path"_s << u"svn/repository"_s;
        QTest::newRow("svn user") << u"svn-user"_s << u"svn/sign-in"_s;
        QTest::newRow("svn reader") << u"svn-reader"_s << u"svn/commit"_s;
        QTest::newRow("unresolvable host name") << u"svn-name"_s << u"svn/server"_s;
        QTest::newRow("zookeeper port") << u"zookeeper-port"_s << u"zookeeper/server"_s;
        QTest::newRow("port taken") << u"port-taken"_s << u"hosts/ports"_s;
    }
    void broken_service_fails_only_its_own_connection_test()
    {
        QFETCH(const QString, broken);
        const test::FakeNameNode standbyNameNode(
            {.state = test::FakeNameNode::ServerMode::Standby});
        if (broken == u"mysql-port"_s)
            m_plan.connection().port = test::findFreePort();
        else if (broken == u"mysql-user"_s)
            m_plan.connection().user = u"nobody-here"_s;
        else if (broken == u"mysql-database"_s)
            useUserWithoutCreatePrivilege();
        else if (broken == u"hbase-master"_s)
            QVERIFY(test::writeZnode(m_zooKeeperPort, u"/hbase/master"_s,
                                     test::masterZnodeData("hbase", test::findFreePort())));
        else if (broken == u"hdfs-port"_s)
            m_plan.eventStore.hdfs = u"hdfs://hbase:%1"_s.arg(test::findFreePort());
        else if (broken == u"hdfs-standby"_s)
            m_plan.eventStore.hdfs = u"hdfs://hbase:%1"_s.arg(standbyNameNode.port());
        else if (broken == u"svn-path"_s)
            m_plan.deploymentSync.url = m_svn->svnUrl(u"no-such-repository"_s);
        else if (broken == u"svn-user"_s)
            m_plan.deploymentSync.user = u"nobody-here"_s;
        else if (broken == u"svn-reader"_s)
            m_plan.deploymentSync.user = u"reader"_s;
        else if (broken == u"svn-name"_s)
            m_plan.hosts.removeLast();
        else if (broken == u"zookeeper-port"_s)
            m_plan.eventStore.zookeeperPort = test::findFreePort();
        else if (broken == u"port-taken"_s)
            m_plan.nodes[2].port = m_fakeHBaseMaster.port();
        else
            QFAIL("nothing is broken");
        const CliRun run = runTestCommand({u"--json"_s});
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        const QStringList failedChecks = checksWithStatus(run.out, u"failed"_s);
        QFETCH(const QString, failure);
        if (failedChecks != QStringList{failure})
            qWarning("%s", run.out.constData()); // Log the output of the failed command.
        QCOMPARE(failedChecks.join(u' '), failure);
        QVERIFY(!run.out.contains("s3cret"));
    }

    void refused_password_replaces_no_output_unasked_data()
    {
        QTest::addColumn<bool>("isLocal");
        QTest::addColumn<QString>("repository");
        QTest::newRow("bundles") << false << u"repo/das"_s;
        QTest::newRow("folders, and anonymous reads") << true << u"readable"_s;
    }

    void refused_password_replaces_no_output_unasked()
    {
        QFETCH(const bool, isLocal);
        QFETCH(const QString, repository);
        const QTemporaryDir folder;
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, kSamplePackProductId);
        plan.source = writeSamplePack(folder.path()).value();
        m_mariaDb.configurePlan(plan, u"das"_s);
        plan.deploymentSync.url = m_svn->svnUrl(repository).replace(u"svn.test"_s, u"127.0.0.1"_s);
        plan.deploymentSync.user = u"writer"_s;
        for (NodePlan &node : plan.nodes) {
            node.ip = u"127.0.0.2"_s;
            node.home = folder.filePath(node.id);
        }
        plan.nodes.last().port += 1;
        plan.nodes.last().portOffset = 1;
        plan.spark.symbolicLink.clear();
        const QString file = folder.filePath(u"pair.dasplan"_s);
        QVERIFY_OK(writeFile(file, planToJson(plan), kPublicFileMode));
        const QStringList command = isLocal
                                        ? QStringList{u"deploy"_s, file, u"--local"_s, u"--yes"_s}
                                        : QStringList{u"bundle"_s, file, u"--out"_s, folder.path()};
        const QString output =
            folder.filePath(isLocal ? u"node1/das-setup/node.txt"_s : u"node1.zip"_s);
        for (const char *variable : {"DAS_SETUP_MYSQL_PASSWORD", "DAS_SETUP_SVN_PASSWORD"}) {
            const CliRun accepted = runCliCommand(command);
            QVERIFY2(accepted.exitCode == ExitDone, (accepted.out + accepted.err).constData());
            const auto restorePassword = qScopeGuard(
                [variable, password = qgetenv(variable)] { qputenv(variable, password); });
            // The server still has the password of the nodes, as it should until they stop.
            qputenv(variable, "next");
            const CliRun next = runCliCommand(command);
            QVERIFY2(next.exitCode == ExitDone &&
                         (next.out + next.err).contains("Gives the nodes' user the new password"),
                     next.err.constData());
            // The server accepts neither the nodes' password nor the mistyped one.
            const QByteArray before = readFile(output).value();
            qputenv(variable, "mistyped");
            const CliRun refused = runCliCommand(command);
            QVERIFY2(refused.exitCode == ExitUsage && refused.err.contains("Access denied"),
                     refused.err.constData());
            QCOMPARE(readFile(output).value(), before);
            const CliRun forced = runCliCommand(command + QStringList{u"--accept=failed-test"_s});
            QVERIFY2(forced.exitCode == ExitDone && forced.err.contains("Time of the test"),
                     forced.err.constData());
        }
        const CliRun corrected = runCliCommand(command);
        const QByteArray text = corrected.out + corrected.err;
        QVERIFY2(corrected.exitCode == ExitDone && !text.contains("refused the sign-in") &&
                     !text.contains("test failed") && !text.contains("Gives the nodes' user"),
                 text.constData());
    }

    void missing_database_is_reported_with_the_command_that_creates_it()
    {
        m_plan.databases.users.name = u"not_created"_s;
        const QStringList options{u"--only"_s, u"databases"_s};
        QVERIFY(runTestCommand(options).out.contains("cluster.dasplan --create --tables`"));
        useUserWithoutCreatePrivilege();
        QVERIFY(runTestCommand(options).out.contains("cluster.dasplan` prints that SQL"));
    }

    /// Oracle databases must be created by an administrator, so "databases --create" only prints a
    /// script for them. That needs no Oracle password, so the test provides none.
    void create_option_skips_databases_that_only_an_administrator_can_create()
    {
        DatabaseConnection oracle;
        changeDatabaseType(oracle, *databaseTypeOfUrl(u"jdbc:oracle:"_s));
        oracle.name = u"ora"_s;
        oracle.host = u"192.0.2.7"_s;
        oracle.service = u"ORCL"_s;
        m_plan.connections.append(oracle);
        m_plan.databases.metrics = {.connection = u"ora"_s, .name = u"das_metrics"_s};
        m_plan.databases.users.name = u"made_beside_oracle"_s;
        const CliRun run = runDatabasesCommand({u"--create"_s});
        QCOMPARE(run.exitCode, int(ExitDone));
        QVERIFY2(run.out.contains("created  made_beside_oracle\n"), run.out.constData());
        QVERIFY(run.out.contains("exists   regdb\n"));
        QVERIFY(!run.out.contains("  das_metrics\n"));
        QVERIFY(run.out.contains("CREATE USER das_metrics "));
        QVERIFY2(run.err.contains("sqlplus -L system@//192.0.2.7:1521/ORCL @create-databases-ora"),
                 run.err.constData());
    }

    void deployment_fails_if_an_administrator_must_create_databases()
    {
        const Result<QString> pack = writeSamplePack(m_folder.path());
        QVERIFY_OK(pack);
        changeDatabaseType(m_plan.connection(), *databaseTypeOfUrl(u"jdbc:sqlserver:"_s));
        const DeploymentInput input{m_plan, {}, *pack, profileById(m_plan.product)};
        QVERIFY_ERROR(createDatabasesForDeployment(input, [] { return false; }),
                      u"An administrator must create the databases of SQL Server"_s);
    }

    void option_only_selects_which_connection_tests_run()
    {
        const CliRun run = runTestCommand({u"--only"_s, u"hdfs,databases"_s});
        QCOMPARE(run.exitCode, int(ExitDone));
        QVERIFY2(run.out.contains("  databases  ") && run.out.contains("  hdfs  "),
                 run.out.constData());
        QVERIFY(!run.out.contains("  svn  "));
        QCOMPARE(runTestCommand({u"--only"_s, u"oracle"_s}).exitCode, int(ExitUsage));
        QCOMPARE(runTestCommand({u"--timeout"_s, u"soon"_s}).exitCode, int(ExitUsage));
    }

    void selected_test_without_a_target_says_so()
    {
        for (NodePlan &node : m_plan.nodes)
            node.ip = u"192.0.2.1"_s;
        m_plan.deploymentSync = {};
        const CliRun run = runTestCommand({u"--only"_s, u"hosts,svn,hdfs"_s});
        QVERIFY2(run.err.contains(
                     "No node is on this computer. To check other hosts, run: das-setup deploy "),
                 run.err.constData());
        QVERIFY2(run.err.contains("The plan has nothing to test for svn."), run.err.constData());
        QVERIFY(!run.err.contains("nothing to test for hdfs"));
        QVERIFY(run.exitCode != ExitUsage);
        QCOMPARE(runTestCommand({u"--only"_s, u"hosts,svn"_s}).exitCode, int(ExitUsage));
    }

    void output_groups_passed_checks_and_ends_with_a_summary()
    {
        const CliRun run = runTestCommand({u"--only"_s, u"databases,svn"_s});
        QVERIFY2(run.out.count("passed  ") == 2, run.out.constData());
        QVERIFY2(run.err.startsWith("failed: 0, ") && run.err.contains("Next: das-setup diff "),
                 run.err.constData());
    }

    void timeout_option_limits_the_wait_for_a_silent_server()
    {
        const test::FaultServer silentServer(test::Fault::Silent);
        m_plan.connection().port = silentServer.port();
        const CliRun run = runTestCommand({u"--only"_s, u"databases"_s, u"--timeout"_s, u"0.5"_s});
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        QVERIFY2(run.out.contains("does not respond within 0.5 s"), run.out.constData());
    }

private:
    CliRun runTestCommand(const QStringList &options)
    {
        const QString file = m_folder.filePath(u"cluster.dasplan"_s);
        if (!writeFile(file, planToJson(m_plan), kPublicFileMode))
            return {};
        return runCliCommand(QStringList{u"test"_s, file} + options);
    }
    CliRun runDatabasesCommand(const QStringList &options)
    {
        const QString file = m_folder.filePath(u"cluster.dasplan"_s);
        if (!writeFile(file, planToJson(m_plan), kPublicFileMode))
            return {};
        return runCliCommand(QStringList{u"databases"_s, file} + options);
    }
    /// Switches the plan to a user who can use the existing databases, but cannot create the
    /// missing one.
    void useUserWithoutCreatePrivilege()
    {
        m_plan.connection().user = u"limited"_s;
        QVERIFY(m_mariaDb.execute(
            {u"DROP USER IF EXISTS limited@'127.0.0.1'"_s,
             u"CREATE USER limited@'127.0.0.1' IDENTIFIED BY '%1'"_s.arg(kMySqlPassword)}));
        for (const QString &name : {u"das%"_s, u"regdb"_s, u"metrics"_s, u"missing"_s,
                                    u"analytics\\_processed\\_data\\_store"_s, u"userdb"_s}) {
            if (name != u"missing"_s)
                QVERIFY(m_mariaDb.execute(
                    {u"GRANT ALL PRIVILEGES ON `%1`.* TO limited@'127.0.0.1'"_s.arg(name)}));
        }
        m_plan.databases.users.name = u"missing"_s;
    }

    test::MariaDbServer m_mariaDb;
    test::ZooKeeperServer m_zooKeeper;
    std::optional<test::SvnServers> m_svn;
    test::FakeNameNode m_nameNode{{}};
    test::FaultServer m_fakeHBaseMaster{test::Fault::None, test::hbaseRpcResponse()};
    test::FaultServer m_regionServer{test::Fault::None, test::hbaseRpcResponse()};
    QTemporaryDir m_folder;
    ClusterPlan m_plan;
    int m_zooKeeperPort = 0;
};

const test::Registration<TestProbeCommand> registration;

} // namespace das::tst_probecommand

#include "tst_probecommand.moc"
