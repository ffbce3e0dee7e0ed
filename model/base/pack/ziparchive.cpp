#include "base/pack/ziparchive.h"

#include "base/pack/packsource.h"
#include "base/support/text.h"

#include <QFile>
#include <QFileInfo>
#include <QMap>
#include <QSet>

#include <algorithm>
#include <utility>

namespace das {

namespace {

/// Returns the zip's shallowest folder with bin/version.txt, such as "wso2das-3.0.0/", or an empty
/// string for a jar or a node bundle. Returns std::nullopt unless there is exactly one such folder.
std::optional<QString> findPackRoot(const QHash<QString, zip_uint64_t> &entries)
{
    constexpr QLatin1StringView kVersionFile{"bin/version.txt"};
    if (entries.contains(kVersionFile) || entries.contains(u"META-INF/MANIFEST.MF"_s) ||
        entries.contains(u"das-setup/node.txt"_s))
        return QString();
    const QString suffix = u'/' + kVersionFile;
    QMap<qsizetype, QStringList> rootsByDepth;
    for (auto name = entries.keyBegin(); name != entries.keyEnd(); ++name) {
        if (name->endsWith(suffix))
            rootsByDepth[name->count(u'/')].append(name->chopped(kVersionFile.size()));
    }
    if (rootsByDepth.isEmpty() || rootsByDepth.first().size() > 1)
        return std::nullopt;
    return rootsByDepth.first().first();
}

/// Rejects a damaged zip whose entries claim more compressed bytes than the zip file has.
Result<> checkCompressedSizes(zip_t *archive, const QString &path)
{
    auto remainingBytes = static_cast<zip_uint64_t>(QFileInfo(path).size());
    const zip_int64_t count = zip_get_num_entries(archive, 0);
    for (zip_uint64_t index = 0; std::cmp_less(index, count); ++index) {
        zip_stat_t status;
        zip_stat_init(&status);
        if (zip_stat_index(archive, index, 0, &status) != 0)
            return fail(Text::tr("cannot be read: %1").arg(zipErrorText(zip_get_error(archive))),
                        path);
        if (status.comp_size > remainingBytes)
            return fail(Text::tr("is damaged; download the pack again"), path);
        remainingBytes -= status.comp_size;
    }
    return {};
}

/// Fails if a name is used for both a file and a folder, which is unsafe to unpack.
Result<> checkFileFolderConflicts(const QHash<QString, zip_uint64_t> &entries, const QString &path)
{
    QSet<QStringView> folders;
    for (auto entry = entries.keyBegin(); entry != entries.keyEnd(); ++entry) {
        for (QStringView folder = *entry; folder.contains(u'/');) {
            folder.truncate(folder.lastIndexOf(u'/'));
            if (folders.contains(folder))
                break; // So do the folders above it.
            folders.insert(folder);
            if (entries.contains(folder.toString()))
                return fail(Text::tr("\"%1\" is both a file and a folder; download the pack again")
                                .arg(folder),
                            path);
        }
    }
    return {};
}

Result<QHash<QString, zip_uint64_t>> readEntryIndexesByName(zip_t *archive, const QString &path)
{
    QHash<QString, zip_uint64_t> entries;
    const zip_int64_t count = zip_get_num_entries(archive, 0);
    entries.reserve(count);
    for (zip_uint64_t index = 0; std::cmp_less(index, count); ++index) {
        QString name = nameOfEntry(archive, index);
        if (name.isEmpty()) // The entry "./" is the zip's own folder.
            continue;
        const bool isFolder = name.endsWith(u'/');
        if (isFolder)
            name.chop(1);
        if (!isSafeRelativePath(name))
            return fail(
                Text::tr("\"%1\" is outside the zip's folder; download the pack again").arg(name),
                path);
        if (entries.contains(name))
            return fail(Text::tr("duplicate entry \"%1\"; download the pack again").arg(name),
                        path);
        if (!isFolder)
            entries.insert(name, index);
    }
    if (const Result<> noConflictsResult = checkFileFolderConflicts(entries, path);
        !noConflictsResult)
        return std::unexpected(noConflictsResult.error());
    return entries;
}

} // namespace

QString zipErrorText(zip_error_t *error)
{
    return QString::fromUtf8(zip_error_strerror(error));
}

std::unexpected<Error> damagedPackError(zip_error_t *error, const QString &path)
{
    return fail(Text::tr("cannot be read: %1; download the pack again").arg(zipErrorText(error)),
                path);
}

QString nameOfEntry(zip_t *archive, zip_uint64_t index)
{
    QString name = QString::fromUtf8(zip_get_name(archive, index, ZIP_FL_ENC_GUESS));
    name.replace(u'\\', u'/');
    return name.startsWith("./"_L1) ? name.sliced(2) : name;
}

unsigned unixModeOfEntry(zip_t *archive, zip_uint64_t index)
{
    zip_uint8_t creatorOperatingSystem = ZIP_OPSYS_DOS;
    zip_uint32_t externalFileAttributes = 0;
    if (zip_file_get_external_attributes(archive, index, 0, &creatorOperatingSystem,
                                         &externalFileAttributes) != 0 ||
        creatorOperatingSystem != ZIP_OPSYS_UNIX)
        return 0;
    return externalFileAttributes >> 16U;
}

Result<ZipArchive> openZip(const QString &path)
{
    int errorCode = 0;
    ZipArchive archive(zip_open(QFile::encodeName(path).constData(), ZIP_RDONLY, &errorCode));
    if (archive)
        return archive;
    zip_error_t error;
    zip_error_init_with_code(&error, errorCode);
    const QString reason = zipErrorText(&error);
    zip_error_fini(&error);
    return fail(
        Text::tr("cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder")
            .arg(reason),
        path);
}

Result<ZipIndex> buildZipIndex(zip_t *archive, const QString &path)
{
    if (const Result<> sizesValidResult = checkCompressedSizes(archive, path); !sizesValidResult)
        return std::unexpected(sizesValidResult.error());
    const Result<QHash<QString, zip_uint64_t>> entries = readEntryIndexesByName(archive, path);
    if (!entries)
        return std::unexpected(entries.error());
    const std::optional<QString> root = findPackRoot(*entries);
    if (!root)
        return missingPackRootError(path);
    if (root->isEmpty())
        return ZipIndex{{}, *entries};
    ZipIndex index{*root, {}};
    index.entries.reserve(entries->size());
    for (const auto &[name, entryIndex] : entries->asKeyValueRange()) {
        if (name.startsWith(*root))
            index.entries.insert(name.sliced(root->size()), entryIndex);
    }
    return index;
}

} // namespace das
