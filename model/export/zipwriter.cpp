#include "export/zipwriter.h"

#include "export/zipentries.h"

#include <algorithm>

namespace das {

namespace {

constexpr zip_uint32_t kLevel = 3; // the best takes up to four times as long for 10 % less

Result<QByteArray> bytesOf(zip_source_t *target)
{
    zip_stat_t status;
    zip_stat_init(&status);
    if (zip_source_stat(target, &status) != 0 || zip_source_open(target) != 0)
        return failInZip(zip_source_error(target));
    QByteArray bytes(static_cast<qsizetype>(status.size), Qt::Uninitialized);
    const zip_int64_t got = zip_source_read(target, bytes.data(), status.size);
    zip_source_close(target);
    if (got != static_cast<zip_int64_t>(status.size))
        return failInZip(zip_source_error(target));
    return bytes;
}

/// Nothing where there are no bytes.
Result<ZipArchive> reopened(const QByteArray &bytes, zip_error_t *error)
{
    if (bytes.isEmpty())
        return ZipArchive();
    ZipSource source(zip_source_buffer_create(bytes.constData(),
                                              static_cast<zip_uint64_t>(bytes.size()), 0, error));
    ZipArchive archive(source ? zip_open_from_source(source.get(), ZIP_RDONLY, error) : nullptr);
    if (!archive)
        return failInZip(error);
    static_cast<void>(source.release()); // the archive owns it now
    return archive;
}

/// The compressed bytes of the same file in `last`, which is open as `from`; nullptr if it has
/// none, and for an empty file, which libzip 1.10 and later copy in another form than they write.
ZipSource compressedIn(const Zip &last, zip_t *from, const BundleFile &file, zip_t *archive)
{
    const auto found = std::ranges::find(last.files, file.path, &BundleFile::path);
    if (file.bytes.isEmpty() || found == last.files.end() || found->bytes != file.bytes)
        return nullptr;
    const auto index = static_cast<zip_uint64_t>(found - last.files.begin());
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations" // another name from libzip 1.10 on
    return ZipSource(zip_source_zip(archive, from, index, 0, 0, -1));
#pragma GCC diagnostic pop
}

} // namespace

Result<Zip> zipOf(const QList<BundleFile> &files, const Zip &last)
{
    zip_error_t error;
    zip_error_init(&error);
    const Result<ZipArchive> from =
        reopened(last.bytes, &error); // read until the new one is closed
    if (!from)
        return tl::unexpected(from.error());
    const ZipSource target(zip_source_buffer_create(nullptr, 0, 0, &error));
    if (!target)
        return failInZip(&error);
    ZipArchive archive(zip_open_from_source(target.get(), ZIP_TRUNCATE, &error));
    if (!archive)
        return failInZip(&error);
    zip_source_keep(target.get()); // one reference for the archive, one for reading it back
    for (const BundleFile &file : files) {
        if (const Result<> added = addToZip(archive.get(), file.path, file, kLevel,
                                            compressedIn(last, from->get(), file, archive.get()));
            !added)
            return tl::unexpected(added.error());
    }
    if (zip_close(archive.get()) != 0)
        return failInZip(zip_get_error(archive.get()));
    static_cast<void>(archive.release()); // closing it freed it
    return bytesOf(target.get()).map([&files](const QByteArray &bytes) {
        return Zip{files, bytes};
    });
}

} // namespace das
