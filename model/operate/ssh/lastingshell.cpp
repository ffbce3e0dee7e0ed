#include "operate/ssh/lastingshell.h"

#include "operate/ssh/logging.h"

namespace das {

LastingShell::LastingShell(const QStringList &commandLine)
{
    if (commandLine.isEmpty())
        return;
    m_process.setStandardErrorFile(QProcess::nullDevice());
    startLoggedProcess(lcSsh(), m_process, commandLine.first(), commandLine.sliced(1));
    m_process.waitForStarted();
}

LastingShell::~LastingShell()
{
    m_process.close();
}

void LastingShell::startCheck(const QString &command)
{
    constexpr int kWriteTimeoutMilliseconds = 1000;
    if (m_process.state() != QProcess::Running)
        return;
    m_process.write("{\n" + command.toUtf8() + "\n} </dev/null && echo das-setup-passed || exit\n");
    m_process.waitForBytesWritten(kWriteTimeoutMilliseconds);
}

bool LastingShell::waitForSuccess(QDeadlineTimer deadline)
{
    while (m_process.isOpen()) {
        // The other lines are messages of the login shell.
        while (m_process.canReadLine()) {
            if (m_process.readLine().endsWith("das-setup-passed\n"))
                return true;
        }
        if (deadline.hasExpired() || !m_process.waitForReadyRead(int(deadline.remainingTime())))
            m_process.close();
    }
    return false;
}

} // namespace das
