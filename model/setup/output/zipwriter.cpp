#include "setup/output/zipwriter.h"

#include "base/pack/ziparchive.h"
#include "base/support/text.h"

#include <sys/stat.h>

namespace das {

namespace {

/// The deflate level for bundles. Level 9 would take up to four times as long, and save only 10 %
/// of the size.
constexpr zip_uint32_t kFastCompressionLevel = 3;

// New zip entries get the fixed timestamp 1980-01-01 12:00 (in MS-DOS format), so that the same
// input always gives the same zip. Noon is used because libzip converts the time to local time and
// back, and daylight saving never starts at noon.
constexpr zip_uint16_t kFixedZipEntryDate = 1U << 5U | 1U;
constexpr zip_uint16_t kFixedZipEntryTime = 12U << 11U;

ZipSource createZipSource(zip_t *archive, const BundleFile &file)
{
    return ZipSource(zip_source_buffer(archive, file.bytes.constData(),
                                       static_cast<zip_uint64_t>(file.bytes.size()), 0));
}

zip_uint32_t unixZipAttributes(const BundleFile &file)
{
    return (S_IFREG | (static_cast<zip_uint32_t>(file.mode) & 07777U)) << 16U;
}

/// Converts a libzip error into a failure that names the file at `path`.
std::unexpected<Error> zipFailure(zip_error_t *error, const QString &path = {})
{
    return fail(Text::tr("cannot be added to the zip: %1").arg(zipErrorText(error)), path);
}

/// Adds `file` to the archive. The entry has a fixed date, so that the same input always gives the
/// same zip.
///
/// libzip reads the data only when the archive is closed, so the data must stay valid until then.
/// Fails if libzip rejects the entry, for example because its name already exists.
Result<> addToZip(zip_t *archive, const BundleFile &file)
{
    ZipSource source = createZipSource(archive, file);
    if (!source)
        return zipFailure(zip_get_error(archive), file.path);
    const zip_int64_t newEntryIndex =
        zip_file_add(archive, file.path.toUtf8().constData(), source.get(), ZIP_FL_ENC_UTF_8);
    if (newEntryIndex < 0)
        return zipFailure(zip_get_error(archive), file.path);
    static_cast<void>(source.release()); // The archive now owns the source.
    const auto index = static_cast<zip_uint64_t>(newEntryIndex);
    const zip_int32_t method =
        file.path.endsWith(".jar"_L1) ? ZIP_CM_STORE : ZIP_CM_DEFLATE; // A jar is a zip.
    if (zip_set_file_compression(archive, index, method, kFastCompressionLevel) != 0 ||
        zip_file_set_dostime(archive, index, kFixedZipEntryTime, kFixedZipEntryDate, 0) != 0 ||
        zip_file_set_external_attributes(archive, index, 0, ZIP_OPSYS_UNIX,
                                         unixZipAttributes(file)) != 0)
        return zipFailure(zip_get_error(archive), file.path);
    return {};
}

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
        if (const Result<> added = addToZip(archive.get(), file); !added)
            return std::unexpected(added.error());
    }
    if (zip_close(archive.get()) != 0)
        return zipFailure(zip_get_error(archive.get()));
    static_cast<void>(archive.release()); // zip_close() has freed the archive.
    return readZipSource(target.get());
}

} // namespace das
