#include "setup/output/wholepack.h"

#include "base/pack/packsource.h"
#include "base/pack/ziparchive.h"
#include "base/support/fileio.h"
#include "base/support/text.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

#include <sys/stat.h>

#include <utility>

namespace das {

namespace {

constexpr qsizetype kZipReadChunkBytes = 1024LL * 1024;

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

/// Reads every entry of the zip, and fails if a checksum is wrong. copyZipWithFiles() would copy a
/// damaged entry without noticing.
Result<> verifyZipChecksums(const QString &zip, const CancelCheck &isCancelled)
{
    const Result<ZipArchive> opened = openZip(zip);
    if (!opened)
        return tl::unexpected(opened.error());
    zip_t *archive = opened->get();
    QByteArray buffer(kZipReadChunkBytes, Qt::Uninitialized);
    const zip_int64_t count = zip_get_num_entries(archive, 0);
    for (zip_uint64_t index = 0; std::cmp_less(index, count); ++index) {
        const ZipFile file(zip_fopen_index(archive, index, 0));
        zip_int64_t bytesRead = file ? 1 : -1;
        // libzip verifies the checksum when it reaches the end of the entry.
        while (bytesRead > 0 && !isCancelled())
            bytesRead = zip_fread(file.get(), buffer.data(), kZipReadChunkBytes);
        if (bytesRead < 0)
            return fail(Text::tr("\"%1\" is damaged: %2; download the pack again")
                            .arg(QString::fromUtf8(zip_get_name(archive, index, 0)),
                                 zipErrorText(file ? zip_file_get_error(file.get())
                                                   : zip_get_error(archive))),
                        zip);
    }
    return {};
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
    const Result<ZipArchive> archive = openZip(source);
    if (!archive)
        return tl::unexpected(archive.error());
    return buildZipIndex(archive->get(), source).map([&](const ZipIndex &index) {
        const QString folder = index.root.chopped(index.root.isEmpty() ? 0 : 1);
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
