#include "cli/cli.h"
#include "deploy/deployment.h"
#include "plan/planjson.h"
#include "plan/secrets.h"
#include "profile/profilecatalog.h"
#include "support/clirun.h"
#include "support/fakenodes.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/serverprocess.h"
#include "support/standinjava.h"

#include <QDir>
#include <QTest>

#include <sys/stat.h>

namespace das {

namespace {

/// Stands in for ssh, and runs the command on this computer. The host 192.0.2.21 is lost for good
/// at the first call whose input matches the pattern in the file "lose". Its input is a tar archive
/// from Ansible or a script from DAS Setup, and both contain the arguments of node.sh as text.
const QByteArray kSsh = R"sh(#!/bin/sh
folder=${0%/bin/ssh}
case " $* " in *" -O"* | " -o ControlPersist ") exit 0 ;; esac # These calls run no command.
for command; do :; done
input=$(mktemp "$folder/input.XXXXXX") && cat >"$input" && exec <"$input"
case " $* " in
*" 192.0.2.21 "*)
    [ ! -s "$folder/lose" ] || ! grep -a -q -E -f "$folder/lose" "$input" || touch "$folder/lost"
    if [ -e "$folder/lost" ]; then
        echo "ssh: connect to host 192.0.2.21 port 22: Connection timed out" >&2
        exit 255
    fi
    ;;
esac
exec sh -c "$command"
)sh";

/// Counts the starts of the real ansible-playbook, which follows in PATH.
const QByteArray kCountingAnsible = R"sh(#!/bin/sh
echo start >>"${0%/ansible-playbook}/ansible-starts"
PATH=${PATH#*:} && program=$(command -v ansible-playbook) && PATH=${0%/ansible-playbook}:$PATH
exec "$program" "$@"
)sh";

} // namespace

