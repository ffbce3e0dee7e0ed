#pragma once

#include <QFile>

namespace das {

/// Identifies one deployment run by a random ID, which is written into its lock on each node.
///
/// A marker file with that ID is kept on this computer. If the run crashes and leaves nodes locked,
/// the next run finds the marker and knows that it may take over those locks.
class RunIdentity {
public:
    RunIdentity();
    ~RunIdentity();
    Q_DISABLE_COPY_MOVE(RunIdentity)

    const QString &id() const { return m_id; }
    /// Returns the user of this run as "user@computer".
    const QString &author() const { return m_author; }
    /// Returns the user, computer and start time of this deployment. The text is shown to other
    /// administrators who find a node locked.
    const QString &holder() const { return m_lockHolderDescription; }
    /// Records whether this deployment may still hold locks on nodes. While this is true, the
    /// destructor keeps the marker file, which allows a later run to take over those locks.
    void setHoldsLocks(bool holdsLocks) { m_holdsLocks = holdsLocks; }

    /// Returns true if the deployment run `id` is no longer running and was started by the current
    /// user on this computer.
    static bool isFinishedLocalRun(const QString &id);

private:
    QString m_id;
    QString m_author;
    QString m_lockHolderDescription;
    QFile m_markerFile;
    bool m_holdsLocks = false;
};

} // namespace das
