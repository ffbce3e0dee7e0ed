#pragma once

#include <QList>
#include <QStringList>

#include <sys/types.h>

namespace das {

/// If the current thread runs as root, makes it access files as the owner of the installation
/// folders for the lifetime of the object. This keeps root's privileges out of folders that
/// another user controls. If the owners differ, the first one other than root is used.
class AsOwner {
public:
    explicit AsOwner(const QStringList &homes);
    ~AsOwner();
    Q_DISABLE_COPY_MOVE(AsOwner)

    /// Returns true if this thread is root and the system refused the switch, for example in a
    /// container without CAP_SETUID. Nothing may be written into the installation folders then.
    bool hasFailed() const { return m_hasSwitchFailed; }

private:
    bool m_hasSwitchFailed = false;
    bool m_hasSwitchedUser = false; ///< True if the destructor must switch back to root.
    gid_t m_previousPrimaryGroup = 0;
    QList<gid_t> m_previousSupplementaryGroups;
};

} // namespace das
