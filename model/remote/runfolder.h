#pragma once

#include "support/result.h"

#include <QTemporaryDir>

#include <sys/types.h>

namespace das {

/// A private temporary folder that may hold passwords. The destructor removes it. If the program is
/// killed, a watchdog process removes it. After a power failure, it is removed the next time that
/// such a folder is created.
class RunFolder {
public:
    RunFolder();
    ~RunFolder();
    RunFolder(const RunFolder &) = delete;
    RunFolder &operator=(const RunFolder &) = delete;

    /// Fails if the folder, its lock or its marker file could not be created. Do not store
    /// passwords in the folder then, because the clean-up after a crash skips folders without the
    /// marker file.
    const Result<> &check() const { return m_state; }
    QString path() const { return m_folder.path(); }
    QString filePath(const QString &name) const { return m_folder.filePath(name); }

private:
    void startWatchdog();
    Result<> lockAndCreateMarkerFile();

    QTemporaryDir m_folder;
    Result<> m_state;
    int m_lockDescriptor = -1; ///< The lock on the folder, which child processes inherit.
    pid_t m_watchdog = -1;
    int m_watchdogPipe = -1; ///< The watchdog removes the folder when this pipe is closed.
};

} // namespace das
