#include "setup/output/zipwriter.h"

#include "setup/output/zipentries.h"

namespace das {

namespace {

/// The deflate level for bundles. Level 9 would take up to four times as long, and save only 10 %
/// of the size.
constexpr zip_uint32_t kFastCompressionLevel = 3;

Result<QByteArray> readZipSource(zip_source_t *target)
{
    zip_stat_t status;
    zip_stat_init(&status);
    if (zip_source_stat(target, &status) != 0 || zip_source_open(target) != 0)
        return zipFailure(zip_source_error(target));
    QByteArray bytes(static_cast<qsizetype>(status.size), Qt::Uninitialized);
    const zip_int64_t bytesRead = zip_source_read(target, bytes.data(), status.size);
    zip_source_close(target);
    if (bytesRead != static_cast<zip_int64_t>(status.size))
        return zipFailure(zip_source_error(target));
    return bytes;
}

} // namespace

Result<QByteArray> createZipInMemory(const QList<BundleFile> &files)
{
    zip_error_t error;
    zip_error_init(&error);
    const ZipSource target(zip_source_buffer_create(nullptr, 0, 0, &error));
    if (!target)
        return zipFailure(&error);
    ZipArchive archive(zip_open_from_source(target.get(), ZIP_TRUNCATE, &error));
    if (!archive)
        return zipFailure(&error);
    zip_source_keep(target.get()); // Keep the buffer, to read the zip from it after closing.
    for (const BundleFile &file : files) {
        if (const Result<> added = addToZip(archive.get(), file.path, file, kFastCompressionLevel);
            !added)
            return tl::unexpected(added.error());
    }
    if (zip_close(archive.get()) != 0)
        return zipFailure(zip_get_error(archive.get()));
    static_cast<void>(archive.release()); // zip_close() has freed the archive.
    return readZipSource(target.get());
}

} // namespace das
