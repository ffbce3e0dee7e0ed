#include "base/pack/keystoreinspection.h"
#include "base/plan/planjson.h"
#include "base/plan/secretsfile.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/exhaustive.h"
#include "support/keystorefixture.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_keyscommand {

using test::CliRun;
using test::sampleKeystore;

/// Tests how `das-setup keys` creates and renews a keystore, and which issues the commands report
/// about keystores.
class TestKeysCommand : public QObject, private test::KeystoreFixture {
    Q_OBJECT

    test::FolderSnapshot snapshotFolder() const { return test::snapshotTree(m_folder->path()); }

    /// Returns a line "SEVERITY RULE MESSAGE" for each issue about keys that `check` reports.
    QString keystoreIssuesText() const
    {
        static const QRegularExpression keystoreRuleIdPattern(u"key|pack.certificate"_s);
        QString lines;
        for (const auto &issue : QJsonDocument::fromJson(run(u"check --json"_s).out).array()) {
            const QJsonObject fields = issue.toObject();
            if (fields[u"rule"_s].toString().contains(keystoreRuleIdPattern))
                lines += u"%1 %2 %3\n"_s.arg(fields[u"severity"_s].toString(),
                                             fields[u"rule"_s].toString(),
                                             fields[u"message"_s].toString());
        }
        return lines;
    }

private slots:
    void init() { resetFixture(); }

    void passed_password_of_a_new_keystore_takes_the_place_of_the_saved_one()
    {
        savePlan();
        QVERIFY(saveSecretForPlan(planFile(), kKeystorePasswordName, u"of-another-keystore"_s));
        qputenv(kKeystorePasswordVariable, "Passed-Secret");
        QVERIFY_EXIT(run(u"keys"_s), ExitDone);
        QCOMPARE(readSecretsFileOfPlan(planFile()).value().value(kKeystorePasswordName),
                 u"Passed-Secret"_s);
        QVERIFY(fileContent(secretsFilePathForPlan(planFile())).contains("of-another-keystore"));
    }

    void new_keystore_has_all_host_names_and_a_saved_password()
    {
        qunsetenv(kKeystorePasswordVariable);
        m_plan.hosts.append({.name = u"no_name.example.com"_s, .address = m_plan.nodes[1].ip});
        savePlan();
        const CliRun keysCommandRun = run(u"keys"_s);
        QVERIFY_EXIT(keysCommandRun, ExitDone);
        const QByteArray password =
            readSecretsFileOfPlan(planFile()).value().value(kKeystorePasswordName).toUtf8();
        QVERIFY(password.size() >= 20);
        QVERIFY(!(keysCommandRun.out + keysCommandRun.err + fileContent(planFile()))
                     .contains(password));
        QVERIFY(keysCommandRun.err.contains("cannot contain no_name.example.com"));
        m_plan.security.keystore = u"cluster.jks"_s;
        QCOMPARE(fileContent(planFile()), planToJson(m_plan));
        QVERIFY(isReadableOnlyByOwner(path(u"cluster.jks"_s)));
        const QByteArray description = describeKeystore(u"cluster.jks"_s, password);
        for (const QByteArray &line :
             {"Keystore type: JKS"_ba, "contains 1 entry"_ba, "2048-bit RSA"_ba,
              "Alias name: wso2carbon"_ba, "DNSName: localhost"_ba, "DNSName: node2.example.com"_ba,
              QByteArray("IPAddress: " + m_plan.nodes[1].ip.toUtf8())})
            QVERIFY2(description.contains(line), (line + '\n' + description).constData());
        QCOMPARE(keystoreIssuesText(), u""_s);
        // The nodes' certificate comes first, and that of the signing key second.
        QVERIFY(description.indexOf("CA:false") < description.indexOf("CA:true"));
        QVERIFY(description.contains("CA:false") &&
                isReadableOnlyByOwner(path(u"cluster-signing.key"_s)));
        // A certificate request needs the private key, which proves that Java can decrypt it.
        QVERIFY_EXIT(
            runShell(path({}),
                     {u"-c"_s,
                      u"keytool -certreq -alias wso2carbon -keystore cluster.jks -storepass $0"_s,
                      QString::fromUtf8(password)}),
            0);
        const QString command = QString::fromUtf8(keysCommandRun.out).section(u'\n', -2);
        QVERIFY_EXIT(
            runShell(path({}), {u"-c"_s, command.trimmed() + u" -noprompt -storepass secret"_s}),
            0);
    }

