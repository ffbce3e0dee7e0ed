#include "base/support/timespan.h"

#include "base/support/literals.h"
#include "base/support/text.h"

namespace das {

bool TimeSpan::covers(const TimeSpan &other) const
{
    return to.isValid() && from <= other.from && std::max(other.from, other.to) <= to;
}

QString TimeSpan::text() const
{
    const auto format = [](const QDateTime &time) {
        return time.toLocalTime().toString(u"yyyy-MM-dd HH:mm"_s);
    };
    if (!to.isValid())
        return Text::tr("since %1").arg(format(from));
    return format(from) == format(to) ? Text::tr("around %1").arg(format(from))
                                      : Text::tr("from %1 to %2").arg(format(from), format(to));
}

QString TimeSpan::toRecord() const
{
    return QString::number(from.toMSecsSinceEpoch()) + u'\t' +
           (to.isValid() ? QString::number(to.toMSecsSinceEpoch()) : QString());
}

TimeSpan TimeSpan::fromRecord(const QString &record)
{
    const auto timeInField = [&record](int field) {
        const qint64 milliseconds = record.section(u'\t', field, field).toLongLong();
        return milliseconds > 0 ? QDateTime::fromMSecsSinceEpoch(milliseconds, Qt::UTC)
                                : QDateTime();
    };
    return {timeInField(0), timeInField(1)};
}

} // namespace das
