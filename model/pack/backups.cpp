#include "pack/backups.h"

#include "pack/folderownerscope.h"
#include "support/fileio.h"
#include "support/posixfile.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>

namespace das {

namespace {

constexpr QLatin1StringView kRestoredBackupSuffix{".restored"};

QString parseHashField(const QString &field)
{
    return field == u"-"_s ? QString() : field;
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

/// Reads the file "deployment" of a backup, which resources/node/history.sh describes.
void readDeploymentRecord(BackupSet &backup)
{
    const Result<QByteArray> record = readRegularFile(backup.folder() + u"/deployment"_s);
    // Version 2.0 wrote no record into local folders, but gave their backups the same name.
    if (!record)
        backup.deployment = backup.name;
    for (const QString &line : QString::fromUtf8(record.value_or(QByteArray())).split(u'\n')) {
        const QString value = line.section(u'=', 1);
        if (line.startsWith("id="_L1))
            backup.deployment = value;
        if (line.startsWith("start="_L1))
            backup.startCommand = value;
        if (!line.startsWith("roles="_L1))
            continue;
        backup.roles = Roles();
        for (const Role role : allRoles())
            backup.roles->setFlag(role, value.split(u' ').contains(roleName(role)));
    }
}

Result<BackupSet> readBackup(const QString &home, const QString &name)
{
    BackupSet backup{home, name, {}, {}, {}, {}};
    const QDir folder(backup.folder());
    const Result<QList<BackupFileRecord>> files = readBackupFileList(folder.filePath(u"list"_s));
    if (!files)
        return tl::unexpected(files.error());
    backup.files = *files;
    backup.state = name.endsWith(kRestoredBackupSuffix) ? BackupState::Restored
                   : folder.exists(u"open"_s)           ? BackupState::Interrupted
                                                        : BackupState::Applied;
    readDeploymentRecord(backup);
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
    return backupFolder(home) + u'/' + name;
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

Result<QString> hashOfFile(const QString &path)
{
    const Result<std::optional<struct stat>> status = readFileStatus(path);
    if (!status)
        return tl::unexpected(status.error());
    if (!status->has_value())
        return QString();
    const Result<QByteArray> bytes = readRegularFile(path);
    return bytes ? Result<QString>(sha256HexDigest(*bytes)) : tl::unexpected(bytes.error());
}

} // namespace das
