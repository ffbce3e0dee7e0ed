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

const QString kLock = u"/lock"_s;

/// Who works in a home has a file of this name in das-setup-backup/lock, as lock_home() of
/// resources/scripts/common.sh makes it.
QString entryOf(qint64 process)
{
    return u"%1@%2"_s.arg(process).arg(QSysInfo::machineHostName());
}

/// Whether the owner of an entry may still be there; a process of another machine may.
bool isAtWork(const QString &entry)
{
    const qint64 process = entry.section(u'@', 0, 0).toLongLong();
    return entry != entryOf(process) || ::kill(pid_t(process), 0) == 0 || errno != ESRCH;
}

QStringList entriesOf(const QString &lock)
{
    return QDir(lock).entryList(QDir::Files | QDir::Hidden);
}

tl::unexpected<Error> busy(const QString &home, const QString &entry)
{
    return fail(
        Text::tr("another das-setup is deploying here (process %1 on %2); try again later. If that "
                 "process has ended, remove %3")
            .arg(entry.section(u'@', 0, 0), entry.section(u'@', 1), backupFolder(home) + kLock),
        home);
}

/// A symbolic link would lead what is written elsewhere.
Result<> checkLinks(const QString &backups)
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

/// Whether what is written into the home belongs to whom the home belongs to.
Result<> checkOwner(const QString &home, const QString &written)
{
    const Result<std::optional<struct stat>> owner = statusOf(home);
    const Result<std::optional<struct stat>> own = statusOf(written);
    if (!owner || !own)
        return tl::unexpected(owner ? own.error() : owner.error());
    if (*owner && *own && (*owner)->st_uid == (*own)->st_uid)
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
    if (const Result<> free = checkLinks(backups); !free)
        return tl::unexpected(free.error());
    const QString lock = backups + kLock;
    for (const QString &entry : entriesOf(lock)) {
        if (isAtWork(entry))
            return busy(home, entry);
        if (const Result<> removed = removeFile(lock + u'/' + entry); !removed)
            return tl::unexpected(removed.error());
    }
    QDir().rmdir(lock);
    const QString own = entryOf(::getpid());
    Result<> done = makeFolders(lock, home, kPrivateFolderMode);
    if (done)
        done = writeFileLike(ownerModel(home), 0600, lock + u'/' + own, {});
    if (done)
        done = checkOwner(home, lock + u'/' + own);
    if (!done) {
        // An entry that stays is removed by the next run, once this process has ended.
        std::ignore = removeFile(lock + u'/' + own);
        QDir().rmdir(lock);
        QDir().rmdir(backups); // whoever may write here would not get in
        return tl::unexpected(done.error());
    }
    // Of two that come at once, at least one sees the other here.
    for (const QString &entry : entriesOf(lock)) {
        if (entry == own)
            continue;
        std::ignore = removeFile(lock + u'/' + own); // as above
        return busy(home, entry);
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
    BackupSet unnamed;
    unnamed.home = m_home;
    QDir(unnamed.folder()).removeRecursively();
    QDir lock(backupFolder(m_home) + kLock);
    if (!lock.removeRecursively())
        lock.removeRecursively(); // one that stays would keep everybody out
    QDir().rmdir(backupFolder(m_home));
}

} // namespace das
