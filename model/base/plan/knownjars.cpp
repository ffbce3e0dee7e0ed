#include "base/plan/knownjars.h"

#include <QStandardPaths>

#include <algorithm>

namespace das {

const QList<JarDownloadInfo> &downloadableJars()
{
    static const QList<JarDownloadInfo> jars = [] {
        QList<JarDownloadInfo> all(kSvnKitMavenJars.begin(), kSvnKitMavenJars.end());
        all << kTrileadSshJar << kConnectorJ8Jar;
        for (const DatabaseType &type : databaseTypes())
            all.append(type.recommendedDriver);
        return all;
    }();
    return jars;
}

const JarDownloadInfo *downloadNamed(const QString &path)
{
    const auto jar = std::ranges::find(downloadableJars(), path, &JarDownloadInfo::name);
    return path.isEmpty() || jar == downloadableJars().end() ? nullptr : &*jar;
}

QString jarDownloadFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
           u"/das-setup/jars"_s;
}

bool isDownloadedJar(const QString &path)
{
    return downloadNamed(path) != nullptr || path.section(u'/', -3, -2) == "das-setup/jars"_L1;
}

} // namespace das
