#include "base/document/secretvalues.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/exhaustive.h"
#include "support/manualclusterfixture.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/standinpack.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QTest>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_manualnodes {

using test::CliRun;
using test::runCliCommand;

namespace {

const QString kUserStoreXml = u"/repository/deployment/server/userstores/CORP.xml"_s;

} // namespace

/// Tests that bundles and local deployments keep the settings and passwords of nodes that were
/// configured by hand, and copy them to a new node. Most of the tests start from copies.
class TestManualNodes : public QObject, private test::ManualClusterFixture {
    Q_OBJECT

    CliRun installBundle(const QString &node) const
    {
        return runShell(
            {path(node + u"/das-setup/node.sh"_s), u"install"_s, u"--home"_s, home(node)});
    }

    void addNewNodeCopiedFrom(const QString &templateNodeId)
    {
        NodePlan node = *m_plan.node(templateNodeId);
        node.id = node.database = u"indexer3"_s;
        node.ip = u"192.0.2.99"_s;
        node.hostName = node.managementHostName = u"indexer3.example.com"_s;
        node.home = home(node.id);
        node.localFolder = node.importedFrom = QString();
        node.importedSettings.clear();
        node.templateNodeId = templateNodeId;
        m_plan.nodes.append(node);
        m_plan.source = path(u"pack"_s);
        QVERIFY_OK(test::StandInPack(m_plan.product).writeTo(m_plan.source));
        QVERIFY_OK(test::StandInPack(m_plan.product).writeTo(node.home));
        createFile(home(templateNodeId) + kConfFolder +
                       u"analytics/local-shard-allocation-config.conf"_s,
                   "0,NORMAL");
        createFile(home(templateNodeId) + u"/repository/components/patches/patch0000/a.jar"_s,
                   "backup");
        createFile(home(templateNodeId) + u"/repository/components/patches/patch0042/a.jar"_s,
                   "patched");
        for (const QString &jar :
             {u"lib/own-udf.jar"_s, u"dropins/own_udf_1.0.0.jar"_s,
              u"dropins/own.config_1.0.0.jar"_s, u"dropins/own_bundle_1.0.0.jar"_s})
            createFile(home(templateNodeId) + u"/repository/components/"_s + jar, "classes");
        createFile(home(templateNodeId) + kUserStoreXml, "<UserStoreManager/>");
        const QString registryXml = home(templateNodeId) + kConfFolder + u"registry.xml"_s;
        createFile(
            registryXml,
            readFile(registryXml).value().replace("overwrite=\"virtual\"", "overwrite=\"true\""));
        createFile(home(templateNodeId) + kConfFolder + u"hazelcast.properties"_s,
                   "a=" + m_plan.node(templateNodeId)->ip.toUtf8());
        createFile(home(templateNodeId) + kConfFolder + u"etc/jmx.xml"_s,
                   "<HostName>" + m_plan.node(templateNodeId)->ip.toUtf8() + "</HostName>");
    }

    void verifyNewNodeIsCopiedFrom(const QString &templateNodeId) const
    {
        const QString newNodeHome = home(u"indexer3"_s);
        for (const QString &file :
             {kKeystore, kUserStoreXml, kConfFolder + u"user-mgt.xml"_s,
              kConfFolder + u"etc/jmx.xml"_s, u"/repository/components/patches/patch0042/a.jar"_s})
            QCOMPARE(readFile(newNodeHome + file), readFile(home(templateNodeId) + file));
        QCOMPARE(readFile(newNodeHome + kConfFolder + u"hazelcast.properties"_s).value(),
                 "a=" + m_plan.node(templateNodeId)->ip.toUtf8() +
                     "\nhazelcast.max.no.heartbeat.seconds=20\n");
        // The mounts of the template node would delete the local registry of the new node.
        QCOMPARE(readFile(newNodeHome + kConfFolder + u"registry.xml"_s)
                     .value()
                     .count("overwrite=\"virtual\""),
                 2);
        QVERIFY(!QFile::permissions(newNodeHome + kKeystore).testFlag(QFile::ReadOther));
        const QByteArray axis2Content =
            readFile(newNodeHome + kConfFolder + u"axis2/axis2.xml"_s).value();
        QVERIFY(axis2Content.contains("\"localMemberHost\">192.0.2.99<"));
        QVERIFY(axis2Content.contains("Own-Secret-of-" + templateNodeId.toUtf8()));
        QVERIFY(!QFile::exists(newNodeHome + kConfFolder +
                               u"analytics/local-shard-allocation-config.conf"_s));
        QVERIFY(!QFile::exists(newNodeHome + u"/repository/components/patches/patch0000"_s));
        QCOMPARE(QDir(newNodeHome + u"/repository/components/dropins"_s).entryList({u"own*"_s}),
                 {u"own_bundle_1.0.0.jar"_s});
    }

private slots:
    void init() { resetFixture(); }

