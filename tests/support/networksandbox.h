#pragma once

#include <QByteArray>
#include <QTemporaryDir>

namespace das::test {

/// Moves the calling thread into a new network that has only a loopback interface. Returns false on
/// failure, for example without root privileges.
bool enterOwnNetwork();

/// Isolates the calling thread, and threads that it starts later, in new network and mount
/// namespaces. They have only a loopback interface, a private hosts file and private DNS settings.
class NetworkSandbox {
public:
    /// Enters the namespaces. Returns false on failure, for example without root privileges.
    bool enterNamespaces();
    /// Adds `address`, such as "10.0.0.1", to the loopback interface. Other addresses of the same
    /// subnet also become local. Returns false on failure.
    static bool addLoopbackAddress(const QByteArray &address);
    void writeHostsFile(const QByteArray &text) const;
    void writeResolvConf(const QByteArray &text) const;
    /// Sets the current user's home folder in a private /etc/passwd, because SSH ignores HOME.
    /// Returns false on failure.
    bool setUserHomeFolder(const QString &folder) const;

private:
    bool overrideEtcFile(const QString &name) const;

    QTemporaryDir m_folder;
};

} // namespace das::test
