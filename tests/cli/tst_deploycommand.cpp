#include "cli/cli.h"
#include "deploy/deployment.h"
#include "plan/planjson.h"
#include "plan/secrets.h"
#include "profile/profilecatalog.h"
#include "support/clirun.h"
#include "support/fakenodes.h"
#include "support/fileio.h"
#include "support/languages.h"
#include "support/networksandbox.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/scenario.h"
#include "support/serverprocess.h"
#include "support/standinjava.h"
#include "support/testmain.h"

#include <QDir>
#include <QScopeGuard>
#include <QTest>

#include <sys/stat.h>

namespace das::tst_deploycommand {

namespace {

/// A fake ssh that runs the remote command on this computer. It can also simulate the loss of the
/// host 192.0.2.21 at a chosen deployment step. To choose the step, write a pattern into the file
/// "lose". As soon as the input of an ssh call matches it, that call and all later calls to the
/// host time out.
const QByteArray kFakeSshScript = R"sh(#!/bin/sh
folder=${0%/bin/ssh}
for command; do :; done
case $command in *bash*) exit 255 ;; esac # There are no services that a tunnel could lead to.
input=$(mktemp "$folder/input.XXXXXX")
sed '/^exit$/ { n; /^}$/q; }' >"$input" # The shell code ends with these two lines.
case " $* " in
*" 192.0.2.21 "*)
    [ ! -s "$folder/lose" ] || ! grep -a -q -E -f "$folder/lose" "$input" || touch "$folder/lost"
    if [ -e "$folder/lost" ]; then
        echo "ssh: connect to host 192.0.2.21 port 22: Connection timed out" >&2
        exit 255
    fi
    ;;
esac
exec "$command" "$input"
)sh";

} // namespace

/// Deploys two receivers with the real scripts, but without root and without a network.
class TestDeployCommand : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    const QByteArray m_searchPath = qgetenv("PATH");
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<test::StandInJava> m_fakeJava;
    ClusterPlan m_plan;
    qsizetype m_firstNodeStartCount = 0;

    void createFile(const QString &name, const QByteArray &bytes) const
    {
        QVERIFY_OK(writeFile(m_folder->filePath(name), bytes, kPublicFileMode));
    }

    test::CliRun run(const QString &command, const QStringList &options = {}) const
    {
        createFile(u"cluster.dasplan"_s, planToJson(m_plan));
        // The servers run as the user of this test, who may be root.
        const QStringList deployOptions =
            command == "deploy"_L1 ? QStringList{u"--accept"_s, u"root"_s, u"--skip-host-checks"_s}
                                   : QStringList();
        return test::runCliCommand(QStringList{command, m_folder->filePath(u"cluster.dasplan"_s),
                                               u"--no-databases"_s, u"--yes"_s} +
                                   deployOptions + options);
    }

    /// Runs `command` on the simulated `nodes` instead of the installation folders, with the host
    /// checks turned on.
    test::CliRun runOnFakeNodes(const test::FakeNodes &nodes, const QString &command,
                                const QStringList &options = {}) const
    {
        const QString planFile = m_folder->filePath(u"cluster.dasplan"_s);
        createFile(u"cluster.dasplan"_s, planToJson(m_plan));
        nodes.prepareForDeployment({m_plan, secretsFromEnvironment(),
                                    m_folder->filePath(m_plan.source),
                                    profileById(m_plan.product)});
        const QTemporaryDir records;
        const auto restoreRecords =
            qScopeGuard([folder = qgetenv("XDG_DATA_HOME")] { qputenv("XDG_DATA_HOME", folder); });
        qputenv("XDG_DATA_HOME", records.path().toUtf8());
        return test::runCliCommand(QStringList{command, planFile, u"--no-databases"_s, u"--yes"_s} +
                                   options);
    }

    /// Returns true if the node's files name the database user `user`.
    bool hasDatabaseUser(qsizetype node, const QByteArray &user) const
    {
        return readFile(m_plan.nodes[node].home +
                        u"/repository/conf/datasources/master-datasources.xml"_s)
            .value()
            .contains("<username>" + user + '<');
    }

    /// Deploys, makes receiver2 unreachable at the step that matches `pattern`, verifies the
    /// failure, and makes the host reachable again.
    void deployWithHostOutageAt(const QByteArray &pattern) const
    {
        createFile(u"lose"_s, pattern + '\n');
        const test::CliRun failedRun = run(u"deploy"_s);
        createFile(u"lose"_s, {});
        QVERIFY(QFile::remove(m_folder->filePath(u"lost"_s)));
        QVERIFY2(failedRun.exitCode == ExitIssuesFound &&
                     failedRun.out.contains("failed       receiver2  "),
                 (failedRun.out + failedRun.err).constData());
    }

    /// Makes the simulated server of receiver1 misbehave during its next `count` starts. `fault`
    /// selects the misbehaviour; see StandInJava::injectServerFailure().
    void simulateServerStartupFault(const QString &fault, int count) const
    {
        QVERIFY_OK(writeFile(m_plan.nodes[0].home + u'/' + fault, QByteArray::number(count),
                             kPublicFileMode));
    }

    /// Deploys the plan with the database user `user`, and stores the number of starts of receiver1
    /// in m_firstNodeStartCount.
    test::CliRun deployWithDatabaseUser(const QString &user)
    {
        const qsizetype startCountBefore =
            m_fakeJava->startedServerFolders().count(m_plan.nodes[0].home);
        m_plan.connection().user = user;
        const test::CliRun result = run(u"deploy"_s);
        m_firstNodeStartCount =
            m_fakeJava->startedServerFolders().count(m_plan.nodes[0].home) - startCountBefore;
        return result;
    }

