#include "base/plan/planjson.h"
#include "base/plan/secrets.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "base/support/languages.h"
#include "cli/frame/cli.h"
#include "operate/rollout/deployonhosts.h"
#include "support/clirun.h"
#include "support/fakenodes.h"
#include "support/networksandbox.h"
#include "support/receiverpair.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/standinpack.h"
#include "support/testmain.h"

#include <QDir>
#include <QScopeGuard>
#include <QTest>

#include <optional>

using namespace Qt::StringLiterals;

namespace das::tst_deploycommand {

/// Tests what "deploy" refuses, asks and reports for a pair of receivers.
class TestDeployCommand : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    std::optional<test::ReceiverPair> m_pair;
    qsizetype m_firstNodeStartCount = 0;

    /// Runs `command` on the simulated `nodes` instead of the installation folders, with the host
    /// checks turned on.
    test::CliRun runOnFakeNodes(const test::FakeNodes &nodes, const QString &command,
                                const QStringList &options = {}) const
    {
        const QString planFile = m_pair->path(u"cluster.dasplan"_s);
        m_pair->savePlan();
        nodes.prepareForDeployment({m_pair->plan, secretsFromEnvironment(),
                                    m_pair->path(m_pair->plan.source),
                                    profileById(m_pair->plan.product)});
        const QTemporaryDir records;
        const auto restoreRecords =
            qScopeGuard([folder = qgetenv("XDG_DATA_HOME")] { qputenv("XDG_DATA_HOME", folder); });
        qputenv("XDG_DATA_HOME", records.path().toUtf8());
        return test::runCliCommand(QStringList{command, planFile, u"--no-databases"_s, u"--yes"_s} +
                                   options);
    }

    /// Makes the simulated server of receiver1 misbehave during its next `count` starts. `fault`
    /// selects the misbehaviour; see StandInJava::injectServerFailure().
    void simulateServerStartupFault(const QString &fault, int count) const
    {
        QVERIFY_OK(writeFile(m_pair->plan.nodes[0].home + u'/' + fault, QByteArray::number(count),
                             kPublicFileMode));
    }

    /// Deploys the plan with the database user `user`, and stores the number of starts of receiver1
    /// in m_firstNodeStartCount.
    test::CliRun deployWithDatabaseUser(const QString &user, const QStringList &options = {})
    {
        const qsizetype startCountBefore =
            m_pair->java.startedServerFolders().count(m_pair->plan.nodes[0].home);
        m_pair->plan.connection().user = user;
        const test::CliRun result = m_pair->run(u"deploy"_s, options);
        m_firstNodeStartCount =
            m_pair->java.startedServerFolders().count(m_pair->plan.nodes[0].home) -
            startCountBefore;
        return result;
    }

private slots:
    void initTestCase()
    {
        // Only root can hide the servers' ports. For other users, CTest keeps the tests apart.
        std::ignore = m_network.enterNamespaces();
    }

    void init() { m_pair.emplace(); }

    void node_without_a_jdbc_driver_is_refused()
    {
        m_pair->plan.connection().driverJar.clear();
        const test::CliRun refusedRun = m_pair->run(u"deploy"_s);
        QVERIFY2(refusedRun.out.contains("JDBC driver is missing"),
                 (refusedRun.out + refusedRun.err).constData());
        QCOMPARE(refusedRun.exitCode, int(ExitIssuesFound));
        QVERIFY(!m_pair->hasDatabaseUser(0, "first"));
    }

