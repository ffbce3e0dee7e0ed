#include "bundle/nodescript.h"
#include "cli/cli.h"
#include "pack/keystoreinspection.h"
#include "pack/keytool.h"
#include "pack/snapshot.h"
#include "plan/planjson.h"
#include "plan/sampleplan.h"
#include "plan/secretsfile.h"
#include "profile/profilecatalog.h"
#include "support/clirun.h"
#include "support/exhaustive.h"
#include "support/fileio.h"
#include "support/localpair.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/stock.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QCryptographicHash>
#include <QDirIterator>
#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_keyscommand {

using test::CliRun;
using test::runCliCommand;

namespace {

const QString kKeystore = u"/repository/resources/security/wso2carbon.jks"_s;
const QString kTruststore = u"/repository/resources/security/client-truststore.jks"_s;
const QString kCarbonXml = u"/repository/conf/carbon.xml"_s;
const QString kTomcatXml = u"/repository/conf/tomcat/catalina-server.xml"_s;
const QString kDataBridgeConfigXml = u"/repository/conf/data-bridge/data-bridge-config.xml"_s;
const QByteArray kDefaultKeystoreLocation =
    "${carbon.home}/repository/resources/security/wso2carbon.jks";
const QByteArray kPassword = "Key-Secret-1";

/// A script that creates the keystores for all tests. stock.jks and trust.jks imitate the default
/// keystore and truststore of a WSO2 product pack.
const QString kCreateKeystoresScript =
    u"keytool() { command keytool -J-XX:TieredStopAtLevel=1 \"$@\" 2>&1; }\n"
    "key() { file=$1 alias=$2; shift 2\n"
    "    keytool -genkeypair -keystore $file -alias $alias -storepass Key-Secret-1 -keysize 1024 "
    "-keyalg RSA -validity 500 \"$@\"; }\n"
    "stock='-storetype JKS -storepass wso2carbon'\n"
    "jks='-storetype JKS -keypass Key-Secret-1'\n"
    "keytool -genkeypair -keystore stock.jks $stock -keypass wso2carbon -alias wso2carbon -keyalg "
    "EC -validity 500 -dname 'CN=localhost, O=WSO2'\n"
    "keytool -exportcert -keystore stock.jks $stock -alias wso2carbon -file stock.cer\n"
    "key own.jks das $jks -dname CN=own\n"
    "keytool -exportcert -keystore own.jks -storepass Key-Secret-1 -alias das -file partner.cer\n"
    "keytool -importcert -noprompt -keystore trust.jks $stock -alias wso2carbon -file stock.cer\n"
    "keytool -importcert -noprompt -keystore trust.jks $stock -alias partner -file partner.cer\n"
    "key usage.jks das $jks -dname CN=usage -ext "
    "KeyUsage:critical=digitalSignature,keyEncipherment\n"
    "key expired.p12 1 -storetype PKCS12 -dname CN=old -startdate -600d\n"
    "key keypass.jks das -storetype JKS -keypass Another-Secret -dname CN=keypass\n"
    "cp own.jks two.jks\n"
    "key two.jks example.com $jks -dname CN=second\n"
    "cp two.jks issued.jks\n"
    "key issued.jks leaf $jks -dname CN=leaf -signer das\n"
    "for alias in das example.com; do keytool -delete -keystore issued.jks -storepass Key-Secret-1 "
    "-alias $alias; done\n"
    "echo text >text.jks\n"_s;

void createFile(const QString &path, const QByteArray &bytes)
{
    QDir().mkpath(QFileInfo(path).path());
    QVERIFY_OK(writeFile(path, bytes, kPublicFileMode));
}

QByteArray fileContent(const QString &path)
{
    return readFile(path).value_or(QByteArray());
}

void replaceInFile(const QString &path, const QByteArray &before, const QByteArray &after)
{
    QVERIFY2(fileContent(path).contains(before), before.constData());
    createFile(path, fileContent(path).replace(before, after));
}

CliRun runShell(const QString &folder, const QStringList &arguments)
{
    QProcess process;
    process.setWorkingDirectory(folder);
    process.start(u"/bin/sh"_s, arguments);
    process.closeWriteChannel();
    process.waitForFinished(-1);
    return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}

bool isReadableOnlyByOwner(const QString &path)
{
    return !(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther));
}

} // namespace

