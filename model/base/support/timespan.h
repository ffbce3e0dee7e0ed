#pragma once

#include <QDateTime>

namespace das {

/// A period of time. It includes `from`, but not `to`.
struct TimeSpan {
    QDateTime from = {};
    QDateTime to = {}; ///< Invalid if the end is not known.

    /// Returns true if this period has an end, and `other` is within it as far as that is known.
    bool covers(const TimeSpan &other) const;
    /// Returns a translated phrase in local time, such as "since 2026-05-04 11:15".
    QString text() const;
    /// Returns both times in milliseconds since 1970, separated by a tab. An unknown end is empty.
    QString toRecord() const;
    /// Parses the result of toRecord(). A time that cannot be parsed is invalid.
    static TimeSpan fromRecord(const QString &record);

    bool operator==(const TimeSpan &) const = default;
};

} // namespace das