    void chosen_driver_replaces_that_of_the_node_until_it_is_undone()
    {
        const QString components = m_pair->plan.nodes[0].home + u"/repository/components/"_s;
        const auto addJar = [&components](const QString &path) {
            QVERIFY(QDir().mkpath(components + path.section(u'/', 0, 0)));
            QVERIFY_OK(writeFile(components + path, "jar", kPublicFileMode));
        };
        const auto jars = [&components] {
            return QDir(components + u"lib"_s).entryList({u"mysql*"_s}) +
                   QDir(components + u"dropins"_s).entryList({u"mysql*"_s});
        };
        addJar(u"lib/mysql-connector-java-5.1.38.jar"_s);
        QCOMPARE(m_pair->run(u"deploy"_s).exitCode, int(ExitDone));
        QCOMPARE(jars(), QStringList(u"mysql-connector-java-5.1.49.jar"_s));

        const QString bundle = u"dropins/mysql_connector_java_5.1.49_1.0.0.jar"_s;
        addJar(bundle);
        const QStringList before = jars();
        m_pair->createFile(u"mysql-connector-j-8.0.33.jar"_s, test::standInJar("newer driver"));
        m_pair->plan.connection().driverJar = m_pair->path(u"mysql-connector-j-8.0.33.jar"_s);
        const test::CliRun update = m_pair->run(u"deploy"_s);
        QVERIFY2(update.exitCode == ExitDone && (update.out + update.err).contains(bundle.toUtf8()),
                 (update.out + update.err).constData());
        QCOMPARE(jars(), QStringList(u"mysql-connector-j-8.0.33.jar"_s));

        addJar(u"dropins/mysql_connector_j_8.0.33_1.0.0.jar"_s);
        const test::CliRun undo = m_pair->run(u"undo"_s);
        QVERIFY2(undo.exitCode == ExitDone, (undo.out + undo.err).constData());
        QCOMPARE(jars(), before);
    }

    void first_use_of_database_and_subversion_changes_no_password()
    {
        // A folder with an edit of its own is changed in place, not replaced from the product pack.
        QFile file(m_pair->plan.nodes[0].home +
                   u"/repository/conf/datasources/master-datasources.xml"_s);
        QVERIFY(file.open(QIODevice::Append));
        file.write("<!-- edited -->");
        file.close();
        const test::CliRun dryRun = m_pair->run(u"deploy"_s, {u"--dry-run"_s});
        QCOMPARE(dryRun.exitCode, int(ExitDone));
        QVERIFY2(dryRun.out.contains("receiver1"), dryRun.out.constData());
        QVERIFY2(!(dryRun.out + dryRun.err).contains("password changes"),
                 (dryRun.out + dryRun.err).constData());
    }

    void local_check_inspects_the_folders_without_ssh()
    {
        m_pair->createFile(u"lost"_s, {});
        m_pair->savePlan();
        const test::CliRun checkRun = m_pair->runWithSavedPlan(
            u"deploy"_s, {u"--local"_s, u"--check"_s, u"--skip-host-checks"_s});
        QVERIFY(QFile::remove(m_pair->path(u"lost"_s)));
        QVERIFY2(checkRun.exitCode == ExitDone && checkRun.out.count("Java 1.8") == 2 &&
                     !checkRun.out.contains("ready"),
                 (checkRun.out + checkRun.err).constData());
    }

    void host_check_is_worded_in_the_language_of_the_user()
    {
        m_pair->plan.cluster.javaHome = u"/missing/100%2"_s;
        m_pair->savePlan();
        const QStringList options{u"--local"_s, u"--check"_s, u"--skip-host-checks"_s};
        const QByteArray english = m_pair->runWithSavedPlan(u"deploy"_s, options).out;
        QVERIFY2(english.contains("/missing/100%2/bin/java is missing: "), english.constData());
        useLanguage(u"de"_s);
        const QByteArray german = m_pair->runWithSavedPlan(u"deploy"_s, options).out;
        useLanguage(u"en"_s);
        QVERIFY2(german.contains("/missing/100%2/bin/java fehlt: ") && german.contains(" im Plan"),
                 german.constData());
    }

