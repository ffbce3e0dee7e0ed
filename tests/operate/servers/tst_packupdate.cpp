#include "base/plan/planjson.h"
#include "base/plan/secrets.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/localpair.h"
#include "support/networksandbox.h"
#include "support/scenario.h"
#include "support/sshcluster.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDir>
#include <QProcess>
#include <QTest>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_packupdate {

using test::CliRun;

namespace {

const QString kYes = u"--yes"_s;
const QString kUserStore = u"/repository/conf/user-mgt.xml"_s;
const QString kPortalPage = u"repository/deployment/server/jaggeryapps/portal/index.jag"_s;

/// The files that a server and its users add to an installation folder.
const QStringList kOwnFiles{u"repository/conf/analytics/my-node-id.dat"_s,
                            u"repository/conf/analytics/local-shard-allocation-config.conf"_s,
                            u"repository/datamy-node-id.dat"_s,
                            u"repository/data/index_data/0/segments"_s,
                            u"repository/database/WSO2CARBON_DB.h2.db"_s,
                            u"repository/deployment/server/carbonapps/orders.car"_s,
                            u"repository/components/lib/own.jar"_s};

CliRun runShell(const QString &script, const QStringList &arguments)
{
    QProcess process;
    process.start(u"sh"_s, QStringList{u"-ec"_s, script, u"sh"_s} + arguments);
    process.waitForFinished(-1);
    return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}

void verify(const CliRun &run, int exitCode = ExitDone, const QString &text = {})
{
    QVERIFY2(run.exitCode == exitCode && (run.out + run.err).contains(text.toUtf8()),
             (run.out + run.err).constData());
}

/// Writes `text` to each of `paths` in `home`, and gives them the owner of that folder.
void addFiles(const QString &home, const QStringList &paths, const QString &text)
{
    verify(runShell(
        u"cd \"$1\"; text=$2; shift 2\n"
        "for path; do mkdir -p \"$(dirname \"$path\")\"; printf %s \"$text\" >\"$path\"; done\n"
        "chown -R --reference=. ."_s,
        QStringList{home, text} + paths));
}

/// Replaces `home` with the unpacked pack `updated`, by the commands of the guide.
void exchangeFolder(const QString &home, const QString &updated)
{
    addFiles(home, kOwnFiles + QStringList(kPortalPage), u"old"_s);
    addFiles(updated, {kPortalPage}, u"corrected"_s);
    const QByteArray userStore = readFile(home + kUserStore).value();
    const QString page = QString::fromUtf8(
        readFile(test::projectRootFolder() + u"/resources/guide/update-pack.md"_s).value());
    const QString commands = page.section(u"```sh\n"_s, 1).section(u"```"_s, 0, 0);
    verify(runShell(u"DAS_HOME=$1 UPDATED=$2\n"_s + commands, {home, updated}));
    for (const QString &path : kOwnFiles)
        QCOMPARE(readFile(home + u'/' + path).value_or("missing"), "old");
    QCOMPARE(readFile(home + u'/' + kPortalPage).value(), "corrected");
    QCOMPARE(readFile(home + kUserStore).value(), userStore);
}

CliRun installBundle(const test::LocalPair &pair)
{
    verify(pair.run(u"bundle"_s, {u"--out"_s, pair.path(u"zips"_s)}));
    return runShell(u"cd \"$1\"; unzip -qo zips/node1.zip -d bundle\n"
                    "sh bundle/das-setup/node.sh install --no-host-check --accept purging"_s,
                    {pair.path({})});
}

} // namespace

/// Follows the page "Update the product pack" of the guide in each way to deploy, and checks that
/// another installation folder in the plan loses no data unannounced.
class TestPackUpdate : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    bool m_canStartHosts = false;

