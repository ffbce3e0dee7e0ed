#include "change/keptsnapshots.h"
#include "import/remoteimport.h"
#include "page/dialogs.h"
#include "page/planpage.h"
#include "plan/sampleplan.h"
#include "review/plannedchanges.h"
#include "support/fileio.h"
#include "support/keyboarduser.h"
#include "support/mariadbserver.h"
#include "support/networksandbox.h"
#include "support/packzip.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/scenario.h"
#include "support/sshserver.h"
#include "support/standinjava.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QApplication>
#include <QCheckBox>
#include <QDir>
#include <QLabel>
#include <QMessageBox>
#include <QSettings>
#include <QTcpServer>

#include <array>
#include <list>
#include <unistd.h>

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
constexpr std::array<quint16, 4> kServicePorts{80, 2181, 9000, 60000};

} // namespace

/// Plans, deploys and restores a cluster of seven nodes in the wizard, as a first-time user. The
/// simulated hosts accept SSH, and the services that the cluster needs are reachable.
class TestWindowDeployment : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    test::StandInJava m_java;
    test::MariaDbServer m_mysql{3306};
    std::array<QTcpServer, kServicePorts.size()> m_serviceListeners;
    QTemporaryDir m_folder;
    std::list<test::SshServer> m_sshServers;
    /// The names of the simulated hosts, by IP address.
    QHash<QString, QString> m_hostNameByAddress;
    test::FolderSnapshot m_initialSnapshot;
    std::unique_ptr<test::KeyboardUser> m_keyboardUser;
    std::unique_ptr<Dialogs> m_dialogs;
    test::WizardInputValues m_inputValues;

    QString path(const QString &name) const { return m_folder.filePath(name); }
    test::WizardDriver &driver() { return m_keyboardUser->simulatedUser().driver(); }
    QString headline() { return driver().find<QLabel>(u"writeHeadline"_s)->text(); }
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

    /// Returns the files that the Review page has shown, as "HOST/PATH".
    QStringList filesShownOnReviewPage()
    {
        QStringList files;
        for (const NodePreview &node : PlannedChanges::of(driver().session()).preview().nodes) {
            // Look up the host by its address, because an import gives the nodes other IDs.
            const QString address = driver().session().plan().node(node.nodeId)->ip;
            for (const FilePreview &file : node.files)
                files.append(m_hostNameByAddress.value(address) + u'/' + file.change.path);
        }
        files.sort();
        return files;
    }

    /// Returns the product's files that differ from the snapshot `before`, as "HOST/PATH".
    QStringList filesWrittenSince(const test::FolderSnapshot &before) const
    {
        QStringList files;
        const test::FolderSnapshot currentSnapshot = snapshotFilesOnAllHosts();
        for (const auto &[name, entry] : currentSnapshot.asKeyValueRange()) {
            if (entry.content != before.value(name).content && !name.contains("/das-setup/"_L1))
                files.append(name.section(u'/', 0, 0) + u'/' + name.section(u'/', 2));
        }
        files.sort();
        return files;
    }

    /// Waits for the node check, and selects the check box for root, who owns the simulated
    /// folders.
    void acceptRootServers()
    {
        auto *checkBox = driver().find<QCheckBox>(u"acceptRiskCheck-root"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(checkBox->isVisible(), qPrintable(driver().reason()),
                                  kDeploymentTimeoutMs);
        if (!checkBox->isChecked())
            QTest::keyClick(checkBox, Qt::Key_Space);
    }

    void deployAll()
    {
        acceptRootServers();
        QTRY_VERIFY2_WITH_TIMEOUT(driver().isNextEnabled(), qPrintable(driver().reason()),
                                  kDeploymentTimeoutMs);
        driver().next();
        QTRY_VERIFY_WITH_TIMEOUT(!driver().wizard().isNavigationBlocked(), kDeploymentTimeoutMs);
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
        auto cluster = remoteImport.import(newSnapshotFolder(), {}, {});
        QVERIFY2(cluster, qPrintable(cluster ? QString() : cluster.error().text()));
        for (NodePlan &node : cluster->plan.nodes) {
            // DAS 3.0.0 has no option for a dashboard node, so that server runs with all roles.
            const Roles plannedRoles = plan.nodes[m_inputValues.addresses.indexOf(node.ip)].roles;
            if (plannedRoles == Role::Dashboard)
                node.roles = plannedRoles;
            QCOMPARE(node.roles, plannedRoles);
        }
        QCOMPARE(cluster->plan.spark.masterCount, plan.spark.masterCount);
        driver().session().start(cluster->plan, true);
        driver().session().setSecrets({});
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
        for (std::size_t i = 0; i < kServicePorts.size(); ++i) {
            // These listeners never accept a connection, so the listen backlog must be large enough
            // for the connections of all host checks.
            m_serviceListeners[i].setListenBacklogSize(1000);
            QVERIFY(m_serviceListeners[i].listen(QHostAddress::AnyIPv4, kServicePorts[i]));
        }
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
        // Clear the settings, so that no deployment target is preselected.
        QSettings().clear();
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
            driver().saveScreenshot(u"windowrollout"_s);
    }

    void cluster_is_planned_deployed_restored_and_changed()
    {
        DAS_RUN_STEP(cluster_can_be_planned_with_the_keyboard());
        DAS_RUN_STEP(host_keys_are_trusted_and_nodes_are_checked());
        DAS_RUN_STEP(cluster_is_deployed());
        DAS_RUN_STEP(cluster_page_shows_that_all_nodes_run());
        DAS_RUN_STEP(restore_returns_every_node_to_its_previous_state());
        DAS_RUN_STEP(second_deployment_writes_only_the_reviewed_files());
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
        press(Qt::Key_K, Qt::AltModifier);
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"7 unknown host keys"_s, kDeploymentTimeoutMs);
        press(Qt::Key_U, Qt::AltModifier);
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"7 nodes are ready"_s, kDeploymentTimeoutMs);
        QCOMPARE(snapshotFilesOnAllHosts(), m_initialSnapshot);
    }

    void cluster_is_deployed()
    {
        acceptRootServers();
        QTRY_VERIFY_WITH_TIMEOUT(driver().isNextEnabled(), kDeploymentTimeoutMs);
        const QStringList pathsShownOnReviewPage = filesShownOnReviewPage();
        press(Qt::Key_D, Qt::AltModifier);
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"7 nodes have joined the cluster"_s,
                                  kDeploymentTimeoutMs);
        QCOMPARE(m_java.runningServerCount(), 7);
        QCOMPARE(filesWrittenSince(m_initialSnapshot), pathsShownOnReviewPage);
        QVERIFY2(m_keyboardUser->enteredValueCount() <= kMaxEnteredValueCount,
                 qPrintable(QString::number(m_keyboardUser->enteredValueCount())));
    }

    void cluster_page_shows_that_all_nodes_run()
    {
        m_keyboardUser->advanceToPage(u"cluster"_s);
        QTRY_COMPARE_WITH_TIMEOUT(driver().wizard().page(u"cluster"_s)->status().summary,
                                  u"7 of 7 running"_s, kDeploymentTimeoutMs);
    }

    void restore_returns_every_node_to_its_previous_state()
    {
        press(Qt::Key_Left, Qt::AltModifier);
        QCOMPARE(driver().step(), u"write"_s);
        press(Qt::Key_D, Qt::AltModifier);
        QTRY_VERIFY(QApplication::activeModalWidget() != nullptr);
        // Confirm with the Space key on the destructive button, because Enter would press the
        // default button, which cancels.
        const auto *question = qobject_cast<QMessageBox *>(QApplication::activeModalWidget());
        QVERIFY(question != nullptr);
        for (QAbstractButton *button : question->buttons()) {
            if (question->buttonRole(button) == QMessageBox::DestructiveRole)
                QTest::keyClick(button, Qt::Key_Space);
        }
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"7 nodes restored"_s, kDeploymentTimeoutMs);
        QCOMPARE(m_java.runningServerCount(), 0);
        QCOMPARE(test::firstDifference(snapshotFilesOnAllHosts(), m_initialSnapshot), QString());
    }

    void second_deployment_writes_only_the_reviewed_files()
    {
        driver().click(u"rolloutTargetRadio"_s);
        driver().session().update({},
                                  [](ClusterPlan &plan) { plan.nodes[2].heapSize = u"512m"_s; });
        driver().click(u"writeRemedyButton"_s);
        deployAll();
        QCOMPARE(headline(), u"7 nodes have joined the cluster"_s);
        const test::FolderSnapshot snapshotAfterFirstDeployment = snapshotFilesOnAllHosts();

        driver().session().update({},
                                  [](ClusterPlan &plan) { plan.nodes[2].heapSize = u"600m"_s; });
        QTRY_VERIFY_WITH_TIMEOUT(!filesShownOnReviewPage().isEmpty(), kDeploymentTimeoutMs);
        const QStringList pathsShownOnReviewPage = filesShownOnReviewPage();
        QCOMPARE(pathsShownOnReviewPage, QStringList(u"analyzer1/bin/wso2server.sh"_s));
        driver().click(u"writeRemedyButton"_s);
        deployAll(); // The first click only shows a warning that nodes will restart.
        QCOMPARE(headline(), u"1 node will change, one after another"_s);
        driver().saveScreenshot(u"windowrollout-risks"_s);
        deployAll();
        QCOMPARE(filesWrittenSince(snapshotAfterFirstDeployment), pathsShownOnReviewPage);
    }

    void deployment_after_an_import_writes_only_the_reviewed_files()
    {
        const test::FolderSnapshot snapshotBeforeImport = snapshotFilesOnAllHosts();
        importCluster();
        QVERIFY(!QTest::currentTestFailed());
        driver().session().update({},
                                  [](ClusterPlan &plan) { plan.nodes[5].heapSize = u"700m"_s; });

        QVERIFY(driver().wizard().goToStep(u"review"_s));
        const PlannedChanges &changes = PlannedChanges::of(driver().session());
        QTRY_VERIFY2_WITH_TIMEOUT(changes.state() == PlannedChanges::State::Ready,
                                  qPrintable(changes.error().text()), kDeploymentTimeoutMs);
        const QStringList pathsShownOnReviewPage = filesShownOnReviewPage();
        QVERIFY2(pathsShownOnReviewPage.contains(u"indexer2/bin/wso2server.sh"_s),
                 qPrintable(pathsShownOnReviewPage.join(u' ')));
        QVERIFY(driver().wizard().goToStep(u"write"_s));
        driver().click(u"rolloutTargetRadio"_s);
        driver().click(u"writeRemedyButton"_s);
        deployAll(); // The first click only shows a warning that nodes will restart.
        QCOMPARE(filesWrittenSince(snapshotBeforeImport), QStringList());
        deployAll();
        QCOMPARE(filesWrittenSince(snapshotBeforeImport), pathsShownOnReviewPage);
    }
};

const test::Registration<TestWindowDeployment, QApplication> registration;

} // namespace das::tst_windowdeployment

#include "tst_windowdeployment.moc"
