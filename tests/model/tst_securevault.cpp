#include "bundle/nodebundles.h"
#include "bundle/nodereadme.h"
#include "bundle/runbook.h"
#include "change/computechanges.h"
#include "change/linediff.h"
#include "change/settingeffects.h"
#include "document/propertiesedit.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "support/knownpacks.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/testmain.h"
#include "support/valuetable.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_securevault {

namespace {

const Secrets kSecrets{{kDatabasePasswordName, uR"(db\[s €)"_s},
                       {kSvnPasswordName, u"svn&secret"_s}};

Result<ChangeSet> changesForNode(const ClusterPlan &plan, const NodePlan &node,
                                 const PackSource &pack, const Secrets &secrets = kSecrets)
{
    return computeChanges(*profileById(plan.product), plan, node, secrets, pack);
}

ClusterPlan planWithSecureVault(Pattern pattern, const QString &product,
                                EventStoreKind store = EventStoreKind::Database)
{
    ClusterPlan plan = test::samplePlanWithEventStore(pattern, product, store);
    plan.cluster.usesSecureVault = true;
    return plan;
}

QByteArray packFileContent(const PackSource &pack, const QString &path)
{
    const Result<std::optional<PackFile>> file = pack.read(path);
    return file && *file ? (*file)->bytes : QByteArray();
}

/// Parses a properties file of the pack. As in java.util.Properties, the last value of a key wins.
QMap<QString, QString> readPropertiesFromPack(const PackSource &pack, const QString &path)
{
    QMap<QString, QString> values;
    const Result<SourceText> source =
        decodeDocument(DocumentKind::Properties, packFileContent(pack, path), path);
    if (source) {
        for (const Property &entry : parseProperties(*source))
            values.insert(entry.key, entry.value);
    }
    return values;
}

/// The file and XPath of an alias, parsed from a value "FILE//XPATH,false" in
/// cipher-tool.properties.
struct SecretAliasLocation {
    QString file;
    QString path;

    SecretAliasLocation(const ProductProfile &profile, const QString &line)
        : file(line.section(u"//"_s, 0, 0)),
          path(line.mid(line.indexOf("//"_L1) + 1).section(u',', 0, 0))
    {
        const QString folder = profile.analyticsFolder();
        file = folder.isEmpty() ? file : folder + u'/' + file;
        if (file.startsWith(u'/'))
            file.remove(0, 1);
    }
};

/// Simulates ciphertool.sh on a password file: it drops the comments and replaces each value with
/// cipher text.
QByteArray simulateCipherTool(const PackSource &pack, const QString &path)
{
    QByteArray text = "#Sun Nov 22 10:00:00 UTC 2026\n";
    const QMap<QString, QString> values = readPropertiesFromPack(pack, path);
    for (const auto &[key, value] : values.asKeyValueRange())
        text += key.toLatin1() + "=TUFS" + value.toUtf8().toBase64().replace('=', "\\=") + '\n';
    return text;
}

/// Returns changes that append a line to files of the sample pack. `lines` maps each path to its
/// line.
ChangeSet changesThatAppendLines(const QMap<QString, QByteArray> &lines)
{
    ChangeSet changes;
    for (const auto &[path, line] : lines.asKeyValueRange()) {
        FileChange file;
        file.path = path;
        file.after = packFileContent(*samplePack(), path) + line + '\n';
        changes.files.append(file);
    }
    return changes;
}

} // namespace

class TestSecureVault : public QObject {
    Q_OBJECT

