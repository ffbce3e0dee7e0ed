#include "setup/output/zipwriter.h"

#include "base/pack/ziparchive.h"
#include "base/support/fileio.h"
#include "base/support/posixfile.h"
#include "base/support/text.h"

#include <QFile>

#include <sys/stat.h>

#include <cerrno>
#include <utility>

namespace das {

namespace {

/// The deflate level for bundles. Level 9 would take up to four times as long, and save only 10 %
/// of the size.
constexpr zip_uint32_t kFastCompressionLevel = 3;

/// The highest zip (deflate) compression level. libzip compresses replaced entries at this level
/// even if another one is requested.
constexpr zip_uint32_t kBestCompressionLevel = 9;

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
tl::unexpected<Error> zipFailure(zip_error_t *error, const QString &path = {})
{
    return fail(Text::tr("cannot be added to the zip: %1").arg(zipErrorText(error)), path);
}

/// Adds `file` to the archive as a compressed entry called `name`. The entry has a fixed date, so
/// that the same input always gives the same zip.
///
/// libzip reads the data only when the archive is closed, so the data must stay valid until then.
/// Fails if libzip rejects the entry, for example because its name already exists.
Result<> addToZip(zip_t *archive, const QString &name, const BundleFile &file,
                  zip_uint32_t compressionLevel = kBestCompressionLevel)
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

/// Replaces the contents of the entry at `index` with those of `file`. The entry keeps its name,
/// date and permissions. As an exception, it gets the permissions of `file` if only the owner may
/// access `file`. Fails if libzip cannot find or change the entry.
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

/// The cancel callback of libzip. Returns 1 if the CancelCheck in `isCancelled` requests a stop.
int zipCancelCallback(zip_t * /*archive*/, void *isCancelled)
{
    return (*static_cast<const CancelCheck *>(isCancelled))() ? 1 : 0;
}

/// A libzip data source that reads the original zip from one file and writes the modified zip to
/// another.
///
/// libzip normally writes a modified archive back to its source. Redirecting the output leaves the
/// original untouched and avoids copying it first. The output file must be unbuffered, so that
/// write errors are reported immediately.
class CopyingZipSource {
public:
    CopyingZipSource(QFile &original, QFile &copy)
        : m_originalZipFile(original),
          m_outputZipFile(copy)
    {
        zip_error_init(&m_error);
    }
    ~CopyingZipSource() { zip_error_fini(&m_error); }
    Q_DISABLE_COPY_MOVE(CopyingZipSource)

    /// Opens the original as an archive, which must not outlive this object.
    Result<ZipArchive> open();

private:
    /// Carries out a command of libzip, as zip_source_function(3) specifies.
    zip_int64_t execute(zip_source_cmd_t command, void *data, zip_uint64_t length);
    zip_int64_t seek(QFile &file, void *arguments, zip_uint64_t length);
    /// Returns `result`. If it is negative, records the libzip error `code` and errno.
    zip_int64_t recordErrorIfNegative(qint64 result, int code);

