#include "base/pack/packarchive.h"

#include "base/pack/packinspection.h"
#include "base/pack/packsource.h"
#include "base/pack/ziparchive.h"
#include "base/support/text.h"

#include <QFile>
#include <QFileInfo>

#include <archive.h>
#include <archive_entry.h>

#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <utility>

namespace das {

namespace {

/// The time of all entries. GNU tar warns about the time 0, and about times in the host's future.
constexpr time_t kTarEntryTime = 1'500'000'000;
constexpr qsizetype kTarBlockBytes = qsizetype(60) * 1024;

using TarWriter = std::unique_ptr<archive, int (*)(archive *)>;
using TarEntry = std::unique_ptr<archive_entry, void (*)(archive_entry *)>;

/// A file or folder of a product pack.
struct PackEntry {
    QByteArray name;   ///< The path relative to the pack's root.
    unsigned mode = 0; ///< The file type and the permissions, as in st_mode.
    qint64 size = 0;
    zip_uint64_t zipIndex = 0;
};

/// The entries of a product pack, and the zip or the root folder that contains them.
struct PackListing {
    QString path;
    bool isZip = false;
    QList<PackEntry> entries = {};
};

Result<PackListing> listZip(const QString &path)
{
    const Result<ZipArchive> zip = openZip(path);
    if (!zip)
        return std::unexpected(zip.error());
    // buildZipIndex() also rejects entry names that would lead out of the installation folder.
    const Result<ZipIndex> index = buildZipIndex(zip->get(), path);
    if (!index)
        return std::unexpected(index.error());
    PackListing listing{path, true};
    const zip_int64_t count = zip_get_num_entries(zip->get(), 0);
    for (zip_uint64_t i = 0; std::cmp_less(i, count); ++i) {
        const QString name = nameOfEntry(zip->get(), i);
        if (!name.startsWith(index->root) || name == index->root)
            continue;
        zip_stat_t status;
        if (zip_stat_index(zip->get(), i, 0, &status) != 0)
            return damagedPackError(zip_get_error(zip->get()), path);
        unsigned mode = unixModeOfEntry(zip->get(), i);
        if (!S_ISLNK(mode))
            mode = (mode & 0777U) | (name.endsWith(u'/') ? unsigned(S_IFDIR) : unsigned(S_IFREG));
        listing.entries.append(
            {name.sliced(index->root.size()).toUtf8(), mode, qint64(status.size), i});
    }
    return listing;
}

/// Adds the contents of `subfolder`, which is empty or ends with a slash, to `listing`. QDir is not
/// used, because it silently skips unreadable folders and names in another encoding.
Result<> listSubfolder(const QByteArray &subfolder, PackListing &listing)
{
    const QByteArray folder = QFile::encodeName(listing.path) + '/' + subfolder;
    std::error_code error;
    for (std::filesystem::directory_iterator item(folder.toStdString(), error), end; item != end;
         item.increment(error)) {
        const QByteArray name = subfolder + item->path().filename().c_str();
        if (name.startsWith("das-setup-") || name == "lost+found")
            continue;
        struct stat status{};
        if (::lstat(item->path().c_str(), &status) != 0)
            return fail(qt_error_string(errno), QFile::decodeName(item->path().c_str()));
        listing.entries.append({name, status.st_mode, status.st_size});
        if (!S_ISDIR(status.st_mode))
            continue;
        if (Result<> listed = listSubfolder(name + '/', listing); !listed)
            return listed;
    }
    return error ? fail(qt_error_string(error.value()), QFile::decodeName(folder)) : Result<>();
}

Result<PackListing> listFolder(const QString &path)
{
    return openPack(path).and_then([](const std::unique_ptr<PackSource> &pack) {
        PackListing listing{pack->describe({}).chopped(1)};
        return listSubfolder({}, listing).transform([&listing] { return listing; });
    });
}

/// Lists the zip or folder `source`, with bin/version.txt as the last entry.
Result<PackListing> listPack(const QString &source)
{
    Result<PackListing> listing = QFileInfo(source).isDir() ? listFolder(source) : listZip(source);
    if (!listing)
        return listing;
    QList<PackEntry> &entries = listing->entries;
    for (const PackEntry &entry : std::as_const(entries)) {
        if (!S_ISREG(entry.mode) && !S_ISDIR(entry.mode))
            return fail(S_ISLNK(entry.mode)
                            ? Text::tr("is a symbolic link; use a product pack without links, or "
                                       "unpack it on the nodes yourself")
                            : Text::tr("is not a regular file; download the product pack again"),
                        listing->path + u'/' + QString::fromUtf8(entry.name));
    }
    const auto versionFile =
        std::ranges::find(entries, QByteArray("bin/version.txt"), &PackEntry::name);
    if (versionFile == entries.end())
        return missingPackRootError(source);
    std::rotate(versionFile, versionFile + 1, entries.end());
    return listing;
}

/// Converts a product pack to a tar archive, and passes the archive to a receiver.
class TarConverter {
public:
    /// With `readsContents` set to false, the files contain only zeros. That is enough to find the
    /// size of the archive, and much faster.
    TarConverter(PackListing pack, InputStream::Receiver receive, bool readsContents)
        : m_pack(std::move(pack)),
          m_receive(std::move(receive)),
          m_readsContents(readsContents)
    {
    }

