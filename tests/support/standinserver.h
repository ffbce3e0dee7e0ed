#pragma once

#include "base/support/fileio.h"

#include <QProcess>

#include <fcntl.h>

namespace das::test {

/// A dummy process that looks like a running WSO2 server. The destructor kills the process. Like a
/// real server, it has -Dcarbon.home and the main class in its command line, and a 100-byte PID
/// file named wso2carbon.pid (facts: launcher, process id).
class StandInServer {
public:
    static constexpr const char *kServerClass = "org.wso2.carbon.bootstrap.Bootstrap";
    /// With this main class, the process looks like a Spark executor that has got the process ID of
    /// an earlier server.
    static constexpr const char *kExecutorClass =
        "org.apache.spark.executor.CoarseGrainedExecutorBackend";

    /// Starts the dummy process for the installation folder `home`. If the descriptor `socket` is
    /// given, the process inherits it, and so appears to be listening on that socket's port.
    explicit StandInServer(const QString &home, qintptr socket = -1,
                           const QStringList &options = {}, const char *mainClass = kServerClass)
    {
        m_process.setChildProcessModifier([socket] { ::fcntl(int(socket), F_SETFD, 0); });
        constexpr int kPidFileSizeBytes = 100;
        m_process.start(QStringLiteral("sh"),
                        QStringList{QStringLiteral("-c"), QStringLiteral("echo; read line"),
                                    QStringLiteral("java"),
                                    QStringLiteral("-Dcarbon.home=") + home} +
                            options + QStringList(QString::fromLatin1(mainClass)));
        const QByteArray pidLine = QByteArray::number(m_process.processId()) + '\n';
        // Wait for the first output, because the new command line may not be visible in /proc yet
        // when QProcess reports that the process has started.
        if (!m_process.waitForReadyRead() ||
            !writeFile(home + QStringLiteral("/wso2carbon.pid"),
                       pidLine.leftJustified(kPidFileSizeBytes, '\0'), kPublicFileMode))
            qFatal("cannot play the server of %s", qPrintable(home));
    }
    ~StandInServer()
    {
        m_process.kill();
        m_process.waitForFinished();
    }
    StandInServer(const StandInServer &) = delete;
    StandInServer &operator=(const StandInServer &) = delete;

    qint64 process() const { return m_process.processId(); }

private:
    QProcess m_process;
};

} // namespace das::test
