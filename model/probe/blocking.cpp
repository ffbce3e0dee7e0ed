#include "probe/blocking.h"

#include "support/text.h"

#include <QProcess>

#include <algorithm>
#include <atomic>
#include <thread>
#include <vector>

namespace das {

namespace {

/// The number of threads is high because a call to a hanging server blocks its thread for the whole
/// time budget.
constexpr qsizetype kMaxParallelCalls = 128;

} // namespace

Result<> runHelperProgram(const ProbeRun &run, const ProgramCall &call,
                          const std::function<void(const QByteArray &line)> &onLine)
{
    QProcess process;
    process.setProcessEnvironment(call.environment);
    process.start(call.program, call.arguments);
    process.write(call.input);
    const bool hasEnded = run.waitUntil([&](int ms) {
        process.waitForReadyRead(ms);
        while (process.canReadLine())
            onLine(process.readLine().trimmed());
        return process.state() == QProcess::NotRunning;
    });
    if (!hasEnded) {
        process.kill();
        process.waitForFinished();
        return {};
    }
    if (process.error() != QProcess::FailedToStart &&
        process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0)
        return {};
    const QString errorOutput = QString::fromUtf8(process.readAllStandardError());
    return fail(Text::tr("%1 was interrupted: %2")
                    .arg(call.program, run.redacted(errorOutput.isEmpty() ? process.errorString()
                                                                          : errorOutput)));
}

void runInParallel(qsizetype count, const std::function<void(qsizetype)> &function)
{
    std::atomic<qsizetype> nextIndex = 0;
    const auto processIndexes = [&] {
        for (qsizetype i = nextIndex++; i < count; i = nextIndex++)
            function(i);
    };
    std::vector<std::thread> threads;
    for (qsizetype i = 1; i < std::min(count, kMaxParallelCalls); ++i)
        threads.emplace_back(processIndexes);
    processIndexes();
    for (std::thread &thread : threads)
        thread.join();
}

} // namespace das
