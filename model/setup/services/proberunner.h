#pragma once

/// \file
/// Runs connection test tasks in background threads, for the command line and the wizard.

#include "setup/services/probe.h"

#include <QFuture>
#include <QThreadPool>

namespace das {

/// The default time budget of one connection test task.
inline constexpr std::chrono::milliseconds kDefaultProbeTimeout{5000};

/// Runs connection test tasks in parallel, each in its own thread.
class ProbeRunner {
public:
    ProbeRunner();
    /// Cancels the running tasks and waits for them, which takes a fraction of a second.
    ~ProbeRunner();
    Q_DISABLE_COPY_MOVE(ProbeRunner)

    /// Starts a task with the given time budget. The future delivers one report per check as soon
    /// as the check is done. Checks that were not performed are reported as skipped. Cancel the
    /// future to stop the task.
    QFuture<ProbeReport> start(const ProbeTask &task,
                               std::chrono::milliseconds budget = kDefaultProbeTimeout);

private:
    QThreadPool m_threadPool;
    QList<QFuture<ProbeReport>> m_taskFutures;
};

} // namespace das
