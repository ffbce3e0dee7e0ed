#pragma once

#include <QStringList>

namespace das {

/// The value of ClusterSettings::timeZone in a new plan. UTC has no night in which the clocks go
/// back (facts: time zones, summer time).
inline constexpr QLatin1StringView kRecommendedTimeZone{"UTC"};

/// Returns the sorted names of the time zones that the last Java 7 and all later versions have.
/// Java silently uses GMT for a name that it lacks (facts: time zones, names).
const QStringList &javaTimeZoneNames();

/// Returns true if the clocks of both zones agree now and throughout the next year, as those of
/// "UTC" and "Etc/UTC" do. A name can also have Java's form "GMT+05:30". An abbreviation, or a name
/// that this computer lacks, equals only itself.
bool isSameTimeZone(const QString &first, const QString &second);

} // namespace das
