#include "cluster/hoplog.h"

#include "support/text.h"

#include <QDeadlineTimer>
#include <QThread>

namespace das {

void HopLog::begin(EventHop hop, const QString &activity) const
{
    hop.message = activity;
    if (m_options.reportHop)
        m_options.reportHop(hop);
}

void HopLog::end(EventHop hop, HopOutcome outcome, const NodeFailure &texts)
{
    const bool wasInterrupted =
        outcome != HopOutcome::Passed && hop.kind != HopKind::CleanUp && isCancelled();
    hop.outcome = wasInterrupted ? HopOutcome::Skipped : outcome;
    hop.message = wasInterrupted ? Text::tr("The test was cancelled") : texts.cause;
    hop.remedy = wasInterrupted ? QString() : texts.remedy;
    hop.milliseconds = m_clock.elapsed();
    m_hops.append(hop);
    if (m_options.reportHop)
        m_options.reportHop(hop);
}

void HopLog::poll(std::chrono::seconds timeout, const std::function<bool()> &isDone) const
{
    constexpr unsigned long kIntervalMs = 500;
    const QDeadlineTimer deadline(timeout);
    while (!isCancelled() && !isDone() && !deadline.hasExpired())
        QThread::msleep(kIntervalMs);
}

} // namespace das
