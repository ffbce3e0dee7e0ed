#pragma once

#include <QProcess>
#include <QProcessEnvironment>
#include <QTemporaryDir>

namespace das::test {

/// A private D-Bus session with gnome-keyring and a temporary HOME folder.
///
/// The session isolates a test from the user's desktop, and no window can open in it. Nothing runs
/// until start() and startKeyring() are called.
class KeyringSession {
public:
    KeyringSession();
    ~KeyringSession();

    /// Starts the D-Bus daemon. Returns false if the daemon does not start.
    bool start();
    /// Starts gnome-keyring and, if `shouldUnlock` is true, unlocks its default keyring. Returns
    /// false if the daemon does not start or the keyring does not reach the requested lock state.
    bool startKeyring(bool shouldUnlock = true);
    void stopKeyring();

    /// Changes the environment of the current process, so that the process uses this session.
    void exportEnvironmentVariables() const;

    QString address() const;
    /// Returns the environment for child processes that should use this session.
    QProcessEnvironment environment() const { return m_environment; }
    QString path(const QString &name) const { return m_folder.filePath(name); }

private:
    QTemporaryDir m_folder;
    QProcessEnvironment m_environment;
    QProcess m_bus;
    QProcess m_keyringDaemon;
};

/// Returns the paths of all files below `folder` that contain `text`.
QStringList filesContaining(const QByteArray &text, const QString &folder);

} // namespace das::test
