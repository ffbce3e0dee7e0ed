#include "probe/blocking.h"

#include "support/text.h"

#include <QProcess>

#include <algorithm>
#include <atomic>
#include <thread>
#include <vector>

namespace das {

namespace {

/// One that hangs does so for its whole time; few others may wait behind it.
constexpr qsizetype kTasksAtOnce = 128;

} // namespace

Result<> askProgram(const ProbeRun &run, const ProgramCall &call,
                    const std::function<void(const QByteArray &line)> &take)
{
    QProcess process;
    process.setProcessEnvironment(call.environment);
    process.start(call.program, call.arguments);
    process.write(call.input);
    const bool hasEnded = run.waitUntil([&](int ms) {
        process.waitForReadyRead(ms);
        while (process.canReadLine())
            take(process.readLine().trimmed());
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
    const QString said = QString::fromUtf8(process.readAllStandardError());
    return fail(Text::tr("%1 was interrupted: %2")
                    .arg(call.program, run.quoted(said.isEmpty() ? process.errorString() : said)));
}

void sideBySide(qsizetype count, const std::function<void(qsizetype)> &work)
{
    std::atomic<qsizetype> next = 0;
    const auto workOn = [&] {
        for (qsizetype i = next++; i < count; i = next++)
            work(i);
    };
    std::vector<std::thread> threads;
    for (qsizetype i = 1; i < std::min(count, kTasksAtOnce); ++i)
        threads.emplace_back(workOn);
    workOn();
    for (std::thread &thread : threads)
        thread.join();
}

} // namespace das
