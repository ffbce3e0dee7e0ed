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

Result<QByteArray> readVerifiedJar(const JarSource &jar, const QString &path)
{
    Result<QByteArray> bytes = readRegularFile(path);
    if (bytes && sha256Of(*bytes) != jar.sha256)
        return fail(Text::tr("The download has a wrong checksum"), jar.name);
    return bytes;
}

Result<QByteArray> downloadWithMaven(const JarSource &jar, const CancelCheck &isCancelled)
{
    const QString mavenExecutable = QStandardPaths::findExecutable(u"mvn"_s);
    if (mavenExecutable.isEmpty())
        return fail(Text::tr("Maven is not installed on this computer"), jar.name);
    // Maven runs in an empty folder so that it finds no pom.xml.
    const QTemporaryDir downloadFolder;
    if (!downloadFolder.isValid())
        return fail(downloadFolder.errorString(), QDir::tempPath());
    QProcess maven;
    maven.setWorkingDirectory(downloadFolder.path());
    maven.setProcessChannelMode(QProcess::MergedChannels);
    maven.start(mavenExecutable,
                {u"-B"_s, u"-q"_s, u"dependency:copy"_s, u"-Dartifact="_s + jar.mavenCoordinates,
                 u"-DoutputDirectory="_s + downloadFolder.path()});
    waitForExitOrCancel(maven, isCancelled);
    if (maven.exitStatus() == QProcess::NormalExit && maven.exitCode() == 0)
        return readVerifiedJar(jar, downloadFolder.filePath(jar.name));
    return fail(Text::tr("Maven failed. To see why, run: %1")
                    .arg(u"mvn dependency:get -Dartifact="_s + jar.mavenCoordinates),
                jar.name);
}

} // namespace

QList<JarSource> missingJars(const ClusterPlan &plan, const PackSurveys &packs)
{
    QList<PackSurvey> packSurveys = packs.homes.values();
    const auto startsFromExistingInstallation = [&packs](const NodePlan &node) {
        return packs.homes.contains(node.snapshotOrHomePath()) || !node.templateNodeId.isEmpty();
    };
    if (packs.source &&
        (packSurveys.isEmpty() || !std::ranges::all_of(plan.nodes, startsFromExistingInstallation)))
        packSurveys.append(*packs.source);
    const auto isMissingFromAnyPack = [&packSurveys](const auto &lacksJar) {
        return packSurveys.isEmpty() || std::ranges::any_of(packSurveys, lacksJar);
    };
    QList<JarSource> jars;
    for (const DatabaseConnection &connection : connectionsWithoutDriver(plan)) {
        if (isMissingFromAnyPack([&](const PackSurvey &pack) {
                return !pack.driverJarByDatabaseType.contains(connection.type->name);
            }))
            jars.append(connection.type->recommendedDriver);
    }
    if (plan.deploymentSync.kind != SyncKind::Svn)
        return jars;
    const QStringList &svnClientJars = plan.deploymentSync.clientJars;
    for (const JarSource &jar : missingSvnJars(svnClientJars)) {
        if (isMissingFromAnyPack([&](const PackSurvey &pack) {
                return jarFileNames(missingSvnJars(svnClientJars + pack.installedJarNames))
                    .contains(jar.name);
            }))
            jars.append(jar);
    }
    return jars;
}

JarSource jarForManualDownload(const JarSource &jar)
{
    return jar.page.isEmpty() ? kSvnKit : jar;
}

Result<QString> downloadJar(const JarSource &jar, const CancelCheck &isCancelled)
{
    QString path = jarDownloadFolder() + u'/' + jar.name;
    if (readVerifiedJar(jar, path))
        return path;
    return downloadWithMaven(jar, isCancelled)
        .and_then([&path](const QByteArray &bytes) {
            QDir().mkpath(jarDownloadFolder());
            return writeFile(path, bytes, kPublicFileMode);
        })
        .map([&path] { return path; });
}

void addJarToPlan(ClusterPlan &plan, const QString &path)
{
    const DatabaseType *type = databaseTypeOfJar(identifyJarByFileName(path).name());
    if (type == nullptr)
        return plan.deploymentSync.clientJars.append(path);
    for (DatabaseConnection &connection : plan.connections) {
        if (connection.type->name == type->name && connection.driverJar.isEmpty() &&
            unsupportedJdbcScheme(plan, connection).isEmpty()) {
            connection.driverJar = path;
            connection.driverClass = type->driverClassNames.front();
        }
    }
}

} // namespace das