    Result<> run()
    {
        if (m_pack.isZip && m_readsContents) {
            Result<ZipArchive> opened = openZip(m_pack.path);
            if (!opened)
                return std::unexpected(opened.error());
            m_zip = std::move(*opened);
        }
        archive_write_set_format_gnutar(m_tar.get());
        archive_write_set_bytes_per_block(m_tar.get(), kTarBlockBytes);
        archive_write_open(m_tar.get(), this, nullptr, passToReceiver, nullptr);
        Result<> written;
        for (qsizetype i = 0; i < m_pack.entries.size() && written && m_hasReceiver; ++i)
            written = writeEntry(m_pack.entries.at(i));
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

    Result<> writeEntry(const PackEntry &source)
    {
        const bool isFolder = S_ISDIR(source.mode);
        const unsigned defaultPermissions = isFolder ? 0755U : 0644U;
        const unsigned permissions =
            (source.mode & 0755U) != 0 ? source.mode & 0755U : defaultPermissions;
        archive_entry *entry = archive_entry_clear(m_entry.get());
        archive_entry_set_pathname(entry, source.name.constData());
        archive_entry_set_filetype(entry, isFolder ? AE_IFDIR : AE_IFREG);
        archive_entry_set_perm(entry, permissions | (defaultPermissions & S_IRWXU));
        archive_entry_set_size(entry, isFolder ? 0 : source.size);
        archive_entry_set_mtime(entry, kTarEntryTime, 0);
        if (archive_write_header(m_tar.get(), entry) < ARCHIVE_WARN)
            return fail(QString::fromUtf8(archive_error_string(m_tar.get())), m_pack.path);
        if (isFolder || !m_readsContents)
            return {};
        const Result<qint64> size = m_pack.isZip ? copyZipEntry(source) : copyFile(source);
        if (!size)
            return std::unexpected(size.error());
        if (m_hasReceiver && *size != source.size)
            return fail(Text::tr("has changed while it was copied; deploy again"),
                        m_pack.path + u'/' + QString::fromUtf8(source.name));
        return {};
    }

    /// Adds the bytes that `read` puts into the buffer to the archive, until it returns 0. Returns
    /// their number, or -1 if `read` does.
    qint64 copyContents(const std::function<qint64()> &read)
    {
        qint64 totalSize = 0;
        for (qint64 size = 0; m_hasReceiver && (size = read()) != 0; totalSize += size) {
            if (size < 0)
                return -1;
            archive_write_data(m_tar.get(), m_buffer.constData(), size_t(size));
        }
        return totalSize;
    }

    Result<qint64> copyZipEntry(const PackEntry &source)
    {
        const ZipFile file(zip_fopen_index(m_zip.get(), source.zipIndex, 0));
        if (!file)
            return damagedPackError(zip_get_error(m_zip.get()), m_pack.path);
        const qint64 size =
            copyContents([&] { return zip_fread(file.get(), m_buffer.data(), kTarBlockBytes); });
        if (size < 0)
            return damagedPackError(zip_file_get_error(file.get()), m_pack.path);
        return size;
    }

    Result<qint64> copyFile(const PackEntry &source)
    {
        QFile file(m_pack.path + u'/' + QFile::decodeName(source.name));
        const qint64 size =
            file.open(QIODevice::ReadOnly | QIODevice::Unbuffered)
                ? copyContents([&] { return file.read(m_buffer.data(), kTarBlockBytes); })
                : -1;
        if (size < 0)
            return fail(file.errorString(), file.fileName());
        return size;
    }

    PackListing m_pack;
    InputStream::Receiver m_receive;
    bool m_readsContents;
    bool m_hasReceiver = true;
    QByteArray m_buffer = QByteArray(kTarBlockBytes, Qt::Uninitialized);
    ZipArchive m_zip;
    TarEntry m_entry{archive_entry_new(), archive_entry_free};
    TarWriter m_tar{archive_write_new(), archive_write_free};
};

/// Returns true if `path`, which need not exist, is `folder` or lies in it. Symbolic links are
/// resolved.
bool isInFolderTree(const QString &path, const QString &folder)
{
    QFileInfo existing(QFileInfo(path).absoluteFilePath());
    while (!existing.exists())
        existing = QFileInfo(existing.path());
    return QString(existing.canonicalFilePath() + u'/')
        .startsWith(QFileInfo(folder).canonicalFilePath() + u'/');
}

} // namespace

Result<InputStream> packAsTarArchive(const QString &source)
{
    const Result<PackListing> pack = listPack(source);
    if (!pack)
        return std::unexpected(pack.error());
    InputStream stream{.send = [pack = *pack](const InputStream::Receiver &receive) {
        return TarConverter(pack, receive, true).run();
    }};
    const auto countBytes = [&stream](QByteArrayView bytes) {
        stream.size += bytes.size();
        return true;
    };
    return TarConverter(*pack, countBytes, false).run().transform([&stream] { return stream; });
}

Result<> checkPackFolderCanBeCopied(const QString &source, const ProductProfile &profile,
                                    const QStringList &targets)
{
    if (!QFileInfo(source).isDir())
        return {};
    const Result<std::unique_ptr<PackSource>> pack = openPack(source);
    if (!pack)
        return std::unexpected(pack.error());
    for (const QString &target : targets) {
        if (isInFolderTree(target, source) || isInFolderTree(target, (*pack)->describe({})))
            return fail(Text::tr("Choose an installation folder outside the product pack. %1 would "
                                 "change the pack while it is copied")
                            .arg(target));
    }
    // The first start changes the H2 databases, so omitting the files that it adds is not enough.
    const PackInspectionResult contents = inspectPackFiles(**pack, profile);
    if (contents.hasRun)
        return fail(Text::tr("Choose the zip from WSO2, or a newly unpacked folder. A server has "
                             "run in %1, so its copies would share its node ID and its data")
                        .arg(source));
    if (contents.wasDeployed)
        return fail(Text::tr("Choose the zip from WSO2, or a newly unpacked folder. %1 was "
                             "deployed as a node, so its copies would get that node's settings")
                        .arg(source));
    return {};
}

namespace {

/// Passes a tar archive of `files` to `receive`.
void sendTarArchive(const QMap<QString, PackFile> &files, InputStream::Receiver receive)
{
    const auto sendBlock = [](archive * /*tar*/, void *receiver, const void *block, size_t size) {
        const QByteArrayView bytes(static_cast<const char *>(block), qsizetype(size));
        return (*static_cast<InputStream::Receiver *>(receiver))(bytes) ? la_ssize_t(size) : -1;
    };
    const TarWriter tar(archive_write_new(), archive_write_free);
    const TarEntry entry(archive_entry_new(), archive_entry_free);
    archive_write_set_format_gnutar(tar.get());
    archive_write_set_bytes_per_block(tar.get(), 0); // Each file is passed on as a whole.
    archive_write_open(tar.get(), &receive, nullptr, sendBlock, nullptr);
    for (const auto &[name, file] : files.asKeyValueRange()) {
        const QByteArray &content = file.bytes;
        archive_entry_set_pathname(entry.get(), name.toUtf8().constData());
        archive_entry_set_mode(entry.get(), AE_IFREG | mode_t(file.mode));
        archive_entry_set_size(entry.get(), content.size());
        archive_entry_set_mtime(entry.get(), kTarEntryTime, 0);
        archive_write_header(tar.get(), entry.get());
        archive_write_data(tar.get(), content.constData(), size_t(content.size()));
    }
    archive_write_close(tar.get());
}

} // namespace

InputStream tarArchiveOf(const QMap<QString, PackFile> &files)
{
    qint64 size = 0;
    sendTarArchive(files, [&size](QByteArrayView bytes) {
        size += bytes.size();
        return true;
    });
    return {size, [files](const InputStream::Receiver &receive) {
                sendTarArchive(files, receive);
                return Result<>();
            }};
}

} // namespace das
