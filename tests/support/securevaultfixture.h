#pragma once

#include "cli/frame/cli.h"
#include "support/localpair.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/treesnapshot.h"

#include <QTest>

namespace das::test {

/// A test fixture with a pair whose passwords can be moved into a Secure Vault.
class SecureVaultFixture {
protected:
    static inline const QString kVaultFile = u"security/cipher-text.properties"_s;
    static inline const QString kVaultSettingsFile = u"security/secret-conf.properties"_s;
    static inline const QString kMasterDatasources = u"datasources/master-datasources.xml"_s;
    static inline const QByteArray kCipherText =
        "Shared=Y2lwaGVy\nUserManager.AdminUser.Password=Y2lwaGVy\n";
    static inline const QByteArray kDatabasePassword = "mysql-Passw0rd";
    static inline const QByteArray kSetupAdvice = "run WSO2's ciphertool.sh on each node";
    static inline const QByteArray kBackupAdvice =
        "can still have passwords of Secure Vault in plain text";

    void resetFixture()
    {
        qputenv(kDatabasePasswordVariable, kDatabasePassword);
        qunsetenv(kAdminPasswordVariable);
        m_pair = std::make_unique<LocalPair>();
        m_pair->addLaunchers();
        m_pair->plan.spark.symbolicLink = m_pair->path(u"link"_s);
    }

    CliRun run(const QString &commandLine) const
    {
        QStringList words = commandLine.split(u' ');
        words.replaceInStrings(u"OUT"_s, m_pair->path(u"out"_s));
        return m_pair->run(words.first(), words.sliced(1));
    }

    void succeed(const QString &commandLine) const
    {
        const CliRun result = run(commandLine);
        QVERIFY2(result.exitCode == ExitDone, (result.out + result.err).constData());
    }

    /// Verifies that the command fails with `message`, and changes and creates nothing.
    void verifyRefusal(const QString &commandLine, const QByteArray &message) const
    {
        const FolderSnapshot before = snapshotTree(m_pair->path(u"node1"_s));
        const CliRun result = run(commandLine);
        QVERIFY2(result.exitCode != ExitDone && (result.out + result.err).contains(message),
                 (commandLine.toUtf8() + ": " + result.out + result.err).constData());
        QCOMPARE(firstDifference(snapshotTree(m_pair->path(u"node1"_s)), before), QString());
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

    std::unique_ptr<LocalPair> m_pair;
};

} // namespace das::test
