#pragma once

#include "probe/probe.h"
#include "support/result.h"

#include <QProcessEnvironment>
#include <QSemaphore>
#include <QtGlobal>

#include <functional>
#include <thread>

namespace das {

// What blocks, kept within the budget of a run: programs, calls of libraries, many of them at once.

/// A program that is given its input, and answers in lines.
struct ProgramCall {
    QString program;
    QStringList arguments;
    QByteArray input;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
};

/// Runs it until it ends, or is killed when `run` is over; an error where it failed by itself. Its
/// input stays open until then.
Result<> askProgram(const ProbeRun &run, const ProgramCall &call,
                    const std::function<void(const QByteArray &line)> &take);

/// Calls `work` for each number from 0 to `count` - 1, many of them at the same time, and returns
/// when all have ended.
void sideBySide(qsizetype count, const std::function<void(qsizetype)> &work);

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
