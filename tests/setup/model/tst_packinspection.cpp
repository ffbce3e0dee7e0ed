#include "base/pack/packinspection.h"
#include "base/pack/packsource.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "base/support/process.h"
#include "setup/change/planapplier.h"
#include "setup/change/settingeffects.h"
#include "support/fakepack.h"
#include "support/resultmacros.h"
#include "support/standinserver.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QSet>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_packinspection {

using test::FakePack;
using test::kConfigurationFolder;
using test::kProductId;

/// Tests what the inspection of a product pack or an installation folder finds, such as edited
/// files, jars and a running server.
class TestPackInspection : public QObject {
    Q_OBJECT

private slots:
    void original_pack_shows_no_traces_of_use_data();
    void original_pack_shows_no_traces_of_use();
    void traces_of_earlier_use_are_found_data();
    void traces_of_earlier_use_are_found();
    void configured_files_are_detected_data();
    void configured_files_are_detected();
    void copies_of_datasource_files_are_found_data();
    void copies_of_datasource_files_are_found();
    void pid_file_is_matched_to_a_running_server();
    void jars_are_looked_for_in_the_folders_of_each_version();
    void unusable_pack_reports_the_reason();
};

void TestPackInspection::original_pack_shows_no_traces_of_use_data()
{
    QTest::addColumn<QString>("packName"); // An empty name selects the sample pack.
    QTest::newRow("sample pack") << QString();
    for (const QString &packName : test::unpackedPackNames())
        if (profileById(packName) != nullptr)
            QTest::newRow(qPrintable(packName)) << packName;
}

void TestPackInspection::original_pack_shows_no_traces_of_use()
{
    QFETCH(QString, packName);
    PackInspectionResult inspection;
    if (packName.isEmpty())
        inspection = inspectPackFiles(*samplePack(), *profileById(kSamplePackProductId));
    else
        inspection = inspectPackAtPath(test::unpackedPacksFolder() + u'/' + packName, {})
                         .value_or(inspection);
    PackInspectionResult expectedInspection;
    expectedInspection.path = inspection.path;
    expectedInspection.productId = packName.isEmpty() ? kSamplePackProductId : packName;
    expectedInspection.hasDefaultAdminPassword =
        true; // Every original pack has the default password.
    expectedInspection.isPurgingOff = true;
    expectedInspection.hasDefaultKeystorePassword = !packName.isEmpty();
    QCOMPARE(inspection.missingFiles, QStringList());
    QCOMPARE(inspection.editedFiles, QStringList());
    QVERIFY(inspection == expectedInspection);
}

void TestPackInspection::traces_of_earlier_use_are_found_data()
{
    QTest::addColumn<QString>("product");
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("found");
    const QString id = kConfigurationFolder + u"analytics/my-node-id.dat"_s;
    const QString hazelcastXmlPath = kConfigurationFolder + u"etc/hazelcast.xml"_s;
    QTest::newRow("node id") << kProductId << id << u"id"_s;
    QTest::newRow("node id, 3.0.1") << u"wso2das-3.0.1"_s << id << u"id"_s;
    const QString analyticsFolder = u"wso2/analytics/"_s;
    QTest::newRow("node id, EI 6.1.1")
        << u"wso2ei-6.1.1"_s << analyticsFolder + u"conf/analytics/my-node-id.dat"_s << u"id"_s;
    QTest::newRow("node id, EI 6.2.0")
        << u"wso2ei-6.2.0"_s << analyticsFolder + u"repository/datamy-node-id.dat"_s << u"id"_s;
    QTest::newRow("node id, EI 6.3.0")
        << u"wso2ei-6.3.0"_s << analyticsFolder + u"repository/data/my-node-id.dat"_s << u"id"_s;
    QTest::newRow("node id of an earlier version, EI 6.3.0")
        << u"wso2ei-6.3.0"_s << analyticsFolder + u"conf/analytics/my-node-id.dat"_s << u"id"_s;
    QTest::newRow("3.0.0 has no node id") << u"wso2das-3.0.0"_s << id << QString();
    QTest::newRow("hazelcast.xml") << kProductId << hazelcastXmlPath << u"hazelcast"_s;
    QTest::newRow("3.0.1 does not read hazelcast.xml")
        << u"wso2das-3.0.1"_s << hazelcastXmlPath << QString();
    QTest::newRow("pid") << u"wso2das-3.0.0"_s << u"wso2carbon.pid"_s << u"pid"_s;
    QTest::newRow("pid elsewhere") << kProductId << u"repository/wso2carbon.pid"_s << QString();
    QTest::newRow("bundle") << kProductId << u"das-setup/node.sh"_s << u"bundle"_s;
}

