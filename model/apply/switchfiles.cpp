#include "apply/switchfiles.h"

#include "support/fileio.h"
#include "support/posixfile.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>

namespace das {

namespace {

constexpr int kFolderMode = 0755;

/// A pending replacement or removal of one file in an installation folder.
struct PendingMove {
    QString target; ///< The path of the file, with symbolic links resolved.
    QString staged; ///< The temporary copy next to `target`. Empty if the file is to be removed.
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
Result<> stageFile(const BackupSet &set, const SavedFile &file, FileVersion version,
                   QList<PendingMove> &moves)
{
    const bool isDeploying = version == FileVersion::Written;
    const QString &wantedHash = isDeploying ? file.after : file.before;
    const Result<QString> target = resolveTargetPath(set.home, file.path);
    if (!target)
        return tl::unexpected(target.error());
    const Result<std::optional<struct stat>> statusWhenStaged = statusOf(*target);
    const Result<QString> currentHash = hashOfFile(*target);
    if (!statusWhenStaged || !currentHash)
        return tl::unexpected(statusWhenStaged ? currentHash.error() : statusWhenStaged.error());
    if (*currentHash == wantedHash)
        return {};
    if (*currentHash != (isDeploying ? file.before : file.after))
        return isDeploying ? concurrentEditError(*target) : Result<>();
    PendingMove move{*target, {}, *statusWhenStaged};
    if (!wantedHash.isEmpty()) {
        const QString copy = isDeploying ? set.writtenCopyPath(file) : set.savedCopyPath(file);
        move.staged = stagedPath(*target);
        const Result<> folderResult = makeFolders(QFileInfo(*target).path(), set.home, kFolderMode);
        if (!folderResult)
            return folderResult;
        if (const Result<> copyResult = copyFile(copy, move.staged); !copyResult)
            return copyResult;
        const Result<QString> hash = hashOfFile(move.staged);
        if (!hash || *hash != wantedHash)
            return hash ? fail(Text::tr("is damaged; nothing was changed"), copy)
                        : tl::unexpected(hash.error());
    }
    moves.append(move);
    return {};
}

/// Fails if the target file was modified after the move was staged.
Result<> checkUnmodified(const PendingMove &move)
{
    const Result<std::optional<struct stat>> currentStatus = statusOf(move.target);
    if (!currentStatus)
        return tl::unexpected(currentStatus.error());
    const auto isSame = [](const struct stat &left, const struct stat &right) {
        return left.st_ino == right.st_ino && left.st_size == right.st_size &&
               left.st_mtim.tv_sec == right.st_mtim.tv_sec &&
               left.st_mtim.tv_nsec == right.st_mtim.tv_nsec;
    };
    if (currentStatus->has_value() != move.statusWhenStaged.has_value() ||
        (move.statusWhenStaged && !isSame(**currentStatus, *move.statusWhenStaged)))
        return concurrentEditError(move.target);
    return {};
}

Result<> commitMove(const PendingMove &move)
{
    if (const Result<> editCheck = checkUnmodified(move); !editCheck)
        return editCheck;
    return move.staged.isEmpty() ? removeFile(move.target) : renameFile(move.staged, move.target);
}

Result<> removeStagedFiles(const QList<BackupSet> &sets)
{
    for (const BackupSet &set : sets) {
        for (const SavedFile &file : set.files) {
            const Result<QString> target = resolveTargetPath(set.home, file.path);
            if (!target)
                return tl::unexpected(target.error());
            if (const Result<> removed = removeFile(stagedPath(*target)); !removed)
                return removed;
        }
    }
    return {};
}

/// Removes the folders that the deployment created for new files and links, if they are empty.
void removeFolders(const BackupSet &set)
{
    for (auto folder = set.folders.crbegin(); folder != set.folders.crend(); ++folder)
        QDir(set.home).rmdir(*folder);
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
Result<> switchSymlinks(const BackupSet &set, FileVersion version)
{
    for (const SavedLink &link : set.links) {
        const bool shouldExist = link.isRemoval == (version == FileVersion::Saved);
        if (shouldExist == isSymlinkInto(link.path, set.home))
            continue;
        if (!shouldExist)
            QFile::remove(link.path);
        else if (!QDir().mkpath(QFileInfo(link.path).path()) ||
                 !QFile::link(link.target, link.path))
            return fail(Text::tr("cannot create a symbolic link to %1").arg(link.target),
                        link.path);
    }
    return {};
}

} // namespace

Result<> switchFiles(const QList<BackupSet> &sets, FileVersion version)
{
    // Flush the backups to disk first, so that after a crash their file lists can be used to find
    // and remove leftover temporary files.
    if (const Result<> cleanupResult =
            syncSets(sets).and_then([&sets] { return removeStagedFiles(sets); });
        !cleanupResult)
        return cleanupResult;
    QList<PendingMove> moves;
    QStringList folders;
    for (const BackupSet &set : sets) {
        // Always flush the installation folder itself, because a restore may delete its subfolders.
        folders.append(set.home);
        for (const SavedFile &file : set.files) {
            if (const Result<> staged = stageFile(set, file, version, moves); !staged)
                return staged;
        }
    }
    for (const PendingMove &move : std::as_const(moves))
        folders.append(QFileInfo(move.target).path());
    folders.removeDuplicates();
    if (const Result<> syncResult = syncFileSystems(folders); !syncResult)
        return syncResult;
    for (const PendingMove &move : std::as_const(moves)) {
        if (const Result<> moveResult = commitMove(move); !moveResult)
            return moveResult;
    }
    for (const BackupSet &set : sets) {
        if (const Result<> linkResult = switchSymlinks(set, version); !linkResult)
            return linkResult;
        if (version == FileVersion::Saved)
            removeFolders(set);
    }
    return syncFileSystems(folders);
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
