#include "base/pack/applications.h"

#include "base/pack/homeinmemory.h"
#include "base/support/literals.h"
#include "base/support/sha256.h"

#include <QDir>
#include <QDirIterator>

namespace das {

namespace {

/// Returns the paths of the deployed artifacts in a folder such as "eventstreams". A web
/// application is represented by one file: its .war file or its jaggery.conf.
QStringList listArtifactFiles(const QDir &artifactTypeFolder)
{
    // User stores are configuration, and each server writes its own metafiles
    // (facts: files, applications).
    static const QStringList foldersWithoutArtifacts{u"userstores"_s, u"artifactMetafiles"_s};
    QStringList files;
    if (artifactTypeFolder.dirName() == "webapps"_L1) {
        for (const QString &name : artifactTypeFolder.entryList({u"*.war"_s}, QDir::Files))
            files.append(artifactTypeFolder.filePath(name));
    } else if (artifactTypeFolder.dirName() == "jaggeryapps"_L1) {
        for (const QString &name :
             artifactTypeFolder.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            if (artifactTypeFolder.exists(name + u"/jaggery.conf"_s))
                files.append(artifactTypeFolder.filePath(name + u"/jaggery.conf"_s));
        }
    } else if (!foldersWithoutArtifacts.contains(artifactTypeFolder.dirName())) {
        for (QDirIterator file(artifactTypeFolder.path(), QDir::Files | QDir::NoSymLinks,
                               QDirIterator::Subdirectories);
             file.hasNext();)
            files.append(file.next());
    }
    return files;
}

} // namespace

QString artifactFolder(const ProductProfile &profile)
{
    const QString analyticsServerFolder = profile.analyticsFolder();
    return (analyticsServerFolder.isEmpty() ? analyticsServerFolder
                                            : analyticsServerFolder + u'/') +
           u"repository/deployment/server"_s;
}

bool isWebApplication(const ProductProfile &profile, const QString &path)
{
    const QString folder = artifactFolder(profile);
    return path.startsWith(folder + u"/webapps/"_s) || path.startsWith(folder + u"/jaggeryapps/"_s);
}

std::optional<ArtifactHashes> readArtifactHashes(const PackSource &home,
                                                 const ProductProfile &profile)
{
    if (const auto *sent = dynamic_cast<const HomeInMemory *>(&home))
        return sent->applications;
    const QDir root(home.describe({}));
    if (!root.exists())
        return std::nullopt;
    const QDir folder(root.filePath(artifactFolder(profile)));
    ArtifactHashes applications;
    for (const QString &artifactTypeFolder : folder.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        for (const QString &file : listArtifactFiles(folder.filePath(artifactTypeFolder))) {
            const QString path = root.relativeFilePath(file);
            const std::optional<PackFile> content = isWebApplication(profile, path)
                                                        ? std::nullopt
                                                        : home.read(path).value_or(std::nullopt);
            applications.insert(path, content ? sha256HexDigest(content->bytes).toLatin1()
                                              : QByteArray());
        }
    }
    return applications;
}

} // namespace das
