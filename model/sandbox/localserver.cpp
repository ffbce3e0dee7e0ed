#include "sandbox/localserver.h"

#include "base/network/directsocket.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "sandbox/logging.h"

#include <QDeadlineTimer>
#include <QFileInfo>
#include <QHostAddress>
#include <QStandardPaths>
#include <QTcpSocket>

#include <csignal>

namespace das {

namespace {

constexpr int kServerPollMs = 50;
constexpr int kServerStartTimeoutMs = 120'000;
constexpr int kServerStopTimeoutMs = 30'000;

QString lastOutputLines(const QByteArray &output)
{
    const QStringList lines = QString::fromUtf8(output).split(u'\n', Qt::SkipEmptyParts);
    return lines.mid(std::max<qsizetype>(0, lines.size() - 3)).join(u' ').simplified();
}

bool isServerReady(const LocalServerCommand &command)
{
    constexpr int kResponseTimeoutMs = 1000;
    Direct<QTcpSocket> socket;
    socket.connectToHost(QHostAddress::LocalHost, quint16(command.port));
    return socket.waitForConnected(kResponseTimeoutMs) &&
           (!command.sendsGreetingOnConnect || socket.waitForReadyRead(kResponseTimeoutMs));
}

} // namespace

QString findProgram(const QString &name)
{
    const QString found = QStandardPaths::findExecutable(name);
    return found.isEmpty()
               ? QStandardPaths::findExecutable(
                     name, {u"/usr/sbin"_s, u"/sbin"_s, u"/usr/local/sbin"_s, u"/usr/libexec"_s})
               : found;
}

Result<ProcessCallResult> runLocalProgram(const QString &program, const QStringList &arguments,
                                          const CancelCheck &isCancelled)
{
    const ProcessCallResult result = runProcessCall({.program = findProgram(program),
                                                     .arguments = arguments,
                                                     .mergesErrors = true,
                                                     .isDisposable = true},
                                                    isCancelled);
    if (result.reason == ProcessCallResult::Reason::NotStarted)
        return fail(QString::fromUtf8(result.errors), program);
    return result;
}

Result<> runToCompletion(const QString &program, const QStringList &arguments,
                         const CancelCheck &isCancelled)
{
    return runLocalProgram(program, arguments, isCancelled)
        .and_then([&program](const ProcessCallResult &outcome) -> Result<> {
            if (outcome.hasSucceeded())
                return {};
            return fail(
                Text::tr("%1 has failed: %2").arg(program, lastOutputLines(outcome.output)));
        });
}

Result<> LocalServer::start(const LocalServerCommand &command, const CancelCheck &isCancelled)
{
    m_logFile = command.logFile;
    tieProcessToCurrentThread(m_process);
    m_process.setProcessChannelMode(QProcess::MergedChannels);
    m_process.setStandardOutputFile(m_logFile);
    m_process.setWorkingDirectory(QFileInfo(m_logFile).absolutePath());
    m_process.setProcessEnvironment(command.environment);
    startLoggedProcess(lcSandbox(), m_process, findProgram(command.program), command.arguments);
    if (!m_process.waitForStarted(-1))
        return fail(m_process.errorString(), command.program);
    const QDeadlineTimer deadline(kServerStartTimeoutMs);
    while (!isServerReady(command) && !m_process.waitForFinished(kServerPollMs)) {
        if (deadline.hasExpired() || (isCancelled && isCancelled()))
            return fail(Text::tr("%1 does not respond").arg(command.program), m_logFile);
    }
    return checkIsRunning();
}

void LocalServer::stop()
{
    if (m_process.state() == QProcess::NotRunning)
        return;
    m_process.terminate();
    if (!m_process.waitForFinished(kServerStopTimeoutMs))
        kill();
}

void LocalServer::kill()
{
    m_process.kill();
    m_process.waitForFinished();
}

Result<> LocalServer::checkIsRunning()
{
    if (m_process.state() != QProcess::NotRunning && !m_process.waitForFinished(0))
        return {};
    return fail(Text::tr("%1 has ended: %2")
                    .arg(QFileInfo(m_process.program()).fileName(),
                         lastOutputLines(readFile(m_logFile).value_or(QByteArray()))),
                m_logFile);
}

} // namespace das
