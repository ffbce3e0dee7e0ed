#include "setup/services/proberunner.h"

#include "base/support/text.h"

#include <QtConcurrentRun>

namespace das {

namespace {

/// The maximum number of tasks that run at once; further tasks are queued. The limit is high
/// because a hanging server blocks a thread until the timeout, and must not delay other tasks.
constexpr int kMaxProbeThreads = 128;

} // namespace

ProbeRunner::ProbeRunner()
{
    m_threadPool.setMaxThreadCount(kMaxProbeThreads);
}

ProbeRunner::~ProbeRunner()
{
    for (QFuture<ProbeReport> &future : m_taskFutures)
        future.cancel();
    m_threadPool.waitForDone();
}

QFuture<ProbeReport> ProbeRunner::start(const ProbeTask &task, std::chrono::milliseconds budget)
{
    m_taskFutures.removeIf([](const QFuture<ProbeReport> &future) { return future.isFinished(); });
    m_taskFutures.append(
        QtConcurrent::run(&m_threadPool, [task, budget](QPromise<ProbeReport> &promise) {
            ProbeRun run(
                task, budget, [&promise](const ProbeReport &report) { promise.addResult(report); },
                [&promise] { return promise.isCanceled(); });
            task.run(run);
            run.skipRemainingChecks(Text::tr("Not tested"));
        }));
    return m_taskFutures.last();
}

} // namespace das
