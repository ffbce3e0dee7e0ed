#pragma once

#include "support/longwork.h"
#include "support/result.h"

#include <functional>

namespace das {

/// What is left of a job once its turn has come; may be empty.
using JobEnd = std::function<void()>;

/// Does the job of a number. Each thread has one of its own, which may remember what it needs
/// again.
using JobWorker = std::function<Result<JobEnd>(int job, const CancelCheck &isCancelled)>;

/// Does the jobs 0 to `count` - 1, side by side as far as it pays. `begin` is told each number
/// before its job, and the latest again while jobs go on; false stops them all. The ends of the
/// jobs come in their order, none behind a failure. Neither is ever called by two threads at once.
Result<> runJobs(int count, const Progress &begin, const std::function<JobWorker()> &newWorker);

} // namespace das
