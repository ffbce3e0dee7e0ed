#include "probe/proberunner.h"

#include "support/text.h"

#include <QtConcurrentRun>

namespace das {

namespace {

/// The pool is large because a hanging server blocks a thread for its whole time budget, and must
/// not delay the other tasks. Tasks beyond this number are queued.
constexpr int kMaxProbeThreads = 128;

} // namespace

ProbeRunner::ProbeRunner()
{
    m_pool.setMaxThreadCount(kMaxProbeThreads);
}

ProbeRunner::~ProbeRunner()
{
    for (QFuture<ProbeReport> &future : m_futures)
        future.cancel();
    m_pool.waitForDone();
}

QFuture<ProbeReport> ProbeRunner::start(const ProbeTask &task, std::chrono::milliseconds budget)
{
    m_futures.removeIf([](const QFuture<ProbeReport> &future) { return future.isFinished(); });
    m_futures.append(QtConcurrent::run(&m_pool, [task, budget](QPromise<ProbeReport> &promise) {
        ProbeRun run(
            task, budget, [&promise](const ProbeReport &report) { promise.addResult(report); },
            [&promise] { return promise.isCanceled(); });
        task.run(run);
        run.skipRest(Text::tr("Not tested"));
    }));
    return m_futures.last();
}

} // namespace das