#define QVERIFY_EXIT(run, code)                                                                    \
    do {                                                                                           \
        const CliRun outcome = (run);                                                              \
        QVERIFY2(outcome.exitCode == (code), (outcome.out + outcome.err).constData());             \
    } while (false)

/// Tests `das-setup keys`, and how `check` and the deployments handle keystores. Java's keytool
/// creates the keystores and reads the results.
class TestKeysCommand : public QObject {
    Q_OBJECT

    QTemporaryDir m_fixtureKeystoresFolder;
    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;

    QString path(const QString &name) const { return m_folder->filePath(name); }
    QString planFile() const { return test::samplePlanPath(m_folder->path()); }
    QString home() const { return m_plan.nodes.first().home; }
    QByteArray fixtureKeystoreBytes(const QString &name) const
    {
        return fileContent(m_fixtureKeystoresFolder.filePath(name));
    }
    void savePlan() const { createFile(planFile(), planToJson(m_plan)); }
    void reloadPlan() { m_plan = planFromJson(fileContent(planFile()), planFile()).value(); }
    test::FolderSnapshot snapshotFolder() const { return test::snapshotTree(m_folder->path()); }

    CliRun run(const QString &command) const
    {
        QStringList arguments = command.split(u' ');
        arguments.insert(1, planFile());
        return runCliCommand(arguments);
    }

    void useKeystore(const QString &name)
    {
        createFile(path(name), fixtureKeystoreBytes(name));
        m_plan.security.keystore = name;
        savePlan();
    }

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

    /// Returns what keytool prints about a keystore, or an empty array if it cannot open it.
    QByteArray describeKeystore(const QString &file, const QByteArray &password) const
    {
        const CliRun list = runShell(
            m_folder->path(),
            {u"-c"_s, u"keytool -J-Duser.language=en -list -v -keystore \"$0\" -storepass $1"_s,
             file, QString::fromUtf8(password)});
        return list.exitCode == 0 ? list.out : QByteArray();
    }

    /// Saves a copy of each node's configuration files and makes the plan refer to these copies, as
    /// an import does.
    void takeSnapshots()
    {
        createFile(path(u"snapshot.sh"_s), snapshotScript(builtInProfiles(), {}));
        reloadPlan();
        for (NodePlan &node : m_plan.nodes) {
            node.snapshot = node.id + kSnapshotSuffix;
            createFile(path(node.snapshot), runShell(path({}), {u"snapshot.sh"_s, node.home}).out);
        }
        savePlan();
    }

    CliRun installBundle(const QString &options = {}) const
    {
        if (const CliRun bundle = run(u"bundle --out "_s + path(u"zips"_s) + options);
            bundle.exitCode != 0)
            return bundle;
        return installCreatedBundle();
    }

    CliRun installCreatedBundle() const
    {
        return runShell(path({}), {u"-ec"_s,
                                   u"rm -rf bundle; unzip -q zips/$0.zip -d bundle\n"
                                   "sh bundle/das-setup/node.sh install --no-host-check"_s,
                                   m_plan.nodes.first().id});
    }

    void verifyNodeUsesKeystore(const QString &planKeystore) const
    {
        const QByteArray expected = fileContent(path(planKeystore));
        QCOMPARE(fileContent(home() + kKeystore), expected);
        QVERIFY(isReadableOnlyByOwner(home() + kKeystore));
        QCOMPARE(fileContent(home() + kCarbonXml).count(kPassword), 2);
        QVERIFY(fileContent(home() + kTomcatXml).contains("keystorePass=\"" + kPassword + '"'));
        QVERIFY(fileContent(home() + kDataBridgeConfigXml).contains('>' + kPassword + '<'));
        const KeystoreInspectionResult inspection =
            inspectKeystoreCached(expected, QString::fromUtf8(kPassword));
        QVERIFY(fileContent(home() + kCarbonXml)
                    .contains("<KeyAlias>" + inspection.alias.toUtf8() + '<'));
        const QByteArray truststoreListing = describeKeystore(home() + kTruststore, "wso2carbon");
        QVERIFY2(truststoreListing.contains("Alias name: partner") &&
                     !truststoreListing.contains("O=WSO2"),
                 truststoreListing.constData());
        QVERIFY(truststoreListing.contains(
            QCryptographicHash::hash(inspection.certificate.value().der, QCryptographicHash::Sha256)
                .toHex(':')
                .toUpper()));
    }

private slots:
    void initTestCase()
    {
        QVERIFY_EXIT(runShell(m_fixtureKeystoresFolder.path(), {u"-ec"_s, kCreateKeystoresScript}),
                     0);
    }

