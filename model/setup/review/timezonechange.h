#pragma once

/// \file
/// Decides whether a deployment or an undo changes the time zone of a server that has run. Such a
/// change needs a warning, and all servers must stop together (facts: time zones, daily sums).

#include "setup/change/timezonesettings.h"
#include "setup/script/nodeinstallation.h"

namespace das {

/// Returns how `files` change the time zone of the node that has `state`. `nextPlan` is the plan
/// that the node has afterwards, if it is known. Returns std::nullopt if the zone stays, which
/// includes a new setting for the zone that the node is known to have already.
std::optional<TimeZoneChange> findTimeZoneChange(const ProductProfile &profile,
                                                 const QList<FileChange> &files,
                                                 const NodeInstallation &state,
                                                 const std::optional<ClusterPlan> &nextPlan);

/// Returns translated sentences about what may be lost through `change`. If `isFilesOnly` is true,
/// the sentences also say how the user must restart the servers.
QString describeTimeZoneChange(const TimeZoneChange &change, bool isFilesOnly);

} // namespace das
