#include "probe/clockdifference.h"

#include "support/text.h"

#include <QLocale>

#include <cstdlib>

namespace das {

namespace {

constexpr qint64 kToleratedSkewMs = 1000;
constexpr qint64 kHarmfulSkewMs = 30'000;

} // namespace

CheckResult clockDifference(const QString &server, const QDateTime &serverTime,
                            const QDateTime &localTime, std::chrono::milliseconds resolution)
{
    // The clock difference is only known as a range, because the server rounds its time down to a
    // multiple of `resolution`.
    const qint64 minDifferenceMs = localTime.msecsTo(serverTime);
    const qint64 maxDifferenceMs = minDifferenceMs + resolution.count();
    const qint64 differenceMs =
        minDifferenceMs > 0 ? minDifferenceMs : std::min<qint64>(0, maxDifferenceMs);
    CheckResult result;
    result.facts.insert(u"differenceMs"_s, differenceMs);
    const QString seconds = secondsText(std::chrono::milliseconds(std::abs(differenceMs)));
    if (std::abs(differenceMs) <= kToleratedSkewMs) {
        result.summary = Text::tr("The clocks of %1 and this computer agree").arg(server);
        return result;
    }
    result.status = ProbeStatus::Warned;
    result.summary =
        differenceMs > 0
            ? Text::tr("The clock of %1 is %2 ahead of this computer's").arg(server, seconds)
            : Text::tr("The clock of %1 is %2 behind this computer's").arg(server, seconds);
    result.hint =
        std::abs(differenceMs) <= kHarmfulSkewMs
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
