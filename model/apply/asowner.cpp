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

/// The first of these that does not belong to root, if any.
std::optional<struct stat> homeOfOthers(const QStringList &homes)
{
    for (const QString &home : homes) {
        struct stat status {};
        if (::stat(QFile::encodeName(home).constData(), &status) == 0 && status.st_uid != 0)
            return status;
    }
    return std::nullopt;
}

QList<gid_t> ownGroups()
{
    QList<gid_t> groups(::getgroups(0, nullptr));
    groups.resize(::getgroups(int(groups.size()), groups.data()));
    return groups;
}

/// Of this thread; setgroups() would change those of all.
void setOwnGroups(const QList<gid_t> &groups)
{
#ifdef SYS_setgroups32
    constexpr long kCall = SYS_setgroups32;
#else
    constexpr long kCall = SYS_setgroups;
#endif
    ::syscall(kCall, size_t(groups.size()), groups.constData());
}

/// Those of the account, its main one first; of one that has no name here, that of its home.
QList<gid_t> groupsOf(const struct stat &home)
{
    struct passwd account {};
    struct passwd *found = nullptr;
    std::array<char, 16384> texts{};
    if (::getpwuid_r(home.st_uid, &account, texts.data(), texts.size(), &found) != 0 || !found)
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
    const std::optional<struct stat> home = homeOfOthers(homes);
    if (!home || ::setfsuid(uid_t(-1)) != 0)
        return;
    m_isRoot = true;
    m_groups = ownGroups();
    const QList<gid_t> groups = groupsOf(*home);
    setOwnGroups(groups);
    m_group = gid_t(::setfsgid(groups.first()));
    // These calls return the previous ID even if they fail, so only a second call shows a failure.
    std::ignore = ::setfsuid(home->st_uid);
    m_hasFailed = uid_t(::setfsuid(uid_t(-1))) != home->st_uid ||
                  gid_t(::setfsgid(gid_t(-1))) != groups.first();
}

AsOwner::~AsOwner()
{
    if (!m_isRoot)
        return;
    // A thread may always return to the IDs of its process.
    std::ignore = ::setfsuid(0);
    std::ignore = ::setfsgid(m_group);
    setOwnGroups(m_groups);
}

} // namespace das