    void existing_key_is_never_replaced()
    {
        createFile(path(u"cluster.jks"_s), "another file");
        QVERIFY_EXIT(run(u"keys"_s), ExitDone);
        QCOMPARE(fileContent(path(u"cluster.jks"_s)), "another file"_ba);
        const QByteArray firstKeystore = fileContent(path(u"cluster-2.jks"_s));
        QVERIFY_EXIT(run(u"keys"_s), ExitDone);
        QCOMPARE(fileContent(path(u"cluster-2.jks"_s)), firstKeystore);
        QVERIFY(QFile::remove(path(u"cluster-2.jks"_s)));
        QVERIFY(run(u"keys"_s).err.contains("--from-nodes"));
    }

    void renewal_keeps_the_key_and_adds_new_names()
    {
        QVERIFY_EXIT(run(u"keys"_s), ExitDone);
        QVERIFY_EXIT(run(u"deploy --local"_s), ExitDone);
        verifyNodeUsesKeystore(u"cluster.jks"_s);
        const auto certificate = [this] {
            return serverCertificate(fileContent(path(u"cluster.jks"_s)), kDefaultKeyAlias).value();
        };
        const ServerCertificate oldCertificate = certificate();
        const QByteArray trustedByClients = fileContent(path(u"cluster-certificate.pem"_s));
        reloadPlan();
        m_plan.nodes[0].hostName = u"new.example.com"_s;
        savePlan();
        QCOMPARE(keystoreIssuesText(),
                 u"warning keystore.names The certificate lacks these names: new.example.com\n"_s);
        QVERIFY(run(u"keys --renew"_s).err.contains("also accept this one"));
        QCOMPARE(certificate().publicKey, oldCertificate.publicKey);
        QCOMPARE(certificate().subject, oldCertificate.subject);
        QCOMPARE(certificate().names, oldCertificate.names + QStringList{u"new.example.com"_s});
        QCOMPARE(fileContent(path(u"cluster-certificate.pem"_s)), trustedByClients);
        QVERIFY_EXIT(run(u"deploy --local"_s), ExitDone);
        verifyNodeUsesKeystore(u"cluster.jks"_s);
        QVERIFY_EXIT(run(u"diff"_s), ExitDone);
    }

