#include "cli/frame/waitreporter.h"

#include "base/support/text.h"

namespace das {

WaitReporter::WaitReporter(const CommandContext &context, std::chrono::milliseconds interval)
    : m_context(context),
      m_interval(interval)
{
    m_timeOfSilence.start();
}

void WaitReporter::setActivity(const QString &activity)
{
    const QMutexLocker lock(&m_mutex);
    if (std::exchange(m_activity, activity) != activity)
        m_timeOfActivity.start();
}

void WaitReporter::poll()
{
    constexpr qint64 kMillisecondsPerSecond = 1000;
    const QMutexLocker lock(&m_mutex);
    if (m_activity.isEmpty() || !m_timeOfSilence.hasExpired(m_interval.count()))
        return;
    m_context.printMessage(Text::tr("Still working (%1 s): %2")
                               .arg(m_timeOfActivity.elapsed() / kMillisecondsPerSecond)
                               .arg(m_activity));
    m_context.streams.err.flush();
    m_timeOfSilence.start();
}

} // namespace das
