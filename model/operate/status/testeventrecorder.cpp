#include "operate/status/testeventrecorder.h"

#include "base/support/text.h"

#include <QDeadlineTimer>
#include <QThread>

namespace das {

void TestEventRecorder::begin(TestEventStep eventStep, const QString &activity) const
{
    eventStep.message = activity;
    if (m_options.reportStep)
        m_options.reportStep(eventStep);
}

void TestEventRecorder::end(TestEventStep eventStep, TestEventStepOutcome outcome,
                            const NodeFailure &texts)
{
    const bool wasInterrupted = outcome != TestEventStepOutcome::Passed &&
                                eventStep.kind != TestEventStepKind::CleanUp && isCancelled();
    eventStep.outcome = wasInterrupted ? TestEventStepOutcome::Skipped : outcome;
    eventStep.message = wasInterrupted ? Text::tr("The test was cancelled") : texts.cause;
    eventStep.remedy = wasInterrupted ? QString() : texts.remedy;
    eventStep.milliseconds = m_stepTimer.elapsed();
    m_eventSteps.append(eventStep);
    if (m_options.reportStep)
        m_options.reportStep(eventStep);
}

void TestEventRecorder::pollUntil(std::chrono::seconds timeout,
                                  const std::function<bool()> &isDone) const
{
    constexpr unsigned long kIntervalMs = 500;
    const QDeadlineTimer deadline(timeout);
    while (!isCancelled() && !isDone() && !deadline.hasExpired())
        QThread::msleep(kIntervalMs);
}

} // namespace das
