#include "setup/output/zipcopy.h"

#include "base/support/fileio.h"
#include "base/support/posixfile.h"
#include "base/support/text.h"
#include "setup/output/zipentries.h"

#include <QFile>

#include <cerrno>
#include <utility>

namespace das {

namespace {

constexpr qsizetype kZipReadChunkBytes = 1024LL * 1024;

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

Result<QString> findZipTopFolder(const QString &zip)
{
    const Result<ZipArchive> archive = openZip(zip);
    if (!archive)
        return tl::unexpected(archive.error());
    return buildZipIndex(archive->get(), zip).map([](const ZipIndex &index) {
        return index.root.chopped(index.root.isEmpty() ? 0 : 1);
    });
}

Result<> verifyZipChecksums(const QString &zip, const CancelCheck &isCancelled)
{
    const Result<ZipArchive> opened = openZip(zip);
    if (!opened)
        return tl::unexpected(opened.error());
    zip_t *archive = opened->get();
    QByteArray buffer(kZipReadChunkBytes, Qt::Uninitialized);
    const zip_int64_t count = zip_get_num_entries(archive, 0);
    for (zip_uint64_t index = 0; std::cmp_less(index, count); ++index) {
        const ZipFile file(zip_fopen_index(archive, index, 0));
        zip_int64_t bytesRead = file ? 1 : -1;
        // libzip verifies the checksum when it reaches the end of the entry.
        while (bytesRead > 0 && !isCancelled())
            bytesRead = zip_fread(file.get(), buffer.data(), kZipReadChunkBytes);
        if (bytesRead < 0)
            return fail(Text::tr("\"%1\" is damaged: %2; download the pack again")
                            .arg(QString::fromUtf8(zip_get_name(archive, index, 0)),
                                 zipErrorText(file ? zip_file_get_error(file.get())
                                                   : zip_get_error(archive))),
                        zip);
    }
    return {};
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
