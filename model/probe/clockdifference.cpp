#include "probe/clockdifference.h"

#include "support/text.h"

#include <QLocale>

#include <cstdlib>

namespace das {

namespace {

constexpr qint64 kToleratedClockSkewMs = 1000;
constexpr qint64 kHarmfulClockSkewMs = 30'000;

} // namespace

CheckResult checkClockDifference(const QString &server, const QDateTime &serverTime,
                                 const QDateTime &localTime,
                                 std::chrono::milliseconds serverTimeResolution)
{
    // The server rounds its time down, for example to whole seconds. The true clock difference
    // therefore lies between a minimum and a maximum, and the value closest to zero is reported.
    const qint64 minClockDifferenceMs = localTime.msecsTo(serverTime);
    const qint64 maxClockDifferenceMs = minClockDifferenceMs + serverTimeResolution.count();
    const qint64 clockDifferenceMs =
        minClockDifferenceMs > 0 ? minClockDifferenceMs : std::min<qint64>(0, maxClockDifferenceMs);
    CheckResult result;
    result.facts.insert(u"differenceMs"_s, clockDifferenceMs);
    const QString differenceText =
        formatSeconds(std::chrono::milliseconds(std::abs(clockDifferenceMs)));
    if (std::abs(clockDifferenceMs) <= kToleratedClockSkewMs) {
        result.summary = Text::tr("The clocks of %1 and this computer agree").arg(server);
        return result;
    }
    result.status = ProbeStatus::Warned;
    result.summary =
        clockDifferenceMs > 0
            ? Text::tr("The clock of %1 is %2 ahead of this computer's").arg(server, differenceText)
            : Text::tr("The clock of %1 is %2 behind this computer's").arg(server, differenceText);
    result.hint =
        std::abs(clockDifferenceMs) <= kHarmfulClockSkewMs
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
