#include "apply/restorehomes.h"

#include "apply/folderownerscope.h"
#include "apply/homelock.h"
#include "apply/switchfiles.h"
#include "support/fileio.h"
#include "support/posixfile.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>
#include <QSet>

#include <algorithm>
#include <optional>
#include <vector>

namespace das {

namespace {

/// Returns the content of the file at `path`. `hash` is the file's recorded hash, which is empty
/// for a file that does not exist. In that case, returns an empty array without reading.
Result<QByteArray> readIfPresent(const QString &hash, const QString &path)
{
    return hash.isEmpty() ? QByteArray() : readRegularFile(path);
}

/// Returns the files that were edited after the deployment, that is, whose content matches neither
/// the old nor the new version in the backup.
Result<QList<EditedFile>> editedFiles(const BackupSet &backup)
{
    QList<EditedFile> filesEditedByHand;
    for (const BackupFileRecord &file : backup.files) {
        const Result<QString> targetPath = resolveTargetPath(backup.home, file.path);
        const Result<QString> currentHash = targetPath ? hashOfFile(*targetPath) : targetPath;
        if (!currentHash)
            return tl::unexpected(currentHash.error());
        if (*currentHash == file.before || *currentHash == file.after)
            continue;
        const Result<QByteArray> currentContent = readIfPresent(*currentHash, *targetPath);
        const Result<QByteArray> backedUpContent =
            readIfPresent(file.before, backup.contentBeforeDeploymentPath(file));
        if (!currentContent || !backedUpContent)
            return tl::unexpected(currentContent ? backedUpContent.error()
                                                 : currentContent.error());
        filesEditedByHand.append({backup.home, file.path, *currentContent, *backedUpContent});
    }
    return filesEditedByHand;
}

/// Saves the current files in the backup before a restore overwrites them. This keeps manual edits
/// from being lost, and allows a failed restore to be rolled back.
Result<> copyCurrentFilesIntoBackup(BackupSet &backup)
{
    for (BackupFileRecord &file : backup.files) {
        const Result<QString> targetPath = resolveTargetPath(backup.home, file.path);
        const Result<QString> currentHash = targetPath ? hashOfFile(*targetPath) : targetPath;
        const Result<QString> backupCopyHash = hashOfFile(backup.contentAfterDeploymentPath(file));
        if (!currentHash || !backupCopyHash)
            return tl::unexpected(currentHash ? backupCopyHash.error() : currentHash.error());
        file.after = *currentHash;
        if (currentHash->isEmpty() || *currentHash == file.before ||
            *currentHash == *backupCopyHash)
            continue;
        const QString backupCopyPath = backup.contentAfterDeploymentPath(file);
        const QString temporaryPath = backupCopyPath + u".tmp"_s;
        const Result<> copyResult =
            createFoldersWithOwner(QFileInfo(backupCopyPath).path(), backup.home,
                                   kPrivateFolderMode)
                .and_then([&] { return removeFile(temporaryPath); })
                .and_then([&] { return copyFile(*targetPath, temporaryPath); })
                .and_then([&] { return renameFile(temporaryPath, backupCopyPath); });
        if (!copyResult)
            return copyResult;
    }
    const Result<QByteArray> fileListContent = formatBackupFileList(backup.files);
    return fileListContent ? replaceMetadataFile(backup, u"list"_s, *fileListContent)
                           : tl::unexpected(fileListContent.error());
}

/// Restores the files of all backups. After a failure, some files may already be restored.
Result<> restoreFiles(QList<BackupSet> &backups)
{
    for (BackupSet &backup : backups) {
        if (const Result<> backUpFilesResult = copyCurrentFilesIntoBackup(backup);
            !backUpFilesResult)
            return backUpFilesResult;
    }
    for (const BackupSet &backup : std::as_const(backups)) {
        if (const Result<> markRestoringResult = replaceMetadataFile(backup, u"open"_s, "back\n");
            !markRestoringResult)
            return markRestoringResult;
    }
    return switchFilesToVersion(backups, FileVersion::BeforeDeployment);
}

/// Rolls back a failed restore by reinstalling the files that were in place before it started.
Result<> revertFailedRestore(const QList<BackupSet> &backups)
{
    return switchFilesToVersion(backups, FileVersion::AfterDeployment).and_then([&backups] {
        return markDeploymentFinished(backups);
    });
}

bool isInterrupted(const BackupSet &backup)
{
    return backup.state == BackupState::Interrupted;
}

Result<QList<RestoredHome>> restoreBackups(QList<BackupSet> backups)
{
    if (const Result<> restoreResult = restoreFiles(backups); !restoreResult) {
        Error error = restoreResult.error();
        if (std::ranges::any_of(backups, isInterrupted) || !revertFailedRestore(backups))
            error.message += Text::tr("; fix the cause, then run das-setup undo again");
        return tl::unexpected(error);
    }
    QList<RestoredHome> homes;
    for (BackupSet &backup : backups) {
        RestoredHome restoredHome{backup.home, {}, {}, isInterrupted(backup)};
        for (const BackupFileRecord &file : std::as_const(backup.files))
            restoredHome.files.append(file.path);
        if (const Result<> renameResult = renameBackup(backup, backup.name + u".restored"_s);
            !renameResult)
            return tl::unexpected(renameResult.error());
        restoredHome.backup = backup.folder();
        homes.append(restoredHome);
    }
    return flushBackupsToDisk(backups).map([&homes] { return homes; });
}

/// Returns the newest backup of `home` that has not been restored, if there is one.
Result<std::optional<BackupSet>> newestBackup(const QString &home)
{
    Result<QList<BackupSet>> backups = listBackups(home);
    if (!backups)
        return tl::unexpected(backups.error());
    backups->removeIf(
        [](const BackupSet &backup) { return backup.state == BackupState::Restored; });
    return backups->isEmpty() ? std::nullopt : std::optional(backups->last());
}

std::optional<BackupSet> newestBackupMatchingName(const QString &home, const QString &name)
{
    const Result<std::optional<BackupSet>> newestBackupAfterLocking = newestBackup(home);
    return newestBackupAfterLocking && *newestBackupAfterLocking &&
                   (*newestBackupAfterLocking)->name == name
               ? *newestBackupAfterLocking
               : std::nullopt;
}

/// Returns true if the interrupted deployment that created `backup` had already written all its
/// files. A deployment marks its backups as applied only after the last file is written, so one
/// marked backup in any installation folder proves it.
bool wasFullyDeployed(const BackupSet &backup)
{
    return !backup.isBeingRestored &&
           std::ranges::any_of(backup.homes, [&backup](const QString &home) {
               const std::optional<BackupSet> backupInOtherFolder =
                   newestBackupMatchingName(home, backup.name);
               return backupInOtherFolder && backupInOtherFolder->state == BackupState::Applied;
           });
}

/// Locks the installation folder `home` and returns its newest backup. A folder without a backup is
/// not locked, because locking writes into it.
Result<std::optional<BackupSet>> lockAndReadNewestBackup(const QString &home,
                                                         std::vector<HomeLock> &locks)
{
    if (Result<std::optional<BackupSet>> backup = newestBackup(home);
        !backup || !backup->has_value())
        return backup;
    Result<HomeLock> lock = HomeLock::acquire(home);
    if (!lock)
        return tl::unexpected(lock.error());
    locks.push_back(std::move(*lock));
    return newestBackup(home); // Another process may have undone the deployment in the meantime.
}

/// Returns the folders in which the deployment that created `backup` was interrupted too.
QStringList foldersInterruptedWith(const BackupSet &backup)
{
    QStringList folders = wasFullyDeployed(backup) ? QStringList() : backup.homes;
    folders.removeIf([&backup](const QString &folder) {
        const std::optional<BackupSet> otherBackup = newestBackupMatchingName(folder, backup.name);
        return !otherBackup || !isInterrupted(*otherBackup);
    });
    return folders;
}

/// Locks the installation folders `homes` and returns the newest backup of each.
///
/// If a deployment was interrupted, only the backups of that deployment are returned, because it
/// must be undone first. These backups can be in folders that `homes` does not list.
Result<QList<BackupSet>> lockAndFindBackupsToRestore(const QStringList &homes,
                                                     std::vector<HomeLock> &locks)
{
    QList<BackupSet> backups;
    QSet<QString> visitedFolders;
    QSet<QString> interruptedBackupNames;
    QStringList foldersToVisit = homes;
    while (!foldersToVisit.isEmpty()) {
        const Result<QString> home = resolveRealPath(foldersToVisit.takeFirst());
        if (!home)
            return tl::unexpected(home.error());
        if (visitedFolders.contains(*home))
            continue;
        visitedFolders.insert(*home);
        const Result<std::optional<BackupSet>> backup = lockAndReadNewestBackup(*home, locks);
        if (!backup)
            return tl::unexpected(backup.error());
        if (!backup->has_value())
            continue;
        backups.append(**backup);
        if (isInterrupted(backups.last())) {
            interruptedBackupNames.insert(backups.last().name);
            foldersToVisit += foldersInterruptedWith(backups.last());
        }
    }
    if (!interruptedBackupNames.isEmpty())
        backups.removeIf(
            [&](const BackupSet &backup) { return !interruptedBackupNames.contains(backup.name); });
    return backups;
}

} // namespace

Result<RestoreOutcome> restoreInstallationFolders(const QStringList &homes,
                                                  EditedFilePolicy editedFilePolicy)
{
    const FolderOwnerScope actAsFolderOwner(homes);
    // Declare the locks after the FolderOwnerScope, so that they are released before the thread
    // switches back to root.
    std::vector<HomeLock> locks;
    const Result<QList<BackupSet>> backups = lockAndFindBackupsToRestore(homes, locks);
    if (!backups)
        return tl::unexpected(backups.error());
    RestoreOutcome outcome;
    for (const BackupSet &backup : *backups) {
        const Result<QList<EditedFile>> editedFilesInFolder = editedFiles(backup);
        if (!editedFilesInFolder)
            return tl::unexpected(editedFilesInFolder.error());
        outcome.edited.append(*editedFilesInFolder);
    }
    if (!outcome.edited.isEmpty() && editedFilePolicy == EditedFilePolicy::Refuse)
        return outcome;
    const Result<QList<RestoredHome>> restoredHomes = restoreBackups(*backups);
    if (!restoredHomes)
        return tl::unexpected(restoredHomes.error());
    return RestoreOutcome{{}, *restoredHomes};
}

Result<QStringList> removeRestoredBackups(const QStringList &homes)
{
    const FolderOwnerScope actAsFolderOwner(homes);
    QStringList removedBackupPaths;
    for (const QString &home : homes) {
        const Result<HomeLock> lock = HomeLock::acquire(home);
        const Result<QList<BackupSet>> backups = listBackups(home);
        if (!lock || !backups)
            return tl::unexpected(lock ? backups.error() : lock.error());
        for (const BackupSet &backup : *backups) {
            if (backup.state != BackupState::Restored)
                continue;
            if (!QDir(backup.folder()).removeRecursively())
                return fail(Text::tr("cannot be removed"), backup.folder());
            removedBackupPaths.append(backup.folder());
        }
    }
    return removedBackupPaths;
}

Result<QStringList> recoverInterruptedDeployments(const QStringList &homes)
{
    const FolderOwnerScope actAsFolderOwner(homes);
    const Result<QStringList> interruptedFolderPaths = foldersWithInterruptedDeployment(homes);
    if (!interruptedFolderPaths)
        return interruptedFolderPaths;
    QStringList partlyDeployedFolders;
    for (const QString &home : *interruptedFolderPaths) {
        const Result<QList<BackupSet>> backups = listBackups(home);
        if (!backups)
            return tl::unexpected(backups.error());
        for (const BackupSet &backup : *backups) {
            if (backup.state != BackupState::Interrupted)
                continue;
            if (!wasFullyDeployed(backup))
                partlyDeployedFolders.append(home);
            else if (const Result<> markAppliedResult = markDeploymentFinished({backup});
                     !markAppliedResult)
                return tl::unexpected(markAppliedResult.error());
        }
    }
    const Result<RestoreOutcome> outcome =
        restoreInstallationFolders(partlyDeployedFolders, EditedFilePolicy::Refuse);
    if (!outcome)
        return tl::unexpected(outcome.error());
    if (!outcome->edited.isEmpty()) {
        const EditedFile &file = outcome->edited.first();
        return fail(Text::tr("was edited after an interrupted deployment; run das-setup undo "
                             "here to see the differences"),
                    file.home + u'/' + file.path);
    }
    QStringList recoveredFolders;
    for (const RestoredHome &home : outcome->homes)
        recoveredFolders.append(home.home);
    return recoveredFolders;
}

Result<QStringList> foldersWithInterruptedDeployment(const QStringList &homes)
{
    QStringList interruptedFolderPaths;
    for (const QString &home : homes) {
        const Result<QList<BackupSet>> backups = listBackups(home);
        if (!backups)
            return tl::unexpected(backups.error());
        if (std::ranges::find(*backups, BackupState::Interrupted, &BackupSet::state) !=
            backups->cend())
            interruptedFolderPaths.append(home);
    }
    return interruptedFolderPaths;
}

} // namespace das
