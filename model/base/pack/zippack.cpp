#include "base/pack/zippack.h"

#include "base/pack/ziparchive.h"
#include "base/support/fileio.h"
#include "base/support/text.h"

#include <sys/stat.h>

#include <array>
#include <utility>

namespace das {

namespace {

class ZipPack : public PackSource {
public:
    ZipPack(ZipArchive archive, QString file, ZipIndex index)
        : m_archive(std::move(archive)),
          m_zipFilePath(std::move(file)),
          m_entryIndex(std::move(index))
    {
    }

    Result<std::optional<PackFile>> read(const QString &path) const override;
    QStringList fileNames(const QString &folder) const override;
    QString describe(const QString &path) const override
    {
        return m_zipFilePath + u'/' + m_entryIndex.root + path;
    }

private:
    Result<QByteArray> decompressEntry(const QString &path, const zip_stat_t &status) const;

    ZipArchive m_archive;
    QString m_zipFilePath;
    ZipIndex m_entryIndex;
    mutable QHash<QString, QStringList> m_fileNamesByFolder; ///< The folders that were listed.
    mutable QHash<zip_uint64_t, PackFile> m_smallFiles;      ///< Each node reads the same settings.
};

Result<std::optional<PackFile>> ZipPack::read(const QString &path) const
{
    const auto found = m_entryIndex.entries.constFind(path);
    if (found == m_entryIndex.entries.constEnd())
        return std::optional<PackFile>();
    const zip_uint64_t index = *found;
    if (m_smallFiles.contains(index))
        return m_smallFiles.value(index);
    const unsigned mode = unixModeOfEntry(m_archive.get(), index);
    if ((mode & S_IFMT) != 0 && !S_ISREG(mode))
        return fail(Text::tr("is not a regular file; download the product pack again"),
                    describe(path));
    zip_stat_t status;
    zip_stat_init(&status);
    if (zip_stat_index(m_archive.get(), index, 0, &status) != 0)
        return fail(
            Text::tr("cannot be read: %1").arg(zipErrorText(zip_get_error(m_archive.get()))),
            describe(path));
    if ((status.valid & ZIP_STAT_ENCRYPTION_METHOD) != 0 && status.encryption_method != ZIP_EM_NONE)
        return fail(Text::tr("is encrypted; download the pack again"), describe(path));
    Result<QByteArray> bytes = decompressEntry(path, status);
    if (!bytes)
        return std::unexpected(bytes.error());
    const unsigned permissions = mode & 0777U;
    const PackFile file{std::move(*bytes), permissions == 0 ? 0644 : static_cast<int>(permissions)};
    constexpr qsizetype kMaxRememberedSize = 64 << 10;
    if (file.bytes.size() <= kMaxRememberedSize)
        m_smallFiles.insert(index, file);
    return file;
}

/// Decompresses an entry. Fails if its size differs from the declared size or exceeds
/// kMaxFileSizeBytes.
Result<QByteArray> ZipPack::decompressEntry(const QString &path, const zip_stat_t &status) const
{
    if (std::cmp_greater(status.size, kMaxFileSizeBytes))
        return fail(Text::tr("is too long (%1 bytes); the limit is %2")
                        .arg(status.size)
                        .arg(kMaxFileSizeBytes),
                    describe(path));
    const ZipFile file(zip_fopen_index(m_archive.get(), status.index, 0));
    if (!file)
        return fail(
            Text::tr("cannot be read: %1").arg(zipErrorText(zip_get_error(m_archive.get()))),
            describe(path));
    QByteArray bytes(static_cast<qsizetype>(status.size), Qt::Uninitialized);
    qsizetype totalBytesRead = 0;
    zip_int64_t lastReadByteCount = 1;
    while (lastReadByteCount > 0 && totalBytesRead < bytes.size()) {
        lastReadByteCount = zip_fread(file.get(), bytes.data() + totalBytesRead,
                                      static_cast<zip_uint64_t>(bytes.size() - totalBytesRead));
        totalBytesRead += lastReadByteCount > 0 ? static_cast<qsizetype>(lastReadByteCount) : 0;
    }
    std::array<char, 1> byteAfterDeclaredSize{};
    // Try to read one byte beyond the entry's declared size. libzip verifies the checksum only when
    // a read reaches the end of the entry, so damage would otherwise go unnoticed.
    const zip_int64_t bytesBeyondDeclaredSize =
        lastReadByteCount < 0
            ? lastReadByteCount
            : zip_fread(file.get(), byteAfterDeclaredSize.data(), byteAfterDeclaredSize.size());
    if (bytesBeyondDeclaredSize < 0)
        return damagedPackError(zip_file_get_error(file.get()), describe(path));
    if (bytesBeyondDeclaredSize > 0 || totalBytesRead != bytes.size())
        return fail(Text::tr("is damaged; download the pack again"), describe(path));
    return bytes;
}

QStringList ZipPack::fileNames(const QString &folder) const
{
    if (m_fileNamesByFolder.contains(folder))
        return m_fileNamesByFolder.value(folder);
    const QString prefix = folder.isEmpty() ? folder : folder + u'/';
    QStringList &names = m_fileNamesByFolder[folder];
    for (auto entry = m_entryIndex.entries.keyBegin(); entry != m_entryIndex.entries.keyEnd();
         ++entry) {
        if (entry->startsWith(prefix) && entry->indexOf(u'/', prefix.size()) < 0)
            names.append(entry->mid(prefix.size()));
    }
    names.sort();
    return names;
}

} // namespace

Result<std::unique_ptr<PackSource>> openZipPack(const QString &path)
{
    Result<ZipArchive> archive = openZip(path);
    if (!archive)
        return std::unexpected(archive.error());
    Result<ZipIndex> index = buildZipIndex(archive->get(), path);
    if (!index)
        return std::unexpected(index.error());
    return std::make_unique<ZipPack>(std::move(*archive), path, std::move(*index));
}

} // namespace das
