#include "work/jobrun.h"

#include "support/text.h"

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

namespace das {

namespace {

/// The maximum number of worker threads. More threads would only wait for the disk or for memory.
constexpr int kMaxWorkerThreads = 2;

class ParallelJobRunner {
public:
    ParallelJobRunner(int count, const ProgressCallback &progress,
                      const std::function<JobWorker()> &createWorker)
        : m_jobCount(count),
          m_progress(progress),
          m_createWorker(createWorker)
    {
    }

    Result<> run()
    {
        {
            std::vector<std::jthread> extraThreads;
            for (int i = 1; i < std::min(m_jobCount, kMaxWorkerThreads); ++i)
                extraThreads.emplace_back([this] { runJobsUntilDone(); });
            runJobsUntilDone();
        }
        return m_result;
    }

private:
    void runJobsUntilDone()
    {
        const JobWorker worker = m_createWorker();
        for (std::optional<int> job = claimNextJob(); job; job = claimNextJob())
            completeJob(*job, worker(*job, [this] { return isCancelled(); }));
    }

    std::optional<int> claimNextJob()
    {
        const std::scoped_lock lock(m_mutex);
        if (m_startedJobCount == m_jobCount || !shouldContinue(m_startedJobCount))
            return {};
        return m_startedJobCount++;
    }

    /// Waits until all earlier jobs have completed, then calls this job's completion callback or
    /// records its error.
    void completeJob(int job, const Result<JobCompletionCallback> &jobResult)
    {
        std::unique_lock lock(m_mutex);
        m_jobCompletedCondition.wait(lock, [&] { return m_completedJobCount == job || !m_result; });
        if (!m_result)
            return;
        if (!jobResult)
            m_result = tl::unexpected(jobResult.error());
        else if (*jobResult)
            (*jobResult)();
        ++m_completedJobCount;
        m_jobCompletedCondition.notify_all();
    }

    bool isCancelled()
    {
        const std::scoped_lock lock(m_mutex);
        return !shouldContinue(m_startedJobCount - 1);
    }

    /// Reports `job` to the progress callback, and returns false if the run has failed or is
    /// cancelled. The caller must hold the mutex.
    bool shouldContinue(int job)
    {
        if (m_result && m_progress && !m_progress(job)) {
            m_result = fail(Text::tr("stopped; nothing was changed"));
            m_jobCompletedCondition.notify_all();
        }
        return m_result.has_value();
    }

    int m_jobCount;
    const ProgressCallback &m_progress;
    const std::function<JobWorker()> &m_createWorker;
    std::mutex m_mutex;
    std::condition_variable m_jobCompletedCondition;
    int m_startedJobCount = 0;
    int m_completedJobCount = 0;
    Result<> m_result;
};

} // namespace

Result<> runJobs(int count, const ProgressCallback &progress,
                 const std::function<JobWorker()> &createWorker)
{
    return ParallelJobRunner(count, progress, createWorker).run();
}

} // namespace das
