#include "support/configurationcopy.h"
#include "support/securevaultfixture.h"
#include "support/testmain.h"

#include <QTest>

namespace das::tst_importedvault {

/// Tests that a Secure Vault stays intact after an import of its nodes.
/// The commands of the guide, for both nodes.
const QString kDeletePlainCopies =
    u"rm -r node?/das-setup-backup node?/das-setup/originals node?/das-setup/SHA256SUMS && "
    "sed -i '/^file /d' node?/das-setup/node.txt"_s;

class TestImportedVault : public QObject, private test::SecureVaultFixture {
    Q_OBJECT

private slots:
    void init() { resetFixture(); }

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
        QCOMPARE(runShell(kDeletePlainCopies), 0);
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
        // The vault has only the passwords of master-datasources.xml.
        QCOMPARE(
            runShell(
                u"grep -r --exclude=metrics-datasources.xml --exclude=analytics-datasources.xml mysql-Passw0rd node1/das-setup*"_s),
            1);
        DAS_RUN_STEP(verifyVaultIsIntact());
    }

    void plain_backups_are_reported_until_they_are_deleted()
    {
        DAS_RUN_STEP(deployTwiceAndEncrypt());
        QVERIFY(run(u"diff"_s).err.contains(kBackupAdvice));
        const test::CliRun import = m_pair->import();
        QVERIFY((import.out + import.err).contains(kBackupAdvice));
        QVERIFY(m_pair->plan.cluster.usesSecureVault);
        QCOMPARE(runShell(kDeletePlainCopies), 0);
        m_pair->plan.connection().urlOptions = u"useSSL=true"_s;
        DAS_RUN_STEP(succeed(u"deploy --local"_s));
        QVERIFY(!run(u"diff"_s).err.contains(kBackupAdvice));
        DAS_RUN_STEP(verifyVaultIsIntact());
    }
};

const test::Registration<TestImportedVault> registration;

} // namespace das::tst_importedvault

#include "tst_importedvault.moc"
