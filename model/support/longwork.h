#pragma once

#include <functional>

namespace das {

/// A callback that long-running operations poll. Return true to cancel the operation.
using CancelCheck = std::function<bool()>;

/// Reports that the item with the zero-based index `done` has started. It may be called repeatedly
/// for one item, but never concurrently. Return false to cancel and discard the partial result.
using Progress = std::function<bool(int done)>;

} // namespace das
