#include "zip/zipentries.h"

#include "support/text.h"

#include <sys/stat.h>

#include <algorithm>
#include <utility>

namespace das {

namespace {

// 1980-01-01 12:00 in the fields of MS-DOS: the first day a zip can name. Noon, because libzip
// takes the time through the local clock and back, and no clock is put forward at noon.
constexpr zip_uint16_t kDosDate = 1U << 5U | 1U;
constexpr zip_uint16_t kDosTime = 12U << 11U;

ZipSource sourceOf(zip_t *archive, const BundleFile &file)
{
    return ZipSource(zip_source_buffer(archive, file.bytes.constData(),
                                       static_cast<zip_uint64_t>(file.bytes.size()), 0));
}

zip_uint32_t attributesOf(const BundleFile &file)
{
    return (S_IFREG | (static_cast<zip_uint32_t>(file.mode) & 07777U)) << 16U;
}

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

tl::unexpected<Error> failInZip(zip_error_t *error, const QString &path)
{
    return fail(Text::tr("cannot be added to the zip: %1").arg(reasonOf(error)), path);
}

Result<> addToZip(zip_t *archive, const QString &name, const BundleFile &file, zip_uint32_t level,
                  ZipSource compressed)
{
    ZipSource source = compressed ? std::move(compressed) : sourceOf(archive, file);
    if (!source)
        return failInZip(zip_get_error(archive), file.path);
    const zip_int64_t added =
        zip_file_add(archive, name.toUtf8().constData(), source.get(), ZIP_FL_ENC_UTF_8);
    if (added < 0)
        return failInZip(zip_get_error(archive), file.path);
    static_cast<void>(source.release()); // the archive owns it now
    const auto index = static_cast<zip_uint64_t>(added);
    if (zip_set_file_compression(archive, index, ZIP_CM_DEFLATE, level) != 0 ||
        zip_file_set_dostime(archive, index, kDosTime, kDosDate, 0) != 0 ||
        zip_file_set_external_attributes(archive, index, 0, ZIP_OPSYS_UNIX, attributesOf(file)) !=
            0)
        return failInZip(zip_get_error(archive), file.path);
    return {};
}

Result<> replaceInZip(zip_t *archive, zip_uint64_t index, const BundleFile &file)
{
    zip_stat_t before;
    zip_stat_init(&before);
    zip_uint8_t system = ZIP_OPSYS_UNIX;
    zip_uint32_t attributes = 0;
    if (zip_stat_index(archive, index, 0, &before) != 0 ||
        zip_file_get_external_attributes(archive, index, 0, &system, &attributes) != 0)
        return failInZip(zip_get_error(archive), file.path);
    ZipSource source = sourceOf(archive, file);
    if (!source || zip_file_replace(archive, index, source.get(), 0) != 0)
        return failInZip(zip_get_error(archive), file.path);
    static_cast<void>(source.release());          // the archive owns it now
    if ((file.mode & (S_IRWXG | S_IRWXO)) == 0) { // a password: whatever the pack let others see
        system = ZIP_OPSYS_UNIX;
        attributes = attributesOf(file);
    }
    // Without these, the entry would get the time of this run.
    if (zip_set_file_compression(archive, index, ZIP_CM_DEFLATE, kBestLevel) != 0 ||
        zip_file_set_mtime(archive, index, before.mtime, 0) != 0 ||
        zip_file_set_external_attributes(archive, index, 0, system, attributes) != 0)
        return failInZip(zip_get_error(archive), file.path);
    return {};
}

Result<QByteArray> zipBytes(const QList<BundleFile> &files, const Zip &last)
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
    return bytesOf(target.get());
}

} // namespace das