    void failed_keys_command_writes_no_files_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("command");
        QTest::addColumn<QByteArray>("password");
        QTest::addColumn<QByteArray>("message");
        for (const QString &command : {u"keys --renew"_s, u"deploy --local"_s, u"bundle"_s}) {
            const auto addRow = [&command](const char *name, const QByteArray &password,
                                           const QByteArray &message) {
                QTest::addRow("%s, %s", qPrintable(command), name)
                    << QString::fromLatin1(name) << command << password << message;
            };
            addRow("own.jks", "Wrong-Secret", "password is wrong");
            // All commands open the keystore with the same code.
            if (command != "keys --renew"_L1 && !test::isExhaustiveRun())
                continue;
            addRow("expired.p12", "Wrong-Secret", "password is wrong");
            addRow("text.jks", kPassword, "neither JKS nor PKCS12");
            addRow("two.jks", kPassword, "several private keys");
            addRow("keypass.jks", kPassword, "key password differs");
        }
        QTest::newRow("password that equals the placeholder of a preview")
            << u"own.jks"_s << u"deploy --local"_s << "@das-setup:not-given-yet"_ba
            << "password is wrong"_ba;
        QTest::newRow("renewal of a certificate from a certificate authority")
            << u"issued.jks"_s << u"keys --renew"_s << kPassword << "keytool -certreq"_ba;
    }

    void failed_keys_command_writes_no_files()
    {
        QFETCH(QString, name);
        QFETCH(QString, command);
        QFETCH(QByteArray, password);
        QFETCH(QByteArray, message);
        useKeystore(name);
        qputenv(kKeystorePasswordVariable, password);
        const QTemporaryDir bundles;
        const test::FolderSnapshot snapshotBefore =
            test::withoutModificationTimes(snapshotFolder());
        const CliRun failedRun =
            run(command == "bundle"_L1 ? command + u" --out "_s + bundles.path() : command);
        QVERIFY(failedRun.exitCode != ExitDone);
        QVERIFY2(failedRun.err.contains(message) && failedRun.err.contains(name.toUtf8()),
                 failedRun.err.constData());
        QVERIFY(!failedRun.err.contains(password));
        QCOMPARE(
            test::firstDifference(test::withoutModificationTimes(snapshotFolder()), snapshotBefore),
            u""_s);
        QVERIFY(QDir(bundles.path()).isEmpty());
    }

    void renewal_without_the_signing_key_is_a_key_change()
    {
        QVERIFY_EXIT(run(u"keys"_s), ExitDone);
        QVERIFY_EXIT(run(u"deploy --local"_s), ExitDone);
        const QByteArray trustedByClients = fileContent(path(u"cluster-certificate.pem"_s));
        QVERIFY(QFile::remove(path(u"cluster-signing.key"_s)));
        const CliRun renewal = run(u"keys --renew"_s);
        QVERIFY_EXIT(renewal, ExitDone);
        QVERIFY2(!renewal.err.contains("also accept this one") &&
                     renewal.err.contains("cluster-signing.key was missing"),
                 renewal.err.constData());
        QVERIFY(fileContent(path(u"cluster-certificate.pem"_s)) != trustedByClients);
        const CliRun refused = run(u"deploy --local --yes"_s);
        QVERIFY2(refused.exitCode == ExitUsage && refused.err.contains("key-change"),
                 refused.err.constData());
        QVERIFY_EXIT(run(u"deploy --local --accept key-change"_s), ExitDone);
        verifyNodeUsesKeystore(u"cluster.jks"_s);
    }

    void damaged_signing_key_is_named_and_kept()
    {
        QVERIFY_EXIT(run(u"keys"_s), ExitDone);
        createFile(path(u"cluster-signing.key"_s), "damaged");
        const test::FolderSnapshot snapshotBefore = snapshotFolder();
        const CliRun renewal = run(u"keys --renew"_s);
        QVERIFY2(renewal.err.contains("cluster-signing.key: The signing key is damaged"),
                 renewal.err.constData());
        QCOMPARE(test::firstDifference(snapshotFolder(), snapshotBefore), u""_s);
    }

    void only_a_self_signed_certificate_needs_keytool()
    {
        const QByteArray searchPath = qgetenv("PATH");
        const auto pathRestorer = qScopeGuard([&searchPath] { qputenv("PATH", searchPath); });
        qputenv("PATH", "/nonexistent");
        qunsetenv("JAVA_HOME");
        QVERIFY_EXIT(run(u"keys"_s), ExitDone);
        QVERIFY_EXIT(run(u"keys --renew"_s), ExitDone);
        useKeystore(u"own.jks"_s);
        const test::FolderSnapshot snapshotBefore = snapshotFolder();
        const CliRun failedRun = run(u"keys --renew"_s);
        QVERIFY(failedRun.exitCode != ExitDone);
        QVERIFY2(failedRun.err.contains("keytool is missing"), failedRun.err.constData());
        QCOMPARE(test::firstDifference(snapshotFolder(), snapshotBefore), u""_s);
    }

    void check_reads_the_keystore_of_the_plan_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("issue");
        const auto addRow = [](const char *name, const char *issue) {
            QTest::addRow("%s: %s", name, issue)
                << QString::fromLatin1(name) << QString::fromLatin1(issue);
        };
        addRow("expired.p12", "warning keystore.expiry The certificate has expired");
        addRow("expired.p12", "warning keystore.format");
        addRow("two.jks", "error keystore.unusable The keystore contains several private keys");
        addRow("keypass.jks", "error keystore.unusable The key password differs");
        addRow("trust.jks", "error keystore.unusable");
        addRow("stock.jks", "warning pack.key The nodes will have WSO2's default private key");
        addRow("lookalike.jks", "warning pack.key-subject The private key may be one that WSO2");
        addRow("issued.jks", "warning keystore.names The certificate lacks these names: node1");
    }

    void check_reads_the_keystore_of_the_plan()
    {
        QFETCH(QString, name);
        QFETCH(QString, issue);
        useKeystore(name);
        QVERIFY2(keystoreIssuesText().contains(issue), qPrintable(keystoreIssuesText()));
    }

    void check_reports_a_keystore_that_it_cannot_inspect()
    {
        useKeystore(u"expired.p12"_s);
        qunsetenv(kKeystorePasswordVariable);
        QVERIFY(keystoreIssuesText().contains(
            "keystore.untested The contents of the keystore are not"_L1));
    }

    void colleague_without_the_keystore_gets_no_error()
    {
        m_plan.security.keystore = u"elsewhere/cluster.jks"_s;
        savePlan();
        QVERIFY(keystoreIssuesText().startsWith("warning keystore.missing"_L1));
        QVERIFY_EXIT(run(u"check"_s), ExitDone);
    }

    void check_reads_the_keystores_of_the_nodes_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("alias");
        QTest::addColumn<QString>("issue");
        const auto addRow = [](const char *name, const char *alias, const char *issue) {
            QTest::addRow("%s: %s", name, issue)
                << QString::fromLatin1(name) << QString::fromLatin1(alias)
                << QString::fromLatin1(issue);
        };
        addRow("expired.p12", "1", "warning pack.certificate The certificate has expired");
        addRow("expired.p12", "1", "warning pack.keystore The keystore is in the PKCS12 format");
        addRow("own.jks", "das", "carbon.xml: catalina-server.xml, data-bridge-config.xml (on");
        addRow("own.jks", "wso2carbon", "has no key with the alias wso2carbon");
        addRow("two.jks", "das", "several private keys");
        addRow("keypass.jks", "das", "key password differs");
        addRow("usage.jks", "das", "The truststore lacks the server's own certificate");
    }

    void check_reads_the_keystores_of_the_nodes()
    {
        QFETCH(QString, name);
        QFETCH(QString, alias);
        QFETCH(QString, issue);
        createFile(home() + u"/repository/resources/security/own.jks"_s, sampleKeystore(name));
        replaceInFile(home() + kCarbonXml, "wso2carbon.jks", "own.jks");
        replaceInFile(home() + kCarbonXml, "<KeyAlias>wso2carbon", "<KeyAlias>" + alias.toUtf8());
        replaceInFile(home() + kCarbonXml, "\n<Password>wso2carbon", "\n<Password>" + kPassword);
        savePlan();
        QVERIFY2(keystoreIssuesText().contains(issue), qPrintable(keystoreIssuesText()));
    }

    void check_warns_about_the_default_key()
    {
        QCOMPARE(keystoreIssuesText(),
                 u"warning pack.key The server still has WSO2's default private key "
                 "(on node1, node2)\n"_s);
        for (NodePlan &node : m_plan.nodes)
            node.home = u"/opt/not-on-this-computer"_s;
        savePlan();
        QCOMPARE(keystoreIssuesText(),
                 u"warning pack.key The nodes will have WSO2's default private key\n"_s);
    }
};

const test::Registration<TestKeysCommand> registration;

} // namespace das::tst_keyscommand

#include "tst_keyscommand.moc"
