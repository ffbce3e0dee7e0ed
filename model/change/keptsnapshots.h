#pragma once

#include "change/deploymentinput.h"

namespace das {

/// Returns a new path in the user's cache folder for the snapshots of an unsaved plan. The folder
/// is not created.
QString newSnapshotFolder();

/// Returns the plan to save as `planFile`, with its absolute snapshot paths made relative to that
/// file, so that the plan and its snapshots can be moved together.
///
/// Snapshots in the cache or outside the plan's folder are copied to NAME.snapshots/NODE.snapshot
/// next to the plan file. Fails if a snapshot cannot be copied.
Result<ClusterPlan> withSnapshotsCopiedNextToPlan(const QString &planFile, ClusterPlan plan);

} // namespace das
