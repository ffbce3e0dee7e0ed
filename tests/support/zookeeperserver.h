#pragma once

#include "support/serverprocess.h"

#include <QByteArray>
#include <QFile>
#include <QString>

namespace das::test {

/// Runs one ZooKeeper server from Debian's package.
class ZooKeeperServer {
public:
    /// The settings of one server in a ZooKeeper ensemble. All servers use the same client port, so
    /// each listens on its own address: 127.0.0.1, 127.0.0.2 and so on.
    struct Member {
        int id = 1;
        int port = 0;
        QByteArray
            ensembleConfigLines; ///< A "server.N=..." line for each member; empty for standalone.
        int readinessPort = 0;   ///< The port on 127.0.0.1 that start() waits for; 0 means `port`.
    };

    /// Starts the server and returns whether it accepts connections.
    bool start(const Member &member);
    QString host() const { return QStringLiteral("127.0.0.%1").arg(m_memberId); }
    bool isRunning() const { return m_process.processId() > 0; }
    void kill() { m_process.kill(); }
    /// Suspends the server process with SIGSTOP until thaw() is called.
    void freeze();
    void thaw();
    QByteArray output() const { return m_process.output(); }

private:
    int m_memberId = 1;
    ServerProcess m_process;
};

/// Creates or overwrites a znode, creating its parents if needed. Returns false on failure.
bool writeZnode(int port, const QString &path, const QByteArray &data);
/// Removes a znode and its descendants. Returns false on failure; a missing znode is no failure.
bool removeZnode(int port, const QString &path);

} // namespace das::test

/// Skips the test if Java or ZooKeeper is not installed; see DAS_SKIP_MISSING_DEPENDENCY.
#define DAS_NEEDS_ZOOKEEPER()                                                                      \
    do {                                                                                           \
        DAS_NEEDS_PROGRAM("java");                                                                 \
        if (!QFile::exists(QStringLiteral("/usr/share/java/zookeeper.jar")))                       \
            DAS_SKIP_MISSING_DEPENDENCY("zookeeper is not installed");                             \
    } while (false)
