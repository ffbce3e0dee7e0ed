#include "setup/services/blocking.h"

#include "base/support/text.h"

#include <QDir>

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

Result<> runHelperProgram(const ProbeRun &run, ProcessCall call)
{
    call.keepsInputOpen = call.isDisposable = true;
    const ProcessCallResult result =
        runProcessCall(call, [&run] { return run.remainingMs() == 0; });
    if (result.hasSucceeded() || result.reason == ProcessCallResult::Reason::Cancelled)
        return {};
    return fail(
        Text::tr("%1 was interrupted: %2").arg(call.program, run.redacted(result.failureText())));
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
