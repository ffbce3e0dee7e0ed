#include "cli/cli.h"
#include "pack/keystoreinspection.h"
#include "pack/keytool.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "support/clirun.h"
#include "support/configurationcopy.h"
#include "support/exhaustive.h"
#include "support/keystorefixture.h"
#include "support/localpair.h"
#include "support/stock.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QDirIterator>
#include <QProcess>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_keydeployment {

using test::CliRun;
using test::sampleKeystore;

/// Tests how bundles and local deployments install the plan's keystore, and when a node keeps the
/// key that it has.
class TestKeyDeployment : public QObject, private test::KeystoreFixture {
    Q_OBJECT

    /// Saves a copy of each node's configuration files and makes the plan refer to these copies, as
    /// an import does.
    void takeCopies()
    {
        reloadPlan();
        for (NodePlan &node : m_plan.nodes) {
            node.importedFrom = node.ip + u':' + node.home;
            node.localFolder = path(u"copies/"_s + node.id);
            test::copyConfiguration(node.home, node.localFolder);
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

private slots:
    void init() { resetFixture(); }

    void pkcs12_keystore_is_deployed_or_converted()
    {
        useKeystore(u"expired.p12"_s);
        QVERIFY_EXIT(installBundle(), 0);
        verifyNodeUsesKeystore(u"expired.p12"_s);
        QVERIFY_EXIT(run(u"keys"_s), ExitDone);
        QCOMPARE(fileContent(path(u"expired.p12"_s)), sampleKeystore(u"expired.p12"_s));
        QVERIFY(describeKeystore(u"cluster.jks"_s, kPassword).contains("Keystore type: JKS"));
        QVERIFY_EXIT(installBundle(u" --accept key-change"_s), 0);
        verifyNodeUsesKeystore(u"cluster.jks"_s);
    }

    void bundles_export_the_certificate_and_undo_restores_the_keystores()
    {
        useKeystore(u"issued.jks"_s);
        QVERIFY_EXIT(installBundle(), 0);
        verifyNodeUsesKeystore(u"issued.jks"_s);
        QCOMPARE(fileContent(path(u"zips/cluster/certificate.pem"_s)),
                 serverCertificate(sampleKeystore(u"issued.jks"_s), u"leaf"_s).value().toPem());
        QVERIFY(fileContent(path(u"zips/cluster/clients.md"_s)).contains("-file certificate.pem"));
        for (const test::TreeEntry &entry : test::snapshotTree(path(u"zips/cluster"_s)))
            QVERIFY(!entry.content.contains(kPassword));
        QVERIFY_EXIT(runShell(home(), {u"das-setup/node.sh"_s, u"undo"_s}), 0);
        QCOMPARE(fileContent(home() + kKeystore), sampleKeystore(u"stock.jks"_s));
        QCOMPARE(fileContent(home() + kTruststore), sampleKeystore(u"trust.jks"_s));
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
        for (const QString &product : test::unpackedPackNames()) {
            // The folders of Enterprise Integrator have another layout than the sample files.
            if (test::isExhaustiveRun() || product == "wso2ei-6.1.1"_L1)
                QTest::newRow(qPrintable(product)) << product;
        }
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
        takeCopies();
        QVERIFY(installBundle().err.contains("use --accept key-change"));
    }

    void imported_node_gets_the_key_once_and_keeps_its_trusted_certificates()
    {
        QVERIFY_EXIT(run(u"deploy --local"_s), ExitDone);
        QVERIFY(QDir(home() + u"/das-setup-backup"_s).removeRecursively());
        QCOMPARE(fileContent(home() + kKeystore), sampleKeystore(u"stock.jks"_s));
        useKeystore(u"usage.jks"_s);
        takeCopies();
        createFile(home() + kTruststore, sampleKeystore(u"own.jks"_s));
        QVERIFY(installBundle().err.contains("client-truststore.jks has changed since"));
        createFile(home() + kTruststore, sampleKeystore(u"trust.jks"_s));
        QVERIFY_EXIT(installBundle(), 0);
        verifyNodeUsesKeystore(u"usage.jks"_s);
        takeCopies();
        QVERIFY_EXIT(installBundle(), 0);
        QVERIFY(!QFile::exists(path(u"bundle"_s + kKeystore)));
        QVERIFY(!QFile::exists(path(u"bundle"_s + kTruststore)));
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

const test::Registration<TestKeyDeployment> registration;

} // namespace das::tst_keydeployment

#include "tst_keydeployment.moc"
