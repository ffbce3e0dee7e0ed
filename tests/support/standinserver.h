#pragma once

#include "support/fileio.h"

#include <QProcess>

#include <fcntl.h>

namespace das::test {

/// A process that looks like the server of that home: by its command line, and by the
/// wso2carbon.pid of 100 bytes (facts: launcher, process id). Ends with this object.
class StandInServer {
public:
    /// `socket`: one of ours that it has too.
    explicit StandInServer(const QString &home, qintptr socket = -1,
                           const QStringList &options = {})
    {
        m_process.setChildProcessModifier([socket] { ::fcntl(int(socket), F_SETFD, 0); });
        constexpr int kLengthOfFile = 100;
        m_process.start(QStringLiteral("sh"),
                        QStringList{QStringLiteral("-c"), QStringLiteral("echo; read line"),
                                    QStringLiteral("java"),
                                    QStringLiteral("-Dcarbon.home=") + home} +
                            options);
        const QByteArray number = QByteArray::number(m_process.processId()) + '\n';
        // Qt calls it started before Linux shows its command line.
        if (!m_process.waitForReadyRead() ||
            !writeFile(home + QStringLiteral("/wso2carbon.pid"),
                       number.leftJustified(kLengthOfFile, '\0'), kPublicFile))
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
