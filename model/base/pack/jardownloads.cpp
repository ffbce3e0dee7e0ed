#include "base/pack/jardownloads.h"

#include "base/pack/drivers.h"
#include "base/plan/databaseservers.h"
#include "base/plan/urloptions.h"
#include "base/support/fileio.h"
#include "base/support/oneline.h"
#include "base/support/processcalls.h"
#include "base/support/sha256.h"
#include "base/support/text.h"

#include <QDir>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <algorithm>
#include <functional>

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

/// Runs Maven to download `jars` into `folder`. Returns Maven's own reason if it has failed, which
/// may be after some of the jars, or else an empty string. Fails if Maven is not installed, if the
/// folder cannot be written, or if `progress` has cancelled the download.
Result<QString> runMaven(const QList<JarDownloadInfo> &jars, const QTemporaryDir &folder,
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
        return std::unexpected(writeResult.error());
    // Disable Java's optimizing compiler, which costs more time than it saves in a short Maven run.
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"MAVEN_OPTS"_s,
                       u"-XX:TieredStopAtLevel=1 "_s + environment.value(u"MAVEN_OPTS"_s));
    // Maven prints "Configured Artifact:" when it starts on a jar. All earlier jars have then been
    // downloaded.
    int begunCount = 0;
    const ProcessCall call{.program = mavenExecutable,
                           .arguments = {u"-B"_s, u"dependency:copy"_s},
                           .environment = environment,
                           .mergesErrors = true,
                           .isDisposable = true,
                           .workingDirectory = folder.path(),
                           .onOutputLine = [&begunCount](const QByteArray &line) {
                               begunCount += line.contains("Configured Artifact:") ? 1 : 0;
                           }};
    const ProcessCallResult maven =
        runProcessCall(call, [&] { return !progress(std::max(0, begunCount - 1)); });
    if (maven.hasSucceeded())
        return QString();
    if (maven.reason == ProcessCallResult::Reason::Cancelled)
        return fail(Text::tr("stopped; nothing was changed"));
    static const QRegularExpression errorLine(
        uR"(^\[(?:ERROR|WARNING)\] (.*[Cc]ould not .*?)(?: -> \[Help.*)?$)"_s,
        QRegularExpression::MultilineOption);
    const QString output = QString::fromLocal8Bit(maven.output).trimmed();
    const QString reason = errorLine.match(output).captured(1);
    return Text::tr("Maven has failed: %1")
        .arg(oneLine(reason.isEmpty()
                         ? output.mid(std::max<qsizetype>(0, output.indexOf("[ERROR]"_L1)))
                               .section(u'\n', 0, 0)
                         : reason));
}

/// Verifies the jar that Maven has put into `folder`, stores it in jarDownloadFolder() and returns
/// its path. `mavenResult` is the result of runMaven().
Result<QString> storeDownloadedJar(const JarDownloadInfo &jar, const QTemporaryDir &folder,
                                   const Result<QString> &mavenResult)
{
    if (!mavenResult) {
        const Error &error = mavenResult.error();
        return fail(error.message, error.file.isEmpty() ? QString(jar.name) : error.file);
    }
    const Result<QByteArray> bytes = readVerifiedJar(jar, folder.filePath(jar.name));
    if (!bytes && !mavenResult->isEmpty())
        return fail(*mavenResult, jar.name);
    if (!bytes)
        return std::unexpected(bytes.error());
    QDir().mkpath(jarDownloadFolder());
    return writeFile(downloadedJarPath(jar), *bytes, kPublicFileMode).transform([&jar] {
        return downloadedJarPath(jar);
    });
}

/// Returns the jars that `plan` uses and for which awaitsDownload() is true.
QStringList awaitedJarNames(ClusterPlan plan, const JarInventory &jars)
{
    if (plan.deploymentSync.kind != DeploymentSyncKind::Svn)
        plan.deploymentSync.clientJars.clear();
    QStringList names = jarPathsInPlan(plan);
    names.removeIf([&jars](const QString &path) { return !awaitsDownload(path, jars); });
    names.removeDuplicates();
    return names;
}

/// Returns true if `pack` has neither the download `name` nor, for a default driver, another one.
bool lacksNamedJar(const QString &name, const PackInspectionResult &pack)
{
    const DatabaseType *type = databaseTypeOfJar(name);
    if (type == nullptr)
        return !pack.installedJarNames.contains(name);
    return isSpareDriver(name) ? driversAmong(pack.driverPaths, *type).isEmpty()
                               : pack.driverPaths.filter(u'/' + name).isEmpty();
}

