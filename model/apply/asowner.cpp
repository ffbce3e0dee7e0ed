#include "apply/asowner.h"

#include <QFile>

#include <grp.h>
#include <pwd.h>
#include <sys/fsuid.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <optional>
#include <tuple>

namespace das {

namespace {

/// Returns the status of the first folder in `homes` that root does not own, if there is one.
std::optional<struct stat> firstNonRootFolderStatus(const QStringList &homes)
{
    for (const QString &home : homes) {
        struct stat status {};
        if (::stat(QFile::encodeName(home).constData(), &status) == 0 && status.st_uid != 0)
            return status;
    }
    return std::nullopt;
}

QList<gid_t> threadGroups()
{
    QList<gid_t> groups(::getgroups(0, nullptr));
    groups.resize(::getgroups(int(groups.size()), groups.data()));
    return groups;
}

/// Sets the supplementary groups of this thread only. glibc's setgroups() affects all threads.
void setThreadGroups(const QList<gid_t> &groups)
{
#ifdef SYS_setgroups32
    constexpr long kSyscallNumber = SYS_setgroups32;
#else
    constexpr long kSyscallNumber = SYS_setgroups;
#endif
    ::syscall(kSyscallNumber, size_t(groups.size()), groups.constData());
}

/// Returns the groups of the folder's owner, primary group first. If the owner is not in the user
/// database, returns the group of the folder.
QList<gid_t> folderOwnerGroups(const struct stat &home)
{
    struct passwd account {};
    struct passwd *found = nullptr;
    std::array<char, 16384> buffer{};
    if (::getpwuid_r(home.st_uid, &account, buffer.data(), buffer.size(), &found) != 0 || !found)
        return {home.st_gid};
    int count = 1024;
    QList<gid_t> groups(count);
    ::getgrouplist(account.pw_name, account.pw_gid, groups.data(), &count);
    groups.resize(qMin(count, int(groups.size())));
    return groups;
}

} // namespace

AsOwner::AsOwner(const QStringList &homes)
{
    const std::optional<struct stat> home = firstNonRootFolderStatus(homes);
    if (!home || ::setfsuid(uid_t(-1)) != 0)
        return;
    m_hasSwitched = true;
    m_previousGroups = threadGroups();
    const QList<gid_t> groups = folderOwnerGroups(*home);
    setThreadGroups(groups);
    m_previousGroup = gid_t(::setfsgid(groups.first()));
    // setfsuid() and setfsgid() do not report errors, so read the IDs back (by passing -1) to check
    // that the switch to the owner succeeded.
    std::ignore = ::setfsuid(home->st_uid);
    m_hasFailed = uid_t(::setfsuid(uid_t(-1))) != home->st_uid ||
                  gid_t(::setfsgid(gid_t(-1))) != groups.first();
}

AsOwner::~AsOwner()
{
    if (!m_hasSwitched)
        return;
    // Switching back to root cannot fail, because the process still runs as root.
    std::ignore = ::setfsuid(0);
    std::ignore = ::setfsgid(m_previousGroup);
    setThreadGroups(m_previousGroups);
}

} // namespace das
