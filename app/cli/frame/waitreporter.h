#pragma once

#include "cli/frame/commandcontext.h"

#include <QElapsedTimer>
#include <QMutex>

#include <chrono>

namespace das {

/// Tells on standard error what a command is waiting for, so that a long wait is not mistaken for
/// a hang. Its functions can be called in any thread.
class WaitReporter {
public:
    /// The default for `interval` leaves room for a request that blocks, within one minute.
    explicit WaitReporter(const CommandContext &context,
                          std::chrono::milliseconds interval = std::chrono::seconds(45));

    /// Sets the translated description of the current step. If it is empty, nothing is printed.
    void setActivity(const QString &activity);
    /// Prints the current step and its duration if nothing was printed for the interval. Call it
    /// regularly while the command waits for a node, but not while it waits for the user.
    void poll();

private:
    const CommandContext &m_context;
    std::chrono::milliseconds m_interval;
    QMutex m_mutex;
    QString m_activity;
    QElapsedTimer m_timeOfActivity;
    QElapsedTimer m_timeOfSilence;
};

} // namespace das
