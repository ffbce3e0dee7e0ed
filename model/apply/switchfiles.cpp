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
struct StagedFileMove {
    QString target; ///< The path of the file, with symbolic links resolved.
    /// The temporary copy next to `target`. Empty if the file is to be removed.
    QString stagedCopyPath;
    std::optional<struct stat> statusWhenStaged; ///< Used to detect concurrent edits of `target`.
};

/// Returns the temporary path at which the replacement for `target` is prepared. The suffix keeps
/// the server from loading it as a configuration file (facts: files, datasource files).
QString stagedPath(const QString &target)
{
    return target + u".das-setup-new"_s;
}

tl::unexpected<Error> concurrentEditError(const QString &path)
{
    return fail(Text::tr("was edited after the changes were computed; review them again"), path);
}

/// Copies the requested version of `file` next to its target and appends the move to `moves`. Does
/// nothing if the target already has that content.
Result<> stageFile(const BackupSet &backup, const SavedFile &file, FileVersion version,
                   QList<StagedFileMove> &moves)
{
    const bool isDeploying = version == FileVersion::Written;
    const QString &desiredContentHash = isDeploying ? file.after : file.before;
    const Result<QString> target = resolveTargetPath(backup.home, file.path);
    if (!target)
        return tl::unexpected(target.error());
    const Result<std::optional<struct stat>> statusWhenStaged = statusOf(*target);
    const Result<QString> currentHash = hashOfFile(*target);
    if (!statusWhenStaged || !currentHash)
        return tl::unexpected(statusWhenStaged ? currentHash.error() : statusWhenStaged.error());
    if (*currentHash == desiredContentHash)
        return {};
    if (*currentHash != (isDeploying ? file.before : file.after))
        return isDeploying ? concurrentEditError(*target) : Result<>();
    StagedFileMove move{*target, {}, *statusWhenStaged};
    if (!desiredContentHash.isEmpty()) {
        const QString backupCopyPath =
            isDeploying ? backup.newContentPath(file) : backup.oldContentPath(file);
        move.stagedCopyPath = stagedPath(*target);
        const Result<> folderResult =
            makeFolders(QFileInfo(*target).path(), backup.home, kNewFolderPermissions);
        if (!folderResult)
            return folderResult;
        if (const Result<> copyResult = copyFile(backupCopyPath, move.stagedCopyPath); !copyResult)
            return copyResult;
        const Result<QString> stagedCopyHash = hashOfFile(move.stagedCopyPath);
        if (!stagedCopyHash || *stagedCopyHash != desiredContentHash)
            return stagedCopyHash
                       ? fail(Text::tr("is damaged; nothing was changed"), backupCopyPath)
                       : tl::unexpected(stagedCopyHash.error());
    }
    moves.append(move);
    return {};
}

/// Fails if the target file was modified after the move was staged.
Result<> checkTargetUnmodified(const StagedFileMove &move)
{
    const Result<std::optional<struct stat>> currentStatus = statusOf(move.target);
    if (!currentStatus)
        return tl::unexpected(currentStatus.error());
    const auto hasSameInodeSizeAndTime = [](const struct stat &left, const struct stat &right) {
        return left.st_ino == right.st_ino && left.st_size == right.st_size &&
               left.st_mtim.tv_sec == right.st_mtim.tv_sec &&
               left.st_mtim.tv_nsec == right.st_mtim.tv_nsec;
    };
    if (currentStatus->has_value() != move.statusWhenStaged.has_value() ||
        (move.statusWhenStaged &&
         !hasSameInodeSizeAndTime(**currentStatus, *move.statusWhenStaged)))
        return concurrentEditError(move.target);
    return {};
}

Result<> commitMove(const StagedFileMove &move)
{
    if (const Result<> concurrentEditCheck = checkTargetUnmodified(move); !concurrentEditCheck)
        return concurrentEditCheck;
    return move.stagedCopyPath.isEmpty() ? removeFile(move.target)
                                         : renameFile(move.stagedCopyPath, move.target);
}

Result<> removeStagedFiles(const QList<BackupSet> &backups)
{
    for (const BackupSet &backup : backups) {
        for (const SavedFile &file : backup.files) {
            const Result<QString> target = resolveTargetPath(backup.home, file.path);
            if (!target)
                return tl::unexpected(target.error());
            if (const Result<> removeResult = removeFile(stagedPath(*target)); !removeResult)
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

/// Creates or removes the symbolic links recorded in the backup, so that they match `version`. A
/// link is left alone if it now points outside the installation folder or cannot be removed.
Result<> setSymlinksToVersion(const BackupSet &backup, FileVersion version)
{
    for (const SavedLink &link : backup.links) {
        const bool shouldLinkExist = link.isRemoval == (version == FileVersion::Saved);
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

Result<> installFileVersion(const QList<BackupSet> &backups, FileVersion version)
{
    // Flush the backups to disk first, so that after a crash their file lists can be used to find
    // and remove leftover temporary files.
    if (const Result<> cleanupResult =
            flushBackupsToDisk(backups).and_then([&backups] { return removeStagedFiles(backups); });
        !cleanupResult)
        return cleanupResult;
    QList<StagedFileMove> moves;
    QStringList foldersToFlush;
    for (const BackupSet &backup : backups) {
        // Flush through the installation folder too. Its subfolders are not enough, because a
        // restore may delete them before the final flush.
        foldersToFlush.append(backup.home);
        for (const SavedFile &file : backup.files) {
            if (const Result<> stageResult = stageFile(backup, file, version, moves); !stageResult)
                return stageResult;
        }
    }
    for (const StagedFileMove &move : std::as_const(moves))
        foldersToFlush.append(QFileInfo(move.target).path());
    foldersToFlush.removeDuplicates();
    if (const Result<> syncResult = syncFileSystems(foldersToFlush); !syncResult)
        return syncResult;
    for (const StagedFileMove &move : std::as_const(moves)) {
        if (const Result<> moveResult = commitMove(move); !moveResult)
            return moveResult;
    }
    for (const BackupSet &backup : backups) {
        if (const Result<> linkResult = setSymlinksToVersion(backup, version); !linkResult)
            return linkResult;
        if (version == FileVersion::Saved)
            removeCreatedFolders(backup);
    }
    return syncFileSystems(foldersToFlush);
}

Result<QString> resolveTargetPath(const QString &home, const QString &path)
{
    const QString fullPath = home + u'/' + path;
    return QFileInfo(QFileInfo(fullPath).path()).isDir() ? realPathOf(fullPath) : fullPath;
}

Result<QString> hashOfFile(const QString &path)
{
    const Result<std::optional<struct stat>> status = statusOf(path);
    if (!status)
        return tl::unexpected(status.error());
    if (!status->has_value())
        return QString();
    const Result<QByteArray> bytes = readRegularFile(path);
    return bytes ? Result<QString>(sha256Of(*bytes)) : tl::unexpected(bytes.error());
}

} // namespace das
