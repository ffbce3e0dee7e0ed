#pragma once

#include "probe/probe.h"

#include <QSemaphore>

#include <thread>

namespace das {

/// Calls `interrupt` in a thread of its own as soon as the run is over, unless it is destroyed
/// before: for calls of libraries that block.
class Watchdog {
public:
    Watchdog(const ProbeRun &run, std::function<void()> interrupt)
        : m_thread([this, &run, interrupt = std::move(interrupt)] {
              if (!run.waitUntil([this](int ms) { return m_isDone.tryAcquire(1, ms); }))
                  interrupt();
          })
    {
    }
    ~Watchdog() { m_isDone.release(); }
    Q_DISABLE_COPY_MOVE(Watchdog)

private:
    QSemaphore m_isDone;
    std::jthread m_thread;
};

} // namespace das