    QFile &m_originalZipFile;
    QFile &m_outputZipFile;
    zip_error_t m_error{};
};

Result<ZipArchive> CopyingZipSource::open()
{
    const auto callback = [](void *self, void *data, zip_uint64_t length,
                             zip_source_cmd_t command) {
        return static_cast<CopyingZipSource *>(self)->execute(command, data, length);
    };
    ZipSource source(zip_source_function_create(callback, this, &m_error));
    ZipArchive archive(source ? zip_open_from_source(source.get(), 0, &m_error) : nullptr);
    if (!archive)
        return fail(Text::tr("cannot be read: %1").arg(zipErrorText(&m_error)),
                    m_originalZipFile.fileName());
    static_cast<void>(source.release()); // The archive now owns the source.
    return archive;
}

zip_int64_t CopyingZipSource::execute(zip_source_cmd_t command, void *data, zip_uint64_t length)
{
    switch (command) {
    case ZIP_SOURCE_SUPPORTS:
        return ZIP_SOURCE_SUPPORTS_WRITABLE;
    case ZIP_SOURCE_STAT: {
        auto *status = static_cast<zip_stat_t *>(data);
        status->size = zip_uint64_t(m_originalZipFile.size());
        status->valid |= ZIP_STAT_SIZE;
        return sizeof(zip_stat_t);
    }
    case ZIP_SOURCE_READ:
        return recordErrorIfNegative(
            m_originalZipFile.read(static_cast<char *>(data), qint64(length)), ZIP_ER_READ);
    case ZIP_SOURCE_SEEK:
        return seek(m_originalZipFile, data, length);
    case ZIP_SOURCE_TELL:
        return m_originalZipFile.pos();
    case ZIP_SOURCE_WRITE: {
        const qint64 written =
            m_outputZipFile.write(static_cast<const char *>(data), qint64(length));
        return recordErrorIfNegative(std::cmp_equal(written, length) ? written : -1, ZIP_ER_WRITE);
    }
    case ZIP_SOURCE_SEEK_WRITE:
        return seek(m_outputZipFile, data, length);
    case ZIP_SOURCE_TELL_WRITE:
        return m_outputZipFile.pos();
    case ZIP_SOURCE_ERROR:
        return zip_error_to_data(&m_error, data, length);
    default: // The caller opens, closes and removes the files.
        return 0;
    }
}

zip_int64_t CopyingZipSource::seek(QFile &file, void *arguments, zip_uint64_t length)
{
    const zip_int64_t offset = zip_source_seek_compute_offset(
        zip_uint64_t(file.pos()), zip_uint64_t(file.size()), arguments, length, &m_error);
    return offset < 0 ? offset : recordErrorIfNegative(file.seek(offset) ? 0 : -1, ZIP_ER_SEEK);
}

zip_int64_t CopyingZipSource::recordErrorIfNegative(qint64 result, int code)
{
    if (result < 0)
        zip_error_set(&m_error, code, errno);
    return result;
}

/// Writes the zip `original` to `copy`, with `files` replaced or added, and without `omittedPaths`.
Result<> writeModifiedZipCopy(QFile &original, QFile &copy, const QList<BundleFile> &files,
                              const QStringList &omittedPaths, CancelCheck isCancelled)
{
    CopyingZipSource source(original, copy);
    Result<ZipArchive> opened = source.open();
    if (!opened)
        return tl::unexpected(opened.error());
    zip_t *archive = opened->get();
    const Result<ZipIndex> index = buildZipIndex(archive, original.fileName());
    if (!index)
        return tl::unexpected(index.error());
    for (const BundleFile &file : files) {
        const auto found = index->entries.constFind(file.path);
        Result<> writeEntryResult = found == index->entries.constEnd()
                                        ? addToZip(archive, index->root + file.path, file)
                                        : replaceInZip(archive, *found, file);
        if (!writeEntryResult)
            return writeEntryResult;
    }
    for (const QString &path : omittedPaths) {
        if (index->entries.contains(path) && zip_delete(archive, index->entries[path]) != 0)
            return zipFailure(zip_get_error(archive), path);
    }
    zip_register_cancel_callback_with_state(archive, zipCancelCallback, nullptr, &isCancelled);
    if (zip_close(archive) == 0) {            // libzip writes the copy only now.
        static_cast<void>(opened->release()); // zip_close() has freed the archive.
        return {};
    }
    zip_error_t *error = zip_get_error(archive);
    switch (zip_error_code_zip(error)) {
    case ZIP_ER_CANCELLED:
        return fail(Text::tr("stopped; nothing was changed"));
    case ZIP_ER_WRITE:
        return systemCallError(Text::tr("cannot be written"), copy.fileName(),
                               zip_error_code_system(error));
    case ZIP_ER_READ:
    case ZIP_ER_EOF:
        return fail(Text::tr("cannot be read: %1").arg(zipErrorText(error)), original.fileName());
    default:
        return fail(Text::tr("cannot be written: %1").arg(zipErrorText(error)), copy.fileName());
    }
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

Result<> copyZipWithFiles(const QString &zip, const QList<BundleFile> &files, const QString &path,
                          const CancelCheck &isCancelled, const QStringList &omittedPaths)
{
    QFile original(zip);
    if (!original.open(QIODevice::ReadOnly))
        return fail(Text::tr("cannot be read: %1").arg(original.errorString()), zip);
    QFile copy(path);
    if (!copy.open(QIODevice::WriteOnly | QIODevice::NewOnly | QIODevice::Unbuffered,
                   kPrivateFileMode))
        return fail(Text::tr("cannot be written: %1").arg(copy.errorString()), path);
    Result<> written = writeModifiedZipCopy(original, copy, files, omittedPaths, isCancelled);
    if (!written)
        copy.remove();
    return written;
}

} // namespace das
