#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "frame/page/dialogs.h"
#include "frame/page/planpage.h"
#include "frame/session/deploymentstate.h"
#include "operate/import/importcard.h"
#include "operate/import/remoteimport.h"
#include "operate/ssh/nodecheck.h"
#include "support/faultserver.h"
#include "support/keyboarduser.h"
#include "support/mariadbserver.h"
#include "support/networksandbox.h"
#include "support/packzip.h"
#include "support/resultmacros.h"
#include "support/rundialogs.h"
#include "support/samplehomes.h"
#include "support/scenario.h"
#include "support/sshserver.h"
#include "support/standinjava.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"
#include "support/wholewindow.h"

#include <QApplication>
#include <QCheckBox>
#include <QDir>
#include <QLabel>
#include <QSettings>

#include <array>
#include <list>
#include <unistd.h>

#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace das::tst_windowdeployment {

namespace {

constexpr int kMaxEnteredValueCount = 10;
constexpr int kDeploymentTimeoutMs = 300'000; ///< Long enough for a busy computer.

/// The hosts file of the simulated hosts. It replaces DNS for the Subversion and HBase servers.
const QByteArray kEtcHostsContent = "127.0.0.1 localhost\n"
                                    "192.0.2.10 svn.example.com\n"
                                    "192.0.2.167 hbase1.example.com\n"
                                    "192.0.2.168 hbase2.example.com\n"
                                    "192.0.2.172 hbase3.example.com\n";
/// The ports of Subversion, ZooKeeper, HDFS and HBase, in that order.
constexpr std::array<quint16, 4> kServicePorts{443, 2181, 9000, 16000};

} // namespace

