#pragma once

#include "base/support/result.h"

#include <QProcess>
#include <QTemporaryDir>

namespace das {

/// A private temporary folder that may hold passwords. The destructor removes it. If the program is
/// killed, a watchdog process removes it. After a power failure, it is removed the next time that
/// such a folder is created.
class RunFolder {
public:
    RunFolder();
    ~RunFolder();
    Q_DISABLE_COPY_MOVE(RunFolder)

    /// Fails if the folder could not be created, locked or marked as a RunFolder. After a failure,
    /// do not store passwords in the folder, because it might not be removed after a crash.
    const Result<> &check() const { return m_state; }
    QString path() const { return m_folder.path(); }
    QString filePath(const QString &name) const { return m_folder.filePath(name); }

private:
    void startWatchdog();
    Result<> lockAndCreateMarkerFile();

    QTemporaryDir m_folder;
    Result<> m_state;
    int m_lockDescriptor = -1; ///< The lock, which shows that the folder is still in use.
    QProcess m_watchdog;       ///< This process removes the folder when its standard input ends.
};

} // namespace das
