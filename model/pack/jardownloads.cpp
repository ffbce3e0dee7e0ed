#include "pack/jardownloads.h"

#include "plan/databaseservers.h"
#include "support/fileio.h"
#include "support/process.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QDir>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <algorithm>

namespace das {

namespace {

Result<QByteArray> readVerifiedJar(const JarDownloadInfo &jar, const QString &path)
{
    Result<QByteArray> bytes = readRegularFile(path);
    if (bytes && sha256HexDigest(*bytes) != jar.sha256)
        return fail(Text::tr("The download has a wrong checksum"), jar.name);
    return bytes;
}

QString downloadedJarPath(const JarDownloadInfo &jar)
{
    return jarDownloadFolder() + u'/' + jar.name;
}

/// Returns a pom.xml with which `mvn dependency:copy` copies `jars` into the folder of that file.
QByteArray pomXmlForDownloading(const QList<JarDownloadInfo> &jars)
{
    QString artifactItemsXml;
    for (const JarDownloadInfo &jar : jars) {
        const QStringList coordinates = QString(jar.mavenCoordinates).split(u':');
        artifactItemsXml += u"<artifactItem><groupId>%1</groupId><artifactId>%2</artifactId>"
                            "<version>%3</version></artifactItem>"_s.arg(
                                coordinates.value(0), coordinates.value(1), coordinates.value(2));
    }
    return u"<project><modelVersion>4.0.0</modelVersion><groupId>das-setup</groupId>"
           "<artifactId>jars</artifactId><version>1</version><packaging>pom</packaging>"
           "<build><plugins><plugin><artifactId>maven-dependency-plugin</artifactId>"
           "<configuration><outputDirectory>${project.basedir}</outputDirectory>"
           "<artifactItems>%1</artifactItems></configuration></plugin></plugins></build>"
           "</project>"_s.arg(artifactItemsXml)
               .toUtf8();
}

/// Runs Maven to download `jars` into `folder`. Returns an error if Maven is not installed, if it
/// cannot reach its repository, if the folder cannot be written, or if `progress` has cancelled the
/// download. Otherwise returns whether Maven exited successfully.
Result<bool> runMaven(const QList<JarDownloadInfo> &jars, const QTemporaryDir &folder,
                      const ProgressCallback &progress)
{
    const QString mavenExecutable = QStandardPaths::findExecutable(u"mvn"_s);
    if (mavenExecutable.isEmpty())
        return fail(Text::tr("The program mvn (Maven) is not installed on this computer"));
    if (!folder.isValid())
        return fail(folder.errorString(), QDir::tempPath());
    if (const Result<> writeResult =
            writeFile(folder.filePath(u"pom.xml"_s), pomXmlForDownloading(jars), kPublicFileMode);
        !writeResult)
        return tl::unexpected(writeResult.error());
    // Disable Java's optimizing compiler, which costs more time than it saves in a short Maven run.
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"MAVEN_OPTS"_s,
                       u"-XX:TieredStopAtLevel=1 "_s + environment.value(u"MAVEN_OPTS"_s));
    QProcess maven;
    maven.setProcessEnvironment(environment);
    maven.setWorkingDirectory(folder.path());
    maven.setProcessChannelMode(QProcess::MergedChannels);
    maven.start(mavenExecutable, {u"-B"_s, u"dependency:copy"_s});
    QByteArray output;
    bool isCancelled = false;
    waitForExitOrCancel(maven, [&] {
        // Maven prints "Configured Artifact:" when it starts on a jar. All earlier jars have then
        // been downloaded.
        output += maven.readAll();
        isCancelled =
            !progress(int(std::max<qsizetype>(0, output.count("Configured Artifact:") - 1)));
        return isCancelled;
    });
    if (maven.exitStatus() == QProcess::NormalExit && maven.exitCode() == 0)
        return true;
    if (isCancelled)
        return fail(Text::tr("stopped; nothing was changed"));
    if (output.append(maven.readAll()).contains("transfer failed"))
        return fail(Text::tr("Maven cannot reach its repository; check the network"));
    return false;
}

/// Verifies the jar that Maven has put into `folder`, stores it in jarDownloadFolder() and returns
/// its path. `mavenResult` is the result of runMaven().
Result<QString> storeDownloadedJar(const JarDownloadInfo &jar, const QTemporaryDir &folder,
                                   const Result<bool> &mavenResult)
{
    if (!mavenResult) {
        const Error &error = mavenResult.error();
        return fail(error.message, error.file.isEmpty() ? QString(jar.name) : error.file);
    }
    const Result<QByteArray> bytes = readVerifiedJar(jar, folder.filePath(jar.name));
    if (!bytes && !*mavenResult)
        return fail(Text::tr("Maven failed. To see why, run: %1")
                        .arg(u"mvn dependency:get -Dartifact="_s + jar.mavenCoordinates),
                    jar.name);
    if (!bytes)
        return tl::unexpected(bytes.error());
    QDir().mkpath(jarDownloadFolder());
    return writeFile(downloadedJarPath(jar), *bytes, kPublicFileMode).map([&jar] {
        return downloadedJarPath(jar);
    });
}

/// Returns true if the plan asks for a different JDBC driver than `jar`. This is the case if a
/// database connection would normally use `jar`, but specifies a non-default driver class.
bool conflictsWithDriverClass(const ClusterPlan &plan, const JarDownloadInfo &jar)
{
    return std::ranges::any_of(plan.connections, [&jar](const DatabaseConnection &connection) {
        return connection.type->recommendedDriver.name == jar.name &&
               !connection.driverClass.isEmpty() &&
               connection.driverClass != connection.type->driverClassNames.front();
    });
}

/// Finds out which jars the product pack and the nodes' installation folders contain. The jars in
/// `downloadedNames` are left out of the nodes' results. The caller then adds those jars to the
/// plan, even if an earlier deployment has installed them.
PackInspectionResults inspectPacksIgnoringJars(const ClusterPlan &plan, const QString &packPath,
                                               const QStringList &downloadedNames)
{
    QStringList nodeConfigurationPaths;
    for (const NodePlan &node : plan.nodes)
        nodeConfigurationPaths.append(node.currentConfigurationPath());
    PackInspectionResults packs{inspectPackAtPath(packPath, plan.product),
                                inspectInstallationFolders(nodeConfigurationPaths, plan.product)};
    packs.homes.removeIf(
        [](QHash<QString, PackInspectionResult>::iterator home) { return !home->isUsable(); });
    const auto isDownloaded = [&](const QString &name) { return downloadedNames.contains(name); };
    for (PackInspectionResult &home : packs.homes) {
        home.installedJarNames.removeIf(isDownloaded);
        home.driverJarByDatabaseType.clear();
        for (const QString &name : std::as_const(home.installedJarNames)) {
            if (const DatabaseType *type = databaseTypeOfJar(name))
                home.driverJarByDatabaseType.insert(type->name, name);
        }
    }
    return packs;
}

} // namespace

