#pragma once

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QThread>
#include <QThreadPool>

#include <algorithm>
#include <ctime>
#include <functional>

namespace das::test {

/// CPU time of this thread in ms: the machine has other work, too.
inline double spent()
{
    timespec time{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return double(time.tv_sec) * 1e3 + double(time.tv_nsec) / 1e6;
}

/// How long the window does not answer, at the longest, until all is over that `act` leads to.
inline double longestStall(const std::function<void()> &act)
{
    constexpr double kNothing = 0.2;
    constexpr int kQuiet = 10;
    double longest = 0;
    QElapsedTimer quiet;
    const auto measure = [&](const std::function<void()> &work) {
        const double before = spent();
        work();
        QCoreApplication::processEvents(); // once, as a turn of the event loop does
        const double stall = spent() - before;
        longest = std::max(longest, stall);
        if (stall > kNothing)
            quiet.start();
    };
    quiet.start();
    measure(act);
    while (quiet.elapsed() < kQuiet || !QThreadPool::globalInstance()->waitForDone(0)) {
        measure([] {});
        QThread::usleep(500);
    }
    return longest;
}

} // namespace das::test
