#include "apply/backupset.h"

#include "apply/asowner.h"
#include "support/fileio.h"
#include "support/posixfile.h"
#include "support/text.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace das {

namespace {

constexpr QLatin1StringView kRestoredSuffix{".restored"};
constexpr int kPrivateMode = 0600;

QString parseHashField(const QString &field)
{
    return field == u"-"_s ? QString() : field;
}

QByteArray formatHashField(const QString &hash)
{
    return hash.isEmpty() ? "-" : hash.toLatin1();
}

Result<QList<SavedFile>> readSavedFilesList(const QString &path)
{
    const Result<QByteArray> bytes = readRegularFile(path);
    if (!bytes)
        return tl::unexpected(bytes.error());
    QList<SavedFile> files;
    const QStringList lines = QString::fromUtf8(*bytes).split(u'\n', Qt::SkipEmptyParts);
    for (qsizetype i = 0; i < lines.size(); ++i) {
        const QString before = lines[i].section(u' ', 0, 0);
        const QString after = lines[i].section(u' ', 1, 1);
        const QString name = lines[i].section(u' ', 2);
        const bool isUnsafePath =
            name.isEmpty() || name.startsWith(u'/') || name.split(u'/').contains(u".."_s);
        if (isUnsafePath || after.isEmpty())
            return fail(Text::tr("is not a file list of a das-setup backup"), path, int(i) + 1);
        files.append({parseHashField(before), parseHashField(after), name});
    }
    if (files.isEmpty() && !QDir(QFileInfo(path).path() + u"/files"_s).isEmpty())
        return fail(Text::tr("is damaged: the list of saved files is empty"), path);
    return files;
}

/// Returns the name of the backup's metadata file that lists removed or created symbolic links.
QString linkListFileName(bool isRemoval)
{
    return isRemoval ? u"unlink"_s : u"link"_s;
}

QStringList readHomes(const QString &path)
{
    const Result<QByteArray> bytes = readRegularFile(path);
    if (!bytes)
        return {};
    QStringList homes;
    for (const QJsonValue &home : QJsonDocument::fromJson(*bytes)[u"homes"_s].toArray())
        homes.append(home.toString());
    return homes;
}

Result<BackupSet> readBackup(const QString &home, const QString &name)
{
    BackupSet set{home, name, {}, {}, {}, {}, {}, {}};
    const QDir folder(set.folder());
    const Result<QList<SavedFile>> files = readSavedFilesList(folder.filePath(u"list"_s));
    if (!files)
        return tl::unexpected(files.error());
    set.files = *files;
    const Result<QByteArray> openMarker = readRegularFile(folder.filePath(u"open"_s));
    set.state = name.endsWith(kRestoredSuffix) ? BackupState::Restored
                : openMarker                   ? BackupState::Interrupted
                                               : BackupState::Applied;
    set.isBeingRestored = openMarker && !openMarker->isEmpty();
    set.homes = readHomes(folder.filePath(u"run.json"_s));
    if (const Result<QByteArray> folders = readRegularFile(folder.filePath(u"folders"_s)))
        set.folders = QString::fromUtf8(*folders).split(u'\n', Qt::SkipEmptyParts);
    set.folders.sort();
    for (const bool isRemoval : {false, true}) {
        const Result<QByteArray> linkList =
            readRegularFile(folder.filePath(linkListFileName(isRemoval)));
        const QStringList lines =
            QFile::decodeName(linkList.value_or(QByteArray())).split(u'\n', Qt::SkipEmptyParts);
        for (qsizetype i = 0; i < lines.size(); i += 2)
            set.links.append({lines[i], lines.value(i + 1), isRemoval});
    }
    return set;
}

Result<> checkReadable(const QString &folder)
{
    const QFileInfo info(folder);
    if (!info.exists() || (info.isReadable() && info.isExecutable()))
        return {};
    return fail(Text::tr("permission denied; run this as its owner or as root"), folder);
}

} // namespace