    void bundle_from_a_copy_sets_the_public_host_name_of_the_portal()
    {
        const QString portalConfigPath =
            u"/repository/deployment/server/jaggeryapps/portal/configs/designer.json"_s;
        const auto portalConfigWithHost = [](const QByteArray &host) -> QByteArray {
            return R"({"size": 5, "oauth": {"password": "Own-Secret"}, "host": {)" + host + "}}\n";
        };
        m_plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        m_plan.spark.symbolicLink = path(u"link"_s);
        for (NodePlan &node : m_plan.nodes) {
            node.home = home(node.id);
            QVERIFY_OK(test::StandInPack(m_plan.product).writeTo(node.home));
            createFile(
                node.home + portalConfigPath,
                portalConfigWithHost(R"("hostname": "localhost", "port": "", "protocol": "")"));
        }
        savePlan();
        QCOMPARE(runCliCommand({u"deploy"_s, u"--local"_s, planFile()}).exitCode, int(ExitDone));
        importCopies();
        m_plan.cluster.loadBalancerHostName = u"das.example.com"_s;
        createAndUnzipBundle(u"node1"_s);
        const CliRun run = installBundle(u"node1"_s);
        QVERIFY2(run.exitCode == 0, (run.out + run.err).constData());
        QCOMPARE(readFile(home(u"node1"_s) + portalConfigPath).value(),
                 portalConfigWithHost(
                     R"("hostname": "das.example.com", "port": "443", "protocol": "https")"));
    }

    void changed_url_keeps_its_truststore_password()
    {
        simulateManualSetup();
        const QString file =
            home(u"indexer1"_s) + kConfFolder + u"datasources/metrics-datasources.xml"_s;
        const QByteArray urlParameter = "&amp;trustCertificateKeyStorePassword=Trust-Me</url>";
        createFile(file, readFile(file).value().replace("</url>", urlParameter));
        QVERIFY(
            !withPasswordsMasked(QString::fromUtf8(urlParameter + "\nexport DB_PASSWORD=Trust-Me"))
                 .contains("Trust-Me"_L1));
        importCopies();
        m_plan.connection().host = u"192.0.2.77"_s;
        createAndUnzipBundle(u"indexer1"_s);
        QCOMPARE(installBundle(u"indexer1"_s).exitCode, 0);
        const QByteArray newContent = readFile(file).value();
        QVERIFY2(newContent.contains("//192.0.2.77:") && newContent.contains(urlParameter),
                 newContent.constData());
    }

