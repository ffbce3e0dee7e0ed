#include "page/dialogs.h"
#include "page/planpage.h"
#include "plan/sampleplan.h"
#include "remote/remoteimport.h"
#include "review/plannedchanges.h"
#include "support/fileio.h"
#include "support/keyboarduser.h"
#include "support/mariadbserver.h"
#include "support/networksandbox.h"
#include "support/packzip.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/sshserver.h"
#include "support/standinjava.h"
#include "support/treesnapshot.h"
#include "work/keptsnapshots.h"

#include <QApplication>
#include <QDir>
#include <QLabel>
#include <QMessageBox>
#include <QSettings>
#include <QTcpServer>

#include <array>
#include <list>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das {

namespace {

constexpr int kMaxTyped = 10;
constexpr int kRollingOut = 300'000; ///< ms, on a busy machine

/// Names that the nodes know by DNS.
const QByteArray kNames = "127.0.0.1 localhost\n"
                          "192.0.2.10 svn.example.com\n"
                          "192.0.2.167 hbase1.example.com\n"
                          "192.0.2.168 hbase2.example.com\n"
                          "192.0.2.172 hbase3.example.com\n";
/// Of Subversion, ZooKeeper, HDFS and HBase, in that order.
constexpr std::array<quint16, 4> kServicePorts{80, 2181, 9000, 60000};

} // namespace

