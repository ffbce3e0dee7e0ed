#include "setup/script/processcalls.h"

#include "base/support/fileio.h"
#include "setup/script/logging.h"

#include <QDeadlineTimer>
#include <QProcess>
#include <QThreadPool>

#include <atomic>
#include <csignal>
#include <unistd.h>

namespace das {

namespace {

constexpr int kMaxParallelCalls = 20;
constexpr int kCancelCheckIntervalMs = 100;

/// Carries out one ProcessCall in the current thread.
class RunningCall {
public:
    RunningCall(const ProcessCall &call, const std::atomic_bool &isCancelled)
        : m_call(call),
          m_isCancelled(isCancelled),
          m_deadline(call.timeout)
    {
    }

    ProcessCallResult run()
    {
        m_process.setProcessEnvironment(m_call.environment);
        m_process.setChildProcessModifier([] { ::setsid(); });
        startLoggedProcess(lcScript(), m_process, m_call.program, m_call.arguments);
        if (!m_process.waitForStarted(-1))
            return {.reason = ProcessCallResult::Reason::NotStarted,
                    .errors = m_process.errorString().toUtf8()};
        sendInput();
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
        m_result.errors =
            (m_result.errors + m_process.readAllStandardError()).right(kMaxErrorOutputBytes);
        if (m_result.output.size() > kMaxFileSizeBytes) {
            m_result.output.clear();
            end(TooMuchOutput);
        } else if (m_process.state() == QProcess::Running &&
                   (m_isCancelled || m_deadline.hasExpired())) {
            end(m_isCancelled ? Cancelled : TimedOut);
        }
        return m_process.state() == QProcess::Running;
    }

    void end(ProcessCallResult::Reason reason)
    {
        m_result.reason = reason;
        if (m_process.state() != QProcess::Running)
            return;
        // The other processes of the group get SIGTERM, because node.sh ignores it while it
        // replaces files. The group also includes any ssh process for a jump host.
        ::kill(-static_cast<pid_t>(m_process.processId()), SIGTERM);
        m_process.kill();
        m_process.waitForFinished(-1);
    }

    const ProcessCall &m_call;
    const std::atomic_bool &m_isCancelled;
    QDeadlineTimer m_deadline;
    QProcess m_process;
    ProcessCallResult m_result{.reason = ProcessCallResult::Reason::Exited};
    bool m_isReadingInput = true;
};

} // namespace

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
                result = RunningCall(call, wasCancelled).run();
        });
    }
    while (!threads.waitForDone(kCancelCheckIntervalMs))
        wasCancelled = wasCancelled || (isCancelled && isCancelled());
    return results;
}

} // namespace das
