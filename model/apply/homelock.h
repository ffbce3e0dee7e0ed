#pragma once

#include "support/result.h"

namespace das {

/// Locks an installation folder against other das-setup, apply.sh and rollback.sh processes for the
/// lifetime of the object. The lock of a dead process is ignored. Releasing the lock also deletes
/// an uncommitted backup.
class HomeLock {
public:
    /// Acquires the lock. Fails if another process holds it, if the backup folder contains a
    /// symbolic link, or if this process cannot write as the owner of `home`.
    static Result<HomeLock> take(const QString &home);
    HomeLock(HomeLock &&other) noexcept;
    HomeLock &operator=(HomeLock &&other) noexcept;
    ~HomeLock();

private:
    explicit HomeLock(QString home) : m_lockedHomePath(std::move(home)) {}
    QString m_lockedHomePath; ///< The locked folder. Empty after the object was moved from.
};

} // namespace das