void TestPackInspection::traces_of_earlier_use_are_found()
{
    QFETCH(QString, product);
    QFETCH(QString, file);
    QFETCH(QString, found);
    const PackInspectionResult inspection = FakePack({{file, "7"}}).inspect(product);
    QCOMPARE(inspection.nodeId.has_value(), found == u"id"_s);
    QCOMPARE(!inspection.hazelcastConfigPath.isEmpty(), found == u"hazelcast"_s);
    QCOMPARE(inspection.processId.has_value(), found == u"pid"_s);
    QCOMPARE(inspection.wasDeployed, found == u"bundle"_s);
}

void TestPackInspection::configured_files_are_detected_data()
{
    QTest::addColumn<QString>("packName");
    QTest::newRow("sample pack") << QString();
    for (const QString &packName : test::unpackedPackNames())
        if (profileById(packName) != nullptr)
            QTest::newRow(qPrintable(packName)) << packName;
}

/// inspectPackFiles() must list the files that a deployment has configured as edited files.
void TestPackInspection::configured_files_are_detected()
{
    QFETCH(QString, packName);
    const ProductProfile &profile =
        *profileById(packName.isEmpty() ? kSamplePackProductId : packName);
    Result<std::unique_ptr<PackSource>> opened =
        packName.isEmpty() ? Result<std::unique_ptr<PackSource>>(samplePack())
                           : openPack(test::unpackedPacksFolder() + u'/' + packName);
    QVERIFY_OK(opened);
    ClusterPlan configuredPlan = samplePlan(Pattern::MinimumHa, profile.id);
    configuredPlan.nodes[0].portOffset = profile.traits.portOffset + 3;
    const Result<ChangeSet> changes =
        applyPlan(profile, configuredPlan, configuredPlan.nodes[0],
                  {{kDatabasePasswordName, u"a"_s}, {kSvnPasswordName, u"b"_s}}, **opened);
    QVERIFY_OK(changes);
    QSet<QString> filesDetectedAsEdited;
    for (const FileChange &file : changes->files) {
        ChangeSet changesToOneFile;
        changesToOneFile.files = {file};
        const QStringList edited =
            inspectPackFiles(withChanges(**opened, changesToOneFile.files), profile).editedFiles;
        QVERIFY2(edited.isEmpty() || edited == QStringList{file.path}, qPrintable(file.path));
        if (!edited.isEmpty())
            filesDetectedAsEdited.insert(file.path.mid(profile.configuration.size() + 1));
    }
    // analytics-config.xml is not listed, because a plan that stores its events in MySQL does not
    // change that file.
    const QSet<QString> expected{u"axis2/axis2.xml"_s,
                                 u"carbon.xml"_s,
                                 u"registry.xml"_s,
                                 u"user-mgt.xml"_s,
                                 u"datasources/master-datasources.xml"_s,
                                 u"datasources/metrics-datasources.xml"_s,
                                 u"datasources/analytics-datasources.xml"_s,
                                 u"event-processor.xml"_s,
                                 u"analytics/spark/spark-defaults.conf"_s};
    QCOMPARE(filesDetectedAsEdited, expected);
}

void TestPackInspection::copies_of_datasource_files_are_found_data()
{
    QTest::addColumn<QString>("name");
    // The content of the added file. If it is null, the test copies master-datasources.xml.
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<QList<InvalidDatasourceFile>>("copies");
    using Copies = QList<InvalidDatasourceFile>;
    QTest::newRow("copy") << u"old-datasources.xml"_s << QByteArray()
                          << Copies{{u"old-datasources.xml"_s, {u"WSO2_CARBON_DB"_s}}};
    QTest::newRow("copy that is read first")
        << u"a-datasources.xml"_s << QByteArray()
        << Copies{{u"a-datasources.xml"_s, {u"WSO2_CARBON_DB"_s}}};
    QTest::newRow("backup with a suffix that the server ignores")
        << u"master-datasources.xml.bak"_s << QByteArray() << Copies{};
    QTest::newRow("no XML") << u"x-datasources.xml"_s << QByteArray("<a")
                            << Copies{{u"x-datasources.xml"_s, {}}};
    QTest::newRow("custom datasource")
        << u"own-datasources.xml"_s
        << QByteArray("<datasources-configuration><datasources><datasource><name>OWN</name>"
                      "</datasource></datasources></datasources-configuration>")
        << Copies{};
}

void TestPackInspection::copies_of_datasource_files_are_found()
{
    QFETCH(QString, name);
    QFETCH(QByteArray, content);
    QFETCH(QList<InvalidDatasourceFile>, copies);
    const QString folder = kConfigurationFolder + u"datasources/"_s;
    if (content.isNull())
        content = (*samplePack()->read(folder + u"master-datasources.xml"_s))->bytes;
    QVERIFY(
        FakePack({{folder + name, content}}).inspect(u"wso2das-3.0.0"_s).invalidDatasourceFiles ==
        copies);
}