/// Plans, deploys and restores a cluster of seven nodes in the wizard, as a first-time user. The
/// simulated hosts accept SSH, and the services that the cluster needs are reachable.
class TestWindowDeployment : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    test::StandInJava m_java;
    test::MariaDbServer m_mysql{3306};
    std::list<test::FaultServer> m_serviceListeners;
    QTemporaryDir m_folder;
    std::list<test::SshServer> m_sshServers;
    /// The names of the simulated hosts, by IP address.
    QHash<QString, QString> m_hostNameByAddress;
    test::FolderSnapshot m_initialSnapshot;
    test::FolderSnapshot m_snapshotBeforeColleague;
    std::unique_ptr<test::KeyboardUser> m_keyboardUser;
    std::unique_ptr<Dialogs> m_dialogs;
    test::WizardInputValues m_inputValues;

    QString path(const QString &name) const { return m_folder.filePath(name); }
    test::WizardDriver &driver() { return m_keyboardUser->simulatedUser().driver(); }
    QString headline() { return driver().headline(); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        m_keyboardUser->simulatedUser().press(key, modifiers);
    }

    /// Returns a snapshot of /opt on all simulated hosts, without the servers' logs and PID files.
    test::FolderSnapshot snapshotFilesOnAllHosts() const
    {
        test::FolderSnapshot tree = test::snapshotTree(path(u"computers"_s));
        tree.removeIf([](const test::FolderSnapshot::iterator &entry) {
            return entry.key().contains("/repository/logs"_L1) ||
                   entry.key().endsWith("/wso2carbon.pid"_L1);
        });
        return tree;
    }

    /// Returns the files of `preview`, as "HOST/PATH".
    QStringList filesOfPreview(const ReviewDiffs &preview)
    {
        QStringList files;
        for (const NodeDiffs &node : preview.nodes) {
            // Look up the host by its address, because an import gives the nodes other IDs.
            const QString address = driver().session().plan().node(node.nodeId)->ip;
            for (const FilePreview &file : node.files)
                files.append(m_hostNameByAddress.value(address) + u'/' + file.change.path);
        }
        files.sort();
        return files;
    }

    const NodeCheck &comparison()
    {
        return static_cast<const test::WholeWindow &>(driver().contents()).operations.nodeCheck();
    }

    void waitForComparisonWithNodes()
    {
        QTRY_VERIFY2_WITH_TIMEOUT(comparison().state() > NodeCheck::State::Running,
                                  qPrintable(driver().reason()), kDeploymentTimeoutMs);
        QVERIFY2(comparison().state() == NodeCheck::State::Passed,
                 qPrintable(comparison().result().outcome.cause));
    }

    /// Returns the product's files that differ from the snapshot `before`, as "HOST/PATH".
    QStringList filesWrittenSince(const test::FolderSnapshot &before) const
    {
        QStringList files;
        const test::FolderSnapshot currentSnapshot = snapshotFilesOnAllHosts();
        for (const auto &[name, entry] : currentSnapshot.asKeyValueRange()) {
            if (entry.content != before.value(name).content && !name.contains("/das-setup/"_L1) &&
                !name.endsWith("/START-HERE.txt"_L1) && !name.endsWith("/UPDATE.txt"_L1))
                files.append(name.section(u'/', 0, 0) + u'/' + name.section(u'/', 2));
        }
        files.sort();
        return files;
    }

    /// Waits for the node check, and selects the check box of the risk `name`.
    void acceptRisk(const QString &name)
    {
        auto *checkBox = driver().find<QCheckBox>(u"acceptRiskCheck-"_s + name);
        QTRY_VERIFY2_WITH_TIMEOUT(checkBox->isVisible(), qPrintable(driver().reason()),
                                  kDeploymentTimeoutMs);
        if (!checkBox->isChecked())
            QTest::keyClick(checkBox, Qt::Key_Space);
    }

    void startDeployment()
    {
        QVERIFY(driver().wizard().goToStep(u"review"_s));
        acceptRisk(u"root"_s); // Root owns the simulated folders.
        // An unanswered question would otherwise fail the test only after the whole time limit.
        QTRY_VERIFY2_WITH_TIMEOUT(driver().isNextEnabled() ||
                                      driver().reason().startsWith("Select "_L1),
                                  qPrintable(driver().reason()), kDeploymentTimeoutMs);
        QVERIFY2(driver().isNextEnabled(), qPrintable(driver().reason()));
        driver().next();
    }

    void waitForEndOfRun(const QString &startOfHeadline = u"All 7 nodes are running"_s)
    {
        QTRY_VERIFY_WITH_TIMEOUT(!driver().wizard().isNavigationBlocked(), kDeploymentTimeoutMs);
        QVERIFY2(headline().startsWith(startOfHeadline),
                 qPrintable(headline() + u' ' + driver().detail()));
    }

    /// Deploys what the Review page has observed, and verifies that exactly those files change.
    void deployReviewedChange(const QString &expectedFile)
    {
        waitForComparisonWithNodes();
        const QStringList reviewedFiles = filesOfPreview(comparison().diffs());
        QCOMPARE(reviewedFiles, QStringList(expectedFile));
        const test::FolderSnapshot before = snapshotFilesOnAllHosts();
        startDeployment();
        waitForEndOfRun();
        QCOMPARE(filesWrittenSince(before), reviewedFiles);
    }

    /// Replaces the plan with one that is imported over SSH from its nodes.
    void importCluster()
    {
        const ClusterPlan plan = driver().session().plan();
        QStringList addresses;
        for (const NodePlan &node : plan.nodes)
            addresses.append(u"root@%1:%2"_s.arg(node.ip, node.home));
        RemoteImport remoteImport(addresses);
        QVERIFY_OK(remoteImport.run([] { return false; }));
        QCOMPARE(remoteImport.question(), RemoteImport::Question::None);
        auto cluster = remoteImport.import();
        QVERIFY2(cluster, qPrintable(cluster ? QString() : cluster.error().text()));
        for (NodePlan &node : cluster->plan.nodes) {
            // DAS 3.0.0 has no option for a dashboard node, so that server runs with all roles.
            const Roles plannedRoles = plan.nodes[m_inputValues.addresses.indexOf(node.ip)].roles;
            if (plannedRoles == Role::Dashboard)
                node.roles = plannedRoles;
            QCOMPARE(node.roles, plannedRoles);
        }
        QCOMPARE(cluster->plan.spark.masterCount, plan.spark.masterCount);
        driver().dialogs().savePromptAnswer = SaveAnswer::CloseWithoutSaving;
        driver().wizard().findChild<ImportCard *>()->openCluster(*cluster, true);
        QCOMPARE(driver().step(), u"cluster"_s);
        QTRY_COMPARE_WITH_TIMEOUT(driver().wizard().currentPage()->status().summary,
                                  u"7 of 7 running"_s, kDeploymentTimeoutMs);
        for (const SettingChange &change : driver().session().deploymentState().pendingSettings())
            QFAIL(qPrintable(u"The import has changed "_s + change.key));
        driver().session().passwords().setAll({});
    }

    /// Starts an SSH server for each node. Each simulated host has the unpacked product pack in
    /// /opt.
    void startHosts()
    {
        QByteArray hostsFile = kEtcHostsContent;
        // Each simulated host starts with a copy of this hosts file.
        m_network.writeHostsFile(kEtcHostsContent);
        const QString key = QDir::homePath() + u"/.ssh/id_ed25519"_s;
        QVERIFY(QDir().mkpath(QFileInfo(key).path()));
        test::SshServer::makeKey(key);
        const ClusterPlan planWithHomes = test::samplePlanWithHomes(m_folder.path());
        for (const NodePlan &node :
             samplePlan(Pattern::FullyDistributed, planWithHomes.product).nodes) {
            const QString home = path(u"computers/"_s + node.id);
            const QString pack = home + u'/' + planWithHomes.product;
            QVERIFY(QDir().mkpath(QFileInfo(pack).path()));
            QVERIFY(QDir().rename(planWithHomes.node(node.id)->home, pack));
            const QString driverFolder = pack + u"/repository/components/lib"_s;
            QVERIFY(QDir().mkpath(driverFolder));
            QVERIFY(writeFile(driverFolder + u"/mysql-connector-java-5.1.49.jar"_s, "driver",
                              kPublicFileMode));
            QVERIFY(test::NetworkSandbox::addLoopbackAddress(node.ip.toLatin1()));
            test::SshServer &sshServer = m_sshServers.emplace_back();
            QVERIFY2(sshServer.start(key + u".pub"_s, {node.ip, home, m_java.home()}),
                     sshServer.output().constData());
            hostsFile += node.ip.toLatin1() + ' ' + node.id.toLatin1() + '\n';
            m_inputValues.addresses.append(node.ip);
            m_hostNameByAddress.insert(node.ip, node.id);
        }
        m_network.writeHostsFile(hostsFile);
        m_initialSnapshot = snapshotFilesOnAllHosts();
    }

    void startServices()
    {
        QVERIFY(test::NetworkSandbox::addLoopbackAddress(m_inputValues.databaseHost.toLatin1()));
        for (const quint16 port : kServicePorts)
            m_serviceListeners.emplace_back(test::Fault::ClosesAtOnce, QByteArray(), port);
        QVERIFY2(m_mysql.start({u"--bind-address=0.0.0.0"_s}), m_mysql.output().constData());
        QVERIFY(m_mysql.execute(
            {u"CREATE USER 'wso2'@'%' IDENTIFIED BY '%1'"_s.arg(m_inputValues.databasePassword),
             u"GRANT ALL PRIVILEGES ON *.* TO 'wso2'@'%'"_s}));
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
        m_keyboardUser = std::make_unique<test::KeyboardUser>();
        // A first-time user has not chosen a deployment method before.
        QSettings().remove(u"write/target"_s);
        m_dialogs = std::make_unique<Dialogs>(&driver().wizard());
        driver().wizard().setDialogs(*m_dialogs);
        QVERIFY(m_network.setUserHomeFolder(QDir::homePath()));
        startServices();
        startHosts();
        m_inputValues.pack = path(u"wso2das-3.0.0.zip"_s);
        QVERIFY(test::makePackZip(m_inputValues.pack, {u"--scripts"_s}));
    }

    void cleanup()
    {
        if (QTest::currentTestFailed())
            driver().saveScreenshot(u"window-deployment"_s);
    }

    void cluster_is_planned_deployed_restored_and_changed()
    {
        DAS_RUN_STEP(cluster_can_be_planned_with_the_keyboard());
        DAS_RUN_STEP(host_keys_are_trusted_and_nodes_are_checked());
        DAS_RUN_STEP(cluster_is_deployed());
        DAS_RUN_STEP(cluster_page_shows_that_all_nodes_run());
        DAS_RUN_STEP(restore_returns_every_node_to_its_previous_state());
        DAS_RUN_STEP(second_deployment_writes_only_the_reviewed_files());
        DAS_RUN_STEP(second_administrator_changes_the_cluster_with_only_the_plan());
        DAS_RUN_STEP(second_administrator_undoes_the_change());
        DAS_RUN_STEP(deployment_after_an_import_writes_only_the_reviewed_files());
    }

