#pragma once

#include "support/result.h"

namespace das {

/// Locks an installation folder while the object exists, so that only one process at a time deploys
/// or restores files there. A lock left by a dead process is ignored. The destructor also deletes
/// any unfinished backup in the folder.
class HomeLock {
public:
    /// Acquires the lock. Fails if another process holds it, if the backup folder contains a
    /// symbolic link, or if this process cannot write as the owner of `home`.
    static Result<HomeLock> acquire(const QString &home);
    HomeLock(HomeLock &&other) noexcept;
    ~HomeLock();

private:
    explicit HomeLock(QString home) : m_lockedFolderPath(std::move(home)) {}
    QString m_lockedFolderPath; ///< The locked folder. Empty after the object was moved from.
};

} // namespace das
