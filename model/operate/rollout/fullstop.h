#pragma once

/// \file
/// Recovers from a full stop that has failed, and finds the faults that only a full stop cures
/// (facts: event processing, full stop).

#include "operate/rollout/rollout.h"

namespace das {

inline constexpr QLatin1StringView kClosedShardIssueId{"index.writer-closed"};

/// Returns true for a fault that the restart of a single server would only move to another one.
bool needsFullStop(const ClusterIssue &issue);

/// Returns the issues of `diagnosis` for which needsFullStop() is true.
QList<ClusterIssue> findFaultsThatNeedFullStop(const ClusterDiagnosis &diagnosis);

/// Restarts the servers of a new cluster if one has lost the race for a table in HBase, and so
/// lacks an event store (facts: event store, new hbase table). Call it while the event ports are
/// closed.
void restartAfterRaceForTables(Rollout &run);

/// Starts the servers that ran before a full stop of which a step has failed. A deployment first
/// gives all nodes their previous files again, unless the servers could not start with those.
void bringClusterBack(Rollout &run);

} // namespace das
