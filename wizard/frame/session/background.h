#pragma once

/// \file
/// Runs the window's work in other threads. No such work may use Qt's global thread pool, because
/// Qt paints with that pool: the window freezes while all of its threads are busy, and on a single
/// core it has only one. tst_layering checks that.

#include <QtConcurrentRun>

namespace das {

/// Returns the thread pool of runInBackground(). It has a thread for each task, so that no task
/// waits for a download or for a host. The application waits for the tasks when it ends.
QThreadPool &backgroundThreadPool();

/// Calls `function` with `arguments` in another thread, as QtConcurrent::run() does, and returns
/// its QFuture.
template <typename Function, typename... Arguments>
[[nodiscard]] auto runInBackground(Function &&function, Arguments &&...arguments)
{
    return QtConcurrent::run(&backgroundThreadPool(), std::forward<Function>(function),
                             std::forward<Arguments>(arguments)...);
}

} // namespace das