    /// Creates a two-node plan whose installation folders contain the default keystores and the
    /// settings that refer to them.
    void init()
    {
        qputenv(kDatabasePasswordVariable, "database");
        qputenv(kAdminPasswordVariable, "administrator");
        qputenv(kKeystorePasswordVariable, kPassword);
        m_folder = std::make_unique<QTemporaryDir>();
        const ClusterPlan sevenNodePlan = test::samplePlanWithHomes(m_folder->path());
        m_plan = samplePlan(Pattern::MinimumHa, sevenNodePlan.product);
        m_plan.deploymentSync = {};
        m_plan.deploymentSync.kind = DeploymentSyncKind::None;
        m_plan.spark.symbolicLink = path(u"link"_s);
        m_plan.source = sevenNodePlan.nodes[2].home;
        for (qsizetype i = 0; i < 3; ++i) {
            const QString &folder = sevenNodePlan.nodes[i].home;
            if (i < 2)
                m_plan.nodes[i].home = folder;
            createFile(folder + kKeystore, fixtureKeystoreBytes(u"stock.jks"_s));
            createFile(folder + kTruststore, fixtureKeystoreBytes(u"trust.jks"_s));
            replaceInFile(folder + kCarbonXml, "</Server>",
                          "<Security><KeyStore><Location>" + kDefaultKeystoreLocation +
                              "</Location>\n<Password>wso2carbon</Password>\n<KeyAlias>wso2carbon"
                              "</KeyAlias>\n<KeyPassword>wso2carbon</KeyPassword></KeyStore>\n"
                              "<TrustStore><Password>wso2carbon</Password></TrustStore></Security>"
                              "</Server>");
            createFile(folder + kTomcatXml,
                       "<Server><Service><Connector port=\"9763\"/><Connector SSLEnabled=\"true\" "
                       "keystoreFile=\"" +
                           kDefaultKeystoreLocation +
                           "\" keystorePass=\"wso2carbon\"/></Service></Server>");
            createFile(folder + kDataBridgeConfigXml,
                       "<dataBridgeConfiguration><keyStoreLocation>" + kDefaultKeystoreLocation +
                           "</keyStoreLocation><keyStorePassword>wso2carbon"
                           "</keyStorePassword></dataBridgeConfiguration>");
        }
        savePlan();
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
        reloadPlan();
        m_plan.nodes[0].hostName = u"new.example.com"_s;
        savePlan();
        QCOMPARE(keystoreIssuesText(),
                 u"warning keystore.names The certificate lacks these names: new.example.com\n"_s);
        QVERIFY(run(u"keys --renew"_s).err.contains("also accept this one"));
        QVERIFY(describeKeystore(u"cluster.jks"_s, kPassword).contains("CA:true"));
        QCOMPARE(certificate().publicKey, oldCertificate.publicKey);
        QCOMPARE(certificate().subject, oldCertificate.subject);
        QCOMPARE(certificate().names, oldCertificate.names + QStringList{u"new.example.com"_s});
        QCOMPARE(fileContent(path(u"cluster-certificate.pem"_s)), certificate().toPem());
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

    void without_keytool_nothing_is_written()
    {
        const QByteArray searchPath = qgetenv("PATH");
        const auto pathRestorer = qScopeGuard([&searchPath] { qputenv("PATH", searchPath); });
        qputenv("PATH", "/nonexistent");
        qunsetenv("JAVA_HOME");
        qunsetenv(kKeystorePasswordVariable);
        const test::FolderSnapshot snapshotBefore = snapshotFolder();
        const CliRun failedRun = run(u"keys"_s);
        QVERIFY(failedRun.exitCode != ExitDone);
        QVERIFY2(failedRun.err.contains("keytool is missing"), failedRun.err.constData());
        QCOMPARE(test::firstDifference(snapshotFolder(), snapshotBefore), u""_s);
        QVERIFY(run(u"check"_s).out.contains("keytool is missing"));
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
        m_plan.security.keystore = kNewKeystorePathPlaceholder;
        savePlan();
        QVERIFY(keystoreIssuesText().startsWith("error keystore.pending"_L1));
        QVERIFY_EXIT(run(u"deploy --local"_s), ExitUsage);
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
        createFile(home() + u"/repository/resources/security/own.jks"_s,
                   fixtureKeystoreBytes(name));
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

    void pkcs12_keystore_is_deployed_or_converted()
    {
        useKeystore(u"expired.p12"_s);
        QVERIFY_EXIT(installBundle(), 0);
        verifyNodeUsesKeystore(u"expired.p12"_s);
        QVERIFY_EXIT(run(u"keys"_s), ExitDone);
        QCOMPARE(fileContent(path(u"expired.p12"_s)), fixtureKeystoreBytes(u"expired.p12"_s));
        QVERIFY(describeKeystore(u"cluster.jks"_s, kPassword).contains("Keystore type: JKS"));
        QVERIFY_EXIT(installBundle(u" --accept key-change"_s), 0);
        verifyNodeUsesKeystore(u"cluster.jks"_s);
    }

    void bundles_export_the_certificate_and_undo_restores_the_keystores()
    {
        useKeystore(u"issued.jks"_s);
        QVERIFY_EXIT(installBundle(), 0);
        verifyNodeUsesKeystore(u"issued.jks"_s);
        QCOMPARE(
            fileContent(path(u"zips/cluster/certificate.pem"_s)),
            serverCertificate(fixtureKeystoreBytes(u"issued.jks"_s), u"leaf"_s).value().toPem());
        QVERIFY(fileContent(path(u"zips/cluster/clients.md"_s)).contains("-file certificate.pem"));
        for (const test::TreeEntry &entry : test::snapshotTree(path(u"zips/cluster"_s)))
            QVERIFY(!entry.content.contains(kPassword));
        QVERIFY_EXIT(runShell(home(), {u"das-setup/node.sh"_s, u"undo"_s}), 0);
        QCOMPARE(fileContent(home() + kKeystore), fixtureKeystoreBytes(u"stock.jks"_s));
        QCOMPARE(fileContent(home() + kTruststore), fixtureKeystoreBytes(u"trust.jks"_s));
    }

    void renewal_as_the_runbook_describes_it_installs_the_new_certificate()
    {
        QVERIFY_EXIT(run(u"keys"_s), ExitDone);
        QVERIFY_EXIT(installBundle(), 0);
        const QByteArray oldKeystore = fileContent(home() + kKeystore);
        const QString section = QString::fromUtf8(fileContent(path(u"zips/cluster/runbook.html"_s)))
                                    .section(u"Renew the certificate"_s, -1);
        const QStringList commands =
            section.section(u"</pre>"_s, 0, 0).section(u'>', -1).split(u'\n');
        QCOMPARE(commands.size(), 2);
        // A repetition, as after an interruption, must keep the key too.
        for (int i = 0; i < 2; ++i)
            QVERIFY(run(u"keys"_s + commands[0].section(u"PLAN"_s, 1))
                        .err.contains("--accept key-change"));
        const auto lastLine = [](const QByteArray &text) {
            return text.trimmed().split('\n').last();
        };
        QVERIFY(run(u"bundle --out "_s + path(u"zips"_s)).err.contains("old certificate"));
        const CliRun keepingRun = installBundle();
        QVERIFY2(lastLine(keepingRun.out).contains("keeps its key and its old certificate"),
                 keepingRun.out.constData());
        QCOMPARE(fileContent(home() + kKeystore), oldKeystore);
        const CliRun renewingRun = installBundle(commands[1].section(u"--out bundles"_s, 1));
        QVERIFY2(renewingRun.exitCode == 0 && !renewingRun.out.contains("keeps its key"),
                 renewingRun.out.constData());
        QVERIFY(fileContent(home() + kKeystore) != oldKeystore);
        verifyNodeUsesKeystore(u"cluster.jks"_s);
        QCOMPARE(serverCertificate(fileContent(home() + kKeystore), kDefaultKeyAlias)->publicKey,
                 serverCertificate(oldKeystore, kDefaultKeyAlias)->publicKey);
    }

    void bundle_is_refused_if_the_node_cannot_keep_its_key()
    {
        m_plan.spark.symbolicLink = path(u"link"_s);
        m_plan.cluster.loadBalancerHostName = u"das.example.com"_s;
        useKeystore(u"own.jks"_s);
        QVERIFY_EXIT(installBundle(), 0);
        const test::FolderSnapshot deployedFiles = test::snapshotTree(home());
        m_plan.security.keystore.clear();
        m_plan.cluster.loadBalancerHostName.clear();
        savePlan();
        const CliRun installation = installBundle();
        QVERIFY2(installation.exitCode == 2 &&
                     installation.err.contains("has a setting that the plan lacks"),
                 installation.err.constData());
        QCOMPARE(test::firstDifference(test::snapshotTree(home()), deployedFiles), QString());
    }

    void bundle_keeps_the_key_and_the_admin_password_after_ten_deployments()
    {
        m_plan.spark.symbolicLink = path(u"link"_s);
        m_plan.security.hasCustomAdminPassword = true;
        useKeystore(u"own.jks"_s);
        QVERIFY_EXIT(installBundle(), 0);
        const QByteArray firstKeystore = fileContent(home() + kKeystore);
        useKeystore(u"usage.jks"_s);
        for (int count = 2; count <= 10; ++count) {
            m_plan.cluster.domain += u'x';
            savePlan();
            QVERIFY_EXIT(installBundle(u" --accept key-change"_s), 0);
        }
        const QString userManagement = home() + u"/repository/conf/user-mgt.xml"_s;
        const QByteArray withPassword = fileContent(userManagement);

        qunsetenv(kAdminPasswordVariable);
        qunsetenv(kKeystorePasswordVariable);
        m_plan.cluster.domain = u"eleventh"_s;
        m_plan.security.keystore.clear();
        savePlan();
        QVERIFY(QDir().rename(home(), home() + u"-hidden"_s));
        QVERIFY_EXIT(run(u"bundle --out "_s + path(u"zips"_s)), ExitDone);
        QVERIFY(QDir().rename(home() + u"-hidden"_s, home()));
        QVERIFY_EXIT(installCreatedBundle(), 0);
        QVERIFY(fileContent(home() + u"/repository/conf/axis2/axis2.xml"_s).contains(">eleventh<"));
        QCOMPARE(fileContent(userManagement), withPassword);
        verifyNodeUsesKeystore(u"usage.jks"_s);
        const QString printReplaced =
            u"for file in das-setup-backup/*.merged/keystores/*%1; do cat $file; done"_s;
        QVERIFY(
            runShell(home(), {u"-c"_s, printReplaced.arg(kKeystore)}).out.contains(firstKeystore));
    }

    void playbooks_accept_only_the_correct_keystore_password()
    {
        useKeystore(u"own.jks"_s);
        QVERIFY_EXIT(run(u"ansible --out "_s + path(u"out"_s)), ExitDone);
        QVERIFY(fileContent(path(u"out/group_vars/all/vault.yml"_s)).contains("keystore.password"));
        QVERIFY_EXIT(
            runShell(path(u"out"_s), {u"-c"_s, u"python3 -m zipfile -e bundles/node1.zip ."_s}), 0);
        const auto installWithPassword = [this](const QByteArray &password) {
            const QString script =
                u"printf 'mysql.password=database\\nkeystore.password=%s\\n' \"$0\" | "
                "sh das-setup/node.sh install --passwords --no-host-check \"$1\""_s;
            return runShell(path(u"out"_s), {u"-c"_s, script, QString::fromUtf8(password), home()});
        };
        QVERIFY(installWithPassword("Wrong-Secret").err.contains("does not open the keystore"));
        QVERIFY_EXIT(installWithPassword(kPassword), 0);
        QVERIFY(fileContent(home() + u"/repository/conf/tomcat/catalina-server.xml"_s)
                    .contains("keystorePass=\"" + kPassword + '"'));
    }

    void plan_without_a_keystore_does_not_bring_back_the_default_key()
    {
        useKeystore(u"usage.jks"_s);
        QVERIFY_EXIT(run(u"deploy --local"_s), ExitDone);
        m_plan.security.keystore.clear();
        m_plan.cluster.domain = u"changed.domain"_s;
        savePlan();
        QVERIFY_EXIT(run(u"deploy --local"_s), ExitDone);
        verifyNodeUsesKeystore(u"usage.jks"_s);
        QVERIFY(
            fileContent(home() + u"/repository/conf/axis2/axis2.xml"_s).contains("changed.domain"));
    }

    void bundle_of_a_colleague_keeps_the_key_and_the_admin_password_data()
    {
        QTest::addColumn<QString>("product");
        QTest::newRow("sample files") << QString();
        for (const QString &product : test::unpackedPackNames())
            QTest::newRow(qPrintable(product)) << product;
    }

    /// The colleague has neither the keystore nor the administrator's password.
    void bundle_of_a_colleague_keeps_the_key_and_the_admin_password()
    {
        QFETCH(QString, product);
        std::optional<test::LocalPair> pair;
        if (!product.isEmpty())
            m_plan = pair.emplace(product).plan;
        m_plan.spark.symbolicLink = path(u"link"_s);
        m_plan.security.hasCustomAdminPassword = true;
        useKeystore(u"own.jks"_s);
        QVERIFY_EXIT(installBundle(), 0);
        const auto filesExceptAxis2 = [this] {
            test::FolderSnapshot files = test::snapshotTree(home());
            files.removeIf([](const test::FolderSnapshot::iterator &entry) {
                return entry.key().startsWith("das-setup"_L1) ||
                       entry.key().endsWith("/axis2.xml"_L1);
            });
            return files;
        };
        const test::FolderSnapshot deployedFiles = filesExceptAxis2();
        qunsetenv(kAdminPasswordVariable);
        qunsetenv(kKeystorePasswordVariable);
        for (const bool createsKey : {false, true}) {
            m_plan.cluster.domain += u'x';
            m_plan.security.keystore.clear();
            savePlan();
            if (createsKey)
                QVERIFY_EXIT(run(u"keys"_s), ExitDone);
            // The colleague's computer does not have the installation folder either.
            QVERIFY(QDir().rename(home(), home() + u"-hidden"_s));
            QVERIFY_EXIT(run(u"bundle --out "_s + path(u"zips"_s)), ExitDone);
            QVERIFY(QDir().rename(home() + u"-hidden"_s, home()));
            const CliRun installation = installCreatedBundle();
            QVERIFY_EXIT(installation, 0);
            QCOMPARE(installation.out.count("keeps its key"), 1);
            QCOMPARE(installation.out.count("keeps its administrator's password"), 1);
            QCOMPARE(test::firstDifference(filesExceptAxis2(), deployedFiles), QString());
            QVERIFY(fileContent(home() + u'/' + profileById(m_plan.product)->configuration +
                                u"/axis2/axis2.xml"_s)
                        .contains(m_plan.cluster.domain.toUtf8()));
        }
    }

    void bundle_replaces_the_key_and_the_admin_password_on_request()
    {
        useKeystore(u"own.jks"_s);
        QVERIFY_EXIT(installBundle(), 0);
        useKeystore(u"usage.jks"_s);
        qputenv(kAdminPasswordVariable, "another-one");
        const CliRun installation = installBundle(u" --accept key-change"_s);
        QVERIFY_EXIT(installation, 0);
        QVERIFY2(!installation.out.contains("keeps"), installation.out.constData());
        verifyNodeUsesKeystore(u"usage.jks"_s);
        QVERIFY(fileContent(home() + u"/repository/conf/user-mgt.xml"_s).contains("another-one"));
        useKeystore(u"own.jks"_s);
        QVERIFY(run(u"deploy --local"_s).err.contains("use --accept key-change"));
        takeSnapshots();
        QVERIFY(installBundle().err.contains("use --accept key-change"));
    }

    void imported_node_gets_the_key_once_and_keeps_its_trusted_certificates()
    {
        QVERIFY_EXIT(run(u"deploy --local"_s), ExitDone);
        QVERIFY(QDir(home() + u"/das-setup-backup"_s).removeRecursively());
        QCOMPARE(fileContent(home() + kKeystore), fixtureKeystoreBytes(u"stock.jks"_s));
        useKeystore(u"usage.jks"_s);
        takeSnapshots();
        const QByteArray truststoreChecksum =
            fixtureKeystoreBytes(u"trust.jks"_s).right(20).toHex();
        QVERIFY(!fileContent(path(m_plan.nodes[0].snapshot)).contains(truststoreChecksum));
        createFile(home() + kTruststore, fixtureKeystoreBytes(u"own.jks"_s));
        QVERIFY(installBundle().err.contains("client-truststore.jks has changed since"));
        createFile(home() + kTruststore, fixtureKeystoreBytes(u"trust.jks"_s));
        QVERIFY_EXIT(installBundle(), 0);
        verifyNodeUsesKeystore(u"usage.jks"_s);
        takeSnapshots();
        QVERIFY_EXIT(installBundle(), 0);
        QVERIFY(!QFile::exists(path(u"bundle/das-setup/files"_s + kKeystore)));
        QVERIFY(!QFile::exists(path(u"bundle/das-setup/files"_s + kTruststore)));
    }

    void encrypted_secure_vault_allows_certificate_renewal_but_not_a_new_key()
    {
        useKeystore(u"own.jks"_s);
        QVERIFY_EXIT(run(u"deploy --local"_s), ExitDone);
        // Encrypt the keystore password as WSO2's ciphertool.sh would: store cipher text, and make
        // carbon.xml refer to it by its Secure Vault alias.
        createFile(home() + u"/repository/conf/security/cipher-text.properties"_s,
                   "Carbon.Security.KeyStore.Password=ZW5jcnlwdGVk\n");
        replaceInFile(
            home() + kCarbonXml, "<Password>" + kPassword,
            "<Password xmlns:svns=\"a\" svns:secretAlias=\"Carbon.Security.KeyStore.Password\">"
            "password");
        QVERIFY(run(u"keys --renew"_s).err.contains("must import the new certificate"));
        QVERIFY_EXIT(run(u"deploy --local"_s), ExitDone);
        QCOMPARE(fileContent(home() + kKeystore), fileContent(path(u"own.jks"_s)));
        QVERIFY(fileContent(home() + kCarbonXml).contains("\">password<"));
        const QByteArray installedKeystore = fileContent(home() + kKeystore);
        const auto verifyRefusal = [&] {
            const CliRun refusedRun = run(u"deploy --local --accept key-change"_s);
            QVERIFY2(refusedRun.err.contains("Secure Vault needs the node's current key"),
                     refusedRun.err.constData());
            QCOMPARE(fileContent(home() + kKeystore), installedKeystore);
        };
        QCOMPARE(QProcess::execute(findKeytool().value(),
                                   {u"-changealias"_s, u"-alias"_s, u"das"_s, u"-destalias"_s,
                                    u"other"_s, u"-keystore"_s, path(u"own.jks"_s), u"-storepass"_s,
                                    QString::fromUtf8(kPassword)}),
                 0);
        verifyRefusal();
        useKeystore(u"issued.jks"_s);
        verifyRefusal();
    }

    void no_original_file_keeps_the_default_keystore_password_data()
    {
        QTest::addColumn<QString>("product");
        DAS_NEEDS_PRODUCT_PACKS();
        for (const QString &product : test::unpackedPackNames())
            QTest::newRow(qPrintable(product)) << product;
    }

    void no_original_file_keeps_the_default_keystore_password()
    {
        QFETCH(QString, product);
        m_plan = samplePlan(Pattern::MinimumHa, product);
        m_plan.source = test::unpackedPacksFolder() + u'/' + product;
        qputenv(kSvnPasswordVariable, "subversion");
        useKeystore(u"own.jks"_s);
        QVERIFY_EXIT(run(u"bundle --out "_s + path(u"zips"_s)), ExitDone);
        QVERIFY_EXIT(runShell(path({}), {u"-c"_s, u"unzip -q zips/node1.zip -d bundle"_s}), 0);
        static const QRegularExpression comment(u"(?s)<!--.*?-->"_s);
        static const QRegularExpression defaultPasswordPattern(
            uR"(wso2carbon\.jks(?s:(?!</KeyStore>).){0,300}(Password>|Pass=.)wso2carbon)"_s);
        int defaultPasswordFileCount = 0;
        // Search only the analytics server's folder, because the other servers in an Enterprise
        // Integrator pack have their own keystores.
        const QString serverFolder = m_plan.source + u'/' + profileById(product)->analyticsFolder();
        for (QDirIterator original(serverFolder, {u"*.xml"_s}, QDir::Files,
                                   QDirIterator::Subdirectories);
             original.hasNext();) {
            const QString name = original.next().mid(m_plan.source.size());
            const auto hasDefaultPassword = [](const QString &file) {
                return QString::fromLatin1(fileContent(file))
                    .remove(comment)
                    .contains(defaultPasswordPattern);
            };
            if (!hasDefaultPassword(original.filePath()))
                continue;
            ++defaultPasswordFileCount;
            const QString pathInBundle = path(u"bundle"_s + name);
            QVERIFY2(fileContent(pathInBundle).contains(kPassword) &&
                         !hasDefaultPassword(pathInBundle),
                     qPrintable(name));
        }
        QVERIFY(defaultPasswordFileCount >= 2);
    }
};

const test::Registration<TestKeysCommand> registration;

} // namespace das::tst_keyscommand

#include "tst_keyscommand.moc"
