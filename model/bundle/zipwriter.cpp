#include "bundle/zipwriter.h"

#include "bundle/zipentries.h"

#include <algorithm>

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

/// Opens the zip in `bytes` for reading. Returns a null archive if `bytes` is empty.
Result<ZipArchive> openZipFromBytes(const QByteArray &bytes, zip_error_t *error)
{
    if (bytes.isEmpty())
        return ZipArchive();
    ZipSource source(zip_source_buffer_create(bytes.constData(),
                                              static_cast<zip_uint64_t>(bytes.size()), 0, error));
    ZipArchive archive(source ? zip_open_from_source(source.get(), ZIP_RDONLY, error) : nullptr);
    if (!archive)
        return zipFailure(error);
    static_cast<void>(source.release()); // The archive now owns the source.
    return archive;
}

/// Returns the compressed data of `file` from the previously written zip, to avoid compressing it
/// again. Returns nullptr if that zip has no identical file.
///
/// Also returns nullptr for an empty file. With libzip 1.10 and later, copying an empty entry gives
/// other bytes than adding it, which would make the zip irreproducible.
ZipSource reuseCompressedEntry(const InMemoryZip &previous, zip_t *previousArchive,
                               const BundleFile &file, zip_t *archive)
{
    const auto found = std::ranges::find(previous.files, file.path, &BundleFile::path);
    if (file.bytes.isEmpty() || found == previous.files.end() || found->bytes != file.bytes)
        return nullptr;
    const auto index = static_cast<zip_uint64_t>(found - previous.files.begin());
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations" // libzip 1.10 renamed the function.
    return ZipSource(zip_source_zip(archive, previousArchive, index, 0, 0, -1));
#pragma GCC diagnostic pop
}

} // namespace

Result<InMemoryZip> createZipInMemory(const QList<BundleFile> &files, const InMemoryZip &previous)
{
    zip_error_t error;
    zip_error_init(&error);
    // Keep the previous zip open until the new zip is closed, because libzip copies the reused
    // entries only then.
    const Result<ZipArchive> previousArchive = openZipFromBytes(previous.bytes, &error);
    if (!previousArchive)
        return tl::unexpected(previousArchive.error());
    const ZipSource target(zip_source_buffer_create(nullptr, 0, 0, &error));
    if (!target)
        return zipFailure(&error);
    ZipArchive archive(zip_open_from_source(target.get(), ZIP_TRUNCATE, &error));
    if (!archive)
        return zipFailure(&error);
    zip_source_keep(target.get()); // Keep the buffer, to read the zip from it after closing.
    for (const BundleFile &file : files) {
        if (const Result<> added = addToZip(
                archive.get(), file.path, file, kFastCompressionLevel,
                reuseCompressedEntry(previous, previousArchive->get(), file, archive.get()));
            !added)
            return tl::unexpected(added.error());
    }
    if (zip_close(archive.get()) != 0)
        return zipFailure(zip_get_error(archive.get()));
    static_cast<void>(archive.release()); // zip_close() has freed the archive.
    return readZipSource(target.get()).map([&files](const QByteArray &bytes) {
        return InMemoryZip{files, bytes};
    });
}

} // namespace das
