#include "setup/services/blocking.h"

#include "base/support/text.h"
#include "setup/services/logging.h"

#include <QDir>
#include <QProcess>

#include <algorithm>
#include <atomic>
#include <thread>
#include <vector>

namespace das {

QString helperProgramPath(const QString &fileName)
{
    return QDir::cleanPath(QCoreApplication::applicationDirPath() + u'/' +
                           QStringLiteral(DAS_HELPER_FOLDER) + u'/' + fileName);
}

Result<> runHelperProgram(const ProbeRun &run, const ProgramInvocation &call,
                          const std::function<void(const QByteArray &line)> &onOutputLine)
{
    QProcess process;
    process.setProcessEnvironment(call.environment);
    process.setWorkingDirectory(call.workingDirectory);
    startLoggedProcess(lcServices(), process, call.program, call.arguments);
    process.write(call.input);
    const bool hasProcessExited = run.waitUntil([&](int timeoutMs) {
        process.waitForReadyRead(timeoutMs);
        while (process.canReadLine())
            onOutputLine(process.readLine().trimmed());
        return process.state() == QProcess::NotRunning;
    });
    if (!hasProcessExited) {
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

void runInParallel(qsizetype count, const std::function<void(qsizetype)> &function,
                   qsizetype maxThreads)
{
    std::atomic<qsizetype> nextIndex = 0;
    const auto workerLoop = [&] {
        for (qsizetype i = nextIndex++; i < count; i = nextIndex++)
            function(i);
    };
    std::vector<std::jthread> threads;
    for (qsizetype i = 1; i < std::min(count, maxThreads); ++i)
        threads.emplace_back(workerLoop);
    workerLoop();
}

} // namespace das
