#include "cli/cli.h"
#include "plan/planjson.h"
#include "plan/secrets.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/networksandbox.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/sshcluster.h"
#include "support/testmain.h"

#include <QDir>
#include <QTest>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_rollingupdate {

/// Updates the product pack of a running cluster over SSH. Root deploys, and another user owns the
/// installation folders.
class TestRollingUpdate : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    test::SshCluster m_cluster;
    ClusterPlan &m_plan = m_cluster.plan;
    qsizetype m_seenStartAndStopCount = 0;
    QByteArray m_lastOutput;

    int runCommand(const QString &command,
                   const QStringList &options = {u"--no-databases"_s, u"--yes"_s})
    {
        m_cluster.createFile(u"cluster.dasplan"_s, planToJson(m_plan));
        const test::CliRun result =
            test::runCliCommand(QStringList{command, m_cluster.path(u"cluster.dasplan"_s)} +
                                m_cluster.optionsFor(command) + options);
        m_lastOutput = result.out + result.err;
        return result.exitCode;
    }

    /// Returns the stops and starts since the last call, such as "-homes/dashboard +new/dashboard".
    QString takeServerStartsAndStops()
    {
        const QStringList history = m_cluster.java.startStopHistory();
        QStringList events;
        for (const QString &line :
             history.mid(std::exchange(m_seenStartAndStopCount, history.size())))
            events.append(line.first(1) + line.section(u'/', -2));
        return events.join(u' ');
    }

    void setParentFolderOfInstallations(const QString &parent)
    {
        for (NodePlan &node : m_plan.nodes)
            node.home = m_cluster.path(parent + u'/' + node.id);
    }

    void writeAnalyzerIndexFile(const QString &parent, const QByteArray &content) const
    {
        m_cluster.createFile(parent + u"/analyzer1/repository/data/index"_s, content);
        test::SshCluster::chownToServerUser(m_cluster.path(parent + u"/analyzer1"_s));
    }

    void verifyAnalyzerFolderAndIndex(const QString &parent, const QByteArray &index) const
    {
        const QString home = m_cluster.path(parent + u"/analyzer1"_s);
        QCOMPARE(readFile(home + u"/repository/data/index"_s).value_or("missing"), index);
        QCOMPARE(QFileInfo(home + u"/repository/data/index"_s).owner(),
                 QString::fromLatin1(test::kServerUserName));
        QCOMPARE(QFileInfo(m_plan.spark.symbolicLink).symLinkTarget(), home);
        QCOMPARE(m_cluster.java.runningServerCount(), 2);
        QVERIFY(!QFileInfo::exists(home + u"/das-setup-backup/deployment-lock"_s));
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("sshd");
        if (::geteuid() != 0 && !qEnvironmentVariableIsSet("DAS_REQUIRE_SERVERS"))
            QSKIP("only root can start the SSH hosts");
        if (!m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("no network of its own may be made here");
        m_network.writeHostsFile("127.0.0.1 localhost\n");
        m_cluster.start({u"receiver1"_s, u"analyzer1"_s});
        m_plan.pattern = Pattern::Custom;
        m_plan.nodes[0].roles = Role::Receiver | Role::Indexer | Role::Dashboard;
        m_plan.deploymentSync.autoCommitNodeId = u"receiver1"_s;
        m_cluster.useSshConfiguration();
        QVERIFY(QDir(m_plan.nodes[0].home).removeRecursively()); // The deployment unpacks this one.
        qputenv(kDatabasePasswordVariable, "mysql-Passw0rd");
        qputenv(kSvnPasswordVariable, "svn-Passw0rd");
        QVERIFY2(runCommand(u"deploy"_s) == ExitDone, m_lastOutput.constData());
        writeAnalyzerIndexFile(u"homes"_s, "first");
        takeServerStartsAndStops();
        setParentFolderOfInstallations(u"new"_s);
    }

    void pack_is_updated_and_the_update_is_undone()
    {
        DAS_RUN_STEP(dry_run_announces_the_move_to_new_installation_folders());
        DAS_RUN_STEP(node_that_fails_in_the_new_folder_runs_in_the_old_one_again());
        DAS_RUN_STEP(nodes_move_to_their_new_folders_one_at_a_time());
        DAS_RUN_STEP(undo_returns_to_the_old_folders());
        DAS_RUN_STEP(deploying_the_earlier_plan_returns_to_the_old_folders());
        DAS_RUN_STEP(last_undo_succeeds_although_the_new_folders_remain());
    }

private:
    // The steps of the scenario, in order.

    void dry_run_announces_the_move_to_new_installation_folders()
    {
        QVERIFY2(runCommand(u"deploy"_s, {u"--dry-run"_s}) == ExitDone, m_lastOutput.constData());
        QVERIFY2(m_lastOutput.contains("analyzer1  moves from " +
                                       m_cluster.path(u"homes/analyzer1"_s).toUtf8()),
                 m_lastOutput.constData());
        QVERIFY(!QFileInfo::exists(m_cluster.path(u"new"_s)));
    }

    void node_that_fails_in_the_new_folder_runs_in_the_old_one_again()
    {
        m_cluster.java.injectServerFailure(u"port-taken"_s, m_plan.node(u"analyzer1"_s)->home);
        QVERIFY2(runCommand(u"deploy"_s) == ExitIssuesFound, m_lastOutput.constData());
        m_cluster.java.injectServerFailure(u"port-taken"_s, {});
        QVERIFY2(m_lastOutput.contains("running again with its previous files"),
                 m_lastOutput.constData());
        QVERIFY(takeServerStartsAndStops().endsWith(u"+homes/analyzer1"_s));
        verifyAnalyzerFolderAndIndex(u"homes"_s, "first");
    }

    void nodes_move_to_their_new_folders_one_at_a_time()
    {
        writeAnalyzerIndexFile(u"homes"_s, "second");
        QVERIFY2(runCommand(u"deploy"_s) == ExitDone, m_lastOutput.constData());
        QCOMPARE(takeServerStartsAndStops(),
                 u"-homes/analyzer1 +new/analyzer1 -homes/receiver1 +new/receiver1"_s);
        verifyAnalyzerFolderAndIndex(u"new"_s, "second");
        QVERIFY2(runCommand(u"deploy"_s) == ExitDone, m_lastOutput.constData());
        QCOMPARE(takeServerStartsAndStops(), QString());
    }

    void undo_returns_to_the_old_folders()
    {
        writeAnalyzerIndexFile(u"new"_s, "third");
        QVERIFY2(runCommand(u"undo"_s, {u"--yes"_s}) == ExitDone, m_lastOutput.constData());
        QCOMPARE(takeServerStartsAndStops(),
                 u"-new/analyzer1 +homes/analyzer1 -new/receiver1 +homes/receiver1"_s);
        verifyAnalyzerFolderAndIndex(u"homes"_s, "third");
        runCommand(u"status"_s, {u"--user"_s, u"root"_s});
        QVERIFY2(m_lastOutput.contains("The node is in " +
                                       m_cluster.path(u"homes/analyzer1"_s).toUtf8()),
                 m_lastOutput.constData());
    }

    void deploying_the_earlier_plan_returns_to_the_old_folders()
    {
        QVERIFY2(runCommand(u"deploy"_s) == ExitDone, m_lastOutput.constData());
        writeAnalyzerIndexFile(u"new"_s, "fourth");
        takeServerStartsAndStops();
        setParentFolderOfInstallations(u"homes"_s);
        QVERIFY2(runCommand(u"deploy"_s) == ExitDone, m_lastOutput.constData());
        QCOMPARE(takeServerStartsAndStops(),
                 u"-new/analyzer1 +homes/analyzer1 -new/receiver1 +homes/receiver1"_s);
        verifyAnalyzerFolderAndIndex(u"homes"_s, "fourth");
    }

    void last_undo_succeeds_although_the_new_folders_remain()
    {
        for (int i = 0; i < 3; ++i)
            QVERIFY2(runCommand(u"undo"_s, {u"--yes"_s, u"--accept"_s, u"remove-cluster"_s}) ==
                         ExitDone,
                     m_lastOutput.constData());
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
        QVERIFY(!QFileInfo::exists(m_plan.nodes[0].home));
    }
};

const test::Registration<TestRollingUpdate> registration;

} // namespace das::tst_rollingupdate

#include "tst_rollingupdate.moc"
