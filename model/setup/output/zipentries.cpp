#include "setup/output/zipentries.h"

#include "base/support/text.h"

#include <sys/stat.h>

namespace das {

namespace {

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

} // namespace

tl::unexpected<Error> zipFailure(zip_error_t *error, const QString &path)
{
    return fail(Text::tr("cannot be added to the zip: %1").arg(zipErrorText(error)), path);
}

Result<> addToZip(zip_t *archive, const QString &name, const BundleFile &file,
                  zip_uint32_t compressionLevel)
{
    ZipSource source = createZipSource(archive, file);
    if (!source)
        return zipFailure(zip_get_error(archive), file.path);
    const zip_int64_t newEntryIndex =
        zip_file_add(archive, name.toUtf8().constData(), source.get(), ZIP_FL_ENC_UTF_8);
    if (newEntryIndex < 0)
        return zipFailure(zip_get_error(archive), file.path);
    static_cast<void>(source.release()); // The archive now owns the source.
    const auto index = static_cast<zip_uint64_t>(newEntryIndex);
    if (zip_set_file_compression(archive, index, ZIP_CM_DEFLATE, compressionLevel) != 0 ||
        zip_file_set_dostime(archive, index, kFixedZipEntryTime, kFixedZipEntryDate, 0) != 0 ||
        zip_file_set_external_attributes(archive, index, 0, ZIP_OPSYS_UNIX,
                                         unixZipAttributes(file)) != 0)
        return zipFailure(zip_get_error(archive), file.path);
    return {};
}

Result<> replaceInZip(zip_t *archive, zip_uint64_t index, const BundleFile &file)
{
    zip_stat_t originalEntryInfo;
    zip_stat_init(&originalEntryInfo);
    zip_uint8_t creatorOperatingSystem = ZIP_OPSYS_UNIX;
    zip_uint32_t attributes = 0;
    if (zip_stat_index(archive, index, 0, &originalEntryInfo) != 0 ||
        zip_file_get_external_attributes(archive, index, 0, &creatorOperatingSystem, &attributes) !=
            0)
        return zipFailure(zip_get_error(archive), file.path);
    ZipSource source = createZipSource(archive, file);
    if (!source || zip_file_replace(archive, index, source.get(), 0) != 0)
        return zipFailure(zip_get_error(archive), file.path);
    static_cast<void>(source.release()); // The archive now owns the source.
    // If `file` is readable only by its owner, as files with passwords are, use its permissions
    // instead of those of the original zip entry.
    if ((file.mode & (S_IRWXG | S_IRWXO)) == 0) {
        creatorOperatingSystem = ZIP_OPSYS_UNIX;
        attributes = unixZipAttributes(file);
    }
    // Restores the entry's date and attributes. libzip would otherwise give it the current time.
    if (zip_set_file_compression(archive, index, ZIP_CM_DEFLATE, kBestCompressionLevel) != 0 ||
        zip_file_set_mtime(archive, index, originalEntryInfo.mtime, 0) != 0 ||
        zip_file_set_external_attributes(archive, index, 0, creatorOperatingSystem, attributes) !=
            0)
        return zipFailure(zip_get_error(archive), file.path);
    return {};
}

} // namespace das
