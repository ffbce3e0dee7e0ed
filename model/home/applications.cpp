#include "home/applications.h"

#include "pack/snapshot.h"
#include "support/literals.h"
#include "support/sha256.h"

#include <QDir>
#include <QDirIterator>

namespace das {

namespace {

/// Returns the paths of the files that stand for the applications in the folder `kind`.
QStringList applicationFilesIn(const QDir &kind)
{
    QStringList files;
    if (kind.dirName() == "webapps"_L1) {
        for (const QString &name : kind.entryList({u"*.war"_s}, QDir::Files))
            files.append(kind.filePath(name));
    } else if (kind.dirName() == "jaggeryapps"_L1) {
        for (const QString &name : kind.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            if (kind.exists(name + u"/jaggery.conf"_s))
                files.append(kind.filePath(name + u"/jaggery.conf"_s));
        }
    } else if (kind.dirName() != "userstores"_L1) { // User stores count as settings.
        for (QDirIterator file(kind.path(), QDir::Files | QDir::NoSymLinks,
                               QDirIterator::Subdirectories);
             file.hasNext();)
            files.append(file.next());
    }
    return files;
}

} // namespace

QString applicationFolder(const ProductProfile &profile)
{
    const QString server = profile.analyticsFolder();
    return (server.isEmpty() ? server : server + u'/') + u"repository/deployment/server"_s;
}

bool isWebApplication(const ProductProfile &profile, const QString &path)
{
    const QString folder = applicationFolder(profile);
    return path.startsWith(folder + u"/webapps/"_s) || path.startsWith(folder + u"/jaggeryapps/"_s);
}

std::optional<Applications> readApplications(const PackSource &home, const ProductProfile &profile)
{
    if (const auto *snapshot = dynamic_cast<const Snapshot *>(&home))
        return snapshot->applications;
    const QDir root(home.describe({}));
    if (!root.exists())
        return std::nullopt;
    const QDir folder(root.filePath(applicationFolder(profile)));
    Applications applications;
    for (const QString &kind : folder.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        for (const QString &file : applicationFilesIn(folder.filePath(kind))) {
            const QString path = root.relativeFilePath(file);
            const std::optional<PackFile> content = isWebApplication(profile, path)
                                                        ? std::nullopt
                                                        : home.read(path).value_or(std::nullopt);
            applications.insert(path, content ? sha256Of(content->bytes).toLatin1() : QByteArray());
        }
    }
    return applications;
}

} // namespace das
