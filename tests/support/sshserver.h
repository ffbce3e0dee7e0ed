#pragma once

#include "support/serverprocess.h"

namespace das::test {

/// What makes a server a computer of its own.
struct SshComputer {
    QString address;  ///< where it listens too, at the port of SSH
    QString home;     ///< the folder that is /opt there
    QString javaHome; ///< JAVA_HOME of those who sign in
};

/// sshd on a port of 127.0.0.1, with a host key of its own; lets the account of the test in with
/// the given key.
class SshServer {
public:
    bool start(const QString &publicKeyFile);
    bool start(const QString &publicKeyFile, const SshComputer &computer);
    int port() const { return m_port; }
    qint64 processId() const { return m_process.processId(); }
    QByteArray output() const { return m_process.output(); }

    /// Makes a key without a passphrase: `file` and `file`.pub.
    static void makeKey(const QString &file);

private:
    void configure(const QString &publicKeyFile, const QByteArray &more = {},
                   const QByteArray &variables = {});

    ServerProcess m_process;
    int m_port = 0;
};

} // namespace das::test
