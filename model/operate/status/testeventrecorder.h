#pragma once

#include "operate/status/testevent.h"

#include <QElapsedTimer>

namespace das {

/// Records the outcome and duration of each step of the test that sends an event through the
/// cluster, and reports the steps to the caller. The constructor's argument must outlive the
/// object.
class TestEventRecorder {
public:
    explicit TestEventRecorder(const TestEventOptions &options) : m_options(options) {}

    /// Sets the moment from which the times of the next steps are measured.
    void restartStepTimer() { m_stepTimer.start(); }
    void begin(TestEventStep eventStep, const QString &activity) const;
    /// Records the end of a step. A step that fails after the user has cancelled counts as skipped.
    void end(TestEventStep eventStep, TestEventStepOutcome outcome, const NodeFailure &texts);
    void recordPassedStep(const TestEventStep &eventStep, const QString &text)
    {
        end(eventStep, TestEventStepOutcome::Passed, {text});
    }
    TestEventResult result() const { return summarizeTestEvent(m_eventSteps, isCancelled()); }

    bool isCancelled() const { return m_options.isCancelled && m_options.isCancelled(); }
    /// Calls `isDone` repeatedly until it returns true, `timeout` expires or the user cancels. If
    /// `timeout` is zero, `isDone` is called once.
    void pollUntil(std::chrono::seconds timeout, const std::function<bool()> &isDone) const;

private:
    const TestEventOptions &m_options;
    QElapsedTimer m_stepTimer;
    QList<TestEventStep> m_eventSteps;
};

} // namespace das