    void queued_host_check_is_sent_a_fresh_timestamp()
    {
        const test::FakeNodes nodes;
        DeploymentInput deploymentInput{m_pair->plan, {}, {}, profileById(m_pair->plan.product)};
        while (deploymentInput.plan.nodes.size() <= 20) {
            NodePlan node = m_pair->plan.nodes.last();
            node.id = u"extra%1"_s.arg(deploymentInput.plan.nodes.size());
            node.ip = u"192.0.2.%1"_s.arg(100 + deploymentInput.plan.nodes.size());
            deploymentInput.plan.nodes.append(node);
        }
        const auto timeArgumentSentToNode = [&nodes](const NodePlan &node) {
            const QStringList arguments = nodes.lastArguments(node.ip, u"check"_s);
            return arguments.value(arguments.indexOf("--time"_L1) + 1).toLongLong();
        };
        // Each host check receives the current time as its --time argument. This callback pauses
        // the deployment until the next second begins, so the last node must receive a later time
        // than the first node.
        const auto waitForNextClockSecond = [&] {
            const qint64 firstNodeTimestamp =
                timeArgumentSentToNode(deploymentInput.plan.nodes.first());
            const bool hasClockAdvanced = QTest::qWaitFor([firstNodeTimestamp] {
                return QDateTime::currentSecsSinceEpoch() > firstNodeTimestamp;
            });
            return hasClockAdvanced ? StopRequest::None : StopRequest::Now;
        };
        QVERIFY_OK(operateHosts(deploymentInput, HostOperation::Check, {},
                                {.stopRequest = waitForNextClockSecond}));
        QVERIFY(timeArgumentSentToNode(deploymentInput.plan.nodes.first()) > 0);
        QVERIFY(timeArgumentSentToNode(deploymentInput.plan.nodes.last()) >
                timeArgumentSentToNode(deploymentInput.plan.nodes.first()));
    }

    void deployment_prints_the_warnings_of_the_host_check()
    {
        const test::FakeNodes nodes;
        nodes.setCheckOutput(m_pair->plan.nodes[1].ip, "warning=ps is missing\n");
        const test::CliRun result = runOnFakeNodes(nodes, u"deploy"_s);
        QVERIFY2(result.err.count("warning      receiver2  ps is missing\n") == 1,
                 (result.out + result.err).constData());
    }

    void root_as_the_servers_user_needs_its_own_confirmation()
    {
        const test::FakeNodes nodes;
        nodes.setCheckOutput(m_pair->plan.nodes[1].ip, "runs_as_root=yes\n");
        const test::CliRun refusedRun = runOnFakeNodes(nodes, u"deploy"_s);
        QVERIFY2(refusedRun.exitCode == ExitUsage && refusedRun.err.contains("use --accept root"),
                 (refusedRun.out + refusedRun.err).constData());
        QCOMPARE(nodes.lastArguments(m_pair->plan.nodes[0].ip, u"install"_s),
                 QStringList(QString()));
        QCOMPARE(runOnFakeNodes(nodes, u"deploy"_s, {u"--accept"_s, u"root"_s}).exitCode,
                 int(ExitDone));
    }