private:
    // The steps of the scenario, in order.

    void cluster_can_be_planned_with_the_keyboard()
    {
        m_keyboardUser->planCluster(m_inputValues);
        driver().session().update({}, test::giveNodesDistinctPorts);
        // Wait until the wizard has generated the keystore. That changes the plan, and would
        // invalidate a node check that had already run.
        QTRY_VERIFY_WITH_TIMEOUT(hasKeystoreFile(driver().session().plan()), kDeploymentTimeoutMs);
    }

    void host_keys_are_trusted_and_nodes_are_checked()
    {
        QTest::keyClick(driver().find(u"rolloutTargetRadio"_s), Qt::Key_Space);
        driver().waitForDetail(u"All 7 hosts: Host key is unknown"_s);
        QTest::keyClick(driver().find(u"trustHostKeysButton"_s), Qt::Key_Space);
        waitForComparisonWithNodes();
        QVERIFY2(driver().detail().contains(u"7 hosts are ready"_s), qPrintable(driver().detail()));
        QCOMPARE(snapshotFilesOnAllHosts(), m_initialSnapshot);
    }

    void cluster_is_deployed()
    {
        acceptRisk(u"root"_s);
        QTRY_VERIFY_WITH_TIMEOUT(driver().isNextEnabled(), kDeploymentTimeoutMs);
        const QStringList pathsShownOnReviewPage = filesOfPreview(comparison().diffs());
        press(Qt::Key_D, Qt::AltModifier);
        QTRY_VERIFY(driver().wizard().isNavigationBlocked());
        waitForEndOfRun();
        QCOMPARE(m_java.runningServerCount(), 7);
        QCOMPARE(filesWrittenSince(m_initialSnapshot), pathsShownOnReviewPage);
        QVERIFY2(m_keyboardUser->enteredValueCount() <= kMaxEnteredValueCount,
                 qPrintable(QString::number(m_keyboardUser->enteredValueCount())));
    }

    void cluster_page_shows_that_all_nodes_run()
    {
        press(Qt::Key_Return);
        QCOMPARE(driver().step(), u"cluster"_s);
        QTRY_COMPARE_WITH_TIMEOUT(driver().wizard().page(u"cluster"_s)->status().summary,
                                  u"7 of 7 running"_s, kDeploymentTimeoutMs);
    }

    void restore_returns_every_node_to_its_previous_state()
    {
        press(Qt::Key_Right, Qt::AltModifier);
        QTRY_VERIFY_WITH_TIMEOUT(test::offersUndo(driver()), kDeploymentTimeoutMs);
        press(Qt::Key_U, Qt::AltModifier);
        QTRY_COMPARE(driver().step(), u"review"_s);
        QVERIFY(test::consentToRemoval(driver()));
        QVERIFY(test::answerReview(driver(), true).contains(u"Last deployment: "_s));
        waitForEndOfRun(u"7 nodes restored"_s);
        QCOMPARE(m_java.runningServerCount(), 0);
        // An undo does not remove the folders that the deployment has created.
        test::FolderSnapshot restored = snapshotFilesOnAllHosts();
        restored.removeIf([this](const test::FolderSnapshot::iterator &entry) {
            return S_ISDIR(entry->mode) && !m_initialSnapshot.contains(entry.key());
        });
        QCOMPARE(test::firstDifference(restored, m_initialSnapshot), QString());
    }

    void second_deployment_writes_only_the_reviewed_files()
    {
        driver().session().update({},
                                  [](ClusterPlan &plan) { plan.nodes[2].heapSize = u"512m"_s; });
        // The restored nodes have run, and have WSO2's key again, which their publishers may trust.
        QVERIFY(driver().wizard().goToStep(u"review"_s));
        acceptRisk(u"key-change"_s);
        startDeployment();
        waitForEndOfRun();
        driver().session().update({},
                                  [](ClusterPlan &plan) { plan.nodes[2].heapSize = u"600m"_s; });
        QVERIFY(driver().wizard().goToStep(u"review"_s));
        deployReviewedChange(u"analyzer1/bin/wso2server.sh"_s);
    }

    void second_administrator_changes_the_cluster_with_only_the_plan()
    {
        ClusterPlan plan = driver().session().plan();
        plan.source = path(u"missing.zip"_s);
        plan.security.keystore = path(u"missing.jks"_s);
        plan.connection().driverJar = path(u"missing/mysql-connector-java-5.1.49.jar"_s);
        plan.nodes[3].heapSize = u"640m"_s;
        QVERIFY_OK(writeFile(path(u"colleague.dasplan"_s), planToJson(plan), kPublicFileMode));
        QVERIFY_OK(driver().session().open(path(u"colleague.dasplan"_s)));
        QCOMPARE(driver().session().passwords().all(), Secrets());
        // A password that was mistyped for a connection test must not reach the nodes.
        driver().session().passwords().set(kDatabasePasswordName, u"mistyped"_s);
        QVERIFY(driver().wizard().goToStep(u"review"_s));
        QTRY_VERIFY_WITH_TIMEOUT(driver().session().packs().keystore, kDeploymentTimeoutMs);
        waitForComparisonWithNodes();
        const QString summary = driver().detail();
        QVERIFY2(summary.contains(u"Compared with the nodes"_s) && summary.contains(u"640m"_s),
                 qPrintable(summary));
        driver().saveScreenshot(u"review-observed"_s);
        m_snapshotBeforeColleague = snapshotFilesOnAllHosts();
        deployReviewedChange(u"analyzer2/bin/wso2server.sh"_s);
    }

    void second_administrator_undoes_the_change()
    {
        QVERIFY(driver().wizard().goToStep(u"history"_s));
        QTRY_VERIFY_WITH_TIMEOUT(test::offersUndo(driver()), kDeploymentTimeoutMs);
        driver().saveScreenshot(u"history-nodes"_s);
        driver().click(u"undoDeploymentButton"_s);
        const QString review = test::answerReview(driver(), true, kDeploymentTimeoutMs);
        QVERIFY2(review.contains(u"640m →"_s), qPrintable(review));
        waitForEndOfRun(u"7 nodes restored"_s);
        QCOMPARE(filesWrittenSince(m_snapshotBeforeColleague), QStringList());
    }

    void deployment_after_an_import_writes_only_the_reviewed_files()
    {
        importCluster();
        QVERIFY(!QTest::currentTestFailed());
        driver().session().update({},
                                  [](ClusterPlan &plan) { plan.nodes[5].heapSize = u"700m"_s; });
        QVERIFY(driver().wizard().goToStep(u"review"_s));

        deployReviewedChange(u"indexer2/bin/wso2server.sh"_s);
    }
};

const test::Registration<TestWindowDeployment, QApplication> registration;

} // namespace das::tst_windowdeployment

#include "tst_windowdeployment.moc"
