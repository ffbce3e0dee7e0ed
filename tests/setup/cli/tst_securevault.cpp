#include "support/securevaultfixture.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_securevault {

/// Tests that DAS Setup never turns Secure Vault on, and leaves an existing vault intact.
/// tst_keydeployment tests the key that opens the vault.
class TestSecureVault : public QObject, private test::SecureVaultFixture {
    Q_OBJECT

private slots:
    void init() { resetFixture(); }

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
};

const test::Registration<TestSecureVault> registration;

} // namespace das::tst_securevault

#include "tst_securevault.moc"