    void mounts_that_delete_need_their_own_confirmation_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::newRow("over SSH") << QStringList{u"deploy"_s, u"--yes"_s, u"--skip-host-checks"_s};
        QTest::newRow("local folders") << QStringList{u"deploy"_s, u"--yes"_s, u"--local"_s};
        const QString out = u"FOLDER/refused"_s;
        QTest::newRow("bundles") << QStringList{u"bundle"_s, u"--out"_s, out};
    }

    void mounts_that_delete_need_their_own_confirmation()
    {
        QFETCH(QStringList, arguments);
        ClusterPlan plan = m_pair->plan;
        plan.registry.mount = RegistryMountMode::DiscardExisting;
        m_pair->createFile(u"replace.dasplan"_s, planToJson(plan));
        arguments.replaceInStrings(u"FOLDER"_s, m_pair->folder.path());
        arguments.insert(1, m_pair->path(u"replace.dasplan"_s));
        const test::CliRun refusedRun = test::runCliCommand(arguments);
        QVERIFY2(refusedRun.exitCode == ExitUsage &&
                     refusedRun.err.contains("use --accept registry-loss"),
                 (refusedRun.out + refusedRun.err).constData());
        QVERIFY(!m_pair->hasDatabaseUser(0, "first") &&
                !QFileInfo::exists(m_pair->path(u"refused"_s)));
    }

    void changes_of_a_running_cluster_are_reported_truthfully()
    {
        DAS_RUN_STEP(cluster_is_deployed());
        DAS_RUN_STEP(deleting_mounts_become_virtual_without_a_restart());
        DAS_RUN_STEP(deploy_and_undo_fail_if_the_diagnosis_has_an_error());
        DAS_RUN_STEP(deploy_fails_if_a_server_has_not_finished_its_start());
        DAS_RUN_STEP(dry_run_says_what_the_pause_loses());
        DAS_RUN_STEP(node_whose_join_of_the_indexer_group_is_lost_is_restarted());
        DAS_RUN_STEP(indexer_that_drops_out_of_the_indexer_group_is_restarted());
        DAS_RUN_STEP(indexer_that_never_rejoins_is_reported_and_keeps_its_new_files());
        DAS_RUN_STEP(resumed_deployment_restarts_the_indexer_again());
        DAS_RUN_STEP(node_is_not_rolled_back_if_it_awaits_a_cluster_leader());
    }

