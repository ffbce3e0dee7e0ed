#pragma once

#include <QList>
#include <QStringList>

#include <sys/types.h>

namespace das {

/// Temporarily drops root privileges for file access, because another user controls the
/// installation folders. While the object exists, this thread accesses files as the owner of the
/// first folder that root does not own. Does nothing unless the process runs as root.
class FolderOwnerScope {
public:
    explicit FolderOwnerScope(const QStringList &homes);
    ~FolderOwnerScope();
    Q_DISABLE_COPY_MOVE(FolderOwnerScope)

    /// Returns true if root privileges could not be dropped, for example in a container without
    /// CAP_SETUID. The caller must then not write to the installation folders.
    bool hasFailed() const { return m_hasUserSwitchFailed; }

private:
    bool m_hasUserSwitchFailed = false;
    bool m_hasSwitchedUser = false; ///< True if the destructor must switch back to root.
    gid_t m_previousPrimaryGroup = 0;
    QList<gid_t> m_previousSupplementaryGroups;
};

} // namespace das
