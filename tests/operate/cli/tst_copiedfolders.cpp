#include "base/plan/secretsfile.h"
#include "cli/frame/cli.h"
#include "support/configurationcopy.h"
#include "support/foldercopy.h"
#include "support/localpair.h"
#include "support/resultmacros.h"
#include "support/samplekeystores.h"
#include "support/scenario.h"
#include "support/standinpack.h"
#include "support/testmain.h"

#include <QTest>

namespace das::tst_copiedfolders {

namespace {

const QString kIndexIdFile = u"analytics/my-node-id.dat"_s;
const QString kShardsFile = u"analytics/local-shard-allocation-config.conf"_s;

} // namespace

using test::CliRun;

/// Tests folders that were cloned or restored, without SSH. tests/hosts/years.py has the same
/// cases on hosts. Each test starts with the deployed folders of a pair.
class TestCopiedFolders : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LocalPair> m_pair;
    ClusterPlan m_deployedPlan;
    std::optional<test::FolderCopy> m_deployedFolders;

    CliRun runShell(const QString &script) const
    {
        QProcess process;
        process.setWorkingDirectory(m_pair->path({}));
        process.start(u"sh"_s, {u"-ec"_s, script});
        process.waitForFinished(-1);
        return {process.exitCode(), process.readAllStandardOutput(),
                process.readAllStandardError()};
    }

    static void verify(const CliRun &run, int exitCode = ExitDone, const char *text = "")
    {
        QVERIFY2(run.exitCode == exitCode && (run.out + run.err).contains(text),
                 (run.out + run.err).constData());
    }

    void deployAdminPassword(const char *password) const
    {
        qputenv("DAS_SETUP_ADMIN_PASSWORD", password);
        verify(m_pair->run(u"deploy"_s, {u"--local"_s, u"--yes"_s}));
        qunsetenv("DAS_SETUP_ADMIN_PASSWORD");
    }

    /// Leaves node1 as it was before the administrator's password became "second-secret".
    void restoreFirstNode() const
    {
        verify(runShell(u"cp -a node1 saved"_s));
        deployAdminPassword("second-secret");
        verify(runShell(u"rm -r node1; mv saved node1"_s));
    }

    void addKeystore() const
    {
        test::addSampleKeystore(m_pair->plan, m_pair->folder.path());
        qputenv(kKeystorePasswordVariable, test::kSampleKeystorePassword);
    }

    void addThirdNode() const
    {
        NodePlan node = m_pair->plan.nodes.last();
        node.id = u"node3"_s;
        node.ip = u"192.0.2.99"_s;
        node.home = m_pair->path(node.id);
        node.roles = Role::Indexer;
        node.database = u"dasnode3"_s;
        node.hostName = node.managementHostName = u"third.example.com"_s;
        m_pair->plan.pattern = Pattern::Custom;
        m_pair->plan.nodes.append(node);
    }

