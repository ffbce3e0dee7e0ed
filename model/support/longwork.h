#pragma once

#include <functional>

namespace das {

/// Asked now and then by long work, which ends soon after it says true.
using CancelCheck = std::function<bool()>;

/// Told that number `done`, from 0, is begun, perhaps several times, but never by two threads at
/// once. Returns whether to go on; else nothing of the work stays.
using Progress = std::function<bool(int done)>;

} // namespace das