/// Deploys two receivers with the real Ansible and node.sh, but without root and without a network.
/// The test functions build on each other.
class TestDeployCommand : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    test::StandInJava m_java;
    ClusterPlan m_plan;
    qsizetype m_firstNodeStarts = 0;

    void createFile(const QString &name, const QByteArray &bytes) const
    {
        QVERIFY_OK(writeFile(m_folder.filePath(name), bytes, kPublicFileMode));
    }

    test::CliRun run(const QString &command, const QStringList &options = {}) const
    {
        createFile(u"cluster.dasplan"_s, planToJson(m_plan));
        return test::runCliCommand(QStringList{command, m_folder.filePath(u"cluster.dasplan"_s),
                                               u"--no-databases"_s, u"--yes"_s, u"--settings"_s,
                                               m_folder.filePath(u"settings.yml"_s)} +
                                   options);
    }

    /// Returns true if the node's files name the database user `user`.
    bool hasUser(qsizetype node, const QByteArray &user) const
    {
        return readFile(m_plan.nodes[node].home +
                        u"/repository/conf/datasources/master-datasources.xml"_s)
            .value()
            .contains("<username>" + user + '<');
    }

    /// Deploys, loses receiver2 at the step that matches `pattern`, and then brings it back.
    void deployAndLoseHostAt(const QByteArray &pattern) const
    {
        createFile(u"lose"_s, pattern + '\n');
        const test::CliRun lost = run(u"deploy"_s);
        createFile(u"lose"_s, {});
        QVERIFY(QFile::remove(m_folder.filePath(u"lost"_s)));
        QVERIFY2(lost.exitCode == ExitIssuesFound && lost.out.contains("failed      receiver2  "),
                 (lost.out + lost.err).constData());
    }

    /// Makes the next `count` starts of receiver1 show a fault of StandInJava.
    void setFaultCount(const QString &fault, int count) const
    {
        QVERIFY_OK(writeFile(m_plan.nodes[0].home + u'/' + fault, QByteArray::number(count),
                             kPublicFileMode));
    }

    /// Deploys another database user, and counts the starts of receiver1 in m_firstNodeStarts.
    test::CliRun deployUser(const QString &user)
    {
        const qsizetype before = m_java.startedServerFolders().count(m_plan.nodes[0].home);
        m_plan.connection().user = user;
        const test::CliRun result = run(u"deploy"_s);
        m_firstNodeStarts = m_java.startedServerFolders().count(m_plan.nodes[0].home) - before;
        return result;
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("ansible-playbook");
        m_plan = test::samplePlanWithHomes(m_folder.path());
        m_plan.nodes.resize(2);
        m_plan.nodes[0].roles = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;
        m_plan.nodes[1].ip = u"192.0.2.21"_s;
        m_plan.pattern = Pattern::Custom;
        m_plan.spark = {};
        m_plan.connection().user = u"first"_s;
        m_plan.source = u"sample/wso2das-3.0.0-sample.zip"_s;
        QCOMPARE(
            test::runCliCommand({u"sample"_s, u"--out"_s, m_folder.filePath(u"sample"_s)}).exitCode,
            0);
        QVERIFY(QDir(m_folder.path()).mkdir(u"bin"_s));
        createFile(u"bin/ssh"_s, kSsh);
        QCOMPARE(::chmod(qPrintable(m_folder.filePath(u"bin/ssh"_s)), 0755), 0);
        createFile(u"bin/ansible-playbook"_s, kCountingAnsible);
        QCOMPARE(::chmod(qPrintable(m_folder.filePath(u"bin/ansible-playbook"_s)), 0755), 0);
        createFile(u"settings.yml"_s, "{das_check_hosts: false, das_manage_hosts: false, "
                                      "das_service: false, das_free_megabytes: 1, das_timeout: 60, "
                                      "das_java_home: " +
                                          m_java.home().toUtf8() + "}\n");
        qputenv("PATH", m_folder.filePath(u"bin:"_s).toUtf8() + qgetenv("PATH"));
        qputenv("XDG_DATA_HOME", m_folder.filePath(u"data"_s).toUtf8());
        qputenv("ANSIBLE_SSH_RETRIES", "0");
        qputenv(kDatabasePasswordVariable, "das"); // It is also a part of the domain and the paths.
        qputenv(kSvnPasswordVariable, "svn-Passw0rd");
    }

    void node_without_a_jdbc_driver_is_refused()
    {
        const test::CliRun refused = run(u"deploy"_s);
        QVERIFY2(refused.out.contains("JDBC driver is missing"),
                 (refused.out + refused.err).constData());
        QCOMPARE(refused.exitCode, int(ExitIssuesFound));
        QVERIFY(!hasUser(0, "first"));
        createFile(u"mysql-connector-java-5.1.49.jar"_s, "driver");
        m_plan.connection().driverJar = m_folder.filePath(u"mysql-connector-java-5.1.49.jar"_s);
    }

    void local_check_inspects_the_folders_without_ssh()
    {
        createFile(u"lost"_s, {});
        const test::CliRun checked = run(u"deploy"_s, {u"--local"_s, u"--check"_s});
        QVERIFY(QFile::remove(m_folder.filePath(u"lost"_s)));
        QVERIFY2(checked.exitCode == ExitDone && checked.out.count("Java 1.8") == 2,
                 (checked.out + checked.err).constData());
    }

    void host_check_that_waits_for_its_turn_gets_the_current_time()
    {
        const test::FakeNodes nodes;
        ClusterWork work{m_plan, {}, {}, profileById(m_plan.product)};
        while (work.plan.nodes.size() <= 20) {
            NodePlan node = m_plan.nodes.last();
            node.id = u"extra%1"_s.arg(work.plan.nodes.size());
            node.ip = u"192.0.2.%1"_s.arg(100 + work.plan.nodes.size());
            work.plan.nodes.append(node);
        }
        const auto timeSentTo = [&nodes](const NodePlan &node) {
            const QStringList words = nodes.lastArguments(node.ip, u"check"_s);
            return words.value(words.indexOf("--time"_L1) + 1).toLongLong();
        };
        // The first checks last until the clock shows the next second.
        const auto delayChecks = [&] {
            const qint64 firstTime = timeSentTo(work.plan.nodes.first());
            const bool hasTimePassed = QTest::qWaitFor(
                [firstTime] { return QDateTime::currentSecsSinceEpoch() > firstTime; });
            return hasTimePassed ? StopRequest::None : StopRequest::Now;
        };
        QVERIFY_OK(deploy(work, {.kind = DeploymentKind::Check, .stopRequest = delayChecks}));
        QVERIFY(timeSentTo(work.plan.nodes.first()) > 0);
        QVERIFY(timeSentTo(work.plan.nodes.last()) > timeSentTo(work.plan.nodes.first()));
    }

    void host_lost_before_it_has_its_files_leaves_the_other_unchanged_data()
    {
        QTest::addColumn<QByteArray>("pattern");
        QTest::newRow("inspection") << QByteArray("status'? '?--members");
        QTest::newRow("host check") << QByteArray("check'? '?--free-megabytes");
        QTest::newRow("installation") << QByteArray("node.sh\" install --");
    }
    void host_lost_before_it_has_its_files_leaves_the_other_unchanged()
    {
        QFETCH(QByteArray, pattern);
        deployAndLoseHostAt(pattern);
        QVERIFY(!hasUser(0, "first") && !hasUser(1, "first"));
        QCOMPARE(m_java.runningServerCount(), 0);
    }

    void host_lost_at_its_start_leaves_the_first_node_running()
    {
        deployAndLoseHostAt("node.sh\" start --");
        QCOMPARE(m_java.startedServerFolders(), QStringList{m_plan.nodes[0].home});
    }

    void host_lost_at_the_end_fails_although_all_servers_run()
    {
        deployAndLoseHostAt("node.sh\" unlock --");
        QCOMPARE(m_java.runningServerCount(), 2);
    }

    void each_deployment_has_started_ansible_only_once()
    {
        // Three of the deployments so far have got as far as their waves, and each had several.
        QCOMPARE(readFile(m_folder.filePath(u"bin/ansible-starts"_s)).value_or(QByteArray()),
                 QByteArray("start\n").repeated(3));
    }

    void same_command_finishes_without_a_question_or_a_restart()
    {
        const test::CliRun done = run(u"deploy"_s);
        QVERIFY2(done.exitCode == ExitDone, (done.out + done.err).constData());
        QCOMPARE(done.out.count("joined  "), 2);
        QVERIFY2(done.out.contains("Both nodes are running.") &&
                     done.out.contains("Dashboards: https://"),
                 done.out.constData());
        QCOMPARE(m_java.startedServerFolders().size(), 2);
    }

    void host_lost_during_a_change_stops_no_server_data()
    {
        QTest::addColumn<QByteArray>("pattern");
        QTest::newRow("snapshot") << QByteArray("digest_salt=[0-9a-f]{32}");
        QTest::newRow("lock") << QByteArray("node.sh\" lock --");
        QTest::newRow("restart") << QByteArray("node.sh\" restart --");
    }
    void host_lost_during_a_change_stops_no_server()
    {
        QFETCH(QByteArray, pattern);
        m_plan.connection().user = u"second"_s;
        deployAndLoseHostAt(pattern);
        QVERIFY(hasUser(0, "first") && hasUser(1, "first"));
        QCOMPARE(m_java.startStopHistory().size(), 2);
    }

    void lock_of_another_computer_is_taken_only_with_take_over()
    {
        QVERIFY(QDir(m_folder.filePath(u"data/das-setup/runs"_s)).removeRecursively());
        const test::CliRun refused = run(u"deploy"_s); // receiver2 still has the last run's lock.
        QVERIFY2(refused.exitCode == ExitUsage && refused.err.contains("--take-over"),
                 (refused.out + refused.err).constData());
        QVERIFY(hasUser(0, "first"));
        const test::CliRun done = run(u"deploy"_s, {u"--take-over"_s});
        QVERIFY2(done.exitCode == ExitDone, (done.out + done.err).constData());
        QVERIFY(hasUser(0, "second") && hasUser(1, "second"));
    }

    void undo_continues_to_work_after_a_failed_change()
    {
        m_java.setFault(u"refused"_s, m_plan.nodes[0].home);
        qputenv(kDatabasePasswordVariable, "refused-Passw0rd");
        m_plan.connection().user = u"third"_s;
        const test::CliRun failed = run(u"deploy"_s);
        QVERIFY2(failed.out.contains("It is running again with its previous files"),
                 (failed.out + failed.err).constData());
        QVERIFY(hasUser(0, "second") && hasUser(1, "third"));
        for (const char *user : {"second", "first"}) {
            const test::CliRun undone = run(u"undo"_s);
            QVERIFY2(undone.exitCode == ExitDone, (undone.out + undone.err).constData());
            QVERIFY(hasUser(0, user) && hasUser(1, user));
        }
        QCOMPARE(run(u"undo"_s).exitCode, int(ExitDone));
        QCOMPARE(m_java.runningServerCount(), 0);
    }

    void cluster_can_be_deployed_again_after_the_last_undo()
    {
        m_java.setFault(u"refused"_s, {});
        const test::CliRun done = deployUser(u"first"_s);
        QVERIFY2(done.exitCode == ExitDone, (done.out + done.err).constData());
    }

    void dry_run_says_what_a_restart_may_lose()
    {
        m_plan.connection().user = u"other"_s;
        const test::CliRun review = run(u"deploy"_s, {u"--dry-run"_s});
        QVERIFY2(review.err.contains("can be lost without an error") &&
                     review.err.contains("use --close-event-ports"),
                 (review.out + review.err).constData());
    }

    void indexer_that_drops_out_is_restarted()
    {
        setFaultCount(u"dropouts"_s, 1);
        const test::CliRun done = deployUser(u"fourth"_s);
        QVERIFY2(done.exitCode == ExitDone && done.out.contains("dropped out of the group"),
                 (done.out + done.err).constData());
        QCOMPARE(m_firstNodeStarts, 2);
    }

    void indexer_that_stays_out_is_reported_and_keeps_its_new_files()
    {
        setFaultCount(u"dropouts"_s, 9);
        const test::CliRun failed = deployUser(u"fifth"_s);
        QVERIFY2(failed.exitCode == ExitIssuesFound &&
                     failed.out.contains("failed      receiver1  It is still not in the group"),
                 (failed.out + failed.err).constData());
        QCOMPARE(m_firstNodeStarts, 3);
        QVERIFY(hasUser(0, "fifth"));
    }

    void resumed_deployment_restarts_the_indexer_again()
    {
        setFaultCount(u"dropouts"_s, 0);
        const test::CliRun done = deployUser(u"fifth"_s);
        QVERIFY2(done.exitCode == ExitDone, (done.out + done.err).constData());
        QCOMPARE(m_firstNodeStarts, 1);
    }

    void start_that_the_cluster_blocks_keeps_its_new_files()
    {
        setFaultCount(u"leaderless-starts"_s, 1);
        const QByteArray settings = readFile(m_folder.filePath(u"settings.yml"_s)).value();
        createFile(u"settings.yml"_s,
                   QByteArray(settings).replace("das_timeout: 60", "das_timeout: 30"));
        const test::CliRun failed = deployUser(u"sixth"_s);
        createFile(u"settings.yml"_s, settings);
        QVERIFY2(failed.exitCode == ExitIssuesFound &&
                     failed.out.contains("stop all nodes, then start them"),
                 (failed.out + failed.err).constData());
        QCOMPARE(m_firstNodeStarts, 1);
        QVERIFY(hasUser(0, "sixth"));
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestDeployCommand)
#include "tst_deploycommand.moc"
