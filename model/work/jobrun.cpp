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

/// More would only wait for the disk or for memory.
constexpr int kMaxThreads = 2;

class JobRun {
public:
    JobRun(int count, const Progress &begin, const std::function<JobWorker()> &newWorker)
        : m_count(count),
          m_begin(begin),
          m_newWorker(newWorker)
    {
    }

    Result<> run()
    {
        {
            std::vector<std::jthread> others;
            for (int i = 1; i < std::min(m_count, kMaxThreads); ++i)
                others.emplace_back([this] { takeJobs(); });
            takeJobs();
        }
        return m_result;
    }

private:
    void takeJobs()
    {
        const JobWorker work = m_newWorker();
        for (std::optional<int> job = next(); job; job = next())
            end(*job, work(*job, [this] { return isCancelled(); }));
    }

    std::optional<int> next()
    {
        const std::scoped_lock lock(m_mutex);
        if (m_begun == m_count || !isWanted(m_begun))
            return {};
        return m_begun++;
    }

    /// Waits for the jobs before it.
    void end(int job, const Result<JobEnd> &done)
    {
        std::unique_lock lock(m_mutex);
        m_turn.wait(lock, [&] { return m_ended == job || !m_result; });
        if (!m_result)
            return;
        if (!done)
            m_result = tl::unexpected(done.error());
        else if (*done)
            (*done)();
        ++m_ended;
        m_turn.notify_all();
    }

    bool isCancelled()
    {
        const std::scoped_lock lock(m_mutex);
        return !isWanted(m_begun - 1);
    }

    bool isWanted(int job) // under the lock
    {
        if (m_result && m_begin && !m_begin(job)) {
            m_result = fail(Text::tr("stopped; nothing was changed"));
            m_turn.notify_all();
        }
        return m_result.has_value();
    }

    int m_count;
    const Progress &m_begin;
    const std::function<JobWorker()> &m_newWorker;
    std::mutex m_mutex;
    std::condition_variable m_turn;
    int m_begun = 0;
    int m_ended = 0;
    Result<> m_result;
};

} // namespace

Result<> runJobs(int count, const Progress &begin, const std::function<JobWorker()> &newWorker)
{
    return JobRun(count, begin, newWorker).run();
}

} // namespace das
