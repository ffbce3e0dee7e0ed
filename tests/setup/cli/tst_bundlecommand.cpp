#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/plan/secretsfile.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "setup/records/noderecord.h"
#include "support/clirun.h"
#include "support/fixedbundletime.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDirIterator>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_bundlecommand {

using test::CliRun;
using test::runCliCommand;

namespace {

const QString kProduct = u"wso2das-3.0.0"_s;

/// Returns the content of every file below `folder`, including hidden files, by relative path.
QMap<QString, QByteArray> snapshotTree(const QString &folder)
{
    QMap<QString, QByteArray> files;
    QDirIterator iterator(folder, QDir::Files | QDir::Hidden | QDir::System,
                          QDirIterator::Subdirectories);
    while (iterator.hasNext()) {
        const QString path = iterator.next();
        files.insert(path.mid(folder.size() + 1), readFile(path).value_or("unreadable"));
    }
    return files;
}

QByteArray readZipEntry(const QString &zip, const QString &entry)
{
    QProcess unzip;
    unzip.start(u"unzip"_s, {u"-p"_s, zip, entry});
    return unzip.waitForFinished() ? unzip.readAllStandardOutput() : QByteArray();
}

} // namespace

class TestBundleCommand : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
    }

    void cleanup()
    {
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        qunsetenv("DAS_SETUP_SVN_PASSWORD");
    }

    void jar_that_cannot_be_downloaded_is_named_with_its_page()
    {
        const QString plan = writeSample();
        const auto restorePath = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
        qputenv("PATH", "/nowhere");
        const CliRun run =
            runCliCommand({u"bundle"_s, plan, u"--fetch-jars"_s, u"--out"_s, path(u"out"_s)});
        QVERIFY2(run.exitCode == ExitFailure && run.err.contains("mvn (Maven) is not installed") &&
                     run.err.contains("Download it from https://"),
                 run.err.constData());
        QVERIFY(!QFileInfo::exists(path(u"out"_s)));
    }

    void bundle_command_writes_one_zip_per_node_and_a_cluster_folder()
    {
        const CliRun run = runCliCommand({u"bundle"_s, writeSample(), u"--out"_s, path(u"out"_s)});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        const QStringList expectedFiles{u"analyzer1.zip"_s,
                                        u"analyzer2.zip"_s,
                                        u"cluster/certificate.pem"_s,
                                        u"cluster/clients.md"_s,
                                        u"cluster/create-databases.sql"_s,
                                        u"cluster/databases.sh"_s,
                                        u"cluster/ports.csv"_s,
                                        u"cluster/runbook.html"_s,
                                        u"cluster/topology.svg"_s,
                                        u"dashboard.zip"_s,
                                        u"indexer1.zip"_s,
                                        u"indexer2.zip"_s,
                                        u"receiver1.zip"_s,
                                        u"receiver2.zip"_s};
        QCOMPARE(snapshotTree(path(u"out"_s)).keys(),
                 QStringList{u".das-setup-files"_s} + expectedFiles);
        QCOMPARE(run.out.count('\n'), expectedFiles.size());
    }

    void bundles_of_another_plan_are_not_overwritten()
    {
        const QString firstPlanFile = writeSample();
        QCOMPARE(runCliCommand({u"bundle"_s, firstPlanFile, u"--out"_s, path(u"out"_s)}).exitCode,
                 int(ExitDone));
        const QMap<QString, QByteArray> filesBefore = snapshotTree(path(u"out"_s));
        ClusterPlan otherPlan = *planFromJson(*readFile(firstPlanFile), firstPlanFile);
        otherPlan.cluster.domain = u"second"_s;
        otherPlan.security = {};
        otherPlan.security.keystore = kNewKeystorePathPlaceholder;
        const QString secondPlanFile = savePlan(otherPlan);
        QVERIFY(secondPlanFile != firstPlanFile);
        const QByteArray secondPlan = readFile(secondPlanFile).value();
        const CliRun run = runCliCommand({u"bundle"_s, secondPlanFile, u"--out"_s, path(u"out"_s)});
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.err.contains("contains the files of another plan, " + firstPlanFile.toUtf8()),
                 run.err.constData());
        QCOMPARE(snapshotTree(path(u"out"_s)), filesBefore);
        // The refusal comes before a key pair is created and entered in the plan file.
        QCOMPARE(readFile(secondPlanFile).value(), secondPlan);

        // The plan now records that its passwords exist, so a copy of it needs them.
        for (const QString &name : {u"copy.dasplan"_s, u"moved.dasplan"_s})
            QVERIFY(QFile::copy(secretsFilePathForPlan(firstPlanFile),
                                secretsFilePathForPlan(path(name))));
        const QString copiedPlanFile = path(u"copy.dasplan"_s);
        QVERIFY(QFile::copy(firstPlanFile, copiedPlanFile));
        QCOMPARE(runCliCommand({u"bundle"_s, copiedPlanFile, u"--out"_s, path(u"out"_s)}).exitCode,
                 int(ExitFailure));
        QCOMPARE(snapshotTree(path(u"out"_s)), filesBefore);

        // Moving the plan file does not make it a different plan, so it may still overwrite the
        // bundles that it created.
        const QString movedPlanFile = path(u"moved.dasplan"_s);
        QVERIFY(QFile::rename(firstPlanFile, movedPlanFile));
        QCOMPARE(runCliCommand({u"bundle"_s, movedPlanFile, u"--out"_s, path(u"out"_s)}).exitCode,
                 int(ExitDone));
    }

    void repeated_bundle_command_writes_identical_files()
    {
        const test::FixedBundleTime fixedTime;
        const QString plan = writeSample();
        for (const QString &folder : {u"first"_s, u"one"_s, u"two"_s, u"two"_s})
            QCOMPARE(runCliCommand({u"bundle"_s, plan, u"--out"_s, path(folder)}).exitCode,
                     int(ExitDone));
        // After the first set, the plan says that its cluster exists, which changes the runbook.
        QCOMPARE(readFile(path(u"first/dashboard.zip"_s)).value(),
                 readFile(path(u"one/dashboard.zip"_s)).value());
        QCOMPARE(snapshotTree(path(u"one"_s)), snapshotTree(path(u"two"_s)));
    }

    void diff_reports_no_changes_after_the_bundle_is_unzipped()
    {
        QVERIFY(!writeSample().isEmpty());
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        plan.source = u"wso2das-3.0.0-sample.zip"_s;
        for (NodePlan &node : plan.nodes)
            node.home = path(u"homes/"_s + node.id);
        const QString file = savePlan(plan);
        QCOMPARE(runCliCommand({u"bundle"_s, file, u"--out"_s, path(u"out"_s)}).exitCode,
                 int(ExitDone));
        for (const NodePlan &node : plan.nodes) {
            QVERIFY(unzip(path(plan.source), path(u"packs"_s)));
            QVERIFY(QDir().mkpath(path(u"homes"_s)));
            QVERIFY(QDir().rename(path(u"packs/wso2das-3.0.0-sample"_s), node.home));
        }
        const CliRun diffBefore = runCliCommand({u"diff"_s, file});
        QCOMPARE(diffBefore.exitCode, int(ExitIssuesFound));
        for (const NodePlan &node : plan.nodes)
            QVERIFY(unzip(path(u"out/"_s + node.id + u".zip"_s), node.home));
        const CliRun diffAfter = runCliCommand({u"diff"_s, file});
        QCOMPARE(diffAfter.exitCode, int(ExitDone));
        QCOMPARE(diffAfter.out, QByteArray());
    }

    void diff_proposes_ssh_only_for_a_plan_with_ssh_settings()
    {
        const CliRun withoutSsh = runCliCommand({u"diff"_s, writeSample()});
        QVERIFY2(withoutSsh.err.contains("Next: das-setup bundle "), withoutSsh.err.constData());
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        plan.source = u"wso2das-3.0.0-sample.zip"_s;
        plan.ssh.user = u"admin"_s;
        const CliRun withSsh = runCliCommand({u"diff"_s, savePlan(plan), u"--offline"_s});
        QVERIFY2(withSsh.err.contains("Next: das-setup deploy "), withSsh.err.constData());
    }

    void passwords_appear_only_in_the_files_that_need_them()
    {
        const CliRun run = runCliCommand({u"bundle"_s, writeSample(), u"--out"_s, path(u"out"_s)});
        QCOMPARE(run.exitCode, int(ExitDone));
        QVERIFY(!(run.out + run.err).contains("-secret"));
        for (const QByteArray &bytes : snapshotTree(path(u"out/cluster"_s)))
            QVERIFY(!bytes.contains("-secret"));
        QProcess unzipProcess;
        unzipProcess.start(u"unzip"_s, {u"-Z1"_s, path(u"out/receiver1.zip"_s)});
        QVERIFY(unzipProcess.waitForFinished());
        QStringList filesWithPassword;
        for (const QByteArray &entry : unzipProcess.readAllStandardOutput().trimmed().split('\n')) {
            if (readZipEntry(path(u"out/receiver1.zip"_s), QString::fromUtf8(entry))
                    .contains("-secret"))
                filesWithPassword.append(QString::fromUtf8(entry).section(u'/', -1));
        }
        filesWithPassword.sort();
        QCOMPARE(filesWithPassword,
                 QStringList({u"analytics-datasources.xml"_s, u"carbon.xml"_s,
                              u"master-datasources.xml"_s, u"metrics-datasources.xml"_s}));
        const CliRun diff = runCliCommand({u"diff"_s, m_planFile});
        QCOMPARE(diff.exitCode, int(ExitIssuesFound));
        QVERIFY(!(diff.out + diff.err).contains("-secret"));
    }

    void real_product_packs_give_bundles_with_a_record_data()
    {
        QTest::addColumn<QString>("tree");
        for (const QString &tree : test::unpackedPackNames()) {
            if (profileById(tree) != nullptr)
                QTest::newRow(qPrintable(tree)) << tree;
        }
        if (test::unpackedPackNames().isEmpty())
            QTest::newRow("no product pack is available") << QString();
    }

    void real_product_packs_give_bundles_with_a_record()
    {
        DAS_NEEDS_PRODUCT_PACKS();
        QFETCH(QString, tree);
        const Pattern pattern = profileById(tree)->patterns.first();
        ClusterPlan plan = samplePlan(pattern, tree);
        plan.source = test::unpackedPacksFolder() + u'/' + tree;
        const QString file = savePlan(plan);
        const CliRun check = runCliCommand({u"check"_s, file});
        QVERIFY2(check.exitCode == ExitDone, check.out.constData());
        const CliRun run = runCliCommand({u"bundle"_s, file, u"--out"_s, path(u"out"_s)});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        for (const NodePlan &node : plan.nodes) {
            const std::optional<NodeRecord> record =
                parseNodeRecord(readZipEntry(path(u"out/"_s + node.id + u".zip"_s), kRecordPath));
            QVERIFY(record);
            QCOMPARE(record->nodeId, node.id);
            QVERIFY(!record->files.isEmpty());
        }
    }

    void failed_bundle_command_leaves_no_output_files_data()
    {
        QTest::addColumn<QString>("source");
        QTest::addColumn<QString>("brokenFile");
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<int>("exitCode");
        QTest::addColumn<QByteArray>("message");
        const QString sourceFolder = u"pack"_s;
        const QByteArray emptyContent;
        QTest::newRow("missing product pack") << u"missing.zip"_s << QString() << emptyContent
                                              << int(ExitFailure) << QByteArray("missing.zip");
        QTest::newRow("product pack is not a zip file")
            << u"x.dasplan"_s << QString() << emptyContent << int(ExitFailure)
            << QByteArray("x.dasplan");
        QTest::newRow("malformed carbon.xml") << sourceFolder << u"repository/conf/carbon.xml"_s
                                              << QByteArray("<Server>\n<a></Server>")
                                              << int(ExitFailure) << QByteArray("carbon.xml:2");
        QTest::newRow("invalid UTF-8 in registry.xml")
            << sourceFolder << u"repository/conf/registry.xml"_s
            << QByteArray(
                   "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<wso2registry>\xff</wso2registry>")
            << int(ExitFailure) << QByteArray("registry.xml");
        QTest::newRow("unknown product version")
            << sourceFolder << u"bin/version.txt"_s
            << QByteArray("WSO2 Data Analytics Server v9.9.9\n") << int(ExitUsage)
            << QByteArray("9.9.9");
        QTest::newRow("product version differs from the plan")
            << sourceFolder << u"bin/version.txt"_s
            << QByteArray("WSO2 Data Analytics Server v3.1.0\n") << int(ExitUsage)
            << QByteArray("The product pack is WSO2 DAS 3.1.0");
    }

    void failed_bundle_command_leaves_no_output_files()
    {
        QFETCH(QString, source);
        QFETCH(QString, brokenFile);
        QFETCH(QByteArray, bytes);
        QFETCH(int, exitCode);
        QFETCH(QByteArray, message);
        QVERIFY(!writeSample().isEmpty());
        QVERIFY(unzip(path(u"wso2das-3.0.0-sample.zip"_s), path(u"pack"_s)));
        if (!brokenFile.isEmpty())
            QVERIFY_OK(writeFile(path(u"pack/wso2das-3.0.0-sample/"_s + brokenFile), bytes,
                                 kPublicFileMode));
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        plan.source = source;
        const QString file = savePlan(plan);
        const QMap<QString, QByteArray> filesBefore = snapshotTree(m_folder->path());
        const CliRun run = runCliCommand({u"bundle"_s, file, u"--out"_s, path(u"out"_s)});
        QCOMPARE(run.exitCode, exitCode);
        QVERIFY2(run.err.contains(message), run.err.constData());
        QVERIFY(!QFileInfo::exists(path(u"out"_s)));
        QCOMPARE(snapshotTree(m_folder->path()), filesBefore);
    }

    void error_names_the_missing_file()
    {
        QVERIFY(!writeSample().isEmpty());
        QVERIFY(unzip(path(u"wso2das-3.0.0-sample.zip"_s), path(u"pack"_s)));
        QVERIFY(QFile::remove(path(u"pack/wso2das-3.0.0-sample/repository/conf/user-mgt.xml"_s)));
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        plan.source = u"pack"_s;
        const CliRun run = runCliCommand({u"bundle"_s, savePlan(plan), u"--out"_s, path(u"out"_s)});
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.err.contains("repository/conf/user-mgt.xml"), run.err.constData());
        QVERIFY(!QFileInfo::exists(path(u"out"_s)));
    }

    void plan_with_an_error_writes_nothing()
    {
        QVERIFY(!writeSample().isEmpty());
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        plan.source = u"wso2das-3.0.0-sample.zip"_s;
        plan.nodes[1].ip = plan.nodes[0].ip;
        const CliRun run = runCliCommand({u"bundle"_s, savePlan(plan), u"--out"_s, path(u"out"_s)});
        QCOMPARE(run.exitCode, int(ExitUsage));
        QVERIFY2(run.err.contains("receiver2"), run.err.constData());
        QVERIFY(!QFileInfo::exists(path(u"out"_s)));
    }

    void plan_without_a_pack_is_a_usage_error_data()
    {
        QTest::addColumn<QString>("verb");
        QTest::newRow("bundle") << u"bundle"_s;
        QTest::newRow("diff") << u"diff"_s;
    }

    void plan_without_a_pack_is_a_usage_error()
    {
        QFETCH(QString, verb);
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, kProduct);
        plan.source.clear();
        QStringList arguments{verb, savePlan(plan)};
        if (verb == u"bundle"_s)
            arguments += {u"--out"_s, path(u"out"_s)};
        const CliRun run = runCliCommand(arguments);
        QCOMPARE(run.exitCode, int(ExitUsage));
        QVERIFY2(run.err.contains("source: enter the product pack"), run.err.constData());
        QVERIFY2(run.err.contains(".dasplan"), run.err.constData());
        QCOMPARE(run.out, QByteArray());
        QVERIFY(!QFileInfo::exists(path(u"out"_s)));
    }

    void product_pack_with_leftover_files_causes_warnings()
    {
        QVERIFY(!writeSample().isEmpty());
        QVERIFY(unzip(path(u"wso2das-3.0.0-sample.zip"_s), path(u"pack"_s)));
        const QString root = path(u"pack/wso2das-3.0.0-sample/"_s);
        const QString datasourcesFolder = root + u"repository/conf/datasources/"_s;
        QVERIFY_OK(writeFile(root + u"wso2carbon.pid"_s, "99999999\n", kPublicFileMode));
        QVERIFY(QFile::copy(datasourcesFolder + u"master-datasources.xml"_s,
                            datasourcesFolder + u"old-datasources.xml"_s));
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, kProduct);
        plan.source = u"pack"_s;
        QVERIFY(QFile::remove(m_planFile)); // The sample plan would count as another cluster.
        const QString file = savePlan(plan);
        const QByteArrayList packWarnings{
            "warning      source: The product pack has been started",
            "warning      source: The product pack: "
            "the server also loads old-datasources.xml, which defines WSO2_CARBON_DB"};
        const CliRun check = runCliCommand({u"check"_s, file});
        QCOMPARE(check.exitCode, int(ExitDone));
        const CliRun diff = runCliCommand({u"diff"_s, file});
        QCOMPARE(diff.exitCode, int(ExitIssuesFound));
        const CliRun bundle = runCliCommand({u"bundle"_s, file, u"--out"_s, path(u"out"_s)});
        QCOMPARE(bundle.exitCode, int(ExitDone));
        for (const QByteArray &line : packWarnings) {
            QVERIFY2(check.out.contains(line), check.out.constData());
            QVERIFY2(diff.err.contains(line), diff.err.constData());
            QVERIFY2(bundle.err.contains(line), bundle.err.constData());
        }
        // Missing jars are named by `check`, and once more among the reasons why no node starts.
        QVERIFY(check.out.contains("[pack.driver]") && check.out.contains("[pack.svn-client]"));
        QVERIFY(!(diff.err + bundle.err).contains("[pack.driver]"));
        QVERIFY2(bundle.err.contains("Jars: The nodes will lack"), bundle.err.constData());
        QVERIFY(bundle.err.contains("The bundles were created without the database driver"));

        // The pack's folder contains the extra file old-datasources.xml. Make that folder the
        // installation folder of node2. The warning about the extra file must then name node2.
        plan.nodes[1].home = root;
        const QString planFileWithInstallation = savePlan(plan);
        const QByteArray installationFolderWarning =
            "nodes/1/home: The installation folder of node2: "
            "the server also loads old-datasources.xml";
        const QByteArray checkOutput = runCliCommand({u"check"_s, planFileWithInstallation}).out;
        QVERIFY2(checkOutput.contains(installationFolderWarning), checkOutput.constData());
        const CliRun nodeDiffRun =
            runCliCommand({u"diff"_s, u"--node"_s, u"node2"_s, planFileWithInstallation});
        QVERIFY2(nodeDiffRun.err.contains(installationFolderWarning), nodeDiffRun.err.constData());
        QVERIFY2(!nodeDiffRun.err.contains("  source: "), nodeDiffRun.err.constData());
        QVERIFY(!runCliCommand({u"bundle"_s, planFileWithInstallation, u"--out"_s, path(u"out"_s)})
                     .err.contains(installationFolderWarning));
    }

    void check_reports_an_unusable_pack()
    {
        QVERIFY(!writeSample().isEmpty());
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        plan.source = u"wso2das-3.0.0-sample.zip"_s;
        const CliRun wrongProductRun = runCliCommand({u"check"_s, savePlan(plan)});
        QCOMPARE(wrongProductRun.exitCode, int(ExitIssuesFound));
        QVERIFY2(wrongProductRun.out.contains("error        source: The product pack is WSO2 DAS "
                                              "3.0.0, but the plan is for WSO2 DAS 3.1.0 "
                                              "[pack.product]\n             The files differ "
                                              "between versions.\n             Change the plan"),
                 wrongProductRun.out.constData());
        QVERIFY_OK(writeFile(path(u"bad.zip"_s), "PK", kPublicFileMode));
        plan.source = u"bad.zip"_s;
        const CliRun invalidZipRun = runCliCommand({u"check"_s, savePlan(plan)});
        QCOMPARE(invalidZipRun.exitCode, int(ExitIssuesFound));
        QVERIFY2(invalidZipRun.out.contains("[pack.unusable]"), invalidZipRun.out.constData());
        // A missing product pack is no error for `check`, because it may be on another computer.
        plan.source = u"absent.zip"_s;
        QVERIFY(QFile::remove(m_planFile)); // The sample plan would count as another cluster.
        QCOMPARE(runCliCommand({u"check"_s, savePlan(plan)}).exitCode, int(ExitDone));
    }

    void error_names_the_missing_password()
    {
        qunsetenv("DAS_SETUP_SVN_PASSWORD");
        const CliRun run = runCliCommand({u"bundle"_s, writeSample(), u"--out"_s, path(u"out"_s)});
        QCOMPARE(run.exitCode, int(ExitUsage));
        QVERIFY2(run.err.contains("svn.password"), run.err.constData());
    }

    void diff_prints_one_node_as_json()
    {
        const CliRun run =
            runCliCommand({u"diff"_s, writeSample(), u"--node"_s, u"indexer1"_s, u"--json"_s});
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        const QJsonArray array = QJsonDocument::fromJson(run.out).array();
        QVERIFY(array.size() > 5);
        for (const QJsonValue &value : array) {
            const QJsonObject object = value.toObject();
            QCOMPARE(object.keys(),
                     QStringList({u"added"_s, u"diff"_s, u"node"_s, u"path"_s, u"removed"_s}));
            QCOMPARE(object[u"node"_s].toString(), u"indexer1"_s);
            const bool isNew = object[u"path"_s].toString().endsWith(".properties"_L1);
            QVERIFY(object[u"diff"_s].toString().startsWith(isNew ? u"--- /dev/null"_s
                                                                  : u"--- a/indexer1/"_s));
        }
        QCOMPARE(runCliCommand({u"diff"_s, m_planFile, u"--node"_s, u"nobody"_s}).exitCode,
                 int(ExitUsage));
    }

    void pack_and_jar_paths_are_resolved_data()
    {
        QTest::addColumn<QString>("prefix");
        QTest::addColumn<QString>("homeFolder");
        QTest::newRow("relative to the plan file") << QString() << u"another-folder"_s;
        QTest::newRow("in the home folder") << u"~/"_s << u"."_s;
    }
    void pack_and_jar_paths_are_resolved()
    {
        QFETCH(const QString, prefix);
        QFETCH(const QString, homeFolder);
        QVERIFY(!writeSample().isEmpty());
        QVERIFY_OK(writeFile(path(u"mysql-connector-java-5.1.49.jar"_s), test::standInJar(),
                             kPublicFileMode));
        const auto restoreHome = qScopeGuard([home = qgetenv("HOME")] { qputenv("HOME", home); });
        qputenv("HOME", path(homeFolder).toLocal8Bit());
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        plan.source = prefix + u"wso2das-3.0.0-sample.zip"_s;
        plan.connection().driverJar = prefix + u"mysql-connector-java-5.1.49.jar"_s;
        const CliRun run = runCliCommand({u"bundle"_s, savePlan(plan), u"--out"_s, path(u"out"_s)});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QCOMPARE(readZipEntry(path(u"out/receiver1.zip"_s),
                              u"repository/components/lib/mysql-connector-java-5.1.49.jar"_s),
                 test::standInJar());
    }

    void dash_is_refused_as_the_name_of_an_output_file()
    {
        const CliRun run = runCliCommand({u"diagram"_s, writeSample(), u"--out"_s, u"-"_s});
        QCOMPARE(run.exitCode, int(ExitUsage));
        QVERIFY2(run.err.contains("enter a file name"), run.err.constData());
        QVERIFY(!QFile::exists(u"-"_s));
    }

    void diagram_and_sql_are_written()
    {
        const QString plan = writeSample();
        QCOMPARE(runCliCommand({u"diagram"_s, plan, u"--out"_s, path(u"t.svg"_s)}).exitCode,
                 int(ExitDone));
        QVERIFY(readFile(path(u"t.svg"_s)).value_or("").contains("receiver1"));
        QCOMPARE(runCliCommand({u"diagram"_s, plan, u"--out"_s, path(u"no/t.svg"_s)}).exitCode,
                 int(ExitFailure));
        const CliRun sql = runCliCommand({u"databases"_s, plan});
        QCOMPARE(sql.exitCode, int(ExitDone));
        QCOMPARE(sql.out.count("CREATE DATABASE"), 11);
    }

private:
    QString path(const QString &name) const { return m_folder->filePath(name); }

    /// Writes the sample plan and its product pack. Returns the path of the plan, or an empty
    /// string on failure.
    QString writeSample()
    {
        m_planFile = path(u"sample.dasplan"_s);
        return runCliCommand({u"sample"_s, u"--out"_s, m_folder->path()}).exitCode == ExitDone
                   ? m_planFile
                   : QString();
    }

    QString savePlan(const ClusterPlan &plan) const
    {
        const QString file = path(u"x.dasplan"_s);
        return writeFile(file, planToJson(plan), kPublicFileMode) ? file : QString();
    }

    static bool unzip(const QString &zip, const QString &folder)
    {
        QProcess unzip;
        unzip.start(u"unzip"_s, {u"-o"_s, u"-q"_s, zip, u"-d"_s, folder});
        return unzip.waitForFinished() && unzip.exitCode() == 0;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_planFile;
};

const test::Registration<TestBundleCommand> registration;

} // namespace das::tst_bundlecommand

#include "tst_bundlecommand.moc"