/// The whole way of somebody who has a keyboard, an empty profile, seven computers that let one in
/// by SSH, and what the guide asks for beside them: to a running cluster, and back.
class TestWindowRollout : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    test::StandInJava m_java;
    test::MariaDbServer m_mysql{3306};
    std::array<QTcpServer, kServicePorts.size()> m_services;
    QTemporaryDir m_folder;
    std::list<test::SshServer> m_computers;
    QHash<QString, QString> m_computerNames; ///< The keys are the addresses.
    test::FolderSnapshot m_before;
    std::unique_ptr<test::KeyboardUser> m_typist;
    std::unique_ptr<Dialogs> m_dialogs;
    test::WizardInputValues m_notes;

    QString path(const QString &name) const { return m_folder.filePath(name); }
    test::WizardDriver &driver() { return m_typist->simulatedUser().driver(); }
    QString headline() { return driver().find<QLabel>(u"writeHeadline"_s)->text(); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        m_typist->simulatedUser().press(key, modifiers);
    }

    /// All that is in /opt of the computers, but for what a server writes for itself.
    test::FolderSnapshot homes() const
    {
        test::FolderSnapshot tree = test::snapshotTree(path(u"computers"_s));
        tree.removeIf([](const test::FolderSnapshot::iterator &entry) {
            return entry.key().contains("/repository/logs"_L1) ||
                   entry.key().endsWith("/wso2carbon.pid"_L1);
        });
        return tree;
    }

    /// Returns the files that the Review page has shown, as "COMPUTER/PATH".
    QStringList reviewedFiles()
    {
        QStringList files;
        for (const NodePreview &node : PlannedChanges::of(driver().session()).preview().nodes) {
            // An import gives the nodes other IDs.
            const QString address = driver().session().plan().node(node.nodeId)->ip;
            for (const FilePreview &file : node.files)
                files.append(m_computerNames.value(address) + u'/' + file.change.path);
        }
        files.sort();
        return files;
    }

    /// Returns the product's files that differ from `before`, as "COMPUTER/PATH".
    QStringList filesWrittenSince(const test::FolderSnapshot &before) const
    {
        QStringList files;
        const test::FolderSnapshot now = homes();
        for (const auto &[name, entry] : now.asKeyValueRange()) {
            if (entry.content != before.value(name).content && !name.contains("/das-setup/"_L1))
                files.append(name.section(u'/', 0, 0) + u'/' + name.section(u'/', 2));
        }
        files.sort();
        return files;
    }

    void deployAll()
    {
        QTRY_VERIFY2_WITH_TIMEOUT(driver().isNextEnabled(), qPrintable(driver().reason()),
                                  kRollingOut);
        driver().next();
        QTRY_VERIFY_WITH_TIMEOUT(!driver().wizard().isNavigationBlocked(), kRollingOut);
    }

    /// Replaces the plan with one that is imported over SSH from its nodes.
    void importCluster()
    {
        const ClusterPlan plan = driver().session().plan();
        QStringList addresses;
        for (const NodePlan &node : plan.nodes)
            addresses.append(u"root@%1:%2"_s.arg(node.ip, node.home));
        RemoteImport remote(addresses);
        QVERIFY_OK(remote.run([] { return false; }));
        QCOMPARE(remote.question(), RemoteImport::Question::None);
        auto cluster = remote.import(newSnapshotFolder(), {}, {});
        QVERIFY2(cluster, qPrintable(cluster ? QString() : cluster.error().text()));
        for (NodePlan &node : cluster->plan.nodes) {
            // DAS 3.0.0 has no option for a dashboard node, so that server runs with all roles.
            const Roles planned = plan.nodes[m_notes.addresses.indexOf(node.ip)].roles;
            if (planned == Role::Dashboard)
                node.roles = planned;
            QCOMPARE(node.roles, planned);
        }
        QCOMPARE(cluster->plan.spark.masterCount, plan.spark.masterCount);
        driver().session().start(cluster->plan, true);
        driver().session().setSecrets({});
    }

    /// Each has the pack where the plan wants it.
    void startComputers()
    {
        QByteArray names = kNames;
        m_network.writeHostsFile(kNames); // each computer gets a hosts file with these
        const QString key = QDir::homePath() + u"/.ssh/id_ed25519"_s;
        QVERIFY(QDir().mkpath(QFileInfo(key).path()));
        test::SshServer::makeKey(key);
        const ClusterPlan packs = test::samplePlanWithHomes(m_folder.path());
        for (const NodePlan &node : samplePlan(Pattern::FullyDistributed, packs.product).nodes) {
            const QString home = path(u"computers/"_s + node.id);
            const QString pack = home + u'/' + packs.product;
            QVERIFY(QDir().mkpath(QFileInfo(pack).path()));
            QVERIFY(QDir().rename(packs.node(node.id)->home, pack));
            const QString drivers = pack + u"/repository/components/lib"_s;
            QVERIFY(QDir().mkpath(drivers));
            QVERIFY(writeFile(drivers + u"/mysql-connector-java-5.1.49.jar"_s, "driver",
                              kPublicFileMode));
            QVERIFY(test::NetworkSandbox::addLoopbackAddress(node.ip.toLatin1()));
            test::SshServer &computer = m_computers.emplace_back();
            QVERIFY2(computer.start(key + u".pub"_s, {node.ip, home, m_java.home()}),
                     computer.output().constData());
            names += node.ip.toLatin1() + ' ' + node.id.toLatin1() + '\n';
            m_notes.addresses.append(node.ip);
            m_computerNames.insert(node.ip, node.id);
        }
        m_network.writeHostsFile(names);
        m_before = homes();
    }

    void startServices()
    {
        QVERIFY(test::NetworkSandbox::addLoopbackAddress(m_notes.databaseHost.toLatin1()));
        for (std::size_t i = 0; i < kServicePorts.size(); ++i) {
            // The connections are never accepted, so the queue must hold those of all host checks.
            m_services[i].setListenBacklogSize(1000);
            QVERIFY(m_services[i].listen(QHostAddress::AnyIPv4, kServicePorts[i]));
        }
        QVERIFY2(m_mysql.start({u"--bind-address=0.0.0.0"_s}), m_mysql.output().constData());
        QVERIFY(m_mysql.execute(
            {u"CREATE USER 'wso2'@'%' IDENTIFIED BY '%1'"_s.arg(m_notes.databasePassword),
             u"GRANT ALL PRIVILEGES ON *.* TO 'wso2'@'%'"_s}));
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("ansible-playbook");
        DAS_NEEDS_PROGRAM("sshd");
        DAS_NEEDS_PROGRAM("mariadbd");
        if (::geteuid() != 0 && !qEnvironmentVariableIsSet("DAS_REQUIRE_SERVERS"))
            QSKIP("only root can start the SSH hosts");
        if (!m_network.enter())
            DAS_SKIP_UNPRIVILEGED("no network of its own may be made here");
        m_typist = std::make_unique<test::KeyboardUser>();
        QSettings().clear(); // no way to write was ever chosen
        m_dialogs = std::make_unique<Dialogs>(&driver().wizard());
        driver().wizard().setDialogs(*m_dialogs);
        QVERIFY(m_network.setUserHomeFolder(QDir::homePath()));
        startServices();
        startComputers();
        m_notes.pack = path(u"wso2das-3.0.0.zip"_s);
        QVERIFY(test::makePackZip(m_notes.pack, {u"--scripts"_s}));
    }

    void cleanup()
    {
        if (QTest::currentTestFailed())
            driver().saveScreenshot(u"windowrollout"_s);
    }

    void cluster_is_planned() { m_typist->planCluster(m_notes); }

    void host_keys_are_trusted_and_nodes_are_checked()
    {
        press(Qt::Key_K, Qt::AltModifier);
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"7 unknown host keys"_s, kRollingOut);
        press(Qt::Key_U, Qt::AltModifier);
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"7 nodes are ready"_s, kRollingOut);
        QCOMPARE(homes(), m_before);
    }

    void cluster_is_deployed()
    {
        QTRY_VERIFY_WITH_TIMEOUT(driver().isNextEnabled(), kRollingOut);
        const QStringList reviewed = reviewedFiles();
        press(Qt::Key_D, Qt::AltModifier);
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"7 nodes have joined the cluster"_s, kRollingOut);
        QCOMPARE(m_java.runningServerCount(), 7);
        QCOMPARE(filesWrittenSince(m_before), reviewed);
        QVERIFY2(m_typist->enteredValueCount() <= kMaxTyped,
                 qPrintable(QString::number(m_typist->enteredValueCount())));
    }

    void cluster_page_shows_that_all_nodes_run()
    {
        m_typist->advanceToPage(u"cluster"_s);
        QTRY_COMPARE_WITH_TIMEOUT(driver().wizard().page(u"cluster"_s)->status().summary,
                                  u"7 of 7 running"_s, kRollingOut);
    }

    void restore_returns_every_node_to_its_previous_state()
    {
        press(Qt::Key_Left, Qt::AltModifier);
        QCOMPARE(driver().step(), u"write"_s);
        press(Qt::Key_D, Qt::AltModifier);
        QTRY_VERIFY(QApplication::activeModalWidget() != nullptr);
        // Enter would cancel, because the safe answer is the default.
        const auto *question = qobject_cast<QMessageBox *>(QApplication::activeModalWidget());
        QVERIFY(question != nullptr);
        for (QAbstractButton *button : question->buttons()) {
            if (question->buttonRole(button) == QMessageBox::DestructiveRole)
                QTest::keyClick(button, Qt::Key_Space);
        }
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"7 nodes restored"_s, kRollingOut);
        QCOMPARE(m_java.runningServerCount(), 0);
        QCOMPARE(test::firstDifference(homes(), m_before), QString());
    }

    void second_deployment_writes_only_the_reviewed_files()
    {
        driver().click(u"rolloutTargetRadio"_s);
        driver().session().update({},
                                  [](ClusterPlan &plan) { plan.nodes[2].heapSize = u"512m"_s; });
        driver().click(u"writeRemedyButton"_s);
        deployAll();
        QCOMPARE(headline(), u"7 nodes have joined the cluster"_s);
        const test::FolderSnapshot first = homes();

        driver().session().update({},
                                  [](ClusterPlan &plan) { plan.nodes[2].heapSize = u"600m"_s; });
        QTRY_VERIFY_WITH_TIMEOUT(!reviewedFiles().isEmpty(), kRollingOut);
        const QStringList reviewed = reviewedFiles();
        QCOMPARE(reviewed, QStringList(u"analyzer1/bin/wso2server.sh"_s));
        driver().click(u"writeRemedyButton"_s);
        deployAll(); // This run only announces the restart.
        QCOMPARE(headline(), u"1 node will change, one after another"_s);
        driver().saveScreenshot(u"windowrollout-risks"_s);
        deployAll();
        QCOMPARE(filesWrittenSince(first), reviewed);
    }

    void deployment_after_an_import_writes_only_the_reviewed_files()
    {
        const test::FolderSnapshot imported = homes();
        importCluster();
        QVERIFY(!QTest::currentTestFailed());
        driver().session().update({},
                                  [](ClusterPlan &plan) { plan.nodes[5].heapSize = u"700m"_s; });

        QVERIFY(driver().wizard().goToStep(u"review"_s));
        const PlannedChanges &changes = PlannedChanges::of(driver().session());
        QTRY_VERIFY2_WITH_TIMEOUT(changes.state() == PlannedChanges::State::Ready,
                                  qPrintable(changes.error().text()), kRollingOut);
        const QStringList reviewed = reviewedFiles();
        QVERIFY2(reviewed.contains(u"indexer2/bin/wso2server.sh"_s),
                 qPrintable(reviewed.join(u' ')));
        QVERIFY(driver().wizard().goToStep(u"write"_s));
        driver().click(u"rolloutTargetRadio"_s);
        driver().click(u"writeRemedyButton"_s);
        deployAll(); // This run only announces the restart.
        QCOMPARE(filesWrittenSince(imported), QStringList());
        deployAll();
        QCOMPARE(filesWrittenSince(imported), reviewed);
    }
};

} // namespace das

QTEST_MAIN(das::TestWindowRollout)
#include "tst_windowrollout.moc"
