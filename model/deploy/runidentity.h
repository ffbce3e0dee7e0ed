#pragma once

#include <QFile>

namespace das {

/// The random ID with which one run locks the nodes.
///
/// The object holds a locked marker file on this computer. If the run is killed or loses a host,
/// the file remains, and the next run recognizes that the lock on a node is its own to take over.
class RunIdentity {
public:
    RunIdentity();
    ~RunIdentity();
    Q_DISABLE_COPY_MOVE(RunIdentity)

    const QString &id() const { return m_id; }
    /// Returns who has started the run and when, for other administrators.
    const QString &holder() const { return m_holder; }
    /// Sets whether a node may still hold this run's lock. If none does, the destructor removes the
    /// marker file.
    void setHoldsLocks(bool holdsLocks) { m_holdsLocks = holdsLocks; }

    /// Returns true if this user has started the run `id` on this computer, and it has ended.
    static bool isFinishedLocalRun(const QString &id);

private:
    QString m_id;
    QString m_holder;
    QFile m_markerFile;
    bool m_holdsLocks = false;
};

} // namespace das