    static void addRowPerPack()
    {
        QTest::addColumn<QString>("pack");
        QTest::addColumn<Pattern>("pattern");
        QTest::addColumn<EventStoreKind>("store");
        for (const QString &pack : test::testPackNames()) {
            for (const Pattern pattern : profileById(test::productIdOfPack(pack))->patterns) {
                for (const EventStoreKind store : {EventStoreKind::HBase, EventStoreKind::Database})
                    QTest::addRow("%s, %s, %s", qPrintable(pack), qPrintable(patternName(pattern)),
                                  store == EventStoreKind::HBase ? "HBase" : "MySQL")
                        << pack << pattern << store;
            }
        }
    }

private slots:
    void plain_passwords_remain_only_where_the_vault_is_unreadable_data() { addRowPerPack(); }
    void plain_passwords_remain_only_where_the_vault_is_unreadable()
    {
        QFETCH(QString, pack);
        QFETCH(Pattern, pattern);
        QFETCH(EventStoreKind, store);
        const auto source = test::openTestPack(pack);
        QVERIFY_OK(source);
        const ClusterPlan plan = planWithSecureVault(pattern, test::productIdOfPack(pack), store);
        // In these versions, Spark executors can read Secure Vault (facts: vault, spark).
        const bool canSparkExecutorsReadVault =
            QStringList{u"wso2das-3.2.0"_s,          u"wso2ei-6.2.0"_s,
                        u"wso2ei-6.3.0"_s,           u"wso2am-analytics-2.2.0"_s,
                        u"wso2is-analytics-5.4.1"_s, u"wso2is-analytics-5.5.0"_s,
                        u"wso2is-analytics-5.6.0"_s}
                .contains(plan.product);
        for (const NodePlan &node : plan.nodes) {
            const Result<ChangeSet> changes = changesForNode(plan, node, **source);
            QVERIFY_OK(changes);
            for (const FileChange &file : changes->files) {
                const QByteArray text = file.after;
                const bool expectsPlainPassword =
                    file.path.endsWith("/cipher-text.properties"_L1) ||
                    (file.path.endsWith("/analytics-datasources.xml"_L1) &&
                     node.roles.testFlag(Role::Analyzer) && !canSparkExecutorsReadVault) ||
                    (file.path.endsWith("/stats-datasources.xml"_L1) &&
                     node.roles.testFlag(Role::Analyzer) &&
                     plan.product == "wso2am-analytics-2.0.0"_L1);
                const bool hasPlainPassword = text.contains("db\\") || text.contains("svn&");
                QVERIFY2(hasPlainPassword == expectsPlainPassword,
                         qPrintable(node.id + u": "_s + file.path));
                QVERIFY(!text.contains("${"_ba + "vault"));
            }
        }
    }

    void every_secret_alias_matches_one_xml_element_that_uses_it_data() { addRowPerPack(); }
    void every_secret_alias_matches_one_xml_element_that_uses_it()
    {
        QFETCH(QString, pack);
        QFETCH(Pattern, pattern);
        QFETCH(EventStoreKind, store);
        const auto source = test::openTestPack(pack);
        QVERIFY_OK(source);
        const ClusterPlan plan = planWithSecureVault(pattern, test::productIdOfPack(pack), store);
        const ProductProfile &profile = *profileById(plan.product);
        const QString security = profile.configuration + u"/security/"_s;
        for (const NodePlan &node : plan.nodes) {
            const Result<ChangeSet> changes = changesForNode(plan, node, **source);
            QVERIFY_OK(changes);
            const OverlayPack written = withChanges(**source, changes->files);
            const auto cipherToolProperties =
                readPropertiesFromPack(written, security + u"cipher-tool.properties"_s);
            const auto cipherTextProperties =
                readPropertiesFromPack(written, security + u"cipher-text.properties"_s);
            QCOMPARE(cipherTextProperties.keys(), cipherToolProperties.keys());
            int planPasswordAliasCount = 0;
            for (const auto &[alias, line] : cipherToolProperties.asKeyValueRange()) {
                if (cipherTextProperties[alias] != u'[' + kSecrets[kDatabasePasswordName] + u']' &&
                    cipherTextProperties[alias] != u'[' + kSecrets[kSvnPasswordName] + u']')
                    continue;
                ++planPasswordAliasCount;
                const SecretAliasLocation target(profile, line);
                const QByteArray bytes = packFileContent(written, target.file);
                const auto values = test::settingValuesInFile(target.file, bytes, target.path);
                QVERIFY_OK(values);
                QCOMPARE(*values, QStringList{u"password"_s});
                const auto names = test::settingValuesInFile(target.file, bytes,
                                                             target.path + u"/@svns:secretAlias"_s);
                QVERIFY_OK(names);
                QCOMPARE(*names, QStringList{alias});
                QVERIFY2(bytes.contains("xmlns:svns=\"http://org.wso2.securevault/configuration\""),
                         qPrintable(target.file));
            }
            QVERIFY2(planPasswordAliasCount >= 4, qPrintable(node.id));
            QCOMPARE(cipherToolProperties.contains(u"Carbon.DeploymentSynchronizer.SvnPassword"_s),
                     plan.deploymentSync.kind == DeploymentSyncKind::Svn);
        }
    }

