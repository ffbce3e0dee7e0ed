#include "pack/folderownerscope.h"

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
std::optional<struct stat> statFirstFolderNotOwnedByRoot(const QStringList &homes)
{
    for (const QString &home : homes) {
        struct stat status {};
        if (::stat(QFile::encodeName(home).constData(), &status) == 0 && status.st_uid != 0)
            return status;
    }
    return std::nullopt;
}

QList<gid_t> currentThreadGroupIds()
{
    QList<gid_t> groups(::getgroups(0, nullptr));
    groups.resize(::getgroups(int(groups.size()), groups.data()));
    return groups;
}

/// Sets the supplementary groups of this thread only. glibc's setgroups() affects all threads.
void setCurrentThreadGroupIds(const QList<gid_t> &groups)
{
#ifdef SYS_setgroups32
    constexpr long kSetgroupsSyscall = SYS_setgroups32;
#else
    constexpr long kSetgroupsSyscall = SYS_setgroups;
#endif
    ::syscall(kSetgroupsSyscall, size_t(groups.size()), groups.constData());
}

/// Returns the groups of the folder's owner, primary group first. If the owner is not in the user
/// database, returns the group of the folder.
QList<gid_t> groupsOfFolderOwner(const struct stat &folderStat)
{
    struct passwd userRecord {};
    struct passwd *matchedUser = nullptr;
    std::array<char, 16384> userRecordBuffer{};
    if (::getpwuid_r(folderStat.st_uid, &userRecord, userRecordBuffer.data(),
                     userRecordBuffer.size(), &matchedUser) != 0 ||
        !matchedUser)
        return {folderStat.st_gid};
    int groupListSize = 1024;
    QList<gid_t> groups(groupListSize);
    ::getgrouplist(userRecord.pw_name, userRecord.pw_gid, groups.data(), &groupListSize);
    groups.resize(qMin(groupListSize, int(groups.size())));
    return groups;
}

} // namespace

FolderOwnerScope::FolderOwnerScope(const QStringList &homes)
{
    const std::optional<struct stat> folderStat = statFirstFolderNotOwnedByRoot(homes);
    if (!folderStat || ::setfsuid(uid_t(-1)) != 0)
        return;
    m_hasSwitchedUser = true;
    m_previousSupplementaryGroups = currentThreadGroupIds();
    const QList<gid_t> ownerGroups = groupsOfFolderOwner(*folderStat);
    setCurrentThreadGroupIds(ownerGroups);
    m_previousPrimaryGroup = gid_t(::setfsgid(ownerGroups.first()));
    std::ignore = ::setfsuid(folderStat->st_uid); // The function reports no errors.
}

FolderOwnerScope::~FolderOwnerScope()
{
    if (!m_hasSwitchedUser)
        return;
    // The results are ignored, because a process that runs as root can always switch back to root.
    std::ignore = ::setfsuid(0);
    std::ignore = ::setfsgid(m_previousPrimaryGroup);
    setCurrentThreadGroupIds(m_previousSupplementaryGroups);
}

} // namespace das