bool usesSamplePack(const ClusterPlan &plan)
{
    return plan.source.endsWith(kSamplePackFileName);
}

bool hasOnlySampleNodes(const ClusterPlan &plan)
{
    return usesSamplePack(plan) && std::ranges::all_of(plan.nodes, [](const NodePlan &node) {
               return node.ip.startsWith("127."_L1);
           });
}

bool takesJarsFromTemplateNode(const NodePlan &node, const PackInspectionResult &home)
{
    return !node.templateNodeId.isEmpty() && home.editedFiles.isEmpty();
}

QList<JarDownloadInfo> missingJars(const ClusterPlan &plan, const PackInspectionResults &packs)
{
    const auto hasUnknownJars = [&packs](const NodePlan &node) {
        return node.wasImportedFromElsewhere() &&
               !packs.homes.contains(node.currentConfigurationPath());
    };
    const auto copiesOtherNode = [](const NodePlan &node) {
        return !node.templateNodeId.isEmpty();
    };
    const bool areAllJarsUnknown = std::ranges::any_of(plan.nodes, hasUnknownJars) &&
                                   std::ranges::all_of(plan.nodes, [&](const NodePlan &node) {
                                       return hasUnknownJars(node) || copiesOtherNode(node);
                                   });
    if (usesSamplePack(plan) || areAllJarsUnknown)
        return {};
    QHash<QString, PackInspectionResult> homes = packs.homes;
    for (const NodePlan &node : plan.nodes) {
        const auto home = homes.constFind(node.currentConfigurationPath());
        if (home != homes.cend() && takesJarsFromTemplateNode(node, *home))
            homes.erase(home);
    }
    QList<PackInspectionResult> packInspections = homes.values();
    const auto startsFromExistingInstallation = [&](const NodePlan &node) {
        return packs.homes.contains(node.currentConfigurationPath()) || hasUnknownJars(node) ||
               copiesOtherNode(node);
    };
    if (packs.source && (packInspections.isEmpty() ||
                         !std::ranges::all_of(plan.nodes, startsFromExistingInstallation)))
        packInspections.append(*packs.source);
    const auto isMissingFromAnyPack = [&packInspections](const auto &lacksJar) {
        return packInspections.isEmpty() || std::ranges::any_of(packInspections, lacksJar);
    };
    QList<JarDownloadInfo> jars;
    for (const DatabaseConnection &connection : connectionsWithoutDriver(plan)) {
        if (isMissingFromAnyPack([&](const PackInspectionResult &pack) {
                return !pack.driverJarByDatabaseType.contains(connection.type->name);
            }))
            jars.append(connection.type->recommendedDriver);
    }
    if (plan.deploymentSync.kind != DeploymentSyncKind::Svn)
        return jars;
    const QStringList &svnClientJars = plan.deploymentSync.clientJars;
    for (const JarDownloadInfo &jar : missingSvnJars(svnClientJars)) {
        if (isMissingFromAnyPack([&](const PackInspectionResult &pack) {
                return jarFileNames(missingSvnJars(svnClientJars + pack.installedJarNames))
                    .contains(jar.name);
            }))
            jars.append(jar);
    }
    return jars;
}

