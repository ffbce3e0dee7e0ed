#include "base/pack/jars.h"

#include "base/pack/jardownloads.h"
#include "base/pack/ziparchive.h"
#include "base/pack/zippack.h"
#include "base/plan/clusterplan.h"

#include <QDir>
#include <QDirIterator>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>
#include <QStandardPaths>

#include <algorithm>
#include <array>

namespace das {

namespace {

/// Recognizes a kind of jar by its file name or its OSGi bundle name.
struct JarNamePattern {
    QLatin1StringView fileNameSubstring;
    QLatin1StringView bundleNamePrefix; ///< The prefix of the manifest's Bundle-SymbolicName.
    JarKind kind;
};

constexpr std::array kJarNamePatterns{
    JarNamePattern{"mysql-connector"_L1, "com.mysql."_L1, JarKind::ConnectorJ},
    JarNamePattern{"mariadb"_L1, "org.mariadb."_L1, JarKind::MariaDbDriver},
    JarNamePattern{"svnkit"_L1, "svnkit"_L1, JarKind::SvnKit},
    JarNamePattern{"trilead"_L1, "trilead"_L1, JarKind::Trilead},
};

/// Returns the value of `key` in the main section of a jar manifest, up to the first ";".
/// Continuation lines, which start with a space, are joined first.
QString manifestValue(const QByteArray &manifest, const char *key)
{
    const QString text = QString::fromUtf8(manifest)
                             .replace("\r\n"_L1, "\n"_L1)
                             .replace("\n "_L1, QString())
                             .section(u"\n\n"_s, 0, 0);
    for (const QString &line : text.split(u'\n')) {
        if (line.section(u':', 0, 0).compare(QLatin1StringView(key), Qt::CaseInsensitive) == 0)
            return line.section(u':', 1).section(u';', 0, 0).trimmed();
    }
    return {};
}

/// Orders the jars found on this computer by preference. The members are compared in order, and the
/// jar with the lowest key is preferred.
struct JarSortKey {
    JarKind kind;
    /// True if the jar is MySQL Connector/J in version 8 or later, or in an unknown version. Such
    /// jars sort last, because the oldest products need Java 7, on which version 5.1 runs.
    bool isConnectorJ8OrLater = false;
    bool lacksOsgiManifest = false; ///< True if the jar is not an OSGi bundle.

