#include "base/plan/secrets.h"
#include "cli/frame/cli.h"
#include "support/configurationcopy.h"
#include "support/localpair.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_securevault {

namespace {

const QString kVaultFile = u"security/cipher-text.properties"_s;
const QString kVaultSettingsFile = u"security/secret-conf.properties"_s;
const QString kMasterDatasources = u"datasources/master-datasources.xml"_s;
const QByteArray kCipherText = "Shared=Y2lwaGVy\nUserManager.AdminUser.Password=Y2lwaGVy\n";
const QByteArray kDatabasePassword = "mysql-Passw0rd";
const QByteArray kSetupAdvice = "run WSO2's ciphertool.sh on each node";
const QByteArray kBackupAdvice = "can still have passwords of Secure Vault in plain text";

} // namespace

/// Tests that DAS Setup never turns Secure Vault on, and leaves an existing vault intact.
/// tst_keydeployment tests the key that opens the vault.
class TestSecureVault : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LocalPair> m_pair;

    test::CliRun run(const QString &commandLine) const
    {
        QStringList words = commandLine.split(u' ');
        words.replaceInStrings(u"OUT"_s, m_pair->path(u"out"_s));
        return m_pair->run(words.first(), words.sliced(1));
    }

    void succeed(const QString &commandLine) const
    {
        const test::CliRun result = run(commandLine);
        QVERIFY2(result.exitCode == ExitDone, (result.out + result.err).constData());
    }

    /// Verifies that the command fails with `message`, and changes and creates nothing.
    void verifyRefusal(const QString &commandLine, const QByteArray &message) const
    {
        const test::FolderSnapshot before = test::snapshotTree(m_pair->path(u"node1"_s));
        const test::CliRun result = run(commandLine);
        QVERIFY2(result.exitCode != ExitDone && (result.out + result.err).contains(message),
                 (commandLine.toUtf8() + ": " + result.out + result.err).constData());
        QCOMPARE(test::firstDifference(test::snapshotTree(m_pair->path(u"node1"_s)), before),
                 QString());
        QVERIFY(!QFileInfo::exists(m_pair->path(u"out"_s)));
    }

    /// Deploys the pair, and moves the administrator's password and those of master-datasources.xml
    /// into a vault, as ciphertool.sh does.
    void deployAndEncrypt() const
    {
        DAS_RUN_STEP(succeed(u"deploy --local"_s));
        qunsetenv(kDatabasePasswordVariable);
        m_pair->edit(kMasterDatasources, u"<password>"_s + QString::fromUtf8(kDatabasePassword),
                     u"<password svns:secretAlias=\"Shared\">password"_s);
        m_pair->edit(u"user-mgt.xml"_s, u"<Password>[^<]*"_s,
                     u"<Password xmlns:svns=\"http://org.wso2.securevault/configuration\" "
                     "svns:secretAlias=\"UserManager.AdminUser.Password\">password"_s);
        for (const NodePlan &node : std::as_const(m_pair->plan.nodes)) {
            const QString folder = node.home + u'/' + m_pair->configuration + u'/';
            QVERIFY_OK(writeFile(folder + kVaultFile, kCipherText, kPublicFileMode));
            QVERIFY_OK(writeFile(folder + kVaultSettingsFile,
                                 "keystore.identity.location=" + node.home.toUtf8() + "/a.jks\n",
                                 kPublicFileMode));
        }
    }

    /// Leaves a backup of the files with the plain passwords.
    void deployTwiceAndEncrypt() const
    {
        DAS_RUN_STEP(succeed(u"deploy --local"_s));
        m_pair->plan.connection().urlOptions = u"useSSL=false"_s;
        DAS_RUN_STEP(deployAndEncrypt());
    }

    void verifyVaultIsIntact(const QString &node = u"node1"_s) const
    {
        QCOMPARE(m_pair->file(kVaultFile, node), kCipherText);
        QVERIFY(m_pair->file(u"user-mgt.xml"_s, node).contains("AdminUser.Password\">password<"));
        QCOMPARE(m_pair->file(kMasterDatasources, node).count("\"Shared\">password<"), 3);
    }

    int runShell(const QString &script) const
    {
        return QProcess::execute(u"sh"_s, {u"-c"_s, u"cd \"$0\" && "_s + script, m_pair->path({})});
    }

