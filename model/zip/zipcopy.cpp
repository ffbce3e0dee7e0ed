#include "zip/zipcopy.h"

#include "support/text.h"
#include "zip/zipentries.h"
#include "zip/zipredirect.h"
#include "zip/zipsplice.h"

#include <QFile>
#include <QScopeGuard>

#include <utility>

namespace das {

namespace {

constexpr qsizetype kCheckedPiece = 1024LL * 1024;

/// The system's reason, where it was the system that failed; else libzip's.
QString whyFailed(const ZipRedirect &redirect, zip_error_t *error)
{
    return redirect.reason().isEmpty() ? reasonOf(error) : redirect.reason();
}

/// libzip asks at every step whether to give up.
int isUnwanted(zip_t * /*archive*/, void *isCancelled)
{
    return (*static_cast<const CancelCheck *>(isCancelled))() ? 1 : 0;
}

Result<> writeInto(ZipRedirect &redirect, const QString &zip, const QList<BundleFile> &files,
                   const QString &path, CancelCheck isCancelled)
{
    zip_error_t opening;
    zip_error_init(&opening);
    const auto tidy = qScopeGuard([&opening] { zip_error_fini(&opening); }); // it keeps its text
    ZipSource source = redirect.source(&opening);
    ZipArchive archive(source ? zip_open_from_source(source.get(), 0, &opening) : nullptr);
    if (!archive)
        return fail(Text::tr("cannot be opened as a zip: %1").arg(whyFailed(redirect, &opening)),
                    zip);
    static_cast<void>(source.release()); // the archive owns it now
    const Result<ZipIndex> index = indexOf(archive.get(), zip);
    if (!index)
        return tl::unexpected(index.error());
    for (const BundleFile &file : files) {
        const auto found = index->entries.constFind(file.path);
        Result<> put = found == index->entries.constEnd()
                           ? addToZip(archive.get(), index->root + file.path, file)
                           : replaceInZip(archive.get(), *found, file);
        if (!put)
            return put;
    }
    zip_register_cancel_callback_with_state(archive.get(), isUnwanted, nullptr, &isCancelled);
    if (zip_close(archive.get()) != 0) // this is what writes
        return fail(Text::tr("cannot be written: %1")
                        .arg(whyFailed(redirect, zip_get_error(archive.get()))),
                    path);
    static_cast<void>(archive.release()); // closing it freed it
    return {};
}

/// Through libzip, which reads and writes every byte.
Result<> copyWithCare(const QString &zip, const QList<BundleFile> &files, const QString &path,
                      const CancelCheck &isCancelled)
{
    ZipRedirect redirect;
    if (Result<> opened = redirect.open(zip, path); !opened)
        return opened;
    Result<> written = writeInto(redirect, zip, files, path, isCancelled);
    if (!written)
        QFile::remove(path);
    return written;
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
    if (!isSpliced)
        return tl::unexpected(isSpliced.error());
    return *isSpliced ? Result<>() : copyWithCare(zip, bundle.files, path, isCancelled);
}

} // namespace das
