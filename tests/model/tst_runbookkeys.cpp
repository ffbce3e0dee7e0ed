#include "export/runbook.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "support/fileio.h"
#include "support/resultmacros.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

/// Runs the runbook's commands for keys and certificates with Java's keytool.
class TestRunbookKeys : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    QString m_runbook;

    /// Returns the first piece of code in the runbook that contains `word`.
    QString commandsWith(const QString &word) const
    {
        static const QRegularExpression code(u"```(?:sh)?\n([^`]*)```|`([^`]*)`"_s);
        for (const QRegularExpressionMatch &match : code.globalMatch(m_runbook)) {
            if (const QString commands = match.captured(match.lastCapturedIndex());
                commands.contains(word))
                return commands;
        }
        return u"echo the runbook lacks %1; false"_s.arg(word);
    }

    /// Runs shell commands and returns their output. Each call of keytool gets the default password
    /// as its input. Fails if a command fails.
    Result<QByteArray> run(const QString &commands) const
    {
        QProcess shell;
        shell.setWorkingDirectory(m_folder.path());
        shell.setProcessChannelMode(QProcess::MergedChannels);
        shell.start(
            u"sh"_s,
            {u"-ec"_s,
             u"keytool() { echo wso2carbon | command keytool -J-Duser.language=en \"$@\"; }\n"_s +
                 commands});
        shell.waitForFinished(-1);
        const QByteArray output = shell.readAll();
        if (shell.exitCode() != 0)
            return fail(QString::fromUtf8(output));
        return output;
    }

    /// Returns the description of the server's certificate in the truststore.
    Result<QByteArray> trustedCertificate() const
    {
        return run(u"keytool -list -v -alias wso2carbon -keystore client-truststore.jks"_s);
    }

    /// Returns the line of a certificate's description that identifies its key.
    static QByteArray keyIdentifier(const QByteArray &description)
    {
        static const QRegularExpression identifier(u"KeyIdentifier \\[\n(.+)"_s);
        return identifier.match(QString::fromUtf8(description)).captured(1).toUtf8();
    }

private slots:
    void initTestCase()
    {
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        plan.cluster.secureVault = true;
        m_runbook = runbook(*profileById(plan.product), plan, {});
        // The keystores as a product pack has them.
        QVERIFY_OK(run(
            u"keytool -genkeypair -alias wso2carbon -keyalg EC -dname CN=localhost "
            "-storetype JKS -keystore wso2carbon.jks -storepass wso2carbon -keypass wso2carbon\n"
            "cp wso2carbon.jks client-truststore.jks"_s));
        QVERIFY_OK(run(commandsWith(u"-genkeypair"_s)));
    }

    void certificate_names_the_nodes_and_localhost()
    {
        const Result<QByteArray> certificate = trustedCertificate();
        QVERIFY_OK(certificate);
        QVERIFY2(certificate->contains("DNSName: localhost\n"), certificate->constData());
        QVERIFY2(certificate->contains("DNSName: node2.example.com\n"), certificate->constData());
    }

    void renewal_makes_a_new_certificate_for_the_same_key()
    {
        const Result<QByteArray> before = trustedCertificate();
        QVERIFY_OK(before);
        QVERIFY_OK(run(commandsWith(u"-selfcert"_s)));
        const Result<QByteArray> after = trustedCertificate();
        QVERIFY_OK(after);
        QVERIFY(*after != *before);
        QVERIFY2(!keyIdentifier(*before).isEmpty(), before->constData());
        QCOMPARE(keyIdentifier(*after), keyIdentifier(*before));
        QVERIFY2(after->contains("DNSName: localhost\n"), after->constData());
    }

    void key_is_replaced_before_passwords_are_encrypted()
    {
        const qsizetype encryption = m_runbook.indexOf("ciphertool.sh -Dconfigure"_L1);
        QVERIFY(m_runbook.indexOf("keytool -genkeypair"_L1) < encryption);
        QVERIFY(m_runbook.indexOf("keytool -storepasswd"_L1) < encryption);
        QVERIFY(encryption < m_runbook.indexOf("### Start the nodes"_L1));
    }

    void search_for_the_keystore_password_finds_the_vault()
    {
        QVERIFY(QDir(m_folder.path()).mkpath(u"repository/conf/security"_s));
        const QByteArray path = "repository/conf/security/cipher-text.properties";
        QVERIFY_OK(writeFile(m_folder.filePath(QString::fromLatin1(path)),
                             "Carbon.Security.KeyStore.Password=[wso2carbon]\n", kPublicFileMode));
        const Result<QByteArray> files = run(commandsWith(u"grep -r"_s));
        QVERIFY_OK(files);
        QCOMPARE(files->trimmed(), path);
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestRunbookKeys)
#include "tst_runbookkeys.moc"
