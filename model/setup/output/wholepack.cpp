#include "setup/output/wholepack.h"

#include "base/support/fileio.h"
#include "base/support/text.h"
#include "setup/output/zipcopy.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

#include <sys/stat.h>

namespace das {

namespace {

/// Returns a value that changes whenever the file is modified, or an empty array if stat() fails.
QByteArray modificationStamp(const QString &path)
{
    struct stat status {};
    if (::stat(QFile::encodeName(path).constData(), &status) != 0)
        return {};
    return u"%1 %2 %3 %4.%5"_s.arg(status.st_dev)
        .arg(status.st_ino)
        .arg(status.st_size)
        .arg(status.st_ctim.tv_sec)
        .arg(status.st_ctim.tv_nsec)
        .toLatin1();
}

} // namespace

Result<> checkPackIsNotFolder(const QString &source)
{
    if (!QFileInfo(source).isDir())
        return {};
    return fail(Text::tr("is a folder, but whole packs need a zip; set \"source\" to the zip from "
                         "WSO2, or create bundles of the changed files"),
                source);
}

Result<ProductPackZip> openProductPackZip(const QString &source)
{
    if (const Result<> usable = checkPackIsNotFolder(source); !usable)
        return tl::unexpected(usable.error());
    return findZipTopFolder(source).map([&](const QString &folder) {
        return ProductPackZip{source, folder, QFileInfo(source).size()};
    });
}

Result<> checkPackUnchanged(const ProductPackZip &pack,
                            const QHash<QString, QByteArray> &originalFiles)
{
    const Result<std::unique_ptr<PackSource>> source = openPack(pack.zip);
    if (!source)
        return tl::unexpected(source.error());
    for (auto file = originalFiles.cbegin(); file != originalFiles.cend(); ++file) {
        const Result<std::optional<PackFile>> found = (*source)->read(file.key());
        if (!found)
            return tl::unexpected(found.error());
        if (!*found || (*found)->bytes != file.value())
            return fail(Text::tr("was changed while it was read; try again"),
                        (*source)->describe(file.key()));
    }
    return {};
}

Result<> checkPackIntegrity(const ProductPackZip &pack, const CancelCheck &isCancelled)
{
    const QDir cacheFolder(QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) +
                           u"/das-setup"_s);
    const QString lastVerifiedZipStampFile = cacheFolder.filePath(u"sound-pack"_s);
    const QByteArray zipModificationStamp = modificationStamp(pack.zip);
    if (!zipModificationStamp.isEmpty() &&
        readRegularFile(lastVerifiedZipStampFile) == zipModificationStamp)
        return {};
    Result<> checkResult = verifyZipChecksums(pack.zip, isCancelled);
    // Remember that this zip passed the check. Errors are ignored, because they only cause the
    // check to be repeated next time.
    if (checkResult && !isCancelled() && cacheFolder.mkpath(u"."_s))
        static_cast<void>(
            writeFile(lastVerifiedZipStampFile, zipModificationStamp, kPublicFileMode));
    return checkResult;
}

} // namespace das
