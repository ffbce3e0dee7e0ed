#include "pack/jars.h"

#include "pack/zippack.h"
#include "plan/clusterplan.h"

#include <QDir>
#include <QDirIterator>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>
#include <array>
#include <tuple>

namespace das {

namespace {

/// Recognizes a kind of jar by its file name or its OSGi bundle name.
struct JarSignature {
    QLatin1StringView fileNamePart;
    QLatin1StringView bundleNamePrefix; ///< The prefix of the manifest's Bundle-SymbolicName.
    JarKind kind;
};

constexpr std::array kJarSignatures{
    JarSignature{"mysql-connector"_L1, "com.mysql."_L1, JarKind::ConnectorJ},
    JarSignature{"mariadb"_L1, "org.mariadb."_L1, JarKind::MariaDbDriver},
    JarSignature{"svnkit"_L1, "svnkit"_L1, JarKind::SvnKit},
    JarSignature{"trilead"_L1, "trilead"_L1, JarKind::Trilead},
};

/// Returns the value of `key` in the main section of a jar manifest, without its parameters.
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

/// The sort key for jars that were found. The members are compared in order; lower is preferred.
struct JarRank {
    JarKind kind;
    /// Connector/J 5.1 is preferred: it runs on Java 7, which the oldest products need, and it
    /// connects to every MySQL server.
    bool isNewConnectorJ = false;
    bool isPlainJar = false; ///< The jar is not an OSGi bundle.

    auto operator<=>(const JarRank &) const = default;
};

JarRank preferenceRank(const JarSurvey &jar)
{
    return {.kind = jar.kind,
            .isNewConnectorJ = jar.kind == JarKind::ConnectorJ && !jar.isOldConnectorJ(),
            .isPlainJar = !jar.isBundle};
}

/// Searches the usual folders for JDBC drivers and SVN client libraries, and returns their paths.
QStringList findLocalJars(const JarSearchPaths &searchPaths)
{
    QStringList folders{jarFolder(), u"/usr/share/java"_s,
                        QStandardPaths::writableLocation(QStandardPaths::DownloadLocation)};
    if (!searchPaths.source.isEmpty())
        folders.prepend(QFileInfo(searchPaths.source).absolutePath());
    for (const QString &home : searchPaths.homes) {
        if (home.isEmpty())
            continue;
        for (const char *folder :
             {"repository/components/lib", "repository/components/dropins", "lib", "dropins"})
            folders.append(home + u'/' + QLatin1StringView(folder));
    }
    QStringList paths;
    const auto addIfUsable = [&paths](const QString &path) {
        const JarSurvey jar = surveyJarName(path);
        const DatabaseType *type = databaseTypeOfJar(jar.name());
        // A jar that JarKind does not cover is accepted only in the exact version that DAS Setup
        // would download, because other versions may need a newer Java.
        const bool isRecommended = (type != nullptr && jar.name() == type->download.name) ||
                                   std::ranges::find(kSvnKitMavenJars, jar.name(),
                                                     &JarSource::name) != kSvnKitMavenJars.end();
        if ((jar.kind != JarKind::Other || isRecommended) && !paths.contains(path))
            paths.append(path);
    };
    for (const QString &folder : std::as_const(folders)) {
        for (const QFileInfo &file : QDir(folder).entryInfoList({u"*.jar"_s}, QDir::Files))
            addIfUsable(file.absoluteFilePath());
    }
    for (const char *group : {"mysql", "com/mysql", "com/trilead"}) {
        QDirIterator files(QDir::homePath() + u"/.m2/repository/"_s + QLatin1StringView(group),
                           {u"*.jar"_s}, QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext())
            addIfUsable(files.next());
    }
    return paths;
}

} // namespace

QList<JarSource> missingSvnJars(const QStringList &jars)
{
    const auto withoutVersion = [](const QString &path) {
        static const QRegularExpression version(u"([-_][0-9].*|\\.jar)\\z"_s);
        return path.section(u'/', -1).remove(version);
    };
    QList<JarSource> missing;
    if (std::ranges::none_of(jars, isSvnKitBundle))
        missing = {kSvnKitMavenJars.begin(), kSvnKitMavenJars.end()};
    missing.removeIf([&](const JarSource &part) {
        return std::ranges::find(jars, withoutVersion(part.name), withoutVersion) != jars.end();
    });
    if (std::ranges::none_of(
            jars, [](const QString &jar) { return surveyJarName(jar).kind == JarKind::Trilead; }))
        missing.append(kTrilead);
    return missing;
}

QStringList namesOf(const QList<JarSource> &jars)
{
    QStringList names;
    for (const JarSource &jar : jars)
        names.append(jar.name);
    return names;
}

QString jarFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
           u"/das-setup/jars"_s;
}

QString JarSurvey::name() const
{
    return path.section(u'/', -1).section(u'\\', -1);
}

JarSurvey surveyJarName(const QString &path)
{
    JarSurvey jar{path, JarKind::Other, {}};
    const QString name = jar.name().toLower();
    for (const JarSignature &signature : kJarSignatures) {
        if (name.contains(signature.fileNamePart))
            jar.kind = signature.kind;
    }
    static const QRegularExpression version(u"[-_](\\d{1,4}(?:\\.\\d{1,4})+)"_s);
    jar.version = QVersionNumber::fromString(version.match(name).captured(1));
    return jar;
}

JarSurvey surveyJar(const QString &path)
{
    JarSurvey jar = surveyJarName(path);
    if (path.isEmpty())
        return jar;
    const auto manifest = openZipPack(path).and_then([](const std::unique_ptr<PackSource> &pack) {
        return pack->read(u"META-INF/MANIFEST.MF"_s);
    });
    if (!manifest || !*manifest)
        return jar;
    jar.wasRead = true;
    const QString bundle = manifestValue((*manifest)->bytes, "Bundle-SymbolicName");
    jar.isBundle = !bundle.isEmpty();
    for (const JarSignature &signature : kJarSignatures) {
        if (bundle.startsWith(signature.bundleNamePrefix))
            jar.kind = signature.kind;
    }
    const auto version =
        QVersionNumber::fromString(manifestValue((*manifest)->bytes, "Bundle-Version"));
    if (!version.isNull())
        jar.version = version;
    return jar;
}

QStringList jarsOf(const ClusterPlan &plan)
{
    QStringList jars = plan.deploymentSync.clientJars;
    for (const DatabaseConnection &connection : plan.connections)
        jars.append(connection.driverJar);
    return jars;
}

JarSurveys surveyJars(const JarSearchPaths &searchPaths)
{
    JarSurveys surveys;
    for (auto jar = searchPaths.inPlan.cbegin(); jar != searchPaths.inPlan.cend(); ++jar)
        surveys.inPlan.insert(jar.key(), surveyJar(*jar));
    for (const QString &path : findLocalJars(searchPaths)) {
        const JarSurvey jar = surveyJar(path);
        if (jar.wasRead)
            surveys.discovered.append(jar);
    }
    std::ranges::stable_sort(surveys.discovered, [](const JarSurvey &left, const JarSurvey &right) {
        return preferenceRank(left) == preferenceRank(right)
                   ? right.version < left.version
                   : preferenceRank(left) < preferenceRank(right);
    });
    return surveys;
}

} // namespace das
