#pragma once

#include <functional>

namespace das {

/// A callback that long-running operations poll. Return true to cancel the operation.
using CancelCheck = std::function<bool()>;

/// A progress callback of a long operation. `finishedCount` is the number of items finished so far,
/// and the same number may be reported repeatedly. Calls are never concurrent. Return false to
/// cancel the operation and discard its partial result.
using ProgressCallback = std::function<bool(int finishedCount)>;

} // namespace das