    void second_run_after_ciphertool_leaves_vaulted_files_unchanged_data() { addRowPerPack(); }
    void second_run_after_ciphertool_leaves_vaulted_files_unchanged()
    {
        QFETCH(QString, pack);
        QFETCH(Pattern, pattern);
        QFETCH(EventStoreKind, store);
        const auto source = test::openTestPack(pack);
        QVERIFY_OK(source);
        const ClusterPlan plan = planWithSecureVault(pattern, test::productIdOfPack(pack), store);
        const NodePlan &node = plan.nodes.first();
        Result<ChangeSet> changes = changesForNode(plan, node, **source);
        QVERIFY_OK(changes);
        const QString cipherTextPath =
            profileById(plan.product)->configuration + u"/security/cipher-text.properties"_s;
        const OverlayPack written = withChanges(**source, changes->files);
        QVERIFY_OK(changesForNode(plan, node, written));
        QCOMPARE(changesForNode(plan, node, written)->files.size(), 0);
        for (FileChange &file : changes->files) {
            if (file.path == cipherTextPath)
                file.after = simulateCipherTool(written, cipherTextPath);
        }
        const Result<ChangeSet> secondChanges = changesForNode(
            plan, node, withChanges(**source, changes->files),
            {{kDatabasePasswordName, u"another"_s}, {kSvnPasswordName, u"another"_s}});
        QVERIFY_OK(secondChanges);
        for (const FileChange &file : secondChanges->files)
            QVERIFY2(file.path.endsWith("/analytics-datasources.xml"_L1) ||
                         file.path.endsWith("/stats-datasources.xml"_L1),
                     qPrintable(file.path));
        QCOMPARE(secondChanges->notes.filter(u"encrypted passwords"_s).size(), 1);
    }

