#include "base/pack/unpack.h"

#include "base/pack/logging.h"
#include "base/pack/ziparchive.h"
#include "base/support/text.h"

#include <QDir>
#include <QFileInfo>
#include <QTemporaryDir>

#include <sys/stat.h>

#include <cerrno>
#include <cstdio>
#include <utility>

namespace das {

namespace {

/// Extracts one zip entry into the new file `path`. The entry is streamed, because a product pack
/// can contain jars that are too large for PackSource::read().
Result<> unpackFile(zip_t *archive, zip_uint64_t index, const QString &zip, const QString &path)
{
    const ZipFile entry(zip_fopen_index(archive, index, 0));
    if (!entry)
        return damagedPackError(zip_get_error(archive), zip);
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly | QIODevice::NewOnly | QIODevice::Unbuffered))
        return fail(file.errorString(), path);
    QByteArray buffer(qsizetype(64) * 1024, Qt::Uninitialized);
    while (const zip_int64_t size =
               zip_fread(entry.get(), buffer.data(), zip_uint64_t(buffer.size()))) {
        if (size < 0)
            return damagedPackError(zip_file_get_error(entry.get()), zip);
        if (file.write(buffer.constData(), size) != size)
            return fail(file.errorString(), path);
    }
    const unsigned permissions = unixModeOfEntry(archive, index) & 0755U;
    if (permissions != 0 && ::fchmod(file.handle(), permissions | S_IRUSR | S_IWUSR) != 0)
        return fail(qt_error_string(errno), path);
    return {};
}

Result<> unpackEntries(zip_t *archive, const QString &zip, const QString &root,
                       const QString &folder, const CancelCheck &isCancelled)
{
    const zip_int64_t count = zip_get_num_entries(archive, 0);
    for (zip_uint64_t index = 0; std::cmp_less(index, count); ++index) {
        if (isCancelled && isCancelled())
            return fail(Text::tr("Unpacking was cancelled"), zip);
        const QString name = nameOfEntry(archive, index);
        if (!name.startsWith(root))
            continue;
        const QString path = folder + u'/' + name.sliced(root.size());
        if (const QString parent = path.section(u'/', 0, -2); !QDir().mkpath(parent))
            return fail(Text::tr("cannot be created"), parent);
        if (path.endsWith(u'/'))
            continue;
        if (S_ISLNK(unixModeOfEntry(archive, index)))
            return fail(Text::tr("is not a regular file; download the product pack again"),
                        zip + u'/' + name);
        if (const Result<> unpackResult = unpackFile(archive, index, zip, path); !unpackResult)
            return unpackResult;
    }
    return {};
}

} // namespace

Result<> unpackPack(const QString &zip, const QString &folder, const CancelCheck &isCancelled)
{
    const Result<ZipArchive> archive = openZip(zip);
    if (!archive)
        return std::unexpected(archive.error());
    // buildZipIndex() also rejects entry names that would lead out of the destination folder.
    const Result<ZipIndex> index = buildZipIndex(archive->get(), zip);
    if (!index)
        return std::unexpected(index.error());
    const QString parent = QFileInfo(QDir::cleanPath(folder)).absolutePath();
    QDir().mkpath(parent);
    const QTemporaryDir stagingFolder(parent + u"/.das-setup-unpack-XXXXXX"_s);
    if (!stagingFolder.isValid())
        return fail(stagingFolder.errorString(), parent);
    const QString temporaryPackPath = stagingFolder.filePath(u"pack"_s);
    const LoggedTask task(lcPack(), u"unpack %1 into %2"_s.arg(zip, folder));
    return task.logged(
        unpackEntries(archive->get(), zip, index->root, temporaryPackPath, isCancelled)
            .and_then([&]() -> Result<> {
                if (std::rename(QFile::encodeName(temporaryPackPath).constData(),
                                QFile::encodeName(folder).constData()) != 0)
                    return fail(qt_error_string(errno), folder);
                return {};
            }));
}

} // namespace das
