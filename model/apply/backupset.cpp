#include "apply/backupset.h"

#include "apply/folderownerscope.h"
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

constexpr QLatin1StringView kRestoredBackupSuffix{".restored"};
constexpr int kOwnerOnlyFileMode = 0600;

QString parseHashField(const QString &field)
{
    return field == u"-"_s ? QString() : field;
}

QByteArray formatHashField(const QString &hash)
{
    return hash.isEmpty() ? "-" : hash.toLatin1();
}

Result<QList<BackupFileRecord>> readBackupFileList(const QString &path)
{
    const Result<QByteArray> bytes = readRegularFile(path);
    if (!bytes)
        return tl::unexpected(bytes.error());
    QList<BackupFileRecord> files;
    const QStringList lines = QString::fromUtf8(*bytes).split(u'\n', Qt::SkipEmptyParts);
    for (qsizetype i = 0; i < lines.size(); ++i) {
        const QString hashBeforeDeployment = lines[i].section(u' ', 0, 0);
        const QString hashAfterDeployment = lines[i].section(u' ', 1, 1);
        const QString relativePath = lines[i].section(u' ', 2);
        const bool isUnsafePath = relativePath.isEmpty() || relativePath.startsWith(u'/') ||
                                  relativePath.split(u'/').contains(u".."_s);
        if (isUnsafePath || hashAfterDeployment.isEmpty())
            return fail(Text::tr("is not a file list of a das-setup backup"), path, int(i) + 1);
        files.append({parseHashField(hashBeforeDeployment), parseHashField(hashAfterDeployment),
                      relativePath});
    }
    if (files.isEmpty() && !QDir(QFileInfo(path).path() + u"/files"_s).isEmpty())
        return fail(Text::tr("is damaged: the list of saved files is empty"), path);
    return files;
}

/// Returns the name of a backup's list of symbolic links: "unlink" for the links that the
/// deployment removed, or "link" for the links that it created.
QString symlinkListFileName(bool isRemovedByDeployment)
{
    return isRemovedByDeployment ? u"unlink"_s : u"link"_s;
}

QStringList readDeployedFolderPaths(const QString &path)
{
    const Result<QByteArray> bytes = readRegularFile(path);
    if (!bytes)
        return {};
    return QJsonDocument::fromJson(*bytes)[u"homes"_s].toVariant().toStringList();
}

