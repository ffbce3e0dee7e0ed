#include "apply/restorehomes.h"

#include "apply/asowner.h"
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

/// Reads the file at `path`. Returns no bytes if `hash` is empty, which marks a missing file.
Result<QByteArray> readIfPresent(const QString &hash, const QString &path)
{
    return hash.isEmpty() ? QByteArray() : readRegularFile(path);
}

/// Returns the files that were edited after the deployment, that is, whose content matches neither
/// the old nor the new version in the backup.
Result<QList<EditedFile>> editedFiles(const BackupSet &set)
{
    QList<EditedFile> edited;
    for (const SavedFile &file : set.files) {
        const Result<QString> target = resolveTargetPath(set.home, file.path);
        const Result<QString> hash = target ? hashOfFile(*target) : target;
        if (!hash)
            return tl::unexpected(hash.error());
        if (*hash == file.before || *hash == file.after)
            continue;
        const Result<QByteArray> currentContent = readIfPresent(*hash, *target);
        const Result<QByteArray> saved = readIfPresent(file.before, set.savedCopyPath(file));
        if (!currentContent || !saved)
            return tl::unexpected(currentContent ? saved.error() : currentContent.error());
        edited.append({set.home, file.path, *currentContent, *saved});
    }
    return edited;
}

/// Copies the current files into the backup, in place of the deployed versions, before a restore
/// overwrites them. This preserves manual edits and allows a failed restore to be rolled back.
Result<> saveCurrentFiles(BackupSet &set)
{
    for (SavedFile &file : set.files) {
        const Result<QString> target = resolveTargetPath(set.home, file.path);
        const Result<QString> currentHash = target ? hashOfFile(*target) : target;
        const Result<QString> backupCopyHash = hashOfFile(set.writtenCopyPath(file));
        if (!currentHash || !backupCopyHash)
            return tl::unexpected(currentHash ? backupCopyHash.error() : currentHash.error());
        file.after = *currentHash;
        if (currentHash->isEmpty() || *currentHash == file.before ||
            *currentHash == *backupCopyHash)
            continue;
        const QString copy = set.writtenCopyPath(file);
        const QString temporaryPath = copy + u".tmp"_s;
        const Result<> folderResult =
            makeFolders(QFileInfo(copy).path(), set.home, kPrivateFolderMode);
        const Result<> removed = folderResult ? removeFile(temporaryPath) : folderResult;
        const Result<> copyResult = removed ? copyFile(*target, temporaryPath) : removed;
        if (const Result<> renameResult = copyResult ? renameFile(temporaryPath, copy) : copyResult;
            !renameResult)
            return renameResult;
    }
    const Result<QByteArray> list = savedFilesList(set.files);
    return list ? replaceMetadataFile(set, u"list"_s, *list) : tl::unexpected(list.error());
}

/// Restores the files of all backups. After a failure, some files may already be restored.
Result<> restoreFiles(QList<BackupSet> &sets)
{
    for (BackupSet &set : sets) {
        if (const Result<> saveResult = saveCurrentFiles(set); !saveResult)
            return saveResult;
    }
    for (const BackupSet &set : std::as_const(sets)) {
        if (const Result<> markerResult = replaceMetadataFile(set, u"open"_s, "back\n");
            !markerResult)
            return markerResult;
    }
    return switchFiles(sets, FileVersion::Saved);
}

/// Returns the installation folders to their state before restoreFiles() failed.
Result<> revertFailedRestore(const QList<BackupSet> &sets)
{
    return switchFiles(sets, FileVersion::Written).and_then([&sets] { return closeSets(sets); });
}

bool isInterrupted(const BackupSet &set)
{
    return set.state == BackupState::Interrupted;
}

Result<QList<RestoredHome>> restoreSets(QList<BackupSet> sets)
{
    if (const Result<> restoreResult = restoreFiles(sets); !restoreResult) {
        Error error = restoreResult.error();
        if (std::ranges::any_of(sets, isInterrupted) || !revertFailedRestore(sets))
            error.message += Text::tr("; fix the cause, then run das-setup restore again");
        return tl::unexpected(error);
    }
    QList<RestoredHome> homes;
    for (BackupSet &set : sets) {
        RestoredHome restored{set.home, {}, {}, isInterrupted(set)};
        for (const SavedFile &file : std::as_const(set.files))
            restored.files.append(file.path);
        if (const Result<> renameResult = renameSet(set, set.name + u".restored"_s); !renameResult)
            return tl::unexpected(renameResult.error());
        restored.backup = set.folder();
        homes.append(restored);
    }
    return syncSets(sets).map([&homes] { return homes; });
}

/// Returns the newest backup of `home` that has not been restored, if there is one.
Result<std::optional<BackupSet>> newestBackup(const QString &home)
{
    Result<QList<BackupSet>> sets = backupSets(home);
    if (!sets)
        return tl::unexpected(sets.error());
    sets->removeIf([](const BackupSet &set) { return set.state == BackupState::Restored; });
    return sets->isEmpty() ? std::nullopt : std::optional(sets->last());
}

std::optional<BackupSet> newestBackupIfNamed(const QString &home, const QString &name)
{
    const Result<std::optional<BackupSet>> newest = newestBackup(home);
    return newest && *newest && (*newest)->name == name ? *newest : std::nullopt;
}

/// Returns whether an interrupted deployment had already written all its files. Backups are marked
/// as applied only after the last file, so one applied backup in any of its folders proves this.
bool wasFullyDeployed(const BackupSet &set)
{
    return !set.isBeingRestored && std::ranges::any_of(set.homes, [&set](const QString &home) {
        const std::optional<BackupSet> other = newestBackupIfNamed(home, set.name);
        return other && other->state == BackupState::Applied;
    });
}