/// Gives the jars that `plan` names alone the paths of their downloads, if they are among `jars`.
/// Returns their names.
QStringList useNamedDownloads(ClusterPlan &plan, const JarInventory &jars)
{
    QStringList names = awaitedJarNames(plan, jars);
    names.removeIf([&jars](const QString &name) { return !jars.downloadedNames.contains(name); });
    const auto locate = [&names](QString &path) {
        if (names.contains(path))
            path = jarDownloadFolder() + u'/' + path;
    };
    for (DatabaseConnection &connection : plan.connections)
        locate(connection.driverJar);
    std::ranges::for_each(plan.deploymentSync.clientJars, locate);
    return names;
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

const JarDownloadInfo &driverToDownload(const DatabaseConnection &connection)
{
    const DatabaseType &type = *connection.type;
    if (const JarDownloadInfo *named = downloadNamed(connection.driverJar.section(u'/', -1));
        named != nullptr && databaseTypeOfJar(named->name) == &type)
        return *named;
    const bool needsVersion8 = connection.driverClass == type.driverClassNames.back() ||
                               !urlOption(connection.urlOptions, u"sslMode"_s).isEmpty();
    return isMySql(type) && needsVersion8 ? kConnectorJ8Jar : type.recommendedDriver;
}

void chooseConnectorJ8(ClusterPlan &plan)
{
    for (DatabaseConnection &connection : plan.connections) {
        const DatabaseType *type = requiredJdbcDriverType(plan, connection);
        if (type == nullptr || !isMySql(*type))
            continue;
        connection.driverJar = kConnectorJ8Jar.name;
        connection.driverClass = type->driverClassNames.back();
    }
}

bool awaitsDownload(const QString &path, const JarInventory &jars)
{
    return downloadNamed(path) != nullptr && !jars.jarInfoByPathInPlan.value(path).wasManifestRead;
}

QList<JarDownloadInfo> missingJars(const ClusterPlan &plan, const PackInspectionResults &packs)
{
    if (usesSamplePack(plan))
        return {};
    QList<const PackInspectionResult *> sources;
    for (const NodePlan &node : plan.nodes.isEmpty() ? QList<NodePlan>(1) : plan.nodes) {
        const PackInspectionResult *source = jarSourceOf(plan, node, packs);
        if (source != nullptr && !sources.contains(source))
            sources.append(source);
    }
    const auto isMissingFromAnyPack = [&sources](const auto &lacksJar) {
        return std::ranges::any_of(
            sources, [&lacksJar](const PackInspectionResult *source) { return lacksJar(*source); });
    };
    QList<JarDownloadInfo> jars;
    for (const DatabaseConnection &connection : connectionsWithoutDriver(plan)) {
        if (isMissingFromAnyPack([&](const PackInspectionResult &pack) {
                return loadedDrivers(plan, *connection.type, pack.driverPaths).isEmpty();
            }))
            jars.append(driverToDownload(connection));
    }
    for (const QString &name : awaitedJarNames(plan, packs.jars)) {
        if (sources.isEmpty() || isMissingFromAnyPack(std::bind_front(lacksNamedJar, name)))
            jars.append(*downloadNamed(name));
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

QString downloadAdvice(const JarDownloadInfo &jar)
{
    return Text::tr("To download %1 (%2), click Download on the Review page, or add "
                    "--fetch-jars when you deploy or create bundles")
        .arg(jar.name, jar.mavenCoordinates);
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
    const Result<QString> mavenResult =
        jarsToDownload.isEmpty() ? Result<QString>()
                                 : runMaven(jarsToDownload, folder, reportOverallProgress);
    const QStringList fileNamesToDownload = jarFileNames(jarsToDownload);
    QList<Result<QString>> paths;
    for (const JarDownloadInfo &jar : jars)
        paths.append(fileNamesToDownload.contains(jar.name)
                         ? storeDownloadedJar(jar, folder, mavenResult)
                         : Result<QString>(downloadedJarPath(jar)));
    return paths;
}

QStringList downloadedJarNames()
{
    QList<JarDownloadInfo> jars = downloadableJars();
    jars.removeIf([](const JarDownloadInfo &jar) { return !isJarDownloaded(jar); });
    return jarFileNames(jars);
}

QStringList useDownloadedJars(ClusterPlan &plan, PackInspectionResults packs)
{
    const QStringList downloadedNames = packs.jars.downloadedNames;
    if (downloadedNames.isEmpty())
        return {};
    const QStringList namedJars = useNamedDownloads(plan, packs.jars);
    // A jar is added even if an earlier deployment has installed it, because a bundle needs it.
    const auto isDownloaded = [&downloadedNames](const QString &path) {
        return std::ranges::any_of(downloadedNames, [&path](const QString &name) {
            return path.section(u'/', -1) == name || path.endsWith(generatedBundleName(name));
        });
    };
    packs.peers.clear();
    for (PackInspectionResult &home : packs.homes) {
        home.installedJarNames.removeIf(isDownloaded);
        home.driverPaths.removeIf(isDownloaded);
    }
    QList<JarDownloadInfo> jars = missingJars(plan, packs);
    jars.removeIf([&](const JarDownloadInfo &jar) {
        return conflictsWithDriverClass(plan, jar) || !downloadedNames.contains(jar.name);
    });
    for (const JarDownloadInfo &jar : std::as_const(jars))
        addJarToPlan(plan, downloadedJarPath(jar));
    return namedJars + jarFileNames(jars);
}

QStringList addDownloadedJars(ClusterPlan &plan, const QString &packPath)
{
    JarInventory jars;
    jars.downloadedNames = downloadedJarNames();
    const QStringList namedJars = useNamedDownloads(plan, jars);
    if (std::ranges::none_of(missingJars(plan, {}), [&jars](const JarDownloadInfo &jar) {
            return jars.downloadedNames.contains(jar.name);
        }))
        return namedJars;
    PackInspectionResults packs = inspectFilesOfPlan(plan, packPath);
    packs.jars = jars;
    return namedJars + useDownloadedJars(plan, packs);
}

void addJarToPlan(ClusterPlan &plan, const QString &path)
{
    const JarInfo jar = identifyJarByFileName(path);
    const DatabaseType *type = databaseTypeOfJar(jar.name());
    if (type == nullptr) {
        QStringList &jars = plan.deploymentSync.clientJars;
        const auto previous = std::ranges::find(
            jars, jar.name(), [](const QString &other) { return other.section(u'/', -1); });
        (previous == jars.end() ? jars.emplaceBack() : *previous) = path;
        return;
    }
    for (DatabaseConnection &connection : plan.connections) {
        const bool lacksJar =
            connection.driverJar.isEmpty() || awaitsDownload(connection.driverJar, {});
        if (requiredJdbcDriverType(plan, connection) == type && lacksJar) {
            connection.driverJar = path;
            connection.driverClass = type->driverClassNames[jar.isConnectorJ8OrLater() ? 1 : 0];
        }
    }
}

} // namespace das
