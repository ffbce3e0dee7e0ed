#pragma once

/// \file
/// Utilities that run external programs and blocking library calls with a timeout or in parallel.

#include "base/support/processcalls.h"
#include "base/support/result.h"
#include "setup/services/probe.h"

#include <QSemaphore>
#include <QtGlobal>

#include <functional>
#include <thread>

namespace das {

/// Returns the absolute path of a helper program that is installed with DAS Setup, such as
/// /usr/libexec/das-setup/das-sql. Does not check that the file exists.
QString helperProgramPath(const QString &fileName);

/// Runs a helper program within the time of `run`.
///
/// Fails if the program cannot be started, crashes or exits with an error. A timeout or
/// cancellation kills the program, but does not count as a failure. Standard input stays open
/// while the program runs.
Result<> runHelperProgram(const ProbeRun &run, ProcessCall call);

/// Calls `function` for each index from 0 to `count` - 1 in parallel threads, and returns when all
/// calls have finished. The default of `maxThreads` is high, because each call to an unresponsive
/// server blocks one thread until the connection test times out.
void runInParallel(qsizetype count, const std::function<void(qsizetype)> &function,
                   qsizetype maxThreads = 128);

/// Interrupts a blocking library call when a connection test times out or is cancelled. The
/// `interrupt` callback runs in another thread. Destroying the watchdog disarms it.
class Watchdog {
public:
    Watchdog(const ProbeRun &run, std::function<void()> interrupt)
        : m_thread([this, &run, interrupt = std::move(interrupt)] {
              if (!run.waitUntil(
                      [this](int timeoutMs) { return m_stopSemaphore.tryAcquire(1, timeoutMs); }))
                  interrupt();
          })
    {
    }
    ~Watchdog() { m_stopSemaphore.release(); }
    Q_DISABLE_COPY_MOVE(Watchdog)

private:
    QSemaphore m_stopSemaphore;
    std::jthread m_thread;
};

} // namespace das