void TestPackInspection::pid_file_is_matched_to_a_running_server()
{
    const auto inspectWithPidFile = [](const QByteArray &pid) {
        return FakePack({{u"wso2carbon.pid"_s, pid}}).inspect(kProductId);
    };
    QCOMPARE(inspectWithPidFile(QByteArray("4711\n").leftJustified(100, '\0')).processId, 4711);
    for (const char *pid : {"", "abc", "-1", "0"})
        QVERIFY2(inspectWithPidFile(pid).processId.has_value() &&
                     !inspectWithPidFile(pid).isRunning,
                 pid);

    const QTemporaryDir home;
    const QTemporaryDir copiedHome;
    const QString file = home.filePath(u"wso2carbon.pid"_s);
    const test::StandInServer server(home.path());
    QCOMPARE(readServerPid(file), server.process());
    QVERIFY(QFile::copy(file, copiedHome.filePath(u"wso2carbon.pid"_s)));
    QCOMPARE(readServerPid(copiedHome.filePath(u"wso2carbon.pid"_s)), 0);
    // A PID file must be ignored if it names an unrelated process, no process, or no number.
    const QByteArray testPid = QByteArray::number(QCoreApplication::applicationPid());
    for (const QByteArray &pid : {testPid + '\n', QByteArray("99999999\n"), QByteArray("abc")}) {
        QVERIFY_OK(writeFile(file, pid, kPublicFileMode));
        QCOMPARE(readServerPid(file), 0);
    }
}

void TestPackInspection::jars_are_looked_for_in_the_folders_of_each_version()
{
    for (const ProductProfile &profile : builtInProfiles()) {
        const QString driver = u"/mysql-connector-java-5.1.49-bin.jar"_s;
        const QString svnKitJar = u"/svnkit-all-1.8.7.wso2v1.jar"_s;
        const QString trileadSshJar = u"/trilead-ssh2-1.0.0-build215.jar"_s;
        const PackInspectionResult inspectionWithJarsInPlace =
            FakePack({{profile.driverFolder + driver, "j"},
                      {profile.osgiBundleFolder + svnKitJar, "j"},
                      {profile.driverFolder + trileadSshJar, "j"}})
                .inspect(profile.id);
        QCOMPARE(inspectionWithJarsInPlace.driverPaths, QStringList(profile.driverFolder + driver));
        QVERIFY(missingSvnJars(inspectionWithJarsInPlace.installedJarNames).isEmpty());
        const PackInspectionResult inspectionWithMisplacedJars =
            FakePack({{profile.configuration + driver, "j"},
                      {profile.osgiBundleFolder + u"/svnkit_1.8.9_1.0.0.jar"_s, "j"},
                      {profile.osgiBundleFolder + trileadSshJar, "j"},
                      {profile.driverFolder + driver + u".txt"_s, "j"}})
                .inspect(profile.id);
        QCOMPARE(inspectionWithMisplacedJars.driverPaths.join(u' ') +
                     inspectionWithMisplacedJars.installedJarNames.join(u' '),
                 QString());
    }
}

void TestPackInspection::unusable_pack_reports_the_reason()
{
    const QTemporaryDir folder;
    QVERIFY(!inspectPackAtPath({}, {}));
    QVERIFY(!inspectPackAtPath(folder.filePath(u"absent"_s), {}));
    const std::optional<PackInspectionResult> emptyFolderInspection =
        inspectPackAtPath(folder.path(), {});
    QVERIFY(emptyFolderInspection && !emptyFolderInspection->isUsable());
    QVERIFY(QDir(folder.path()).mkpath(u"bin"_s));
    QVERIFY_OK(writeFile(folder.filePath(u"bin/version.txt"_s), "WSO2 Stream Processor v4.0.0",
                         kPublicFileMode));
    const std::optional<PackInspectionResult> unsupportedPackInspection =
        inspectPackAtPath(folder.path(), {});
    QVERIFY(unsupportedPackInspection &&
            unsupportedPackInspection->problem.contains(u"WSO2 Stream Processor v4.0.0"_s));
    // An installation folder that is not on this computer is skipped.
    QVERIFY(inspectInstallationFolders({{}, folder.filePath(u"absent"_s)}, {}).isEmpty());
    QCOMPARE(inspectInstallationFolders({folder.path(), folder.path()}, {}).size(), 1);
}

const test::Registration<TestPackInspection> registration;

} // namespace das::tst_packinspection

#include "tst_packinspection.moc"
