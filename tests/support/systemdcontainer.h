#pragma once

#include <QProcess>
#include <QTemporaryDir>

namespace das::test {

/// A container that boots systemd on a private overlay of this computer's file system. None of this
/// computer's services are enabled in the container.
class SystemdContainer {
public:
    ~SystemdContainer();

    /// Mounts the container's file system, which only the calling thread can see. Returns false on
    /// failure, for example without root privileges.
    bool mountFileSystem();
    /// Boots the container and waits for its services. Returns false if that takes over 20 seconds.
    bool boot();
    /// Kills all processes in the container, like a power failure.
    void powerOff();

    /// Returns the path outside the container for the container's absolute path `file`.
    QString path(const QString &file) const
    {
        return m_folder.filePath(QStringLiteral("root") + file);
    }
    /// Runs `command` in the container and returns its output. Sets `exitCode` unless it is null.
    QString run(const QStringList &command, int *exitCode = nullptr) const;

private:
    QTemporaryDir m_folder;
    QProcess m_process;
    QString
        m_systemdPid; ///< The process ID of the container's systemd; empty if it is not running.
};

} // namespace das::test
