#include "pack/ziparchive.h"

#include "pack/packsource.h"
#include "support/text.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace das {

namespace {

/// Returns the prefix of the pack's root in the zip: empty for a jar or if bin/version.txt is at
/// the top level, or else "FOLDER/". Returns std::nullopt if the zip has no such root.
std::optional<QString> findPackRoot(const QHash<QString, zip_uint64_t> &entries)
{
    const QString versionFilePath = u"bin/version.txt"_s;
    if (entries.contains(versionFilePath) || entries.contains(u"META-INF/MANIFEST.MF"_s))
        return QString();
    if (entries.isEmpty())
        return std::nullopt;
    const QString firstEntryName = entries.constBegin().key();
    const QString root = firstEntryName.left(firstEntryName.indexOf(u'/') + 1);
    const bool isRoot =
        !root.isEmpty() && entries.contains(root + versionFilePath) &&
        std::ranges::all_of(entries.keyBegin(), entries.keyEnd(),
                            [&root](const QString &name) { return name.startsWith(root); });
    return isRoot ? std::optional(root) : std::nullopt;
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
    // Sort "/" before all printable characters, so that "a/b" directly follows a conflicting "a".
    const auto sortKey = [](QString name) { return name.replace(u'/', QChar(1)); };
    QStringList sortedNames;
    for (auto entry = entries.keyBegin(); entry != entries.keyEnd(); ++entry)
        sortedNames.append(sortKey(*entry));
    sortedNames.sort();
    const auto conflict =
        std::ranges::adjacent_find(sortedNames, [](const QString &name, const QString &next) {
            return next.startsWith(name + QChar(1));
        });
    if (conflict == sortedNames.end())
        return {};
    return fail(Text::tr("\"%1\" is both a file and a folder; download the pack again")
                    .arg(QString(*conflict).replace(QChar(1), u'/')),
                path);
}

Result<QHash<QString, zip_uint64_t>> readEntries(zip_t *archive, const QString &path)
{
    QHash<QString, zip_uint64_t> entries;
    const zip_int64_t count = zip_get_num_entries(archive, 0);
    for (zip_uint64_t index = 0; std::cmp_less(index, count); ++index) {
        const char *rawEntryName = zip_get_name(archive, index, ZIP_FL_ENC_GUESS);
        QString name = QString::fromUtf8(rawEntryName);
        const bool isFolder = name.endsWith(u'/');
        if (isFolder)
            name.chop(1);
        if (!isPathBelow(name))
            return fail(
                Text::tr("\"%1\" is outside the zip's folder; download the pack again").arg(name),
                path);
        if (entries.contains(name))
            return fail(Text::tr("duplicate entry \"%1\"; download the pack again").arg(name),
                        path);
        if (!isFolder)
            entries.insert(name, index);
    }
    if (const Result<> conflictCheck = checkFileFolderConflicts(entries, path); !conflictCheck)
        return tl::unexpected(conflictCheck.error());
    return entries;
}

} // namespace

QString zipErrorText(zip_error_t *error)
{
    return QString::fromUtf8(zip_error_strerror(error));
}

Result<ZipArchive> openZip(const QString &path)
{
    int code = 0;
    ZipArchive archive(zip_open(QFile::encodeName(path).constData(), ZIP_RDONLY, &code));
    if (archive)
        return archive;
    zip_error_t error;
    zip_error_init_with_code(&error, code);
    const QString reason = zipErrorText(&error);
    zip_error_fini(&error);
    return fail(
        Text::tr("cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder")
            .arg(reason),
        path);
}

Result<ZipIndex> indexOf(zip_t *archive, const QString &path)
{
    if (const Result<> sizeCheck = checkCompressedSizes(archive, path); !sizeCheck)
        return tl::unexpected(sizeCheck.error());
    const Result<QHash<QString, zip_uint64_t>> entries = readEntries(archive, path);
    if (!entries)
        return tl::unexpected(entries.error());
    const std::optional<QString> root = findPackRoot(*entries);
    if (!root)
        return failNoPackRoot(path);
    ZipIndex index{*root, {}};
    for (auto entry = entries->keyValueBegin(); entry != entries->keyValueEnd(); ++entry) {
        if (entry->first.startsWith(*root))
            index.entries.insert(entry->first.mid(root->size()), entry->second);
    }
    return index;
}

} // namespace das