    auto operator<=>(const JarSortKey &) const = default;
};

JarSortKey jarSortKey(const JarInfo &jar)
{
    return {.kind = jar.kind,
            .isConnectorJ8OrLater = jar.kind == JarKind::ConnectorJ && !jar.isConnectorJBefore8(),
            .lacksOsgiManifest = !jar.isOsgiBundle};
}

/// Returns the paths of the JDBC drivers and SVN client libraries found on this computer, for
/// example in the download folders, in /usr/share/java or next to the product pack.
QStringList findLocalJars(const JarSearchPaths &searchPaths)
{
    QStringList folders{jarDownloadFolder(), u"/usr/share/java"_s,
                        QStandardPaths::writableLocation(QStandardPaths::DownloadLocation)};
    if (!searchPaths.productPackPath.isEmpty())
        folders.prepend(QFileInfo(searchPaths.productPackPath).absolutePath());
    for (const QString &home : searchPaths.installationFolders) {
        if (home.isEmpty())
            continue;
        for (const char *folder :
             {"repository/components/lib", "repository/components/dropins", "lib", "dropins"})
            folders.append(home + u'/' + QLatin1StringView(folder));
    }
    QStringList paths;
    const auto addPathIfUsableJar = [&paths](const QString &path) {
        const JarInfo jar = identifyJarByFileName(path);
        const DatabaseType *type = databaseTypeOfJar(jar.name());
        // Some jars, such as the PostgreSQL driver, are accepted only in the exact version that
        // DAS Setup downloads, because other versions may need a newer Java.
        const bool isRecommendedVersion =
            (type != nullptr && jar.name() == type->recommendedDriver.name) ||
            std::ranges::contains(kSvnKitMavenJars, jar.name(), &JarDownloadInfo::name);
        if ((jar.kind != JarKind::Other || isRecommendedVersion) && !paths.contains(path))
            paths.append(path);
    };
    for (const QString &folder : std::as_const(folders)) {
        for (const QFileInfo &file : QDir(folder).entryInfoList({u"*.jar"_s}, QDir::Files))
            addPathIfUsableJar(file.absoluteFilePath());
    }
    for (const char *mavenGroupPath : {"mysql", "com/mysql", "com/trilead"}) {
        QDirIterator files(QDir::homePath() + u"/.m2/repository/"_s +
                               QLatin1StringView(mavenGroupPath),
                           {u"*.jar"_s}, QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext())
            addPathIfUsableJar(files.next());
    }
    return paths;
}

} // namespace

QString jarNameWithoutVersion(const QString &path)
{
    static const QRegularExpression version(u"([-_][0-9].*|\\.jar)\\z"_s);
    return path.section(u'/', -1).remove(version);
}

QList<JarDownloadInfo> missingSvnJars(const QStringList &jars)
{
    QList<JarDownloadInfo> missingSvnLibraries;
    if (std::ranges::none_of(jars, isSvnKitBundle))
        missingSvnLibraries = {kSvnKitMavenJars.begin(), kSvnKitMavenJars.end()};
    missingSvnLibraries.removeIf([&](const JarDownloadInfo &svnKitJar) {
        return std::ranges::contains(jars, jarNameWithoutVersion(svnKitJar.name),
                                     jarNameWithoutVersion);
    });
    if (std::ranges::none_of(jars, [](const QString &jar) {
            return identifyJarByFileName(jar).kind == JarKind::Trilead;
        }))
        missingSvnLibraries.append(kTrileadSshJar);
    return missingSvnLibraries;
}

QStringList jarFileNames(const QList<JarDownloadInfo> &jars)
{
    QStringList names;
    for (const JarDownloadInfo &jar : jars)
        names.append(jar.name);
    return names;
}

QString JarInfo::name() const
{
    return path.section(u'/', -1).section(u'\\', -1);
}

bool JarInfo::ignoresSslMode() const
{
    if (version.isNull())
        return false;
    return (kind == JarKind::ConnectorJ && version < QVersionNumber(8, 0, 13)) ||
           (kind == JarKind::MariaDbDriver && version.majorVersion() < 3);
}

JarInfo identifyJarByFileName(const QString &path)
{
    JarInfo jar{path, JarKind::Other, {}};
    const QString name = jar.name().toLower().replace(u'_', u'-');
    for (const JarNamePattern &namePattern : kJarNamePatterns) {
        if (name.contains(namePattern.fileNameSubstring))
            jar.kind = namePattern.kind;
    }
    static const QRegularExpression version(u"-(\\d{1,4}(?:\\.\\d{1,4})+)"_s);
    jar.version = QVersionNumber::fromString(version.match(name).captured(1));
    return jar;
}

JarInfo identifyJar(const QString &path)
{
    JarInfo jar = identifyJarByFileName(path);
    if (path.isEmpty())
        return jar;
    const auto manifest = openZipPack(path).and_then([](const std::unique_ptr<PackSource> &pack) {
        return pack->read(u"META-INF/MANIFEST.MF"_s);
    });
    jar.isDamaged = !manifest && QFileInfo::exists(path) && !openZip(path);
    if (!manifest || !*manifest)
        return jar;
    jar.wasManifestRead = true;
    const QString symbolicName = manifestValue((*manifest)->bytes, "Bundle-SymbolicName");
    jar.isOsgiBundle = !symbolicName.isEmpty();
    for (const JarNamePattern &namePattern : kJarNamePatterns) {
        if (symbolicName.startsWith(namePattern.bundleNamePrefix))
            jar.kind = namePattern.kind;
    }
    const auto version =
        QVersionNumber::fromString(manifestValue((*manifest)->bytes, "Bundle-Version"));
    if (!version.isNull())
        jar.version = version;
    return jar;
}

QStringList jarPathsInPlan(const ClusterPlan &plan)
{
    QStringList jars = plan.deploymentSync.clientJars;
    for (const DatabaseConnection &connection : plan.connections)
        jars.append(connection.driverJar);
    return jars;
}

JarInventory scanForJars(const JarSearchPaths &searchPaths)
{
    JarInventory inventory;
    for (auto jar = searchPaths.localPathByPlanPath.cbegin();
         jar != searchPaths.localPathByPlanPath.cend(); ++jar)
        inventory.jarInfoByPathInPlan.insert(jar.key(), identifyJar(*jar));
    const QList<JarInfo> planned = inventory.jarInfoByPathInPlan.values();
    QSet<std::pair<QString, qint64>> found; // Each node's folder has a copy of the same jars.
    for (const QString &path : findLocalJars(searchPaths)) {
        const QFileInfo file(path);
        if (found.contains({file.fileName(), file.size()}))
            continue;
        const auto known = std::ranges::find(planned, path, &JarInfo::path);
        const JarInfo jar = known == planned.end() ? identifyJar(path) : *known;
        if (!jar.wasManifestRead)
            continue;
        inventory.discoveredJars.append(jar);
        found.insert({file.fileName(), file.size()});
    }
    std::ranges::stable_sort(
        inventory.discoveredJars, [](const JarInfo &left, const JarInfo &right) {
            return jarSortKey(left) == jarSortKey(right) ? right.version < left.version
                                                         : jarSortKey(left) < jarSortKey(right);
        });
    inventory.downloadedNames = downloadedJarNames();
    return inventory;
}

} // namespace das