private slots:
    void initTestCase()
    {
        // Only root can hide the servers' ports. For other users, CTest keeps the tests apart.
        std::ignore = m_network.enterNamespaces();
    }

    void init()
    {
        m_fakeJava = std::make_unique<test::StandInJava>();
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = test::samplePlanWithHomes(m_folder->path(), {u"receiver1"_s, u"receiver2"_s});
        m_plan.nodes[1].ip = u"192.0.2.21"_s;
        m_plan.spark = {};
        m_plan.connection().user = u"first"_s;
        createFile(u"mysql-connector-java-5.1.49.jar"_s, "driver");
        m_plan.connection().driverJar = m_folder->filePath(u"mysql-connector-java-5.1.49.jar"_s);
        m_plan.source = u"sample/wso2das-3.0.0-sample.zip"_s;
        QCOMPARE(test::runCliCommand({u"sample"_s, u"--out"_s, m_folder->filePath(u"sample"_s)})
                     .exitCode,
                 0);
        QVERIFY(QDir(m_folder->path()).mkdir(u"bin"_s));
        createFile(u"bin/ssh"_s, kFakeSshScript);
        QCOMPARE(::chmod(qPrintable(m_folder->filePath(u"bin/ssh"_s)), 0755), 0);
        m_plan.cluster.javaHome = m_fakeJava->home();
        m_plan.ssh.managesHostsFile = false;
        m_plan.ssh.installsService = false;
        m_plan.ssh.timeoutSeconds = 60;
        qputenv("PATH", m_folder->filePath(u"bin:"_s).toUtf8() + m_searchPath);
        qputenv("XDG_DATA_HOME", m_folder->filePath(u"data"_s).toUtf8());
        // Deliberately use the password "das", which is also a substring of the cluster domain and
        // of the paths.
        qputenv(kDatabasePasswordVariable, "das");
        qputenv(kSvnPasswordVariable, "svn-Passw0rd");
    }

    void node_without_a_jdbc_driver_is_refused()
    {
        m_plan.connection().driverJar.clear();
        const test::CliRun refusedRun = run(u"deploy"_s);
        QVERIFY2(refusedRun.out.contains("JDBC driver is missing"),
                 (refusedRun.out + refusedRun.err).constData());
        QCOMPARE(refusedRun.exitCode, int(ExitIssuesFound));
        QVERIFY(!hasDatabaseUser(0, "first"));
    }

    void chosen_driver_replaces_that_of_the_node_until_it_is_undone()
    {
        const QString components = m_plan.nodes[0].home + u"/repository/components/"_s;
        const auto addJar = [&components](const QString &path) {
            QVERIFY(QDir().mkpath(components + path.section(u'/', 0, 0)));
            QVERIFY_OK(writeFile(components + path, "jar", kPublicFileMode));
        };
        const auto jars = [&components] {
            return QDir(components + u"lib"_s).entryList({u"mysql*"_s}) +
                   QDir(components + u"dropins"_s).entryList({u"mysql*"_s});
        };
        addJar(u"lib/mysql-connector-java-5.1.38.jar"_s);
        QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
        QCOMPARE(jars(), QStringList(u"mysql-connector-java-5.1.49.jar"_s));

        const QString bundle = u"dropins/mysql_connector_java_5.1.49_1.0.0.jar"_s;
        addJar(bundle);
        const QStringList before = jars();
        createFile(u"mysql-connector-j-8.0.33.jar"_s, "newer driver");
        m_plan.connection().driverJar = m_folder->filePath(u"mysql-connector-j-8.0.33.jar"_s);
        const test::CliRun update = run(u"deploy"_s);
        QVERIFY2(update.exitCode == ExitDone && (update.out + update.err).contains(bundle.toUtf8()),
                 (update.out + update.err).constData());
        QCOMPARE(jars(), QStringList(u"mysql-connector-j-8.0.33.jar"_s));

        addJar(u"dropins/mysql_connector_j_8.0.33_1.0.0.jar"_s);
        const test::CliRun undo = run(u"undo"_s);
        QVERIFY2(undo.exitCode == ExitDone, (undo.out + undo.err).constData());
        QCOMPARE(jars(), before);
    }

    void first_use_of_database_and_subversion_changes_no_password()
    {
        // A folder with an edit of its own is changed in place, not replaced from the product pack.
        QFile file(m_plan.nodes[0].home + u"/repository/conf/datasources/master-datasources.xml"_s);
        QVERIFY(file.open(QIODevice::Append));
        file.write("<!-- edited -->");
        file.close();
        const test::CliRun dryRun = run(u"deploy"_s, {u"--dry-run"_s});
        QCOMPARE(dryRun.exitCode, int(ExitDone));
        QVERIFY2(dryRun.out.contains("receiver1"), dryRun.out.constData());
        QVERIFY2(!(dryRun.out + dryRun.err).contains("password changes"),
                 (dryRun.out + dryRun.err).constData());
    }

    void local_check_inspects_the_folders_without_ssh()
    {
        createFile(u"lost"_s, {});
        createFile(u"cluster.dasplan"_s, planToJson(m_plan));
        const test::CliRun checkRun =
            control(u"deploy"_s, {u"--local"_s, u"--check"_s, u"--skip-host-checks"_s});
        QVERIFY(QFile::remove(m_folder->filePath(u"lost"_s)));
        QVERIFY2(checkRun.exitCode == ExitDone && checkRun.out.count("Java 1.8") == 2,
                 (checkRun.out + checkRun.err).constData());
    }

    void host_check_is_worded_in_the_language_of_the_user()
    {
        m_plan.cluster.javaHome = u"/missing/100%2"_s;
        createFile(u"cluster.dasplan"_s, planToJson(m_plan));
        const QStringList options{u"--local"_s, u"--check"_s, u"--skip-host-checks"_s};
        const QByteArray english = control(u"deploy"_s, options).out;
        QVERIFY2(english.contains("/missing/100%2/bin/java is missing: "), english.constData());
        useLanguage(u"de"_s);
        const QByteArray german = control(u"deploy"_s, options).out;
        useLanguage(u"en"_s);
        QVERIFY2(german.contains("/missing/100%2/bin/java fehlt: ") && german.contains(" im Plan"),
                 german.constData());
    }

    void queued_host_check_is_sent_a_fresh_timestamp()
    {
        const test::FakeNodes nodes;
        DeploymentInput deploymentInput{m_plan, {}, {}, profileById(m_plan.product)};
        while (deploymentInput.plan.nodes.size() <= 20) {
            NodePlan node = m_plan.nodes.last();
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
        QVERIFY_OK(deploy(deploymentInput, {.kind = DeploymentKind::Check},
                          {.stopRequest = waitForNextClockSecond}));
        QVERIFY(timeArgumentSentToNode(deploymentInput.plan.nodes.first()) > 0);
        QVERIFY(timeArgumentSentToNode(deploymentInput.plan.nodes.last()) >
                timeArgumentSentToNode(deploymentInput.plan.nodes.first()));
    }

    void deployment_prints_the_warnings_of_the_host_check()
    {
        const test::FakeNodes nodes;
        nodes.setCheckOutput(m_plan.nodes[1].ip, "warning=ps is missing\n");
        const test::CliRun result = runOnFakeNodes(nodes, u"deploy"_s);
        QVERIFY2(result.err.count("warning      receiver2  ps is missing\n") == 1,
                 (result.out + result.err).constData());
    }

    void root_as_the_servers_user_needs_its_own_confirmation()
    {
        const test::FakeNodes nodes;
        nodes.setCheckOutput(m_plan.nodes[1].ip, "runs_as_root=yes\n");
        const test::CliRun refusedRun = runOnFakeNodes(nodes, u"deploy"_s);
        QVERIFY2(refusedRun.exitCode == ExitUsage && refusedRun.err.contains("use --accept root"),
                 (refusedRun.out + refusedRun.err).constData());
        QCOMPARE(nodes.lastArguments(m_plan.nodes[0].ip, u"install"_s), QStringList(QString()));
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
        QTest::newRow("full bundles") << QStringList{u"bundle"_s, u"--full"_s, u"--out"_s, out};
    }

    void mounts_that_delete_need_their_own_confirmation()
    {
        QFETCH(QStringList, arguments);
        ClusterPlan plan = m_plan;
        plan.registry.mount = RegistryMountMode::DiscardExisting;
        createFile(u"replace.dasplan"_s, planToJson(plan));
        arguments.replaceInStrings(u"FOLDER"_s, m_folder->path());
        arguments.insert(1, m_folder->filePath(u"replace.dasplan"_s));
        const test::CliRun refusedRun = test::runCliCommand(arguments);
        QVERIFY2(refusedRun.exitCode == ExitUsage &&
                     refusedRun.err.contains("use --accept registry-loss"),
                 (refusedRun.out + refusedRun.err).constData());
        QVERIFY(!hasDatabaseUser(0, "first") &&
                !QFileInfo::exists(m_folder->filePath(u"refused"_s)));
    }

    void deployment_is_resumed_after_lost_hosts_and_undone()
    {
        DAS_RUN_STEP(host_lost_before_installation_leaves_both_nodes_unchanged());
        DAS_RUN_STEP(first_node_keeps_running_if_the_second_host_is_lost_at_server_start());
        DAS_RUN_STEP(deployment_fails_if_a_host_disconnects_during_lock_release());
        DAS_RUN_STEP(repeated_deploy_finishes_without_a_question_or_a_restart());
        DAS_RUN_STEP(host_lost_during_a_change_stops_no_server());
        DAS_RUN_STEP(foreign_deployment_lock_requires_the_take_over_option());
        DAS_RUN_STEP(undo_continues_to_work_after_a_failed_change());
        DAS_RUN_STEP(cluster_is_deployed());
    }

    void changes_of_a_running_cluster_are_reported_truthfully()
    {
        DAS_RUN_STEP(cluster_is_deployed());
        DAS_RUN_STEP(mounts_of_version_2_0_become_virtual_without_a_restart());
        DAS_RUN_STEP(deploy_and_undo_fail_if_the_diagnosis_has_an_error());
        DAS_RUN_STEP(deploy_fails_if_a_server_has_not_finished_its_start());
        DAS_RUN_STEP(dry_run_warns_that_a_restart_can_lose_events());
        DAS_RUN_STEP(indexer_that_drops_out_of_the_indexer_group_is_restarted());
        DAS_RUN_STEP(indexer_that_never_rejoins_is_reported_and_keeps_its_new_files());
        DAS_RUN_STEP(resumed_deployment_restarts_the_indexer_again());
        DAS_RUN_STEP(node_is_not_rolled_back_if_it_awaits_a_cluster_leader());
    }

    void new_domain_stops_all_servers_before_one_starts_again()
    {
        DAS_RUN_STEP(cluster_is_deployed());
        m_plan.cluster.domain = u"another.domain"_s;
        createFile(u"cluster.dasplan"_s, planToJson(m_plan));
        const test::CliRun refusedRun =
            test::runCliCommand({u"deploy"_s, m_folder->filePath(u"cluster.dasplan"_s),
                                 u"--no-databases"_s, u"--accept"_s, u"root"_s});
        QVERIFY2(refusedRun.exitCode == ExitUsage &&
                     refusedRun.err.contains("together with all others"),
                 (refusedRun.out + refusedRun.err).constData());
        QCOMPARE(startAndStopSigns(), u"++"_s);
        // The second attempt finds the new files in place, and must still stop all servers.
        DAS_RUN_STEP(deployWithHostOutageAt("das_as_user '?stop'? "));
        const test::CliRun resumedRun = run(u"deploy"_s);
        QVERIFY2(resumedRun.exitCode == ExitDone, (resumedRun.out + resumedRun.err).constData());
        QCOMPARE(startAndStopSigns(), u"++--++"_s);
        QCOMPARE(run(u"undo"_s).exitCode, int(ExitDone));
        QCOMPARE(startAndStopSigns(), u"++--++--++"_s);
    }

    void servers_are_stopped_started_and_restarted()
    {
        DAS_RUN_STEP(cluster_is_deployed());
        DAS_RUN_STEP(stop_needs_a_confirmation());
        DAS_RUN_STEP(restart_goes_one_node_at_a_time());
        DAS_RUN_STEP(node_is_not_restarted_while_its_partner_is_stopped());
        DAS_RUN_STEP(start_respects_the_lock_of_another_deployment());
        DAS_RUN_STEP(lost_host_does_not_keep_the_other_server_from_stopping_and_starting());
    }

private:
    test::CliRun control(const QString &command, const QStringList &options = {}) const
    {
        return test::runCliCommand(QStringList{command, m_folder->filePath(u"cluster.dasplan"_s)} +
                                   options);
    }

    void stop_needs_a_confirmation()
    {
        for (const QString &command : {u"stop"_s, u"restart"_s})
            QCOMPARE(control(command).exitCode, int(ExitUsage));
        QCOMPARE(control(u"start"_s).exitCode, int(ExitDone));
        QCOMPARE(startAndStopSigns(), u"++"_s);
    }

    void restart_goes_one_node_at_a_time()
    {
        const test::CliRun result = control(u"restart"_s, {u"--yes"_s});
        QVERIFY2(result.exitCode == ExitDone && result.out.contains("Both nodes are running"),
                 (result.out + result.err).constData());
        QCOMPARE(startAndStopSigns(), u"++-+-+"_s);
    }

    void node_is_not_restarted_while_its_partner_is_stopped()
    {
        const test::CliRun stopRun = control(u"stop"_s, {u"--node"_s, u"receiver2"_s, u"--yes"_s});
        QVERIFY2(stopRun.exitCode == ExitDone &&
                     stopRun.out.startsWith("stopped      receiver2\n\n"),
                 (stopRun.out + stopRun.err).constData());
        const test::CliRun refusedRun =
            control(u"restart"_s, {u"--node"_s, u"receiver1"_s, u"--yes"_s});
        QVERIFY2(refusedRun.exitCode == ExitUsage &&
                     refusedRun.err.contains("receiver2 has to take over"),
                 (refusedRun.out + refusedRun.err).constData());
        QCOMPARE(startAndStopSigns(), u"++-+-+-"_s);
    }

    void start_respects_the_lock_of_another_deployment()
    {
        const QString lock = m_plan.nodes[0].home + u"/das-setup-state/deployment-lock"_s;
        QVERIFY(QDir().mkpath(lock));
        QVERIFY_OK(writeFile(lock + u"/other"_s, "ann@laptop\n", kPublicFileMode));
        const test::CliRun refusedRun = control(u"start"_s);
        QVERIFY2(refusedRun.exitCode == ExitUsage && refusedRun.err.contains("ann@laptop"),
                 (refusedRun.out + refusedRun.err).constData());
        QCOMPARE(control(u"start"_s, {u"--take-over"_s}).exitCode, int(ExitDone));
        QCOMPARE(m_fakeJava->runningServerCount(), 2);
        QVERIFY(!QFileInfo::exists(lock));
    }

    void lost_host_does_not_keep_the_other_server_from_stopping_and_starting()
    {
        createFile(u"lost"_s, {});
        const test::CliRun stopRun = control(u"stop"_s, {u"--yes"_s});
        QVERIFY2(stopRun.exitCode == ExitIssuesFound &&
                     stopRun.out.contains("failed       receiver2  "),
                 (stopRun.out + stopRun.err).constData());
        QCOMPARE(m_fakeJava->runningServerCount(), 1);
        QCOMPARE(control(u"start"_s, {u"--node"_s, u"receiver1"_s}).exitCode, int(ExitDone));
        QCOMPARE(m_fakeJava->runningServerCount(), 2);
    }

    /// Returns a plus sign for each start of a server so far, and a minus sign for each stop.
    QString startAndStopSigns() const
    {
        QString signs;
        for (const QString &entry : m_fakeJava->startStopHistory())
            signs += entry.front();
        return signs;
    }

    // The steps of the scenarios, in order.

    void host_lost_before_installation_leaves_both_nodes_unchanged()
    {
        // The host is lost during the status query, the host check and the installation.
        for (const char *pattern :
             {"inspect'? '?--members", "check'? '?--message-keys", "das_as_user '?install'? "}) {
            deployWithHostOutageAt(pattern);
            QVERIFY2(!hasDatabaseUser(0, "first") && !hasDatabaseUser(1, "first"), pattern);
            QCOMPARE(m_fakeJava->runningServerCount(), 0);
        }
    }

    void first_node_keeps_running_if_the_second_host_is_lost_at_server_start()
    {
        deployWithHostOutageAt("das_as_user '?start'? ");
        QCOMPARE(m_fakeJava->startedServerFolders(), QStringList{m_plan.nodes[0].home});
    }

    void deployment_fails_if_a_host_disconnects_during_lock_release()
    {
        deployWithHostOutageAt("das_as_user '?unlock'? ");
        QCOMPARE(m_fakeJava->runningServerCount(), 2);
    }

    void repeated_deploy_finishes_without_a_question_or_a_restart()
    {
        const test::CliRun successfulRun = run(u"deploy"_s);
        QVERIFY2(successfulRun.exitCode == ExitDone,
                 (successfulRun.out + successfulRun.err).constData());
        QCOMPARE(successfulRun.out.count("joined  "), 2);
        for (const QByteArray &line : successfulRun.out.split('\n'))
            QVERIFY2(line.isEmpty() || !successfulRun.err.contains(line + '\n'), line.constData());
        QVERIFY2(successfulRun.out.contains("Both nodes are running.") &&
                     successfulRun.out.contains("Dashboards: https://"),
                 successfulRun.out.constData());
        QCOMPARE(m_fakeJava->startedServerFolders().size(), 2);
    }

    void host_lost_during_a_change_stops_no_server()
    {
        m_plan.connection().user = u"second"_s;
        // The host is lost while its files are read, while the lock is acquired, and during the
        // restart.
        for (const char *pattern :
             {"^run_read ", "das_as_user '?lock'? ", "das_as_user '?restart'? "}) {
            deployWithHostOutageAt(pattern);
            QVERIFY2(hasDatabaseUser(0, "first") && hasDatabaseUser(1, "first"), pattern);
            QCOMPARE(m_fakeJava->startStopHistory().size(), 2);
        }
    }

    void foreign_deployment_lock_requires_the_take_over_option()
    {
        QVERIFY(QDir(m_folder->filePath(u"data/das-setup/runs"_s)).removeRecursively());
        // The interrupted deployment has left its lock on receiver2.
        const test::CliRun dryRun = run(u"deploy"_s, {u"--dry-run"_s});
        QVERIFY2(dryRun.err.contains("so the nodes may still change"), dryRun.err.constData());
        const test::CliRun refusedRun = run(u"deploy"_s);
        QVERIFY2(refusedRun.exitCode == ExitUsage && refusedRun.err.contains("--take-over"),
                 (refusedRun.out + refusedRun.err).constData());
        QVERIFY(hasDatabaseUser(0, "first"));
        const test::CliRun successfulRun = run(u"deploy"_s, {u"--take-over"_s});
        QVERIFY2(successfulRun.exitCode == ExitDone,
                 (successfulRun.out + successfulRun.err).constData());
        QVERIFY(hasDatabaseUser(0, "second") && hasDatabaseUser(1, "second"));
    }

    void undo_continues_to_work_after_a_failed_change()
    {
        // The last change has made receiver2 the active receiver, so it now restarts last.
        m_fakeJava->injectServerFailure(u"refused"_s, m_plan.nodes[1].home);
        qputenv(kDatabasePasswordVariable, "refused-Passw0rd");
        m_plan.connection().user = u"third"_s;
        const test::CliRun failedRun = run(u"deploy"_s);
        QVERIFY2(failedRun.out.contains("It is running again with its previous files"),
                 (failedRun.out + failedRun.err).constData());
        QVERIFY(hasDatabaseUser(0, "third") && hasDatabaseUser(1, "second"));
        for (const char *user : {"second", "first"}) {
            const test::CliRun undoRun = run(u"undo"_s);
            QVERIFY2(undoRun.exitCode == ExitDone, (undoRun.out + undoRun.err).constData());
            QVERIFY(hasDatabaseUser(0, user) && hasDatabaseUser(1, user));
        }
        const test::CliRun refusedRun = run(u"undo"_s);
        QVERIFY2(refusedRun.exitCode == ExitUsage &&
                     refusedRun.err.contains("use --accept remove-cluster"),
                 refusedRun.err.constData());
        QCOMPARE(m_fakeJava->runningServerCount(), 2);
        QCOMPARE(run(u"undo"_s, {u"--accept"_s, u"remove-cluster"_s}).exitCode, int(ExitDone));
        QCOMPARE(m_fakeJava->runningServerCount(), 0);
        m_fakeJava->injectServerFailure(u"refused"_s, {});
    }

    void cluster_is_deployed()
    {
        const test::CliRun successfulRun = deployWithDatabaseUser(u"first"_s);
        QVERIFY2(successfulRun.exitCode == ExitDone,
                 (successfulRun.out + successfulRun.err).constData());
    }

    /// Version 2.0 wrote the mounts that "replace" now asks for.
    void mounts_of_version_2_0_become_virtual_without_a_restart()
    {
        const QString registryXml = m_plan.nodes[0].home + u"/repository/conf/registry.xml"_s;
        const QStringList startsAndStops = m_fakeJava->startStopHistory();
        m_plan.registry.mount = RegistryMountMode::DiscardExisting;
        QCOMPARE(run(u"deploy"_s, {u"--accept"_s, u"registry-loss"_s}).exitCode, int(ExitDone));
        QCOMPARE(readFile(registryXml).value().count("overwrite=\"virtual\""), 0);
        m_plan.registry.mount.reset();
        QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
        QCOMPARE(readFile(registryXml).value().count("overwrite=\"virtual\""), 2);
        QCOMPARE(m_fakeJava->startStopHistory(), startsAndStops);
    }

    void deploy_and_undo_fail_if_the_diagnosis_has_an_error()
    {
        const QString logFile = m_plan.nodes[0].home + u"/repository/logs/wso2carbon.log"_s;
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
            const test::CliRun result = run(command);
            QVERIFY2(result.exitCode == ExitIssuesFound &&
                         result.out.contains("the cluster is not working") &&
                         !result.out.contains("Management console"),
                     (result.out + result.err).constData());
        }
        QVERIFY_OK(writeFile(logFile, log, kPublicFileMode));
    }

    void deploy_fails_if_a_server_has_not_finished_its_start()
    {
        const QString logFile = m_plan.nodes[0].home + u"/repository/logs/wso2carbon.log"_s;
        const QByteArray log = readFile(logFile).value();
        QVERIFY_OK(writeFile(logFile, QByteArray(log).replace("WSO2 Carbon started in", "Waiting"),
                             kPublicFileMode));
        const test::CliRun result = run(u"deploy"_s);
        QVERIFY_OK(writeFile(logFile, log, kPublicFileMode));
        QVERIFY2(result.exitCode == ExitIssuesFound && result.out.contains("1 of 2 nodes"),
                 (result.out + result.err).constData());
    }

    void dry_run_warns_that_a_restart_can_lose_events()
    {
        m_plan.connection().user = u"other"_s;
        const test::CliRun dryRun = run(u"deploy"_s, {u"--dry-run"_s});
        QVERIFY2(dryRun.err.contains("can be lost without an error") &&
                     dryRun.err.contains("use --close-event-ports"),
                 (dryRun.out + dryRun.err).constData());
    }

    void indexer_that_drops_out_of_the_indexer_group_is_restarted()
    {
        simulateServerStartupFault(u"dropouts"_s, 1);
        const test::CliRun successfulRun = deployWithDatabaseUser(u"fourth"_s);
        QVERIFY2(successfulRun.exitCode == ExitDone &&
                     successfulRun.out.contains("dropped out of the group"),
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
        QVERIFY(hasDatabaseUser(0, "fifth"));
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
        m_plan.ssh.timeoutSeconds = 30;
        const test::CliRun failedRun = deployWithDatabaseUser(u"sixth"_s);
        QVERIFY2(failedRun.exitCode == ExitIssuesFound &&
                     failedRun.out.contains("stop all nodes, then start them"),
                 (failedRun.out + failedRun.err).constData());
        QCOMPARE(m_firstNodeStartCount, 1);
        QVERIFY(hasDatabaseUser(0, "sixth"));
    }
};

const test::Registration<TestDeployCommand> registration;

} // namespace das::tst_deploycommand

#include "tst_deploycommand.moc"