    void bundle_with_a_new_password_changes_nothing_else()
    {
        simulateManualSetup();
        importCopies();
        const QString node = u"receiver2"_s;
        test::FolderSnapshot expected =
            test::withoutModificationTimes(test::snapshotTree(home(node)));
        for (test::TreeEntry &entry : expected)
            entry.content.replace("Old-Secret", "new &lt;&amp;");
        qputenv(kDatabasePasswordVariable, "new <&");
        createAndUnzipBundle(node);
        const test::FolderSnapshot documents = test::snapshotTree(path(node + u"/das-setup"_s));
        for (const auto &[name, entry] : documents.asKeyValueRange()) {
            if (!name.startsWith("originals/"_L1))
                QVERIFY2(!entry.content.contains("Own-Secret") &&
                             !entry.content.contains("Old-Secret"),
                         qPrintable(name));
        }
        QVERIFY(!QFile::permissions(path(node + u"/das-setup/originals"_s) + kConfFolder +
                                    u"datasources/master-datasources.xml"_s)
                     .testFlag(QFile::ReadOther));
        const CliRun installRun = installBundle(node);
        QVERIFY2(installRun.exitCode == 0, installRun.err.constData());
        // The installation adds its record and its instructions, and changes nothing else.
        QVERIFY(QFile::remove(home(node) + u"/START-HERE.txt"_s));
        QVERIFY(QFile::remove(home(node) + u"/UPDATE.txt"_s));
        QVERIFY(QDir(home(node) + u"/das-setup"_s).removeRecursively());
        QCOMPARE(test::firstDifference(
                     test::withoutModificationTimes(test::snapshotTree(home(node))), expected),
                 u""_s);
    }

    void bundle_is_idempotent_and_a_later_bundle_keeps_its_changes()
    {
        simulateManualSetup();
        importCopies();
        const QString node = u"receiver2"_s;
        const QString axis2Path = home(node) + kConfFolder + u"axis2/axis2.xml"_s;
        m_plan.cluster.domain = u"other.domain"_s;
        createAndUnzipBundle(node);
        QCOMPARE(installBundle(node).exitCode, 0);
        const CliRun repetition = installBundle(node);
        QVERIFY2(repetition.exitCode == 0 && !repetition.out.contains("written"),
                 repetition.out.constData());
        const QByteArray changedContent = readFile(axis2Path).value();
        QVERIFY(changedContent.contains("other.domain") &&
                changedContent.contains("Own-Secret-of-receiver2"));
        takeCopy(node);
        qputenv(kDatabasePasswordVariable, "New-Secret");
        createAndUnzipBundle(node);
        QVERIFY(installBundle(node).out.contains("master-datasources.xml"));
        QCOMPARE(readFile(axis2Path).value(), changedContent);
    }

    void file_changed_since_the_copy_is_refused_data()
    {
        QTest::addColumn<QString>("file");
        QTest::newRow("file that the bundle replaces") << u"datasources/master-datasources.xml"_s;
        QTest::newRow("file that the bundle expects to be unchanged") << u"axis2/axis2.xml"_s;
    }
    void file_changed_since_the_copy_is_refused()
    {
        simulateManualSetup();
        QFETCH(QString, file);
        importCopies();
        const QString node = u"receiver2"_s;
        qputenv(kDatabasePasswordVariable, "New-Secret");
        createAndUnzipBundle(node);
        appendToFile(home(node) + kConfFolder + file, "<!-- since -->");
        const test::FolderSnapshot snapshotBefore = test::snapshotTree(home(node));
        const CliRun refusedRun = installBundle(node);
        QCOMPARE(refusedRun.exitCode, 2);
        QVERIFY2(refusedRun.err.contains(file.toUtf8() + " was edited"),
                 refusedRun.err.constData());
        QCOMPARE(test::firstDifference(test::snapshotTree(home(node)), snapshotBefore), u""_s);
    }

    void new_node_copies_settings_from_a_copy_of_its_template_node()
    {
        simulateManualSetup();
        importCopies();
        addNewNodeCopiedFrom(u"indexer1"_s);
        takeCopy(u"indexer1"_s);
        createAndUnzipBundle(u"indexer3"_s);
        const CliRun installRun = installBundle(u"indexer3"_s);
        QVERIFY2(installRun.exitCode == 0, installRun.err.constData());
        verifyNewNodeIsCopiedFrom(u"indexer1"_s);
    }