private slots:
    void init()
    {
        qputenv(kDatabasePasswordVariable, kDatabasePassword);
        qunsetenv(kAdminPasswordVariable);
        m_pair = std::make_unique<test::LocalPair>();
        m_pair->addLaunchers();
        m_pair->plan.spark.symbolicLink = m_pair->path(u"link"_s);
    }

    void plan_with_a_vault_that_the_nodes_lack_is_refused_data()
    {
        QTest::addColumn<bool>("isDeployed");
        QTest::newRow("original files") << false;
        QTest::newRow("deployed nodes") << true;
    }
    void plan_with_a_vault_that_the_nodes_lack_is_refused()
    {
        QFETCH(const bool, isDeployed);
        if (isDeployed)
            DAS_RUN_STEP(succeed(u"deploy --local"_s));
        m_pair->plan.cluster.usesSecureVault = true;
        for (const QString &commandLine :
             {u"check"_s, u"diff"_s, u"deploy"_s, u"deploy --local"_s, u"bundle --out OUT"_s})
            DAS_RUN_STEP(verifyRefusal(commandLine, kSetupAdvice));
    }

    void folders_can_be_changed_after_ciphertool()
    {
        DAS_RUN_STEP(deployAndEncrypt());
        const test::CliRun diff = run(u"diff"_s);
        QVERIFY2(diff.exitCode == ExitDone && diff.err.contains("plan does not mention"),
                 diff.err.constData());
        m_pair->plan.cluster.usesSecureVault = true;
        m_pair->plan.connection().urlOptions = u"useSSL=true"_s;
        DAS_RUN_STEP(succeed(u"deploy --local"_s));
        QVERIFY(m_pair->file(kMasterDatasources).contains("useSSL=true"));
        DAS_RUN_STEP(verifyVaultIsIntact());
        QVERIFY(!m_pair->file(kMasterDatasources).contains(kDatabasePassword));
        DAS_RUN_STEP(succeed(u"diff"_s));
        DAS_RUN_STEP(succeed(u"undo --local"_s));
        DAS_RUN_STEP(verifyVaultIsIntact());
    }

    void bundle_after_ciphertool_needs_copies_and_then_installs()
    {
        DAS_RUN_STEP(deployTwiceAndEncrypt());
        DAS_RUN_STEP(verifyRefusal(u"bundle --out OUT"_s, "import a copy of its"));
        for (const NodePlan &node : std::as_const(m_pair->plan.nodes))
            test::copyConfiguration(node.home, m_pair->path(u"copies/"_s + node.id));
        const test::CliRun import = m_pair->import({u"copies/node1"_s, u"copies/node2"_s});
        QVERIFY((import.out + import.err).contains(kBackupAdvice));
        QVERIFY(m_pair->plan.cluster.usesSecureVault);
        DAS_RUN_STEP(succeed(u"diff"_s));
        m_pair->plan.connection().urlOptions = u"useSSL=true"_s;
        DAS_RUN_STEP(succeed(u"bundle --out OUT"_s));
        QFile::remove(m_pair->path(u"link"_s)); // Both nodes are on this computer.
        QCOMPARE(runShell(u"unzip -q out/node1.zip -d x && "
                          "sh x/das-setup/node.sh install --home node1"_s),
                 0);
        QVERIFY(m_pair->file(kMasterDatasources).contains("useSSL=true"));
        DAS_RUN_STEP(verifyVaultIsIntact());
    }

    void change_of_a_password_in_the_vault_is_refused()
    {
        DAS_RUN_STEP(deployAndEncrypt());
        qputenv(kDatabasePasswordVariable, "another");
        DAS_RUN_STEP(verifyRefusal(u"deploy --local"_s, "compare them: Shared."));
        m_pair->plan.connection().user = u"other"_s;
        DAS_RUN_STEP(verifyRefusal(u"deploy --local"_s, "compare them: Shared."));
    }

    void change_of_the_administrators_password_in_the_vault_is_refused()
    {
        m_pair->plan.security.hasCustomAdminPassword = true;
        DAS_RUN_STEP(deployAndEncrypt());
        qputenv(kAdminPasswordVariable, "another");
        verifyRefusal(u"deploy --local"_s, "compare them: UserManager.AdminUser.Password.");
    }

    void new_datasource_gets_its_password_beside_the_vault()
    {
        DAS_RUN_STEP(deployAndEncrypt());
        m_pair->plan.databases.configRegistry.name = u"config_db"_s;
        const test::CliRun deployment = run(u"deploy --local"_s);
        QVERIFY2(deployment.exitCode == ExitDone &&
                     deployment.err.contains("master-datasources.xml: password"),
                 deployment.err.constData());
        QCOMPARE(m_pair->file(kMasterDatasources).count(kDatabasePassword), 1);
        DAS_RUN_STEP(verifyVaultIsIntact());
    }

    void new_datasource_does_not_allow_a_change_of_a_password_in_the_vault()
    {
        DAS_RUN_STEP(deployAndEncrypt());
        m_pair->plan.databases.configRegistry.name = u"config_db"_s;
        qputenv(kDatabasePasswordVariable, "another");
        DAS_RUN_STEP(verifyRefusal(u"deploy --local --yes"_s, "compare them: Shared."));
        qputenv(kDatabasePasswordVariable, kDatabasePassword);
        DAS_RUN_STEP(succeed(u"deploy --local --yes"_s));
    }

    void setting_with_an_alias_is_not_withdrawn()
    {
        m_pair->plan.databases.configRegistry.name = u"config_db"_s;
        DAS_RUN_STEP(deployAndEncrypt());
        m_pair->plan.databases.configRegistry.name.clear();
        verifyRefusal(u"deploy --local"_s, "First remove its alias");
    }

    void new_node_copies_the_vault_of_its_peer()
    {
        DAS_RUN_STEP(deployAndEncrypt());
        m_pair->plan.cluster.usesSecureVault = true;
        m_pair->plan.nodes[1].home = m_pair->unpack(u"new"_s);
        m_pair->plan.nodes[1].templateNodeId = u"node1"_s;
        DAS_RUN_STEP(succeed(u"check"_s));
        DAS_RUN_STEP(succeed(u"deploy --local --yes"_s));
        DAS_RUN_STEP(verifyVaultIsIntact(u"new"_s));
        QVERIFY(m_pair->file(kVaultSettingsFile, u"new"_s).contains("/new/a.jks"));
    }

    void purging_can_be_turned_off_after_the_plain_copies_were_deleted_data()
    {
        QTest::addColumn<bool>("usesBundle");
        QTest::newRow("folder") << false;
        QTest::newRow("bundle from a copy") << true;
    }
    void purging_can_be_turned_off_after_the_plain_copies_were_deleted()
    {
        QFETCH(const bool, usesBundle);
        m_pair->plan.eventStore.eventRetentionDays = 30;
        DAS_RUN_STEP(deployAndEncrypt());
        QCOMPARE(runShell(u"rm -r node?/das-setup-backup node?/das-setup/originals"_s), 0);
        m_pair->plan.cluster.usesSecureVault = true;
        if (usesBundle) {
            for (const NodePlan &node : std::as_const(m_pair->plan.nodes))
                test::copyConfiguration(node.home, m_pair->path(u"copies/"_s + node.id));
            m_pair->import({u"copies/node1"_s, u"copies/node2"_s});
        }
        m_pair->plan.eventStore.eventRetentionDays = 0;
        QCOMPARE(run(u"diff"_s).exitCode, int(ExitIssuesFound));
        DAS_RUN_STEP(succeed(usesBundle ? u"bundle --out OUT"_s : u"deploy --local"_s));
        if (usesBundle)
            QCOMPARE(
                runShell(
                    u"unzip -q out/node1.zip -d x && sh x/das-setup/node.sh install --home node1"_s),
                0);
        QVERIFY(
            m_pair->file(u"analytics/analytics-config.xml"_s).contains("<purging-enable>false<"));
        QCOMPARE(runShell(u"grep -r mysql-Passw0rd node1/das-setup*"_s), 1);
        DAS_RUN_STEP(verifyVaultIsIntact());
    }

    void no_confirmation_replaces_the_vault_with_plain_files()
    {
        DAS_RUN_STEP(succeed(u"bundle --out OUT"_s));
        QCOMPARE(runShell(u"unzip -q out/node1.zip -d x && rm -r out"_s), 0);
        DAS_RUN_STEP(deployAndEncrypt());
        const auto verifyPlainFilesAreRefused = [this] {
            for (const QString &command :
                 {u"x/das-setup/node.sh install"_s, u"node1/das-setup/node.sh undo all"_s}) {
                QCOMPARE(
                    runShell(
                        u"sh %1 --home node1 $(printf ' --accept %s' older-bundle edited-file key-change password-change removal secure-vault) 2>&1 | grep -q -F '[secure-vault]'"_s
                            .arg(command)),
                    0);
                DAS_RUN_STEP(verifyVaultIsIntact());
            }
        };
        DAS_RUN_STEP(verifyPlainFilesAreRefused());
        DAS_RUN_STEP(
            verifyRefusal(u"undo --local --force --accept remove-cluster"_s, "Secure Vault"));
        // The record now describes the files with the vault.
        m_pair->plan.connection().urlOptions = u"useSSL=true"_s;
        DAS_RUN_STEP(succeed(u"deploy --local"_s));
        DAS_RUN_STEP(verifyPlainFilesAreRefused());
    }

    void plain_backups_are_reported_until_they_are_deleted()
    {
        DAS_RUN_STEP(deployTwiceAndEncrypt());
        QVERIFY(run(u"diff"_s).err.contains(kBackupAdvice));
        const test::CliRun import = m_pair->import();
        QVERIFY((import.out + import.err).contains(kBackupAdvice));
        QVERIFY(m_pair->plan.cluster.usesSecureVault);
        QCOMPARE(runShell(u"rm -r node?/das-setup-backup node?/das-setup/originals"_s), 0);
        m_pair->plan.connection().urlOptions = u"useSSL=true"_s;
        DAS_RUN_STEP(succeed(u"deploy --local"_s));
        QVERIFY(!run(u"diff"_s).err.contains(kBackupAdvice));
        DAS_RUN_STEP(verifyVaultIsIntact());
    }
};

const test::Registration<TestSecureVault> registration;

} // namespace das::tst_securevault

#include "tst_securevault.moc"
