#include "apply/switchfiles.h"

#include "support/fileio.h"
#include "support/posixfile.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>

namespace das {

namespace {

constexpr int kNewFolderPermissions = 0755;

/// A pending replacement or removal of one file in an installation folder.
struct StagedFileChange {
    QString target; ///< The path of the file, with symbolic links resolved.
    /// The temporary copy next to `target`. Empty if the file is to be removed.
    QString stagedCopyPath;
    /// The file status at the time of staging, used to detect a concurrent edit of the file.
    std::optional<struct stat> targetStatusWhenStaged;
};

/// Returns the temporary path for the new version of `target`. The path has an extra suffix, so
/// that the server does not load the temporary file (facts: files, datasource files).
QString temporaryPathFor(const QString &target)
{
    return target + u".das-setup-new"_s;
}

tl::unexpected<Error> concurrentEditError(const QString &path)
{
    return fail(Text::tr("was edited after the changes were computed; review them again"), path);
}

/// Copies the file `source` to `destination`. Fails if the copy does not have `expectedHash`.
Result<> copyVerified(const QString &source, const QString &destination,
                      const QString &expectedHash)
{
    const Result<QString> hash =
        copyFile(source, destination).and_then([&] { return hashOfFile(destination); });
    if (!hash)
        return tl::unexpected(hash.error());
    if (*hash != expectedHash)
        return fail(Text::tr("is damaged; nothing was changed"), source);
    return {};
}

/// Copies one version of `file` from the backup to a temporary file in the installation folder,
/// and adds the pending rename to `stagedChanges`. Does nothing if the file is already up to date.
Result<> stageFile(const BackupSet &backup, const BackupFileRecord &file, FileVersion version,
                   QList<StagedFileChange> &stagedChanges)
{
    const bool isDeploying = version == FileVersion::AfterDeployment;
    const QString &desiredContentHash = isDeploying ? file.after : file.before;
    const Result<QString> target = resolveTargetPath(backup.home, file.path);
    if (!target)
        return tl::unexpected(target.error());
    const Result<std::optional<struct stat>> targetStatusWhenStaged = readFileStatus(*target);
    const Result<QString> currentHash = hashOfFile(*target);
    if (!targetStatusWhenStaged || !currentHash)
        return tl::unexpected(targetStatusWhenStaged ? currentHash.error()
                                                     : targetStatusWhenStaged.error());
    if (*currentHash == desiredContentHash)
        return {};
    if (*currentHash != (isDeploying ? file.before : file.after))
        return isDeploying ? concurrentEditError(*target) : Result<>();
    StagedFileChange stagedChange{*target, {}, *targetStatusWhenStaged};
    if (!desiredContentHash.isEmpty()) {
        const QString backupCopyPath = isDeploying ? backup.contentAfterDeploymentPath(file)
                                                   : backup.contentBeforeDeploymentPath(file);
        stagedChange.stagedCopyPath = temporaryPathFor(*target);
        const Result<> copyResult =
            createFoldersWithOwner(QFileInfo(*target).path(), backup.home, kNewFolderPermissions)
                .and_then([&] {
                    return copyVerified(backupCopyPath, stagedChange.stagedCopyPath,
                                        desiredContentHash);
                });
        if (!copyResult)
            return copyResult;
    }
    stagedChanges.append(stagedChange);
    return {};
}

/// Fails if the file that is about to be replaced or removed has changed since stageFile() read it.
Result<> checkTargetUnmodified(const StagedFileChange &stagedChange)
{
    const Result<std::optional<struct stat>> currentStatus = readFileStatus(stagedChange.target);
    if (!currentStatus)
        return tl::unexpected(currentStatus.error());
    const auto hasSameInodeSizeAndTime = [](const struct stat &left, const struct stat &right) {
        return left.st_ino == right.st_ino && left.st_size == right.st_size &&
               left.st_mtim.tv_sec == right.st_mtim.tv_sec &&
               left.st_mtim.tv_nsec == right.st_mtim.tv_nsec;
    };
    if (currentStatus->has_value() != stagedChange.targetStatusWhenStaged.has_value() ||
        (stagedChange.targetStatusWhenStaged &&
         !hasSameInodeSizeAndTime(**currentStatus, *stagedChange.targetStatusWhenStaged)))
        return concurrentEditError(stagedChange.target);
    return {};
}

Result<> applyStagedChange(const StagedFileChange &stagedChange)
{
    if (const Result<> targetUnmodifiedResult = checkTargetUnmodified(stagedChange);
        !targetUnmodifiedResult)
        return targetUnmodifiedResult;
    return stagedChange.stagedCopyPath.isEmpty()
               ? removeFile(stagedChange.target)
               : renameFile(stagedChange.stagedCopyPath, stagedChange.target);
}

Result<> removeStagedFiles(const QList<BackupSet> &backups)
{
    for (const BackupSet &backup : backups) {
        for (const BackupFileRecord &file : backup.files) {
            const Result<QString> target = resolveTargetPath(backup.home, file.path);
            if (!target)
                return tl::unexpected(target.error());
            if (const Result<> removeResult = removeFile(temporaryPathFor(*target)); !removeResult)
                return removeResult;
        }
    }
    return {};
}

/// Removes the folders that the deployment created for new files and links, if they are empty.
void removeCreatedFolders(const BackupSet &backup)
{
    for (auto folder = backup.folders.crbegin(); folder != backup.folders.crend(); ++folder)
        QDir(backup.home).rmdir(*folder);
}

/// Returns whether `link` is a symbolic link to `home` or to a folder inside it.
bool isSymlinkInto(const QString &link, const QString &home)
{
    const QString resolvedTarget = QFileInfo(link).canonicalFilePath() + u'/';
    return QFileInfo(link).isSymLink() &&
           resolvedTarget.startsWith(QFileInfo(home).canonicalFilePath() + u'/');
}

/// Creates or removes the symbolic links that `backup` lists, so that they match `version`: the
/// state before or after the deployment. A link is removed only if it still points into the
/// installation folder.
Result<> updateSymlinks(const BackupSet &backup, FileVersion version)
{
    for (const BackupSymlinkRecord &link : backup.changedSymlinks) {
        const bool shouldLinkExist =
            link.isRemovedByDeployment == (version == FileVersion::BeforeDeployment);
        if (shouldLinkExist == isSymlinkInto(link.path, backup.home))
            continue;
        if (!shouldLinkExist)
            QFile::remove(link.path);
        else if (!QDir().mkpath(QFileInfo(link.path).path()) ||
                 !QFile::link(link.target, link.path))
            return fail(Text::tr("cannot create a symbolic link to %1").arg(link.target),
                        link.path);
    }
    return {};
}

} // namespace

Result<> switchFilesToVersion(const QList<BackupSet> &backups, FileVersion version)
{
    // Sync the backups to disk before writing any temporary file, because crash recovery finds the
    // temporary files through the backups' file lists. Then remove any temporary files that an
    // earlier attempt has left.
    if (const Result<> syncAndCleanUpResult =
            flushBackupsToDisk(backups).and_then([&backups] { return removeStagedFiles(backups); });
        !syncAndCleanUpResult)
        return syncAndCleanUpResult;
    QList<StagedFileChange> stagedChanges;
    QStringList foldersToSync;
    for (const BackupSet &backup : backups) {
        // syncFileSystems() skips folders that do not exist, and a restore may delete subfolders.
        // Add the installation folder itself, so that its file system is always synced.
        foldersToSync.append(backup.home);
        for (const BackupFileRecord &file : backup.files) {
            if (const Result<> stageResult = stageFile(backup, file, version, stagedChanges);
                !stageResult)
                return stageResult;
        }
    }
    for (const StagedFileChange &stagedChange : std::as_const(stagedChanges))
        foldersToSync.append(QFileInfo(stagedChange.target).path());
    foldersToSync.removeDuplicates();
    if (const Result<> syncResult = syncFileSystems(foldersToSync); !syncResult)
        return syncResult;
    for (const StagedFileChange &stagedChange : std::as_const(stagedChanges)) {
        if (const Result<> applyResult = applyStagedChange(stagedChange); !applyResult)
            return applyResult;
    }
    for (const BackupSet &backup : backups) {
        if (const Result<> updateSymlinksResult = updateSymlinks(backup, version);
            !updateSymlinksResult)
            return updateSymlinksResult;
        if (version == FileVersion::BeforeDeployment)
            removeCreatedFolders(backup);
    }
    return syncFileSystems(foldersToSync);
}

Result<QString> resolveTargetPath(const QString &home, const QString &path)
{
    const QString fullPath = home + u'/' + path;
    return QFileInfo(QFileInfo(fullPath).path()).isDir() ? resolveRealPath(fullPath) : fullPath;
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