    void new_node_copies_settings_from_the_folder_of_its_template_node()
    {
        simulateManualSetup();
        addNewNodeCopiedFrom(u"indexer1"_s);
        for (const QString &domain : {u"first.domain"_s, u"second.domain"_s}) {
            m_plan.cluster.domain = domain;
            savePlan();
            const CliRun run = runCliCommand({u"deploy"_s, u"--local"_s, planFile()});
            QVERIFY2(run.exitCode == ExitDone, run.err.constData());
            verifyNewNodeIsCopiedFrom(u"indexer1"_s);
        }
    }

    void keystore_not_copied_to_a_new_node_is_reported()
    {
        simulateManualSetup();
        addNewNodeCopiedFrom(u"indexer1"_s);
        const QString file = home(u"indexer1"_s) + kConfFolder + u"carbon.xml"_s;
        createFile(file, readFile(file).value().replace(
                             "<Ports>", "<Security><KeyStore><Location>${carbon.home}/ssl/own.jks</"
                                        "Location></KeyStore></Security><Ports>"));
        savePlan();
        const CliRun run = runCliCommand({u"deploy"_s, u"--local"_s, planFile()});
        QCOMPARE((run.out + run.err).count("is not copied; copy it from indexer1"), 1);
    }

    void empty_file_not_copied_to_a_new_node_is_reported()
    {
        simulateManualSetup();
        addNewNodeCopiedFrom(u"indexer1"_s);
        createFile(home(u"indexer1"_s) + kConfFolder + u"empty.properties"_s, {});
        savePlan();
        const CliRun run = runCliCommand({u"deploy"_s, u"--local"_s, planFile()});
        QCOMPARE((run.out + run.err)
                     .count("The empty file repository/conf/empty.properties is not copied"),
                 1);
    }

    void bundle_keeps_the_existing_membership_scheme_or_fails()
    {
        simulateManualSetup();
        const QString axis2Path = kConfFolder + u"axis2/axis2.xml"_s;
        for (const NodePlan &node : std::as_const(m_plan.nodes))
            createFile(node.home + axis2Path,
                       readFile(node.home + axis2Path).value().replace(">wka<", ">aws<"));
        m_plan.cluster.membership = Membership::KeepExisting;
        m_plan.source = path(u"pack"_s);
        QVERIFY_OK(test::StandInPack(m_plan.product).writeTo(m_plan.source));
        createAndUnzipBundle(u"indexer1"_s);
        QVERIFY(readFile(path(u"indexer1"_s) + axis2Path).value().contains(">aws<"));
        QVERIFY(QDir(home(u"indexer1"_s)).removeRecursively());
        const CliRun diff = runCliCommand({u"diff"_s, planFile()});
        // Only the exhaustive run has a second indexer, which is then the peer.
        const QByteArray peer = test::isExhaustiveRun() ? "indexer2" : "receiver1";
        QVERIFY2(diff.out.contains("Copied from " + peer + ": indexer1" + axis2Path.toUtf8()) &&
                     !diff.out.contains(">wka<") && !diff.err.contains("pack.membership"),
                 (diff.err + diff.out.left(2000)).constData());
        // The cluster uses the membership scheme "aws", but the product pack's axis2.xml does not,
        // so creating bundles must fail. An unrelated edit of the pack's carbon.xml must not make
        // the pack count as already configured.
        const QString carbonXmlPath = m_plan.source + kConfFolder + u"carbon.xml"_s;
        createFile(carbonXmlPath,
                   readFile(carbonXmlPath).value().replace("<Offset>0", "<Offset>1"));
        const CliRun failedRun =
            runCliCommand({u"bundle"_s, planFile(), u"--out"_s, path(u"zips"_s)});
        QVERIFY2(failedRun.exitCode != ExitDone && failedRun.err.contains("would not join"),
                 failedRun.err.constData());
    }

