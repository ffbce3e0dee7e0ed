#include "apply/homelock.h"

#include "apply/backupset.h"
#include "apply/folderownerscope.h"
#include "support/posixfile.h"
#include "support/text.h"

#include <QDir>
#include <QDirIterator>
#include <QSysInfo>

#include <cerrno>
#include <csignal>
#include <tuple>
#include <utility>

#include <unistd.h>

namespace das {

namespace {

const QString kLockSubfolderPath = u"/lock"_s;

/// Returns "PID@HOST", the name of the file that a lock holder creates in das-setup-backup/lock.
/// lock_files() in resources/node/backups.sh uses the same format.
QString lockFileNameForProcess(qint64 processId)
{
    return u"%1@%2"_s.arg(processId).arg(QSysInfo::machineHostName());
}

/// Returns whether the process that created a lock file may still be running. A process on another
/// host is assumed to be running.
bool isLockHolderPossiblyAlive(const QString &lockFileName)
{
    const qint64 processId = lockFileName.section(u'@', 0, 0).toLongLong();
    return lockFileName != lockFileNameForProcess(processId) || ::kill(pid_t(processId), 0) == 0 ||
           errno != ESRCH;
}

QStringList listLockFiles(const QString &lockFolder)
{
    return QDir(lockFolder).entryList(QDir::Files | QDir::Hidden);
}

tl::unexpected<Error> alreadyLockedError(const QString &home, const QString &lockFileName)
{
    return fail(
        Text::tr("another das-setup is deploying here (process %1 on %2); try again later. If that "
                 "process has ended, remove %3")
            .arg(lockFileName.section(u'@', 0, 0), lockFileName.section(u'@', 1),
                 backupFolder(home) + kLockSubfolderPath),
        home);
}

/// Fails if the backup folder is or contains a symbolic link, which could redirect writes.
Result<> checkNoSymlinks(const QString &backupFolderPath)
{
    QDirIterator files(backupFolderPath, QDir::AllEntries | QDir::Hidden | QDir::System,
                       QDirIterator::Subdirectories);
    QFileInfo file(backupFolderPath);
    while (!file.isSymLink() && files.hasNext())
        file = QFileInfo(files.next());
    if (!file.isSymLink())
        return {};
    return fail(Text::tr("must not be a symbolic link; remove it"), file.filePath());
}

/// Fails unless the newly created file `createdFilePath` has the same owner as the installation
/// folder.
Result<> checkFileOwnerMatchesFolder(const QString &home, const QString &createdFilePath)
{
    const Result<std::optional<struct stat>> homeStatus = readFileStatus(home);
    const Result<std::optional<struct stat>> createdFileStatus = readFileStatus(createdFilePath);
    if (!homeStatus || !createdFileStatus)
        return tl::unexpected(homeStatus ? createdFileStatus.error() : homeStatus.error());
    if (*homeStatus && *createdFileStatus && (*homeStatus)->st_uid == (*createdFileStatus)->st_uid)
        return {};
    return fail(
        Text::tr("belongs to another user; deploy this node separately, as that user or as root"),
        home);
}

} // namespace

Result<HomeLock> HomeLock::acquire(const QString &home)
{
    if (FolderOwnerScope({home}).hasFailed())
        return fail(
            Text::tr("root cannot switch to the owner of this folder; run das-setup as that user"),
            home);
    const QString backupFolderPath = backupFolder(home);
    if (const Result<> noSymlinksResult = checkNoSymlinks(backupFolderPath); !noSymlinksResult)
        return tl::unexpected(noSymlinksResult.error());
    const QString lockFolder = backupFolderPath + kLockSubfolderPath;
    for (const QString &lockFileName : listLockFiles(lockFolder)) {
        if (isLockHolderPossiblyAlive(lockFileName))
            return alreadyLockedError(home, lockFileName);
        if (const Result<> removeResult = removeFile(lockFolder + u'/' + lockFileName);
            !removeResult)
            return tl::unexpected(removeResult.error());
    }
    QDir().rmdir(lockFolder);
    const QString ownLockFileName = lockFileNameForProcess(::getpid());
    Result<> lockResult = createFoldersWithOwner(lockFolder, home, kPrivateFolderMode);
    if (lockResult)
        lockResult = createFileWithOwnerOf(fileToCopyOwnerFrom(home), 0600,
                                           lockFolder + u'/' + ownLockFileName, {});
    if (lockResult)
        lockResult = checkFileOwnerMatchesFolder(home, lockFolder + u'/' + ownLockFileName);
    if (!lockResult) {
        // A failure is harmless: the next das-setup process removes the stale lock file.
        std::ignore = removeFile(lockFolder + u'/' + ownLockFileName);
        QDir().rmdir(lockFolder);
        // Remove the backup folder if it is empty. This process may have just created it as the
        // wrong user, which would keep the installation's owner from writing backups.
        QDir().rmdir(backupFolderPath);
        return tl::unexpected(lockResult.error());
    }
    // Look for other lock files again. If two processes create their lock files at the same time,
    // at least one of them sees the other's file and gives up.
    for (const QString &lockFileName : listLockFiles(lockFolder)) {
        if (lockFileName == ownLockFileName)
            continue;
        // Give up the lock. If the removal fails, a later process removes the stale lock file.
        std::ignore = removeFile(lockFolder + u'/' + ownLockFileName);
        return alreadyLockedError(home, lockFileName);
    }
    return HomeLock(home);
}

HomeLock::HomeLock(HomeLock &&other) noexcept
    : m_lockedFolderPath(std::exchange(other.m_lockedFolderPath, {}))
{
}

HomeLock::~HomeLock()
{
    if (m_lockedFolderPath.isEmpty())
        return;
    BackupSet unfinishedBackup;
    unfinishedBackup.home = m_lockedFolderPath;
    QDir(unfinishedBackup.folder()).removeRecursively();
    QDir lockFolder(backupFolder(m_lockedFolderPath) + kLockSubfolderPath);
    // Try the removal twice, because a leftover lock would block other deployments.
    if (!lockFolder.removeRecursively())
        lockFolder.removeRecursively();
    QDir().rmdir(backupFolder(m_lockedFolderPath));
}

} // namespace das
