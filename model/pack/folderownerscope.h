#pragma once

#include <QList>
#include <QStringList>

#include <sys/types.h>

namespace das {

/// Temporarily drops root privileges for reading files, because another user controls the
/// installation folders. While the object exists, this thread accesses files as the owner of the
/// first folder that root does not own. Does nothing unless the process runs as root.
class FolderOwnerScope {
public:
    explicit FolderOwnerScope(const QStringList &homes);
    ~FolderOwnerScope();
    Q_DISABLE_COPY_MOVE(FolderOwnerScope)

private:
    bool m_hasSwitchedUser = false; ///< True if the destructor must switch back to root.
    gid_t m_previousPrimaryGroup = 0;
    QList<gid_t> m_previousSupplementaryGroups;
};

} // namespace das