    void bundle_from_other_files_replaces_no_file_unasked()
    {
        simulateManualSetup();
        const QString file = kConfFolder + u"datasources/master-datasources.xml"_s;
        const QString node = u"receiver2"_s;
        m_plan.source = home(u"receiver1"_s);
        qputenv(kDatabasePasswordVariable, "New-Secret");
        createAndUnzipBundle(node);
        // The bundle was made from receiver1's files. Installing it on receiver2 is refused,
        // because a comment in master-datasources.xml differs between the two nodes.
        QVERIFY(installBundle(node).err.contains("master-datasources.xml was edited"));
        const CliRun run =
            runShell({u"-c"_s, u"sh \"$0\" install --accept edited-file --accept password-change"_s,
                      path(node + u"/das-setup/node.sh"_s)});
        QVERIFY2(run.exitCode == 0, run.err.constData());
        const QByteArray expected = readFile(home(node) + file).value();
        QVERIFY(expected.contains("New-Secret"));
        qputenv(kDatabasePasswordVariable, "Newer-Secret");
        createAndUnzipBundle(node);
        QCOMPARE(installBundle(node).exitCode, 0);
        createFile(home(node) + file, QByteArray(expected).replace("New-Secret", "By-Hand"));
        QCOMPARE(installBundle(node).exitCode, 2);
    }

    void local_deployment_changes_the_installation_and_not_its_copy()
    {
        simulateManualSetup();
        importCopies();
        m_plan.cluster.failoverSeconds = 15;
        savePlan();
        QVERIFY(runCliCommand({u"diff"_s, planFile()}).err.contains("Next: das-setup bundle"));
        QVERIFY(runCliCommand({u"deploy"_s, u"--local"_s, planFile()}).err.contains("only a copy"));
        for (NodePlan &node : m_plan.nodes)
            node.localFolder.clear();
        savePlan();
        QCOMPARE(runCliCommand({u"deploy"_s, u"--local"_s, planFile()}).exitCode, int(ExitDone));
        const CliRun diff = runCliCommand({u"diff"_s, planFile()});
        QVERIFY2(diff.exitCode == ExitDone, (diff.out + diff.err).constData());
    }

    void group_read_permission_is_preserved_data()
    {
        QTest::addColumn<uint>("owner");
        QTest::addColumn<QFile::Permissions>("others");
        QTest::newRow("owned by root") << 0U << QFile::Permissions(QFile::ReadOther);
        QTest::newRow("not readable by others") << 1234U << QFile::Permissions();
    }
    void group_read_permission_is_preserved()
    {
        QFETCH(const uint, owner);
        QFETCH(const QFile::Permissions, others);
        if (::geteuid() != 0)
            DAS_SKIP_UNPRIVILEGED("only root can give a file to another user");
        simulateManualSetup();
        const QString file = kConfFolder + u"datasources/master-datasources.xml"_s;
        const QStringList nodes{u"receiver1"_s, u"receiver2"_s};
        const QFile::Permissions hardenedPermissions = kPrivateFileMode | QFile::ReadGroup | others;
        for (const QString &node : nodes) {
            QCOMPARE(::chown(qPrintable(home(node) + file), owner, 65534), 0);
            QVERIFY(QFile::setPermissions(home(node) + file, hardenedPermissions));
        }
        importCopies();
        m_plan.nodes[1].localFolder.clear();
        qputenv(kDatabasePasswordVariable, "New-Secret");
        createAndUnzipBundle(nodes[0]);
        QCOMPARE(installBundle(nodes[0]).exitCode, 0);
        QCOMPARE(
            runCliCommand({u"deploy"_s, u"--local"_s, planFile(), u"--node"_s, nodes[1]}).exitCode,
            int(ExitDone));
        for (const QString &node : nodes) {
            QVERIFY(readFile(home(node) + file).value().contains("New-Secret"));
            QCOMPARE(QFile::permissions(home(node) + file) & (QFile::ReadGroup | QFile::ReadOther),
                     QFile::ReadGroup);
        }
    }