JarDownloadInfo jarForManualDownload(const JarDownloadInfo &jar)
{
    return jar.page.isEmpty() ? kSvnKitBundleJar : jar;
}

bool isJarDownloaded(const JarDownloadInfo &jar)
{
    return readVerifiedJar(jar, downloadedJarPath(jar)).has_value();
}

QList<Result<QString>> downloadJars(const QList<JarDownloadInfo> &jars,
                                    const ProgressCallback &progress)
{
    QList<JarDownloadInfo> jarsToDownload = jars;
    jarsToDownload.removeIf(isJarDownloaded);
    const QTemporaryDir folder;
    const auto reportOverallProgress = [&](int count) {
        return progress(int(jars.size() - jarsToDownload.size()) + count);
    };
    const Result<bool> mavenResult = jarsToDownload.isEmpty()
                                         ? Result<bool>(true)
                                         : runMaven(jarsToDownload, folder, reportOverallProgress);
    const QStringList fileNamesToDownload = jarFileNames(jarsToDownload);
    QList<Result<QString>> paths;
    for (const JarDownloadInfo &jar : jars)
        paths.append(fileNamesToDownload.contains(jar.name)
                         ? storeDownloadedJar(jar, folder, mavenResult)
                         : Result<QString>(downloadedJarPath(jar)));
    return paths;
}

QStringList addDownloadedJars(ClusterPlan &plan, const QString &packPath)
{
    QList<JarDownloadInfo> jars = missingJars(plan, {});
    jars.removeIf([&plan](const JarDownloadInfo &jar) {
        return conflictsWithDriverClass(plan, jar) || !isJarDownloaded(jar);
    });
    if (jars.isEmpty())
        return {};
    const QStringList missingJarNames = jarFileNames(
        missingJars(plan, inspectPacksIgnoringJars(plan, packPath, jarFileNames(jars))));
    jars.removeIf([&](const JarDownloadInfo &jar) { return !missingJarNames.contains(jar.name); });
    for (const JarDownloadInfo &jar : std::as_const(jars))
        addJarToPlan(plan, downloadedJarPath(jar));
    return jarFileNames(jars);
}

void addJarToPlan(ClusterPlan &plan, const QString &path)
{
    const JarInfo jar = identifyJarByFileName(path);
    const DatabaseType *type = databaseTypeOfJar(jar.name());
    if (type == nullptr)
        return plan.deploymentSync.clientJars.append(path);
    for (DatabaseConnection &connection : plan.connections) {
        if (requiredJdbcDriverType(plan, connection) == type && connection.driverJar.isEmpty()) {
            connection.driverJar = path;
            connection.driverClass = type->driverClassNames[jar.isConnectorJ8OrLater() ? 1 : 0];
        }
    }
}

} // namespace das
