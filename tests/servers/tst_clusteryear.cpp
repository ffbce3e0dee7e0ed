#include "change/computechanges.h"
#include "cli/cli.h"
#include "pack/packsource.h"
#include "plan/planjson.h"
#include "plan/secrets.h"
#include "profile/profilecatalog.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/networksandbox.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/sshcluster.h"

#include <QDir>
#include <QProcess>
#include <QTest>

#include <algorithm>
#include <csignal>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das {

/// Six nodes and then seven, each a host behind its own ssh server, after their first day.
class TestClusterYear : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    test::SshCluster m_cluster;
    ClusterPlan &m_plan = m_cluster.plan;
    QHash<QString, Roles> m_roles; ///< of each home
    qsizetype m_seen = 0;          ///< of the history

    test::CliRun run(const QStringList &more = {})
    {
        for (const NodePlan &node : std::as_const(m_plan.nodes))
            m_roles.insert(node.home, node.roles);
        m_cluster.createFile(u"cluster.dasplan"_s, planToJson(m_plan));
        m_cluster.writeAnsibleAndSshSettings();
        return test::runCliCommand(QStringList{u"rollout"_s, m_cluster.path(u"cluster.dasplan"_s),
                                               u"--settings"_s, m_cluster.path(u"settings.yml"_s),
                                               u"--no-databases"_s} +
                                   more);
    }

    static void setPassword(const QByteArray &password)
    {
        qputenv(kDatabasePasswordVariable, password);
        qputenv(kSvnPasswordVariable, "svn-Passw0rd");
    }

    /// What happened since it was asked last: "-receiver2 +receiver2".
    QString news()
    {
        const QStringList lines = m_cluster.java.startStopHistory().mid(
            std::exchange(m_seen, m_cluster.java.startStopHistory().size()));
        QStringList news;
        for (const QString &line : lines)
            news.append(line.first(1) + line.section(u'/', -1));
        return news.join(u' ');
    }

    /// How many files of the home are not what the plan and the password of now make of them.
    qsizetype filesBehind(const NodePlan &node) const
    {
        const Result<NodeChanges> changes = computeChanges(
            *profileById(m_plan.product), m_plan, node, secretsFromEnvironment(), *samplePack());
        return std::ranges::count_if(changes->files, [&node](const FileChange &file) {
            return readFile(node.home + u'/' + file.path).value() != file.after;
        });
    }

    void verifyAllAreNew() const
    {
        for (const NodePlan &node : m_plan.nodes)
            QVERIFY2(filesBehind(node) == 0, qPrintable(node.id));
        QCOMPARE(m_cluster.java.runningServerCount(), m_plan.nodes.size());
    }

    /// The home of a machine that was just set up.
    void unpackHome(const QString &home) const
    {
        const QTemporaryDir other;
        test::samplePlanWithHomes(other.path());
        QDir().mkpath(QFileInfo(home).path());
        QCOMPARE(QProcess::execute(u"cp"_s, {u"-a"_s, other.filePath(u"homes/receiver1"_s), home}),
                 0);
        test::SshCluster::chownToServerUser(home);
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("ansible-playbook");
        DAS_NEEDS_PROGRAM("sshd");
        if (::geteuid() != 0 && !qEnvironmentVariableIsSet("DAS_REQUIRE_SERVERS"))
            QSKIP("only root can start the SSH hosts");
        if (!m_network.enter())
            DAS_SKIP_UNPRIVILEGED("no network of its own may be made here");
        m_network.writeHostsFile("127.0.0.1 localhost\n");
        m_cluster.serverUser.clear();
        m_cluster.start({u"receiver1"_s, u"receiver2"_s, u"analyzer1"_s, u"indexer1"_s,
                         u"indexer2"_s, u"dashboard"_s});
        setPassword("first-Passw0rd");
        const test::CliRun first = run();
        QVERIFY2(first.exitCode == ExitDone, (first.out + first.err).constData());
        verifyAllAreNew();
        news();
    }

    /// Root has deployed without naming an owner.
    void servers_run_as_the_owner_of_their_installation_folder()
    {
        for (const NodePlan &node : std::as_const(m_plan.nodes)) {
            const QFileInfo process(
                u"/proc/%1"_s.arg(test::StandInJava::serverProcessId(node.home)));
            QCOMPARE(process.owner(), QString::fromLatin1(test::kServerUserName));
        }
    }

    void new_password_restarts_one_node_after_another()
    {
        setPassword("second-Passw0rd");
        const test::CliRun done = run();
        QVERIFY2(done.exitCode == ExitDone, (done.out + done.err).constData());
        QVERIFY(!(done.out + done.err).contains("-Passw0rd"));
        QVERIFY2(done.err.contains("dashboard  restarts: password (master-datasources.xml"),
                 done.err.constData());
        verifyAllAreNew();
        QCOMPARE(news(), u"-dashboard +dashboard -indexer2 +indexer2 -indexer1 +indexer1 "
                         "-analyzer1 +analyzer1 -receiver2 +receiver2 -receiver1 +receiver1"_s);
    }

    void manual_edit_survives_later_deployments()
    {
        const QString file = m_plan.node(u"dashboard"_s)->home + u"/repository/conf/carbon.xml"_s;
        const QByteArray edit = "<!-- <password>own</password> -->";
        QVERIFY_OK(writeFile(file, readFile(file).value() + edit, kPublicFileMode));
        const auto node = std::ranges::find(m_plan.nodes, u"dashboard"_s, &NodePlan::id);
        for (const QString &name : {u"first.example.com"_s, u"second.example.com"_s}) {
            node->hostName = name;
            const test::CliRun done = run();
            QVERIFY2(done.exitCode == ExitDone, (done.out + done.err).constData());
            QCOMPARE(news(), u"-dashboard +dashboard"_s);
            QVERIFY(readFile(file).value().contains(name.toUtf8()));
            QVERIFY(readFile(file).value().endsWith(edit));
        }
        QVERIFY_OK(writeFile(file, readFile(file).value().chopped(edit.size()), kPublicFileMode));
    }

    void new_node_joins_while_the_others_keep_running()
    {
        NodePlan node = *m_plan.node(u"indexer1"_s);
        node.id = u"indexer3"_s;
        node.ip = u"192.0.2.31"_s;
        node.hostName = u"indexer3.example.com"_s;
        node.managementHostName = u"mgt.indexer3.example.com"_s;
        node.database = u"dasindexer3"_s;
        node.home = m_cluster.path(u"homes/indexer3"_s);
        unpackHome(node.home);
        m_cluster.addHost(node);
        m_plan.nodes.append(node);
        const test::CliRun done = run();
        QVERIFY2(done.exitCode == ExitDone, (done.out + done.err).constData());
        verifyAllAreNew();
        QCOMPARE(news(), u"+indexer3"_s);
    }

    void one_node_is_replaced_and_one_removed()
    {
        const auto node = std::ranges::find(m_plan.nodes, u"receiver2"_s, &NodePlan::id);
        const NodePlan old = *node;
        const NodePlan gone = *m_plan.node(u"indexer2"_s);
        node->ip = u"192.0.2.32"_s;
        node->home = m_cluster.path(u"homes/receiver2-new"_s);
        unpackHome(node->home);
        m_cluster.addHost(*node);
        m_plan.nodes.removeIf([&gone](const NodePlan &one) { return one.id == gone.id; });
        const test::CliRun unasked = run();
        QCOMPARE(unasked.exitCode, int(ExitUsage));
        QVERIFY2(unasked.err.contains("indexer2 (192.0.2.25)"), unasked.err.constData());
        QCOMPARE(news(), QString());
        const test::CliRun done = run({u"--yes"_s});
        QVERIFY2(done.exitCode == ExitDone, (done.out + done.err).constData());
        QVERIFY2(done.out.contains("removed     receiver2 (192.0.2.21)"), done.out.constData());
        verifyAllAreNew();
        QCOMPARE(news(), u"-receiver2 +receiver2-new -indexer2"_s);
        const QByteArray history =
            *readFile(m_plan.nodes.first().home + u"/das-setup-backup/history"_s);
        QCOMPARE(history.count("\nremoved="), 2);
        for (const NodePlan &stopped : {old, gone})
            QCOMPARE(test::firstDifference(m_cluster.snapshotHome(stopped),
                                           m_cluster.homeSnapshots[stopped.id]),
                     QString());
    }

    /// As after a power cut: the server is gone without a word, and its host starts it again.
    void server_starts_again_after_its_host_reboots()
    {
        const NodePlan &node = *m_plan.node(u"indexer1"_s);
        const int pid = test::StandInJava::serverProcessId(node.home);
        QCOMPARE(::kill(pid, SIGKILL), 0);
        QVERIFY(QFile::remove(m_cluster.java.home() + u"/members/%1"_s.arg(pid)));
        QProcess boot;
        boot.setWorkingDirectory(node.home);
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"JAVA_HOME"_s, m_cluster.java.home());
        boot.setProcessEnvironment(environment);
        boot.start(u"su"_s, {QString::fromLatin1(test::kServerUserName), u"-s"_s, u"/bin/sh"_s,
                             u"-c"_s, u"sh bin/wso2server.sh -indexerNode start"_s});
        QVERIFY(boot.waitForFinished());
        QTRY_COMPARE_WITH_TIMEOUT(m_cluster.java.runningServerCount(), m_plan.nodes.size(), 60'000);
        QCOMPARE(news(), u"+indexer1"_s);
    }

    void change_that_fails_half_way_can_be_undone()
    {
        const QByteArray before = qgetenv(kDatabasePasswordVariable);
        m_cluster.java.setFault(u"refused"_s, m_plan.node(u"analyzer1"_s)->home);
        setPassword("refused-Passw0rd");
        const test::CliRun failed = run();
        QCOMPARE(failed.exitCode, int(ExitIssuesFound));
        QVERIFY2(failed.out.contains("failed      analyzer1"), failed.out.constData());
        QCOMPARE(m_cluster.java.runningServerCount(), m_plan.nodes.size());
        const QStringList changed{u"dashboard"_s, u"indexer3"_s, u"indexer1"_s};
        for (const NodePlan &node : std::as_const(m_plan.nodes))
            QCOMPARE(filesBehind(node) == 0, changed.contains(node.id));
        news();

        const test::CliRun back = run({u"--back"_s, u"--yes"_s});
        QVERIFY2(back.exitCode == ExitDone, (back.out + back.err).constData());
        setPassword(before);
        verifyAllAreNew();
        QCOMPARE(news(), u"-dashboard +dashboard -indexer3 +indexer3 -indexer1 +indexer1"_s);
    }

    /// As for a test system. Nothing in it says yet that it is another one.
    void deploying_to_a_copied_home_leaves_the_original_cluster_alone()
    {
        const ClusterPlan plan = m_plan;
        NodePlan copy = *m_plan.node(u"receiver1"_s);
        copy.id = u"copy"_s;
        copy.ip = u"192.0.2.40"_s;
        copy.home = m_cluster.path(u"homes/copy"_s);
        copy.roles = Role::Receiver | Role::Analyzer | Role::Indexer | Role::Dashboard;
        QCOMPARE(
            QProcess::execute(u"cp"_s, {u"-a"_s, m_plan.node(u"receiver1"_s)->home, copy.home}), 0);
        m_cluster.addHost(copy);
        m_plan.nodes = {copy};
        m_plan.cluster.domain = u"copy.domain"_s;
        m_plan.spark.symbolicLink = m_cluster.path(u"links/copy"_s); // both are on this machine
        m_plan.deploymentSync.autoCommitNode = copy.id;
        m_plan.pattern = Pattern::Custom;
        const test::CliRun back = run({u"--back"_s, u"--yes"_s});
        const test::CliRun done = run();
        m_plan = plan;
        QVERIFY2(back.out.contains("copy  does not change"), back.out.constData());
        QVERIFY2(done.exitCode == ExitDone, (done.out + done.err).constData());
        QCOMPARE(news(), u"+copy"_s);
        QCOMPARE(::kill(test::StandInJava::serverProcessId(copy.home), SIGTERM), 0);
        QTRY_COMPARE(m_cluster.java.runningServerCount(), m_plan.nodes.size());
    }

    /// Of those that several nodes have.
    void receiver_and_indexer_roles_were_available_at_all_times()
    {
        QMap<QString, Roles> running;
        bool isComplete = false;
        const QStringList history = m_cluster.java.startStopHistory();
        for (const QString &line : history) {
            if (line.startsWith(u'+'))
                running.insert(line.mid(1), m_roles[line.mid(1)]);
            else
                running.remove(line.mid(1));
            isComplete = isComplete || running.size() == 6;
            for (const Role role : {Role::Receiver, Role::Indexer}) {
                const bool isThere = std::ranges::any_of(
                    running, [role](Roles roles) { return roles.testFlag(role); });
                QVERIFY2(isThere || !isComplete, qPrintable(roleName(role) + u" after "_s + line));
            }
        }
        QVERIFY(isComplete);
    }

    void plan_imported_from_the_homes_shows_no_difference()
    {
        QStringList arguments{u"import"_s, u"--out"_s, m_cluster.path(u"read.dasplan"_s)};
        for (const NodePlan &node : std::as_const(m_plan.nodes))
            arguments.append(node.home);
        const test::CliRun read = test::runCliCommand(arguments);
        QVERIFY2(read.exitCode == ExitDone, (read.out + read.err).constData());
        const test::CliRun compared =
            test::runCliCommand({u"diff"_s, m_cluster.path(u"read.dasplan"_s)});
        QVERIFY2(compared.exitCode == ExitDone, (compared.out + compared.err).constData());
        QCOMPARE(compared.out, QByteArray());
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestClusterYear)
#include "tst_clusteryear.moc"
