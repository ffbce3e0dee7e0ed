#pragma once

/// \file
/// Runs numbered jobs on worker threads and completes them in order. forEachNode() uses it to
/// process the nodes of a plan in parallel.

#include "support/progresscallbacks.h"
#include "support/result.h"

#include <functional>

namespace das {

/// A callback that completes a job after all earlier jobs have completed. It may be empty.
using JobCompletionCallback = std::function<void()>;

/// Runs the job with the index `job`. Each thread has its own worker, so a worker may cache data
/// without locking.
using JobWorker =
    std::function<Result<JobCompletionCallback>(int job, const CancelCheck &isCancelled)>;

/// Runs the jobs 0 to `count` - 1 on up to two threads, and blocks until they have finished. Fails
/// with the first error of a job, or if the run is cancelled.
///
/// `progress` receives the index of each job before it starts, and the latest index again whenever
/// a job checks for cancellation. Return false to cancel all jobs. The completion callbacks are
/// called in job order, and none is called after a failure. These callbacks and `progress` are
/// never called concurrently.
Result<> runJobs(int count, const ProgressCallback &progress,
                 const std::function<JobWorker()> &createWorker);

} // namespace das
