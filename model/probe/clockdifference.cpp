#include "probe/clockdifference.h"

#include "support/text.h"

#include <QLocale>

#include <cstdlib>

namespace das {

namespace {

constexpr qint64 kNoticeableMs = 1000;
constexpr qint64 kHarmfulMs = 30'000;

} // namespace

CheckResult clockDifference(const QString &server, const QDateTime &theirs, const QDateTime &ours,
                            std::chrono::milliseconds resolution)
{
    // A coarse clock says the time at which its unit began.
    const qint64 begin = ours.msecsTo(theirs);
    const qint64 end = begin + resolution.count();
    const qint64 difference = begin > 0 ? begin : std::min<qint64>(0, end);
    CheckResult issue;
    issue.facts.insert(u"differenceMs"_s, difference);
    const QString seconds = secondsText(std::chrono::milliseconds(std::abs(difference)));
    if (std::abs(difference) <= kNoticeableMs) {
        issue.summary = Text::tr("The clocks of %1 and this computer agree").arg(server);
        return issue;
    }
    issue.status = ProbeStatus::Warned;
    issue.summary =
        difference > 0
            ? Text::tr("The clock of %1 is %2 ahead of this computer's").arg(server, seconds)
            : Text::tr("The clock of %1 is %2 behind this computer's").arg(server, seconds);
    issue.hint =
        std::abs(difference) <= kHarmfulMs
            ? Text::tr("Synchronize the clocks of all hosts (NTP)")
            : Text::tr("Synchronize the clocks of all hosts (NTP) before the first start. "
                       "Otherwise HBase rejects region servers, and events get wrong times");
    return issue;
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