QString BackupSet::folder() const
{
    return backupFolder(home) + u'/' + (name.isEmpty() ? u"new"_s : name);
}

QString BackupSet::savedCopyPath(const SavedFile &file) const
{
    return folder() + u"/files/"_s + file.path;
}

QString BackupSet::writtenCopyPath(const SavedFile &file) const
{
    return folder() + u"/written/"_s + file.path;
}

QString backupFolder(const QString &home)
{
    return home + u"/das-setup-backup"_s;
}

QString ownerReferenceFile(const QString &home)
{
    return home + u"/bin/version.txt"_s;
}

Result<QList<BackupSet>> backupSets(const QString &home)
{
    const AsOwner owner({home});
    QList<BackupSet> sets;
    if (const Result<> accessCheck = checkReadable(backupFolder(home)); !accessCheck)
        return tl::unexpected(accessCheck.error());
    const QDir folder(backupFolder(home));
    for (const QString &name :
         folder.entryList({u"*Z-*"_s}, QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
        if (const Result<> accessCheck = checkReadable(folder.filePath(name)); !accessCheck)
            return tl::unexpected(accessCheck.error());
        // Skip a backup without a file list: it is left over from an interrupted deletion.
        if (!folder.exists(name + u"/list"_s))
            continue;
        const Result<BackupSet> set = readBackup(home, name);
        if (!set)
            return tl::unexpected(set.error());
        sets.append(*set);
    }
    return sets;
}

QString newBackupName(const QStringList &homes)
{
    QString time = QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd'T'HHmmss'Z'"_s);
    int counter = 101;
    for (const QString &home : homes) {
        for (const QString &name : QDir(backupFolder(home)).entryList({u"*Z-*"_s}, QDir::Dirs)) {
            const QString existingTime = name.section(u'-', 0, 0);
            const int nextCounter = name.section(u'-', 1).section(u'.', 0, 0).toInt() + 1;
            if (existingTime >= time) {
                counter = existingTime > time ? nextCounter : qMax(counter, nextCounter);
                time = existingTime;
            }
        }
    }
    return u"%1-%2"_s.arg(time).arg(counter);
}

Result<> renameSet(BackupSet &set, const QString &name)
{
    const QString from = set.folder();
    set.name = name;
    return renameFile(from, set.folder());
}

Result<> syncSets(const QList<BackupSet> &sets)
{
    QStringList folders;
    for (const BackupSet &set : sets)
        folders.append(set.folder());
    return syncFileSystems(folders);
}

Result<> closeSets(const QList<BackupSet> &sets)
{
    for (const BackupSet &set : sets) {
        if (const Result<> removeResult = removeFile(set.folder() + u"/open"_s); !removeResult)
            return removeResult;
    }
    return syncSets(sets);
}

Result<> writeMetadataFile(const BackupSet &set, const QString &name, const QByteArray &text)
{
    return createFileWithOwnerOf(ownerReferenceFile(set.home), kPrivateMode,
                                 set.folder() + u'/' + name, text);
}

Result<> replaceMetadataFile(const BackupSet &set, const QString &name, const QByteArray &text)
{
    const QString path = set.folder() + u'/' + name;
    const QString suffix = u".tmp"_s;
    return removeFile(path + suffix)
        .and_then([&] { return writeMetadataFile(set, name + suffix, text); })
        .and_then([&] { return syncSets({set}); })
        .and_then([&] { return renameFile(path + suffix, path); });
}

Result<QByteArray> savedFilesList(const QList<SavedFile> &files)
{
    QByteArray list;
    for (const SavedFile &file : files) {
        if (file.path.contains(u'\n'))
            return fail(Text::tr("the file name contains a line break; rename it"), file.path);
        list += formatHashField(file.before) + ' ' + formatHashField(file.after) + ' ' +
                file.path.toUtf8() + '\n';
    }
    return list;
}

} // namespace das
