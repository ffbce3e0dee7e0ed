#include "export/zipcopy.h"

#include "export/zipentries.h"
#include "export/zipsplice.h"
#include "support/fileio.h"
#include "support/posixfile.h"
#include "support/text.h"

#include <QFile>

#include <utility>

namespace das {

namespace {

constexpr qsizetype kCheckedPiece = 1024LL * 1024;

/// libzip asks at every step whether to give up.
int isUnwanted(zip_t * /*archive*/, void *isCancelled)
{
    return (*static_cast<const CancelCheck *>(isCancelled))() ? 1 : 0;
}

/// For an odd zip: libzip changes a copy of it, for which it writes every byte once more.
Result<> changeCopy(const QString &path, const ZipIndex &index, const QList<BundleFile> &files,
                    CancelCheck isCancelled)
{
    ZipArchive archive(zip_open(QFile::encodeName(path).constData(), 0, nullptr));
    if (!archive)
        return systemFailure(Text::tr("cannot be written"), path, errno);
    for (const BundleFile &file : files) {
        const auto found = index.entries.constFind(file.path);
        Result<> put = found == index.entries.constEnd()
                           ? addToZip(archive.get(), index.root + file.path, file)
                           : replaceInZip(archive.get(), *found, file);
        if (!put)
            return put;
    }
    zip_register_cancel_callback_with_state(archive.get(), isUnwanted, nullptr, &isCancelled);
    if (zip_close(archive.get()) != 0) // this is what writes
        return fail(Text::tr("cannot be written: %1").arg(reasonOf(zip_get_error(archive.get()))),
                    path);
    static_cast<void>(archive.release()); // closing it freed it
    return {};
}

} // namespace

Result<QString> topFolderOf(const QString &zip)
{
    const Result<ZipArchive> archive = openZip(zip);
    if (!archive)
        return tl::unexpected(archive.error());
    return indexOf(archive->get(), zip).map([](const ZipIndex &index) {
        return index.root.chopped(index.root.isEmpty() ? 0 : 1);
    });
}

Result<> checkZip(const QString &zip, const CancelCheck &isCancelled)
{
    const Result<ZipArchive> opened = openZip(zip);
    if (!opened)
        return tl::unexpected(opened.error());
    zip_t *archive = opened->get();
    QByteArray piece(kCheckedPiece, Qt::Uninitialized);
    const zip_int64_t count = zip_get_num_entries(archive, 0);
    for (zip_uint64_t index = 0; std::cmp_less(index, count); ++index) {
        const ZipFile file(zip_fopen_index(archive, index, 0));
        zip_int64_t got = file ? 1 : -1;
        while (got > 0 && !isCancelled())
            got = zip_fread(file.get(), piece.data(), kCheckedPiece); // compares at the end
        if (got < 0)
            return fail(
                Text::tr("\"%1\" is damaged: %2; download the pack again")
                    .arg(QString::fromUtf8(zip_get_name(archive, index, 0)),
                         reasonOf(file ? zip_file_get_error(file.get()) : zip_get_error(archive))),
                zip);
    }
    return {};
}

Result<> copyZip(const QString &zip, const Zip &bundle, const QString &path,
                 const CancelCheck &isCancelled)
{
    const Result<ZipArchive> archive = openZip(zip);
    if (!archive)
        return tl::unexpected(archive.error());
    const Result<ZipIndex> index = indexOf(archive->get(), zip);
    if (!index)
        return tl::unexpected(index.error());
    const Result<bool> isSpliced = spliceZip(zip, *index, bundle, path, isCancelled);
    if (!isSpliced || *isSpliced)
        return isSpliced.map([](bool /*is*/) {});
    // The copy holds no password before it is closed to others; libzip keeps its mode.
    if (QFile pack(zip); !pack.copy(path))
        return fail(Text::tr("cannot be written: %1").arg(pack.errorString()), path);
    const Result<> changed = QFile::setPermissions(path, kPrivateFile)
                                 ? changeCopy(path, *index, bundle.files, isCancelled)
                                 : systemFailure(Text::tr("cannot be written"), path, errno);
    if (!changed)
        QFile::remove(path);
    return changed;
}

} // namespace das
