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

/// Returns the files of a backup that match neither their saved nor their deployed version.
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
        const Result<QByteArray> now = readIfPresent(*hash, *target);
        const Result<QByteArray> saved = readIfPresent(file.before, set.savedCopyPath(file));
        if (!now || !saved)
            return tl::unexpected(now ? saved.error() : now.error());
        edited.append({set.home, file.path, *now, *saved});
    }
    return edited;
}

/// Records the current files as the backup's written version. This preserves manual edits and
/// makes it possible to roll back a failed restore.
Result<> saveCurrentFiles(BackupSet &set)
{
    for (SavedFile &file : set.files) {
        const Result<QString> target = resolveTargetPath(set.home, file.path);
        const Result<QString> now = target ? hashOfFile(*target) : target;
        const Result<QString> kept = hashOfFile(set.writtenCopyPath(file));
        if (!now || !kept)
            return tl::unexpected(now ? kept.error() : now.error());
        file.after = *now;
        if (now->isEmpty() || *now == file.before || *now == *kept)
            continue;
        const QString copy = set.writtenCopyPath(file);
        const QString staged = copy + u".tmp"_s;
        const Result<> made = makeFolders(QFileInfo(copy).path(), set.home, kPrivateFolderMode);
        const Result<> removed = made ? removeFile(staged) : made;
        const Result<> copied = removed ? copyFile(*target, staged) : removed;
        if (const Result<> renamed = copied ? renameFile(staged, copy) : copied; !renamed)
            return renamed;
    }
    const Result<QByteArray> list = savedFilesList(set.files);
    return list ? replaceMetadataFile(set, u"list"_s, *list) : tl::unexpected(list.error());
}

/// Restores the files of all backups. After a failure, some files may already be restored.
Result<> restoreFiles(QList<BackupSet> &sets)
{
    for (BackupSet &set : sets) {
        if (const Result<> kept = saveCurrentFiles(set); !kept)
            return kept;
    }
    for (const BackupSet &set : std::as_const(sets)) {
        if (const Result<> opened = replaceMetadataFile(set, u"open"_s, "back\n"); !opened)
            return opened;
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
    if (const Result<> switched = restoreFiles(sets); !switched) {
        Error error = switched.error();
        if (std::ranges::any_of(sets, isInterrupted) || !revertFailedRestore(sets))
            error.message += Text::tr("; fix the cause, then run das-setup restore again");
        return tl::unexpected(error);
    }
    QList<RestoredHome> homes;
    for (BackupSet &set : sets) {
        RestoredHome restored{set.home, {}, {}, isInterrupted(set)};
        for (const SavedFile &file : std::as_const(set.files))
            restored.files.append(file.path);
        if (const Result<> renamed = renameSet(set, set.name + u".restored"_s); !renamed)
            return tl::unexpected(renamed.error());
        restored.backup = set.folder();
        homes.append(restored);
    }
    return syncSets(sets).map([&homes] { return homes; });
}

/// Returns the newest backup of `home` that has not been restored, if there is one.
Result<std::optional<BackupSet>> newestSet(const QString &home)
{
    Result<QList<BackupSet>> sets = backupSets(home);
    if (!sets)
        return tl::unexpected(sets.error());
    sets->removeIf([](const BackupSet &set) { return set.state == BackupState::Restored; });
    return sets->isEmpty() ? std::nullopt : std::optional(sets->last());
}

std::optional<BackupSet> newestSetIfNamed(const QString &home, const QString &name)
{
    const Result<std::optional<BackupSet>> newest = newestSet(home);
    return newest && *newest && (*newest)->name == name ? *newest : std::nullopt;
}

/// Returns whether the deployment of an interrupted backup had already written all its files. That
/// is the case if another of its backups is closed, because closing starts after the last file.
bool isComplete(const BackupSet &set)
{
    return !set.isBeingRestored && std::ranges::any_of(set.homes, [&set](const QString &home) {
        const std::optional<BackupSet> other = newestSetIfNamed(home, set.name);
        return other && other->state == BackupState::Applied;
    });
}

/// Locks the folders and returns the newest backup of each. If any of these is interrupted, returns
/// only the backups of the interrupted deployments, including those in folders outside `homes`.
Result<QList<BackupSet>> setsToRestore(const QStringList &homes, std::vector<HomeLock> &locks)
{
    QList<BackupSet> sets;
    QSet<QString> seen;
    QSet<QString> interrupted;
    QStringList waiting = homes;
    while (!waiting.isEmpty()) {
        const Result<QString> home = realPathOf(waiting.takeFirst());
        if (!home)
            return tl::unexpected(home.error());
        if (seen.contains(*home))
            continue;
        seen.insert(*home);
        // Skip folders without a backup before locking, because locking writes into the folder.
        if (const Result<std::optional<BackupSet>> existing = newestSet(*home); !existing)
            return tl::unexpected(existing.error());
        else if (!existing->has_value())
            continue;
        Result<HomeLock> lock = HomeLock::take(*home);
        if (!lock)
            return tl::unexpected(lock.error());
        locks.push_back(std::move(*lock));
        const Result<std::optional<BackupSet>> newest = newestSet(*home);
        if (!newest)
            return tl::unexpected(newest.error());
        if (!newest->has_value())
            continue; // Another process restored the backup before the lock was acquired.
        const BackupSet &set = **newest;
        sets.append(set);
        if (!isInterrupted(set))
            continue;
        interrupted.insert(set.name);
        for (const QString &other : isComplete(set) ? QStringList() : set.homes) {
            const std::optional<BackupSet> sibling = newestSetIfNamed(other, set.name);
            if (sibling && isInterrupted(*sibling))
                waiting.append(other);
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
    QStringList halfWritten;
    for (const QString &home : *interrupted) {
        const Result<QList<BackupSet>> sets = backupSets(home);
        if (!sets)
            return tl::unexpected(sets.error());
        for (const BackupSet &set : *sets) {
            if (set.state != BackupState::Interrupted)
                continue;
            if (!isComplete(set))
                halfWritten.append(home);
            else if (const Result<> closed = closeSets({set}); !closed)
                return tl::unexpected(closed.error());
        }
    }
    const Result<RestoreOutcome> outcome = restoreHomes(halfWritten, EditedFiles::Refuse);
    if (!outcome)
        return tl::unexpected(outcome.error());
    if (!outcome->edited.isEmpty()) {
        const EditedFile &file = outcome->edited.first();
        return fail(Text::tr("was edited after an interrupted deployment; run das-setup restore "
                             "here to see the differences"),
                    file.home + u'/' + file.path);
    }
    QStringList recovered;
    for (const RestoredHome &home : outcome->homes)
        recovered.append(home.home);
    return recovered;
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