    void alias_without_a_target_is_refused_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QString>("message");
        // The typo "Sever" is copied from a comment in WSO2's own file, so users may copy it too
        // (facts: vault, aliases).
        QTest::newRow("misspelt element")
            << "A=repository/conf/carbon.xml//Sever/DeploymentSynchronizer/SvnPassword,false"_ba
            << u":5: the XPath of A matches nothing in repository/conf/carbon.xml"_s;
        QTest::newRow("no such file") << "A=repository/conf/none.xml//a,false"_ba
                                      << u"A refers to repository/conf/none.xml"_s;
        QTest::newRow("file outside the pack")
            << "A=../../etc/passwd//a,false"_ba << u"A refers to ../../etc/passwd"_s;
        QTest::newRow("no path") << "A=repository/conf/carbon.xml,false"_ba
                                 << u"A must have the form FILE//XPATH,false"_s;
        QTest::newRow("no XPath") << "A=repository/conf/carbon.xml//a[,false"_ba
                                  << u"the XPath of A matches nothing"_s;
        QTest::newRow("XPath with nested wildcard predicates")
            << "A=repository/conf/carbon.xml//*[//*[//*[//*]]],false"_ba
            << u":5: the XPath of A is not supported"_s;
        QTest::newRow("XPath with a parent step")
            << "A=repository/conf/carbon.xml//Server/../Server,false"_ba
            << u"the XPath of A is not supported"_s;
        QTest::newRow("file that cannot be read as XML")
            << "A=repository/conf/security/cipher-text.properties//a,false"_ba
            << u":1: is not well-formed XML: Start tag expected."_s;
        QTest::newRow("attribute that is not there")
            << "A=repository/conf/carbon.xml//Server/Ports[@x],true"_ba
            << u"the XPath of A matches nothing"_s;
    }
    void alias_without_a_target_is_refused()
    {
        QFETCH(QByteArray, line);
        QFETCH(QString, message);
        const auto sample = samplePack();
        const ClusterPlan plan =
            planWithSecureVault(Pattern::FullyDistributed, kSamplePackProductId);
        const QString cipherToolPath = u"repository/conf/security/cipher-tool.properties"_s;
        const QString cipherTextPath = u"repository/conf/security/cipher-text.properties"_s;
        const ChangeSet edited =
            changesThatAppendLines({{cipherToolPath, line}, {cipherTextPath, "A=[x]"}});
        const Result<ChangeSet> changes =
            changesForNode(plan, plan.nodes.first(), withChanges(*sample, edited.files));
        QVERIFY(!changes);
        QVERIFY2(changes.error().text().contains(message), qPrintable(changes.error().text()));
    }

    void more_than_500_aliases_are_refused()
    {
        const auto sample = samplePack();
        const ClusterPlan plan =
            planWithSecureVault(Pattern::FullyDistributed, kSamplePackProductId);
        QByteArray cipherToolContent;
        QByteArray cipherTextContent;
        for (int i = 0; i < 1000; ++i) {
            const QByteArray name = "A" + QByteArray::number(i);
            cipherToolContent += name + "=repository/conf/carbon.xml//Server,false\n";
            cipherTextContent += name + "=[x]\n";
        }
        const ChangeSet edited = changesThatAppendLines(
            {{u"repository/conf/security/cipher-tool.properties"_s, cipherToolContent},
             {u"repository/conf/security/cipher-text.properties"_s, cipherTextContent}});
        const Result<ChangeSet> changes =
            changesForNode(plan, plan.nodes.first(), withChanges(*sample, edited.files));
        QVERIFY(!changes);
        QVERIFY2(changes.error().text().contains(u"more than 500 aliases"_s),
                 qPrintable(changes.error().text()));
    }

    void alias_in_only_one_vault_file_is_refused_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QString>("message");
        QTest::newRow("no password")
            << u"cipher-tool.properties"_s << "A=repository/conf/carbon.xml//Server,false"_ba
            << u"enter a password for A"_s;
        QTest::newRow("no alias") << u"cipher-text.properties"_s << "A=[x]"_ba
                                  << u"A is missing from cipher-tool.properties"_s;
    }
    void alias_in_only_one_vault_file_is_refused()
    {
        QFETCH(QString, file);
        QFETCH(QByteArray, line);
        QFETCH(QString, message);
        const auto sample = samplePack();
        const ClusterPlan plan =
            planWithSecureVault(Pattern::FullyDistributed, kSamplePackProductId);
        const QString path = u"repository/conf/security/"_s + file;
        const ChangeSet edited = changesThatAppendLines({{path, line}});
        const Result<ChangeSet> changes =
            changesForNode(plan, plan.nodes.first(), withChanges(*sample, edited.files));
        QVERIFY(!changes);
        QVERIFY2(changes.error().text().contains(message), qPrintable(changes.error().text()));
    }

    /// ciphertool.sh reads the passwords only from cipher-text.properties (facts: vault,
    /// ciphertool.sh).
    void existing_passwords_are_copied_from_configuration_files_into_the_vault_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<QString>("alias");
        QTest::newRow("custom keystore password")
            << u"carbon.xml"_s << "<KeyPassword>wso2carbon<"_ba
            << "<KeyPassword>a&amp;b<"_ba << u"Carbon.Security.KeyStore.KeyPassword"_s;
        QTest::newRow("attribute")
            << u"tomcat/catalina-server.xml"_s << "keystorePass=\"wso2carbon\""_ba
            << "keystorePass=\"a&amp;b\""_ba << u"Server.Service.Connector.keystorePass"_s;
        QTest::newRow("connection password of the user store")
            << u"user-mgt.xml"_s << "JDBCUserStoreManager\">"_ba
            << "JDBCUserStoreManager\"><Property name=\"ConnectionPassword\">a&amp;b</Property>"_ba
            << u"UserStoreManager.Property.ConnectionPassword"_s;
    }
    void existing_passwords_are_copied_from_configuration_files_into_the_vault()
    {
        QFETCH(QString, file);
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, after);
        QFETCH(QString, alias);
        for (const QString &name : test::testPackNames()) {
            const auto pack = test::openTestPack(name);
            QVERIFY_OK(pack);
            const ClusterPlan plan =
                planWithSecureVault(Pattern::MinimumHa, test::productIdOfPack(name));
            const QString folder = profileById(plan.product)->configuration + u'/';
            FileChange edited;
            edited.path = folder + file;
            edited.after = packFileContent(**pack, edited.path);
            if (!edited.after.contains(before))
                continue; // This product's test files lack the setting to modify.
            edited.after.replace(before, after);
            ChangeSet home;
            home.files.append(edited);
            const OverlayPack customizedPack = withChanges(**pack, home.files);
            const Result<ChangeSet> changes =
                changesForNode(plan, plan.nodes.first(), customizedPack);
            QVERIFY_OK(changes);
            const OverlayPack written = withChanges(customizedPack, changes->files);
            QCOMPARE(readPropertiesFromPack(written,
                                            folder + u"security/cipher-text.properties"_s)[alias],
                     u"[a&b]"_s);
            QVERIFY(readPropertiesFromPack(written, folder + u"security/cipher-tool.properties"_s)
                        .contains(alias));
        }
    }

    void alias_that_matches_different_passwords_is_refused()
    {
        const auto sample = samplePack();
        const ClusterPlan plan =
            planWithSecureVault(Pattern::FullyDistributed, kSamplePackProductId);
        const ChangeSet edited =
            changesThatAppendLines({{u"repository/conf/security/cipher-tool.properties"_s,
                                     "A=repository/conf/carbon.xml//Server/Ports/JMX/*,false"}});
        const Result<ChangeSet> changes =
            changesForNode(plan, plan.nodes.first(), withChanges(*sample, edited.files));
        QVERIFY(!changes);
        QVERIFY2(changes.error().text().contains(u"the XPath of A matches different passwords"_s),
                 qPrintable(changes.error().text()));
    }

    void vaulted_password_is_not_overwritten_with_the_vault_disabled()
    {
        const auto sample = samplePack();
        ClusterPlan plan = planWithSecureVault(Pattern::FullyDistributed, kSamplePackProductId);
        const NodePlan &node = plan.nodes.first();
        const Result<ChangeSet> changesWithVault = changesForNode(plan, node, *sample);
        QVERIFY_OK(changesWithVault);
        const OverlayPack home = withChanges(*sample, changesWithVault->files);
        plan.cluster.usesSecureVault = false;
        const Result<ChangeSet> changes = changesForNode(plan, node, home);
        QVERIFY(!changes);
        QVERIFY2(changes.error().text().contains(u"is in Secure Vault as"_s),
                 qPrintable(changes.error().text()));
    }

    void runbook_includes_the_secure_vault_setup_steps_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<QString>("folder");
        QTest::newRow("DAS") << u"wso2das-3.1.0"_s << QString();
        // In EI, ciphertool.sh uses the current folder as the installation folder (facts: vault,
        // ciphertool.sh).
        QTest::newRow("EI") << u"wso2ei-6.1.1"_s << u"/wso2/analytics"_s;
    }
    void runbook_includes_the_secure_vault_setup_steps()
    {
        QFETCH(QString, product);
        QFETCH(QString, folder);
        const test::StandInPack pack(product);
        ClusterPlan plan = planWithSecureVault(Pattern::MinimumHa, product);
        const NodePlan &node = plan.nodes.first();
        const Result<ChangeSet> changes = changesForNode(plan, node, pack);
        QVERIFY_OK(changes);
        const ProductProfile &profile = *profileById(product);
        const QString cipherToolCommand = folder + u" && sh bin/ciphertool.sh -Dconfigure\n"_s;
        const QString runbookText = runbook(profile, plan, {*changes});
        const QString readme =
            nodeReadme(profile, plan, node, *changes, hostsFileLines(plan), std::nullopt);
        QVERIFY(runbookText.contains(u"cd "_s + node.home + cipherToolCommand));
        QVERIFY(readme.contains(u"cd "_s + node.home + cipherToolCommand.chopped(1)));
        QVERIFY(runbookText.contains(u"password-tmp"_s) && readme.contains(u"password-tmp"_s));
        plan.cluster.usesSecureVault = false;
        QVERIFY(!runbook(profile, plan, {*changes}).contains(u"ciphertool"_s));
        QVERIFY(!nodeReadme(profile, plan, node, *changes, hostsFileLines(plan), std::nullopt)
                     .contains(u"ciphertool"_s));
    }

    void preview_masks_stored_passwords_and_shows_alias_targets()
    {
        const auto sample = samplePack();
        const ClusterPlan plan =
            planWithSecureVault(Pattern::FullyDistributed, kSamplePackProductId);
        const Result<ChangeSet> changes = changesForNode(plan, plan.nodes.first(), *sample);
        QVERIFY_OK(changes);
        QString previewText;
        for (const FileChange &file : changes->files) {
            for (const Change &change : file.changes)
                previewText += change.before + change.after;
            previewText += unifiedDiff(u"n"_s, file, PasswordVisibility::Masked).unified;
        }
        QVERIFY(!previewText.contains(u"db\\"_s) && !previewText.contains(u"svn&secret"_s));
        QVERIFY(!previewText.contains(u"[admin]"_s) && !previewText.contains(u"[wso2carbon]"_s));
        QVERIFY(previewText.contains(
            u"+Carbon.DeploymentSynchronizer.SvnPassword=repository/conf/carbon.xml//Server/"_s));
    }
};

const test::Registration<TestSecureVault> registration;

} // namespace das::tst_securevault

#include "tst_securevault.moc"
