#include "base/support/processcalls.h"

#include "base/support/fileio.h"
#include "base/support/logging.h"
#include "base/support/text.h"

#include <QDeadlineTimer>
#include <QProcess>
#include <QThreadPool>

#include <atomic>
#include <csignal>
#include <sys/prctl.h>
#include <unistd.h>
#include <utility>

namespace das {

namespace {

constexpr int kMaxParallelCalls = 20;
constexpr int kCancelCheckIntervalMs = 50;

/// Carries out one ProcessCall in the current thread.
class RunningCall {
public:
    RunningCall(const ProcessCall &call, const CancelCheck &isCancelled)
        : m_call(call),
          m_isCancelled(isCancelled),
          m_deadline(call.timeout ? QDeadlineTimer(*call.timeout)
                                  : QDeadlineTimer(QDeadlineTimer::Forever))
    {
    }

    ProcessCallResult run()
    {
        m_process.setProcessEnvironment(m_call.environment);
        m_process.setWorkingDirectory(m_call.workingDirectory);
        if (m_call.mergesErrors)
            m_process.setProcessChannelMode(QProcess::MergedChannels);
        if (m_call.isDisposable)
            tieProcessToCurrentThread(m_process);
        else
            m_process.setChildProcessModifier([] { ::setsid(); });
        startLoggedProcess(lcSupport(), m_process, m_call.program, m_call.arguments);
        if (!m_process.waitForStarted(-1))
            return {.reason = ProcessCallResult::Reason::NotStarted,
                    .errors = m_process.errorString().toUtf8()};
        sendInput();
        if (!m_call.keepsInputOpen)
            m_process.closeWriteChannel();
        while (waitWith(&QProcess::waitForReadyRead)) {
        }
        m_result.code =
            m_process.exitStatus() == QProcess::NormalExit ? m_process.exitCode() : kKilledExitCode;
        return m_result;
    }

private:
    void sendInput()
    {
        for (const ProcessInput &input : m_call.input) {
            while (!m_result.output.contains(input.awaitedOutput)) {
                if (!waitWith(&QProcess::waitForReadyRead))
                    return;
            }
            const Result<> sent =
                input.stream.send([this](QByteArrayView bytes) { return write(bytes); });
            if (!sent) {
                m_result.inputError = sent.error().text();
                if (m_call.needsCompleteInput)
                    end(ProcessCallResult::Reason::InputFailed);
                return;
            }
        }
    }

    /// Blocks until the program has taken `bytes`. Returns false if it no longer reads its input.
    bool write(QByteArrayView bytes)
    {
        m_isReadingInput = m_isReadingInput && m_process.state() == QProcess::Running;
        if (m_isReadingInput)
            m_process.write(bytes.data(), bytes.size());
        while (m_isReadingInput && m_process.bytesToWrite() > 0)
            m_isReadingInput = waitWith(&QProcess::waitForBytesWritten) &&
                               m_process.error() != QProcess::WriteError;
        return m_isReadingInput;
    }

    /// Waits briefly with `wait`, collects the output, and enforces the limits. Returns false if
    /// the program has ended.
    bool waitWith(bool (QProcess::*wait)(int))
    {
        using enum ProcessCallResult::Reason;
        (m_process.*wait)(kCancelCheckIntervalMs);
        m_result.output += m_process.readAllStandardOutput();
        if (!m_call.mergesErrors)
            m_result.errors =
                (m_result.errors + m_process.readAllStandardError()).right(kMaxErrorOutputBytes);
        passOnCompleteLines();
        if (m_result.output.size() > kMaxFileSizeBytes) {
            m_result.output.clear();
            end(TooMuchOutput);
        } else if (m_process.state() == QProcess::Running && m_isCancelled && m_isCancelled()) {
            end(Cancelled);
        } else if (m_process.state() == QProcess::Running && m_deadline.hasExpired()) {
            end(TimedOut);
        }
        return m_process.state() == QProcess::Running;
    }

    void passOnCompleteLines()
    {
        while (m_call.onOutputLine) {
            const qsizetype lineEnd = m_result.output.indexOf('\n', m_nextLineStart);
            if (lineEnd < 0)
                return;
            const qsizetype lineStart = std::exchange(m_nextLineStart, lineEnd + 1);
            m_call.onOutputLine(m_result.output.sliced(lineStart, lineEnd - lineStart));
        }
    }

    void end(ProcessCallResult::Reason reason)
    {
        m_result.reason = reason;
        if (m_process.state() != QProcess::Running)
            return;
        // The other processes of the group get SIGTERM, because node.sh ignores it while it
        // replaces files. The group also includes any ssh process for a jump host.
        ::kill(-static_cast<pid_t>(m_process.processId()), m_call.isDisposable ? SIGKILL : SIGTERM);
        m_process.kill();
        m_process.waitForFinished(-1);
    }

    const ProcessCall &m_call;
    const CancelCheck &m_isCancelled;
    QDeadlineTimer m_deadline;
    QProcess m_process;
    ProcessCallResult m_result{.reason = ProcessCallResult::Reason::Exited};
    bool m_isReadingInput = true;
    qsizetype m_nextLineStart = 0;
};

} // namespace

QString ProcessCallResult::failureText() const
{
    if (!errors.isEmpty())
        return QString::fromUtf8(errors);
    return reason == Reason::TimedOut ? Text::tr("it has reached its time limit")
                                      : Text::tr("exit code %1").arg(code);
}

void tieProcessToCurrentThread(QProcess &process)
{
    process.setChildProcessModifier([parent = ::getpid()] {
        ::setsid();
        ::prctl(PR_SET_PDEATHSIG, SIGTERM);
        if (::getppid() != parent) // The parent process ended before prctl() took effect.
            ::_exit(1);
    });
}

ProcessCallResult runProcessCall(const ProcessCall &call, const CancelCheck &isCancelled)
{
    return RunningCall(call, isCancelled).run();
}

QList<ProcessCallResult> runProcessCalls(const QList<ProcessCall> &calls,
                                         const CancelCheck &isCancelled)
{
    QList<ProcessCallResult> results(calls.size());
    std::atomic_bool wasCancelled = isCancelled && isCancelled();
    QThreadPool threads;
    threads.setMaxThreadCount(kMaxParallelCalls);
    for (qsizetype i = 0; i < calls.size(); ++i) {
        threads.start([&call = calls[i], &result = results[i], &wasCancelled] {
            if (!wasCancelled)
                result = runProcessCall(call, [&wasCancelled] { return bool(wasCancelled); });
        });
    }
    while (!threads.waitForDone(kCancelCheckIntervalMs))
        wasCancelled = wasCancelled || (isCancelled && isCancelled());
    return results;
}

} // namespace das
