#include "apply/homelock.h"

#include "apply/asowner.h"
#include "apply/backupset.h"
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

const QString kLockFolder = u"/lock"_s;

/// Returns "PID@HOST", the name of the file that a lock holder creates in das-setup-backup/lock.
/// lock_home() in resources/scripts/common.sh uses the same format.
QString lockEntryName(qint64 processId)
{
    return u"%1@%2"_s.arg(processId).arg(QSysInfo::machineHostName());
}

/// Returns whether the process that created a lock entry may still be running. A process on
/// another host is assumed to be running.
bool mayStillBeRunning(const QString &entry)
{
    const qint64 processId = entry.section(u'@', 0, 0).toLongLong();
    return entry != lockEntryName(processId) || ::kill(pid_t(processId), 0) == 0 || errno != ESRCH;
}

QStringList lockEntries(const QString &lock)
{
    return QDir(lock).entryList(QDir::Files | QDir::Hidden);
}

tl::unexpected<Error> lockedError(const QString &home, const QString &entry)
{
    return fail(
        Text::tr("another das-setup is deploying here (process %1 on %2); try again later. If that "
                 "process has ended, remove %3")
            .arg(entry.section(u'@', 0, 0), entry.section(u'@', 1),
                 backupFolder(home) + kLockFolder),
        home);
}

/// Fails if the backup folder is or contains a symbolic link, which could redirect writes.
Result<> checkNoSymlinks(const QString &backups)
{
    QDirIterator files(backups, QDir::AllEntries | QDir::Hidden | QDir::System,
                       QDirIterator::Subdirectories);
    QFileInfo file(backups);
    while (!file.isSymLink() && files.hasNext())
        file = QFileInfo(files.next());
    if (!file.isSymLink())
        return {};
    return fail(Text::tr("must not be a symbolic link; remove it"), file.filePath());
}

/// Fails unless the newly created file `written` has the same owner as the installation folder.
Result<> checkOwner(const QString &home, const QString &written)
{
    const Result<std::optional<struct stat>> owner = statusOf(home);
    const Result<std::optional<struct stat>> writtenStatus = statusOf(written);
    if (!owner || !writtenStatus)
        return tl::unexpected(owner ? writtenStatus.error() : owner.error());
    if (*owner && *writtenStatus && (*owner)->st_uid == (*writtenStatus)->st_uid)
        return {};
    return fail(
        Text::tr("belongs to another user; deploy this node separately, as that user or as root"),
        home);
}

} // namespace

Result<HomeLock> HomeLock::take(const QString &home)
{
    if (AsOwner({home}).hasFailed())
        return fail(
            Text::tr("root cannot switch to the owner of this folder; run das-setup as that user"),
            home);
    const QString backups = backupFolder(home);
    if (const Result<> symlinkCheck = checkNoSymlinks(backups); !symlinkCheck)
        return tl::unexpected(symlinkCheck.error());
    const QString lock = backups + kLockFolder;
    for (const QString &entry : lockEntries(lock)) {
        if (mayStillBeRunning(entry))
            return lockedError(home, entry);
        if (const Result<> removeResult = removeFile(lock + u'/' + entry); !removeResult)
            return tl::unexpected(removeResult.error());
    }
    QDir().rmdir(lock);
    const QString ownLockFileName = lockEntryName(::getpid());
    Result<> lockResult = makeFolders(lock, home, kPrivateFolderMode);
    if (lockResult)
        lockResult = createFileWithOwnerOf(ownerReferenceFile(home), 0600,
                                           lock + u'/' + ownLockFileName, {});
    if (lockResult)
        lockResult = checkOwner(home, lock + u'/' + ownLockFileName);
    if (!lockResult) {
        // A failure is harmless: the next das-setup process removes the stale lock file.
        std::ignore = removeFile(lock + u'/' + ownLockFileName);
        QDir().rmdir(lock);
        // Remove the backup folder if it is empty. It may belong to the wrong user, which would
        // block the owner of the installation folder.
        QDir().rmdir(backups);
        return tl::unexpected(lockResult.error());
    }
    // Check again: if two processes lock at the same time, at least one finds the other's entry.
    for (const QString &entry : lockEntries(lock)) {
        if (entry == ownLockFileName)
            continue;
        // Give up the lock. If the removal fails, a later process removes the stale lock file.
        std::ignore = removeFile(lock + u'/' + ownLockFileName);
        return lockedError(home, entry);
    }
    return HomeLock(home);
}

HomeLock::HomeLock(HomeLock &&other) noexcept : m_home(std::exchange(other.m_home, {})) {}

HomeLock &HomeLock::operator=(HomeLock &&other) noexcept
{
    std::swap(m_home, other.m_home);
    return *this;
}

HomeLock::~HomeLock()
{
    if (m_home.isEmpty())
        return;
    BackupSet uncommittedBackup;
    uncommittedBackup.home = m_home;
    QDir(uncommittedBackup.folder()).removeRecursively();
    QDir lock(backupFolder(m_home) + kLockFolder);
    if (!lock.removeRecursively())
        lock.removeRecursively(); // Retry, because a leftover lock would block other deployments.
    QDir().rmdir(backupFolder(m_home));
}

} // namespace das
