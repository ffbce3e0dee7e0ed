#include "probe/askprogram.h"

#include "support/text.h"

#include <QProcess>

namespace das {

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

} // namespace das
