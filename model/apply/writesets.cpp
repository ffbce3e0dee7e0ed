#include "apply/writesets.h"

#include "apply/homelock.h"
#include "apply/restorehomes.h"
#include "apply/switchfiles.h"
#include "support/posixfile.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

#include <tuple>

namespace das {

namespace {

Result<std::vector<HomeLock>> lockInstallationFolders(const QStringList &homes)
{
    std::vector<HomeLock> locks;
    for (const QString &home : homes) {
        Result<HomeLock> lock = HomeLock::acquire(home);
        if (!lock)
            return tl::unexpected(lock.error());
        locks.push_back(std::move(*lock));
        const Result<QStringList> interruptedHomePaths = foldersWithInterruptedDeployment({home});
        if (!interruptedHomePaths)
            return tl::unexpected(interruptedHomePaths.error());
        if (!interruptedHomePaths->isEmpty())
            return fail(Text::tr("an earlier deployment was interrupted; run das-setup undo first"),
                        home);
    }
    return locks;
}

QByteArray installationPathsToJson(const QStringList &homes)
{
    return QJsonDocument(QJsonObject{{u"format"_s, u"das-setup-run"_s},
                                     {u"version"_s, 1},
                                     {u"homes"_s, QJsonArray::fromStringList(homes)}})
        .toJson();
}

/// Returns the folders that must be created for new files, as relative paths with parents first.
QStringList foldersToCreate(const BackupSet &backup)
{
    QSet<QString> absentFolderPaths;
    for (const BackupFileRecord &file : backup.files) {
        for (QString folder = QFileInfo(file.path).path();
             !QFileInfo(backup.home + u'/' + folder).isDir(); folder = QFileInfo(folder).path())
            absentFolderPaths.insert(folder);
    }
    QStringList sortedFolderPaths(absentFolderPaths.cbegin(), absentFolderPaths.cend());
    sortedFolderPaths.sort();
    return sortedFolderPaths;
}

Result<> createBackup(BackupSet &backup, qsizetype homeIndex,
                      const QList<MetadataFile> &metadataFiles,
                      const BackupContentWriter &fillBackup)
{
    // Remove the unfinished backup that a crashed das-setup process may have left.
    QDir(backup.folder()).removeRecursively();
    const Result<> createBackupFolderResult =
        createFoldersWithOwner(backup.folder(), backup.home, kPrivateFolderMode);
    if (const Result<> storeFilesResult =
            createBackupFolderResult ? fillBackup(backup, homeIndex) : createBackupFolderResult;
        !storeFilesResult)
        return storeFilesResult;
    backup.folders = foldersToCreate(backup);
    const Result<QByteArray> fileListContent = formatBackupFileList(backup.files);
    if (!fileListContent)
        return tl::unexpected(fileListContent.error());
    for (const auto &[name, bytes] :
         metadataFiles + QList<MetadataFile>{{u"folders"_s, backup.folders.join(u'\n').toUtf8()},
                                             {u"open"_s, {}},
                                             {u"list"_s, *fileListContent}}) {
        if (const Result<> writeResult = writeMetadataFile(backup, name, bytes); !writeResult)
            return writeResult;
    }
    return {};
}

/// Creates the backups, then writes the new files into the installation folders. The caller must
/// lock the folders first, and must roll back if this function fails.
Result<> backUpAndDeploy(QList<BackupSet> &backups, const QStringList &homes,
                         const QList<MetadataFile> &metadataFiles,
                         const BackupContentWriter &fillBackup)
{
    for (qsizetype i = 0; i < backups.size(); ++i) {
        if (const Result<> createBackupFolderResult =
                createBackup(backups[i], i, metadataFiles, fillBackup);
            !createBackupFolderResult)
            return createBackupFolderResult;
    }
    if (const Result<> syncResult = flushBackupsToDisk(backups); !syncResult)
        return syncResult;
    const QString backupName = newBackupName(homes);
    for (BackupSet &backup : backups) {
        if (const Result<> renameResult = renameBackup(backup, backupName); !renameResult)
            return renameResult;
    }
    // Mark the backups as applied only after all files are in place, because crash recovery
    // assumes that the deployment finished if any of its backups is marked.
    return switchFilesToVersion(backups, FileVersion::AfterDeployment).and_then([&backups] {
        return markDeploymentFinished(backups);
    });
}

/// Restores the previous files after a deployment failed with `error`. Returns that error, with
/// recovery instructions appended if restoring fails too.
Error rollBackDeployment(QList<BackupSet> &backups, Error error)
{
    if (const Result<> restoreResult = switchFilesToVersion(backups, FileVersion::BeforeDeployment);
        !restoreResult) {
        error.message +=
            Text::tr("; not all files were restored (%1): fix the cause, then run das-setup undo")
                .arg(restoreResult.error().text());
        return error;
    }
    for (BackupSet &backup : backups) {
        // Give the backup its temporary name back, so that ~HomeLock() deletes it as unfinished.
        // If the rename fails, `das-setup undo` cleans up the backup later.
        if (!backup.name.isEmpty())
            std::ignore = renameBackup(backup, {});
    }
    return error;
}

} // namespace

Result<QList<BackupSet>> deployWithBackups(const QStringList &homes,
                                           const QList<MetadataFile> &metadataFiles,
                                           const BackupContentWriter &fillBackup)
{
    const Result<std::vector<HomeLock>> locks = lockInstallationFolders(homes);
    if (!locks)
        return tl::unexpected(locks.error());
    QList<BackupSet> backups(homes.size());
    for (qsizetype i = 0; i < backups.size(); ++i)
        backups[i].home = homes[i];
    if (const Result<> writeResult = backUpAndDeploy(
            backups, homes,
            QList<MetadataFile>{{u"run.json"_s, installationPathsToJson(homes)}} + metadataFiles,
            fillBackup);
        !writeResult)
        return tl::unexpected(rollBackDeployment(backups, writeResult.error()));
    return backups;
}

Result<> createBackupCopyFolders(const BackupSet &backup, const BackupFileRecord &file)
{
    for (const QString &backupCopyPath :
         {backup.contentBeforeDeploymentPath(file), backup.contentAfterDeploymentPath(file)}) {
        const Result<> makeFoldersResult = createFoldersWithOwner(QFileInfo(backupCopyPath).path(),
                                                                  backup.home, kPrivateFolderMode);
        if (!makeFoldersResult)
            return makeFoldersResult;
    }
    return {};
}

} // namespace das
