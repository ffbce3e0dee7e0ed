#include "pack/packarchive.h"

#include "pack/packsource.h"
#include "pack/ziparchive.h"
#include "support/text.h"

#include <archive.h>
#include <archive_entry.h>

#include <sys/stat.h>

#include <utility>

namespace das {

namespace {

/// The time of all entries. GNU tar warns about the time 0, and about times in the host's future.
constexpr time_t kTarEntryTime = 1'500'000'000;
constexpr qsizetype kTarBlockBytes = qsizetype(60) * 1024;

using TarWriter = std::unique_ptr<archive, int (*)(archive *)>;
using TarEntry = std::unique_ptr<archive_entry, void (*)(archive_entry *)>;

/// Converts the zip of a product pack to a tar archive, and passes the archive to a receiver.
class TarConverter {
public:
    /// With `readsContents` set to false, the files contain only zeros. That is enough to find the
    /// size of the archive, and much faster.
    TarConverter(QString zip, InputStream::Receiver receive, bool readsContents)
        : m_path(std::move(zip)),
          m_receive(std::move(receive)),
          m_readsContents(readsContents)
    {
    }

    Result<> run()
    {
        Result<ZipArchive> opened = openZip(m_path);
        if (!opened)
            return tl::unexpected(opened.error());
        m_zip = std::move(*opened);
        // buildZipIndex() also rejects entry names that would lead out of the installation folder.
        const Result<ZipIndex> index = buildZipIndex(m_zip.get(), m_path);
        if (!index)
            return tl::unexpected(index.error());
        archive_write_set_format_gnutar(m_tar.get());
        archive_write_set_bytes_per_block(m_tar.get(), kTarBlockBytes);
        archive_write_open(m_tar.get(), this, nullptr, passToReceiver, nullptr);
        const Result<> written = writeEntries(*index);
        if (!written) // The archive must not end like a complete one.
            m_hasReceiver = false;
        archive_write_close(m_tar.get());
        return written;
    }

private:
    static la_ssize_t passToReceiver(archive * /*tar*/, void *context, const void *bytes,
                                     size_t size)
    {
        auto *self = static_cast<TarConverter *>(context);
        self->m_hasReceiver = self->m_hasReceiver &&
                              self->m_receive({static_cast<const char *>(bytes), qsizetype(size)});
        return la_ssize_t(size);
    }

    Result<> writeEntries(const ZipIndex &index)
    {
        const QString versionFile = u"bin/version.txt"_s;
        const zip_int64_t count = zip_get_num_entries(m_zip.get(), 0);
        for (zip_uint64_t i = 0; std::cmp_less(i, count) && m_hasReceiver; ++i) {
            const QString name = QString::fromUtf8(zip_get_name(m_zip.get(), i, ZIP_FL_ENC_GUESS));
            if (!name.startsWith(index.root) || name == index.root ||
                name == index.root + versionFile)
                continue;
            if (Result<> written = writeEntry(i, name.sliced(index.root.size())); !written)
                return written;
        }
        if (!index.entries.contains(versionFile))
            return missingPackRootError(m_path);
        return writeEntry(index.entries[versionFile], versionFile);
    }

    Result<> writeEntry(zip_uint64_t index, const QString &name)
    {
        const unsigned mode = unixModeOfEntry(m_zip.get(), index);
        if (S_ISLNK(mode))
            return fail(Text::tr("is a symbolic link; use a product pack without links, or unpack "
                                 "it on the nodes yourself"),
                        m_path + u'/' + name);
        zip_stat_t status;
        if (zip_stat_index(m_zip.get(), index, 0, &status) != 0)
            return readFailure(zip_get_error(m_zip.get()));
        const bool isFolder = name.endsWith(u'/');
        const unsigned defaultPermissions = isFolder ? 0755U : 0644U;
        const unsigned permissions = (mode & 0755U) != 0 ? mode & 0755U : defaultPermissions;
        archive_entry *entry = archive_entry_clear(m_entry.get());
        archive_entry_set_pathname(entry, name.toUtf8().constData());
        archive_entry_set_filetype(entry, isFolder ? AE_IFDIR : AE_IFREG);
        archive_entry_set_perm(entry, permissions | (defaultPermissions & S_IRWXU));
        archive_entry_set_size(entry, isFolder ? 0 : la_int64_t(status.size));
        archive_entry_set_mtime(entry, kTarEntryTime, 0);
        if (archive_write_header(m_tar.get(), entry) < ARCHIVE_WARN)
            return fail(QString::fromUtf8(archive_error_string(m_tar.get())), m_path);
        return isFolder || !m_readsContents ? Result<>() : copyContents(index);
    }

    Result<> copyContents(zip_uint64_t index)
    {
        const ZipFile file(zip_fopen_index(m_zip.get(), index, 0));
        if (!file)
            return readFailure(zip_get_error(m_zip.get()));
        while (m_hasReceiver) {
            const zip_int64_t size = zip_fread(file.get(), m_buffer.data(), kTarBlockBytes);
            if (size < 0)
                return readFailure(zip_file_get_error(file.get()));
            if (size == 0)
                break;
            archive_write_data(m_tar.get(), m_buffer.constData(), size_t(size));
        }
        return {};
    }

    Result<> readFailure(zip_error_t *error) const
    {
        return fail(
            Text::tr("cannot be read: %1; download the pack again").arg(zipErrorText(error)),
            m_path);
    }

    QString m_path;
    InputStream::Receiver m_receive;
    bool m_readsContents;
    bool m_hasReceiver = true;
    QByteArray m_buffer = QByteArray(kTarBlockBytes, Qt::Uninitialized);
    ZipArchive m_zip;
    TarEntry m_entry{archive_entry_new(), archive_entry_free};
    TarWriter m_tar{archive_write_new(), archive_write_free};
};

} // namespace

Result<InputStream> packAsTarArchive(const QString &zip)
{
    InputStream stream{.send = [zip](const InputStream::Receiver &receive) {
        return TarConverter(zip, receive, true).run();
    }};
    const auto countBytes = [&stream](QByteArrayView bytes) {
        stream.size += bytes.size();
        return true;
    };
    return TarConverter(zip, countBytes, false).run().map([&stream] { return stream; });
}

QByteArray tarArchiveOf(const QMap<QString, QByteArray> &files)
{
    QByteArray bytes;
    const auto appendBlock = [](archive * /*tar*/, void *target, const void *block, size_t size) {
        static_cast<QByteArray *>(target)->append(static_cast<const char *>(block),
                                                  qsizetype(size));
        return la_ssize_t(size);
    };
    const TarWriter tar(archive_write_new(), archive_write_free);
    const TarEntry entry(archive_entry_new(), archive_entry_free);
    archive_write_set_format_gnutar(tar.get());
    archive_write_open(tar.get(), &bytes, nullptr, appendBlock, nullptr);
    for (const auto &[name, content] : files.asKeyValueRange()) {
        archive_entry_set_pathname(entry.get(), name.toUtf8().constData());
        archive_entry_set_mode(entry.get(), AE_IFREG | S_IRUSR | S_IWUSR);
        archive_entry_set_size(entry.get(), content.size());
        archive_entry_set_mtime(entry.get(), kTarEntryTime, 0);
        archive_write_header(tar.get(), entry.get());
        archive_write_data(tar.get(), content.constData(), size_t(content.size()));
    }
    archive_write_close(tar.get());
    return bytes;
}

} // namespace das