Result<BackupSet> readBackup(const QString &home, const QString &name)
{
    BackupSet backup{home, name, {}, {}, {}, {}, {}, {}};
    const QDir folder(backup.folder());
    const Result<QList<BackupFileRecord>> files = readBackupFileList(folder.filePath(u"list"_s));
    if (!files)
        return tl::unexpected(files.error());
    backup.files = *files;
    const Result<QByteArray> inProgressMarker = readRegularFile(folder.filePath(u"open"_s));
    backup.state = name.endsWith(kRestoredBackupSuffix) ? BackupState::Restored
                   : inProgressMarker                   ? BackupState::Interrupted
                                                        : BackupState::Applied;
    backup.isBeingRestored = inProgressMarker && !inProgressMarker->isEmpty();
    backup.homes = readDeployedFolderPaths(folder.filePath(u"run.json"_s));
    if (const Result<QByteArray> folders = readRegularFile(folder.filePath(u"folders"_s)))
        backup.folders = QString::fromUtf8(*folders).split(u'\n', Qt::SkipEmptyParts);
    backup.folders.sort();
    for (const bool isRemovedByDeployment : {false, true}) {
        const Result<QByteArray> symlinkListContent =
            readRegularFile(folder.filePath(symlinkListFileName(isRemovedByDeployment)));
        const QStringList lines = QFile::decodeName(symlinkListContent.value_or(QByteArray()))
                                      .split(u'\n', Qt::SkipEmptyParts);
        for (qsizetype i = 0; i < lines.size(); i += 2)
            backup.changedSymlinks.append({lines[i], lines.value(i + 1), isRemovedByDeployment});
    }
    return backup;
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

QString BackupSet::contentBeforeDeploymentPath(const BackupFileRecord &file) const
{
    return folder() + u"/files/"_s + file.path;
}

QString BackupSet::contentAfterDeploymentPath(const BackupFileRecord &file) const
{
    return folder() + u"/written/"_s + file.path;
}

QString backupFolder(const QString &home)
{
    return home + u"/das-setup-backup"_s;
}

QString fileToCopyOwnerFrom(const QString &home)
{
    return home + u"/bin/version.txt"_s;
}

Result<QList<BackupSet>> listBackups(const QString &home)
{
    const FolderOwnerScope owner({home});
    QList<BackupSet> backups;
    if (const Result<> readAccessResult = checkReadable(backupFolder(home)); !readAccessResult)
        return tl::unexpected(readAccessResult.error());
    const QDir folder(backupFolder(home));
    for (const QString &name :
         folder.entryList({u"*Z-*"_s}, QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
        if (const Result<> readAccessResult = checkReadable(folder.filePath(name));
            !readAccessResult)
            return tl::unexpected(readAccessResult.error());
        // Every complete backup has an index file named "list". Skip a backup without one, because
        // it has been partly deleted.
        if (!folder.exists(name + u"/list"_s))
            continue;
        const Result<BackupSet> backup = readBackup(home, name);
        if (!backup)
            return tl::unexpected(backup.error());
        backups.append(*backup);
    }
    return backups;
}

QString newBackupName(const QStringList &homes)
{
    QString timestamp = QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd'T'HHmmss'Z'"_s);
    // A backup name ends in a sequence number, as in "20261122T101500Z-101". Start at 101 instead
    // of 1, so that the numbers have equal length and the names sort correctly as text.
    int sequenceNumber = 101;
    for (const QString &home : homes) {
        for (const QString &name : QDir(backupFolder(home)).entryList({u"*Z-*"_s}, QDir::Dirs)) {
            const QString existingTimestamp = name.section(u'-', 0, 0);
            const int nextSequenceNumber = name.section(u'-', 1).section(u'.', 0, 0).toInt() + 1;
            if (existingTimestamp >= timestamp) {
                sequenceNumber = existingTimestamp > timestamp
                                     ? nextSequenceNumber
                                     : qMax(sequenceNumber, nextSequenceNumber);
                timestamp = existingTimestamp;
            }
        }
    }
    return u"%1-%2"_s.arg(timestamp).arg(sequenceNumber);
}

Result<> renameBackup(BackupSet &backup, const QString &name)
{
    const QString oldFolderPath = backup.folder();
    backup.name = name;
    return renameFile(oldFolderPath, backup.folder());
}

Result<> flushBackupsToDisk(const QList<BackupSet> &backups)
{
    QStringList folders;
    for (const BackupSet &backup : backups)
        folders.append(backup.folder());
    return syncFileSystems(folders);
}

Result<> markDeploymentFinished(const QList<BackupSet> &backups)
{
    for (const BackupSet &backup : backups) {
        if (const Result<> removeResult = removeFile(backup.folder() + u"/open"_s); !removeResult)
            return removeResult;
    }
    return flushBackupsToDisk(backups);
}

Result<> writeMetadataFile(const BackupSet &backup, const QString &name, const QByteArray &text)
{
    return createFileWithOwnerOf(fileToCopyOwnerFrom(backup.home), kOwnerOnlyFileMode,
                                 backup.folder() + u'/' + name, text);
}

Result<> replaceMetadataFile(const BackupSet &backup, const QString &name, const QByteArray &text)
{
    const QString path = backup.folder() + u'/' + name;
    const QString temporarySuffix = u".tmp"_s;
    return removeFile(path + temporarySuffix)
        .and_then([&] { return writeMetadataFile(backup, name + temporarySuffix, text); })
        .and_then([&] { return flushBackupsToDisk({backup}); })
        .and_then([&] { return renameFile(path + temporarySuffix, path); });
}

Result<QByteArray> formatBackupFileList(const QList<BackupFileRecord> &files)
{
    QByteArray fileListContent;
    for (const BackupFileRecord &file : files) {
        if (file.path.contains(u'\n'))
            return fail(Text::tr("the file name contains a line break; rename it"), file.path);
        fileListContent += formatHashField(file.before) + ' ' + formatHashField(file.after) + ' ' +
                           file.path.toUtf8() + '\n';
    }
    return fileListContent;
}

} // namespace das