private:
    // The steps of the scenario, in order.

    void cluster_is_deployed()
    {
        const test::CliRun successfulRun = deployWithDatabaseUser(u"first"_s);
        QVERIFY2(successfulRun.exitCode == ExitDone,
                 (successfulRun.out + successfulRun.err).constData());
    }

    void deleting_mounts_become_virtual_without_a_restart()
    {
        const QString registryXml = m_pair->plan.nodes[0].home + u"/repository/conf/registry.xml"_s;
        const QStringList startsAndStops = m_pair->java.startStopHistory();
        m_pair->plan.registry.mount = RegistryMountMode::DiscardExisting;
        QCOMPARE(m_pair->run(u"deploy"_s, {u"--accept"_s, u"registry-loss"_s}).exitCode,
                 int(ExitDone));
        QCOMPARE(readFile(registryXml).value().count("overwrite=\"virtual\""), 0);
        m_pair->plan.registry.mount.reset();
        QCOMPARE(m_pair->run(u"deploy"_s).exitCode, int(ExitDone));
        QCOMPARE(readFile(registryXml).value().count("overwrite=\"virtual\""), 2);
        QCOMPARE(m_pair->java.startStopHistory(), startsAndStops);
    }

    void deploy_and_undo_fail_if_the_diagnosis_has_an_error()
    {
        const QString logFile = m_pair->plan.nodes[0].home + u"/repository/logs/wso2carbon.log"_s;
        const QByteArray log = readFile(logFile).value();
        const QByteArray time =
            QDateTime::currentDateTime().toString(u"yyyy-MM-dd HH:mm:ss,zzz"_s).toUtf8();
        QVERIFY_OK(
            writeFile(logFile,
                      log + "TID: [-1234] [] [" + time +
                          "] ERROR {org.example} -  java.lang.OutOfMemoryError: Java heap space\n",
                      kPublicFileMode));
        // Neither command restarts a server, because the last deployment changed only the mounts.
        for (const QString &command : {u"deploy"_s, u"undo"_s}) {
            const test::CliRun result = m_pair->run(command);
            QVERIFY2(result.exitCode == ExitIssuesFound &&
                         result.out.contains("the cluster is not working") &&
                         !result.out.contains("Management console"),
                     (result.out + result.err).constData());
        }
        QVERIFY_OK(writeFile(logFile, log, kPublicFileMode));
    }

    void deploy_fails_if_a_server_has_not_finished_its_start()
    {
        const QString logFile = m_pair->plan.nodes[0].home + u"/repository/logs/wso2carbon.log"_s;
        const QByteArray log = readFile(logFile).value();
        QVERIFY_OK(writeFile(logFile, QByteArray(log).replace("WSO2 Carbon started in", "Waiting"),
                             kPublicFileMode));
        const test::CliRun result = m_pair->run(u"deploy"_s);
        QVERIFY_OK(writeFile(logFile, log, kPublicFileMode));
        QVERIFY2(result.exitCode == ExitIssuesFound && result.out.contains("1 of 2 nodes"),
                 (result.out + result.err).constData());
    }

    void dry_run_says_what_the_pause_loses()
    {
        m_pair->plan.connection().user = u"other"_s;
        const test::CliRun dryRun = m_pair->run(u"deploy"_s, {u"--dry-run"_s});
        QVERIFY2(dryRun.err.contains("All servers stop together") &&
                     dryRun.err.simplified().contains("The counts of the last minute are lost"),
                 (dryRun.out + dryRun.err).constData());
    }

    void node_whose_join_of_the_indexer_group_is_lost_is_restarted()
    {
        simulateServerStartupFault(u"lost-joins"_s, 1);
        const test::CliRun run = deployWithDatabaseUser(u"joining"_s);
        QVERIFY2(run.exitCode == ExitDone && run.out.contains("was not in the group"),
                 (run.out + run.err).constData());
        QCOMPARE(m_firstNodeStartCount, 2);
    }

    void indexer_that_drops_out_of_the_indexer_group_is_restarted()
    {
        simulateServerStartupFault(u"dropouts"_s, 1);
        const test::CliRun successfulRun = deployWithDatabaseUser(u"fourth"_s);
        QVERIFY2(successfulRun.exitCode == ExitDone &&
                     successfulRun.out.contains("was not in the group"),
                 (successfulRun.out + successfulRun.err).constData());
        QCOMPARE(m_firstNodeStartCount, 2);
    }

    void indexer_that_never_rejoins_is_reported_and_keeps_its_new_files()
    {
        simulateServerStartupFault(u"dropouts"_s, 9);
        const test::CliRun failedRun = deployWithDatabaseUser(u"fifth"_s);
        QVERIFY2(failedRun.exitCode == ExitIssuesFound &&
                     failedRun.out.contains("failed       receiver1  It is still not in the group"),
                 (failedRun.out + failedRun.err).constData());
        QCOMPARE(m_firstNodeStartCount, 3);
        QVERIFY(m_pair->hasDatabaseUser(0, "fifth"));
    }

    void resumed_deployment_restarts_the_indexer_again()
    {
        simulateServerStartupFault(u"dropouts"_s, 0);
        const test::CliRun successfulRun = deployWithDatabaseUser(u"fifth"_s);
        QVERIFY2(successfulRun.exitCode == ExitDone,
                 (successfulRun.out + successfulRun.err).constData());
        QCOMPARE(m_firstNodeStartCount, 1);
    }

    void node_is_not_rolled_back_if_it_awaits_a_cluster_leader()
    {
        simulateServerStartupFault(u"leaderless-starts"_s, 1);
        m_pair->plan.ssh.timeoutSeconds = 30;
        const test::CliRun failedRun = deployWithDatabaseUser(u"sixth"_s, {u"--rolling"_s});
        QVERIFY2(failedRun.exitCode == ExitIssuesFound &&
                     failedRun.out.contains("stop all nodes, then start them"),
                 (failedRun.out + failedRun.err).constData());
        QCOMPARE(m_firstNodeStartCount, 1);
        QVERIFY(m_pair->hasDatabaseUser(0, "sixth"));
    }
};

const test::Registration<TestDeployCommand> registration;

} // namespace das::tst_deploycommand

#include "tst_deploycommand.moc"
