#pragma once

#include <QList>
#include <QStringList>

#include <sys/types.h>

namespace das {

/// Root takes no step into a home, where each name may be a link that leads to files of others: as
/// long as this lives, this thread reads and writes as the owner of the homes. Where they have
/// several, that is the first but root, who then fails in those of others.
class AsOwner {
public:
    explicit AsOwner(const QStringList &homes);
    ~AsOwner();
    Q_DISABLE_COPY_MOVE(AsOwner)

    /// Returns true if this thread is root and the system refused the switch, for example in a
    /// container without CAP_SETUID. Nothing may be written into the homes then.
    bool hasFailed() const { return m_hasFailed; }

private:
    bool m_hasFailed = false;
    bool m_isRoot = false; ///< and becomes root again
    gid_t m_group = 0;
    QList<gid_t> m_groups;
};

} // namespace das
