#include "setup/services/clockdifference.h"

#include "base/support/text.h"

#include <QLocale>

#include <cstdlib>

namespace das {

namespace {

constexpr qint64 kToleratedClockDifferenceMs = 1000;
constexpr qint64 kHarmfulClockDifferenceMs = 30'000;

} // namespace

CheckResult checkClockDifference(const QString &server, const QDateTime &serverTime,
                                 const QDateTime &localTime,
                                 std::chrono::milliseconds serverTimePrecision)
{
    // The server rounds its time down, for example to whole seconds. The true clock difference
    // therefore lies between a lower and an upper bound. To avoid false warnings, report the
    // smallest difference that is possible within these bounds.
    const qint64 differenceLowerBoundMs = localTime.msecsTo(serverTime);
    const qint64 differenceUpperBoundMs = differenceLowerBoundMs + serverTimePrecision.count();
    const qint64 clockDifferenceMs = differenceLowerBoundMs > 0
                                         ? differenceLowerBoundMs
                                         : std::min<qint64>(0, differenceUpperBoundMs);
    CheckResult result;
    result.details.insert(u"differenceMs"_s, clockDifferenceMs);
    const QString differenceText =
        formatSeconds(std::chrono::milliseconds(std::abs(clockDifferenceMs)));
    if (std::abs(clockDifferenceMs) <= kToleratedClockDifferenceMs) {
        result.summary = Text::tr("The clocks of %1 and this computer agree").arg(server);
        return result;
    }
    result.status = State::Warning;
    result.summary =
        clockDifferenceMs > 0
            ? Text::tr("The clock of %1 is %2 ahead of this computer's").arg(server, differenceText)
            : Text::tr("The clock of %1 is %2 behind this computer's").arg(server, differenceText);
    result.hint =
        std::abs(clockDifferenceMs) <= kHarmfulClockDifferenceMs
            ? Text::tr("Synchronize the clocks of all hosts (NTP)")
            : Text::tr("Synchronize the clocks of all hosts (NTP) before the first start. "
                       "Otherwise HBase rejects region servers, and events get wrong times");
    return result;
}

std::optional<QDateTime> parseHttpDate(const QString &text)
{
    QDateTime date = QLocale::c().toDateTime(text, u"ddd, dd MMM yyyy HH:mm:ss 'GMT'"_s);
    if (!date.isValid())
        return {};
    date.setTimeSpec(Qt::UTC);
    return date;
}

} // namespace das
