#include "base/plan/planjson.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/startplan.h"
#include "setup/rules/initialplan.h"
#include "support/clirun.h"
#include "support/networksandbox.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/simulateduser.h"
#include "support/sshcluster.h"
#include "support/standinserver.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTcpServer>
#include <QTest>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_remoteimport {

/// Imports a cluster of three nodes that was set up without DAS Setup. Each node has its own SSH
/// server.
class TestRemoteImport : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    test::SshCluster m_cluster;
    std::list<test::StandInServer> m_fakeDasServers;

    QString firstNodeAddress() const
    {
        const NodePlan &firstNode = m_cluster.plan.nodes.first();
        return u"root@%1:%2"_s.arg(firstNode.ip, firstNode.home);
    }

    test::CliRun runImport(const QStringList &options) const
    {
        return test::runCliCommand(
            QStringList{u"import"_s, u"--out"_s, m_cluster.path(u"found.dasplan"_s)} + options);
    }

    QStringList importedNodeIds() const
    {
        const QString file = m_cluster.path(u"found.dasplan"_s);
        QStringList ids;
        const ClusterPlan plan = planFromJson(readFile(file).value(), file).value();
        for (const NodePlan &node : plan.nodes)
            ids.append(node.id);
        return ids;
    }

    /// Resets the user's SSH configuration, so that all host keys are unknown and must be
    /// confirmed.
    void forgetHostKeys() const
    {
        QFile::remove(m_cluster.path(u"known"_s));
        m_cluster.createFile(u"user/.ssh/config"_s,
                             "IdentityFile " + m_cluster.path(u"key"_s).toUtf8() + '\n' +
                                 readFile(m_cluster.path(u"ssh_config"_s))
                                     .value()
                                     .replace("StrictHostKeyChecking accept-new\n", ""));
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("sshd");
        if (::geteuid() != 0 && !qEnvironmentVariableIsSet("DAS_REQUIRE_SERVERS"))
            QSKIP("only root can start the SSH hosts");
        if (!m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("no network of its own may be made here");
        qputenv(kDatabasePasswordVariable, "db-Passw0rd");
        qputenv(kSvnPasswordVariable, "svn-Passw0rd");
        m_cluster.start({u"receiver1"_s, u"receiver2"_s, u"analyzer1"_s});
        m_cluster.plan.pattern = Pattern::Custom;
        m_cluster.plan.nodes.last().roles |= Role::Indexer | Role::Dashboard;
        m_cluster.createFile(u"cluster.dasplan"_s, planToJson(m_cluster.plan));
        const test::CliRun run =
            test::runCliCommand({u"deploy"_s, u"--local"_s, m_cluster.path(u"cluster.dasplan"_s)});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        qunsetenv(kDatabasePasswordVariable);
        qunsetenv(kSvnPasswordVariable);
        for (const NodePlan &node : std::as_const(m_cluster.plan.nodes)) {
            for (const QString &name : QDir(node.home).entryList({u"das-setup*"_s}))
                QVERIFY(QDir(node.home + u'/' + name).removeRecursively());
            QStringList options{u"-DdisableEventSink=true"_s};
            if (node.roles.testFlag(Role::Receiver))
                options += {u"-DdisableEventSink=false"_s, u"-DdisableAnalyticsEngine=true"_s,
                            u"-DdisableIndexing=true"_s};
            m_fakeDasServers.emplace_back(node.home, -1, options);
        }
        QVERIFY(m_network.setUserHomeFolder(m_cluster.path(u"user"_s)));
    }

    void init()
    {
        m_cluster.snapshotHomes();
        m_cluster.writeSshConfiguration();
        forgetHostKeys();
    }

    void import_does_not_sign_in_to_an_unknown_host()
    {
        const qsizetype signInCount = m_cluster.servers.front().output().count("Accepted");
        const test::CliRun run = runImport({firstNodeAddress()});
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.err.contains("SHA256:") && run.err.contains("--new-keys"),
                 run.err.constData());
        QCOMPARE(m_cluster.servers.front().output().count("Accepted"), signInCount);
    }

    void other_members_are_not_contacted_without_confirmation()
    {
        // A listening socket replaces the last member's SSH server, and detects any connection.
        // The server's log cannot prove that, because earlier connections may still write to it.
        const auto port = quint16(m_cluster.servers.back().port());
        m_cluster.servers.pop_back();
        QTcpServer member;
        QVERIFY(member.listen(QHostAddress::LocalHost, port));
        const test::CliRun run = runImport({firstNodeAddress(), u"--new-keys"_s});
        QVERIFY(m_cluster.servers.emplace_back().start(m_cluster.path(u"key.pub"_s)));
        QVERIFY(!member.hasPendingConnections() && !member.waitForNewConnection(0));
        QVERIFY2(run.err.contains("--yes") && run.err.contains("member.unknown"),
                 run.err.constData());
        QCOMPARE(importedNodeIds(), QStringList{u"receiver1"_s});
    }

    void one_address_imports_all_nodes_without_passwords()
    {
        const test::CliRun run = runImport({firstNodeAddress(), u"--new-keys"_s, u"--yes"_s});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QCOMPARE(importedNodeIds(), (QStringList{u"receiver1"_s, u"receiver2"_s, u"analyzer1"_s}));
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
        const test::CliRun diffRun =
            test::runCliCommand({u"diff"_s, m_cluster.path(u"found.dasplan"_s)});
        QVERIFY2(diffRun.exitCode == ExitDone, (diffRun.out + diffRun.err).constData());
    }

    void secret_values_are_compared_but_not_shown()
    {
        const auto writeSettings = [this](qsizetype index, const QByteArray &secretValue) {
            const NodePlan &node = m_cluster.plan.nodes[index];
            return writeFile(node.home + u"/repository/conf/own.xml"_s,
                             "<own>\n<url>https://" + node.hostName.toUtf8() +
                                 "/a</url>\n<same>Equal-Secret</same>\n<door>" + secretValue +
                                 "</door>\n</own>",
                             kPublicFileMode);
        };
        for (const qsizetype index : {0, 1, 2})
            QVERIFY_OK(writeSettings(index, index == 1 ? "Other-Secret" : "Usual-Secret"));
        const test::CliRun run = runImport({firstNodeAddress(), u"--new-keys"_s, u"--yes"_s});
        QVERIFY2(run.err.count("import.setting.differs") == 1 && run.err.contains("own.xml:4") &&
                     run.err.contains("receiver2: door has another value than on receiver1"),
                 run.err.constData());
        QVERIFY(!run.err.contains("-Secret"));
        QVERIFY_OK(writeSettings(1, "Usual-Secret"));
    }

    void window_imports_remotely_and_lists_the_edits_since()
    {
        test::WizardDriver driver(createInitialPlan(Pattern::FullyDistributed, kDefaultProductId));
        driver.click(u"allClustersButton"_s);
        driver.click(u"readClusterButton"_s);
        driver.find<QLineEdit>(u"readAddressEdit"_s)->setText(firstNodeAddress());
        driver.saveScreenshot(u"start-import-address"_s);
        const auto *button = driver.find<QPushButton>(u"readHomesButton"_s);
        for (const QString &buttonText : {u"Import"_s, u"Trust"_s, u"Sign in"_s, u"Trust"_s}) {
            QTRY_VERIFY_WITH_TIMEOUT(button->isEnabled(), test::kBackgroundWorkTimeoutMs);
            QCOMPARE(button->text(), buttonText);
            driver.saveScreenshot(u"start-import-"_s + buttonText);
            driver.click(u"readHomesButton"_s);
        }
        QTRY_COMPARE_WITH_TIMEOUT(driver.session().plan().nodes.size(), 3,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(driver.session().plan().nodes.last().roles, m_cluster.plan.nodes.last().roles);
        QCOMPARE(driver.session().plan().ssh.user, firstNodeAddress().section(u'@', 0, 0));
        QVERIFY(driver.session().deploymentState().isKnownAsDeployed());
        driver.saveScreenshot(u"start-imported"_s);
        driver.click(u"closeReadingButton"_s);

        QVERIFY_OK(driver.session().save(m_cluster.path(u"window.dasplan"_s)));
        driver.session().update({}, [](ClusterPlan &plan) { plan.cluster.domain = u"other"_s; });
        const QList<SettingChange> &edits = driver.session().deploymentState().pendingSettings();
        QCOMPARE(edits.size(), 1);
        QCOMPARE(edits.first().key, u"cluster/domain"_s);
    }

    void unreachable_member_is_reported()
    {
        m_cluster.servers.pop_back();
        const test::CliRun run = runImport({firstNodeAddress(), u"--new-keys"_s, u"--yes"_s});
        QVERIFY(m_cluster.servers.emplace_back().start(m_cluster.path(u"key.pub"_s)));
        QVERIFY2(run.err.contains("The files of the member " +
                                  m_cluster.plan.nodes.last().ip.toUtf8() + " were not read"),
                 run.err.constData());
        QCOMPARE(importedNodeIds(), (QStringList{u"receiver1"_s, u"receiver2"_s}));
    }
};

const test::Registration<TestRemoteImport, QApplication> registration;

} // namespace das::tst_remoteimport

#include "tst_remoteimport.moc"
