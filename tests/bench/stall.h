#pragma once

#include "frame/session/background.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QThread>
#include <QThreadPool>

#include <algorithm>
#include <ctime>
#include <functional>

namespace das::test {

/// Returns this thread's CPU time in milliseconds, which other load on the machine does not affect.
inline double threadCpuTimeMs()
{
    timespec time{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return double(time.tv_sec) * 1e3 + double(time.tv_nsec) / 1e6;
}

/// Runs `action` and processes events until the resulting work is done. Returns the longest time
/// for which the event loop was blocked, in milliseconds of CPU time.
inline double measureLongestStallMs(const std::function<void()> &action)
{
    constexpr double kMinBusyTimeMs = 0.2;
    constexpr int kRequiredIdleTimeMs = 10;
    double longestStallMs = 0;
    QElapsedTimer idleTimer;
    const auto runAndMeasureStall = [&](const std::function<void()> &work) {
        const double before = threadCpuTimeMs();
        work();
        QCoreApplication::processEvents(); // This is one iteration of the event loop.
        const double stallDurationMs = threadCpuTimeMs() - before;
        longestStallMs = std::max(longestStallMs, stallDurationMs);
        if (stallDurationMs > kMinBusyTimeMs)
            idleTimer.start();
    };
    idleTimer.start();
    runAndMeasureStall(action);
    while (idleTimer.elapsed() < kRequiredIdleTimeMs || !backgroundThreadPool().waitForDone(0)) {
        runAndMeasureStall([] {});
        QThread::usleep(500);
    }
    return longestStallMs;
}

} // namespace das::test