/// Locks the folders and returns the newest backup of each. If any of these is interrupted, returns
/// only the backups of the interrupted deployments, including those in folders outside `homes`.
Result<QList<BackupSet>> setsToRestore(const QStringList &homes, std::vector<HomeLock> &locks)
{
    QList<BackupSet> sets;
    QSet<QString> visitedHomes;
    QSet<QString> interrupted;
    QStringList pendingHomes = homes;
    while (!pendingHomes.isEmpty()) {
        const Result<QString> home = realPathOf(pendingHomes.takeFirst());
        if (!home)
            return tl::unexpected(home.error());
        if (visitedHomes.contains(*home))
            continue;
        visitedHomes.insert(*home);
        // Skip folders without a backup before locking, because locking writes into the folder.
        if (const Result<std::optional<BackupSet>> existingBackup = newestBackup(*home);
            !existingBackup)
            return tl::unexpected(existingBackup.error());
        else if (!existingBackup->has_value())
            continue;
        Result<HomeLock> lock = HomeLock::take(*home);
        if (!lock)
            return tl::unexpected(lock.error());
        locks.push_back(std::move(*lock));
        const Result<std::optional<BackupSet>> newest = newestBackup(*home);
        if (!newest)
            return tl::unexpected(newest.error());
        if (!newest->has_value())
            continue; // Another process restored the backup before the lock was acquired.
        const BackupSet &set = **newest;
        sets.append(set);
        if (!isInterrupted(set))
            continue;
        interrupted.insert(set.name);
        for (const QString &other : wasFullyDeployed(set) ? QStringList() : set.homes) {
            const std::optional<BackupSet> otherHomeBackup = newestBackupIfNamed(other, set.name);
            if (otherHomeBackup && isInterrupted(*otherHomeBackup))
                pendingHomes.append(other);
        }
    }
    if (!interrupted.isEmpty())
        sets.removeIf([&](const BackupSet &set) { return !interrupted.contains(set.name); });
    return sets;
}

} // namespace

Result<RestoreOutcome> restoreHomes(const QStringList &homes, EditedFiles edited)
{
    const AsOwner owner(homes);
    std::vector<HomeLock> locks; // Declared after `owner`, so the locks are released first.
    const Result<QList<BackupSet>> sets = setsToRestore(homes, locks);
    if (!sets)
        return tl::unexpected(sets.error());
    RestoreOutcome outcome;
    for (const BackupSet &set : *sets) {
        const Result<QList<EditedFile>> found = editedFiles(set);
        if (!found)
            return tl::unexpected(found.error());
        outcome.edited.append(*found);
    }
    if (!outcome.edited.isEmpty() && edited == EditedFiles::Refuse)
        return outcome;
    const Result<QList<RestoredHome>> restored = restoreSets(*sets);
    if (!restored)
        return tl::unexpected(restored.error());
    return RestoreOutcome{{}, *restored};
}

Result<QStringList> removeRestoredBackups(const QStringList &homes)
{
    const AsOwner owner(homes);
    QStringList removed;
    for (const QString &home : homes) {
        const Result<HomeLock> lock = HomeLock::take(home);
        const Result<QList<BackupSet>> sets = backupSets(home);
        if (!lock || !sets)
            return tl::unexpected(lock ? sets.error() : lock.error());
        for (const BackupSet &set : *sets) {
            if (set.state != BackupState::Restored)
                continue;
            if (!QDir(set.folder()).removeRecursively())
                return fail(Text::tr("cannot be removed"), set.folder());
            removed.append(set.folder());
        }
    }
    return removed;
}

Result<QStringList> recoverHomes(const QStringList &homes)
{
    const AsOwner owner(homes);
    const Result<QStringList> interrupted = interruptedHomes(homes);
    if (!interrupted)
        return interrupted;
    QStringList partlyDeployedHomes;
    for (const QString &home : *interrupted) {
        const Result<QList<BackupSet>> sets = backupSets(home);
        if (!sets)
            return tl::unexpected(sets.error());
        for (const BackupSet &set : *sets) {
            if (set.state != BackupState::Interrupted)
                continue;
            if (!wasFullyDeployed(set))
                partlyDeployedHomes.append(home);
            else if (const Result<> closeResult = closeSets({set}); !closeResult)
                return tl::unexpected(closeResult.error());
        }
    }
    const Result<RestoreOutcome> outcome = restoreHomes(partlyDeployedHomes, EditedFiles::Refuse);
    if (!outcome)
        return tl::unexpected(outcome.error());
    if (!outcome->edited.isEmpty()) {
        const EditedFile &file = outcome->edited.first();
        return fail(Text::tr("was edited after an interrupted deployment; run das-setup restore "
                             "here to see the differences"),
                    file.home + u'/' + file.path);
    }
    QStringList recoveredHomes;
    for (const RestoredHome &home : outcome->homes)
        recoveredHomes.append(home.home);
    return recoveredHomes;
}

Result<QStringList> interruptedHomes(const QStringList &homes)
{
    QStringList interrupted;
    for (const QString &home : homes) {
        const Result<QList<BackupSet>> sets = backupSets(home);
        if (!sets)
            return tl::unexpected(sets.error());
        if (std::ranges::find(*sets, BackupState::Interrupted, &BackupSet::state) != sets->cend())
            interrupted.append(home);
    }
    return interrupted;
}

} // namespace das
