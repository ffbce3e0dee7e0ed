#pragma once

#include "support/serverprocess.h"

namespace das::test {

/// The settings that make an SshServer look like a separate host.
struct SimulatedHostSettings {
    QString address;  ///< An additional IP address on which the server listens, on port 22.
    QString home;     ///< The folder that is mounted at /opt in SSH sessions.
    QString javaHome; ///< The value of JAVA_HOME in SSH sessions.
};

/// Runs sshd with a new host key on a free port of 127.0.0.1. The current user can sign in with the
/// key that is passed to start().
class SshServer {
public:
    /// Starts sshd and authorizes the key in `publicKeyFile`. Returns false if sshd does not start.
    bool start(const QString &publicKeyFile);
    bool start(const QString &publicKeyFile, const SimulatedHostSettings &hostSettings);
    /// Starts a server whose sessions see `hostsFile` as /etc/hosts. Requires root.
    bool startWithHostsFile(const QString &publicKeyFile, const QString &hostsFile);
    /// Starts a server that accepts no key, and only `password` for the user "guest". Requires
    /// root.
    bool startWithPassword(const QString &password);
    int port() const { return m_port; }
    qint64 processId() const { return m_process.processId(); }
    QByteArray output() const { return m_process.output(); }

    /// Creates a key pair without a passphrase in `file` and `file`.pub.
    static void makeKey(const QString &file);

private:
    void configure(const QString &publicKeyFile, const QByteArray &extraConfig = {},
                   const QByteArray &sessionEnvironment = {});

    ServerProcess m_process;
    int m_port = 0;
};

} // namespace das::test