private slots:
    void initTestCase()
    {
        m_canStartHosts = ::geteuid() == 0 && m_network.enterNamespaces();
        qputenv(kDatabasePasswordVariable, "mysql-Passw0rd");
        qputenv(kSvnPasswordVariable, "svn-Passw0rd");
    }

    void updated_folder_stays_the_same_node_data()
    {
        QTest::addColumn<bool>("usesBundles");
        QTest::newRow("folders") << false;
        QTest::newRow("bundles") << true;
    }
    void updated_folder_stays_the_same_node()
    {
        QFETCH(const bool, usesBundles);
        test::LocalPair pair;
        pair.plan.spark.symbolicLink = pair.path(u"link"_s);
        pair.plan.security.hasCustomAdminPassword = true;
        const auto deploy = [&] { return usesBundles ? installBundle(pair) : pair.deploy(); };
        DAS_RUN_STEP(verify(deploy()));
        DAS_RUN_STEP(exchangeFolder(pair.path(u"node1"_s), pair.unpack(u"updated"_s)));
        verify(deploy());
        verify(pair.run(u"diff"_s, {u"--node"_s, u"node1"_s}));

        pair.plan.eventStore.eventRetentionDays = 30;
        verify(usesBundles ? deploy() : pair.run(u"deploy"_s, {u"--local"_s, kYes}));
        QVERIFY(pair.file(u"analytics/analytics-config.xml"_s).contains(">30<"));
    }

    void other_folder_is_announced_and_needs_a_confirmation()
    {
        test::LocalPair pair;
        pair.plan.spark.symbolicLink = pair.path(u"link"_s);
        pair.plan.security.hasCustomAdminPassword = true;
        DAS_RUN_STEP(verify(pair.deploy()));
        for (NodePlan &node : pair.plan.nodes) {
            addFiles(node.home, kOwnFiles, u"old"_s);
            node.home = pair.unpack(u"new-"_s + node.id);
        }
        const QString warning =
            u"What may be lost: node1 was installed in "_s + pair.path(u"node1"_s);
        verify(pair.run(u"diff"_s, {u"--offline"_s}), ExitIssuesFound, warning);
        verify(pair.run(u"bundle"_s, {u"--out"_s, pair.path(u"zips"_s)}), ExitDone, warning);
        verify(pair.deploy(), ExitUsage, warning);

        // A colleague who lacks the administrator's password gets no generated one.
        const QString secretsFile = pair.path(u"pair.secrets.json"_s);
        QVERIFY(QFile::rename(secretsFile, secretsFile + u".kept"_s));
        verify(pair.run(u"deploy"_s, {u"--local"_s, kYes}), ExitUsage,
               u"admin.password is missing"_s);
        QVERIFY(QFile::rename(secretsFile + u".kept"_s, secretsFile));

        verify(installBundle(pair));
        verify(pair.run(u"deploy"_s, {u"--local"_s, kYes}));
        QCOMPARE(pair.file(u"user-mgt.xml"_s, u"new-node2"_s), pair.file(u"user-mgt.xml"_s));
    }

    void node_is_updated_over_ssh_but_never_runs_in_two_folders()
    {
        DAS_NEEDS_PROGRAM("sshd");
        if (!m_canStartHosts)
            DAS_SKIP_UNPRIVILEGED("only root can start the SSH hosts in a network of their own");
        m_network.writeHostsFile("127.0.0.1 localhost\n");
        test::SshCluster cluster;
        cluster.start({u"receiver1"_s, u"analyzer1"_s});
        cluster.useSshConfiguration();
        ClusterPlan &plan = cluster.plan;
        plan.pattern = Pattern::Custom;
        plan.deploymentSync = {};
        plan.nodes.first().roles = Role::Receiver | Role::Indexer | Role::Dashboard;
        const auto run = [&](const QString &command, const QStringList &options = {}) {
            cluster.createFile(u"cluster.dasplan"_s, planToJson(plan));
            return test::runCliCommand(QStringList{command, cluster.path(u"cluster.dasplan"_s)} +
                                       cluster.optionsFor(command) + options);
        };
        const auto deploy = [&] { return run(u"deploy"_s, {u"--no-databases"_s, kYes}); };
        NodePlan &node = plan.nodes.last();
        const QString home = node.home;
        const QString updated = cluster.path(u"updated"_s);
        const QStringList onlyNode{u"--node"_s, node.id};
        verify(runShell(u"cp -a \"$1\" \"$2\""_s, {home, updated}));
        DAS_RUN_STEP(verify(deploy()));

        const QString refusal = u"The node is in "_s + home;
        node.home = updated;
        verify(deploy(), ExitIssuesFound, refusal);
        verify(run(u"start"_s, onlyNode), ExitIssuesFound, refusal);
        node.home = home;
        DAS_RUN_STEP(verify(run(u"stop"_s, onlyNode + QStringList(kYes))));
        node.home = home + u"-new"_s;
        verify(deploy(), ExitIssuesFound, refusal);
        QCOMPARE(cluster.java.runningServerCount(), 1);

        node.home = home;
        DAS_RUN_STEP(exchangeFolder(home, updated));
        verify(run(u"start"_s, onlyNode));
        QCOMPARE(cluster.java.runningServerCount(), 2);
        verify(run(u"diff"_s));

        // The guide's way to give a node another path.
        verify(run(u"stop"_s, onlyNode + QStringList(kYes)));
        node.home = home + u"-new"_s;
        QVERIFY(QFile::remove(plan.spark.symbolicLink) && QDir().rename(home, node.home));
        verify(deploy(), ExitDone, u"What may be lost: analyzer1 was installed in "_s + home);
        QCOMPARE(cluster.java.runningServerCount(), 2);
        verify(run(u"diff"_s));
    }
};

const test::Registration<TestPackUpdate> registration;

} // namespace das::tst_packupdate

#include "tst_packupdate.moc"
