#pragma once

/// \file
/// Reads the time zone that a node's files set. resources/profiles/parts/time-zone.xml has the
/// edits that write it.

#include "base/pack/packsource.h"
#include "base/profile/productprofile.h"
#include "setup/change/changeset.h"

namespace das {

/// The IDs of the edits that set the time zone of the server, and that of Spark's executors.
inline constexpr QLatin1StringView kServerTimeZoneEditId{"launcher.timeZone"};
inline constexpr QLatin1StringView kExecutorTimeZoneEditId{"spark.timeZone"};

/// The names of a time zone before and after a change. An empty name stands for the host's zone.
struct TimeZoneChange {
    QString before;
    QString after;
};

/// Returns how `files` change the setting of the edit `editId`, or std::nullopt if it stays.
std::optional<TimeZoneChange> findChangedTimeZoneSetting(const ProductProfile &profile,
                                                         const QList<FileChange> &files,
                                                         QLatin1StringView editId);

/// Returns the reason to refuse `node` if a Java option in its `files` gives Spark's executors
/// another time zone than the plan's (facts: time zones, executors). Returns an empty string
/// otherwise.
QString describeOverriddenTimeZone(const ProductProfile &profile, const ClusterPlan &plan,
                                   const NodePlan &node, const PackSource &files);

} // namespace das