    QByteArray installationId(const QString &node) const
    {
        return readFile(m_pair->path(node + u"/das-setup-state/installation-id"_s))
            .value_or(QByteArray());
    }

private slots:
    void initTestCase()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        m_pair = std::make_unique<test::LocalPair>();
        // DAS Setup's own records are kept beside the nodes, so that both are restored together.
        qputenv("XDG_DATA_HOME", m_pair->path(u"data"_s).toUtf8());
        m_pair->plan.spark.symbolicLink = m_pair->path(u"link"_s);
        m_pair->plan.security.hasCustomAdminPassword = true;
        deployAdminPassword("first-secret");
        m_deployedPlan = m_pair->plan;
        m_deployedFolders.emplace(m_pair->folder.path());
    }

    void init()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qunsetenv(kKeystorePasswordVariable);
        m_pair->plan = m_deployedPlan;
        m_deployedFolders->restore();
    }

    void folder_without_an_id_gets_one_without_a_backup()
    {
        verify(runShell(u"rm node1/das-setup-state/installation-id"_s));
        const QByteArray otherId = installationId(u"node2"_s);
        verify(m_pair->deploy());
        QVERIFY(!installationId(u"node1"_s).isEmpty());
        QCOMPARE(installationId(u"node2"_s), otherId);
        QCOMPARE(QDir(m_pair->path(u"node1/das-setup-backup"_s)).entryList({u"1*"_s}).size(), 1);
    }

    void clone_gets_its_own_ids()
    {
        verify(runShell(u"cd node2/%1; echo abc >%2; echo 0,NORMAL >%3"_s.arg(
            m_pair->configuration, kIndexIdFile, kShardsFile)));
        verify(runShell(u"cp -a node2 node3"_s));
        const QByteArray originalId = installationId(u"node2"_s);
        addThirdNode();
        const QString consent = u"--yes --accept other-node --accept data-left-behind"_s;
        const auto deployClone = [&] {
            verify(m_pair->run(u"deploy"_s, consent.split(u' ') << u"--local"_s));
        };
        QVERIFY(!m_pair->run(u"diff"_s).err.contains("axis2.xml still contains the old address"));
        DAS_RUN_STEP(deployClone());
        QCOMPARE(m_pair->file(kIndexIdFile, u"node3"_s) + m_pair->file(kShardsFile, u"node3"_s),
                 "");
        const QByteArray cloneId = installationId(u"node3"_s);
        QVERIFY(!cloneId.isEmpty() && cloneId != originalId);

        verify(runShell(u"echo own >node3/%1/%2"_s.arg(m_pair->configuration, kIndexIdFile)));
        DAS_RUN_STEP(deployClone());
        QCOMPARE(m_pair->file(kIndexIdFile, u"node3"_s), "own\n");
        QCOMPARE(installationId(u"node3"_s), cloneId);
        QCOMPARE(m_pair->file(kIndexIdFile, u"node2"_s), "abc\n");
        QCOMPARE(installationId(u"node2"_s), originalId);
    }

    void restored_folder_keeps_its_password_until_the_user_enters_the_current_one()
    {
        DAS_RUN_STEP(restoreFirstNode());
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        const CliRun diff = m_pair->run(u"diff"_s, {u"--offline"_s});
        verify(diff, ExitIssuesFound, "node1: It has missed the deployment of");
        verify(diff, ExitIssuesFound, "On the command line, use --secrets FILE");
        for (int i = 0; i < 2; ++i) { // The warning outlasts a deployment without the password.
            const CliRun deployment = m_pair->deploy();
            verify(deployment, ExitDone, "different values for admin.password (node1 | node2)");
            verify(deployment, ExitDone, "On the command line, use --secrets FILE");
        }
        QVERIFY(m_pair->file(u"user-mgt.xml"_s).contains("first-secret"));

        const QString secretsFile = m_pair->path(u"current.json"_s);
        QVERIFY_OK(
            writeFile(secretsFile, R"({"admin.password": "second-secret"})", kPrivateFileMode));
        verify(m_pair->run(u"deploy"_s, {u"--local"_s, u"--yes"_s, u"--secrets"_s, secretsFile}));
        for (const QString &node : {u"node1"_s, u"node2"_s})
            QVERIFY(m_pair->file(u"user-mgt.xml"_s, node).contains("second-secret"));
        QVERIFY(!m_pair->deploy().err.contains("--secrets"));
    }

    void outdated_password_of_a_node_or_of_this_computer_replaces_no_other()
    {
        DAS_RUN_STEP(restoreFirstNode());
        QVERIFY(saveSecretForPlan(m_pair->path(u"pair.dasplan"_s), kAdminPasswordName,
                                  u"first-secret"_s));
        m_pair->plan.eventStore.eventRetentionDays = 30;
        // The restored node now has the newest deployment, and the other one has missed it.
        verify(m_pair->run(u"deploy"_s, {u"--local"_s, u"--node"_s, u"node1"_s}));
        verify(m_pair->run(u"deploy"_s, {u"--local"_s, u"--yes"_s}), ExitDone,
               "different values for admin.password (node1 | node2)");
        QVERIFY(m_pair->file(u"user-mgt.xml"_s, u"node2"_s).contains("second-secret"));
    }

    void edited_password_is_noted_and_not_copied_unasked()
    {
        verify(runShell(u"sed -i s/first-secret/edited-secret/ node1/%1/user-mgt.xml"_s.arg(
            m_pair->configuration)));
        verify(m_pair->deploy(), ExitDone, "different values for admin.password (node1 | node2)");
        QVERIFY(m_pair->file(u"user-mgt.xml"_s).contains("edited-secret"));
        addThirdNode();
        m_pair->unpack(u"node3"_s);
        verify(m_pair->deploy(), ExitUsage, "use --yes to confirm");
    }

    void single_folder_is_told_that_its_password_differs_from_a_skipped_one()
    {
        const QStringList options{u"--local"_s, u"--yes"_s, u"--node"_s};
        const CliRun sameRun = m_pair->run(u"deploy"_s, options + QStringList{u"node2"_s});
        QVERIFY(!(sameRun.out + sameRun.err).contains("different values"));
        qputenv("DAS_SETUP_ADMIN_PASSWORD", "second-secret");
        verify(m_pair->run(u"deploy"_s, options + QStringList{u"node1"_s}));
        qunsetenv("DAS_SETUP_ADMIN_PASSWORD");
        verify(m_pair->run(u"deploy"_s, options + QStringList{u"node2"_s}), ExitDone,
               "different values for admin.password (node1 | node2)");
        QVERIFY(m_pair->file(u"user-mgt.xml"_s, u"node2"_s).contains("first-secret"));
    }

    void folder_that_needed_no_change_has_missed_nothing()
    {
        m_pair->plan.nodes.last().hostName = u"another.example.com"_s;
        verify(m_pair->deploy());
        QVERIFY(!m_pair->deploy().err.contains("missed"));
    }

    void new_folder_gets_the_password_of_the_newest_node()
    {
        DAS_RUN_STEP(restoreFirstNode());
        addThirdNode();
        m_pair->unpack(u"node3"_s);
        const QStringList options{u"--local"_s, u"--node"_s, u"node3"_s};
        verify(m_pair->run(u"deploy"_s, options), ExitUsage, "different values for admin.password");
        verify(m_pair->run(u"deploy"_s, options + QStringList{u"--yes"_s}), ExitDone,
               "the jars of node2");
        QVERIFY(m_pair->file(u"user-mgt.xml"_s, u"node3"_s).contains("second-secret"));
    }

    void files_of_deployments_are_not_named_when_a_colleague_adds_a_node()
    {
        addKeystore();
        m_pair->plan.connection().driverJar = m_pair->path(u"mysql-connector-java-5.1.49.jar"_s);
        QVERIFY(
            writeFile(m_pair->plan.connection().driverJar, test::standInJar(), kPublicFileMode));
        verify(m_pair->deploy());
        verify(
            runShell(u"rm *.jar *.jks; echo added >node1/repository/components/lib/added.jar"_s));
        addThirdNode();
        m_pair->unpack(u"node3"_s);
        verify(m_pair->deploy(), ExitDone, "in this form: repository/components/lib/added.jar\n");
    }

    void restored_folder_that_has_missed_the_key_needs_the_keystore()
    {
        verify(runShell(u"cp -a node1 saved"_s));
        addKeystore();
        verify(m_pair->deploy());
        verify(runShell(u"rm -r node1; mv saved node1"_s));

        const QString keystore = std::exchange(m_pair->plan.security.keystore, {});
        verify(m_pair->deploy(), ExitUsage, "node1 has missed a change of the key");
        m_pair->plan.security.keystore = keystore;
        verify(m_pair->deploy());
        verify(runShell(
            u"cmp node1/%1 node2/%1"_s.arg(u"repository/resources/security/wso2carbon.jks"_s)));
    }

    void import_of_one_folder_returns_the_whole_plan()
    {
        const ClusterPlan deployed = m_pair->plan;
        verify(m_pair->import({u"node2"_s}), ExitDone, "could not confirm the plan: node1");
        for (NodePlan &node : m_pair->plan.nodes)
            QVERIFY(!std::exchange(node.importedFrom, {}).isEmpty());
        QCOMPARE(m_pair->plan.nodes, deployed.nodes);
    }

    void import_of_copied_folders_keeps_the_stored_plan_and_the_real_paths()
    {
        m_pair->plan.spark.symbolicLink.clear();
        // The nodes do not store the agreement to plain HTTP, without which the plan has an error.
        DeploymentSyncPlan &sync = m_pair->plan.deploymentSync;
        sync.kind = DeploymentSyncKind::Svn;
        sync.url = u"http://svn.example.com/svn/das"_s;
        sync.user = u"das"_s;
        sync.allowsPlainHttp = true;
        sync.autoCommitNodeId = u"node1"_s;
        qputenv(kSvnPasswordVariable, "svn-secret");
        for (NodePlan &node : m_pair->plan.nodes) {
            node.home = u"/opt/das"_s;
            node.localFolder = m_pair->unpack(node.id + u"-copy"_s);
        }
        deployAdminPassword("first-secret");
        const CliRun run = m_pair->import({u"node1-copy"_s, u"node2-copy"_s});
        QVERIFY2(!run.err.contains("import.stored-plan"), run.err.constData());
        QVERIFY(m_pair->plan.security.hasCustomAdminPassword);
        QCOMPARE(m_pair->plan.nodes.first().home, u"/opt/das"_s);
        QCOMPARE(m_pair->plan.nodes.first().localFolder, u"node1-copy"_s);
    }

    void driver_in_an_imported_folder_is_not_missing()
    {
        verify(runShell(u"rm -r node?/das-setup*"_s));
        m_pair->import({u"node1"_s, u"node2"_s});
        m_pair->plan.source = m_pair->path(u"pack"_s);
        const QStringList options{u"--out"_s, m_pair->path(u"bundles"_s)};
        verify(m_pair->run(u"bundle"_s, options), ExitDone, "will lack mysql-connector");

        verify(runShell(
            u"for lib in node1/repository/components/lib node2/repository/components/lib; do "
            "mkdir -p $lib; echo jar >$lib/mysql-connector-java-5.1.38-bin.jar; done"_s));
        const auto verifyDriverIsNotMissing = [&] {
            const CliRun bundle = m_pair->run(u"bundle"_s, options);
            verify(bundle);
            QVERIFY2(!bundle.err.contains("will lack mysql-connector"), bundle.err.constData());
        };
        verifyDriverIsNotMissing();

        deployAdminPassword("second-secret");
        verifyDriverIsNotMissing();
    }

    void ssh_user_that_only_one_node_names_is_not_imported()
    {
        m_pair->plan.ssh.user = u"admin"_s;
        deployAdminPassword("second-secret");
        const QStringList copies{u"copies/node1"_s, u"copies/node2"_s};
        for (const QString &copy : copies)
            test::copyConfiguration(m_pair->path(copy.section(u'/', 1)), m_pair->path(copy));
        m_pair->import(copies);
        QCOMPARE(m_pair->plan.ssh.user, u"admin"_s);

        verify(runShell(
            u"rm imported.dasplan; sed -i 's/\"admin\"/\"other\"/' copies/node1/das-setup/plan.dasplan"_s));
        verify(m_pair->import(copies), ExitDone, "deployed as the SSH user other");
        QCOMPARE(m_pair->plan.ssh.user, QString());
    }
};

const test::Registration<TestCopiedFolders> registration;

} // namespace das::tst_copiedfolders

#include "tst_copiedfolders.moc"