    void existing_passwords_are_kept_when_none_is_supplied()
    {
        simulateManualSetup();
        importCopies();
        qunsetenv(kDatabasePasswordVariable);
        qunsetenv(kSvnPasswordVariable);
        m_plan.cluster.domain = u"other.domain"_s;
        createAndUnzipBundle(u"receiver1"_s);
        const QString datasources = kConfFolder + u"datasources/master-datasources.xml"_s;
        QCOMPARE(readFile(path(u"receiver1"_s) + datasources),
                 readFile(home(u"receiver1"_s) + datasources));
        for (NodePlan &node : m_plan.nodes) // The command now runs on the hosts.
            node.localFolder = node.home;
        savePlan();
        const QStringList deployArguments{u"deploy"_s, u"--local"_s, planFile(), u"--node"_s};
        const CliRun run = runCliCommand(deployArguments + QStringList{u"receiver2"_s});
        QVERIFY2(run.out.contains("axis2.xml") && !run.out.contains("datasources"),
                 (run.out + run.err).constData());
        // Change the Subversion user. The password in the node's files belongs to the old user, so
        // the command must report a missing password.
        m_plan.deploymentSync.user = u"other"_s;
        savePlan();
        QVERIFY(runCliCommand(deployArguments + QStringList{u"indexer1"_s})
                    .err.contains("svn.password is missing"));
        m_plan.connection().user = u"other"_s;
        savePlan();
        QVERIFY(runCliCommand(deployArguments + QStringList{u"indexer1"_s})
                    .err.contains("mysql.password is missing"));
    }

    void imported_node_without_its_files_never_starts_from_the_pack_data()
    {
        QTest::addColumn<QString>("kind");
        for (const char *kind :
             {"missing copy", "empty copy", "no copy", "foreign folder at home", "other home"})
            QTest::newRow(kind) << QString::fromLatin1(kind);
    }
    void imported_node_without_its_files_never_starts_from_the_pack()
    {
        QFETCH(const QString, kind);
        simulateManualSetup();
        importCopies();
        m_plan.source = path(u"pack"_s);
        QVERIFY_OK(test::StandInPack(m_plan.product).writeTo(m_plan.source));
        NodePlan &node = m_plan.nodes[1];
        QVERIFY(QDir(copy(node.id)).removeRecursively() && QDir(node.home).removeRecursively());
        if (kind == "empty copy"_L1)
            QVERIFY(QDir().mkpath(copy(node.id)));
        else if (kind != "missing copy"_L1)
            node.localFolder.clear();
        if (kind.contains("home"_L1))
            QVERIFY_OK(test::StandInPack(m_plan.product).writeTo(node.home));
        if (kind == "other home"_L1)
            node.importedFrom = path(u"gone"_s);
        savePlan();
        const test::FolderSnapshot before = test::snapshotTree(m_folder->path());
        for (const QString &command :
             {u"diff"_s, u"diff --offline"_s, u"deploy --local --yes --node receiver2"_s,
              QString(u"bundle --out "_s + path(u"zips"_s))}) {
            const CliRun run = runCliCommand(command.split(u' ') << planFile());
            QVERIFY2(run.exitCode == ExitUsage &&
                         run.err.contains("imported node receiver2 are not on this computer"),
                     (command.toUtf8() + '\n' + run.err).constData());
        }
        QCOMPARE(test::firstDifference(test::snapshotTree(m_folder->path()), before), u""_s);
    }

    void bundle_starts_from_the_imported_folder_after_the_real_home_was_entered()
    {
        simulateManualSetup();
        importCopies();
        for (NodePlan &node : m_plan.nodes) {
            node.importedFrom = std::exchange(node.home, path(u"foreign/"_s + node.id));
            node.localFolder.clear();
            QVERIFY_OK(test::StandInPack(m_plan.product).writeTo(node.home));
        }
        m_plan.cluster.domain = u"other.domain"_s;
        createAndUnzipBundle(u"receiver2"_s);
        QVERIFY(readFile(path(u"receiver2"_s) + kConfFolder + u"axis2/axis2.xml"_s)
                    .value()
                    .contains("Own-Secret-of-receiver2"));
        QVERIFY(runCliCommand({u"deploy"_s, u"--local"_s, planFile()}).err.contains("only a copy"));
    }

    void old_copy_of_a_peer_cannot_reset_the_password_of_a_new_node()
    {
        simulateManualSetup();
        importCopies();
        const QString node = u"indexer3"_s;
        addNewNodeCopiedFrom(u"indexer1"_s);
        qputenv(kDatabasePasswordVariable, "New-Secret");
        createAndUnzipBundle(node);
        QCOMPARE(installBundle(node).exitCode, 0);
        createFile(home(node) + u"/repository/logs/wso2carbon.log"_s, "started");
        qunsetenv(kDatabasePasswordVariable);
        m_plan.cluster.failoverSeconds = 15;
        createAndUnzipBundle(node);
        QCOMPARE(installBundle(node).exitCode, 2);

        takeCopy(node);
        m_plan.nodes.last().localFolder = copy(node);
        createAndUnzipBundle(node);
        const CliRun run = installBundle(node);
        QVERIFY2(run.exitCode == 0 && run.out.contains("hazelcast.properties"),
                 (run.out + run.err).constData());
        QVERIFY(!readFile(home(node) + kConfFolder + u"datasources/master-datasources.xml"_s)
                     .value()
                     .contains("Old-Secret"));
    }

    void new_subversion_password_brings_back_no_database_password()
    {
        simulateManualSetup();
        importCopies();
        const QString node = u"receiver2"_s;
        qputenv(kDatabasePasswordVariable, "New-Secret");
        createAndUnzipBundle(node);
        QCOMPARE(installBundle(node).exitCode, 0);
        createFile(home(node) + u"/repository/logs/wso2carbon.log"_s, "started");
        qunsetenv(kDatabasePasswordVariable);
        qputenv(kSvnPasswordVariable, "New-Svn-Secret");
        createAndUnzipBundle(node);
        const CliRun run = installBundle(node);
        QVERIFY2(run.exitCode == 2 && run.err.contains("[service-password]"), run.err.constData());
    }

    void key_file_of_a_peer_is_copied_but_not_shown()
    {
        simulateManualSetup();
        addNewNodeCopiedFrom(u"indexer1"_s);
        createFile(home(u"indexer1"_s) + u"/repository/resources/security/own.pass"_s,
                   "Bare-Secret");
        savePlan();
        const CliRun run = runCliCommand({u"diff"_s, planFile()});
        QVERIFY2(run.out.contains("security/own.pass") && !run.out.contains("Bare-Secret"),
                 run.out.constData());
    }

    void plan_without_files_is_checked_by_its_own_values_and_says_so()
    {
        simulateManualSetup();
        importCopies();
        QVERIFY(!runCliCommand({u"check"_s, planFile()}).out.contains("pack.unseen"));
        for (NodePlan &node : m_plan.nodes)
            node.localFolder.clear();
        // The product pack tells nothing about these nodes.
        m_plan.source = path(u"pack"_s);
        QVERIFY_OK(test::StandInPack(m_plan.product).writeTo(m_plan.source));
        savePlan();
        const CliRun run = runCliCommand({u"check"_s, planFile()});
        QCOMPARE(run.exitCode, int(ExitDone));
        QVERIFY2(run.out.contains("Only the plan's own values were checked"), run.out.constData());
        for (const char *id : {"driver", "svn-client", "client-jars", "ownAdminLogin", "keystore."})
            QVERIFY2(!run.out.contains(id), run.out.constData());
    }
};

const test::Registration<TestManualNodes> registration;

} // namespace das::tst_manualnodes

#include "tst_manualnodes.moc"
